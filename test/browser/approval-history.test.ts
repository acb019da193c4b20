import { expect, it } from 'vitest';
import { accepted, step, storyOf, TEAM } from '../support/story';
import { button } from './keys';
import { addressOf, dialogOn, pageForEach } from './page';

const opened = pageForEach();

it('says in the panel and its History what happened to people, after an outage, an undo, and a vote', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const options = [{ name: 'Tuesday' }, { name: 'Never', rejects: true }];
  const steps = [step(['ben']), step(['ben', 'cleo'], { name: 'Day', vote: { options } })];
  await story.define('Launch', steps, { terms: { undoMinutes: 5 } });
  sandbox.slack.revoke(TEAM);
  await story.start('Launch');
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByText('Asked by email', { exact: true }).waitFor();
  expect(await page.getByText('Slack').count()).toBe(1);

  accepted(await story.decide('ben', 'approve'));
  accepted(await story.withdraw('ben'));
  accepted(await story.decide('ben', 'approve'));
  for (const who of ['ben', 'cleo'] as const) accepted(await story.decide(who, 'vote', { options: [1] }));
  await story.settle(10);
  await page.reload();
  await page.getByText('Wins with 2 votes, which rejects').waitFor();
  await button(page, 'More actions for Launch').click();
  await page.getByRole('menuitem', { name: 'History' }).click();
  await dialogOn(page).getByText('started the approval').waitFor();

  expect(await dialogOn(page).locator('ol').first().locator('li > div > p').allTextContents()).toEqual([
    'Ada Brook started the approval',
    'Asked in “Review”: Ben Castle',
    'Ben Castle approved in “Review”, in Jira',
    'Asked in “Day”: Ben Castle, Cleo Dale',
    'Ben Castle undid a decision in “Review”',
    'Ben Castle approved in “Review”, in Jira',
    'Ben Castle voted for “Never” in “Day”, in Jira',
    'Cleo Dale voted for “Never” in “Day”, in Jira',
    '“Never” won the vote in “Day”, which counts as a rejection',
    'The approval ended: rejected',
  ]);
  await dialogOn(page)
    .getByText(/^Messages/)
    .click();
  await dialogOn(page)
    .getByText(/to Cleo Dale: Sent by email\.$/)
    .first()
    .waitFor();
});
