import { beforeEach, describe, expect, it } from 'vitest';
import { officeHoursIn } from '../../../src/base/time/office-hours';
import { localHour } from '../../support/local-time';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, type PersonName, step } from '../../support/story';
import { ADAS_DEADLINE, openThreeZones, ZONES, type ZonesStory } from '../../support/three-zones';

/** Ada lives in Los Angeles, Ben and Dev in Tokyo, and Cleo in Berlin. Times are like `Fri 16 09`: October 16, 9 AM. */

let story: ZonesStory;
beforeEach(async () => {
  story = await openThreeZones();
});

const ALLOWS_CHANGES = { allow: { requestChanges: true, abstain: false } };
const deadlineWith = (changes: object) => ({ deadline: { ...ADAS_DEADLINE, ...changes } });

/** By default on Tuesday at 10 AM, which is Wednesday at 2 AM in Tokyo. */
async function ask(approvers: readonly PersonName[], more = {}, terms = {}, time = 'Oct 13 10:00'): Promise<void> {
  await story.define('Budget', [step(approvers, { deadline: ADAS_DEADLINE, ...more })], { terms });
  await story.until(time, 'ada');
  await story.start('Budget');
}

describe('an approver’s reminders', () => {
  it('come in each reader’s working hours, in Slack and by email, and say what is true by then', async () => {
    await ask(['ben', 'cleo', 'dev']);
    await story.until('Oct 23 12:00', 'ada');

    const inTokyo = ['Wed 14 02', 'Fri 16 09', 'Mon 19 09', 'Tue 20 09', 'Wed 21 09', 'Thu 22 09'];
    expect(story.hoursOf('ben')).toEqual(inTokyo);
    expect(story.hoursOf('dev')).toEqual(inTokyo);
    expect(story.hoursOf('cleo')).toEqual(['Tue 13 19', ...inTokyo.slice(1)]);
    expect(story.hoursOf('ada')).toEqual(['Thu 22 09']);

    // This reminder was planned an hour before the deadline.
    const [, first] = story.messages('ben');
    for (const text of [JSON.stringify(first?.history[0]), story.mailsTo('dev')[1]?.text]) {
      expect(text).toContain('Overdue since');
      expect(text).not.toContain('Please decide by');
    }
  });

  it('say in the notification history until when they are held', async () => {
    await ask(['ben']);
    await story.until('Oct 16 04:00', 'ben');

    const { rows } = accepted(await story.admin('notifications/search', { person: PEOPLE.ben.accountId }));

    expect(rows.map(({ kind, heldUntil }) => [kind, heldUntil])).toEqual([
      ['reminder', Date.parse('2026-10-16T09:00+09:00')],
      ['request', undefined],
    ]);
  });

  it('wait in a direct request too', async () => {
    await story.until('Oct 13 10:00', 'ada');
    await story.askDirectly('ben', '2026-10-15');
    await story.until('Oct 20 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Fri 16 09', 'Mon 19 09', 'Tue 20 09']);
  });

  it('follow the definition’s hours and holidays, and the reader’s change of clocks', async () => {
    const hours = [1, 2, 3, 4, 5].map((day) => ({ day, from: '10:00', to: '14:00' }));
    const calendar = { timeZone: ZONES.ada, hours, holidays: ['2026-10-26'] };
    await ask(['cleo'], {}, { calendar }, 'Oct 21 12:00');
    await story.until('Oct 27 12:00', 'cleo');

    expect(story.hoursOf('cleo')).toEqual(['Wed 21 21', 'Tue 27 10']);
  });

  it('follow the zone in the reader’s settings rather than their profile', async () => {
    accepted(await story.admin('mechanism/save', { usual: 'slack', allowed: ['slack', 'email'] }));
    accepted(await story.own('own-mechanism/save', 'ben', { mechanism: 'email', timeZone: ZONES.cleo }));
    await ask(['ben']);
    await story.until('Oct 16 12:00', 'cleo');

    expect(story.hoursOf('ben', ZONES.cleo)).toEqual(['Tue 13 19', 'Fri 16 09']);
  });

  it('follow the reader’s quiet hours instead, if they have any', async () => {
    accepted(await story.own('quiet-hours/save', 'ben', { from: '22:00', to: '06:00', timeZone: ZONES.ben }));
    await ask(['ben']);
    await story.until('Oct 17 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 06', 'Fri 16 06', 'Sat 17 06']);
  });

  it('follow the deadline’s zone for an external approver, whose own is unknown', async () => {
    await ask([], { asks: { type: 'external', emails: ['eve@partner.example'] } });
    await story.until('Oct 16 12:00', 'ada');

    const hours = story.sandbox.mail.all().map(({ at }) => localHour(at, ZONES.ada));
    expect(hours).toEqual(['Tue 13 10', 'Thu 15 09', 'Fri 16 09']);
  });

  it('follow a delegate’s own zone', async () => {
    const delegation = {
      from: story.sandbox.clock.now(),
      until: Date.UTC(2026, 10, 1),
      definitions: 'all',
      to: [PEOPLE.ben.accountId],
    };
    accepted(await story.own('delegations/save', 'cleo', delegation));
    await ask(['cleo']);
    await story.until('Oct 16 12:00', 'ben');

    expect(story.hoursOf('ben').slice(-2)).toEqual(['Wed 14 02', 'Fri 16 09']);
  });

  it('become one if several have waited', async () => {
    // Friday at 9:00, 11:00, and 13:00 in Los Angeles.
    await ask(['ben', 'dev'], deadlineWith({ dueInMinutes: 7_200, remindBeforeMinutes: [2_940, 2_820, 2_700] }));
    await story.until('Oct 19 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Mon 19 09']);
    expect(story.hoursOf('dev')).toEqual(['Wed 14 02', 'Mon 19 09']);
  });

  it('form one list, even if they began to wait on different days', async () => {
    // In Tokyo, the first two become overdue on Friday at 6 PM, and the others on Monday at 8 AM.
    const [inBerlin, inSydney] = [
      [ZONES.cleo, 120],
      ['Australia/Sydney', 60],
    ] as const;
    await story.until('Oct 16 09:00', 'cleo');
    for (const [index, [timeZone, dueInMinutes]] of [inBerlin, inBerlin, inSydney, inSydney].entries()) {
      const deadline = { dueInMinutes, remindBeforeMinutes: [], onExpiry: 'wait' };
      await story.define(`Budget ${index}`, [step(['ben'], { deadline })], {
        terms: { calendar: officeHoursIn(timeZone) },
      });
      await story.start(`Budget ${index}`);
    }
    await story.until('Oct 19 12:00', 'ben');

    expect(story.hoursOf('ben').filter((hour) => !hour.startsWith('Fri 16 16'))).toEqual(['Mon 19 09']);
    expect(story.headlines('ben').at(-1)).toContain('4 approvals still need your decision');
  });

  it.each<[string, (story: ZonesStory) => Promise<unknown>]>([
    ['decides', ({ decide }) => decide('ben', 'approve')],
    ['asks a question', ({ act }) => act('ben', { type: 'ask', step: 0, comment: 'Which year?' })],
  ])('are dropped if their reader %s first', async (_, respond) => {
    await ask(['ben', 'cleo']);
    await story.until('Oct 16 07:00', 'ben');
    expect(await respond(story)).toMatchObject({ ok: true });
    await story.until('Oct 16 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02']);
  });

  it('still come if a colleague decides meanwhile, and undoes that', async () => {
    await ask(['ben', 'cleo'], { quorum: { type: 'any' } }, { undoMinutes: 10 });
    await story.until('Oct 16 04:00', 'ben');
    accepted(await story.decide('cleo', 'approve'));
    await story.settle(2);
    accepted(await story.withdraw('cleo'));
    await story.until('Oct 16 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Fri 16 09']);
  });

  it('wait for the next working day if an outage lasts until the evening', async () => {
    await ask(['ben']);
    await story.until('Oct 16 08:00', 'ben');
    story.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 100_000 }]);
    await story.hours(11);
    story.sandbox.faults.clear();
    await story.until('Oct 19 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Mon 19 09']);
  });
});

describe('at night', () => {
  it('Remind arrives at once, and takes the place of the reminder that waits', async () => {
    await ask(['ben']);
    await story.until('Oct 16 04:00', 'ben');
    accepted(await story.act('ada', { type: 'remind', step: 0 }));
    await story.until('Oct 16 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Fri 16 04']);
  });

  it.each<[string, object, object, readonly string[]]>([
    ['a deadline that counts all hours', { dueInMinutes: 180, inWorkingDays: false }, {}, ['Wed 14 04']],
    ['a step that would expire first', { dueInMinutes: 1_440, onExpiry: 'expire' }, {}, ['Thu 15 01']],
    [
      'no deadline that counts working hours',
      { dueInMinutes: 180, inWorkingDays: false },
      { calendar: officeHoursIn(ZONES.ada) },
      ['Wed 14 09', 'Thu 15 09'],
    ],
  ])('a reminder arrives before %s', async (_, deadline, terms, expected) => {
    await ask(['ben'], deadlineWith(deadline), terms);
    await story.until('Oct 15 12:00', 'ben');

    expect(story.hoursOf('ben').slice(1, 1 + expected.length)).toEqual(expected);
  });

  it('an escalation’s request and the outcome arrive at once', async () => {
    await ask(['cleo'], deadlineWith({ escalate: [{ afterMinutes: 60, to: PEOPLE.ben.accountId }] }));
    await story.until('Oct 14 15:00', 'ben');
    accepted(await story.decide('ben', 'approve'));
    await story.settle();

    expect([story.hoursOf('ben'), story.hoursOf('ada')]).toEqual([['Wed 14 03'], ['Tue 13 23']]);
  });
});

describe('a step whose silence approves', () => {
  it('reminds on Friday afternoon before a deadline on Monday morning, and still makes its last call', async () => {
    const deadline = { ...ADAS_DEADLINE, timeZone: ZONES.cleo, onExpiry: 'approve' };
    await ask(['cleo'], { deadline }, {}, 'Oct 14 09:00');
    await story.until('Oct 19 09:30', 'cleo');

    expect(story.hoursOf('cleo')).toEqual(['Wed 14 18', 'Fri 16 16', 'Mon 19 08']);
    expect((await story.approval()).state).toBe('approved');
  });

  it('approves on time although a reminder waited, and makes its last call at night', async () => {
    await ask(['ben'], deadlineWith({ onExpiry: 'approve', remindBeforeMinutes: [1_440, 60] }));
    await story.until('Oct 15 10:30', 'ada');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Thu 15 09', 'Fri 16 01']);
    expect((await story.approval()).state).toBe('approved');
  });

  it('tells of an extended deadline at once', async () => {
    await ask(['ben'], deadlineWith({ onExpiry: 'approve' }));
    await story.until('Oct 15 08:00', 'ada');
    story.sandbox.clock.advance(3 * 3_600_000);
    await story.settle(10);

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Fri 16 03']);
    expect((await story.approval()).state).toBe('pending');
  });
});

describe('the people whom a step waits for', () => {
  it.each([
    ['the default deadline', ADAS_DEADLINE],
    ['no deadline', undefined],
  ])('are reminded of requested changes on their working days, with %s', async (_, deadline) => {
    await ask(['ben'], { ...ALLOWS_CHANGES, deadline });
    await story.until('Oct 13 15:00', 'ada');
    accepted(await story.decide('ben', 'request-changes', 'Add the totals.'));
    await story.until('Oct 22 12:00', 'ada');

    expect(story.hoursOf('ada')).toEqual(
      ['13', '14', '15', '16', '19', '20'].map((day) => expect.stringContaining(`${day} 15`)),
    );
  });

  it('get one reminder of requested changes if several have waited', async () => {
    const deadline = { ...ADAS_DEADLINE, dueInMinutes: 7_200, remindBeforeMinutes: [2_940, 2_820, 2_700] };
    await story.define('Budget', [step(['cleo'], { ...ALLOWS_CHANGES, deadline })]);
    await story.until('Oct 13 10:00', 'ada');
    await story.start('Budget', { by: 'ben' });
    accepted(await story.decide('cleo', 'request-changes', 'Add the totals.'));
    await story.until('Oct 19 12:00', 'ben');

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Mon 19 09']);
  });

  it('are reminded of a question in their own hours', async () => {
    await story.define('Budget', [step(['cleo'], { deadline: ADAS_DEADLINE })]);
    await story.until('Oct 13 10:00', 'ada');
    await story.start('Budget', { by: 'ben' });
    accepted(await story.act('cleo', { type: 'ask', step: 0, comment: 'Which year?' }));
    await story.until('Oct 23 12:00', 'ben');

    const mornings = ['Fri 16 09', 'Mon 19 09', 'Tue 20 09', 'Wed 21 09', 'Thu 22 09', 'Fri 23 09'];
    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', ...mornings]);
    expect(wordsOf(story.message('ben'))).toContain('overdue');
  });

  it('are reminded to close a vote in their own hours, and at once by hand', async () => {
    const vote = { options: [{ name: 'Spring' }, { name: 'Fall' }], moderator: PEOPLE.ben.accountId };
    await ask(['cleo'], { vote: { choice: 'single', tie: 'deadlock', ...vote } });
    accepted(await story.decide('cleo', 'vote', { options: [0] }));
    await story.until('Oct 16 20:00', 'ben');
    accepted(await story.act('ada', { type: 'remind', step: 0 }));

    expect(story.hoursOf('ben')).toEqual(['Wed 14 02', 'Fri 16 09', 'Fri 16 20']);
  });

  it('hear in their working hours that an approval is no longer valid', async () => {
    await ask(['ben'], {}, { validity: { days: 4 } });
    accepted(await story.decide('ben', 'approve'));
    await story.until('Oct 19 12:00', 'ada');

    expect(story.hoursOf('ada').at(-1)).toBe('Mon 19 09');
    expect(story.headlines('ada').at(-1)).toMatch(/no longer valid/i);
  });
});
