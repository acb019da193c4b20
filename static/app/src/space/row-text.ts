import type { SpaceRow } from '../../../../src/app/contract';
import { closedBadge } from '../approval/closed';
import { causeText, holdUpBadge, peopleInWait } from '../approval/wait';
import { joined, namesOf } from '../lists/names';
import type { PeopleNames } from '../people/people';
import { headingTexts } from '../texts/heading';
import { spaceTexts as texts } from '../texts/space';
import { formatDate, formatDeadline } from '../ui/dates';
import type { Badge } from '../ui/tone';

type Names = Pick<PeopleNames, 'nameOf'>;

export const peopleIn = ({
  edit,
  open,
  ended,
  approved,
  approvedUnnumbered,
}: SpaceRow): readonly (string | undefined)[] => [
  edit?.by,
  ...[peopleInWait(open), ended?.by, (approved ?? approvedUnnumbered)?.by].flatMap((each) =>
    typeof each === 'object' ? each : [],
  ),
];

export function badgeOf(row: SpaceRow, people: Names): Badge {
  const { open } = row;
  if (row.by !== undefined) {
    const badge = closedBadge(row);
    const isRenewing = row.state === 'approved' && open !== undefined;
    return isRenewing ? { ...badge, label: headingTexts.renewing(badge.label) } : badge;
  }
  const names = namesOf(open?.waitingFor ?? [], people);
  return holdUpBadge(open) ?? { tone: 'waiting', label: names === '' ? headingTexts.waiting : texts.waitingFor(names) };
}

/** The line below the state, which names its cause. */
export function causeOf(row: SpaceRow, people: Names): string {
  const { state, by, edit, open, ended } = row;
  const isRenewal = by !== undefined && open !== undefined;
  if (isRenewal) return renewalProgressOf(row, people);
  if (state === 'changed' || state === 'outdated' || state === 'pending-outdated') {
    const cause = edit ? texts.edited(edit.by && people.nameOf(edit.by), formatDate(edit.at)) : texts.changed;
    return joined(cause, awaitedText(row, people));
  }
  if (state === 'stuck') return joined(causeText(open, people), awaitedText(row, people));
  if (open !== undefined) return progressOf(row, people);
  if (ended === undefined) return '';
  const day = formatDate(ended.at);
  return state === 'expired' ? texts.noDecision(day) : joined(namesOf(ended.by, people), day);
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
  return texts.renewal(progress || headingTexts.waiting);
}

function dueText({ open }: SpaceRow, isOverdue: boolean): string | false {
  const { dueAt, dueOn } = open ?? {};
  return dueAt !== undefined && (isOverdue ? texts.wasDue : texts.due)(formatDeadline({ dueAt, dueOn }));
}
