import type { AsyncEvent } from '@forge/events';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createApp } from '../../../src/app';
import { ENGINES } from '../../../src/app/engines';
import { readConfig } from '../../../src/base/config';
import type { AccountId } from '../../../src/base/shared/brand';
import { createForgePorts } from '../../../src/forge/ports';
import { handleWebRequest } from '../../../src/forge/web-answer';
import { handlers } from '../../support/handlers';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, SHOP_1, type Story, step } from '../../support/story';
import { errands } from '../../support/tiny-engine';

/** The only line that names the new engine. */
const openApp = () => createApp(createForgePorts(), readConfig(), [...ENGINES, errands]);

const resolver =
  (name: 'user' | 'admin') =>
  async (
    { call }: { call: { functionKey: string; payload: unknown } },
    { principal }: { principal: { accountId: AccountId } },
  ) =>
    (await (await openApp().resolvers())[name](call.functionKey))?.({ ...principal, place: SHOP_1 }, call.payload);

/** Forge's handlers open the app with only the shipped engines, so these handlers replace them. */
const app = {
  ...handlers,
  userResolver: resolver('user'),
  adminResolver: resolver('admin'),
  slackInteractions: handleWebRequest((_shipped, request) => openApp().slack.interactions(request)),
  runCommand: ({ body }: AsyncEvent) => openApp().tasks.runCommand(body),
  runDailyTask: ({ body }: AsyncEvent) => openApp().tasks.runCommand(body),
  runRelay: ({ body }: AsyncEvent) => openApp().tasks.runRelay(body),
  runDelivery: ({ body }: AsyncEvent) => openApp().tasks.runDelivery(body),
  runDaily: () => openApp().tasks.runJobs('daily'),
};

let story: Story;
beforeEach(async () => {
  story = await openStory({ app });
});
afterEach(() => story.sandbox.close());

/** Ada asks from the panel of SHOP-1. */
async function ask(runner: PersonName): Promise<void> {
  accepted(await story.onItem('errands/ask', 'ada', { name: 'Water the plants', runner: PEOPLE[runner].accountId }));
  await story.sandbox.drain();
}

async function pass(days: number): Promise<void> {
  story.sandbox.clock.advance(days * 86_400_000);
  await story.settle(2);
}

it('posts a message, handles a click on it, updates it and comments on the work item', async () => {
  await ask('ben');
  expect(story.headlines('ben')).toEqual(['Water the plants: open']);

  await story.press('ben', 'finish');

  expect(story.headlines('ben')).toEqual(['Water the plants: done']);
  expect(JSON.stringify(story.comments())).toContain('Water the plants: done');
  expect(story.stored('audit').filter(({ key }) => key.startsWith('errand-'))).toMatchObject([
    { value: { data: { event: { type: 'errand.asked' } } } },
    { value: { data: { event: { type: 'errand.done' } } } },
  ]);
});

it('emails a person who has no Slack user', async () => {
  await ask('dev');

  expect(story.mailsTo('dev')).toMatchObject([{ subject: expect.stringContaining('Water the plants: open') }]);
});

it('lists the new engine’s tasks in App Home beside approvals, and handles clicks there', async () => {
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch');
  await ask('ben');
  const home = async () => JSON.stringify((await story.openHome('ben')).blocks);
  expect(await home()).toContain('Water the plants');

  await story.pressAtHome('ben', 'finish');

  expect(wordsOf(story.message('ben'))).toContain('Water the plants: done');
  expect(await home()).toContain('"action_id":"approve"');
  expect(await home()).not.toContain('"action_id":"finish"');
});

it('shows the new engine’s notifications in the history until 30 days after the record has closed', async () => {
  await story.admin('retention/get');
  await ask('ben');
  await pass(40);
  expect(await story.history()).toMatchObject([
    { label: 'Errand', definitionName: 'Water the plants', status: 'sent' },
  ]);

  await story.press('ben', 'finish');
  await pass(29);
  expect(await story.history()).toHaveLength(2);
  await pass(2);
  expect(await story.history()).toEqual([]);
});
