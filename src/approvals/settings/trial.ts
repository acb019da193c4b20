import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { type AccountId, toApprovalId } from '../../base/shared/brand';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { call } from '../../features/call';
import { loadProgress, saveProgress } from '../../features/get-started/progress';
import { type ReasonTexts, toNoticeView } from '../../features/history/view';
import type { NotificationStore } from '../../messaging/delivery/store';
import { createInboundCheck } from '../../messaging/workspaces/inbound-check';
import type { Subjects } from '../../site/subjects/subjects';
import { TRIAL } from '../core/approval';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import { readersOf } from '../core/steps/steps';
import type { ApprovalUpkeep } from '../process/upkeep';
import { definedStep, definedTerms } from '../schema/definition-contract';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import type { TrialView } from '../views/editor-contract';
import { requestId } from '../views/inputs';
import { NO_SUCH_SUBJECT, refusedText } from '../views/words';

type Deps = Pick<Ports, 'store' | 'clock' | 'ids' | 'correlation' | 'log'> & {
  approvals: Pick<Approvals, 'begin' | 'load'>;
  upkeep: Pick<ApprovalUpkeep, 'handle'>;
  subjects: Pick<Subjects, 'readIfVisible'>;
  jira: Pick<Jira, 'searchWorkItems'>;
  notifications: Pick<NotificationStore, 'loadRequests'>;
  words: ReasonTexts;
};

const ONLY_STEP = 0;

const startInput = z.object({
  key: z.string().check(z.trim(), z.toUpperCase(), z.regex(/^\w{1,80}-\d{1,12}$/, 'must look like SHOP-1')),
  requestId,
});

/** The test definition is never saved, so no workflow rule can depend on it. */
const definitionFor = (admin: AccountId): Definition => ({
  id: TRIAL,
  version: 1,
  owner: admin,
  name: 'Baton test',
  description: '',
  scope: { type: 'global' },
  steps: [definedStep.parse({ name: 'Test', asks: { type: 'user', people: [admin] }, quorum: { type: 'any' } })],
  terms: definedTerms.parse({ changes: { onChange: 'ignore' }, delivery: { mode: 'direct' } }),
});

/** The last step of "Get started": a real approval with the admin as its only approver. */
export function createTrialCalls(deps: Deps) {
  const { store, correlation, approvals, subjects, jira, notifications, words } = deps;

  async function loadLatest(): Promise<StoredApproval | undefined> {
    const { trial } = await loadProgress(store);
    return trial === undefined ? undefined : approvals.load(toApprovalId(trial));
  }

  async function loadView(approval: Approval | undefined, viewer: AccountId): Promise<Answer<TrialView>> {
    if (approval === undefined) return answered({ state: 'none' });
    const { id, steps, subject, requester, status } = approval;
    const readersByStep = steps.map((step) => ({ readers: readersOf(step) }));
    const findRequest = await notifications.loadRequests(id, readersByStep);
    const row = findRequest(ONLY_STEP, requester);
    const notice = row && toNoticeView(row, words);
    const via = steps[ONLY_STEP]?.approvers.find((approver) => approver.decision)?.decision?.via;
    // An email that was sent as a fallback for Slack has the status `fallen-back`, not `sent`.
    const isEmailChosen = notice?.surface === 'email' && notice.status === 'sent';
    if (via !== undefined) return answered({ state: 'decided', via, isEmailChosen });
    const isWaiting = status === 'pending' && requester === viewer;
    return answered(isWaiting ? { state: 'waiting', key: subject.key, url: subject.url, notice } : { state: 'none' });
  }

  return {
    'trial/get': call({
      access: 'admin',
      run: async (_input, { accountId }) => loadView((await loadLatest())?.state, accountId),
    }),

    /** The newest work item that the caller has reported. */
    'trial/suggest': call({
      access: 'admin',
      async run(_input, { accountId }) {
        const jql = `reporter = "${accountId}" ORDER BY created DESC`;
        const { items } = await jira.searchWorkItems({ jql, fields: ['summary'], limit: 1, as: 'asUser' });
        return answered({ key: items[0]?.key });
      },
    }),

    /** Cancels the previous test if it is still open. */
    'trial/start': call({
      access: 'admin',
      input: startInput,
      async run(input, { accountId, siteUrl }): Promise<Answer<TrialView>> {
        const state = await subjects.readIfVisible({ kind: 'work-item', id: input.key }, siteUrl);
        if (state === undefined) return refused(NO_SUCH_SUBJECT['work-item'], 'key');
        // The admin's click also tests whether Slack's requests reach Baton, so an earlier refusal is cleared.
        await createInboundCheck(deps).begin();
        const request = { state, requester: accountId, requestId: input.requestId };
        const begun = await approvals.begin(definitionFor(accountId), request, correlation);
        if (!begun.ok) return refused(refusedText(begun.error, 'work-item'));

        const previous = await loadLatest();
        if (previous?.state.status === 'pending' && previous.id !== begun.value.id) {
          const cause = { id: `trial:${input.requestId}`, correlation, present: previous.state.subject };
          await deps.upkeep.handle(previous, { type: 'cancel', by: { id: accountId } }, cause);
        }
        await saveProgress(deps, accountId, { trial: begun.value.id });
        return loadView(begun.value.state, accountId);
      },
    }),
  };
}
