import type { SpaceRow } from '../../../../src/app/contract';
import { causeText, holdUpBadge, peopleInWait } from '../approval/wait';
import { joined, namesOf } from '../lists/names';
import { passedLabel } from '../lists/passed-label';
import type { PeopleNames } from '../people/people';
import { headingTexts } from '../texts/heading';
import { spaceTexts as texts } from '../texts/space';
import { formatDate, formatDeadline } from '../ui/dates';
import type { Badge, Tone } from '../ui/tone';

type Names = Pick<PeopleNames, 'nameOf'>;

const TONES: Record<SpaceRow['state'], Tone> = {
  approved: 'good',
  edited: 'warning',
  outdated: 'warning',
  'pending-outdated': 'warning',
  overdue: 'warning',
  returned: 'warning',
  lapsed: 'bad',
  rejected: 'bad',
  expired: 'bad',
  stuck: 'bad',
  waiting: 'waiting',
  provisional: 'waiting',
};

export const peopleIn = ({
  edit,
  open,
  ended,
  approved,
  approvedUnnumbered,
}: SpaceRow): readonly (string | undefined)[] => [
  edit?.by,
  ...[peopleInWait(open), ended?.by, (approved ?? approvedUnnumbered)?.by].flatMap((each) => each ?? []),
];

/** Whether the row's open approval is a renewal, so that its state is that of the approval before it. */
const isRenewing = ({ state, open }: SpaceRow): boolean =>
  open !== undefined && (state === 'approved' || state === 'edited' || state === 'lapsed');

export function badgeOf(row: SpaceRow, people: Names): Badge {
  const { state, open, finalAt, isPassedByVote, isByRule } = row;
  const names = state === 'waiting' ? namesOf(open?.waitingFor ?? [], people) : '';
  const label = passedLabel({ state, finalAt, isPassedByVote, isByRule }) ?? texts.states[state];
  if (isRenewing(row))
    return { tone: TONES[state], label: state === 'approved' ? headingTexts.renewing(label) : label };
  return holdUpBadge(open) ?? { tone: TONES[state], label: names === '' ? label : texts.waitingFor(names) };
}

/** The line below the state, which names its cause. */
export function causeOf(row: SpaceRow, people: Names): string {
  const { state, edit, open, ended } = row;
  if (isRenewing(row)) return renewalProgressOf(row, people);
  switch (state) {
    case 'edited':
    case 'outdated':
    case 'pending-outdated':
      return joined(
        edit === undefined ? texts.changed : texts.edited(edit.by && people.nameOf(edit.by), formatDate(edit.at)),
        awaitedText(row, people),
      );
    case 'stuck':
      return joined(causeText(open, people), awaitedText(row, people));
    case 'waiting':
    case 'overdue':
    case 'returned':
      return progressOf(row, people);
    case 'rejected':
      return ended === undefined ? '' : joined(namesOf(ended.by, people), formatDate(ended.at));
    case 'expired':
      return ended === undefined ? '' : texts.noDecision(formatDate(ended.at));
    case 'approved':
    case 'provisional':
    case 'lapsed':
      return '';
  }
}

/** If nothing holds the approval up, its badge names these people. */
const awaitedText = ({ open }: SpaceRow, people: Names): string | false =>
  open !== undefined &&
  open.holdUp !== 'waiting' &&
  open.waitingFor.length > 0 &&
  texts.waitingFor(namesOf(open.waitingFor, people));

function progressOf(row: SpaceRow, people: Names): string {
  const version = row.open?.version;
  const isOverdue = row.state === 'overdue';
  return joined(
    awaitedText(row, people),
    !isOverdue && version !== undefined && texts.version(version),
    dueText(row, isOverdue),
  );
}

function renewalProgressOf(row: SpaceRow, people: Names): string {
  const { open } = row;
  const names = namesOf(open?.waitingFor ?? [], people);
  const progress = joined(
    holdUpBadge(open)?.label,
    causeText(open, people),
    names !== '' && texts.waitingFor(names),
    dueText(row, open?.holdUp === 'overdue'),
  );
  return texts.renewal(progress || texts.states.waiting);
}

function dueText({ open }: SpaceRow, isOverdue: boolean): string | false {
  const { dueAt, dueOn } = open ?? {};
  return dueAt !== undefined && (isOverdue ? texts.wasDue : texts.due)(formatDeadline({ dueAt, dueOn }));
}
