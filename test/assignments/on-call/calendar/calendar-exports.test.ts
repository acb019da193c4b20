import { readFileSync } from 'node:fs';
import { expandRecurringEvent } from 'node-ical';
import { describe, expect, it } from 'vitest';
import { coverageOf, gapsIn } from '../../../../src/assignments/core/on-call/coverage';
import { readCalendar } from '../../../../src/assignments/on-call/calendar/read-calendar';
import { type ImportDeps, previewImport, readImport } from '../../../../src/assignments/settings/on-call/import';
import { type AccountId, toAccountId } from '../../../../src/base/shared/brand';
import { trimCalendar } from '../../../../src/base/shared/text/calendar-text';
import { GivenSchedule, LEAD, time, zones } from '../../core/on-call/given-schedule';

const AT = time('2027-01-02');
const timeZone = 'Europe/Berlin';
const NAMES = new Map(Object.entries({ ana: 'Ana Lopez', ben: 'Ben Castle', chloe: 'Chloe Marsh' }));
const members = new Set([...NAMES.keys()].map(toAccountId));
const crew = { lead: LEAD, members, absences: new Map() };
const byMember = <T>(toValue: (id: AccountId) => T) => new Map([...members].map((id) => [id, toValue(id)]));
const deps = {
  jira: { fetchEmails: async () => byMember((id) => `${id}@case.example`) },
  profiles: { fetchByIds: async () => byMember((id) => ({ name: NAMES.get(id), active: true })) },
} as unknown as ImportDeps;

const file = (name: string): string => readFileSync(new URL(`calendars/${name}.ics`, import.meta.url), 'utf8');
const calendar = (...events: readonly (readonly string[])[]): string =>
  ['BEGIN:VCALENDAR', ...events.flatMap((lines) => ['BEGIN:VEVENT', ...lines, 'END:VEVENT']), 'END:VCALENDAR'].join(
    '\r\n',
  );
/** Days and hours in January, such as `04T09`. */
const event = (title: string, from: string, until: string, ...more: readonly string[]): string[] => [
  `SUMMARY:${title}`,
  `DTSTART:202701${from}0000`,
  `DTEND:202701${until}0000`,
  ...more,
];
const guest = (name: string, params = ''): string => `ATTENDEE${params}:mailto:${name}@case.example`;
const berlin = (dayAndHour: string): number => time(`2027-01-${dayAndHour}:00+01:00`);
const WEEK = event('Ana Lopez', '04T09', '11T09');

/** Imports the file as the dialog proposes, and leaves out the names that match no member. */
async function imported(text: string) {
  const given = new GivenSchedule([]);
  given.now = AT;
  const request = { schedule: given.state, crew, at: AT };
  const preview = await previewImport(deps, { ...request, input: { text, timeZone } });
  const names = preview.names.map(({ name, person }) => ({ name, person: person ? toAccountId(person) : undefined }));
  given.run({
    type: 'import',
    by: LEAD,
    ...(await readImport(deps, { ...request, input: { text, timeZone, names } })),
  });
  const coverage = (from: number, until: number) => coverageOf(given.state, zones(timeZone), crew, { from, until });
  return {
    preview,
    onCall: (...times: readonly string[]) =>
      times.map((each) => coverage(berlin(each), berlin(each) + 1)[0]?.person ?? '-').join(' '),
    gaps: gapsIn(coverage(berlin('04T09'), berlin('20T09'))),
  };
}

describe('an exception', () => {
  const series = event('Ana Lopez', '04T09', '04T17', 'UID:a', 'RRULE:FREQ=DAILY;COUNT=3');
  const days = ['UID:a', 'SUMMARY:Ana Lopez', 'DTSTART;VALUE=DATE:20270104', 'RRULE:FREQ=DAILY;COUNT=3'];

  it('keeps its hours in an all-day series', async () => {
    const { onCall } = await imported(file('whole-days-one-with-hours'));

    expect(onCall('10T23', '11T09', '11T10', '18T09', '18T10')).toBe('ana - ben ben -');
  });

  it.each([
    [
      'is a whole day',
      series,
      [
        'RECURRENCE-ID:20270105T090000',
        'DTSTART;VALUE=DATE:20270105',
        'DTEND;VALUE=DATE:20270106',
        'SUMMARY:Ben Castle',
      ],
      'ben ben ben',
    ],
    [
      'names only the day that it replaces',
      series,
      ['RECURRENCE-ID;VALUE=DATE:20270105', ...event('Ben Castle', '05T12', '05T20')],
      '- - ben',
    ],
    ['has only a title', series, ['RECURRENCE-ID:20270105T090000', 'SUMMARY:Ben Castle'], '- ben -'],
    ['has only a start', series, ['RECURRENCE-ID:20270105T090000', 'DTSTART:20270105T120000'], '- - ana'],
    [
      'names its day in UTC',
      days,
      ['RECURRENCE-ID:20270104T230000Z', ...event('Ben Castle', '05T09', '05T17')],
      '- ben -',
    ],
  ])('replaces that date’s occurrence if it %s', async (_, repeating, exception, expected) => {
    const { onCall } = await imported(calendar(repeating, ['UID:a', ...exception]));

    expect(onCall('04T10', '05T01', '05T10', '05T19', '06T10')).toBe(`ana ${expected} ana`);
  });
});

describe('an ambiguous time', () => {
  it.each([
    ['inside a week', file('cover-inside-a-week')],
    ['that comes first in the file', calendar(event('Ben Castle', '06T09', '07T09'), WEEK)],
    ['that begins with the week', calendar(WEEK, event('Ben Castle', '04T09', '07T09'))],
    ['that ends after the week', calendar(WEEK, event('Ben Castle', '06T09', '12T09'))],
  ])('goes to a shorter shift %s, with a note in the preview', async (_, text) => {
    const { onCall, preview } = await imported(text);

    expect(onCall('06T12')).toBe('ben');
    expect(preview.overlaps.first).toMatchObject([{ backup: 'Ana Lopez', isShorter: true }]);
  });

  const invitation = (...lines: readonly string[]) =>
    calendar(event('On call', '04T09', '11T09', ...lines, guest('ana')));

  it.each([
    ['the member in the title', file('organizer-is-a-guest')],
    ['the guest before the organizer', invitation('ORGANIZER:mailto:ben@case.example', guest('ben'))],
    ['the guest, not a person who is only informed', invitation(guest('ben', ';ROLE=NON-PARTICIPANT'))],
    [
      'the guest if the title names two members',
      calendar(event('Ben Castle swaps with Ana Lopez', '04T09', '11T09', guest('ana'))),
    ],
  ])('goes to %s', async (_, text) => {
    expect((await imported(text)).onCall('06T12')).toBe('ana');
  });
});

describe('a gap', () => {
  const third = event('Ben Castle', '18T09', '25T09');

  it.each([
    ['belongs to a stranger', file('week-of-a-stranger')],
    ['is missing', calendar(WEEK, third)],
    ['was canceled', calendar(WEEK, event('Ana Lopez', '11T09', '18T09', 'STATUS:CANCELLED'), third)],
    ['can’t be read', calendar(WEEK, event('Ana Lopez', '11T09', '32T09'), third)],
  ])('is reported for a week that %s', async (_, text) => {
    expect((await imported(text)).gaps).toEqual([{ from: berlin('11T09'), until: berlin('18T09') }]);
  });

  it('is reported for an unknown person’s day, but not for a night or a weekend', async () => {
    const weekdays = event(
      'Ana Lopez',
      '04T09',
      '04T17',
      'RRULE:FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR',
      'EXDATE:20270106T090000',
    );

    const { gaps } = await imported(calendar(weekdays, event('Noor Vale', '06T09', '06T17')));

    expect(gaps).toEqual([{ from: berlin('06T09'), until: berlin('06T17') }]);
  });
});

describe('an irrelevant event', () => {
  const beside = (...lines: readonly string[]) => calendar(WEEK, ['SUMMARY:Lunch', ...lines]);
  const NOON = ['DTSTART:20270105T120000', 'DTEND:20270105T130000'];

  it.each([
    ['needs an end after its start', file('reminder-without-length')],
    ['needs one start', beside()],
    ['unknown time zone', beside('DTSTART;TZID=Moon/Tycho:20270105T120000', 'DURATION:PT1H')],
    ['repeat rule', beside(...NOON, 'RRULE:FREQ=OFTEN')],
    ['repeats in a way', beside(...NOON, 'RRULE:FREQ=DAILY', 'RRULE:FREQ=WEEKLY')],
    ['more than 50 guests', beside(...NOON, ...Array.from({ length: 51 }, (_, n) => guest(`g${n}`)))],
  ])('is skipped and listed with a reason containing “%s”', async (problem, text) => {
    const { preview } = await imported(text);

    expect(preview.names).toMatchObject([{ person: 'ana', shifts: 1 }]);
    expect(preview.skipped).toMatchObject({ count: 1, first: [{ problem: expect.stringContaining(problem) }] });
  });

  it('is left out of a large export of mostly past events', async () => {
    const old = ['DTSTART:20240105T120000', 'DTEND:20240105T130000', `DESCRIPTION:${'Notes '.repeat(55)}`];
    const text = calendar(...Array.from({ length: 4_000 }, (_, n) => [`UID:${n}`, ...old]), WEEK);
    const sent = trimCalendar(text, AT);

    expect([text.length > 1_600_000, sent.length < 500]).toEqual([true, true]);
    expect((await imported(sent)).preview).toMatchObject({ past: 4_000, names: [{ person: 'ana' }] });
  });

  it('is kept if it began long ago and is still running', async () => {
    const running = [
      'SUMMARY:Ana Lopez',
      'DTSTART:20261201T090000',
      'DURATION:P6W',
      'RRULE:FREQ=YEARLY;UNTIL=20261202T000000Z',
    ];

    expect((await imported(calendar(running))).onCall('06T12')).toBe('ana');
  });
});

describe('a repeating shift', () => {
  const since2020 = (rule: string) =>
    calendar(['SUMMARY:Ana Lopez', 'DTSTART:20200101T090000', 'DURATION:PT1H', `RRULE:${rule}`]);

  it.each([
    ['whose rule is written twice', file('rule-written-twice'), undefined, 3],
    ['three times a day', file('three-shifts-a-day'), 11, 332],
    ['daily since 2020, with a count', since2020('FREQ=DAILY;COUNT=3650'), undefined, 366],
    ['on weekdays since 2020, with a count', since2020('FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR;COUNT=5000'), undefined, 260],
    ['on first Mondays since 2020', since2020('FREQ=MONTHLY;BYDAY=1MO;COUNT=200'), undefined, 12],
    ['every four hours since 2020', since2020('FREQ=HOURLY;INTERVAL=4'), 5, 906],
  ])('%s is read for as many months as fit', async (_, text, months, shifts) => {
    const { preview } = await imported(text);

    expect([preview.months, preview.names[0]?.shifts, preview.skipped.count]).toEqual([months, shifts, 0]);
  });
});

describe('a file that would take too much work', () => {
  const list = (length: number): string => Array.from({ length }, (_, n) => n).join();
  const since = (year: number, rule: string, ...more: readonly string[]) => [
    `DTSTART:${year}0101T090000`,
    'DURATION:PT1H',
    `RRULE:${rule}`,
    ...more,
  ];
  const guests = (length: number): string[] => Array.from({ length }, (_, n) => guest(`g${n}`));

  it.each([
    [
      'every hour of the year since 1990',
      [since(1990, `FREQ=YEARLY;BYDAY=MO,TU,WE,TH,FR,SA,SU;BYHOUR=${list(24)};COUNT=999999`)],
      'repeats too often',
      0,
    ],
    ['a daily event with 8,000 guests', [since(2027, 'FREQ=DAILY', ...guests(8_000))], 'more than 50 guests', 0],
    ['a daily rule since the year 1000', [since(1000, 'FREQ=DAILY;COUNT=999999')], 'repeats too often', 0],
    [
      'an hourly event that lasts a century',
      [['DTSTART:19300101T090000', 'DTEND:20300101T090000', 'RRULE:FREQ=HOURLY']],
      'repeats too often',
      0,
    ],
    [
      'three daily events with 50 guests',
      [1, 2, 3].map(() => since(2027, 'FREQ=DAILY', ...guests(50))),
      'too many repeating',
      2,
    ],
    [
      '2,000 long rules',
      Array.from({ length: 2_000 }, () => since(2002, 'FREQ=DAILY;COUNT=99999')),
      'too many repeating',
      3,
    ],
  ])('is refused early if it contains %s', (_, events, problem, expansions) => {
    let expanded = 0;
    const counted: typeof expandRecurringEvent = (...given) => {
      expanded += 1;
      return expandRecurringEvent(...given);
    };

    expect(() => readCalendar(calendar(...events), { timeZone, at: AT, namesMember: () => false }, counted)).toThrow(
      problem,
    );
    expect(expanded).toBe(expansions);
  });
});
