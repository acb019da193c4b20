import { DAY_MS } from '../../../src/base/shared/durations';
import { isApprovedBy } from '../../approvals/core/recount';
import { handleOf } from '../cast';
import { type History, historyOf, type LoggedStep } from '../history';
import { hasWritten } from '../invariants/edits';
import { wasExcluded } from '../outside';
import { asksEditors, keepsWaiting, type Plan, type PlannedStep } from '../plan';
import type { StoredApprover, StoredEntry, StoredStep } from '../records';
import { stepNameIn } from '../slack-message';
import { type Case, type Evidence, requestersSince } from './evidence';
import { isAsking } from './messages';

/** Every decision in the log was allowed when it was made, and a step closes exactly when its rule is met. */
export const decisionPromises = (each: Case, { day }: Pick<Evidence, 'day'>): string[] => [
  ...each.entries.flatMap((entry, index) => {
    const before = () => historyOf(each, each.entries.slice(0, index));
    if (entry.event.type === 'decision.made')
      return whyNotAllowed(entry, {
        ...each,
        requester: requestersSince(each, entry.sequence)[0] ?? '',
        before: before(),
        day,
      });
    if (entry.event.type !== 'step.closed') return [];
    return entry.event.because === 'expiry' ? whyTooEarly(entry, before()) : whyUnseen(entry, before());
  }),
  ...each.kept.approval.steps.flatMap((step, index) =>
    closingPromises({ ...step, approvers: step.approvers.map(asCounted) }, index, mayClose(each.kept.approval)),
  ),
  ...(each.history.status === 'pending' && each.history.steps.some(({ status }) => status === 'rejected')
    ? ['is pending with a rejected step']
    : []),
];

const mayClose = (approval: Case['kept']['approval']) => isAsking(approval) && approval.unreadable === undefined;

type DecisionContext = {
  readonly plan: Plan;
  readonly requester: string;
  readonly before: History;
  readonly day: Evidence['day'];
};

/** People can decide while a deadline that approves waits, which is three days at most. */
const endOfDeciding = (onExpiry: string | undefined, dueAt = Number.POSITIVE_INFINITY): number =>
  onExpiry === 'approve' ? dueAt + 3 * DAY_MS : dueAt;

function whyNotAllowed({ event, at, actor }: StoredEntry, { plan, requester, before, day }: DecisionContext): string[] {
  const { by = actor, inPlaceOf = by, kind, comment, options, step: index } = event;
  const [step, planned] = [before.steps[Number(index)], plan.steps[Number(index)]];
  if (step === undefined || planned === undefined) return [`a decision in step ${index}, which does not exist`];
  const who = String(by);
  const person = String(inPlaceOf);
  const approver = step.approvers.get(person);
  const isInPlace = person !== who;
  const { openedAt } = step;
  const dueAt = endOfDeciding(planned.deadline?.onExpiry, step.dueAt);
  const sent = event.via === 'slack' ? sentInSlack(day, plan, { who, index: Number(index), kind: String(kind) }) : [];
  const isEditorSeat = event.asEditor === true;
  const reasons = {
    [`for ${handleOf(person)}, who is not asked`]: approver?.isAsked !== true,
    [`which is ${step.status}`]: step.status !== 'open',
    'after its deadline':
      !keepsWaiting(planned) && at >= dueAt && !sent.some((sentAt) => openedAt <= sentAt && sentAt < dueAt),
    'on outdated content': before.outdated,
    [`for ${handleOf(person)}, who has decided`]: approver?.decision !== undefined,
    'a second time': hasDecided(step, who),
    'for another approver, although asked': isInPlace && step.approvers.get(who)?.isAsked === true,
    'as an editor, although it asks none': isEditorSeat && !asksEditors(planned),
    'as an editor, without an edit': isEditorSeat && !hasWritten({ day, plan }, handleOf(person), at),
    'and is excluded':
      (isEditorSeat && !isInPlace ? step.excluded.includes(who) : isExcluded(step, planned, { who, requester })) ||
      wasExcluded(day, { plan, person: who, step: planned, from: step.openedAt, to: at }),
    'without the required comment': !comment && needsComment(planned, String(kind)),
    [`by ${kind}, which is not offered`]: !offers(planned, String(kind)),
    'for several options': planned.vote?.choice === 'single' && Array.isArray(options) && options.length > 1,
  };
  return Object.entries(reasons).flatMap(([reason, isSo]) =>
    isSo ? [`${handleOf(who)} decides in step ${index} ${reason}`] : [],
  );
}

type Decision = { readonly who: string; readonly index: number; readonly kind: string };

/**
 * Returns each time the decision was sent from Slack. A decision is on time if it arrives before the deadline, even if
 * it is checked later. Opening a form doesn't count as a decision.
 */
function sentInSlack({ clicks, forms }: Evidence['day'], plan: Plan, { who, index, kind }: Decision): number[] {
  const handle = handleOf(who);
  const clicked = clicks
    .filter(({ click }) => click.kind === 'genuine' && click.handle === handle && click.action === kind)
    .filter(({ click: { on } }) => on.plan === plan.name && on.step === stepNameIn(plan, index));
  const submitted = forms
    .filter((form) => form.handle === handle && form.kind === kind)
    .filter((form) => form.plan === plan && form.step === plan.steps[index]?.name);
  return [...clicked, ...submitted].map(({ sentAt }) => sentAt);
}

export const hasDecided = ({ approvers }: LoggedStep, who: string): boolean =>
  [...approvers.values()].some(({ isAsked, decision }) => isAsked && decision?.by === who);

export const isExcluded = (
  { excluded }: LoggedStep,
  { exclude }: PlannedStep,
  { who, requester }: { who: string; requester: string },
): boolean => excluded.includes(who) || (exclude.includes('requester') && who === requester);

export const needsComment = ({ comment }: PlannedStep, kind: string): boolean =>
  comment === 'always' || (comment === 'on-reject' && ['reject', 'request-changes'].includes(kind));

export function offers({ vote, allow }: PlannedStep, kind: string): boolean {
  if (kind === 'abstain') return allow.abstain;
  if (kind === 'request-changes') return allow.requestChanges;
  return (kind === 'vote') === (vote !== undefined);
}

function whyTooEarly({ event, at }: StoredEntry, { steps }: History): string[] {
  const dueAt = steps[Number(event.step)]?.dueAt;
  return dueAt !== undefined && at < dueAt ? [`step ${event.step} expires before its deadline`] : [];
}

/** No step closes while the app can't see the subject, because it may have missed an edit. */
const whyUnseen = ({ event }: StoredEntry, { unreadable }: History): string[] =>
  unreadable ? [`step ${event.step} closes, although Baton may not see the subject`] : [];

/** An editor's consent counts as an abstention, and their vote only for the second option, which rejects. */
function asCounted(seat: StoredApprover): StoredApprover {
  const { decision } = seat;
  if (!decision?.asEditor || !['approve', 'vote'].includes(decision.kind)) return seat;
  const counted = decision.options?.includes(1) ? { options: [1] } : { kind: 'abstain', options: [] };
  return { ...seat, decision: { ...decision, ...counted } };
}

function closingPromises(step: StoredStep, index: number, mayClose: boolean): string[] {
  if (step.because === 'quorum')
    return isRightlyClosed(step) ? [] : [`step ${index} is ${step.status} against its rule`];
  if (step.status !== 'open' || !mayClose) return [];
  const isMet = step.vote === undefined && !isHeld(step) && isApprovedBy(step, undefined);
  const isOpen = step.vote?.moderator !== undefined || step.deadlock !== undefined || step.approvers.some(canAnswer);
  return [
    ...(isMet ? [`step ${index} is open, and its rule is met`] : []),
    ...(isOpen ? [] : [`step ${index} has no approver who can answer, and reports no deadlock`]),
  ];
}

function isRightlyClosed(step: StoredStep): boolean {
  const { status, vote, winner, approvers } = step;
  if (vote !== undefined) return winner === undefined ? vote.tie === 'reject' : isApprovedBy(step, winner);
  return status === 'approved' ? isApprovedBy(step, undefined) : approvers.some(isRejection);
}

const isRejection = ({ decision }: StoredApprover) => decision?.kind === 'reject';

/** Whether the lookup of approvers failed, in which case earlier decisions don't close the step. */
const isHeld = ({ deadlock }: StoredStep) =>
  ['nobody-to-ask', 'nobody-active', 'too-many-people', 'group-hidden', 'role-hidden'].includes(deadlock?.reason ?? '');

export const canAnswer = ({ left, decision, ineligible }: StoredApprover) =>
  left === undefined && decision === undefined && ineligible === undefined;
