import { describe, expect, it } from 'vitest';
import type { CommandOf, ScheduleRefusal } from '../../../../src/assignments/core/on-call/command';
import { LIMITS } from '../../../../src/assignments/core/on-call/limits';
import { daysFrom } from '../../../../src/assignments/core/on-call/spans';
import { type AccountId, toAccountId } from '../../../../src/base/shared/brand';
import { NEVER } from '../../../../src/base/time/instant';
import { GivenSchedule, IDA, JON, KIM, LEAD, LEO, layer, span, time } from './given-schedule';

describe('saving a rotation', () => {
  it('passes the turn to the next in line when the person on call is removed', () => {
    const given = new GivenSchedule();
    given.save([layer({ people: [KIM, JON] })]);

    expect(given.onCall('2027-02-03', '2027-02-08')).toEqual([JON, KIM]);
  });

  it('gives the current turn to the person named as current', () => {
    const given = new GivenSchedule();
    given.save([layer({ current: KIM })]);

    expect(given.onCall('2027-02-03', '2027-02-08')).toEqual([KIM, IDA]);
  });

  it('refuses a draft based on an older revision', () => {
    expect(new GivenSchedule().save([], {}, 0)).toBe('changed-meanwhile');
  });

  it('notifies only the people whose shifts change', () => {
    const given = new GivenSchedule();
    given.save([layer({ people: [IDA, LEO, KIM] })]);

    expect(given.notices.map(({ to }) => to)).toEqual([JON, LEO]);
  });
});

describe('an override', () => {
  it('notifies both people, even if it is months away', () => {
    const given = new GivenSchedule();
    given.override(LEO, '2027-06-08', '2027-06-09');

    const changes = [{ ...span('2027-06-08', '2027-06-09'), person: LEO }];
    expect(given.notices).toMatchObject([
      { to: IDA, changes },
      { to: LEO, changes },
    ]);
  });

  it('may be adjacent to another override, but may not overlap it', () => {
    const given = new GivenSchedule();
    given.override(LEO, '2027-02-04', '2027-02-05');

    expect(given.override(KIM, '2027-02-04T23:59', '2027-02-06')).toBe('override-overlaps');
    expect(given.override(KIM, '2027-02-05', '2027-02-06')).toBeUndefined();
  });

  it('is refused for a person who is away', () => {
    const given = new GivenSchedule();
    given.absences.set(LEO, [span('2027-02-04T12:00', '2027-02-09')]);

    expect(given.override(LEO, '2027-02-04', '2027-02-05')).toBe('not-available');
  });

  it('is refused once the maximum number of overrides is reached', () => {
    const given = new GivenSchedule([]);
    const refusals = Array.from({ length: LIMITS.overrides + 1 }, (_, day) =>
      given.run({ type: 'override', by: LEAD, shift: { ...daysFrom(daysFrom(given.now, day).until, 1), person: LEO } }),
    );

    expect(refusals.slice(-2)).toEqual([undefined, 'too-many-overrides']);
  });
});

describe('a swap', () => {
  const THURSDAY = span('2027-02-04', '2027-02-05');
  const NEXT_TUESDAY = span('2027-02-09', '2027-02-10');
  const request = { type: 'request-swap', by: IDA, to: JON, span: THURSDAY } as const;
  /** The swap request is event 2, because saving the rotation is event 1. */
  const ID = 2;

  function requested(more: Partial<CommandOf<'request-swap'>> = {}): GivenSchedule {
    const given = new GivenSchedule();
    given.run({ ...request, ...more });
    return given;
  }
  const accept = (given: GivenSchedule, by: AccountId = JON, id = ID): ScheduleRefusal | undefined =>
    given.run({ type: 'answer-swap', id, by, answer: 'accepted' });

  it('exchanges both shifts when accepted, and restores both when undone', () => {
    const given = requested({ inReturn: NEXT_TUESDAY });
    expect(given.onCall('2027-02-04', '2027-02-09')).toEqual([IDA, JON]);

    accept(given);
    expect(given.onCall('2027-02-04', '2027-02-09')).toEqual([JON, IDA]);

    given.run({ type: 'remove-override', by: LEAD, id: ID });
    expect(given.onCall('2027-02-04', '2027-02-09')).toEqual([IDA, JON]);
    expect(accept(given)).toBe('swap-undone');
  });

  it('survives an import that includes its overrides, and is undone by one that doesn’t', () => {
    const given = requested({ inReturn: NEXT_TUESDAY });
    accept(given);
    const overrides = given.state.overrides.map(({ id: _, ...override }) => override);

    given.run({ type: 'import-overrides', by: LEAD, overrides });
    expect([given.notices, accept(given)]).toEqual([[], 'swap-accepted']);

    given.run({
      type: 'import-overrides',
      by: LEAD,
      overrides: [{ ...span('2027-02-20', '2027-02-21'), person: LEO }],
    });
    expect(given.onCall('2027-02-04', '2027-02-09', '2027-02-20')).toEqual([IDA, JON, LEO]);
    expect(given.notices.map(({ to }) => to)).toEqual([IDA, JON, KIM, LEO]);
    expect(accept(given)).toBe('swap-undone');
  });

  it('leaves other people’s shifts unchanged', () => {
    const given = requested({ to: LEO, span: span('2027-02-07', '2027-02-09') });
    accept(given, LEO);

    expect(given.onCall('2027-02-07', '2027-02-08')).toEqual([LEO, JON]);
  });

  it.each([
    ['swap-with-self', { to: IDA }],
    ['not-your-shift', { span: NEXT_TUESDAY }],
    ['not-their-shift', { to: KIM, inReturn: NEXT_TUESDAY }],
    ['swap-overlaps', {}],
  ])('is refused with the reason "%s"', (refusal, more) => {
    expect(requested().run({ ...request, ...more })).toBe(refusal);
  });

  it.each([IDA, LEAD])('cannot be accepted by %s, who was not asked', (by) => {
    expect(accept(requested(), by)).toBe('swap-not-yours');
  });

  it('goes to the first person who accepts, if several were asked', () => {
    const given = requested();
    given.run({ ...request, to: KIM });

    expect([accept(given, KIM, ID + 1), accept(given)]).toEqual([undefined, 'swap-outdated']);
  });

  it('becomes outdated when an override overlaps its shift, but not when the override is for another shift', () => {
    const [touched, untouched] = [requested(), requested()];
    touched.override(LEO, '2027-02-04T18:00', '2027-02-06');
    untouched.override(LEO, '2027-02-05', '2027-02-06');

    expect([accept(touched), accept(untouched)]).toEqual(['swap-outdated', undefined]);
  });

  it('cannot be accepted after its shift has ended, even if no review has run yet', () => {
    const given = requested();
    given.now = THURSDAY.until;

    expect(accept(given)).toBe('swap-expired');
  });

  it('ends when the person asked leaves the pool', () => {
    const given = requested();
    given.members.delete(JON);
    expect(accept(given)).toBe('swap-not-available');

    given.review('2027-02-03');
    expect(accept(given)).toBe('swap-outdated');
  });
});

describe('a review', () => {
  it('announces each shift once, and is due again at the hand-over', () => {
    const given = new GivenSchedule();

    expect(given.review('2027-02-03')).toEqual(['ida: shift-started']);
    expect(given.review('2027-02-07T23:30')).toEqual([]);
    expect(given.state.reviewAt).toBe(time('2027-02-08'));
    expect(given.review('2027-02-08')).toEqual(['jon: shift-started']);
  });

  it('announces the shift to the backup if the person on call is away, and reports no gap', () => {
    const given = new GivenSchedule([layer(), layer({ people: [LEO] })]);
    given.absences.set(IDA, [span('2027-02-03', '2027-02-05')]);

    expect(given.review('2027-02-03')).toEqual(['leo: shift-started']);
  });

  it('reports a gap a week ahead, and again only if it grows', () => {
    const given = new GivenSchedule();
    given.absences.set(JON, [span('2027-02-10T12:00', '2027-02-11')]);

    expect(given.review('2027-02-03')).toEqual(['ida: shift-started']);
    expect(given.review('2027-02-04')).toEqual(['lead: gap']);
    expect(given.review('2027-02-05')).toEqual([]);
    given.absences.set(JON, [span('2027-02-10T12:00', '2027-02-12')]);
    expect(given.review('2027-02-06')).toEqual(['lead: gap']);
  });

  it('reports the end of imported shifts once', () => {
    const given = new GivenSchedule([]);
    given.run({ type: 'import', by: LEAD, shifts: [{ ...span('2027-02-05', '2027-02-06'), person: LEO }] });

    expect([given.review('2027-02-03'), given.review('2027-02-20')]).toEqual([['lead: gap'], []]);
  });

  it('does not report intentionally uncovered hours as a gap', () => {
    expect(new GivenSchedule([layer({ handOver: '09:00', end: '17:00' })]).review('2027-02-03')).toEqual([]);
  });

  it('keeps every notice from an import that affects 150 members', () => {
    const given = new GivenSchedule();
    const shifts = Array.from({ length: 150 }, (_, hour) => {
      const from = time('2027-02-09') + hour * 3_600_000;
      return { from, until: from + 3_600_000, person: toAccountId(`member-${hour}`) };
    });
    for (const { person } of shifts) given.members.add(person);
    given.run({ type: 'import', by: LEAD, shifts });
    given.review('2027-02-03');

    expect(given.state.notices.filter(({ to }) => to.startsWith('member-'))).toHaveLength(150);
  });

  it('is never due for an empty schedule', () => {
    const given = new GivenSchedule([]);
    given.review('2027-02-03');

    expect(given.state.reviewAt).toBe(NEVER);
  });
});

describe('a swap in a schedule with backups', () => {
  const EVENING = span('2027-02-03T18:00', '2027-02-04');

  it.each([
    ['makes the person on call the backup of their backup, and tells them', IDA, JON, [JON, IDA, KIM], [IDA]],
    ['makes the person on call the second backup in its place', IDA, KIM, [KIM, JON, IDA], [IDA]],
    ['frees the person on call if a colleague without a shift covers', IDA, LEO, [LEO, JON, KIM], []],
    ['never puts a backup on call who gives their shift to the person on call', JON, IDA, [IDA, KIM], []],
  ])('%s', (_, by, to, people, told) => {
    const given = new GivenSchedule([IDA, JON, KIM].map((id) => layer({ people: [id] })));
    given.run({ type: 'request-swap', by, to, span: EVENING });
    given.run({ type: 'answer-swap', id: given.sequence, by: to, answer: 'accepted' });

    expect(given.onCall('2027-02-03T20:00', '2027-02-04')).toEqual([people.join(), [IDA, JON, KIM].join()]);
    expect(given.notices).toMatchObject(
      told.map((person) => ({ to: person, changes: [{ ...EVENING, person, isBackup: true }] })),
    );
  });
});
