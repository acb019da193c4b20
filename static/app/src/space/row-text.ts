import type { SpaceRow } from '../../../../src/app/contract';
import { finalAtLabel } from '../lists/final-at';
import { joined, namesOf } from '../lists/names';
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

export const peopleIn = ({ edit, open, stuck, ended, approved }: SpaceRow): readonly (string | undefined)[] => [
  edit?.by,
  ...[open?.waitingFor, stuck?.deactivated, ended?.by, approved?.by].flatMap((each) => each ?? []),
];

export function badgeOf({ state, open, finalAt }: SpaceRow, people: Names): Badge {
  const names = state === 'waiting' ? namesOf(open?.waitingFor ?? [], people) : '';
  const label = finalAtLabel({ state, finalAt }) ?? texts.states[state];
  return { tone: TONES[state], label: names === '' ? label : texts.waitingFor(names) };
}

/** The line below the state, which names its cause. */
export function causeOf(row: SpaceRow, people: Names): string {
  const { state, edit, stuck, ended } = row;
  switch (state) {
    case 'edited':
    case 'outdated':
    case 'pending-outdated':
      return edit === undefined ? texts.changed : texts.edited(edit.by && people.nameOf(edit.by), formatDate(edit.at));
    case 'stuck': {
      const { deactivated = [], text = '' } = stuck ?? {};
      return deactivated.length === 0 ? text : texts.deactivated(namesOf(deactivated, people), deactivated.length);
    }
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

function progressOf({ state, open }: SpaceRow, people: Names): string {
  const { version, dueAt, dueOn, waitingFor = [] } = open ?? {};
  const isOverdue = state === 'overdue';
  return joined(
    isOverdue && waitingFor.length > 0 && texts.waitingFor(namesOf(waitingFor, people)),
    !isOverdue && version !== undefined && texts.version(version),
    dueAt !== undefined && (isOverdue ? texts.wasDue : texts.due)(dueOn ? formatIsoDate(dueOn) : formatDate(dueAt)),
  );
}
