import { expect, it } from 'vitest';
import { openStory, PEOPLE, type Story, step } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const { ben, cleo } = PEOPLE;

function expectOpenWith(story: Story, { body }: { body: string }, block: string, words: string): void {
  expect(JSON.parse(body || '{}')).toMatchObject({ errors: { [block]: expect.stringContaining(words) } });
  expect(story.modal('ben').submit).toBeDefined();
}

it('keeps the form to reassign an approval open until a person is chosen who can take it', async () => {
  const story = await openStory();
  await story.define('Check', [step(['ben', 'cleo'])]);
  await story.start('Check');
  await story.press('ben', 'reassign-approval');

  const outcome = await story.submit('ben', { person: cleo.slack, reason: 'Away' });
  expectOpenWith(story, outcome, 'person', 'already an approver');

  await story.submit('ben', { person: PEOPLE.ada.slack, reason: 'Away' });
  expect(story.message('ben').text).toContain('Reassigned');
});

it('keeps that form open until a say in a second step is confirmed', async () => {
  const story = await openStory();
  await story.define('Check', [step(['ben']), step(['cleo'], { name: 'Legal' })]);
  await story.start('Check');
  await story.openHome('cleo');
  await story.press('ben', 'reassign-approval');
  const values = { person: cleo.slack, reason: 'Away' };

  expectOpenWith(story, await story.submit('ben', values), 'second-step', 'a say in another step');

  await story.submit('ben', { ...values, 'second-step': ['yes'] });
  expect(story.message('ben').text).toContain('Reassigned');
});

it('keeps that form open if the step has closed, even before the chosen account is known', async () => {
  const story = await openStory();
  await story.define('Check', [step(['ben', 'cleo'], { quorum: { type: 'any' } }), step(['dev'], { name: 'Legal' })]);
  await story.start('Check');
  await story.press('ben', 'reassign-approval');
  await story.decide('cleo', 'approve');

  expectOpenWith(story, await story.submit('ben', { person: PEOPLE.ada.slack, reason: 'Away' }), 'person', 'Too late');
});

it('returns the typed reason in one message if only the check finds that the person has no account', async () => {
  const story = await openStory();
  await story.define('Check', [step(['ben'])]);
  await story.start('Check');
  await story.press('ben', 'reassign-approval');
  const before = story.headlines('ben').length;

  await story.submit('ben', { person: 'U0NOACCOUNT', reason: 'Knows the numbers' });

  expect(story.headlines('ben')).toHaveLength(before + 1);
  expect(story.message('ben').text).toMatch(/doesn’t know this person’s Atlassian account.*Knows the numbers/s);
});

it.each([1, 4])(
  'keeps the form to reassign work open if its holder chooses themselves, with %i items',
  async (count) => {
    const story = await openWorkStory({ members: ['ben'], rule: { acceptMinutes: 60 } });
    await story.report(count);
    if (count > 1) await story.answer('ben', 'accept-all');
    await story.answer('ben', 'reassign');
    const items = count > 1 ? { items: ['asg-20001'] } : {};

    expectOpenWith(
      story,
      await story.submit('ben', { ...items, other: ben.slack, reason: 'Busy' }),
      'other',
      'already',
    );
  },
);
