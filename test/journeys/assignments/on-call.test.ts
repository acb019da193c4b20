import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { accountId } from '../../../sandbox/world/world';
import type { Answer, ScheduleView, UserApi } from '../../../src/app/contract';
import { USER_GROUP_PROBLEMS } from '../../../src/assignments/on-call/notify/refusals';
import { type Checkout, openCheckout } from '../../support/checkout';
import { confirming } from '../../support/confirming';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, storyOf, TEAM } from '../../support/story';

const [BEN, CLEO, TOM] = [accountId('ben'), accountId('cleo'), accountId('tom')];
/** The story begins on Monday, October 12, at 10:00. Ben has that day, and Cleo the next. */
const DAILY = { people: [BEN, CLEO], start: '2026-10-12', handOver: '09:00', unit: 'day' };
const EVENING = { from: '2026-10-12T18:00', until: '2026-10-12T23:00' };

let story: Checkout;
let poolId: string;

beforeEach(async () => {
  story = await openCheckout();
  const pool = { name: 'Platform', lead: accountId('lena'), people: [BEN, CLEO, TOM].map((id) => ({ id })) };
  poolId = accepted(await story.call('ada', 'pools/save', { pool })).id;
  accepted(await save([DAILY]));
});
afterEach(() => story.sandbox.close());

async function call(
  by: string,
  name: Exclude<keyof UserApi & `schedule/${string}`, 'schedule/preview-import'>,
  input: object = {},
): Promise<Answer<ScheduleView>> {
  const answer = await story.call(by, name, { poolId, ...input });
  await story.sandbox.drain();
  return answer;
}

const save = (layers: readonly object[], timeZone = 'UTC'): Promise<Answer<ScheduleView>> =>
  call('lena', 'schedule/save', { rotation: { timeZone, layers } });
const view = async (by = 'lena'): Promise<ScheduleView> => accepted(await call(by, 'schedule/get'));
const askCleo = async (): Promise<number | undefined> =>
  accepted(await call('ben', 'schedule/request-swap', { ...EVENING, person: CLEO, requestId: 'once' })).swaps[0]?.id;
const hasButtons = (): boolean => JSON.stringify(story.message('cleo').blocks).includes('accept-swap');
const refusal = (text: string): object => ({ ok: false, error: expect.stringContaining(text) });

describe('a member', () => {
  const NOW = { ...EVENING, from: '2026-10-12T10:00' };
  const take = async (by: string) => accepted(await call(by, 'schedule/override', { ...NOW, person: accountId(by) }));

  it('puts themselves on call, which tells the person relieved, and takes that back', async () => {
    await story.settle(5);
    const { now, overrides } = await take('cleo');
    await story.settle(1);
    expect([now.person, story.headlines('ben').at(-1)]).toEqual([CLEO, 'On-call change: Platform']);

    const removal = { id: overrides[0]?.id, requestId: 'once' };
    accepted(await call('cleo', 'schedule/remove-override', removal));
    expect(accepted(await call('cleo', 'schedule/remove-override', removal)).now.person).toBe(BEN);
    await story.settle(1);
    expect(story.headlines('ben').at(-1)).toBe('You’re on call: Platform');
  });

  it('who gives back a regular daily shift doesn’t leave its holder unaware', async () => {
    accepted(await save([{ ...DAILY, people: [BEN], end: '23:00' }]));
    await story.hours(48);
    const today = { from: '2026-10-14T10:00', until: '2026-10-14T23:00', person: CLEO };
    const { overrides } = accepted(await call('cleo', 'schedule/override', today));
    await story.settle(5);

    accepted(await call('cleo', 'schedule/remove-override', { id: overrides[0]?.id }));
    await story.settle(1);

    expect(story.headlines('ben').slice(-2)).toEqual(['On-call change: Platform', 'You’re on call: Platform']);
  });

  it('relieves a colleague who is on call by an override, but only once', async () => {
    await take('tom');

    expect((await take('cleo')).now.person).toBe(CLEO);
    expect(await call('cleo', 'schedule/override', { ...NOW, person: CLEO })).toMatchObject(
      refusal('Another override'),
    );
  });

  it('can’t put a colleague on call, remove their override, or undo a swap', async () => {
    const swap = await askCleo();
    accepted(await call('cleo', 'schedule/answer-swap', { id: swap, answer: 'accepted' }));
    const toms = (await take('tom')).overrides.find(({ person }) => person === TOM)?.id;

    expect(await call('cleo', 'schedule/override', { ...NOW, person: BEN })).toMatchObject(
      refusal('Only the pool’s lead'),
    );
    for (const id of [swap, toms])
      expect(await call('cleo', 'schedule/remove-override', { id })).toMatchObject(refusal('Only the pool’s lead'));
  });

  it('of another pool can’t put themselves on call', async () => {
    expect(await call('sam', 'schedule/override', { ...NOW, person: accountId('sam') })).toMatchObject(
      refusal('Only the pool’s members'),
    );
  });
});

describe('a schedule', () => {
  it('is shown to members and changed only by the lead and admins', async () => {
    expect(await call('sam', 'schedule/get')).toMatchObject(refusal('Only the pool’s members'));
    for (const name of [
      'save',
      'override',
      'remove-override',
      'preview-import',
      'import',
      'remove-import',
      'set-user-group',
    ] as const) {
      expect(await story.call('ben', `schedule/${name}`, { poolId })).toMatchObject(refusal('Only the pool’s lead'));
    }
    accepted(await call('ada', 'schedule/override', { ...EVENING, person: TOM }));

    expect(accepted(await story.admin('settings/history')).rows).toContainEqual(
      expect.objectContaining({ what: 'On call in Platform: override', by: accountId('ada'), person: TOM }),
    );
  });

  it('names the field of every validation error, and saves nothing', async () => {
    const answer = await save(
      [
        { ...DAILY, people: [], days: [] },
        { ...DAILY, people: [BEN, accountId('sam')], handOver: '9am', every: 0 },
      ],
      'Berlin',
    );

    expect(!answer.ok && answer.faults?.map(({ field }) => field)).toEqual([
      'timeZone',
      'layers[0].people',
      'layers[0].days',
      'layers[1].people[1]',
      'layers[1].handOver',
      'layers[1].every',
    ]);
    expect(await call('lena', 'schedule/override', { ...EVENING, until: EVENING.from, person: TOM })).toMatchObject({
      field: 'until',
    });
    expect(await view()).toMatchObject({ revision: 1, overrides: [] });
  });

  it('notifies each person once when their shift begins', async () => {
    await story.hours(26);

    expect(story.headlines('cleo')).toEqual(['On-call change: Platform', 'You’re on call: Platform']);
    expect(wordsOf(story.message('cleo'))).toMatch(/Until .*2026-10-14 09:00.* Then <@U0BEN0001> takes over/);
    expect(await story.history()).toContainEqual(
      expect.objectContaining({ recipient: CLEO, subject: 'Platform', label: 'Shift started' }),
    );
  });

  it('reminds a backup on the last working day before, and keeps that message true', async () => {
    const told = () => story.slackOf('tom').filter((words) => words.includes('Platform'));
    const rotation = { timeZone: 'UTC', holidays: ['2026-10-14'] };
    const layers = [DAILY, { people: [TOM, BEN], start: '2026-10-15', handOver: '09:00' }];
    accepted(await call('lena', 'schedule/save', { rotation: { ...rotation, layers } }));
    expect(told()).toEqual([]);

    await story.hours(24);
    expect(told()).toEqual([
      expect.stringMatching(/^On-call reminder: Platform\nYou’re a backup from .*10-15 09:00.* to .*10-22 09:00/),
    ]);

    accepted(await save([DAILY]));
    expect(told()).toEqual([expect.stringContaining('This message is out of date.')]);
  });

  it.each([
    ['09:00', 1],
    ['11:00', 1],
    ['16:00', 0],
  ])('sends a new backup from %s on %i messages in quiet hours that end at 14:00', async (handOver, count) => {
    const told = () => story.slackOf('tom').filter((words) => words.includes('You’re a backup from'));
    accepted(await story.call('tom', 'quiet-hours/save', { from: '06:00', to: '14:00', timeZone: 'UTC' }));

    accepted(await save([DAILY, { people: [TOM, BEN], start: '2026-10-12', handOver }]));
    expect(told()).toHaveLength(count);

    await story.hours(6);
    expect(told()).toEqual([expect.stringContaining(`10-19 ${handOver}`)]);
  });

  it('shows an absence as a gap, and reveals the reason only to the lead', async () => {
    await story.command('cleo', 'away until wednesday');
    await story.settle(1);

    expect(story.slackOf('lena')).toEqual([expect.stringContaining('Nobody on call: Platform')]);
    expect((await view()).shifts[1]).toMatchObject({ isGap: true, missing: { person: CLEO, why: 'away' } });
    expect((await view('ben')).shifts[1]?.missing).toEqual({ person: CLEO });
  });

  it('names the site’s command to a member who was marked as away, in Slack and by email', async () => {
    const { admin } = storyOf(story.sandbox);
    await admin('slack/save-names', { name: 'Baton', command: '/eu' });
    await admin('mechanism/save', { usual: 'both', allowed: [] });
    await story.call('lena', 'pools/set-away', { id: poolId, person: TOM, backOn: '2026-10-15' });
    await story.settle(1);

    expect(JSON.stringify(story.sandbox.slack.messages(TEAM))).toContain('type /eu back');
    expect(JSON.stringify(story.sandbox.mail.all())).toContain('type /eu back');
  });

  it('notifies a member when the lead marks them as away or back', async () => {
    for (const backOn of ['2026-10-15', null]) {
      await story.call('lena', 'pools/set-away', { id: poolId, person: TOM, backOn });
      await story.settle(1);
    }

    expect(story.slackOf('tom')).toEqual([
      expect.stringMatching(/^Marked as away/),
      expect.stringMatching(/^Marked as back/),
    ]);
  });

  it('offers waiting work as soon as a person is put on call', async () => {
    poolId = story.pool;
    await call('ada', 'schedule/save', { rotation: { timeZone: 'UTC', layers: [] } });
    await story.createItem(BEN, { summary: 'Cards fail', issuetype: { name: 'Bug' }, priority: { name: 'High' } });
    await story.settle(1);

    await call('ada', 'schedule/override', { ...EVENING, from: '2026-10-12T10:00', person: TOM });
    await story.settle(1);

    expect(story.slackOf('tom').at(-1)).toMatch(/^Urgent · Work offered: .*Cards fail/);
  });

  it('imports a calendar once every name in it is matched to a person', async () => {
    const event = (day: number, line: string): string => `BEGIN:VEVENT\nDTSTART:202610${day}\n${line}\nEND:VEVENT`;
    const text = [
      'BEGIN:VCALENDAR',
      event(12, 'ATTENDEE:mailto:tom@lighthouse.example'),
      event(13, 'SUMMARY:BC'),
      'END:VCALENDAR',
    ].join('\n');

    const { names } = accepted(await story.call('lena', 'schedule/preview-import', { poolId, text }));
    expect(names.map(({ person }) => person)).toEqual([TOM, undefined]);
    expect(await call('lena', 'schedule/import', { text, names: [names[0]] })).toMatchObject(refusal('who “BC” is'));

    await call('lena', 'schedule/import', { text, names: [names[0], { name: 'BC', person: BEN }] });
    expect((await view()).now).toMatchObject({ person: TOM, next: BEN, backups: [BEN] });
  });
});

describe('a swap', () => {
  it('is requested once, accepted in Slack, and takes effect', async () => {
    await askCleo();
    await askCleo();
    expect(hasButtons()).toBe(true);

    await story.press('cleo', 'accept-swap');

    expect(story.headlines('cleo')).toEqual(['On-call change: Platform', 'Swap accepted: Platform']);
    expect(hasButtons()).toBe(false);
    expect(story.headlines('ben').at(-1)).toBe('Swap accepted: Platform');
    expect((await view()).now).toMatchObject({ until: Date.parse(`${EVENING.from}Z`), next: CLEO });
  });

  it('is shown as void once its shift is no longer in the rotation', async () => {
    const swapped = await call('cleo', 'schedule/answer-swap', { id: await askCleo(), answer: 'accepted' });
    const edited = await save([{ ...DAILY, end: '17:00' }]);

    expect([swapped, edited].map((answer) => accepted(answer).overrides[0]?.isVoid)).toEqual([false, true]);
  });

  it('changes nothing when it is declined', async () => {
    await askCleo();
    await story.press('cleo', 'decline-swap');

    expect(wordsOf(story.message('ben'))).toContain('You’re still on call');
    expect((await view()).overrides).toEqual([]);
  });

  it.each<[string, string, (id?: number) => Promise<unknown>]>([
    ['it is cancelled', 'Swap cancelled', (id) => call('ben', 'schedule/answer-swap', { id, answer: 'cancelled' })],
    ['its shift is over', 'Swap request expired', () => story.hours(14)],
    [
      'its shift is given away',
      'Swap request ended',
      () => call('lena', 'schedule/override', { ...EVENING, person: TOM }),
    ],
    [
      'its pool is archived',
      'Swap request ended',
      () =>
        confirming((shown) => story.call('ada', 'pools/archive', { id: poolId, ...shown })).then(() => story.hours(2)),
    ],
  ])('loses its buttons when %s', async (_, label, end) => {
    await end(await askCleo());

    expect(story.headlines('cleo').at(-1)).toContain(label);
    expect(hasButtons()).toBe(false);
  });
});

it('says that Do Not Disturb can silence a page, in the first Slack message about each turn', async () => {
  const warned = (who: string) =>
    story.slackOf(who).flatMap((text) => /^(.*): Platform\n.*Do Not Disturb/s.exec(text)?.[1] ?? []);
  accepted(await call('tom', 'schedule/override', { ...EVENING, from: '2026-10-12T10:00', person: TOM }));
  await story.settle(5);
  expect([warned('tom'), warned('ben')]).toEqual([['You’re on call'], ['On-call change']]);

  await story.hours(24);
  expect(warned('cleo')).toEqual(['On-call change']);

  await story.sandbox.travel(3 * 24 * 3_600_000);
  expect(warned('cleo')).toContain('On-call reminder');
});

describe('the Slack user group', () => {
  const listed = z.object({ usergroups: z.array(z.object({ id: z.string(), users: z.array(z.string()) })) });
  async function askSlack(path: string): Promise<unknown> {
    const headers = { authorization: `Bearer ${story.sandbox.world.workspaces[0]?.app.token}` };
    return (await story.sandbox.slack.fetch(new Request(`https://slack.com/api/${path}`, { headers }))).json();
  }
  const groups = async () => listed.parse(await askSlack('usergroups.list?include_users=true')).usergroups;
  const members = async () => (await groups()).flatMap(({ users }) => users);

  it.each([
    ['now', 'for 3 hours', 0],
    ['later', 'from 13:00 until 18:00', 4],
  ])('matches the pool and schedule pages if the person on call goes away %s', async (_, period, hours) => {
    accepted(await save([DAILY, { ...DAILY, people: [CLEO] }]));
    accepted(await call('lena', 'schedule/set-user-group', { handle: 'platform' }));

    await story.command('ben', `away ${period}`);
    await story.settle(1);
    await story.hours(hours);

    const pool = accepted(await story.call('tom', 'pools/get', { id: poolId }));
    expect(pool.members.filter(({ isOnCall }) => isOnCall)).toMatchObject([{ id: CLEO }]);
    expect([(await view()).now.person, await members()]).toEqual([CLEO, [PEOPLE.cleo.slack]]);
  });

  it('is restored by the next reconciliation if it was edited in Slack', async () => {
    await call('lena', 'schedule/set-user-group', { handle: 'duty' });
    await askSlack(`usergroups.users.update?usergroup=${(await groups())[0]?.id}&users=${PEOPLE.ada.slack}`);
    expect(await members()).toEqual([PEOPLE.ada.slack]);

    await story.admin('reconciliation/start');
    await story.settle(1);

    expect(await members()).toEqual([PEOPLE.ben.slack]);
  });

  it('contains the person on call, or else the lead', async () => {
    await call('lena', 'schedule/set-user-group', { handle: '@Platform-OnCall' });
    expect(await members()).toEqual([PEOPLE.ben.slack]);

    await story.hours(24);
    expect(await members()).toEqual([PEOPLE.cleo.slack]);

    await save([]);
    expect(await members()).toEqual(['U0LENA001']);
  });

  it('reports a problem while Slack is down, and is updated by the next sweep', async () => {
    story.sandbox.faults.add([{ at: 'slack:usergroups.users.update', kind: 'server-error' }]);
    await call('lena', 'schedule/set-user-group', { handle: 'duty' });
    expect((await view()).userGroup?.problem).toContain('tries again');

    await story.settle(6);
    expect([await members(), (await view()).userGroup]).toEqual([[PEOPLE.ben.slack], { handle: 'duty' }]);
  });

  const notices = () => story.slackOf('lena').filter((text) => /^\W*(On-call group|No action needed)/.test(text));
  function refuseWith(error: string): void {
    story.sandbox.faults.clear();
    story.sandbox.faults.add([{ at: 'slack:usergroups.users.update', kind: 'slack-error', error, times: 999 }]);
  }

  it('tells the lead once that Slack refuses, ends that notice, and tells of a later failure again', async () => {
    await call('lena', 'schedule/set-user-group', { handle: 'duty' });
    refuseWith('permission_denied');
    await story.hours(26);
    expect(notices()).toEqual([expect.stringContaining(USER_GROUP_PROBLEMS.permission_denied ?? 'a remedy')]);

    refuseWith('paid_teams_only');
    await story.hours(2);
    expect(notices()).toEqual([expect.stringContaining('paid Slack plan')]);

    story.sandbox.faults.clear();
    await story.hours(2);
    expect([await members(), notices()]).toEqual([[PEOPLE.cleo.slack], [expect.stringContaining('No action needed')]]);

    refuseWith('permission_denied');
    await story.hours(2);
    expect(notices()).toHaveLength(2);

    story.sandbox.faults.clear();
    await call('lena', 'schedule/set-user-group', { handle: 'duty' });
    await story.settle(1);
    expect(notices()).toEqual([
      expect.stringContaining('No action needed'),
      expect.stringContaining('No action needed'),
    ]);
  });

  it('is found and enabled again after it was disabled in Slack', async () => {
    await call('lena', 'schedule/set-user-group', { handle: 'duty' });
    const before = await groups();
    await call('lena', 'schedule/set-user-group', { handle: '' });
    await askSlack(`usergroups.disable?usergroup=${before[0]?.id}`);
    expect(await groups()).toEqual([]);

    accepted(await call('lena', 'schedule/set-user-group', { handle: 'duty' }));

    expect(await groups()).toEqual(before);
  });

  it('can be turned on again, but not taken over by another pool', async () => {
    for (const handle of ['duty', '', 'duty']) accepted(await call('lena', 'schedule/set-user-group', { handle }));

    expect(await call('ada', 'schedule/set-user-group', { poolId: story.pool, handle: 'duty' })).toMatchObject(
      refusal('already has a group'),
    );
  });
});
