import { describe, expect, it } from 'vitest';
import { AMOUNT } from '../../sandbox/world/definitions';
import { wordsOf } from '../support/slack-reading';
import { openStory, PEOPLE, type Story, step } from '../support/story';

const { ada } = PEOPLE;
const DETAILS = [AMOUNT, 'resolution', 'status'];

const setAmount = (story: Story, amount: number) => story.editItem('SHOP-1', ada.accountId, { [AMOUNT]: amount });

async function openOrder(terms: object = {}): Promise<Story> {
  const story = await openStory();
  await setAmount(story, 4_800);
  const managers = step(['ben', 'cleo'], { quorum: { type: 'all' }, allow: { requestChanges: true } });
  await story.define('Order', [managers], { terms: { details: DETAILS, ...terms } });
  await story.start('Order');
  return story;
}

it('shows the details in the request and the panel, without the empty ones', async () => {
  const story = await openOrder();

  expect(wordsOf(story.message('ben'))).toMatch(/Amount\W+4,800/);
  expect(wordsOf(story.message('ben'))).not.toContain('Resolution');
  expect((await story.approval()).fields).toEqual([['Amount: 4,800'], ['Status: In review']]);
});

describe.each(['ignore', 'tell', 'mark', 'ask-again'])('an edit of a detail under the policy "%s"', (onChange) => {
  it('updates the requests and keeps earlier decisions', async () => {
    const story = await openOrder({ changes: { onChange } });
    await story.press('ben', 'approve');

    await setAmount(story, 4_200);

    expect(wordsOf(story.message('cleo'))).toContain('4,200 (was 4,800)');
    await story.press('cleo', 'approve');
    await setAmount(story, 4_000);
    expect(await story.approval()).toMatchObject({
      state: 'approved',
      outdated: false,
      fields: [['Amount: 4,000 (was 4,200 when approved)'], ['Status: In review']],
    });
  });

  it('refuses a decision on the old value if the event was lost', async () => {
    const story = await openOrder({ changes: { onChange } });
    story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await setAmount(story, 48_000);

    expect((await story.press('ben', 'approve')).told).toContain('Amount changed from 4,800 to 48,000.');
    expect((await story.press('ben', 'approve')).told).toContain('You approved');
  });
});
