import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../src/base/shared/durations';
import { type Checkout, openCheckout } from '../support/checkout';
import { accepted, PEOPLE } from '../support/story';
import { addWebhook, DEPLOYS } from '../support/webhooks';
import { activate, button, confirm, pick, pickInMenu, typeInto } from './keys';
import { addressOf, pageForEach } from './page';

let company: Checkout;
const opened = pageForEach({
  allowed: /ERR_FAILED/,
  async open() {
    company = await openCheckout({ port: 0 });
    return company.sandbox;
  },
});

const [BEN, CLEO, DEV] = [PEOPLE.ben.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const DELEGATE = 'Delegate for approvals';

async function open(module: string, route: string, by = 'ada'): Promise<Page> {
  await opened.page.goto(`${addressOf(module, opened.sandbox, by)}#/${route}`);
  return opened.page;
}

/** Breaks the connection in the next request for `call`. Returns the inputs of all requests for it. */
async function loseOnce(call: string, what: 'request' | 'answer'): Promise<readonly { requestId?: string }[]> {
  const inputs: { requestId?: string }[] = [];
  await opened.page.route('**/__bridge*', async (route) => {
    const { data } = route.request().postDataJSON() ?? {};
    if (data?.functionKey !== call || inputs.push(data.payload) > 1) return route.continue();
    if (what === 'answer') await route.fetch();
    await route.abort();
  });
  return inputs;
}

const absences = async () => accepted(await company.own('delegations/list', 'ben'));
const slackSettings = async () => accepted(await company.admin('slack/get')).settings;

async function saveAbsenceWithCleo(lost: 'request' | 'answer'): Promise<Page> {
  await loseOnce('delegations/save', lost);
  const page = await open('my-approvals', 'settings', 'ben');
  await activate(page, 'Set as away');
  await pick(page, DELEGATE, 'Cleo Dale');
  await activate(page, 'Save');
  await page.getByText('Couldn’t save the absence').waitFor();
  return page;
}

describe('Try again', () => {
  it.each(['request', 'answer'] as const)('saves the delegate whom the form shows after a lost %s', async (lost) => {
    const page = await saveAbsenceWithCleo(lost);
    if (lost === 'answer') await page.getByText('Cleo Dale can decide for you').waitFor();

    await page.getByRole('combobox', { name: DELEGATE }).press('Backspace');
    await pick(page, DELEGATE, 'Dev Ellis');
    await activate(page, 'Try again');

    await page.getByRole('form', { name: 'Absence' }).waitFor({ state: 'detached' });
    expect(await absences()).toMatchObject([{ to: [DEV] }]);
  });

  it('saves the corrected retention, and closes its dialog', async () => {
    await loseOnce('retention/save', 'request');
    const page = await open('administration', 'changes');
    await activate(page, 'Edit retention');
    await typeInto(page.getByLabel('Days to keep notifications'), '73');
    await activate(page, 'Save');
    await page.getByText('Couldn’t save the retention').waitFor();

    await typeInto(page.getByLabel('Days to keep notifications'), '730');
    await confirm(page, 'Try again');

    expect(accepted(await company.admin('retention/get')).days).toBe(730);
  });

  it('saves a setting that was ticked after the failure', async () => {
    await loseOnce('slack/save-settings', 'request');
    const page = await open('administration', 'slack');
    await page.getByLabel('Comments in channels').check();
    await activate(page, 'Save');

    await page.getByLabel('Titles only').check();
    await activate(page, 'Try again');

    await expect.poll(slackSettings).toMatchObject({ commentsInChannels: true, titlesOnly: true });
  });

  it('keeps the request ID of an unchanged override, so that it is added once', async () => {
    const inputs = await loseOnce('schedule/override', 'answer');
    const page = await open('my-approvals', `pools/${company.pool}/on-call`);
    await page
      .getByRole('button', { name: /^More actions/ })
      .first()
      .click();
    await page.getByRole('menuitem', { name: 'Add override' }).click();
    await pick(page, 'Person', 'Tom Okafor');
    await activate(page.getByRole('dialog'), 'Add override');

    await confirm(page, 'Try again');

    expect(inputs).toEqual([inputs[0], inputs[0]]);
    expect(accepted(await company.admin('schedule/get', { poolId: company.pool })).overrides).toHaveLength(1);
  });

  it('still saves the file of an export outside a form', async () => {
    await loseOnce('site/export', 'request');
    const page = await open('administration', 'changes');
    await activate(page, 'Export setup');

    const [download] = await Promise.all([page.waitForEvent('download'), activate(page, 'Try again')]);

    expect(download.suggestedFilename()).toMatch(/\.json$/);
  });
});

describe('a form that is open while a colleague saves', () => {
  it('leaves Titles only on, and then shows it', async () => {
    const page = await open('administration', 'slack');
    await page.getByLabel('Comments in channels').check();
    accepted(await company.admin('slack/save-settings', { titlesOnly: true }));

    await activate(page, 'Save');

    await expect.poll(slackSettings).toMatchObject({ commentsInChannels: true, titlesOnly: true });
    await expect.poll(() => page.getByLabel('Titles only').isChecked()).toBe(true);
    expect(await page.getByText('Not saved yet').count()).toBe(0);
  });

  it('follows the settings when it reads them again, and has nothing to save', async () => {
    const page = await open('administration', 'slack');
    await page.getByLabel('Titles only').waitFor();
    accepted(await company.admin('slack/save-settings', { titlesOnly: true }));

    await activate(page, 'Send a test message');

    await expect.poll(() => page.getByLabel('Titles only').isChecked()).toBe(true);
    expect(await button(page, 'Save').count()).toBe(0);
  });

  it('keeps the delegate whom an admin has named meanwhile', async () => {
    const from = company.sandbox.clock.now();
    const terms = { from, until: from + DAY_MS, definitions: 'all', to: [CLEO] };
    const [{ id }] = accepted(await company.own('delegations/save', 'ben', terms));
    const page = await open('my-approvals', 'settings', 'ben');
    await page.getByRole('list', { name: 'Your absences' }).getByRole('button', { name: /^Edit/ }).click();
    accepted(await company.admin('person/save-absence', { ...terms, accountId: BEN, id, to: [DEV] }));

    await activate(page, 'In two weeks');
    await activate(page, 'Save');

    await page.getByText('Dev Ellis can decide for you').waitFor();
    expect((await absences())[0].until).toBeGreaterThan(from + 13 * DAY_MS);
  });

  it('renames a webhook without restoring its old URL, or that URL’s host', async () => {
    const events = ['approval.started'];
    await addWebhook(company, { events });
    const page = await open('administration', 'automation/webhooks');
    await pickInMenu(page, 'Deploys', 'Edit');
    const url = 'https://builds.example/baton';
    company.sandbox.egress.allow(DEPLOYS.id, new URL(url).origin);
    accepted(await company.admin('webhooks/update', { ...DEPLOYS, events, url }));

    await typeInto(page.getByLabel('Name'), 'Builds');
    await confirm(page, 'Save');

    expect(accepted(await company.admin('webhooks/list')).webhooks).toMatchObject([{ name: 'Builds', url }]);
    expect(JSON.stringify(company.sandbox.egress.all())).not.toContain('deploys.example');
  });
});
