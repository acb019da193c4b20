import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { forgetMember } from '../../support/fill-store';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, step } from '../../support/story';

const PRIYA = PEOPLE.dev.accountId;

type Words = { before?: string; name?: string; after?: string; colleague?: string };

function documentOf({ before = 'Please ask ', name = '@Priya Nair', after = ' first.', colleague }: Words) {
  const content = [
    { type: 'text', text: before },
    { type: 'mention', attrs: { id: PRIYA, text: name } },
    { type: 'text', text: after },
    ...(colleague ? [{ type: 'mention', attrs: { id: PEOPLE.cleo.accountId, text: colleague } }] : []),
  ];
  return { type: 'doc', version: 1, content: [{ type: 'paragraph', content }] };
}

/** Priya appears only in the description. */
async function ask(words: Words = {}, details?: readonly string[]) {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  const write = (description: object | null) => story.editItem('SHOP-1', PEOPLE.ada.accountId, { description });
  await write(documentOf(words));
  await story.define('Order', [step(['ben'])], { terms: { details, changes: { onChange: 'ask-again' } } });
  await story.start('Order');
  return {
    ...story,
    write,
    kept: () => JSON.stringify(['approval', 'audit', 'notification'].map(story.stored)),
    async erase() {
      story.sandbox.closeAccount(PRIYA);
      story.sandbox.clock.advance(7 * DAY_MS);
      await story.settle(15);
    },
  };
}

it.each<[string, Words]>([
  ['a name', {}],
  ['a name with punctuation', { name: '@Priya (Ops) N.' }],
  ['a name with quotation marks', { name: '@Priya "Pri" Nair' }],
  ['a name that an excerpt cuts', { before: 'Word '.repeat(38), after: ' first, and then the others.' }],
])('erases %s from an approved description, which stays approved', async (_, words) => {
  const story = await ask(words);
  accepted(await story.decide('ben', 'approve'));
  expect(story.kept()).toContain('@Priya');
  await story.erase();
  expect(story.kept()).not.toContain('Priya');
  expect(JSON.stringify(story.audited())).toContain('Former user');
  expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });

  await story.start('Order');
  expect(story.kept()).not.toMatch(new RegExp(`Priya|${PRIYA}|content.changed`));
});

it('erases a name that only a baseline still quotes', async () => {
  const story = await ask();
  expect(wordsOf(story.message('ben'))).toContain('@Priya Nair');
  accepted(await story.decide('ben', 'approve'));
  await story.write(null);
  await story.start('Order');
  await story.erase();
  expect(story.kept()).not.toContain('Priya');
});

it.each(['@Priya Nair', '@Unknown'])('reports no edit of a detail whose mention then reads %s', async (name) => {
  const after = ' and others'.repeat(30);
  const story = await ask({ after }, ['description']);
  await story.write(documentOf({ after, name }));
  await story.erase();
  accepted(await story.decide('ben', 'approve'));
  expect(story.kept()).not.toMatch(/Priya|fields.changed|content.changed/);
});

it.each(['before', 'after'])('erases the name from an older record whose panel opens %s the erasure', async (when) => {
  const story = await ask();
  accepted(await story.decide('ben', 'approve'));
  await story.define('Other', [step(['dev'])]);
  await forgetMember(story, 'approval', 'mentions');
  if (when === 'after') await story.erase();
  accepted(await story.onItem('panel/watch', 'ada'));
  await story.sandbox.drain();
  if (when === 'before') await story.erase();
  expect(story.kept()).not.toMatch(new RegExp(`Priya|${PRIYA}`));
});

it('keeps the names of other people that start with the erased one', async () => {
  const story = await ask({ name: '@Jos', after: ' and @José, or ', colleague: '@Jos Lee' });
  accepted(await story.decide('ben', 'approve'));
  await story.erase();
  expect(JSON.stringify(story.audited())).toContain('Former user and @José, or @Jos Lee');
});
