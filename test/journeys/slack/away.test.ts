import { expect, it } from 'vitest';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, step } from '../../support/story';

const { ada, cleo } = PEOPLE;

const october = (day: number, hour = 0) => Date.UTC(2026, 9, day, hour);

it('still asks an approver who is away without a delegate', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);

  expect(await story.command('ben', 'away until friday')).toContain('You’re away. First day back: ');
  await story.start('Ben alone');

  expect(choicesOf(story.message('ben'))).toEqual(['approve', 'reject']);
  expect(wordsOf(story.home('ben'))).toContain('You’re away.');
  expect(await story.command('ben', 'back')).toBe('You’re available again.');
  expect(wordsOf(story.home('ben'))).toContain('You’re available.');
  expect(await story.command('ben', 'back')).toBe('You’re already available.');
});

it('says what to enter if the day is missing, unreadable or out of range', async () => {
  const story = await openStory();

  for (const day of ['', 'until soon']) expect(await story.command('ben', `away ${day}`)).toContain('such as');
  for (const day of ['today', '2030-01-01'])
    expect(await story.command('ben', `away until ${day}`)).toContain('between tomorrow');
  expect(await story.own('delegations/list', 'ben')).toEqual({ ok: true, value: [] });
});

it('adds and replaces a delegate during an absence, and ends both absence and delegation on return', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  await story.start('Ben alone');
  await story.openHome('ben');

  for (const values of [{ 'last-day': '2026-10-30' }, { person: ada.slack }, { person: cleo.slack }]) {
    await story.pressAtHome('ben', 'delegate');
    await story.submit('ben', { 'last-day': '2026-10-13', ...values });
  }
  expect(await story.own('delegations/list', 'ben')).toMatchObject({ value: [{ to: [cleo.accountId] }] });
  expect(await story.command('ben', 'away until friday')).toContain(`<@${cleo.slack}> can decide for you until`);
  expect(choicesOf(story.message('cleo'))).toEqual(['approve', 'reject']);
  await story.pressAtHome('ben', 'end-delegation');

  expect(await story.own('delegations/list', 'ben')).toEqual({ ok: true, value: [] });
  expect(await story.inbox('cleo')).toEqual([]);
});

it('ends a one-hour absence automatically, and shows the return time', async () => {
  const story = await openStory();
  const until = story.sandbox.clock.now() + 3_600_000;

  expect(await story.command('ben', 'away for 1 hour')).toContain(`You’re away. Back: <!date^${until / 1_000}^`);
  await story.hours(1);

  expect(await story.command('ben', 'back')).toBe('You’re already available.');
});

it('keeps a planned absence when the person is back, and removes it only when they cancel it', async () => {
  const story = await openStory();
  await story.command('ben', 'away from 20 oct until 22 oct');

  expect(await story.command('ben', 'away from 20 oct until 23 oct')).toMatch(/^You’ll be away from .* First day back/);
  await story.command('ben', 'back in 2 hours');

  expect(await story.command('ben', 'back')).toMatch(/^You’re available again. You’ll be away from .*away cancel/);
  expect(await story.own('delegations/list', 'ben')).toMatchObject({ value: [{ state: 'coming' }] });
  expect(await story.command('ben', 'away cancel')).toMatch(/^Your absence from Tue, Oct 20 .* is cancelled.$/);
  expect(await story.command('ben', 'away cancel')).toContain('no planned absence');
});

it('asks about a period with two readings and changes nothing, but plans a single day', async () => {
  const story = await openStory();

  expect(await story.command('ben', 'away on monday')).toContain('Which week do you mean?');
  expect(await story.command('ben', 'away tuesday to friday')).toContain('Are you still away on that last day?');
  expect(await story.command('ben', 'away until oct 9')).toMatch(/has passed.* `\/baton away until oct 9 2027`/);
  expect(await story.command('ben', 'back on 3/4')).toContain('`/baton away until mar 4` or `/baton away until apr 3`');
  expect(await story.own('delegations/list', 'ben')).toEqual({ ok: true, value: [] });

  expect(await story.command('ben', 'away tomorrow')).toContain('You’ll be away from');
  expect(await story.own('delegations/list', 'ben')).toMatchObject({
    value: [{ from: Date.UTC(2026, 9, 13), until: Date.UTC(2026, 9, 14) }],
  });
});

it('cancels exactly the absence whose reply gave the command, and names it', async () => {
  const story = await openStory();
  const starts = new Map([
    ['from 20 oct until 22 oct', 'Tue, Oct 20'],
    ['on 22 oct', 'Thu, Oct 22'],
    ['from 23 oct 14:00 until 15:00', `<!date^${october(23, 14) / 1_000}^`],
    ['from 23 oct 9:00 until 10:00', `<!date^${october(23, 9) / 1_000}^`],
  ]);
  await story.command('ben', 'away tomorrow');
  const advice = new Map<string, string>();
  for (const [period, from] of starts)
    advice.set(from, /type `\/baton (.+)`/.exec(await story.command('ben', `away ${period}`))?.[1] ?? '');

  for (const [from, command] of advice)
    expect(await story.command('ben', command)).toContain(`Your absence from ${from}`);

  for (const day of ['20 oct', 'soon'])
    expect(await story.command('ben', `away cancel ${day}`)).toMatch(/^Nothing was cancelled/);
  expect(await story.own('delegations/list', 'ben')).toMatchObject({ value: [{ from: october(13) }] });
  expect(await story.command('ben', 'away cancel tomorrow')).toMatch(/is cancelled.$/);
});

const SINCE_MORNING = { from: october(12), definitions: 'all' } as const;

it.each([
  ['one rule', []],
  ['a delegation within a longer absence', ['away until saturday']],
])('extends an absence that is %s with all its delegates, also one who isn’t in Slack', async (_name, commands) => {
  const story = await openStory();
  const to = [ada.accountId, cleo.accountId, PEOPLE.dev.accountId];
  await story.own('delegations/save', 'ben', { ...SINCE_MORNING, until: october(16), to });
  for (const command of commands) await story.command('ben', command);
  await story.openHome('ben');

  await story.pressAtHome('ben', 'delegate');
  const form = JSON.stringify(story.modal('ben'));
  await story.submit('ben', { 'last-day': '2026-10-20' });

  expect(form).toContain(`"initial_date":"2026-10-${15 + commands.length}"`);
  expect(form).toContain(`"initial_users":["${ada.slack}","${cleo.slack}"]`);
  expect(await story.own('delegations/list', 'ben')).toMatchObject({
    value: [{ ...SINCE_MORNING, until: october(21), to }],
  });

  await story.pressAtHome('ben', 'delegate');
  await story.submit('ben', { person: [], 'other-delegates': [] });
  expect(await story.own('delegations/list', 'ben')).toMatchObject({ value: [{ until: october(21), to: [] }] });
});

it('keeps the time of return when only a delegate is added', async () => {
  const story = await openStory();
  const until = story.sandbox.clock.now() + 3_600_000;
  await story.command('ben', 'away for 1 hour');

  await story.pressAtHome('ben', 'delegate');
  await story.submit('ben', { person: [cleo.slack] });

  expect(wordsOf(story.home('ben'))).toContain(`You’re away. Back: <!date^${until / 1_000}^`);
  expect(await story.own('delegations/list', 'ben')).toMatchObject({ value: [{ until, to: [cleo.accountId] }] });
});

it('plans an absence in App Home, and names it when another one overlaps it', async () => {
  const story = await openStory();
  await story.openHome('ben');
  const planned = { from: october(20), until: october(23) };

  await story.pressAtHome('ben', 'delegate');
  await story.submit('ben', { 'first-day': '2026-10-20', 'last-day': '2026-10-22', person: [ada.slack] });
  await story.pressAtHome('ben', 'delegate');
  const inSlack = await story.submit('ben', { 'last-day': '2026-10-21', person: [cleo.slack] });
  const onPage = await story.own('delegations/save', 'ben', { ...planned, definitions: 'all', to: [cleo.accountId] });

  expect(JSON.stringify(inSlack)).toContain('This overlaps another absence (Oct 20, 2026 through Oct 22, 2026).');
  expect(onPage).toMatchObject({ faults: [{ field: 'from', overlaps: planned }] });
  expect(await story.own('delegations/list', 'ben')).toMatchObject({ value: [{ ...planned, to: [ada.accountId] }] });
});
