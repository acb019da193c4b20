import { expect, it } from 'vitest';
import { openSandbox } from '../support/open-sandbox';
import { worldWithTeamManagedSpace } from '../support/space-admins';
import { pick } from './keys';
import { addressOf, pageForEach } from './page';

const FINISH = { project: 'SHOP', transition: '21' };

const opened = pageForEach({
  open: () => openSandbox({ clock: 'running', port: 0, world: worldWithTeamManagedSpace }),
});

it('lets the admin of a team-managed space add the workflow rule', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('approval-gate.create', sandbox, 'ben', FINISH));

  await pick(page, 'Approval definition', 'Release approval');
  await page.evaluate("postMessage({ source: 'sandbox-editor' }, location.origin)");

  await expect.poll(() => sandbox.jira.validators(FINISH).length).toBe(1);
  await page.goto(addressOf('approval-gate.view', sandbox, 'ben', FINISH));
  await page.getByText('“Release approval”').waitFor();
});
