import { expect, it } from 'vitest';
import { AMOUNT } from '../../sandbox/world/definitions';
import { accepted, PEOPLE, step, storyOf } from '../support/story';
import { addressOf, pageForEach } from './page';

const opened = pageForEach();

it('says whom each step leaves out, and what was entered after the approval', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const ada = PEOPLE.ada.accountId;
  await story.editItem('SHOP-1', ada, { [AMOUNT]: null, reporter: { accountId: PEOPLE.dev.accountId } });
  const more = { exclude: ['requester'], quorum: { type: 'any' } };
  const steps = [
    step(['ada', 'ben'], { ...more, name: 'Budget' }),
    step(['ada', 'cleo', 'dev'], { ...more, name: 'Finance' }),
  ];
  await story.define('Order', steps, { terms: { undoMinutes: 0, changes: { onChange: 'ask-again' } } });
  await story.start('Order');
  const panel = addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' });
  await page.goto(panel);
  await page.getByText('Asked only if colleagues can’t decide: this person reported the work item.').waitFor();
  expect(await page.getByText(/^Not asked: Ada \w+ \(asked for this approval\)$/).count()).toBe(2);
  expect(await page.getByText('If needed').count()).toBe(1);
  expect(await page.getByText(/No longer asked|No decision/).count()).toBe(0);

  accepted(await story.decide('ben', 'approve'));
  accepted(await story.decide('cleo', 'approve'));
  await story.editItem('SHOP-1', ada, { [AMOUNT]: 90_000 });
  await page.goto(panel);
  await page.getByText('Entered after the approval: Amount 90,000').waitFor();
});
