import * as z from 'zod/mini';
import { type Answer, answered, type RefusedAnswer, refused } from '../../base/shared/answer';
import { type AccountId, type ApprovalId, isExternal } from '../../base/shared/brand';
import { normalizeText } from '../../base/shared/names';
import type { AccountKinds } from '../../clients/atlassian/jira/people';
import { call } from '../../features/call';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import type { ShownSubject } from '../../site/subjects/core/model';
import type { Viewer } from '../../site/subjects/viewer';
import { seenInRequest, seenOf } from '../core/content/seen';
import { MAX_OPTIONS } from '../core/definition';
import type { Approval, ExcludedPerson } from '../core/model';
import type { ApprovalPersonCommand } from '../core/person-command';
import { exclusionReason } from '../core/steps/steps';
import { staleText } from '../notify/words/refusals';
import { parseDueDate } from '../process/request';
import type { RefusedCall } from '../process/upkeep';
import { DECISION_KINDS } from '../schema/submission-schema';
import type { ApprovalView } from '../views/contract';
import { approvalId, optionalReason, person, requestId, shownPerson, step } from '../views/inputs';
import { excludedRefusal, NOT_VISIBLE, refusedText } from '../views/words';
import { mayRetry } from './failed-actions';
import type { PanelContext } from './present';
import { type RestartCause, restart } from './restart';
import { kindOf, type VisibleApproval, viaOf } from './viewer';

const option = z.int().check(z.gte(0, 'must be the number of an option'));
const decideInput = z.object({
  approvalId,
  step: z.optional(step),
  decision: z.enum(DECISION_KINDS),
  seen: z.optional(z.string()),
  comment: z.optional(z.string()),
  /** Whether the form said that the request's customer can read the comment. */
  isPublic: z.optional(z.boolean()),
  options: z.optional(z.array(option).check(z.maxLength(MAX_OPTIONS, `must be at most ${MAX_OPTIONS} options`))),
  /** How many approvals the person decides with this one action. */
  batchSize: z.optional(z.int()),
  requestId,
});
const retryInput = z.object({ approvalId, index: z.int() });
const withdrawInput = z.object({ approvalId, step: z.optional(step), requestId });

const reason = z.string().check(z.trim());
export const approvalAction = z.discriminatedUnion('type', [
  z.object({ type: z.enum(['archive', 'unarchive', 'delete']) }),
  z.object({ type: z.literal('cancel'), reason: optionalReason }),
  z.object({ type: z.literal('restart'), reason: optionalReason }),
  z.object({ type: z.literal('resubmit'), step, comment: z.optional(reason) }),
  z.object({ type: z.literal('remind'), step }),
  z.object({
    type: z.literal('reassign'),
    step,
    from: shownPerson,
    to: person,
    reason,
    asksFirst: z.optional(z.boolean()),
  }),
  z.object({ type: z.literal('add-approver'), step, who: person, reason }),
  z.object({ type: z.literal('remove-approver'), step, who: shownPerson, reason: optionalReason }),
  z.object({ type: z.literal('move-due-date'), dueOn: z.optional(z.string()), timeZone: z.optional(z.string()) }),
  z.object({ type: z.literal('answer'), question: z.int(), comment: reason }),
  z.object({ type: z.literal('close-vote'), step, option: z.optional(option), seen: z.optional(z.string()) }),
]);
const actInput = z.object({ approvalId, action: approvalAction, requestId });

const findInput = z.object({
  text: z.string().check(z.overwrite(normalizeText), z.maxLength(255, 'must be at most 255 characters')),
});

type CallRef = { readonly requestId: string; readonly batchSize?: number };
type Action = z.output<typeof approvalAction>;
/** An action that always becomes one command. */
type PlainAction = Exclude<Action, { type: 'restart' | 'move-due-date' }>;

const SHELF_BY_ACTION = { archive: 'archived', unarchive: 'none', delete: 'deleted' } as const;

/** The calls for deciding, and for all other actions on an approval. */
export function createActionCalls(deps: PanelContext) {
  const { clock, access, showOne, upkeep, correlation, people } = deps;

  async function apply(
    viewer: Viewer,
    input: CallRef & { readonly approvalId: ApprovalId },
    commandOn: (approval: Approval) => ApprovalPersonCommand,
  ): Promise<Answer<ApprovalView>> {
    const visible = await access.loadApproval(viewer, input.approvalId);
    if (!visible.ok) return visible.error;
    return run(viewer, visible.value, commandOn(visible.value.stored.state), input);
  }

  async function run(
    viewer: Viewer,
    { stored, state }: VisibleApproval,
    what: ApprovalPersonCommand,
    input: CallRef,
  ): Promise<Answer<ApprovalView>> {
    const { definition } = stored.state;
    if (definition.space && addsAddress(what) && (await deps.confinement.bansExternal(definition)))
      return refused(refusedText('external-not-allowed', kindOf(viewer)));
    const result = await upkeep.handle(stored, what, causeOf(viewer, state, input));
    return result.ok ? showOne(result.value, viewer) : toRefusal(result.error, what, viewer);
  }

  /** The command ID stays the same when a call is repeated, and differs between viewers. */
  const causeOf = (viewer: Viewer, { subject }: ShownSubject, input: CallRef): RestartCause => ({
    id: `${viaOf(viewer)}:${viewer.accountId}:${input.requestId}`,
    correlation,
    isBulk: (input.batchSize ?? 1) > MAX_SINGLE_MESSAGES,
    proof: 'read-as-person',
    present: subject,
  });

  async function moveDueDate(
    viewer: Viewer,
    visible: VisibleApproval,
    input: Extract<Action, { type: 'move-due-date' }> & { readonly requestId: string },
  ): Promise<Answer<ApprovalView>> {
    const due = await parseDueDate(input, clock.now());
    if (!due.ok) return refused(due.error, 'dueOn');
    return run(viewer, visible, { type: input.type, by: { id: viewer.accountId }, due: due.value }, input);
  }

  async function resolveCommand(what: PlainAction, approval: Approval, id: AccountId): Promise<ApprovalPersonCommand> {
    const by = { id };
    const kindsIn = (step: number): AccountKinds => ({ withCustomers: approval.steps[step]?.outsiders !== undefined });
    switch (what.type) {
      case 'cancel':
        return { type: 'cancel', by, comment: what.reason };
      case 'archive':
      case 'unarchive':
      case 'delete':
        return { type: 'shelve', by, as: SHELF_BY_ACTION[what.type] };
      case 'resubmit':
      case 'remind':
        return { ...what, by };
      case 'remove-approver':
        return { ...what, by, reason: what.reason || undefined };
      case 'reassign': {
        const { id: to, active } = await people.resolvePerson(what.to, kindsIn(what.step));
        return { ...what, by, to, active };
      }
      case 'add-approver': {
        const { id: who, active } = await people.resolvePerson(what.who, kindsIn(what.step));
        return { ...what, by, who, active };
      }
      case 'answer':
        return { ...what, by: id };
      case 'close-vote':
        return { ...what, by, seen: what.seen ?? seenOf(approval) };
    }
  }

  return {
    /**
     * `step` is the step that the person saw, so that a decision from a stale page can't apply to a different step. It
     * defaults to the step that the person can currently decide.
     */
    'approvals/decide': call({
      access: 'user',
      input: decideInput,
      async run(input, viewer): Promise<Answer<ApprovalView>> {
        const { decision: kind, step, seen, comment, isPublic, options } = input;
        const decided = {
          by: viewer.accountId,
          via: viaOf(viewer),
          kind,
          step,
          comment: comment?.trim() || undefined,
          isPublic,
          options,
        };
        const receivedAt = clock.now();
        try {
          // Older front ends don't send `seen`. They always showed the stored content, so that is the default.
          return await apply(viewer, input, (approval) => ({
            type: 'decide',
            ...decided,
            seen: seen ?? seenInRequest(approval),
          }));
        } catch (error) {
          // A rejection that fails because of an outage or a pause must not count as consent at the deadline.
          const stored = await deps.approvals.load(input.approvalId);
          if (stored !== undefined) await deps.approvals.noteRefused(stored, decided, receivedAt);
          throw error;
        }
      },
    }),

    'approvals/retry-action': call({
      access: 'user',
      input: retryInput,
      async run(input, viewer): Promise<Answer<ApprovalView>> {
        const visible = await access.loadApproval(viewer, input.approvalId);
        if (!visible.ok) return visible.error;
        const { stored } = visible.value;
        if (!mayRetry(stored.state, viewer.accountId)) return refused('Ask the requester or an admin to try again.');
        const tried = await deps.retryAction(stored.state, { by: viewer.accountId, index: input.index });
        return tried.ok ? showOne(stored, viewer) : refused(tried.error.text);
      },
    }),

    'approvals/withdraw': call({
      access: 'user',
      input: withdrawInput,
      run: async ({ step, ...input }, viewer): Promise<Answer<ApprovalView>> =>
        apply(viewer, input, () => ({ type: 'withdraw', by: viewer.accountId, step })),
    }),

    /** Returns the approval, or the new one after a restart. */
    'approvals/act': call({
      access: 'user',
      input: actInput,
      async run(input, viewer): Promise<Answer<ApprovalView>> {
        const visible = await access.loadApproval(viewer, input.approvalId);
        if (!visible.ok) return visible.error;

        const { stored } = visible.value;
        const by = viewer.accountId;
        const { action } = input;
        if (action.type === 'move-due-date') return moveDueDate(viewer, visible.value, { ...input, ...action });
        if (action.type !== 'restart')
          return run(viewer, visible.value, await resolveCommand(action, stored.state, by), input);
        const { subject } = visible.value.state;
        const state = await deps.subjects.readIfVisible(subject, viewer.siteUrl);
        if (state === undefined) return refused(NOT_VISIBLE[subject.kind]);
        const cause = causeOf(viewer, visible.value.state, input);
        const result = await restart(
          deps,
          { stored, state, by, request: input.requestId, reason: action.reason },
          cause,
        );
        return result.ok ? showOne(result.value, viewer) : refused(result.error.message);
      },
    }),

    /** Searches for people by name, as the viewer. The viewer of a page may have no access to Jira. */
    'people/find': call({
      access: 'user',
      input: findInput,
      run: async ({ text }, viewer) => answered(await deps[viaOf(viewer)].findPeople(text)),
    }),
  };
}

/** The usual texts of these refusals speak to the approver. */
const REMOVAL_REFUSALS: Partial<Record<RefusedCall['code'], string>> = {
  'already-decided': 'This person has decided in the meantime, so they stay an approver.',
  'not-an-approver': 'This person is no longer an approver.',
  'step-returned': 'Changes were requested. Try again once they’re submitted.',
};

function toRefusal({ code, approval }: RefusedCall, what: ApprovalPersonCommand, viewer: Viewer): RefusedAnswer {
  if (code === 'content-changed' && 'seen' in what) return refused(staleText(approval, what.seen), 'seen');
  if (code === 'second-step') return refused(refusedText(code), 'asksFirst');
  if (code === 'due-date-not-later') return refused(refusedText(code), 'dueOn');
  const ofRemoval = what.type === 'remove-approver' ? REMOVAL_REFUSALS[code] : undefined;
  if (ofRemoval !== undefined) return refused(ofRemoval);
  const because = code === 'person-excluded' ? exclusionOf(approval, what) : undefined;
  return refused(because === undefined ? refusedText(code, kindOf(viewer)) : excludedRefusal(because));
}

const addsAddress = (what: ApprovalPersonCommand): boolean =>
  (what.type === 'reassign' && isExternal(what.to)) || (what.type === 'add-approver' && isExternal(what.who));

/** Why the person being added is not allowed to decide, if a rule excludes them. */
function exclusionOf(approval: Approval, what: ApprovalPersonCommand): ExcludedPerson['because'] | undefined {
  if (what.type !== 'reassign' && what.type !== 'add-approver') return undefined;
  const step = approval.steps[what.step];
  return step && exclusionReason(approval, step, what.type === 'reassign' ? what.to : what.who);
}
