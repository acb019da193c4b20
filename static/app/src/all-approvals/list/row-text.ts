import type { ApprovalRow, OpenProgress } from '../../../../../src/app/contract';
import { CLOSED_STATES } from '../../../../../src/base/shared/text/closed-states';
import { closedBadge } from '../../approval/closed';
import { peopleIn as peopleInText } from '../../approval/history-text';
import { causeText, holdUpBadge, peopleInWait } from '../../approval/wait';
import { joined } from '../../lists/names';
import type { PeopleNames } from '../../people/people';
import { allApprovalsTexts as texts } from '../../texts/all-approvals';
import { approvalTexts } from '../../texts/approval';
import { formatDate, formatDeadline } from '../../ui/dates';
import type { Badge } from '../../ui/tone';
import { voteLines } from './evidence-text';

export const peopleIn = ({ requester, open, stuck, closed, reassign, evidence }: ApprovalRow): readonly string[] => [
  requester,
  ...[peopleInWait(open), stuck?.deactivated, closed?.by, evidence?.originalRequester].flatMap((each) => each ?? []),
  ...peopleInText({ text: [...(evidence?.shownValues ?? []), ...(closed?.votes ?? [])].flat() }),
  ...(closed?.steps ?? []).flatMap(({ by }) => by.flatMap(({ delegateOf }) => delegateOf ?? [])),
  ...reassign.map(({ from }) => from),
];

export const nameOfRow = ({ subject: { key, title } }: ApprovalRow): string => `${key} ${title}`.trim();

/** What the people in "Waiting for" are expected to do. Omits the step name if there is only one step. */
export function taskOf({ task, steps, stepCount }: OpenProgress): string {
  if (task !== 'decide') return texts.tasks[task];
  return stepCount > 1 ? joined(...steps.map(({ index, name }) => texts.stepName(index, name))) : '';
}

export const stateOf = (row: ApprovalRow): Badge =>
  row.by === undefined ? (holdUpBadge(row.open) ?? { tone: 'waiting', label: texts.waiting }) : closedBadge(row);

/** Shows the state, or the due date if that is more informative. */
export function badgeOf(row: ApprovalRow, now: number): Badge {
  const { holdUp, dueAt, dueOn, overdueSince } = row.open ?? {};
  const { tone } = stateOf(row);
  if (holdUp === 'overdue' && overdueSince !== undefined)
    return { tone, label: texts.overdueSince(formatDeadline({ dueAt: overdueSince, dueOn })) };
  if (holdUp !== 'waiting') return stateOf(row);
  if (dueAt === undefined) return { tone, label: texts.noDueDate };
  // The sweep takes a few minutes to act on a deadline.
  return dueAt < now
    ? { tone: 'warning', label: texts.wasDue(formatDeadline({ dueAt, dueOn })) }
    : { tone, label: texts.due(formatDeadline({ dueAt, dueOn })) };
}

/** The line below the state. A file passes its own `deadlineText`. */
export const detailsOf = (
  row: ApprovalRow,
  people: Pick<PeopleNames, 'nameOf'>,
  deadlineText = formatDeadline,
): string =>
  joined(
    alsoOverdueOf(row, deadlineText),
    causeOf(row, people),
    ...voteLines(row, people),
    row.closed?.isArchived && texts.archived,
  );

const alsoOverdueOf = ({ open }: ApprovalRow, deadlineText: typeof formatDeadline): string | undefined =>
  open?.holdUp === 'overdue' || open?.overdueSince === undefined
    ? undefined
    : texts.overdueSince(deadlineText({ dueAt: open.overdueSince, dueOn: open.dueOn }));

function causeOf(row: ApprovalRow, people: Pick<PeopleNames, 'nameOf'>): string | undefined {
  if (row.state === 'stuck') return approvalTexts.sentence(causeText(row.open, people) ?? '');
  return row.state === 'pending-outdated' ? row.change : closedCauseOf(row);
}

function closedCauseOf({ state, by, change, closed }: ApprovalRow): string | undefined {
  if (state === 'overruled') return texts.overruled;
  if (state === 'expired') return texts.noDecision;
  if (state === 'replaced') return texts.replaced;
  if (state === 'outdated') return change;
  const validUntil = closed?.validUntil === undefined ? undefined : formatDate(closed.validUntil);
  if (state === 'lapsed') return validUntil && texts.wasValidUntil(validUntil);
  const counts = by !== undefined && CLOSED_STATES[state].counts;
  return counts ? joined(change, validUntil && texts.validUntil(validUntil)) : undefined;
}
