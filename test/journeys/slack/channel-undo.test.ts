import { afterEach, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { actionsOf, choicesOf, clickFor, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../../support/story';

const user = PEOPLE.ben.slack;
const SWITCHES = ['actionButtons', 'actWithoutLogin'];
const NONE = { channel: '', ts: '', blocks: [] };
let story: Story;
afterEach(() => story.sandbox.close());

async function ask(steps = [step(['ben'])], undoMinutes = 5): Promise<void> {
  story = await openStory();
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  await story.define('Ship it', steps, { terms: { delivery, undoMinutes } });
  await story.start('Ship it');
}

const messages = () => story.sandbox.slack.messages(TEAM).filter(({ channel, botId }) => channel === RELEASES && botId);
const post = () => messages()[0] ?? NONE;
const answers = () => messages().filter(({ ephemeralTo }) => ephemeralTo === user);
const answer = () => answers()[0] ?? NONE;
const state = async () => (await story.approval('ada')).state;
const turnOff = async (name: string) =>
  accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, [name]: false }));

async function click(action: string, { channel, ts, blocks } = post()): Promise<void> {
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({ team: TEAM, channel, ts, user, ...clickFor({ blocks }, action) });
}

async function press(action: string, message = post()): Promise<void> {
  await click(action, message);
  await story.sandbox.drain();
}

const dialog = () => story.modal('ben');

async function undoInDialog(): Promise<void> {
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({ viewId: dialog().id, user, actionId: 'withdraw' });
  await story.sandbox.drain();
}

it.each([
  ['a click', () => press('approve')],
  ['a form', () => press('reject-with-comment').then(() => story.submit('ben', { comment: 'Not yet' }))],
  [
    'the dialog',
    () =>
      press('read').then(() => story.sandbox.slack.click({ viewId: story.modal('ben').id, user, actionId: 'approve' })),
  ],
])('undoes a decision from its answer after %s', async (_how, decide) => {
  await ask();
  await decide();
  await story.sandbox.drain();

  await press('own-decision', answer());
  expect(wordsOf(dialog())).toMatch(/You (approved|rejected) .* You can undo this until/);
  await undoInDialog();
  await story.settle(15);

  expect(answers().map(wordsOf).slice(1)).toEqual(['Your decision on SHOP-1 is undone. You can decide again.']);
  expect([await state(), actionsOf(dialog())]).toEqual(['pending', ['read']]);
  expect(choicesOf(post())).toContain('approve');
});

it.each<[string, () => Promise<unknown>, RegExp]>([
  ['the approval is final', () => story.settle(10), /You approved .* can no longer be undone/],
  ['the decision is undone', () => story.withdraw('ben'), /no longer counts/],
  ['action buttons are off', () => turnOff('actionButtons'), /Jira|Confluence/],
])('opens a dialog without Undo once %s', async (_what, happen, words) => {
  await ask();
  await press('approve');
  await happen();

  await press('own-decision', answer());

  expect(wordsOf(dialog())).toMatch(words);
  expect([...actionsOf(answer()), ...actionsOf(dialog())]).not.toContain('withdraw');
});

it.each<[string, () => Promise<unknown>]>([
  ['the approval is final', () => story.settle(10)],
  ['a later decision has taken its place', () => story.withdraw('ben').then(() => story.decide('ben', 'approve'))],
  ['action buttons are off', () => turnOff('actionButtons')],
  ['decisions need a login', () => turnOff('actWithoutLogin')],
])('refuses Undo in a dialog that stays open until %s', async (_what, happen) => {
  await ask();
  await press('approve');
  await press('own-decision', answer());
  await happen();

  await undoInDialog();

  expect(await state()).toBe('approved');
  expect(wordsOf(dialog())).not.toMatch(/You approved|is undone/);
});

it('undoes a decision in the dialog that the post has opened', async () => {
  await ask();
  await press('read');
  for (const actionId of ['approve', 'withdraw']) {
    story.sandbox.clock.advance(1_000);
    await story.sandbox.slack.click({ viewId: story.modal('ben').id, user, actionId });
    await story.sandbox.drain();
  }

  expect([await state(), wordsOf(story.modal('ben'))]).toEqual(['pending', expect.stringContaining('is undone')]);
});

it.each(SWITCHES)('offers no Undo if %s is off by then', async (name) => {
  await ask();
  await click('approve');
  await turnOff(name);
  await story.sandbox.drain();

  expect(answers().map(actionsOf)).toEqual([[]]);
});

it('offers no Undo for a decision that is final at once', async () => {
  await ask(undefined, 0);
  await press('reject');

  expect([wordsOf(answer()), actionsOf(answer())]).toEqual(['You rejected SHOP-1.', []]);
});

it('says how long Undo works after the step has closed', async () => {
  await ask([step(['ben']), step(['cleo'], { name: 'Release' })]);
  await press('approve');

  expect(wordsOf(answer())).toContain('You can undo your decision until');
});

it('says that the approval goes on after a rejection that doesn’t end it', async () => {
  await ask([step(['ben', 'cleo', 'dev'], { quorum: { type: 'number', pass: 2 } })]);
  await press('reject');

  expect(wordsOf(answer())).toBe('You rejected SHOP-1. The approval goes on, because others can still approve.');
  expect(actionsOf(answer())).toEqual(['own-decision']);
});

it('undoes once after a double tap on Undo in the answer of an earlier version', async () => {
  await ask();
  await press('approve');
  await press('own-decision', answer());
  const { block_id } = dialog().blocks.at(-1) ?? {};
  const { channel, ts } = answer();

  for (let tap = 1; tap <= 2; tap += 1) {
    story.sandbox.clock.advance(1_000);
    const { body } = story.sandbox.slack.requestOfClick({ team: TEAM, channel, ts, user, actionId: 'own-decision' });
    const payload = JSON.parse(new URLSearchParams(body).get('payload') ?? '');
    const undo = story.sandbox.slack.sign({
      ...payload,
      actions: [{ ...payload.actions[0], action_id: 'withdraw', block_id }],
    });
    await story.sandbox.webTrigger(undo.url, undo);
  }
  await story.sandbox.drain();

  expect([await state(), answers().flatMap(actionsOf)]).toEqual(['pending', []]);
  expect(wordsOf(answer())).toContain('is undone');
});
