import type { Ports } from '../../base/ports';
import { describeError, unlessRefused } from '../../base/shared/errors';
import { inSequence } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { SubjectKey } from '../../site/subjects/core/model';
import {
  applyVersionDeletion,
  checkedVersionOf,
  isStillLatest,
  type ReadVersion,
  toStamp,
  type VersionDeletion,
  type VersionStamp,
} from '../core/content/deleted-versions';
import { MAX_EDITORS } from '../core/editors/edit-state';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';

/**
 * When a page version is deleted, Confluence renumbers the later ones, so the numbers in approvals point to other
 * content. To notice that, an approval remembers the number and creation time of the last version that it checked
 * (`known`). If that number is gone, or now belongs to a younger version, a version was deleted.
 */

export type VersionCheckDeps = Pick<Ports, 'clock' | 'log' | 'correlation'> & {
  confluence: Pick<Confluence, 'fetchPageVersions' | 'fetchPageVersionTime'>;
  approvals: Pick<Approvals, 'records' | 'queueRelay'>;
  loadApprovals(subject: SubjectKey): Promise<readonly StoredApproval[]>;
};

type OnPage = readonly StoredApproval[];

/**
 * Finds out whether a version was deleted, and if so, updates all of the page's approvals. The highest version that any
 * of them has checked stands for all, so an approval may remember only a `checked` version that this has returned.
 */
export async function checkVersions(
  deps: VersionCheckDeps,
  onPage: OnPage,
  read: ReadVersion,
): Promise<{ readonly onPage: OnPage; readonly checked?: VersionStamp }> {
  const latest = toStamp(read);
  const ordered = byCheckedVersion(onPage);
  const mostRecent = ordered.at(-1)?.state;
  if (latest === undefined || mostRecent === undefined) return { onPage, checked: latest };

  const known = checkedVersionOf(mostRecent);
  const isDeleted = await unlessRefused(isAnyDeleted(deps, mostRecent.subject.id, { known, latest }));
  if (isDeleted === undefined) return { onPage };
  if (!isDeleted) return { onPage, checked: latest };
  const deletion = await readDeletion(deps, mostRecent.subject.id, { known, latest });
  // The approval with the known version comes last, so that the next read detects an unfinished update again.
  await inSequence(ordered, (stored) => recordDeletion(deps, stored, deletion));
  return { onPage: await deps.loadApprovals(mostRecent.subject), checked: latest };
}

export type VisitCheck = (loaded: OnPage, read: ReadVersion) => Promise<OnPage>;

/** The same check for a person who has opened the page. A failure is only logged, and the next visit tries again. */
export async function checkVersionsAtVisit(deps: VersionCheckDeps, loaded: OnPage, read: ReadVersion): Promise<OnPage> {
  try {
    const { onPage, checked } = await checkVersions(deps, loaded, read);
    const mostRecent = byCheckedVersion(onPage).at(-1);
    if (!mostRecent || !checked || checked.number <= checkedVersionOf(mostRecent.state).number) return onPage;
    // Store the check, or a page whose approvals follow no edits would be checked at every visit.
    const state = { ...mostRecent.state, checkedVersion: checked };
    const saved = await deps.approvals.records.save({ ...mostRecent, state }, [], deps.clock.now());
    return onPage.map((each) => (each.id === saved?.id ? saved : each));
  } catch (error) {
    deps.log.warn('upkeep-failed', { record: loaded[0]?.id, ...describeError(error) });
    return loaded;
  }
}

const byCheckedVersion = (onPage: OnPage): OnPage =>
  onPage.toSorted((left, right) => {
    const first = checkedVersionOf(left.state);
    const second = checkedVersionOf(right.state);
    return first.number - second.number || first.at - second.at;
  });

/** Undefined if Baton can't tell, because the page is hidden from it. */
async function isAnyDeleted(
  { confluence }: VersionCheckDeps,
  pageId: string,
  { known, latest }: Pick<VersionDeletion, 'known' | 'latest'>,
): Promise<boolean | undefined> {
  if (known.number === 0 || isStillLatest(known, latest)) return false;
  // Ask even if the number has dropped, because the read may be older than the record.
  const createdAt = await confluence.fetchPageVersionTime(pageId, known.number);
  if (createdAt !== undefined) return createdAt > known.at;
  // The version wasn't found. If the page has a higher number, it must exist, so the page is hidden.
  if (latest.number > known.number) return undefined;
  return true;
}

async function readDeletion(
  { confluence }: VersionCheckDeps,
  pageId: string,
  { known, latest }: Pick<VersionDeletion, 'known' | 'latest'>,
): Promise<VersionDeletion> {
  const listed = (await unlessRefused(confluence.fetchPageVersions(pageId, MAX_EDITORS))) ?? [];
  const remaining = [latest, ...listed.map((each) => ({ number: each.number, at: Date.parse(each.createdAt) }))];
  // The known version's number has dropped by one for each deletion. If it isn't listed, it is below all that are.
  const lowestListed = Math.min(...remaining.map(({ number }) => number));
  const newNumber = remaining.find(({ at }) => at <= known.at)?.number ?? lowestListed - 1;
  return { known, latest, remaining, count: Math.max(1, known.number - newNumber) };
}

/** The command's ID keeps two reads from lowering the numbers twice for one deletion. */
async function recordDeletion(
  { approvals, correlation }: VersionCheckDeps,
  current: StoredApproval,
  deletion: VersionDeletion,
): Promise<void> {
  const cause = { id: `deleted-version:${deletion.known.number}:${deletion.known.at}`, correlation };
  await approvals.records.change(
    current.id,
    cause,
    (state, now) => ok(applyVersionDeletion(state, deletion, now.sequence)),
    {
      current,
    },
  );
  await approvals.queueRelay(current.state.id);
}
