import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../src/base/shared/durations';
import { siteSettingsTexts } from '../../static/app/src/texts/site-settings';
import { type Checkout, openCheckout } from '../support/checkout';
import { accepted, PEOPLE, step } from '../support/story';
import { addWebhook, DEPLOYS } from '../support/webhooks';
import { activate, button, confirm, pick, pickInMenu, typeInto } from './keys';
import { addressOf, focusOn, holdCall, pageForEach, press } from './page';
import { atRest, dontWaitFor } from './rest';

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

describe('a picker whose search takes time', () => {
  /** Opens a new absence. Returns the texts that are searched for, and never answers the search for `held`. */
  async function openPicker(held?: string) {
    const page = await open('my-approvals', 'settings', 'ben');
    const searched: string[] = [];
    await page.route('**/__bridge*', async (route) => {
      const text = /user\/search\?query=([\w%]+)/.exec(route.request().postData() ?? '')?.[1];
      if (text !== undefined) searched.push(text);
      return text !== undefined && text === held ? dontWaitFor(page, route.request()) : route.continue();
    });
    await activate(page, 'Set as away');
    return { page, searched, picker: page.getByRole('combobox', { name: DELEGATE }) };
  }

  it.each(['Enter', 'Save'])('doesn’t save past a typed name with %s', async (way) => {
    const { page, picker } = await openPicker('Cleo');
    await picker.fill('Cleo');

    await (way === 'Enter' ? picker.press('Enter') : activate(page, 'Save'));

    expect(await absences()).toEqual([]);
    await page.getByText('Choose “Cleo” from the list, or delete it.').waitFor();
    await focusOn(picker);
    await pick(page, DELEGATE, 'Cleo Dale');
    await activate(page, 'Save');
    await expect.poll(absences).toMatchObject([{ to: [CLEO] }]);
  });

  it('doesn’t choose from the list of an earlier text', async () => {
    const { page, picker } = await openPicker('Omar');
    await picker.fill('O');
    await page.getByRole('option', { name: 'Tom Okafor' }).waitFor();

    await page.keyboard.type('mar');
    await picker.press('Enter');

    expect(await picker.inputValue()).toBe('Omar');
    expect(await page.getByText('Tom Okafor').count()).toBe(0);
  });

  it('searches once, when typing pauses', async () => {
    const { page, picker, searched } = await openPicker();
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);

    await picker.pressSequentially('Cleo');
    await page.clock.resume();

    await page.getByRole('option', { name: 'Cleo Dale' }).waitFor();
    expect(searched).toEqual(['Cleo']);
  });

  it('doesn’t save a dialog past a typed name with Ctrl+Enter', async () => {
    const page = await open('administration', 'changes');
    const save = await holdCall(page, 'slack/save-contacts');
    await activate(page, siteSettingsTexts.contacts.edit);
    await page.getByRole('combobox').fill('Nobody');

    await page.keyboard.press('Control+Enter');

    expect(save.count()).toBe(0);
    await page.getByText('Choose “Nobody” from the list, or delete it.').waitFor();
  });

  it('doesn’t save an editor past a typed name', async () => {
    const page = await open('my-approvals', `pools/${company.pool}/edit`);
    const save = await holdCall(page, 'pools/save');
    await page.getByRole('combobox').first().fill('Nobody');

    await button(page, 'Save').click();

    expect(save.count()).toBe(0);
    await page.getByText('Choose “Nobody” from the list, or delete it.').waitFor();
  });
});

describe('a read that is older than a save', () => {
  /** Returns to the browser tab, and lets the answer of the read that this causes arrive after `save`. */
  async function readDuring(call: string, save: () => Promise<void>): Promise<void> {
    const { page } = opened;
    const read = await holdCall(page, call, 'answer');
    await page.evaluate(`document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))`);
    await expect.poll(read.count).toBe(1);
    await save();
    const arrived = page.waitForEvent('requestfinished', (request) => request.postData()?.includes(call) === true);
    read.release();
    await arrived;
    await atRest(page);
  }

  it('leaves the new delegate on the page', async () => {
    const page = await open('my-approvals', 'settings', 'ben');
    await activate(page, 'Set as away');
    await pick(page, DELEGATE, 'Cleo Dale');

    await readDuring('delegations/list', () => activate(page, 'Save'));

    expect(await page.getByRole('button', { name: /^Remove/ }).count()).toBe(1);
  });

  it('leaves direct requests off', async () => {
    accepted(await company.admin('direct/save', { isOn: true }));
    await company.define('Deploys', [step(['ben'])]);
    const page = await open('administration', 'approvals');

    await readDuring('direct/get', () => activate(page, 'Turn off direct requests'));

    expect(await button(page, 'Turn on direct requests').count()).toBe(1);
  });
});

describe('a change during a save', () => {
  it('stays as an unsaved change', async () => {
    accepted(await company.admin('slack/save-settings', { titlesOnly: true }));
    const page = await open('administration', 'slack');
    const save = await holdCall(page, 'slack/save-settings');
    await page.getByLabel('Titles only').press('Space');
    await activate(page, 'Save');

    await page.getByLabel('Titles only').press('Space');
    save.release();
    await expect.poll(slackSettings).toMatchObject({ titlesOnly: false });
    await atRest(page);

    expect(await page.getByLabel('Titles only').isChecked()).toBe(true);
    await activate(page, 'Save');
    await expect.poll(slackSettings).toMatchObject({ titlesOnly: true });
  });

  it.each([
    ['dialog', 'administration', 'changes', 'Edit retention', 'retention/save', 'Days to keep notifications'],
    ['form', 'my-approvals', 'settings', 'Set as away', 'delegations/save', DELEGATE],
  ])('can’t be typed into a %s that closes after the save', async (_kind, module, route, opener, call, label) => {
    const page = await open(module, route);
    const save = await holdCall(page, call);
    await activate(page, opener);
    const field = page.locator('input').and(page.getByLabel(label));
    const sent = await field.inputValue();
    await activate(page, 'Save');
    await expect.poll(save.count).toBe(1);

    await field.press('7');
    await page.keyboard.insertText('3');

    expect(await field.inputValue()).toBe(sent);
  });
});

describe('a menu whose action makes a call', () => {
  it.each([
    ['Pause', 'automation/webhooks', 'webhooks/list', 1],
    // Both the active and the archived definitions are read again.
    ['Restore', 'approvals', 'definitions/list', 2],
  ])('looks busy after %s, until the result shows', async (action, route, reload, reads) => {
    await addWebhook(company, { events: ['approval.started'] });
    await company.admin('definitions/archive', {
      id: await company.define('Deploys', [step(['ben'])]),
      archived: true,
    });
    await company.settle(1);
    const page = await open('administration', route);
    if (action === 'Restore') await page.getByText('Archived definitions').click();
    await button(page, 'More actions for Deploys').waitFor();
    const read = await holdCall(page, reload);
    const busy = button(page, 'More actions for Deploys').and(page.locator('[aria-busy="true"]'));

    await pickInMenu(page, 'Deploys', action);
    await expect.poll(read.count).toBe(reads);

    expect(await busy.count()).toBe(1);
    read.release();
    await busy.waitFor({ state: 'detached' });
  });
});

it('creates a definition once if the answer to its save is lost', async () => {
  const file = { name: 'Travel', steps: [step(['ben'])] };
  const buffer = Buffer.from(JSON.stringify(file));
  const saves = await loseOnce('definitions/save', 'answer');
  const page = await open('administration', 'approvals/new');
  await page.getByText('Import a file').click();
  await page.getByLabel('File (JSON)').setInputFiles({ name: 'travel.json', mimeType: 'application/json', buffer });
  await press(page, 'Save');
  await page.getByText('Couldn’t save').waitFor();

  await press(page, 'Save');

  await button(page, 'Edit Travel').waitFor();
  const definitions = accepted(await company.admin('definitions/list'));
  expect([saves.length, definitions.filter(({ name }) => name === file.name).length]).toEqual([2, 1]);
});
