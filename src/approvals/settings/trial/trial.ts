import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { type Answer, answered, refused } from '../../../base/shared/answer';
import { type AccountId, toApprovalId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { unlessTransient } from '../../../base/shared/errors';
import { call, requestId } from '../../../features/call';
import { loadProgress, saveProgress } from '../../../features/get-started/progress';
import { type ReasonTexts, toNoticeView } from '../../../features/history/view';
import { type NotificationStore, notificationKey } from '../../../messaging/delivery/store';
import { createInboundCheck } from '../../../messaging/workspaces/inbound-check';
import { TRIAL } from '../../core/approval';
import type { Definition } from '../../core/definition';
import type { Approval } from '../../core/model';
import { readersOf } from '../../core/steps/steps';
import { OUTCOME_COMMENT, PROPERTY_WRITE } from '../../notify/keys';
import type { ApprovalUpkeep } from '../../process/upkeep';
import { definedStep, definedTerms } from '../../schema/definition-contract';
import type { Approvals } from '../../store/approvals';
import type { StoredApproval } from '../../store/store';
import type { TrialProgress, TrialSuggestion, TrialView } from '../../views/editor-contract';
import { refusedText } from '../../views/words';
import { hasTrialPassed, type TrialWrites, trialDecisionOf, trialProblemsOf } from './trial-result';
import { fetchTrialSubject, suggestTrialSubjects, type TrialSubjectDeps } from './trial-subject';

type Deps = Pick<Ports, 'store' | 'clock' | 'ids' | 'correlation' | 'log'> &
  TrialSubjectDeps & {
    approvals: Pick<Approvals, 'begin' | 'load'>;
    upkeep: Pick<ApprovalUpkeep, 'handle'>;
    notifications: Pick<NotificationStore, 'load' | 'loadRequests'>;
    words: ReasonTexts;
  };

type PassedTrials = Partial<Record<TrialProgress['kind'], string>>;

const ONLY_STEP = 0;

const startInput = z.object({
  /** A work item's key, a page's ID, or a link to either. */
  key: z.string().check(z.trim(), z.maxLength(2_000, 'must be at most 2,000 characters')),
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
  // Without time to undo, the comment follows the click at once.
  terms: definedTerms.parse({ undoMinutes: 0, changes: { onChange: 'ignore' }, delivery: { mode: 'direct' } }),
});

/** The last step of "Get started": a real approval with the admin as its only approver. */
export function createTrialCalls(deps: Deps) {
  const { store, clock, correlation, approvals, notifications, words } = deps;

  /** Loads the latest test, and records it as passed if its writes have arrived. */
  async function refreshLatest(by: AccountId): Promise<{ latest?: StoredApproval; passed: PassedTrials }> {
    const { trial, passedTrials } = await loadProgress(store);
    const latest = trial === undefined ? undefined : await approvals.load(toApprovalId(trial));
    const passed = passedTrials ?? {};
    if (latest === undefined || trialDecisionOf(latest.state) === undefined) return { latest, passed };

    const { id, subject } = latest.state;
    const withLatest = { ...passed, [subject.kind]: id };
    const needsNoCheck = passedTrials === undefined || passed[subject.kind] === id;
    if (needsNoCheck) return { latest, passed: withLatest };
    if (!hasTrialPassed(latest.state, await loadWrites(latest.state))) return { latest, passed };
    await saveProgress(deps, by, { passedTrials: withLatest });
    return { latest, passed: withLatest };
  }

  async function loadWrites({ id }: Approval): Promise<TrialWrites> {
    const [comment, property] = await Promise.all(
      [OUTCOME_COMMENT, PROPERTY_WRITE].map((write) => notifications.load(notificationKey(id, write))),
    );
    return { comment, property };
  }

  async function loadView(stored: StoredApproval, passed: PassedTrials, viewer: AccountId): Promise<TrialView> {
    const { state: trial } = stored;
    const { id, steps, subject, requester } = trial;
    const hasPassed = passed[subject.kind] === id;
    if (!hasPassed && !isAwaitedBy(trial, viewer)) return { state: 'none' };

    const readersByStep = steps.map((step) => ({ readers: readersOf(step) }));
    const [findRequest, writes] = await Promise.all([notifications.loadRequests(id, readersByStep), loadWrites(trial)]);
    const row = findRequest(ONLY_STEP, requester);
    const notice = row && toNoticeView(row, words);
    const decision = trialDecisionOf(trial);
    const unfinished = toProgress(stored, writes);
    if (decision === undefined) return { state: 'waiting', key: subject.key, url: subject.url, notice, unfinished };

    // An email that was sent as a fallback for Slack has the status `fallen-back`, not `sent`.
    const isEmailChosen = notice?.surface === 'email' && notice.status === 'sent';
    const decided = { state: 'decided', via: decision.via, isEmailChosen } as const;
    if (hasPassed) return decided;
    const isEvidenceGone = writes.comment === undefined && clock.now() - decision.at > DAY_MS;
    return isEvidenceGone ? { state: 'none' } : { ...decided, unfinished };
  }

  /** An outage of the previous test's product must not stop a test in the other one. That test then stays open. */
  async function tryToCancel(previous: StoredApproval, by: AccountId, request: string): Promise<void> {
    const cause = { id: `trial:${request}`, correlation, present: previous.state.subject };
    await unlessTransient(deps.upkeep.handle(previous, { type: 'cancel', by: { id: by } }, cause));
  }

  return {
    'trial/get': call({
      access: 'admin',
      async run(_input, { accountId }): Promise<Answer<TrialView>> {
        const { latest, passed } = await refreshLatest(accountId);
        return answered(latest === undefined ? { state: 'none' } : await loadView(latest, passed, accountId));
      },
    }),

    'trial/suggest': call({
      access: 'admin',
      async run(_input, admin): Promise<Answer<TrialSuggestion>> {
        const [suggestion, { passed }] = await Promise.all([
          suggestTrialSubjects(deps, admin),
          refreshLatest(admin.accountId),
        ]);
        const kinds: readonly TrialProgress['kind'][] = suggestion.hasConfluence
          ? ['work-item', 'page']
          : ['work-item'];
        return answered({ ...suggestion, untested: kinds.find((kind) => passed[kind] === undefined) });
      },
    }),

    /** Cancels the previous test if it is still open. */
    'trial/start': call({
      access: 'admin',
      input: startInput,
      async run(input, { accountId, siteUrl }): Promise<Answer<TrialView>> {
        const found = await fetchTrialSubject(deps, input.key, siteUrl);
        if (!found.ok) return found.error;
        const state = found.value;
        // The admin's click also tests whether Slack's requests reach Baton, so an earlier refusal is cleared.
        await createInboundCheck(deps).begin();
        const request = { state, requester: accountId, requestId: input.requestId };
        const begun = await approvals.begin(definitionFor(accountId), request, correlation);
        if (!begun.ok) return refused(refusedText(begun.error, state.subject.kind));

        const { latest: previous, passed } = await refreshLatest(accountId);
        if (previous?.state.status === 'pending' && previous.id !== begun.value.id)
          await tryToCancel(previous, accountId, input.requestId);
        await saveProgress(deps, accountId, { trial: begun.value.id, passedTrials: passed });
        return answered(await loadView(begun.value, passed, accountId));
      },
    }),
  };
}

/** Whether this admin sent the test, and it wasn't cancelled before their decision. */
const isAwaitedBy = (trial: Approval, admin: AccountId): boolean =>
  trial.requester === admin && (trial.status === 'pending' || trialDecisionOf(trial) !== undefined);

function toProgress({ state: trial, submitted = [] }: StoredApproval, writes: TrialWrites): TrialProgress {
  const { kind, key, url } = trial.subject;
  return {
    kind,
    reference: kind === 'page' ? url : key,
    problems: trialProblemsOf(trial, writes),
    hasClick: submitted.length > 0 || trialDecisionOf(trial) !== undefined,
  };
}
