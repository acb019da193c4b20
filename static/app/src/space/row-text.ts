import type { SpaceRow } from '../../../../src/app/contract';
import { causeText, holdUpBadge, peopleInWait } from '../approval/wait';
import { joined, namesOf } from '../lists/names';
import { passedLabel } from '../lists/passed-label';
import type { PeopleNames } from '../people/people';
import { spaceTexts as texts } from '../texts/space';
import { formatDate, formatIsoDate } from '../ui/dates';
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

export function badgeOf({ state, open, finalAt, isPassedByVote, isByRule }: SpaceRow, people: Names): Badge {
  const names = state === 'waiting' ? namesOf(open?.waitingFor ?? [], people) : '';
  const label = passedLabel({ state, finalAt, isPassedByVote, isByRule }) ?? texts.states[state];
  return holdUpBadge(open) ?? { tone: TONES[state], label: names === '' ? label : texts.waitingFor(names) };
}

/** The line below the state, which names its cause. */
export function causeOf(row: SpaceRow, people: Names): string {
  const { state, edit, open, ended } = row;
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
  const { version, dueAt, dueOn } = row.open ?? {};
  const isOverdue = row.state === 'overdue';
  return joined(
    awaitedText(row, people),
    !isOverdue && version !== undefined && texts.version(version),
    dueAt !== undefined && (isOverdue ? texts.wasDue : texts.due)(dueOn ? formatIsoDate(dueOn) : formatDate(dueAt)),
  );
}
