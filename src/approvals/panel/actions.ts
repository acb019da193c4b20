import * as z from 'zod/mini';
import { type Answer, answered, type RefusedAnswer, refused } from '../../base/shared/answer';
import { type AccountId, type ApprovalId, isExternal } from '../../base/shared/brand';
import { normalizeText } from '../../base/shared/names';
import type { AccountKinds } from '../../clients/atlassian/jira/people';
import { call, requestId } from '../../features/call';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import type { ShownSubject } from '../../site/subjects/core/model';
import type { Viewer } from '../../site/subjects/viewer';
import { mayRetry } from '../core/authority';
import { seenInRequest, seenOf } from '../core/content/seen';
import { MAX_OPTIONS } from '../core/definition';
import { editMarkOf } from '../core/editors/vouching';
import type { Approval, ExcludedPerson } from '../core/model';
import type { ApprovalPersonCommand } from '../core/person-command';
import { exclusionReason } from '../core/steps/steps';
import { staleText } from '../notify/words/refusals';
import { computeMovedReminders } from '../process/deadline-times';
import { parseDueDate } from '../process/request';
import type { RefusedCall } from '../process/upkeep';
import { DECISION_KINDS } from '../schema/submission-schema';
import type { ApprovalView } from '../views/contract';
import { approvalId, optionalReason, person, shownPerson, step } from '../views/inputs';
import { excludedRefusal, NOT_VISIBLE, refusedText } from '../views/words';
import type { PanelContext } from './present';
import { type RestartCause, restart } from './restart';
import { kindOf, type VisibleApproval, viaOf } from './viewer';

const option = z.int().check(z.gte(0, 'must be the number of an option'));
const decideInput = z.object({
  approvalId,
  step: z.optional(step),
  decision: z.enum(DECISION_KINDS),
  /** Identifies the content that the page showed. */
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
/** Identifies the edits that the page showed. The default is the stored ones. */
const editMark = z.optional(z.string());
export const approvalAction = z.discriminatedUnion('type', [
  z.object({ type: z.enum(['archive', 'unarchive', 'delete']) }),
  z.object({ type: z.literal('cancel'), reason: optionalReason }),
  z.object({ type: z.literal('restart'), reason: optionalReason, editMark }),
  z.object({
    type: z.literal('resubmit'),
    step,
    comment: z.optional(reason),
    isShared: z.optional(z.literal(true)),
    editMark,
  }),
  z.object({ type: z.literal('remind'), step }),
  z.object({
    type: z.literal('reassign'),
    step,
    from: shownPerson,
    to: person,
    reason,
    /** Refuses to give someone a say in a second step, so that the form can ask for a confirmation. */
    asksFirst: z.optional(z.boolean()),
  }),
  z.object({ type: z.literal('add-approver'), step, who: person, reason }),
  z.object({ type: z.literal('remove-approver'), step, who: shownPerson, reason: optionalReason }),
  z.object({ type: z.literal('move-due-date'), dueOn: z.optional(z.string()), timeZone: z.optional(z.string()) }),
  z.object({ type: z.literal('ask'), step, comment: reason, isPublic: z.optional(z.boolean()) }),
  z.object({ type: z.literal('answer'), question: z.int(), comment: reason }),
  z.object({
    type: z.literal('close-vote'),
    step,
    option: z.optional(option),
    votes: z.optional(z.array(z.int())),
    seen: z.optional(z.string()),
  }),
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

  async function loadAndRun(
    viewer: Viewer,
    input: CallRef & { readonly approvalId: ApprovalId },
    buildCommand: (approval: Approval) => ApprovalPersonCommand,
  ): Promise<Answer<ApprovalView>> {
    const visible = await access.loadApproval(viewer, input.approvalId);
    if (!visible.ok) return visible.error;
    return runCommand(viewer, visible.value, buildCommand(visible.value.stored.state), input);
  }

  async function runCommand(
    viewer: Viewer,
    { stored, state }: VisibleApproval,
    command: ApprovalPersonCommand,
    input: CallRef,
  ): Promise<Answer<ApprovalView>> {
    const { definition } = stored.state;
    if (definition.space && addsExternalApprover(command) && (await deps.confinement.bansExternal(definition)))
      return refused(refusedText('external-not-allowed', kindOf(viewer)));
    const result = await upkeep.handle(stored, command, causeOf(viewer, state, input));
    return result.ok ? showOne(result.value, viewer) : toRefusal(result.error, command, viewer);
  }

  /** The command ID stays the same when a call is repeated, and differs between viewers. */
  const causeOf = (viewer: Viewer, { subject }: ShownSubject, input: CallRef): RestartCause => ({
    id: `${viaOf(viewer)}:${viewer.accountId}:${input.requestId}`,
    correlation,
    isBulk: (input.batchSize ?? 1) > MAX_SINGLE_MESSAGES,
    // The subject was just read as the viewer, which proves their access. `present` is what that read returned.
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
    const remindAt = due.value && (await computeMovedReminders(visible.stored.state, due.value, clock.now()));
    return runCommand(
      viewer,
      visible,
      { type: input.type, by: { id: viewer.accountId }, due: due.value, remindAt },
      input,
    );
  }

  async function restartApproval(
    viewer: Viewer,
    visible: VisibleApproval,
    input: Extract<Action, { type: 'restart' }> & CallRef,
  ): Promise<Answer<ApprovalView>> {
    const { subject } = visible.state;
    const state = await deps.subjects.readIfVisible(subject, viewer.siteUrl);
    if (state === undefined) return refused(NOT_VISIBLE[subject.kind]);
    const cause = causeOf(viewer, visible.state, input);
    const result = await restart(
      deps,
      {
        stored: visible.stored,
        state,
        by: viewer.accountId,
        request: input.requestId,
        reason: input.reason,
        editMark: input.editMark ?? editMarkOf(visible.stored.state),
      },
      cause,
    );
    return result.ok ? showOne(result.value, viewer) : refused(result.error.message);
  }

  async function resolveCommand(
    action: PlainAction,
    approval: Approval,
    id: AccountId,
  ): Promise<ApprovalPersonCommand> {
    const by = { id };
    const accountKindsFor = (step: number): AccountKinds => ({
      withCustomers: approval.steps[step]?.outsiders !== undefined,
    });
    switch (action.type) {
      case 'cancel':
        return { type: 'cancel', by, comment: action.reason };
      case 'archive':
      case 'unarchive':
      case 'delete':
        return { type: 'shelve', by, as: SHELF_BY_ACTION[action.type] };
      case 'resubmit':
        return { ...action, by, editMark: action.editMark ?? editMarkOf(approval) };
      case 'remind':
        return { ...action, by };
      case 'remove-approver':
        return { ...action, by, reason: action.reason || undefined };
      case 'reassign': {
        const { id: to, active } = await people.resolvePerson(action.to, accountKindsFor(action.step));
        return { ...action, by, to, active };
      }
      case 'add-approver': {
        const { id: who, active } = await people.resolvePerson(action.who, accountKindsFor(action.step));
        return { ...action, by, who, active };
      }
      case 'ask':
      case 'answer':
        return { ...action, by: id };
      case 'close-vote':
        return { ...action, by, seen: action.seen ?? seenOf(approval) };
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
        const decision = {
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
          // Without `seen`, the decision is about the stored content.
          return await loadAndRun(viewer, input, (approval) => ({
            type: 'decide',
            ...decision,
            seen: seen ?? seenInRequest(approval),
          }));
        } catch (error) {
          // A rejection that fails because of an outage or a pause must not count as consent at the deadline.
          const stored = await deps.approvals.load(input.approvalId);
          if (stored !== undefined) await deps.approvals.noteRefused(stored, decision, receivedAt);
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
        if (!mayRetry(stored.state, { id: viewer.accountId }))
          return refused('Ask the requester or an admin to try again.');
        const retry = await deps.retryAction(stored.state, { by: viewer.accountId, index: input.index });
        return retry.ok ? showOne(stored, viewer) : refused(retry.error.text);
      },
    }),

    'approvals/withdraw': call({
      access: 'user',
      input: withdrawInput,
      run: async ({ step, ...input }, viewer): Promise<Answer<ApprovalView>> =>
        loadAndRun(viewer, input, () => ({ type: 'withdraw', by: viewer.accountId, step })),
    }),

    /** Returns the approval, or the new one after a restart. */
    'approvals/act': call({
      access: 'user',
      input: actInput,
      async run(input, viewer): Promise<Answer<ApprovalView>> {
        const visible = await access.loadApproval(viewer, input.approvalId);
        if (!visible.ok) return visible.error;

        const { action } = input;
        if (action.type === 'move-due-date') return moveDueDate(viewer, visible.value, { ...input, ...action });
        if (action.type === 'restart') return restartApproval(viewer, visible.value, { ...input, ...action });
        const command = await resolveCommand(action, visible.value.stored.state, viewer.accountId);
        return runCommand(viewer, visible.value, command, input);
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

/** Texts for a person who removes an approver. The usual texts of these refusals address the approver. */
const REMOVAL_REFUSALS: Partial<Record<RefusedCall['code'], string>> = {
  'already-decided': 'This person has decided in the meantime, so they stay an approver.',
  'not-an-approver': 'This person is no longer an approver.',
  'step-returned': 'Changes were requested. Try again once they’re submitted.',
};

/** The second argument of `refused` names the input field that the refusal is about. */
function toRefusal({ code, approval }: RefusedCall, command: ApprovalPersonCommand, viewer: Viewer): RefusedAnswer {
  if (code === 'content-changed' && 'seen' in command) return refused(staleText(approval, command.seen), 'seen');
  if (code === 'question-required' || code === 'question-too-long') return refused(refusedText(code), 'comment');
  if (code === 'votes-changed') return refused(refusedText(code), 'votes');
  if (code === 'second-step') return refused(refusedText(code), 'asksFirst');
  if (code === 'due-date-not-later') return refused(refusedText(code), 'dueOn');
  const removalText = command.type === 'remove-approver' ? REMOVAL_REFUSALS[code] : undefined;
  if (removalText !== undefined) return refused(removalText);
  const because = code === 'person-excluded' ? exclusionOf(approval, command) : undefined;
  return refused(because === undefined ? refusedText(code, kindOf(viewer)) : excludedRefusal(because));
}

const addsExternalApprover = (command: ApprovalPersonCommand): boolean =>
  (command.type === 'reassign' && isExternal(command.to)) ||
  (command.type === 'add-approver' && isExternal(command.who));

/** Why the person being added is not allowed to decide, if a rule excludes them. */
function exclusionOf(approval: Approval, command: ApprovalPersonCommand): ExcludedPerson['because'] | undefined {
  if (command.type !== 'reassign' && command.type !== 'add-approver') return undefined;
  const step = approval.steps[command.step];
  return step && exclusionReason(approval, step, command.type === 'reassign' ? command.to : command.who);
}
