import * as z from 'zod/mini';
import type { DeepReadonly } from '../../base/shared/parse';
import { time, toIso, withDescription } from '../../features/web-api/shapes';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';
import type { View } from '../../site/subjects/core/view';
import { hasChangedSinceDecision } from '../core/approval';
import { overdueSince } from '../core/deadlines/overdue';
import type { Approval, Approver, Step } from '../core/model';
import { currentApprovers } from '../core/steps/steps';
import { vacatedIn } from '../core/steps/vacancies';
import { countVotes } from '../core/steps/vote';
import type { ScriptVerdict } from '../core/verdict/for-scripts';
import { closedBecause } from '../schema/step-schema';
import { DECISION_KINDS } from '../schema/submission-schema';

const voteAnswer = z.object({
  options: z.array(
    z.object({
      name: z.string(),
      votes: withDescription(z.number(), 'The votes that count. While the step is open, they can still change.'),
      rejects: withDescription(z.boolean(), 'If this option wins, the step is rejected.'),
    }),
  ),
  winner: withDescription(z.optional(z.string()), 'The name of the option that won. Missing if none has.'),
});

const stepAnswer = z.object({
  name: z.string(),
  state: withDescription(
    z.enum(['waiting', 'resolving', 'open', 'returned', 'approved', 'rejected', 'skipped', 'left-out', 'expired']),
    '`resolving`: its approvers are being looked up. `returned`: changes requested. `left-out`: its condition did not apply, or the value that its table’s row was asked for is gone.',
  ),
  dueAt: z.optional(time),
  deadlock: withDescription(z.optional(z.string()), 'Why an open step is stuck.'),
  vacated: withDescription(
    z.optional(z.array(z.string())),
    'Deactivated approvers whose place in an open step is empty. Reassign from them to fill it.',
  ),
  closedAt: z.optional(time),
  closedBecause: withDescription(
    z.optional(closedBecause),
    '`quorum`: by the decisions. `expiry`: by its deadline. `moderator` and `admin`: a person closed the vote.',
  ),
  vote: withDescription(z.optional(voteAnswer), 'Only if the step is a vote.'),
  approvers: z.array(
    z.object({
      id: withDescription(z.string(), 'An account ID, or `mailto:` and the address of an external approver.'),
      decision: z.optional(z.enum(DECISION_KINDS)),
      decidedBy: z.optional(z.string()),
      decidedAt: z.optional(time),
      options: withDescription(z.optional(z.array(z.string())), 'The names of the options that they voted for.'),
      hadEdited: withDescription(
        z.optional(z.literal(true)),
        'The approver had edited the work item or page, so their consent doesn’t count toward the quorum. Their objection does.',
      ),
      commented: withDescription(z.optional(z.literal(true)), 'The decision has a comment.'),
      comment: withDescription(
        z.optional(z.string()),
        'Such as the reason for a rejection. Only in reads, and only with the scope `approvals:comments`.',
      ),
    }),
  ),
});

const verdictAnswer = z.object({
  state: withDescription(
    z.enum([
      'not-started',
      'pending',
      'provisional',
      'approved',
      'rejected',
      'expired',
      'cancelled',
      'outdated',
      'lapsed',
    ]),
    '`provisional`: approved, but the last decision can still be undone. `lapsed`: no longer valid.',
  ),
  holds: withDescription(z.boolean(), 'True if the state is `approved`.'),
  by: withDescription(z.optional(z.string()), 'The ID of the approval that the state comes from.'),
  open: withDescription(z.optional(z.string()), 'The ID of the newest pending approval.'),
});

/** An approval as it appears in web API responses. */
export const approvalAnswer = z.object({
  approval: withDescription(z.string(), 'Its ID.'),
  state: z.enum(['pending', 'approved', 'rejected', 'expired', 'cancelled']),
  definition: z.object({ id: z.string(), name: z.string(), version: z.number() }),
  subject: z.object({
    kind: z.enum(SUBJECT_KINDS),
    id: z.string(),
    key: withDescription(z.string(), 'Empty for a page.'),
    title: z.string(),
    url: z.string(),
    container: withDescription(z.string(), 'The key of its space.'),
    containerId: withDescription(z.optional(z.string()), 'The ID of its space, which stays when the key changes.'),
  }),
  requester: z.string(),
  follows: withDescription(z.optional(z.string()), 'The ID of the approval that this one restarts or renews.'),
  startedAt: time,
  closedAt: z.optional(time),
  finalAt: withDescription(z.optional(time), 'Until then, the last decision can be undone.'),
  final: withDescription(
    z.optional(z.boolean()),
    'True once the outcome can’t change. Wait for this, not for finalAt.',
  ),
  validUntil: z.optional(time),
  overdueSince: withDescription(z.optional(time), 'The deadline that an open step has passed while it keeps waiting.'),
  holds: withDescription(
    z.boolean(),
    'Approved, final, valid, not outdated, and not overruled. Test this before you act.',
  ),
  verdict: withDescription(verdictAnswer, 'What all approvals of the subject by this definition mean together.'),
  outdated: withDescription(
    z.boolean(),
    'The content changed, a step is missing, the approval is no longer valid, or a rejection has overruled it.',
  ),
  changed: withDescription(
    z.boolean(),
    'The content changed after a decision was made, even if that outdates nothing.',
  ),
  byRule: withDescription(z.boolean(), 'Approved by the definition’s rule. No one decided, and no step has passed.'),
  waitingFor: withDescription(z.array(z.string()), 'The approvers who have yet to decide in an open step.'),
  steps: z.array(stepAnswer),
});
export type ApprovalAnswer = DeepReadonly<z.output<typeof approvalAnswer>>;
type StepAnswer = ApprovalAnswer['steps'][number];

/** The comments on decisions, by the sequence of their event. */
export type Comments = ReadonlyMap<number, string>;

export const toApprovalAnswer = (
  approval: View<Approval>,
  scriptVerdict: ScriptVerdict,
  comments?: Comments,
): ApprovalAnswer => ({
  approval: approval.id,
  state: approval.status,
  definition: {
    id: approval.definition.id,
    name: approval.definition.name,
    version: approval.definition.version,
  },
  subject: withoutSpaceName(approval.subject),
  requester: approval.requester,
  follows: approval.follows,
  startedAt: toIso(approval.startedAt),
  ...(approval.status === 'pending' ? {} : endOf(approval)),
  ...overdueOf(approval),
  ...scriptVerdict,
  changed: hasChangedSinceDecision(approval),
  byRule: approval.byRule === true,
  waitingFor: waitingFor(approval),
  steps: approval.steps.map((step) => toStep(step, comments)),
});

function overdueOf(approval: Approval): Pick<ApprovalAnswer, 'overdueSince'> {
  const since = overdueSince(approval);
  return since === undefined ? {} : { overdueSince: toIso(since) };
}

const endOf = ({ closedAt, finalAt, settled, validUntil }: Exclude<Approval, { status: 'pending' }>) => ({
  closedAt: toIso(closedAt),
  finalAt: toIso(finalAt),
  final: settled,
  ...(validUntil === undefined ? {} : { validUntil: toIso(validUntil) }),
});

function waitingFor({ status, steps }: Approval): readonly string[] {
  const open = status === 'pending' ? steps.filter((step) => step.status === 'open') : [];
  const people = open.flatMap((step) => currentApprovers(step).filter(({ decision }) => decision === undefined));
  return [...new Set(people.map(({ id }) => id))];
}

function toStep(step: Step, comments: Comments | undefined): StepAnswer {
  const clock = 'clock' in step ? step.clock : undefined;
  const deadlock = 'deadlock' in step ? step.deadlock : undefined;
  const vacated = step.status === 'open' ? vacatedIn(step) : [];
  return {
    name: step.name,
    state: step.status,
    ...(clock === undefined ? {} : { dueAt: toIso(clock.dueAt) }),
    ...(deadlock === undefined ? {} : { deadlock: deadlock.reason }),
    vacated: vacated.length === 0 ? undefined : vacated,
    closedAt: 'closedAt' in step ? toIso(step.closedAt) : undefined,
    closedBecause: 'because' in step ? step.because : undefined,
    vote: toVote(step),
    approvers: currentApprovers(step).map((each) => toApprover(each, step, comments)),
  };
}

function toVote(step: Step): StepAnswer['vote'] {
  const { vote, approvers } = step;
  if (vote === undefined) return undefined;
  const counts = countVotes(vote, approvers);
  return {
    options: vote.options.map(({ name, rejects }, option) => ({ name, votes: counts[option] ?? 0, rejects })),
    winner: 'winner' in step && step.winner !== undefined ? vote.options[step.winner]?.name : undefined,
  };
}

function toApprover(
  { id, decision }: Approver,
  { vote }: Step,
  comments: Comments | undefined,
): StepAnswer['approvers'][number] {
  if (decision === undefined) return { id };
  return {
    id,
    decision: decision.kind,
    decidedBy: decision.by ?? id,
    decidedAt: toIso(decision.at),
    options: decision.options?.flatMap((option) => vote?.options[option]?.name ?? []),
    hadEdited: decision.asEditor,
    commented: decision.commented || undefined,
    comment: comments?.get(decision.sequence),
  };
}

const withoutSpaceName = ({ containerName: _, ...subject }: Approval['subject']): Approval['subject'] => subject;
