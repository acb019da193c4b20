import { expect, it } from 'vitest';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

async function approved(renewDaysBefore?: number): Promise<Story> {
  const story = await openStory();
  await story.define('Audit', [step(['ben'])], { terms: { validity: { days: 1, renewDaysBefore } } });
  await story.start('Audit');
  await story.decide('ben', 'approve');
  return story;
}

const labelsIn = (story: Story) =>
  story
    .headlines('ada')
    .map((each) => /Approved|Approval no longer valid|Renewal|No longer valid/.exec(each ?? '')?.[0]);

it('lapses, tells the requester once, and starts nothing', async () => {
  const story = await approved();

  await story.hours(26);

  expect((await story.panel()).approvals).toMatchObject([{ closed: { state: 'lapsed' } }]);
  expect(labelsIn(story)).toEqual(['Approval no longer valid', 'No longer valid']);
});

it('says nothing about the lapse of an approval that a newer one has replaced', async () => {
  const story = await approved();
  await story.hours(1);
  await story.start('Audit');

  await story.hours(25);

  expect(labelsIn(story)).toEqual(['Approval no longer valid']);
});

it('renews at the end with 0 days', async () => {
  const story = await approved(0);

  await story.hours(26);

  expect(await story.approval()).toMatchObject({ state: 'pending' });
});

it('resolves the notice of a renewal that couldn’t start once a new approval is final', async () => {
  const story = await openStory();
  const id = await story.define('Audit', [step(['ben'])], { terms: { validity: { days: 3, renewDaysBefore: 2 } } });
  await story.start('Audit');
  await story.decide('ben', 'approve');
  accepted(await story.admin('definitions/archive', { id, archived: true }));
  // The notice waits for 9 AM.
  await story.hours(26);
  expect(labelsIn(story)).toEqual(['Approved', 'Renewal']);

  accepted(await story.admin('definitions/archive', { id, archived: false }));
  await story.start('Audit');
  await story.decide('ben', 'approve');
  await story.settle(20);

  expect(story.headlines('ada')[1]).toMatch(/^No action needed/);
});

it('says nothing about the renewal and the lapse of a deleted work item', async () => {
  const story = await approved(0);
  await story.settle(20);
  const before = story.messages('ada').length;
  story.sandbox.jira.delete('SHOP-1', PEOPLE.ada.accountId);

  await story.hours(28);

  expect(story.headlines('ada').slice(before)).toEqual([]);
});
