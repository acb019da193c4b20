import type { Store } from '../../base/ports';
import type { Reads } from '../../base/runtime/shared-reads';
import { answered } from '../../base/shared/answer';
import type { AccountId, DefinitionId } from '../../base/shared/brand';
import { inSequence } from '../../base/shared/parallel';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import type { FirstViews, PanelOptions, ViewSnapshot } from '../../features/first-views/engine';
import { type LocatedSubject, loadOpenedFacts, type OpenedSubject } from '../../site/subjects/reading/opened-subject';
import { isShownToPeople } from '../core/approval';
import { needsReadAtVisit } from '../core/deadlines/due';
import { requestAgainOffer } from '../core/offers/offers';
import { newestFirst } from '../core/verdict/order';
import type { Definitions } from '../definition/definitions';
import { DIRECT_SETTINGS, type DirectSettingsStore } from '../definition/direct-settings';
import { AUTOMATIC_SUMMARY } from '../definition/scope-lists';
import type { ComparisonDeps } from '../process/content/compare-subject';
import type { Visit } from '../process/outcome/viewer-corrections';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { Approvals } from '../store/approvals';
import type { ApprovalQueries, StoredApproval } from '../store/store';
import { entryRef, isUncorrectedCopy, parseEntry, type SubjectEntry } from '../store/subject-index';
import { waitingRef, waitingToStart } from '../store/waiting-row';
import type { ApprovalView, SubjectView } from '../views/contract';
import { toDefinitionSummary } from '../views/definition-view';
import { foldedApprovalIds } from '../views/earlier';
import { viewExpiryOf } from '../views/expiry';
import { fetchAccessWarning, type HiddenSubjectDeps } from './hidden-subject';
import type { PanelContext } from './present';
import { noSubject } from './viewer';

type Deps = HiddenSubjectDeps &
  ComparisonDeps &
  Pick<PanelContext, 'clock' | 'presentUnchecked' | 'connections' | 'checkVersions'> & {
    store: Pick<Store, 'getMany'>;
    reads: Pick<Reads, 'endView'>;
    queries: Pick<ApprovalQueries, 'loadMany'>;
    definitions: Pick<Definitions, 'listOfferedIds' | 'findListed'>;
    directSettings: Pick<DirectSettingsStore, 'isStoredAsOn'>;
    upkeep: Pick<ApprovalUpkeep, 'catchUp' | 'checkUndo' | 'recheckStart'>;
    approvals: Pick<Approvals, 'queueRead'>;
    correctMarks: (visit: Visit) => Promise<void>;
  };

type PanelSnapshot = ViewSnapshot & {
  readonly entry: SubjectEntry;
  readonly stored: readonly StoredApproval[];
  readonly content: Pick<
    SubjectView,
    'approvals' | 'earlier' | 'allowsDirect' | 'slackConnected' | 'isStartWaiting'
  > & {
    readonly offered: readonly DefinitionId[];
  };
};

/**
 * The approvals' part of `panel/watch`. `openPanel` builds the view, and catches up with edits whose events were
 * missed. `loadPanelSnapshot` serves the polls, and reads only the store.
 */
export function createPanelWatch(deps: Deps): Pick<FirstViews, 'panelRefs' | 'openPanel' | 'loadPanelSnapshot'> {
  const { store, queries, definitions, upkeep, connections } = deps;

  /**
   * What can be requested on the subject. A brief panel, which leaves out what only dialogs need, asks only whether
   * anything can. If direct requests are on, it needn't read the lists of definitions, which grow with the site.
   */
  const loadOffer = async (subject: LocatedSubject, { isBrief }: PanelOptions) =>
    isBrief && (await deps.directSettings.isStoredAsOn())
      ? { ids: [], allowsDirect: true }
      : definitions.listOfferedIds(subject);

  async function loadSnapshot(
    viewer: AccountId,
    subject: LocatedSubject,
    options: PanelOptions,
    updateRecords = async (stored: readonly StoredApproval[]) => stored,
  ): Promise<PanelSnapshot> {
    const [rows, { ids: offered, allowsDirect }, connection] = await Promise.all([
      store.getMany([entryRef(subject), waitingRef(subject)]),
      loadOffer(subject, options),
      connections.loadDefault(),
    ]);
    const entry = parseEntry(rows.get(entryRef(subject).key));
    const stored = await updateRecords(await queries.loadMany(entry.approvals));
    const shown = stored.filter(({ state }) => isShownToPeople(state)).sort((a, b) => newestFirst(a.state, b.state));
    const approvals = shown.length === 0 ? [] : (await deps.presentUnchecked(shown, viewer)).map(withoutRoutineNotices);
    const isStartWaiting = waitingToStart(subject, rows, stored).length > 0 || undefined;
    const earlier = foldedApprovalIds(
      stored.map(({ state }) => state),
      deps.clock.now(),
    );
    const content = {
      approvals,
      earlier,
      offered,
      isStartWaiting,
      allowsDirect,
      slackConnected: connection !== undefined,
    };
    const states = shown.map(({ state }) => state);
    return { entry, stored, content, expiresAt: viewExpiryOf(states, deps.clock.now()) };
  }

  /**
   * Updates the records that are behind, for example because the viewer has opened a newer version of the page. No event
   * says that a request would now be refused, so that is checked for a viewer who is about to see Request again.
   */
  async function catchUp(
    loaded: readonly StoredApproval[],
    { pageVersion, versionAt }: OpenedSubject,
    viewer: AccountId,
  ): Promise<readonly StoredApproval[]> {
    const checked = await deps.checkVersions(loaded, { version: pageVersion, versionAt });
    return inSequence(checked, async (record) => {
      const isBehind = needsReadAtVisit(record.state, pageVersion);
      if (!isBehind && requestAgainOffer(record.state, viewer) === undefined) return checkUndo(record, viewer);
      // Processing must not decide on the reads that the view has cached.
      deps.reads.endView();
      const current = isBehind ? await upkeep.catchUp(record, pageVersion) : (await upkeep.recheckStart(record)).stored;
      return checkUndo(current, viewer);
    });
  }

  /** Only a viewer whose Undo depends on a membership costs a lookup. */
  async function checkUndo(stored: StoredApproval, viewer: AccountId): Promise<StoredApproval> {
    const { undosTiedToMembership } = await import('../core/offers/undo-lock');
    if (undosTiedToMembership(stored.state, viewer, deps.clock.now()).length === 0) return stored;
    deps.reads.endView();
    return upkeep.checkUndo(stored, viewer);
  }

  /** Has Baton read the work item itself for each approval that doesn't match what the viewer got. Returns whether there was one. */
  async function queueStaleApprovals(stored: readonly StoredApproval[], workItem: WorkItem): Promise<boolean> {
    const { compareWithSubject, staleAmong } = await import('../process/content/compare-subject');
    const { toWorkItemState } = await import('../../site/subjects/reading/work-item');
    const state = toWorkItemState(workItem, '');
    const compare = (record: StoredApproval) => compareWithSubject(deps, record, state, deps.clock.now());
    const stale = staleAmong(await inSequence(stored, compare));
    await deps.approvals.queueRead(stale);
    return stale.length > 0;
  }

  /** No record has these values, so they come from what the viewer has read, and a poll doesn't notice them. */
  async function withLateNumbers(
    views: readonly ApprovalView[],
    stored: readonly StoredApproval[],
    workItem: WorkItem | undefined,
  ): Promise<readonly ApprovalView[]> {
    if (workItem === undefined || !views.some(({ state }) => state === 'approved')) return views;
    const { lateNumbersText } = await import('../views/late-numbers');
    const { toWorkItemState } = await import('../../site/subjects/reading/work-item');
    const { content } = toWorkItemState(workItem, '');
    return views.map((view) => {
      const approval = stored.find(({ state }) => state.id === view.id)?.state;
      return { ...view, lateNumbers: approval && lateNumbersText(approval, content) };
    });
  }

  /** On a healthy site, no write was refused and Baton can open everything, so this loads no code and reads nothing. */
  async function correctMarksIfNeeded(visit: Visit): Promise<void> {
    const { entry, stored, isAhead } = visit;
    const isUnreadable = stored.some(({ state }) => state.unreadable !== undefined);
    if (entry.refusedWrites === undefined && !isUncorrectedCopy(entry) && !isUnreadable && !isAhead) return;
    deps.reads.endView();
    await deps.correctMarks(visit);
  }

  return {
    panelRefs: (_viewer, subject) => [entryRef(subject), waitingRef(subject), DIRECT_SETTINGS, AUTOMATIC_SUMMARY],
    loadPanelSnapshot: ({ accountId }, subject, options) => loadSnapshot(accountId, subject, options),

    async openPanel(viewer, opened, { isBrief }) {
      if (opened === undefined) return { part: { approvals: noSubject(viewer) }, content: null };
      const { subject, name, pageVersion, workItem } = opened;
      const [{ entry, stored, ...snapshot }, accessWarning] = await Promise.all([
        loadSnapshot(viewer.accountId, subject, { isBrief }, (loaded) => catchUp(loaded, opened, viewer.accountId)),
        fetchAccessWarning(deps, subject, () => loadOpenedFacts(opened)),
      ]);
      const isAhead = workItem !== undefined && stored.length > 0 && (await queueStaleApprovals(stored, workItem));
      await correctMarksIfNeeded({ subject, entry, stored, isAhead });

      const { offered, allowsDirect } = snapshot.content;
      const listed = isBrief ? [] : await definitions.findListed(offered);
      const view: SubjectView = {
        kind: subject.kind,
        subject: { ...name, version: pageVersion },
        approvals: await withLateNumbers(snapshot.content.approvals, stored, workItem),
        earlier: snapshot.content.earlier,
        definitions: listed.map((definition) => toDefinitionSummary({ definition, state: 'active' })),
        omitsDefinitions: (isBrief && (allowsDirect || offered.length > 0)) || undefined,
        allowsDirect,
        slackConnected: snapshot.content.slackConnected,
        isStartWaiting: snapshot.content.isStartWaiting,
        accessWarning,
      };
      return { ...snapshot, part: { approvals: answered(view) } };
    },
  };
}

const ROUTINE_STATUSES = ['pending', 'sent', 'updated'];

/** The panel mentions only unusual deliveries, so the progress of a normal one must not count as a change. */
const withoutRoutineNotices = (approval: ApprovalView): ApprovalView => ({
  ...approval,
  steps: approval.steps.map((step) => ({
    ...step,
    approvers: step.approvers.map((approver) =>
      approver.notice !== undefined && ROUTINE_STATUSES.includes(approver.notice.status)
        ? { ...approver, notice: undefined }
        : approver,
    ),
  })),
});
