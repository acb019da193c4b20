import type { Ports } from '../../base/ports';
import { describeError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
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
import { MAX_EDITORS } from '../core/turns/editors';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { ignoreRefusal } from './page-editors';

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
  const furthest = ordered.at(-1)?.state;
  if (latest === undefined || furthest === undefined) return { onPage, checked: latest };

  const known = checkedVersionOf(furthest);
  const isDeleted = await isAnyDeleted(deps, furthest.subject.id, { known, latest }).catch(ignoreRefusal);
  if (isDeleted === undefined) return { onPage };
  if (!isDeleted) return { onPage, checked: latest };
  const deletion = await readDeletion(deps, furthest.subject.id, { known, latest });
  // The furthest approval comes last, so that the next read finishes a run that was interrupted.
  await inParallel(1, ordered, (stored) => recordDeletion(deps, stored, deletion));
  return { onPage: await deps.loadApprovals(furthest.subject), checked: latest };
}

export type VisitCheck = (loaded: OnPage, read: ReadVersion) => Promise<OnPage>;

/** The same check for a person who has opened the page. A failure is only logged, and the next visit tries again. */
export async function checkVersionsAtVisit(deps: VersionCheckDeps, loaded: OnPage, read: ReadVersion): Promise<OnPage> {
  try {
    const { onPage, checked } = await checkVersions(deps, loaded, read);
    const furthest = byCheckedVersion(onPage).at(-1);
    if (!furthest || !checked || checked.number <= checkedVersionOf(furthest.state).number) return onPage;
    // Otherwise, a page whose approvals follow no edits would be checked at every visit.
    const state = { ...furthest.state, checkedVersion: checked };
    const saved = await deps.approvals.records.save({ ...furthest, state }, [], deps.clock.now());
    return onPage.map((each) => (each.id === saved?.id ? saved : each));
  } catch (error) {
    deps.log.warn('upkeep-failed', { record: loaded[0]?.id, ...describeError(error) });
    return loaded;
  }
}

const byCheckedVersion = (onPage: OnPage): OnPage =>
  onPage.toSorted((one, other) => {
    const [first, second] = [checkedVersionOf(one.state), checkedVersionOf(other.state)];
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
  return latest.number > known.number ? undefined : true;
}

async function readDeletion(
  { confluence }: VersionCheckDeps,
  pageId: string,
  { known, latest }: Pick<VersionDeletion, 'known' | 'latest'>,
): Promise<VersionDeletion> {
  const listed = (await confluence.fetchPageVersions(pageId, MAX_EDITORS).catch(ignoreRefusal)) ?? [];
  const remaining = [latest, ...listed.map((each) => ({ number: each.number, at: Date.parse(each.createdAt) }))];
  const lastKept =
    remaining.find(({ at }) => at <= known.at)?.number ?? Math.min(...remaining.map(({ number }) => number)) - 1;
  return { known, latest, remaining, count: Math.max(1, known.number - lastKept) };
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
