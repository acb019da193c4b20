import { expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { actionsOf, buttonsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, RETURN_POLICY, SHOP_2, step } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;

it('shows each person their pending approvals from Jira and Confluence, and accepts their decisions', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  await story.start('Ben alone');
  await story.start('Policy page', { place: RETURN_POLICY });

  const before = await story.openHome('ben');
  await story.pressAtHome('ben', 'approve');

  expect(wordsOf(before)).toContain('SHOP-1 · Release checkout 2.4 on Thursday');
  expect(wordsOf(before)).toContain('Return policy');
  expect(JSON.stringify(before.blocks)).toMatch(/policy","style":\{"bold":true.*"divider".*Thursday","style":\{"bold"/);
  expect(choicesOf(before).filter((each) => each === 'approve')).toHaveLength(2);
  expect(wordsOf(story.home('ben'))).toMatch(/^You approved /);
  expect(choicesOf(story.home('ben')).filter((each) => each === 'approve')).toHaveLength(1);
  expect(wordsOf(await story.openHome('cleo'))).not.toContain('SHOP-1');
});

it('names the requester and the approvers a day after the request', async () => {
  const story = await openStory();
  await story.define('Two', [step(['ben', 'cleo'])]);
  await story.start('Two');
  story.sandbox.clock.advance(25 * HOUR_MS);

  expect(wordsOf(await story.openHome('ben'))).toContain(`Requested by <@${ada.slack}>`);
  expect(wordsOf(await story.openHome('ada'))).toContain(`Waiting for <@${ben.slack}> and <@${cleo.slack}>`);
  await story.pressAtHome('ben', 'approve');
  expect(wordsOf(await story.openHome('ada'))).toContain(`Waiting for <@${cleo.slack}>`);
});

it('names an only approver instead of counting', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  await story.start('Ben alone');

  const words = wordsOf(await story.openHome('ada'));

  expect(words).toContain(`Waiting for <@${ben.slack}>`);
  expect(words).not.toContain('1 approval needed');
});

it.each([{ kind: 'server-error' }, { kind: 'rate-limited', retryAfterSeconds: 60 }] as const)(
  'shows requests while looking up names fails with $kind',
  async (fault) => {
    const story = await openStory();
    await story.define('Ben alone', [step(['ben'])]);
    await story.start('Ben alone');
    await story.openHome('ben');
    await story.start('Ben alone', { place: SHOP_2 });
    story.sandbox.faults.add([{ at: 'slack:users.lookupByEmail', times: 999, ...fault }]);
    story.sandbox.clock.advance(25 * HOUR_MS);

    const home = await story.openHome('ben');

    expect(choicesOf(home).filter((each) => each === 'approve')).toHaveLength(2);
    expect(wordsOf(home)).not.toContain(`<@${ada.slack}>`);
  },
);

it('lets the requester remind the remaining approvers', async () => {
  const story = await openStory();
  await story.start('Release approval', { place: SHOP_2 });
  await story.openHome('ada');

  await story.pressAtHome('ada', 'remind');

  const reminded = `Reminder sent to <@${ben.slack}> and <@${cleo.slack}> about SHOP-2.`;
  expect(wordsOf(story.home('ada'))).toContain(reminded);
  expect(story.headlines('ben')).toHaveLength(2);
  expect(actionsOf(story.home('ada'))).not.toContain('remind');
  await story.hours(1);
  expect(actionsOf(await story.openHome('ada'))).toContain('remind');
});

it('delegates to a colleague Baton has never messaged, until the delegation is ended', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  await story.start('Ben alone');
  await story.openHome('ben');

  await story.pressAtHome('ben', 'delegate');
  await story.submit('ben', { person: cleo.slack, 'last-day': '2026-10-14' });
  const during = wordsOf(await story.openHome('cleo'));
  await story.pressAtHome('ben', 'end-delegation');

  expect(during).toContain(`*Delegated to you* by <@${ben.slack}>`);
  expect(wordsOf(await story.openHome('cleo'))).not.toContain('Delegated to you');
  expect(buttonsOf(story.home('ben')).map(({ action_id }) => action_id)).not.toContain('end-delegation');
});

it('sends a daily digest on the chosen days, after quiet hours', async () => {
  const story = await openStory();
  await story.start('Release approval');
  const digests = () => story.headlines('ben').filter((each) => each?.startsWith('Waiting for you'));
  await story.openHome('ben');

  await story.pressAtHome('ben', 'settings');
  await story.submit('ben', { 'quiet-from': '20:00', 'quiet-to': '07:10' });
  await story.pressAtHome('ben', 'digest');
  await story.submit('ben', { 'digest-wanted': 'on', 'digest-at': '07:00', 'digest-days': ['2', '4'] });
  expect(wordsOf(story.home('ben'))).toContain('Quiet hours: 20:00 to 07:10');
  expect(wordsOf(story.home('ben'))).toContain('Daily digest: Tuesday, Thursday at 07:00');

  // It is Monday, 8:00.
  await story.settle(23 * 60 + 5);
  expect(digests()).toHaveLength(0);
  await story.settle(15);
  expect(digests()).toHaveLength(1);
  await story.hours(24);
  expect(digests()).toHaveLength(1);
  await story.hours(24);

  expect(digests()).toHaveLength(2);
  expect(wordsOf(await story.openHome('ben'))).toMatch(/Last time, <!date.*Sent in Slack\./);
});

async function openHomeWithTwoRequests() {
  const story = await openStory();
  await story.define('Two', [step(['ben', 'cleo', 'dev'])]);
  await story.start('Two');
  await story.start('Two', { place: SHOP_2 });
  await story.openHome('ben');
  const approveButtons = () => choicesOf(story.home('ben')).filter((each) => each === 'approve');
  return { story, approveButtons };
}

it('takes the buttons out of an open Home when someone else closes the approval', async () => {
  const { story, approveButtons } = await openHomeWithTwoRequests();
  expect(actionsOf(await story.openHome('ada')).filter((each) => each === 'remind')).toHaveLength(2);

  await story.decide('cleo', 'reject', { comment: 'No' });

  expect(approveButtons()).toHaveLength(1);
  expect(wordsOf(story.home('ben'))).not.toContain('SHOP-1');
  await story.settle(10);
  expect(actionsOf(story.home('ada')).filter((each) => each === 'remind')).toHaveLength(1);
});

it('keeps the answer to the last click when it updates an open Home', async () => {
  const { story, approveButtons } = await openHomeWithTwoRequests();
  await story.pressAtHome('ben', 'approve');
  const place = wordsOf(story.home('ben')).startsWith('You approved SHOP-1') ? SHOP_2 : undefined;

  await story.decide('cleo', 'reject', { comment: 'No', place });

  expect(approveButtons()).toEqual([]);
  expect(wordsOf(story.home('ben'))).toMatch(/^You approved /);
});

it('leaves Home alone while its buttons work, and half an hour after its last use', async () => {
  const { story } = await openHomeWithTwoRequests();
  const opened = story.home('ben');

  await story.decide('cleo', 'approve');
  expect(story.home('ben')).toEqual(opened);

  await story.settle(31);
  await story.decide('dev', 'reject', { comment: 'No' });
  expect(story.home('ben')).toEqual(opened);
});
