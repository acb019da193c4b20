import { beforeEach, expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY as place,
  type Story,
  step,
} from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const terms = {
  undoMinutes: 0,
  changes: { onChange: 'mark' },
  validity: { days: 1, renewDaysBefore: 0 },
  onApproved: [{ type: 'add-label', label: 'ok' }],
};

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Sign-off', [step(['ben'])], { terms });
  return () => story.sandbox.close();
});

const restrict = (users?: readonly string[]) =>
  story.sandbox.confluence.restrict(place.id, undefined, ADA, users && { users });
const start = () => story.start('Sign-off', { place, by: 'cleo' });
const approve = async () => accepted(await story.decide('ben', 'approve', { place }));
const byline = async () => (await story.sandbox.byline(place.id, ADA)).title;
const told = (who: PersonName, words: string) =>
  story
    .messages(who)
    .map(wordsOf)
    .filter((text) => text.includes(words));
const inHealth = async () => (await story.history('dead')).flatMap(({ wrongMark }) => wrongMark ?? []).sort();

it('starts on a page that Baton may not edit, and tells the requester once', async () => {
  restrict([ADA]);
  await start();
  expect([await byline(), told('cleo', 'Add Baton').length]).toEqual(['Waiting for 1 approver', 1]);

  await approve();
  await story.hours(2);
  expect([await byline(), told('cleo', 'Add Baton').length]).toEqual(['Approved', 1]);
});

it('catches up and resolves the notice once Baton may edit the page', async () => {
  restrict([ADA]);
  await start();
  restrict();
  await story.hours(2);

  expect(story.sandbox.confluence.page(place.id)?.properties.baton_approval).toEqual({ state: 'pending' });
  expect(told('cleo', 'No action needed')).toHaveLength(1);
});

it.each([
  ['Approval outdated', () => story.editPage(place.id, ADA, { text: 'Nothing can be returned.' })],
  // The approval lapses, and its renewal starts.
  ['Approval no longer valid', () => story.hours(25)],
])('says “%s” on a page that was restricted after its approval, and reports the other marks', async (title, change) => {
  await start();
  await approve();
  restrict([ADA]);
  await change();
  await story.settle(20);

  expect(await byline()).toBe(title);
  expect(await inHealth()).toEqual(['the label “ok”', 'the value for searches']);
  const warning = expect.stringContaining('take back the value for searches and the label “ok”.');
  expect([told('cleo', 'Still marked'), told('ada', 'Still marked')]).toEqual([[warning], [warning]]);

  restrict();
  await story.hours(3);
  expect(await inHealth()).toEqual([]);
});

it('doesn’t claim that a mark is still there while it can’t open the page', async () => {
  const { confluence } = story.sandbox;
  await start();
  await approve();
  confluence.restrict(place.id, { users: [ADA] }, ADA);
  await story.unlabelPage(place.id, ADA, 'ok');
  await story.hours(26);

  expect(told('ada', 'marked as approved')).toEqual([
    expect.stringMatching(/^May still be marked as approved.*it still has the value for searches and the label “ok”/s),
  ]);

  confluence.restrict(place.id, undefined, ADA);
  await story.hours(3);
  expect(told('ada', 'marked as approved')).toEqual([]);
});

it('doesn’t warn of a label that it wasn’t allowed to add, once it loses sight of the page', async () => {
  restrict([ADA]);
  await start();
  await approve();
  await story.settle(20);

  story.sandbox.confluence.restrict(place.id, { users: [ADA] }, ADA);
  await story.hours(26);

  expect(await inHealth()).toEqual(['the value for searches']);
});

it.each([
  { editors: undefined, isAdded: true },
  { editors: [ADA], isAdded: false },
])('names a label in “Baton can’t check this page” only if it was added: $isAdded', async ({ editors, isAdded }) => {
  await story.define('Lasting', [step(['ben'])], { terms: { ...terms, validity: undefined } });
  restrict(editors);
  await story.start('Lasting', { place });
  await approve();
  await story.settle(20);

  story.sandbox.confluence.restrict(place.id, { users: [ADA] }, ADA);
  await story.hours(26);

  expect(told('ada', 'can’t check this page').map((text) => text.includes('the label “ok”'))).toEqual([isAdded]);
});

it('shows the byline of a page without approvals for one read and no REST points', async () => {
  expect(await byline()).toBe('Approvals');
  expect(story.sandbox.invocations().at(-1)).toMatchObject({ restPoints: 0, kvs: { reads: 1, writes: 0 } });
});
