import { expect, it, onTestFinished } from 'vitest';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RETURN_POLICY, step } from '../../support/story';

const FINISH = '21';

/** Ben approves two minutes after a sweep. */
async function approve(undoMinutes: number, steps = [step(['ben'])]) {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  const definitionId = await story.define('Order', steps, { terms: { undoMinutes } });
  const gate = { module: 'approval-gate', configuration: { definitionId } };
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [gate]);
  await story.start('Order');
  await story.settle(2);
  accepted(await story.decide('ben', 'approve'));
  return { ...story, isRefused: async () => /Order/.test(await story.move('SHOP-1', PEOPLE.ada.accountId, FINISH)) };
}

it.each([1, 5, 60])('opens the gate as soon as %i minutes to undo have passed', async (minutes) => {
  const story = await approve(minutes);
  await story.settle(minutes - 0.5);
  expect(await story.isRefused()).toBe(true);
  await story.settle(1);
  expect(await story.isRefused()).toBe(false);
});

it('counts from the new decision after an undo', async () => {
  const story = await approve(5);
  await story.settle(2);
  accepted(await story.withdraw('ben'));
  accepted(await story.decide('ben', 'approve'));
  await story.settle(4.5);
  expect(await story.isRefused()).toBe(true);
  await story.settle(0.75);
  expect(await story.isRefused()).toBe(false);
});

it('says in the requester’s message that its outcome was undone, and keeps that after the next outcome', async () => {
  const story = await approve(5);
  const headings = () => story.headlines('ada').map((line) => line.split(':')[0]);
  await story.settle(1);

  accepted(await story.withdraw('ben'));
  expect(headings()).toEqual(['Undone', 'Approval reopened']);
  expect(wordsOf(story.message('ada'))).toContain(`<@${PEOPLE.ben.slack}> undid their decision`);

  accepted(await story.decide('ben', 'approve'));
  await story.settle(10);
  accepted(await story.act('ada', { type: 'archive' }));
  expect(headings().slice(0, 2)).not.toContain('Approved');
});

it('erases the person who undid their decision', async () => {
  const story = await approve(5);
  accepted(await story.withdraw('ben'));

  story.sandbox.closeAccount(PEOPLE.ben.accountId);
  for (let day = 0; day < 8; day += 1) {
    story.sandbox.clock.advance(86_400_000);
    await story.settle(10);
  }

  expect(JSON.stringify(['approval', 'notification'].map(story.stored))).not.toMatch(/712020:ben-|Ben Castle/);
});

it('takes back a page’s comment that told its requester of an outcome that was undone', async () => {
  // Without Slack and an email service, a comment mentions the reader.
  const story = await openStory({ prepare: false });
  onTestFinished(() => story.sandbox.close());
  const place = RETURN_POLICY;
  const comments = () => JSON.stringify(story.sandbox.confluence.page(place.id)?.comments);
  await story.define('Policy', [step(['ben'])], { terms: { undoMinutes: 5 } });
  await story.start('Policy', { by: 'dev', place });
  accepted(await story.decide('ben', 'approve', { place }));
  await story.settle(1);
  expect(comments()).toContain('Approved by');

  accepted(await story.withdraw('ben', place));
  await story.settle(2);

  expect(comments()).not.toContain('Approved by');
});

it('removes Undo on time while a later step is open', async () => {
  const story = await approve(5, [step(['ben']), step(['cleo'], { name: 'Finance' })]);
  await story.settle(4.5);
  expect(actionsOf(story.message('ben'))).toContain('withdraw');
  await story.settle(1);
  expect(actionsOf(story.message('ben'))).not.toContain('withdraw');
  expect(wordsOf(story.message('ben'))).not.toContain('You can undo');
});

it('keeps Undo while the decision’s own step is open', async () => {
  const story = await approve(5, [step(['ben', 'cleo'])]);
  await story.settle(11);
  expect(actionsOf(story.message('ben'))).toContain('withdraw');
});

it('removes Undo from a request for changes once the content is edited', async () => {
  const story = await openStory();
  const terms = { changes: { onChange: 'ask-again' } };
  await story.define('Policy', [step(['ben'], { allow: { requestChanges: true } })], { terms });
  await story.start('Policy', { place: RETURN_POLICY });
  accepted(await story.decide('ben', 'request-changes', { comment: 'Name the fee.', place: RETURN_POLICY }));
  expect(actionsOf(story.message('ben'))).toContain('withdraw');

  await story.editPage(RETURN_POLICY.id, PEOPLE.ada.accountId, { text: 'Returns cost 5 euros.' });
  await story.settle(1);
  expect(await story.withdraw('ben', RETURN_POLICY)).toMatchObject({ ok: false });
  expect(actionsOf(story.message('ben'))).not.toContain('withdraw');
});

it('offers Undo only while the step still names the approver', async () => {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  const groups = story.sandbox.world.groups.slice(0, 1).map(({ id, name }) => ({ id, name }));
  const setMembers = (...members: readonly { accountId: string }[]) =>
    story.sandbox.jira.setMembers(
      groups[0]?.id ?? '',
      members.map(({ accountId }) => accountId),
    );
  setMembers(PEOPLE.ben, PEOPLE.cleo);
  await story.define('Order', [step([], { asks: { type: 'group', groups } })]);
  await story.start('Order');
  accepted(await story.decide('ben', 'approve'));

  setMembers(PEOPLE.cleo);
  await story.hours(25);
  expect(wordsOf(story.message('ben'))).toContain('You approved');
  expect(actionsOf(story.message('ben'))).not.toContain('withdraw');
  expect(await story.withdraw('ben')).toMatchObject({ ok: false, error: 'You’re no longer an approver here.' });

  setMembers(PEOPLE.ben, PEOPLE.cleo);
  // The daily lookup accepts a list of members that is a day old.
  await story.hours(49);
  expect(actionsOf(story.message('ben'))).toContain('withdraw');
  accepted(await story.withdraw('ben'));
});

it('takes Undo from an approver who is found to have left the step that their decision closed', async () => {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  const groups = story.sandbox.world.groups.slice(0, 1).map(({ id, name }) => ({ id, name }));
  const setMember = ({ accountId }: { accountId: string }) =>
    story.sandbox.jira.setMembers(groups[0]?.id ?? '', [accountId]);
  setMember(PEOPLE.ben);
  await story.define('Order', [step([], { asks: { type: 'group', groups } })], { terms: { undoMinutes: 60 } });
  await story.start('Order');
  accepted(await story.decide('ben', 'approve'));

  setMember(PEOPLE.cleo);
  await story.settle(10);
  expect(await story.withdraw('ben')).toMatchObject({ ok: false, error: 'You’re no longer an approver here.' });

  expect(actionsOf(story.message('ben'))).not.toContain('withdraw');
  expect((await story.approval('ben')).may.withdraw).toBeUndefined();
});
