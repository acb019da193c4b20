import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Delegate } from '../../../site/people/core/delegation';
import type { Staffing } from '../command';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, ExcludedPerson, OpenStep, Step } from '../model';
import { currentApprovers, deciderOf, exclusionReason, isEscalatedTo } from '../steps/steps';

/**
 * Keeps approvers who have decided or were added manually, even if they cannot decide now. Approvers who were
 * reassigned or removed are not added back.
 */
export function mergeApprovers(
  step: OpenStep,
  { people, excluded, outside }: Staffing,
  at: Instant,
): readonly Approver[] {
  const found = new Map(people.map(({ id, delegates }) => [id, delegates]));
  const reasons = new Map(excluded.map(({ id, because }) => [id, because]));
  const known = new Set(step.approvers.map(({ id }) => id));
  // A delegate who has decided does not become an approver as well.
  const deciders = new Set(step.approvers.map(deciderOf));

  const kept = step.approvers.map((approver): Approver => {
    const delegates = found.get(approver.id);
    if (delegates !== undefined) return mergeFound(approver, withFormerDelegates(approver, delegates, at), deciders);
    return mergeMissing(approver, { because: reasons.get(approver.id), called: isEscalatedTo(step, approver) }, at);
  });
  const fresh = [...found].filter(([id]) => !known.has(id) && !deciders.has(id));
  const ignoring = new Set(people.filter(({ addressIgnored }) => addressIgnored).map(({ id }) => id));
  const all = [...kept, ...fresh.map(([id, delegates]): Approver => ({ id, round: 0, delegates }))];
  const marked = all.map((each) =>
    outside && found.has(each.id) ? { ...each, outside: outside.includes(each.id) || undefined } : each,
  );
  return marked.map((each) => (ignoring.has(each.id) ? { ...each, addressIgnored: true } : each));
}

function mergeMissing(
  approver: Approver,
  { because, called }: { because: ExcludedPerson['because'] | undefined; called: boolean },
  at: Instant,
): Approver {
  const { left, decision, added } = approver;
  if (left !== undefined || decision !== undefined) return approver;
  if (because === undefined && (added !== undefined || called)) return approver;
  return exclude(approver, because, at);
}

/** An approver added by hand keeps their seat, so that a required decision does not silently disappear. */
export function exclude(approver: Approver, because: ExcludedPerson['because'] | undefined, at: Instant): Approver {
  if (because !== undefined && approver.added === 'by-hand') return { ...approver, barred: because };
  return { ...approver, left: { reason: because === 'inactive' ? because : 'no-longer-named', at } };
}

/**
 * An excluded approver keeps a decision they already made, but loses their seat when the step asks its approvers
 * again.
 */
export const withoutExcluded = (approval: Pick<Approval, 'requester'>, step: Step, at: Instant): readonly Approver[] =>
  step.approvers.map((approver) => {
    const because = approver.left === undefined ? exclusionReason(approval, step, approver.id) : undefined;
    return because === undefined ? approver : exclude(approver, because, at);
  });

/** Former delegates stay listed, so that their messages can say that they may no longer decide. */
export function withFormerDelegates(
  before: Approver,
  delegates: readonly Delegate[],
  at: Instant,
): readonly Delegate[] {
  const now = new Set(delegates.map(({ id }) => id));
  const ended = before.delegates.filter(({ id }) => !now.has(id));
  return [...delegates, ...ended.map((each) => ({ ...each, until: Math.min(each.until, at) }))];
}

/**
 * An approver who rejoins the step starts a new round. If an escalation first added them, they now count as named by
 * the step.
 */
function mergeFound(
  approver: Approver,
  delegates: readonly Delegate[],
  deciders: ReadonlySet<PersonId | undefined>,
): Approver {
  const { left, barred: _, ...rest } = approver;
  if (left === undefined) return { ...rest, delegates };
  return left.reason === 'reassigned' || left.reason === 'removed' || deciders.has(approver.id)
    ? approver
    : { ...rest, delegates, round: rest.round + 1, added: rest.added === 'escalation' ? undefined : rest.added };
}

export function staffedEvent(index: number, before: Step, after: OpenStep): ApprovalEvent {
  const asked = idsOf(after);
  const left = [...idsOf(before)].filter((id) => !asked.has(id));
  return {
    type: 'step.staffed',
    step: index,
    asked: [...asked],
    left,
    excluded: after.excluded,
    dueAt: after.clock?.dueAt,
  };
}

const idsOf = (step: Step): ReadonlySet<PersonId> => new Set(currentApprovers(step).map(({ id }) => id));
