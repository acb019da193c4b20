import type { AccountId } from '../../../base/shared/brand';
import type { Schedule, ScheduleNotice, TimeSpan } from '../../schema/schedule-schema';
import type { ScheduleContext } from './command';
import { type Duty, LOOKAHEAD_DAYS, toRota } from './rotation';
import { contains, daysFrom, joinBy, splitBy } from './spans';

const KEPT_CHANGE_NOTICES = 100;
const LISTED_CHANGES = 3;

/** Adds notices. Only those about changed shifts can pile up, so the oldest are dropped, but not the latest edit's. */
export function withNotices(schedule: Schedule, added: readonly ScheduleNotice[]): Schedule {
  const all = [...schedule.notices, ...added];
  const ofChanges = all.filter(({ topic }) => topic === 'shifts-changed');
  const dropped = ofChanges.slice(0, -KEPT_CHANGE_NOTICES).filter(({ id }) => id !== ofChanges.at(-1)?.id);
  return { ...schedule, notices: all.filter((notice) => !dropped.includes(notice)) };
}

/** Returns one notice per member who gains or loses a shift starting within `span`. The editor isn't notified. */
export function changeNotices(
  before: Schedule,
  after: Schedule,
  { by, span }: { readonly by: AccountId; readonly span: TimeSpan },
  { at, sequence, zones, crew }: ScheduleContext,
): readonly ScheduleNotice[] {
  const lookahead = { from: Math.max(at, span.from), until: daysFrom(span.until, LOOKAHEAD_DAYS).until };
  const dutiesOf = (schedule: Schedule): readonly Duty[] =>
    toRota(schedule, zones(schedule.timeZone)).duties(lookahead);
  const oldDuties = dutiesOf(before);
  const newDuties = dutiesOf(after);
  const changedSpans = splitBy(lookahead, [...oldDuties, ...newDuties])
    .map((part) => ({ ...part, former: personOnCallIn(oldDuties, part), person: personOnCallIn(newDuties, part) }))
    .filter(({ former, person }) => former !== person);

  return [...crew.members].flatMap((to): readonly ScheduleNotice[] => {
    const memberSpans = changedSpans.filter(({ former, person }) => former === to || person === to);
    const allChanges = joinBy(memberSpans, ({ person }) => person)
      // Skip the recipient's shift if it begins right now, because it gets the usual notice for a starting shift.
      .filter(({ from, person }) => from < span.until && !(from === at && person === to))
      .map(({ from, until, person }) => ({ from, until, person }));
    const until = allChanges.at(-1)?.until;
    if (to === by || until === undefined) return [];
    const changes = allChanges.slice(0, LISTED_CHANGES);
    return [{ id: sequence, topic: 'shifts-changed', to, until, changes, more: allChanges.length - changes.length }];
  });
}

const personOnCallIn = (duties: readonly Duty[], { from }: TimeSpan): AccountId | undefined =>
  duties.find((duty) => contains(duty, from))?.people[0];
