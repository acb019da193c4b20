import type { ApprovalRow, OpenProgress } from '../../../../../src/app/contract';
import { peopleIn as peopleInText } from '../../approval/history-text';
import { causeText, holdUpBadge, peopleInWait } from '../../approval/wait';
import { joined } from '../../lists/names';
import { passedLabel } from '../../lists/passed-label';
import type { PeopleNames } from '../../people/people';
import { allApprovalsTexts as texts } from '../../texts/all-approvals';
import { approvalTexts } from '../../texts/approval';
import { formatDate, formatDeadline } from '../../ui/dates';
import type { Badge, Tone } from '../../ui/tone';
import { voteLines } from './evidence-text';

const TONES: Record<ApprovalRow['state'], Tone> = {
  stuck: 'bad',
  overdue: 'warning',
  waiting: 'waiting',
  returned: 'warning',
  'pending-outdated': 'warning',
  outdated: 'warning',
  approved: 'good',
  provisional: 'waiting',
  replaced: 'quiet',
  overruled: 'bad',
  lapsed: 'bad',
  rejected: 'bad',
  expired: 'bad',
  cancelled: 'quiet',
};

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

/** Shows a warning instead of plain "approved" if the approval still counts but no one approved the current content. */
export const stateOf = ({ state, open, change, finalAt, isPassedByVote, isByRule }: ApprovalRow): Badge =>
  state === 'approved' && change !== undefined
    ? { tone: 'warning', label: passedLabel({ state: 'edited', isPassedByVote, isByRule }) ?? texts.edited }
    : (holdUpBadge(open) ?? {
        tone: TONES[state],
        label: passedLabel({ state, finalAt, isPassedByVote, isByRule }) ?? texts.states[state],
      });

/** Shows the state, or the due date if that is more informative. */
export function badgeOf(row: ApprovalRow, now: number): Badge {
  const { state, open } = row;
  const { holdUp, dueAt, dueOn, overdueSince } = open ?? {};
  const tone = TONES[state];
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

function causeOf(
  { state, open, change, closed }: ApprovalRow,
  people: Pick<PeopleNames, 'nameOf'>,
): string | undefined {
  const validUntil = closed?.validUntil === undefined ? undefined : formatDate(closed.validUntil);
  switch (state) {
    case 'stuck':
      return approvalTexts.sentence(causeText(open, people) ?? '');
    case 'approved':
      return joined(change, validUntil && texts.validUntil(validUntil));
    case 'lapsed':
      return validUntil && texts.wasValidUntil(validUntil);
    case 'replaced':
      return texts.replaced;
    case 'overruled':
      return texts.overruled;
    case 'expired':
      return texts.noDecision;
    case 'pending-outdated':
    case 'outdated':
      return change;
    case 'waiting':
    case 'overdue':
    case 'returned':
    case 'provisional':
    case 'rejected':
    case 'cancelled':
      return undefined;
  }
}
