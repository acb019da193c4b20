import { describe, expect, it } from 'vitest';
import { memberNamed } from '../../../../src/assignments/on-call/calendar/match-names';
import { type NamedShift, readCalendar } from '../../../../src/assignments/on-call/calendar/read-calendar';
import { IDA, JON, KIM, span, time } from '../../core/on-call/given-schedule';

const calendar = (...events: readonly (readonly string[])[]): string =>
  ['BEGIN:VCALENDAR', ...events.flatMap((lines) => ['BEGIN:VEVENT', ...lines, 'END:VEVENT']), 'END:VCALENDAR'].join(
    '\r\n',
  );
const read = (text: string): readonly NamedShift[] =>
  readCalendar(text, { timeZone: 'Europe/Helsinki', at: time('2027-02-01'), namesMember: () => false }).shifts;

const hours = (date: string, zone = ''): string[] => [`DTSTART${zone}:${date}T090000`, `DTEND${zone}:${date}T170000`];
const SHIFT = ['UID:a', 'SUMMARY:Ida', ...hours('20270301')];
const MEMBERS = [
  { id: IDA, name: 'Ida Mäkelä', email: 'I.Makela@harbor.example' },
  { id: JON, name: 'Jon Berg', email: 'jberg@harbor.example' },
  { id: KIM, name: 'Kim Berg' },
];

describe('situations from real teams', () => {
  it('reads a calendar file with folded lines and all-day shifts', () => {
    const attendee = 'ATTENDEE;ROLE=REQ-PARTICIPANT;PARTSTAT=ACCEPTED;CN=Harbor support:mailto:';
    const shifts = read(
      calendar(
        [
          'UID:a',
          'DTSTART;VALUE=DATE:20270212',
          'DTEND;VALUE=DATE:20270213',
          `${attendee}i.`,
          ' makela@harbor.example',
        ],
        ['UID:b', 'DTSTART;VALUE=DATE:20270213', 'DTEND;VALUE=DATE:20270214', `${attendee}jb`, ' erg@harbor.example'],
      ),
    );

    expect(shifts).toMatchObject([
      span('2027-02-11T22:00', '2027-02-12T22:00'),
      span('2027-02-12T22:00', '2027-02-13T22:00'),
    ]);
    expect(shifts.map(({ name }) => memberNamed(name, MEMBERS))).toEqual([IDA, JON]);
  });
});

describe('reading a calendar', () => {
  it.each([
    ['no time zone, using the schedule’s time zone', '', '07:00'],
    ['an IANA time zone', ';TZID=Asia/Tokyo', '00:00'],
    ['a Windows time zone name', ';TZID=Eastern Standard Time', '14:00'],
  ])('reads a time with %s', (_, zone, utc) => {
    expect(read(calendar(hours('20270301', zone)))[0]?.from).toBe(time(`2027-03-01T${utc}`));
  });

  it('leaves no hour uncovered when the clocks go back', () => {
    const shifts = read(calendar(['DTSTART:20271018T090000', 'DTEND:20271025T090000', 'RRULE:FREQ=WEEKLY;COUNT=3']));

    expect([shifts[1]?.until, shifts[2]?.from]).toEqual([time('2027-11-01T07:00'), time('2027-11-01T07:00')]);
  });

  it('applies the excluded, moved and canceled dates of a recurring event', () => {
    const shifts = read(
      calendar(
        [...SHIFT, 'RRULE:FREQ=DAILY;COUNT=4', 'EXDATE:20270302T090000'],
        ['UID:a', 'RECURRENCE-ID:20270303T090000', 'SUMMARY:Jon', ...hours('20270310')],
        ['UID:a', 'RECURRENCE-ID:20270304T090000', 'STATUS:CANCELLED', ...hours('20270304')],
      ),
    );

    expect(shifts).toMatchObject([
      { name: 'Ida', from: time('2027-03-01T07:00') },
      { name: 'Jon', from: time('2027-03-10T07:00') },
    ]);
  });

  it('keeps events that share a UID, unless one revises the other', () => {
    const other = ['UID:a', ...hours('20270302')];

    expect(read(calendar(SHIFT, other))).toHaveLength(2);
    expect(read(calendar(SHIFT, [...other, 'SEQUENCE:1']))).toMatchObject([{ from: time('2027-03-02T07:00') }]);
  });

  it('ignores attendees who declined and attendees listed in an alarm', () => {
    const alarm = ['BEGIN:VALARM', 'ATTENDEE:mailto:a@harbor.example', 'END:VALARM'];

    expect(read(calendar([...SHIFT, 'ATTENDEE;PARTSTAT=DECLINED:mailto:b@harbor.example', ...alarm]))).toMatchObject([
      { name: 'Ida' },
    ]);
  });

  it('reads a file with a byte order mark, trailing spaces and blank lines', () => {
    const text = calendar([...SHIFT, 'ATTENDEE:mailto:jberg@har', ' bor.example']);

    expect(read(`\uFEFF${text.replaceAll('\r\n', ' \n\n')}`)).toEqual(read(text));
  });

  it.each([
    ['isn’t a calendar', 'Name,From,Until'],
    ['Save it with the encoding UTF-8', Buffer.from(calendar([...SHIFT, 'SUMMARY:Jörg']), 'latin1').toString()],
    ['Save it with the encoding UTF-8', Buffer.from(calendar(SHIFT), 'utf16le').toString()],
    ['is incomplete', calendar(SHIFT).slice(0, -20)],
    ['is larger than 400 KB', calendar([...SHIFT, 'SUMMARY:'.padEnd(400_001, 'a')])],
    ['names the unknown time zone “Moon/Tycho”', calendar(hours('20270301', ';TZID=Moon/Tycho'))],
    ['has an invalid date: “DTSTART:20270230T090000”', calendar(hours('20270230'))],
    ['“Ida” needs an end after its start', calendar(SHIFT.slice(0, -1))],
    ['needs one start and one end', calendar(['SUMMARY:Ida'])],
    ['“Ida” has a repeat rule that Baton can’t read', calendar([...SHIFT, 'RRULE:FREQ=OFTEN'])],
    ['repeats in a way', calendar([...SHIFT, 'EXRULE:FREQ=WEEKLY'])],
    ['has an invalid date: “RDATE:20270230T090000”', calendar([...SHIFT, 'RDATE:20270305T090000,20270230T090000'])],
    ['has an invalid date: “RDATE:20270305T090000/PT”', calendar([...SHIFT, 'RDATE:20270305T090000/PT'])],
    ['names the unknown time zone “Mars/Gale”', calendar([...SHIFT, 'RDATE;TZID=Mars/Gale:20270305T090000'])],
    ['repeats too often', calendar([...SHIFT, `RDATE:${Array(10_001).fill('20270305T090000')}`])],
    [
      'has more than 1,000 shifts in a month',
      calendar(
        ...['Ida', 'Jon'].map((name) => [`SUMMARY:${name}`, ...hours('20270201'), 'RRULE:FREQ=HOURLY;COUNT=600']),
      ),
    ],
    ['has no shifts in the next 12 months', calendar(hours('20260301'))],
  ])('refuses an invalid file with a message containing "%s"', (problem, text) => {
    expect(() => read(text)).toThrow(problem);
  });
});

describe('an exception', () => {
  const exception = ['UID:a', 'RECURRENCE-ID:20270308T090000', 'SUMMARY:Jon', ...hours('20270309')];

  it.each(['RRULE:FREQ=WEEKLY', 'RRULE:FREQ=WEEKLY;UNTIL=20270401T000000Z', 'RDATE:20270308T090000,20270315T090000'])(
    'is one shift if it repeats the line %s of its series',
    (line) => {
      const shifts = read(calendar([...SHIFT, line], [...exception, line]));

      expect(shifts.filter(({ name }) => name === 'Jon')).toMatchObject([{ from: time('2027-03-09T07:00') }]);
      expect(read(calendar([...exception, line]))).toHaveLength(1);
    },
  );

  it('takes its name from a series that is over', () => {
    const series = ['UID:a', 'SUMMARY:Ida', ...hours('20260302'), 'RRULE:FREQ=DAILY;COUNT=2'];

    expect(read(calendar(series, ['UID:a', 'RECURRENCE-ID:20260303T090000', ...hours('20270309')]))).toMatchObject([
      { name: 'Ida' },
    ]);
  });
});

describe('a series', () => {
  const many = (length: number, rule: string) =>
    Array.from({ length }, (_, n) => [`UID:${n}`, ...hours('20210104'), rule]);

  it.each([
    'RRULE:FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR;COUNT=500',
    'RRULE:FREQ=DAILY;BYDAY=MO,TU,WE,TH,FR;COUNT=500',
    'RRULE:FREQ=DAILY;INTERVAL=2;COUNT=300',
    'RRULE:FREQ=MONTHLY;BYDAY=1MO;COUNT=24',
    'RRULE:FREQ=MONTHLY;BYSETPOS=-1;BYDAY=MO,TU;COUNT=24',
    'RRULE:FREQ=YEARLY;BYMONTH=1;BYMONTHDAY=4;COUNT=2',
    'RDATE:20210105T090000,20220105T090000',
  ])('counts toward no limit once it is over: %s', (rule) => {
    expect(read(calendar(SHIFT, ...many(4_000, rule)))).toHaveLength(1);
  });

  it.each([
    ['20260101', 'WEEKLY;INTERVAL=4;BYDAY=MO,TH;COUNT=30', '2027-02-22'],
    ['20260105', 'DAILY;INTERVAL=2;BYDAY=MO;COUNT=30', '2027-02-15'],
    ['20250131', 'MONTHLY;BYMONTHDAY=31;COUNT=16', '2027-03-31'],
    ['20250303', 'MONTHLY;BYMONTH=3;BYDAY=1MO;COUNT=3', '2027-03-01'],
  ])('from %s with FREQ=%s keeps its last shift on %s', (start, rule, last) => {
    const shifts = read(calendar([...hours(start), `RRULE:FREQ=${rule}`]));

    expect(new Date(shifts.at(-1)?.from ?? 0).toISOString()).toContain(last);
  });

  it('is read beside a hundred yearly events', () => {
    expect(read(calendar(SHIFT, ...many(100, 'RRULE:FREQ=YEARLY;BYMONTH=1;BYMONTHDAY=4')))).toHaveLength(2);
  });
});

describe('Outlook’s time zones', () => {
  it.each(['tzone://Microsoft/Custom', '"tzone://Microsoft/Custom"', 'Customized Time Zone 1', '(no TZ description)'])(
    'reads %s only if the file defines it',
    (written) => {
      const name = written.replaceAll('"', '');
      const text = calendar(hours('20270301', `;TZID=${written}`));
      const offset = 'BEGIN:STANDARD\nDTSTART:16010101T000000\nTZOFFSETFROM:+0900\nTZOFFSETTO:+0900\nEND:STANDARD';
      const defined = text.replace('BEGIN:VEVENT', `BEGIN:VTIMEZONE\nTZID:${name}\n${offset}\nEND:VTIMEZONE\n$&`);

      expect(() => read(text)).toThrow(`names the unknown time zone “${name}”`);
      expect(read(defined)).toMatchObject([{ from: time('2027-03-01T00:00') }]);
    },
  );

  it('needs no definition of UTC', () => {
    expect(read(calendar(hours('20270301', ';TZID=tzone://Microsoft/Utc')))[0]?.from).toBe(time('2027-03-01T09:00'));
  });
});

describe('added dates', () => {
  const FIRST = span('2027-03-01T07:00', '2027-03-01T15:00');
  const FIFTH = span('2027-03-05T07:00', '2027-03-05T15:00');
  const SUMMER = span('2027-04-01T06:00', '2027-04-01T14:00');

  it.each([
    ['a list across a clock change', ['RDATE:20270305T090000,20270401T090000'], [FIRST, FIFTH, SUMMER]],
    [
      'other time zones',
      ['RDATE:20270305T070000Z', 'RDATE;TZID=Europe/Berlin:20270401T080000'],
      [FIRST, FIFTH, SUMMER],
    ],
    ['a day without a time', ['RDATE;VALUE=DATE:20270305'], [FIRST, FIFTH]],
    [
      'periods',
      ['RDATE;VALUE=PERIOD:20270305T070000Z/PT2H,20270306T090000/20270307T090000'],
      [FIRST, span('2027-03-05T07:00', '2027-03-05T09:00'), span('2027-03-06T07:00', '2027-03-07T07:00')],
    ],
    ['excluded dates', ['RDATE:20270305T090000,20270401T090000', 'EXDATE:20270301T070000Z,20270305'], [SUMMER]],
    [
      'a date that the rule has too',
      ['RRULE:FREQ=DAILY;INTERVAL=4;COUNT=2', 'RDATE:20270305T090000,20270401T090000'],
      [FIRST, FIFTH, SUMMER],
    ],
    ['dates outside the year', ['RDATE:20200305T090000,20300305T090000'], [FIRST]],
  ])('reads %s', (_kind, lines, shifts) => {
    expect(read(calendar([...SHIFT, ...lines]))).toMatchObject(shifts);
  });

  it('reads all-day dates for an event that began in the past', () => {
    const days = ['DTSTART;VALUE=DATE:20260105', 'DTEND;VALUE=DATE:20260107', 'RDATE;VALUE=DATE:20270327'];

    expect(read(calendar(days))).toMatchObject([span('2027-03-26T22:00', '2027-03-28T21:00')]);
  });

  it('reads a Windows time zone', () => {
    const zone = ';TZID=FLE Standard Time';

    expect(read(calendar([...hours('20270301', zone), `RDATE${zone}:20270401T090000`]))).toMatchObject([FIRST, SUMMER]);
  });

  it('lets an exception replace an added date', () => {
    const exception = ['UID:a', 'RECURRENCE-ID:20270305T090000', 'SUMMARY:Jon'];

    expect(read(calendar([...SHIFT, 'RDATE:20270305T090000'], exception))).toEqual([
      { ...FIRST, name: 'Ida' },
      { ...FIFTH, name: 'Jon' },
    ]);
  });

  it('counts added dates toward the file’s limit, once per guest', () => {
    const guests = Array.from({ length: 50 }, (_, n) => `ATTENDEE:mailto:p${n}@harbor.example`);
    const dates = Array.from({ length: 700 }, (_, n) => `${2028 + n}0305T090000`);

    expect(() => read(calendar([...SHIFT, ...guests, `RDATE:${dates}`]))).toThrow('has too many repeating events');
  });
});

describe('matching a name', () => {
  it.each([
    ['On call: MAKELA, Ida', IDA],
    ['kim.berg@elsewhere.example', KIM],
    ['Berg', undefined],
    ['Jon Berg for Kim Berg', undefined],
  ])('resolves “%s” to %s', (name, member) => {
    expect(memberNamed(name, MEMBERS)).toBe(member);
  });
});
