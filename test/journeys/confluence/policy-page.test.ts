import { describe, expect, it } from 'vitest';
import { shownChanges } from '../../support/shown-changes';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RETURN_POLICY as place, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
/** Five minutes to undo the decision, plus the wait for the next sweep. */
const FINAL_MINUTES = 11;

const page = (story: Story) => story.sandbox.confluence.page(place.id);
const edit = (story: Story, text: string, minor = false) => story.editPage(place.id, dev.accountId, { text, minor });

async function openApproval(): Promise<Story> {
  const story = await openStory();
  await story.start('Policy page', { place });
  return story;
}

it('tracks changes to a live doc, starting with its first edit', async () => {
  const story = await openStory();
  const { confluence } = story.sandbox;
  const text = 'Goods can be returned within thirty days.';
  const live = {
    kind: 'page',
    id: confluence.create({ spaceId: '40001', title: 'Returns', text, by: ada.accountId, kind: 'live' }),
  } as const;
  await story.define('Sign-off', [step(['ben'])], { terms: { changes: { onChange: 'mark' } } });
  await story.start('Sign-off', { place: live });
  await story.decide('ben', 'approve', { place: live });

  for (const changed of ['Nothing can be returned.', text, 'Nothing can be returned.']) {
    confluence.edit(live.id, changed, dev.accountId);
    await story.sandbox.drain();
    expect((await story.approval('ada', live)).outdated, changed).toBe(changed !== text);
  }
});

describe('a request for changes', () => {
  it('returns the page to the requester and continues with the edited version', async () => {
    const story = await openApproval();
    expect(await story.approval('ada', place)).toMatchObject({ version: 1, state: 'pending' });

    await story.decide('ben', 'request-changes', { place, comment: 'Say who pays for the parcel.' });
    expect(choicesOf(story.message('ben'))).not.toContain('approve');
    expect(await story.inbox('ada')).toMatchObject([
      { task: { type: 'resubmit', by: ben.accountId, remark: 'Say who pays for the parcel.' } },
    ]);
    for (const words of [wordsOf(await story.openHome('ada')), await story.command('ada', 'list')]) {
      expect(words).toContain('Your turn: change it and submit again.');
      expect(words).toContain('wrote: “Say who pays for the parcel.”');
    }
    await story.hours(25);
    expect(story.headlines('ada')).toEqual(['Changes requested: Return policy', 'Changes requested: Return policy']);

    await edit(story, 'Customers may return goods within thirty days. We pay for the parcel.');
    accepted(await story.act('ada', { type: 'resubmit', step: 0 }, place));

    expect(await story.inbox('ada')).toEqual([]);
    expect(await story.approval('ben', place)).toMatchObject({ version: 2, outdated: false });
    expect(choicesOf(story.message('ben'))).toContain('approve');
  });

  it('shows which version each decision applied to when earlier decisions are kept', async () => {
    const story = await openStory();
    const steps = [
      step(['ben'], { name: 'First' }),
      step(['cleo'], { name: 'Second', allow: { requestChanges: true } }),
    ];
    await story.define('Sign-off', steps, { terms: { changes: { onChange: 'tell' } } });
    await story.start('Sign-off', { place });
    await story.decide('ben', 'approve', { place });
    await story.decide('cleo', 'request-changes', { place, comment: 'Say it in other words.' });

    await edit(story, 'Nothing can be returned.');
    accepted(await story.act('ada', { type: 'resubmit', step: 1 }, place));
    await story.decide('cleo', 'approve', { place });

    const { state, steps: decided } = await story.approval('ada', place);
    expect(state).toBe('approved');
    expect(decided.map(({ approvers }) => approvers[0]?.decision?.about)).toEqual(['about version 1', undefined]);
    expect(page(story)?.comments[0]?.text).toMatch(/\(First\), about version 1/);
    expect(page(story)?.comments[0]?.text).not.toMatch(/\(Second\), about/);
  });
});

it('adds a comment, a label and a property to the page once the decision can no longer be undone', async () => {
  const story = await openApproval();
  await story.press('ben', 'approve');
  await story.decide('cleo', 'approve', { place });
  expect(page(story)?.comments).toEqual([]);

  await story.settle(FINAL_MINUTES);

  expect(page(story)).toMatchObject({
    version: 1,
    comments: [{ text: expect.stringContaining('Policy page: approved') }],
    labels: expect.arrayContaining(['approved']),
    properties: { 'baton-approval': { state: 'approved', outdated: false, openApprovers: [] } },
  });
  const [first, second] = (await story.approval('ada', place)).steps;
  expect([first, second].map((each) => each?.approvers[0]?.decision?.via)).toEqual(['slack', 'confluence']);
  expect(await story.history('dead')).toEqual([]);
});

it('marks an approved page as outdated after an edit, even a minor one', async () => {
  const story = await openApproval();
  await story.decide('ben', 'approve', { place });
  await story.decide('cleo', 'approve', { place });
  await story.settle(FINAL_MINUTES);

  await edit(story, 'Customers may return goods within ten days.', true);

  const approval = await story.approval('ada', place);
  expect(approval).toMatchObject({ state: 'approved', outdated: true });
  expect(shownChanges(approval)).toEqual(['Customers may return goods within [-thirty-] → [+ten+] days.']);
  expect(page(story)?.properties['baton-approval']).toMatchObject({ state: 'outdated', approved: [] });
});

it('asks for new decisions from everyone who had decided when the text changes', async () => {
  const story = await openApproval();
  await story.decide('ben', 'approve', { place });
  expect(choicesOf(story.message('cleo'))).toContain('approve');

  await edit(story, 'Customers may return goods within ten days.');

  const { version, steps } = await story.approval('ada', place);
  expect([version, ...steps.map(({ state }) => state)]).toEqual([2, 'open', 'waiting']);
  expect(story.requests('ben').map((each) => choicesOf(each).includes('approve'))).toEqual([true]);
  await story.settle(10);
  expect(story.requests('ben').map((each) => choicesOf(each).includes('approve'))).toEqual([false, true]);
  expect(wordsOf(story.message('ben'))).toContain('Changed since you were asked');
  expect(choicesOf(story.message('cleo'))).not.toContain('approve');
  expect(story.headlines('ada')).toEqual(['Content changed: Return policy']);
});

it('does not ask the last editor of the page', async () => {
  const story = await openStory();
  await story.editPage(place.id, cleo.accountId, { text: 'Customers may return goods within sixty days.' });
  await story.start('Policy page', { place });

  await story.decide('ben', 'approve', { place });

  expect((await story.approval('ada', place)).steps[1]).toMatchObject({
    approvers: [{ id: cleo.accountId, left: expect.stringContaining('edited the page') }],
    deadlock: expect.any(String),
  });
  expect(story.messages('cleo')).toEqual([]);
  expect(story.headlines('ada')).toEqual(['Approval stuck: Return policy']);
});

it('cancels the approval when the page is moved to the trash', async () => {
  const story = await openApproval();

  story.sandbox.confluence.trash(place.id, ada.accountId);
  await story.settle();

  expect(wordsOf(story.message('ben'))).toContain('Cancelled: Return policy');
  expect(choicesOf(story.message('ben'))).toEqual([]);
});
