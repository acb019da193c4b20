import { expect, it } from 'vitest';
import { PEOPLE } from '../support/story';
import { pick } from './keys';
import { addressOf, focusOn, pageForEach, startApproval } from './page';

const FINISH = { project: 'SHOP', transition: '21' };

const opened = pageForEach();

it('adds a workflow rule that blocks the transition until the chosen definition is approved', async () => {
  const { page, sandbox } = opened;
  const rules = () => sandbox.jira.validators(FINISH);
  /** Posts the message that the workflow editor sends when its own button is pressed. */
  const save = () => page.evaluate("postMessage({ source: 'sandbox-editor' }, location.origin)");
  async function finish(): Promise<number> {
    const url = `${sandbox.world.site.url}/rest/api/3/issue/SHOP-1/transitions`;
    const request = new Request(url, {
      method: 'POST',
      body: JSON.stringify({ transition: { id: FINISH.transition } }),
    });
    return (await sandbox.jira.fetch(request, { type: 'user', accountId: PEOPLE.dev.accountId })).status;
  }

  await page.goto(addressOf('approval-gate.create', sandbox, 'ada', FINISH));
  await page.getByText('Select a definition').waitFor();
  await save();
  await page.getByText('Choose the definition that has to be approved.').waitFor();
  expect(rules()).toEqual([]);
  await pick(page, 'Approval definition', 'Release approval');
  await save();
  await expect.poll(() => rules().length).toBe(1);
  await focusOn(page.getByRole('combobox'));
  expect(await finish()).toBe(400);
  await page.goto(addressOf('approval-gate.view', sandbox, 'ada', FINISH));
  await page.getByText('“Release approval”').waitFor();

  await page.goto(addressOf('approval-panel', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await startApproval(page, 'Release approval');
  await page.getByText('Waiting for Ben Castle and Cleo Dale').waitFor();
  for (const name of ['ben', 'cleo'] as const) {
    await page.goto(addressOf('approval-panel', sandbox, name, { issueKey: 'SHOP-1' }));
    await page.getByRole('button', { name: 'Approve', exact: true }).click();
    await page.getByText('You approved', { exact: false }).first().waitFor();
  }

  await expect.poll(finish).toBe(204);
});
