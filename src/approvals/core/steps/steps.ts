import type { Instant, PersonId } from '../../../base/shared/brand';
import { pick } from '../../../base/shared/parse';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { StepDefinition } from '../definition';
import { answersAsEditor } from '../editors/editor-answers';
import type {
  Approval,
  Approver,
  ClosedStep,
  DeadlockReason,
  Decision,
  ExcludedPerson,
  NoConsentReason,
  OpenStep,
  ReturnedStep,
  Step,
  StepCloseReason,
  StepTerms,
} from '../model';
import { countSeats, isInsteadSeat } from './quorum';
import { requestersOf, unapprovedEditorsOf, type WithEditors } from './stand-in';
import { withSuccessors } from './succession';

/**
 * Basic questions about a step and its approvers, and the conversions between a step's statuses. An approver who is no
 * longer asked stays in the list, marked as `left`. One who is `ineligible` still has a seat, but may not decide.
 */

/** A step's `staffedAt` is the time of its last approver lookup. This value makes the next one due at once. */
export const LOOKUP_DUE: Instant = 0;

/** The compiler asks for each new member, also for an optional one, which a step would otherwise lose as it closes. */
const TERMS: Record<keyof StepTerms, true> = {
  name: true,
  together: true,
  when: true,
  aheadOf: true,
  asks: true,
  row: true,
  instead: true,
  outsiders: true,
  named: true,
  quorum: true,
  vote: true,
  allow: true,
  comment: true,
  exclude: true,
  deadline: true,
  delivery: true,
  approvers: true,
  places: true,
  excluded: true,
  ineligible: true,
  reminders: true,
  autoRemindedAt: true,
  extendedTo: true,
  rejectedBy: true,
  rejectedElsewhere: true,
};

/** The members that a step has in every status. */
export const termsOf = (step: StepTerms): StepTerms => pick(step, Object.keys(TERMS) as (keyof StepTerms)[]);

/** The indexes of steps that run at the same time. */
export function groupsOf(steps: readonly Pick<StepDefinition, 'together'>[]): readonly (readonly number[])[] {
  const groups: number[][] = [];
  for (const [index, { together }] of steps.entries()) {
    const last = groups.at(-1);
    if (together && last !== undefined) last.push(index);
    else groups.push([index]);
  }
  return groups;
}

/** The index of the last step that runs at the same time as this one. */
export const endOfGroup = (steps: readonly Step[], index: number): number =>
  groupsOf(steps)
    .find((indexes) => indexes.includes(index))
    ?.at(-1) ?? index;

export const indexesOf = (steps: readonly Step[], matches: (step: Step) => boolean): readonly number[] =>
  steps.flatMap((step, index) => (matches(step) ? [index] : []));

/** Whether the approval can move past the step. One whose condition is false holds nothing up. */
export const isPassed = (step: Step | undefined) => step?.status === 'approved' || step?.status === 'left-out';

/** Whether the definition or the requester names the approvers, rather than Jira or Confluence. */
export const listsPeople = ({ asks }: Pick<StepDefinition, 'asks'>): boolean => kindOf(asks).found === 'listed';

/** A lookup is needed unless the definition lists the approvers, and none may be excluded, replaced, or an outsider. */
export const needsLookup = (step: Pick<StepDefinition, 'asks' | 'exclude' | 'instead' | 'outsiders'>) =>
  !listsPeople(step) || step.exclude.length > 0 || step.instead !== undefined || step.outsiders !== undefined;

export const currentApprovers = (step: Pick<Step, 'approvers'>): readonly Approver[] =>
  step.approvers.filter(({ left }) => left === undefined);

/** Whether the people of "If no one is left, ask…" have joined the step. */
export const hasInsteadSeats = (step: Pick<Step, 'approvers'>): boolean =>
  currentApprovers(step).some((seat) => isInsteadSeat(step, seat));

/** Whether a Jira admin has removed the person from the step. No lookup or escalation brings them back. */
export const isRemovedFrom = ({ approvers }: Pick<Step, 'approvers'>, person: PersonId): boolean =>
  approvers.some(({ id, left }) => id === person && left?.reason === 'removed');

export const isDelegate = ({ delegates }: Approver, person: PersonId, at: Instant): boolean =>
  delegates.some((delegate) => delegate.id === person && at < delegate.until);

/** The approver, or the delegate who decided for them. */
export const deciderOf = ({ id, decision }: Approver): PersonId | undefined =>
  decision === undefined ? undefined : (decision.by ?? id);

/**
 * Whether the decision is a rejection, a request for changes, or a vote for a rejecting option. A vote has no options
 * if Baton refused the click before its form opened. It counts if the voter could have chosen a rejecting one, so that
 * a deadline doesn't take them for silent.
 */
export function isObjection(
  { vote }: Pick<Step, 'vote'>,
  { kind, options }: Pick<Decision, 'kind' | 'options'>,
): boolean {
  if (kind !== 'vote') return kind === 'reject' || kind === 'request-changes';
  return vote?.options.some(({ rejects }, option) => rejects && (options?.includes(option) ?? true)) ?? false;
}

/** A vote for several options can be both consent and an objection. */
export const isConsent = (step: Pick<Step, 'vote'>, { kind, options = [] }: Decision): boolean =>
  kind === 'approve' || options.some((option) => !isRejectingOption(step, option));

export const isRejectingOption = ({ vote }: Pick<Step, 'vote'>, option: number): boolean =>
  vote?.options[option]?.rejects === true;

/** Whether this kind of decision can lead to the step's rejection. */
export const canReject = (step: Pick<Step, 'vote'>, kind: Decision['kind']): boolean =>
  kind !== 'request-changes' && isObjection(step, { kind });

export const isUndecided = ({ left, decision, ineligible }: Approver): boolean =>
  left === undefined && decision === undefined && ineligible === undefined;

/**
 * Why a person is not allowed to decide in a step. The approval itself knows its editors and requesters. Everyone else
 * is in the step's lists, which a lookup fills. An editor may still give their own answer: see `editors/asked-editors.ts`.
 */
export function exclusionReason(
  approval: Pick<Approval, 'requester' | 'formerRequesters'> & WithEditors,
  { exclude, excluded, ineligible = [] }: Pick<Step, 'exclude' | 'excluded' | 'ineligible'>,
  person: PersonId,
): ExcludedPerson['because'] | undefined {
  if (exclude.includes('last-editor') && unapprovedEditorsOf(approval).some((id) => id === person))
    return 'last-editor';
  if (exclude.includes('requester') && requestersOf(approval).some((id) => id === person)) return 'requester';
  return [...ineligible, ...excluded].find(({ id }) => id === person)?.because;
}

/** Whether the step had been escalated to the approver by the given time, so that their decision alone closes it. */
export function isEscalatedTo(
  { clock }: Pick<OpenStep, 'clock'>,
  approver: Approver,
  asOf: Instant = Number.POSITIVE_INFINITY,
): boolean {
  if (answersAsEditor(approver)) return false;
  if (approver.added === 'escalation') return true;
  return clock?.escalations.slice(0, clock.escalated).some(({ to, at }) => to === approver.id && at <= asOf) === true;
}

export const countPeople = (approval: Pick<Approval, 'steps'>): number =>
  approval.steps.reduce((sum, step) => sum + step.approvers.length, 0);

/** Also clears `aheadOf`: a waiting step comes after all earlier ones, even those that joined after it first ran. */
export const toWaitingStep = (step: StepTerms): Step => ({
  ...termsOf(withSuccessors(step)),
  aheadOf: undefined,
  status: 'waiting',
});

/**
 * Returns the step in its initial open state, before its next approver lookup. As in `toWaitingStep`, undecided seats
 * pass to their `successor`. `places` includes empty seats, so that a leaver doesn't lower the quorum.
 */
export const toOpenStep = (step: StepTerms, at: Instant): OpenStep => ({
  ...termsOf(withSuccessors(step, at)),
  places: countSeats(step),
  reminders: step.reminders ?? 0,
  status: 'open',
  openedAt: at,
  staffedAt: LOOKUP_DUE,
});

type StepEnding =
  | { status: 'approved' | 'rejected'; because: Exclude<StepCloseReason, 'expiry'>; winner?: number }
  | { status: 'approved' | 'rejected'; because: 'expiry'; winner?: number; basis: string }
  | { status: 'expired'; because: 'expiry'; noConsent?: NoConsentReason };

/** Keeps `clock` and `nextRequest`, with which the step resumes after an undo. */
export function toClosedStep(step: OpenStep | ReturnedStep, ending: StepEnding, at: Instant): ClosedStep {
  const { openedAt, clock, nextRequest } = step;
  return { ...termsOf(step), ...ending, openedAt, closedAt: at, clock, nextRequest };
}

/**
 * Maps everyone with a message about the step to their latest round. Includes current and former approvers and
 * delegates.
 */
export function readersOf({ approvers }: Pick<Step, 'approvers'>): ReadonlyMap<PersonId, number> {
  const readers = new Map<PersonId, number>();
  for (const { id, round, delegates, decision } of approvers) {
    const deciders = decision?.by === undefined ? [] : [decision.by];
    for (const reader of [id, ...deciders, ...delegates.map((delegate) => delegate.id)]) {
      readers.set(reader, Math.max(round, readers.get(reader) ?? 0));
    }
  }
  return readers;
}

/** A step's latest round. The step's channel message belongs to this round. */
export const roundOf = (step: Pick<Step, 'approvers'>): number => Math.max(0, ...readersOf(step).values());

/** Whether the product refused the approver lookup or answered it in part, so that the approvers are unknown. */
export const areApproversHidden = (problem: DeadlockReason | undefined): boolean =>
  problem === 'group-hidden' ||
  problem === 'role-hidden' ||
  problem === 'too-many-permissions' ||
  problem === 'list-incomplete';

export type DecidedApprover = Approver & { readonly decision: Decision };

/** The approver who most recently requested changes. */
export function changeRequestIn(step: Step | undefined): DecidedApprover | undefined {
  const changeRequests = (step?.approvers ?? []).flatMap((seat) =>
    seat.decision?.kind === 'request-changes' ? [{ ...seat, decision: seat.decision }] : [],
  );
  return changeRequests.sort((a, b) => b.decision.sequence - a.decision.sequence)[0];
}
