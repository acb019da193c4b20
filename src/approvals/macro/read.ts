import type { AccountId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { inSequence } from '../../base/shared/parallel';
import type { ConfluencePage, PageReader } from '../../clients/atlassian/confluence/pages';
import { type ReaderZoneDeps, resolveReaderZone } from '../../messaging/delivery/reader-zone';
import type { SubjectKey, SubjectState } from '../../site/subjects/core/model';
import { fetchShownState } from '../../site/subjects/reading/confluence-page';
import type { Viewer } from '../../site/subjects/viewer';
import { currentContent } from '../core/approval';
import { assumesSubjectIsReadable } from '../core/commands/sync-subject';
import type { Approval } from '../core/model';
import { findArchivedDefinitions } from '../definition/archived';
import type { ApprovalServices } from '../services';
import type { StoredApproval } from '../store/store';
import type { SignOffsView } from './contract';
import {
  approvedAmong,
  currentAmong,
  EDITED_SINCE_OPENED,
  type SignOffReader,
  toEarlierSignOffs,
  toSignOffs,
  withIncludedNote,
} from './view';

type SignOffDeps = ReaderZoneDeps &
  Pick<
    ApprovalServices,
    | 'clock'
    | 'log'
    | 'confluence'
    | 'subjects'
    | 'approvals'
    | 'definitions'
    | 'upkeep'
    | 'loadApprovals'
    | 'checkVersions'
  >;

type SignOffRequest = {
  readonly page: SubjectKey;
  readonly reader: PageReader;
  readonly space?: Viewer['space'];
  /** The version on the reader's screen. Defaults to the current version. */
  readonly version?: number;
  /** When a load was first deferred because of too many readers. The text on screen is at least that old. */
  readonly deferredAt?: number;
  readonly viewer?: AccountId;
  /** The person who exports the page. They get their own time zone, but no buttons. */
  readonly exporter?: AccountId;
  readonly hidesPeople?: boolean;
};

type StoredApprovals = readonly StoredApproval[];

/** `stored` holds the records behind the sign-offs. */
type CompiledSignOffs = { readonly signOffs: SignOffsView['signOffs']; readonly stored: StoredApprovals };
type SignOffsResult = { readonly view: SignOffsView; readonly container: string; readonly stored: StoredApprovals };

/**
 * Compares the page itself with its approvals, so the answer is right even if an edit's event is late or lost, or the
 * definition ignores edits. The result is undefined if the reader can't open the page.
 */
export function createReadSignOffs(deps: SignOffDeps) {
  const { clock, log, confluence, subjects, upkeep, loadApprovals } = deps;

  async function readSignOffs(request: SignOffRequest): Promise<SignOffsResult | undefined> {
    // The records are loaded first, so that the page is never older than what they have seen.
    const loaded = await loadApprovals(request.page);
    const latest = await readPage({ ...request, version: undefined });
    if (latest === undefined) {
      // The page may be hidden from Baton rather than from the reader. A queued read as the app finds out.
      const assumedReadable = statesOf(loaded).filter(assumesSubjectIsReadable);
      await deps.approvals.queueRead(assumedReadable.map(({ id }) => id));
      return undefined;
    }

    const container = latest.spaceKey;
    const { number: latestVersion, createdAt } = latest.version;
    // Notices deleted page versions, which the approvals must stop quoting.
    const stored = await deps.checkVersions(loaded, { version: latestVersion, versionAt: Date.parse(createdAt) });
    if (showsUnknownVersion(request, latest)) return { view: { signOffs: [EDITED_SINCE_OPENED] }, container, stored };

    const pageVersion = Math.min(request.version ?? latestVersion, latestVersion);
    if (currentOf(stored).length === 0)
      return { view: { signOffs: toSignOffs([], [], readerOf(request)), pageVersion }, container, stored };

    const compile = pageVersion < latestVersion ? compileForEarlierVersion : compileForCurrentVersion;
    const compiled = await compile(request, latest, stored);
    if (compiled === undefined) return undefined;
    return { view: { signOffs: compiled.signOffs, pageVersion }, container, stored: compiled.stored };
  }

  const readPage = ({ page, reader, version, space }: SignOffRequest): Promise<ConfluencePage | undefined> =>
    confluence.fetchPageAtVersion(reader, page.id, { version, space });

  /**
   * Updates the records that haven't seen the page as it is shown, which also corrects the byline, labels, and
   * searches. Returns whether any was behind.
   */
  async function catchUp(page: SubjectKey, current: readonly StoredApproval[], shown: SubjectState): Promise<boolean> {
    const { withPage } = await import('./compare');
    const behind = current.filter(
      (record) => changeKeyOf(withPage(record, shown, clock.now())) !== changeKeyOf(record.state),
    );
    if (behind.length === 0) return false;
    try {
      const state = await subjects.read(page);
      if (state === undefined) await upkeep.noteUnreadable(behind);
      else await inSequence(behind, (record) => upkeep.refresh(record, state));
    } catch (error) {
      log.warn('upkeep-failed', { record: behind[0]?.id, ...describeError(error) });
    }
    return true;
  }

  async function compileForCurrentVersion(
    request: SignOffRequest,
    latest: ConfluencePage,
    loaded: StoredApprovals,
  ): Promise<CompiledSignOffs> {
    const state = await fetchShownState(confluence, latest, request.reader);
    const wasBehind = await catchUp(request.page, currentOf(loaded), state);
    const stored = wasBehind ? await loadApprovals(request.page) : loaded;
    const { compare, withPage } = await import('./compare');
    const current = currentOf(stored).map((record) => {
      // A closed approval is updated in memory with the reader's page. Only Baton's own read may advance a pending one.
      const approval = record.state.status === 'pending' ? record.state : withPage(record, state, clock.now());
      return compare(approval, state, latest.version.number);
    });
    const showsFinalTime = current.some(({ approval }) => approval.status === 'approved' && !approval.settled);
    const timeZone = showsFinalTime
      ? await resolveReaderZone(deps, request.viewer ?? request.exporter, 'cached')
      : undefined;
    const archived = await findArchivedDefinitions(deps.definitions, statesOf(stored));
    const signOffs = toSignOffs(current, statesOf(stored), { ...readerOf(request), timeZone }, archived);
    return { stored, signOffs: withIncludedNote(signOffs, state.content.included, request) };
  }

  async function compileForEarlierVersion(
    request: SignOffRequest,
    latest: ConfluencePage,
    stored: StoredApprovals,
  ): Promise<CompiledSignOffs | undefined> {
    const earlier = await readPage(request);
    if (earlier === undefined) return undefined;
    const { number: version } = earlier.version;
    const state = await fetchShownState(confluence, earlier, request.reader);
    const { compare } = await import('./compare');
    const approved = approvedAmong(statesOf(stored)).map((approval) => compare(approval, state, version));
    const page = { id: latest.id, url: latest.url, version, latest: latest.version.number };
    const signOffs = toEarlierSignOffs(approved, page, readerOf(request));
    return { stored, signOffs: withIncludedNote(signOffs, state.content.included, request) };
  }

  const readerOf = ({ viewer, hidesPeople }: SignOffRequest): SignOffReader => ({
    at: clock.now(),
    viewer,
    hidesPeople,
  });

  return readSignOffs;
}

/** Forge may not say which version is on screen. A deferred load assumes the latest, unless an edit came since. */
const showsUnknownVersion = ({ version, deferredAt }: SignOffRequest, latest: ConfluencePage): boolean =>
  version === undefined && deferredAt !== undefined && Date.parse(latest.version.createdAt) > deferredAt;

export const statesOf = (stored: readonly StoredApproval[]): readonly Approval[] => stored.map(({ state }) => state);

const currentOf = (stored: readonly StoredApproval[]): readonly StoredApproval[] =>
  currentAmong(statesOf(stored)).flatMap((approval) => stored.filter(({ state }) => state === approval));

/** Changes whenever an approval sees different content or needs different steps. */
const changeKeyOf = (approval: Approval): string => `${currentContent(approval).digest} ${approval.missingSteps}`;
