import * as z from 'zod/mini';
import { type Answer, answered, type Fault, type RefusedAnswer, refused } from '../../base/shared/answer';
import { alongside, inSequence } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import { call, requestId } from '../../features/call';
import type { ShownSubject, SubjectState } from '../../site/subjects/core/model';
import type { Viewer } from '../../site/subjects/viewer';
import { isShownToPeople } from '../core/approval';
import { requestAgainOffer } from '../core/offers/offers';
import { newestFirst } from '../core/verdict/order';
import { checkRequest, type RequestRefusal, requestApproval } from '../process/request';
import { readHistory } from '../store/entries';
import type { StoredApproval } from '../store/store';
import type { ApprovalView, SubjectView } from '../views/contract';
import { toDefinitionSummary } from '../views/definition-view';
import { buildDryRunView } from '../views/dry-run-view';
import { foldedApprovalIds } from '../views/earlier';
import type { DryRunView } from '../views/editor-contract';
import type { HistoryView } from '../views/history-contract';
import { historyInput, toHistoryView } from '../views/history-view';
import { approvalId, pageId, requestInput } from '../views/inputs';
import { ACCESS_NEEDED } from '../views/words';
import { fetchAccessWarning } from './hidden-subject';
import type { PanelContext } from './present';
import { fetchRulesView } from './rules';
import { noSubject, onPage } from './viewer';

const MAX_TEXT_CHARS = 600;

const listInput = z.optional(z.object({ pageId }));
const getInput = z.object({ approvalId });
const previewInput = z.extend(requestInput, { pageId });
const startInput = z.extend(previewInput, { requestId, readsRightsLater: z.optional(z.boolean()) });

/** The calls for the approvals on the current subject, and for the definitions that can be started there. */
export function createSubjectCalls(deps: PanelContext) {
  const { access, definitions } = deps;

  /** Loads the approvals, and updates them for what a visit can reveal, such as a newer or a deleted page version. */
  async function visitApprovals(
    { subject, version, versionAt }: ShownSubject,
    { accountId }: Viewer,
  ): Promise<readonly StoredApproval[]> {
    const loaded = await deps.loadApprovals(subject);
    const checked = await deps.checkVersions(loaded, { version, versionAt });
    return inSequence(checked, async (record) => {
      const visited = await deps.upkeep.visit(record, accountId, version);
      const isUnchecked = visited === record && requestAgainOffer(record.state, accountId) !== undefined;
      return isUnchecked ? (await deps.upkeep.recheckStart(record)).stored : visited;
    });
  }

  /** The menu is drawn from this view, so Restart is tried before it is offered. */
  async function showWithCheckedRestart(loaded: StoredApproval, viewer: Viewer): Promise<Answer<ApprovalView>> {
    const shown = await deps.showOne(loaded, viewer);
    if (!shown.ok || !shown.value.may.restart) return shown;
    const { stored, obstacle: startObstacle } = await deps.upkeep.recheckStart(loaded);
    if (startObstacle === undefined) return shown;
    return deps.showOne({ ...stored, state: { ...stored.state, startObstacle } }, viewer);
  }

  async function readSubject(viewer: Viewer): Promise<Result<SubjectState, RefusedAnswer>> {
    const { place, siteUrl, space } = viewer;
    if (!('id' in place)) return err(noSubject(viewer));
    // Baton must be able to read the subject too, because it tracks changes to the content later.
    const asApp = deps.subjects.read({ ...place, url: siteUrl });
    const asViewer = await alongside(deps.subjects.readAsViewer(place, siteUrl, space), asApp);
    if (asViewer === undefined) return err(noSubject(viewer));
    const state = await asApp;
    return state ? ok(state) : err(refused(ACCESS_NEEDED[place.kind]));
  }

  return {
    'approvals/list': call({
      access: 'user',
      input: listInput,
      async run(input, viewer): Promise<Answer<SubjectView>> {
        const found = await access.fetchSubject(onPage(viewer, input?.pageId));
        if (!found.ok) return found.error;
        const { subject, version, shownFacts } = found.value;
        const [stored, { definitions: offered, allowsDirect }, connection, accessWarning] = await Promise.all([
          visitApprovals(found.value, viewer),
          definitions.listOffered(subject),
          deps.connections.loadDefault(),
          fetchAccessWarning(deps, subject, async () => shownFacts),
        ]);
        const shown = stored
          .filter(({ state }) => isShownToPeople(state))
          .sort((a, b) => newestFirst(a.state, b.state));
        return answered({
          kind: subject.kind,
          subject: { key: subject.key, title: subject.title, version },
          approvals: await deps.present(shown, viewer.accountId),
          earlier: foldedApprovalIds(
            stored.map(({ state }) => state),
            deps.clock.now(),
          ),
          definitions: offered.map((definition) => toDefinitionSummary({ definition, state: 'active' })),
          allowsDirect,
          slackConnected: connection !== undefined,
          accessWarning,
        });
      },
    }),

    /**
     * Asks the viewer to decide if they have just joined an approver group. The answer is always the same, so it needs
     * no access check. The panel's next poll shows any change.
     */
    'approvals/visit': call({
      access: 'user',
      async run(_input, { accountId, place }): Promise<Answer<null>> {
        const stored = 'id' in place ? await deps.loadApprovals(place) : [];
        const readable = stored.filter(({ state }) => state.unreadable === undefined);
        await inSequence(readable, (record) => deps.upkeep.visit(record, accountId));
        return answered(null);
      },
    }),

    /** `text` is the beginning of the current description or page. */
    'approvals/get': call({
      access: 'user',
      input: getInput,
      async run({ approvalId }, viewer): Promise<Answer<{ approval: ApprovalView; text: string }>> {
        const visible = await access.loadApproval(viewer, approvalId);
        if (!visible.ok) return visible.error;
        const shown = await showWithCheckedRestart(visible.value.stored, viewer);
        return shown.ok ? answered({ approval: shown.value, text: truncateText(visible.value.state.text) }) : shown;
      },
    }),

    /** Takes the input of a start, which may be incomplete. Missing access is only a warning, in `cannotOpen`. */
    'approvals/preview': call({
      access: 'user',
      input: previewInput,
      async run(input, viewer): Promise<Answer<DryRunView>> {
        const found = await readSubject(onPage(viewer, input.pageId));
        if (!found.ok) return found.error;
        const state = found.value;
        const checked = await checkRequest(deps, { state, requester: viewer.accountId, input });
        if (!checked.ok) return refused(checked.error.message, checked.error.field);
        const { definition, choices, refusals } = checked.value;
        const run = await deps.dryRun(definition, state, viewer.accountId, choices);
        const view = await buildDryRunView(run, state.subject, deps);
        return answered({ ...view, faults: refusals.length === 0 ? undefined : refusals.map(toFault) });
      },
    }),

    /**
     * `requestId` is an idempotency key: repeating the call doesn't start a second approval. If any form fields are
     * invalid, `faults` has a complete sentence for each. With `readsRightsLater`, the answer comes sooner, but its `may`
     * lacks what only an admin may do.
     */
    'approvals/start': call({
      access: 'user',
      input: startInput,
      async run({ requestId: id, readsRightsLater, ...input }, viewer): Promise<Answer<ApprovalView>> {
        const found = await readSubject(onPage(viewer, input.pageId));
        if (!found.ok) return found.error;
        const request = { state: found.value, requester: viewer.accountId, requestId: id, input };
        const begun = await requestApproval(deps, request);
        if (begun.ok) return deps.showOne(begun.value, viewer, { checksRights: !readsRightsLater });
        const [{ message, field }] = begun.error;
        return { ...refused(message, field), faults: field === 'definitionId' ? undefined : begun.error.map(toFault) };
      },
    }),

    /** The history has its own call, so that it is loaded only on demand. */
    'approvals/history': call({
      access: 'user',
      input: historyInput,
      async run(input, viewer): Promise<Answer<HistoryView>> {
        const visible = await access.loadApproval(viewer, input.approvalId);
        if (!visible.ok) return visible.error;
        const { stored, state } = visible.value;
        const historyRead = readHistory(stored, deps.audit.read, input.from);
        const rulesRead = input.from === undefined ? fetchRulesView(deps, stored.state, state.subject) : undefined;
        const [page, admin, rules] = await Promise.all([historyRead, deps.roles.administers(state.subject), rulesRead]);
        const isLastPage = page.next === undefined;
        const messages = isLastPage ? await deps.messagesOf(stored.id, 'requests') : undefined;
        return answered({ ...toHistoryView(stored.state, page, { admin, isVisible: true }), ...messages, rules });
      },
    }),
  };
}

const toFault = ({ field, message }: RequestRefusal): Fault => ({ field, problem: message });

function truncateText(text: string): string {
  return text.length > MAX_TEXT_CHARS ? `${text.slice(0, MAX_TEXT_CHARS).replace(/\s+\S{0,30}$/, '')}…` : text;
}
