import { expect, it } from 'vitest';
import { accepted, PEOPLE, step, storyOf } from '../support/story';
import { addressOf, pageForEach } from './page';

const opened = pageForEach();

it('lists the files in My work on a phone, and a later one in the panel', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const attach = (name: string) => sandbox.jira.attach('SHOP-1', name, PEOPLE.ada.accountId);
  ['quote.pdf', `${'floor_plan_'.repeat(20)}.png`].forEach(attach);
  await story.define('Order', [step(['ben'])], { terms: { changes: { onChange: 'mark', files: true } } });
  await story.start('Order');
  await page.setViewportSize({ width: 400, height: 800 });
  await page.goto(addressOf('my-approvals', sandbox, 'ben'));
  await page.getByText(/^Attachments: quote.pdf, floor.*….*png$/).waitFor();
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400);

  accepted(await story.decide('ben', 'approve'));
  attach('invoice.pdf');
  await sandbox.drain();
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByText('Added after the approval: invoice.pdf').waitFor();
  await page.goto(`${sandbox.url}${sandbox.jira.workItem('SHOP-1')?.attachments[0]?.path}`);
  await page.getByText('quote.pdf').waitFor();
});
