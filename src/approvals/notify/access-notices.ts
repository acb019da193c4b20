import type { Planned } from '../../delivery/core/model';
import type { PersonId } from '../../shared/brand';
import type { Approval, Approver } from '../core/model';
import { isUndecided } from '../core/steps';

type NameOf = (id: PersonId) => string | undefined;
type Notice = Pick<Planned, 'step' | 'round'>;

/** A step with more approvers has one notice for all of them, so that a large group cannot flood the requester. */
const MAX_NOTICES = 5;
/** The round of that notice. The round of any other is the position of its approver, from 1. */
const WHOLE_STEP = 0;

const ITEM = { 'work-item': 'work item', page: 'page' } as const;

/** Tells the requester that the reader of this request cannot open the subject. The step never depends on a delegate. */
export function accessNoticeFor(
  { steps, requester }: Approval,
  { kind, step, recipient }: Planned,
): Planned | undefined {
  const approvers = steps[step]?.approvers ?? [];
  const index = approvers.findIndex((each) => each.id === recipient && isUndecided(each));
  if (kind !== 'request' || index < 0 || recipient === requester) return undefined;
  const round = approvers.length > MAX_NOTICES ? WHOLE_STEP : index + 1;
  return { kind: 'notice', topic: 'approver-no-access', step, recipient: requester, round };
}

/** Undefined if the notice is about the whole step. */
export const approverInNotice = ({ steps }: Approval, { step, round }: Notice): Approver | undefined =>
  steps[step]?.approvers[round - 1];

export function isAccessNoticeSettled(approval: Approval, notice: Notice): boolean {
  const approver = approverInNotice(approval, notice);
  return approval.steps[notice.step]?.status !== 'open' || (approver !== undefined && !isUndecided(approver));
}

export function accessNeededText(approval: Approval, notice: Notice, nameOf: NameOf): string {
  const approver = approverInNotice(approval, notice);
  const item = ITEM[approval.subject.kind];
  const problem =
    approver === undefined
      ? `Not everyone in step ${approval.steps[notice.step]?.name ?? ''} can open this ${item}. The approval shows who can’t.`
      : `${nameOf(approver.id) ?? 'An approver'} can’t open this ${item}.`;
  return `${problem} Give them access, or ask an admin to choose another approver.`;
}

export const decisionRemovedText = ({ subject, requester }: Approval, nameOf: NameOf): string =>
  `Your decision doesn’t count, because you no longer had access to this ${ITEM[subject.kind]}. Ask ${nameOf(requester) ?? 'the requester'} for access, then decide again.`;
