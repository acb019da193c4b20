import type { AccountId, Instant } from '../../../base/shared/brand';
import { checkEach, faultIf } from '../../../base/shared/faults';
import { loadWallClock } from '../../../base/time/wall-clock';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Profiles } from '../../../site/people/profiles';
import type { Crew } from '../../core/on-call/coverage';
import { byPrecedence } from '../../core/on-call/rotation';
import { overlap, spanOf } from '../../core/on-call/spans';
import { type KnownMember, memberNamed } from '../../on-call/calendar/match-names';
import { type CalendarShifts, type NamedShift, readCalendar } from '../../on-call/calendar/read-calendar';
import type { Schedule, Shift, TimeSpan } from '../../schema/schedule-schema';
import { checkMember, checkTimeZone, throwIfAny } from './checks';
import type { CalendarPreview } from './contract';

/**
 * Imports on-call shifts from a calendar file. The preview lists the names in the file, the lead maps each to a member,
 * and the import reads the file again with that mapping.
 */

type Request<Input> = { input: Input; schedule: Schedule; crew: Crew; at: Instant };
export type ImportDeps = { jira: Pick<Jira, 'fetchEmails'>; profiles: Pick<Profiles, 'fetchByIds'> };

type CalendarFile = { text: string; timeZone?: string };
type MappedFile = CalendarFile & { names: readonly { name: string; person?: AccountId }[] };

const MAX_LISTED = 20;

/** The preview and the import read a file in the same way, so that they find the same names. */
async function readFile(
  { profiles }: ImportDeps,
  { input: file, schedule, crew, at }: Request<CalendarFile>,
): Promise<CalendarShifts & { timeZone: string; members: readonly KnownMember[] }> {
  const timeZone = (schedule.layers.length === 0 ? file.timeZone : undefined) ?? schedule.timeZone;
  throwIfAny(checkTimeZone(timeZone, (await loadWallClock()).isTimeZone));
  const members = [...(await profiles.fetchByIds([...crew.members]))].map(([id, { name }]) => ({ id, name }));
  const namesMember = (title: string): boolean => memberNamed(title, members) !== undefined;
  return { ...readCalendar(file.text, { timeZone, at, namesMember }), timeZone, members };
}

export async function previewImport(deps: ImportDeps, request: Request<CalendarFile>): Promise<CalendarPreview> {
  const { shifts, skipped, past, months, members: named } = await readFile(deps, request);
  const hasAddresses = shifts.some(({ name }) => name.includes('@'));
  const emails = hasAddresses ? await deps.jira.fetchEmails([...request.crew.members]) : undefined;
  const members = named.map((member) => ({ ...member, email: emails?.get(member.id) }));
  const firstShiftPerName = shifts.filter((shift) => shifts.find(({ name }) => name === shift.name) === shift);
  const overlaps = overlapsIn(shifts);
  return {
    names: firstShiftPerName.map(({ name, ...first }) => ({
      name,
      first,
      shifts: shifts.filter((each) => each.name === name).length,
      person: memberNamed(name, members),
    })),
    skipped: { first: skipped.slice(0, MAX_LISTED), count: skipped.length },
    overlaps: { first: overlaps.slice(0, MAX_LISTED), count: overlaps.length },
    past,
    months,
  };
}

/** The periods when two people's shifts overlap in the file, and who is asked first. */
function overlapsIn(shifts: readonly NamedShift[]): CalendarPreview['overlaps']['first'] {
  const ranked = byPrecedence(shifts);
  const found = ranked.flatMap((shift, index) => {
    const other = ranked.slice(index + 1).find((each) => each.name !== shift.name && overlap(each, shift));
    if (other === undefined) return [];
    const shared = { from: Math.max(shift.from, other.from), until: Math.min(shift.until, other.until) };
    const isShorter = shift.until - shift.from < other.until - other.from;
    return [{ ...shared, name: shift.name, backup: other.name, isShorter }];
  });
  return found.sort((one, other) => one.from - other.from);
}

/** The file's shifts, each with the person that its name was mapped to. Unmapped shifts are vacant. */
export async function readImport(
  deps: ImportDeps,
  request: Request<MappedFile>,
): Promise<{ timeZone: string; shifts: readonly Shift[]; vacant: readonly TimeSpan[] }> {
  const { names } = request.input;
  const { timeZone, shifts: named } = await readFile(deps, request);
  const people = new Map(names.map(({ name, person }) => [name, person]));
  const unlisted = named.find(({ name }) => !people.has(name));
  const shifts = named.flatMap((shift) => {
    const person = people.get(shift.name);
    return person === undefined ? [] : [{ ...spanOf(shift), person }];
  });
  throwIfAny([
    ...faultIf(unlisted !== undefined, 'names', `must say who “${unlisted?.name}” is`),
    ...faultIf(shifts.length === 0, 'names', 'must be matched to at least one person'),
    ...checkEach('names', names, (field, { person }) =>
      person === undefined ? [] : checkMember(`${field}.person`, person, request.crew.members),
    ),
  ]);
  return { timeZone, shifts, vacant: named.filter(({ name }) => people.get(name) === undefined).map(spanOf) };
}
