import { type Browser, chromium, type Frame, type Page } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import type { Sandbox } from '../../sandbox/sandbox';
import type { Checkout } from '../support/checkout';
import { createPage } from '../support/filled-space';
import { openSandbox } from '../support/open-sandbox';
import { accepted } from '../support/story';
import { addressOf, press } from './page';
import { atRest, dontWaitFor, watchTraffic } from './rest';
import { addressOfScreen, openBusyCompany, SCREENS, type Screen, stopPolling } from './screens';
import { DISTINCT_SCREENS, stepsBelow } from './views';

/**
 * Runs in the page. Each call to the app or the product waits in `heldCalls` until the test releases it. A page
 * that stops waiting after some seconds never does so, however busy the machine is.
 */
const HOLD_CALLS = `{
  const wait = setTimeout;
  window.setTimeout = (run, ms, ...args) => (ms >= 5_000 ? 0 : wait(run, ms, ...args));
  const send = fetch;
  window.heldCalls = [];
  window.fetch = async (url, options) => {
    const { cmd, data } = String(url).includes('__bridge') ? JSON.parse(options.body) : {};
    if (cmd === 'invoke' || cmd === 'fetchProduct')
      await new Promise((release) => heldCalls.push({ name: data.functionKey ?? data.restPath.split('?')[0], release }));
    return send(url, options);
  };
}`;

/** Runs in the page. A control keeps its first name, and one that replaces it under that name counts as the same. */
const LOOK = `{
  window.firstNames ??= new WeakMap();
  const counts = {};
  const controls = {};
  for (const control of document.querySelectorAll('a[href], button, input, select, summary, textarea, [role=tab]')) {
    if (!control.checkVisibility({ visibilityProperty: true }) || control.disabled) continue;
    const label = control.ariaLabel || control.labels?.[0]?.textContent || control.textContent;
    const name = firstNames.get(control) ?? label.slice(0, 40);
    firstNames.set(control, name);
    counts[name] = (counts[name] ?? 0) + 1;
    // The whole box of a select takes a click, while its input only follows the chosen values.
    const { x, y } = (control.closest('.-control') ?? control).getBoundingClientRect();
    controls[counts[name] > 1 ? name + ' #' + counts[name] : name] = { x: x + scrollX, y: y + scrollY };
  }
  ({ controls, lines: document.body.innerText.split(/[\\n\\t]/), held: heldCalls.map(({ name }) => name) });
}`;

type Look = {
  readonly controls: Readonly<Record<string, { x: number; y: number }>>;
  readonly lines: readonly string[];
  readonly held: readonly string[];
};
type Order = 'as asked' | 'in reverse';

const TOLERANCE_PX = 2;
/** An ellipsis by itself, or the ID of an account, a field, a group or a pool, or a Slack channel. */
const PLACEHOLDER = /(?<!\p{L})…|\d{6}:\w|customfield_\d|[\da-f]{8}-[\da-f]{4}|\b[CGTU](?=[A-Z]*\d)[A-Z\d]{6,}\b/u;
/** Opening this view takes answers to calls. */
const NEEDS_ANSWERS = 'replace';

let browser: Browser;
let page: Page;
let company: Checkout;
let sites: Record<'a busy site' | 'a site without Slack', Sandbox>;

beforeAll(async () => {
  company = await openBusyCompany();
  sites = {
    'a busy site': company.sandbox,
    'a site without Slack': await openSandbox({ prepare: false, port: 0 }),
  };
  browser = await chromium.connect(inject('browser'));
  page = await browser.newPage({ viewport: { width: 1_200, height: 1_000 }, reducedMotion: 'reduce' });
  await watchTraffic(page);
  await stopPolling(page);
  await page.addInitScript(HOLD_CALLS);
});

afterAll(async () => {
  await browser.close();
  for (const sandbox of Object.values(sites)) await sandbox.close();
});

async function look(frame: Frame): Promise<Look> {
  await atRest(page);
  return frame.evaluate(LOOK);
}

function movesBetween(before: Look, after: Look): readonly string[] {
  return Object.entries(before.controls).flatMap(([name, from]) => {
    const to = after.controls[name] ?? from;
    const [x, y] = [Math.round(to.x - from.x), Math.round(to.y - from.y)];
    return Math.max(Math.abs(x), Math.abs(y)) > TOLERANCE_PX ? [`“${name}” by ${x}, ${y}`] : [];
  });
}

/** Releases the calls one at a time, until the view has loaded. Returns what has moved, or has stood for a name. */
async function faultsWhileLoading(
  sandbox: Sandbox,
  order: Order,
  frame = page.mainFrame(),
): Promise<readonly string[]> {
  const faults: string[] = [];
  const lines = new Set<string>();
  let before = await look(frame);
  while (before.held.length > 0 || (await frame.locator('.loading').count()) > 0) {
    // Jira's per-second limits would never reset on a stopped clock.
    sandbox.clock.advance(1_000);
    const next = order === 'as asked' ? 0 : before.held.length - 1;
    if (before.held.length > 0) await frame.evaluate(`heldCalls.splice(${next}, 1)[0].release()`);
    const after = await look(frame);
    const [move, ...others] = movesBetween(before, after);
    if (move !== undefined) faults.push(`${before.held[next]} moves ${move} px, and ${others.length} more`);
    for (const line of before.lines) lines.add(line);
    before = after;
  }
  const placeholders = [...lines].filter((line) => PLACEHOLDER.test(line) && !before.lines.includes(line));
  return [...faults, ...placeholders.map((line) => `reads “${line}”`)];
}

async function faultsOfScreen(sandbox: Sandbox, screen: Screen, order: Order, notice?: string): Promise<string[]> {
  // Changing only the URL's fragment wouldn't reload the page.
  await page.goto('about:blank');
  await page.goto(addressOfScreen(sandbox, screen));
  const faults = [...(await faultsWhileLoading(sandbox, order))];
  if (notice !== undefined) expect(await page.locator('body').textContent()).toContain(notice);
  const opensViews = order === 'as asked' && sandbox === sites['a busy site'] && DISTINCT_SCREENS.includes(screen);
  for (const [name, open] of opensViews ? await stepsBelow(page, screen) : []) {
    if (name === NEEDS_ANSWERS) continue;
    await open(page);
    faults.push(...(await faultsWhileLoading(sandbox, order)).map((fault) => `${name}: ${fault}`));
  }
  return faults;
}

const BUSY_NOTICES: Record<string, string | undefined> = { 'space-approvals': 'no approval' };
const ADMIN_SCREENS = DISTINCT_SCREENS.filter(({ module }) => module.type === 'jira:adminPage');
/** These pages tell of Slack in their own words. */
const WITH_OWN_NOTICE = ['get-started', 'health', 'slack'];

it.each(SCREENS)('keeps $name still while its calls answer', async (screen) => {
  const faults = [];
  for (const order of ['as asked', 'in reverse'] as const) {
    const found = await faultsOfScreen(sites['a busy site'], screen, order, BUSY_NOTICES[screen.name]);
    faults.push(...found.map((fault) => `${order}: ${fault}`));
  }
  expect(faults).toEqual([]);
});

it.each(ADMIN_SCREENS)('keeps $name still when it learns that Slack isn’t connected', async (screen) => {
  const notice = WITH_OWN_NOTICE.includes(screen.route) ? undefined : 'Slack isn’t connected';
  expect(await faultsOfScreen(sites['a site without Slack'], screen, 'as asked', notice)).toEqual([]);
});

async function visit(module: string, by: string, place: Record<string, string> = {}, route = ''): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`${addressOf(module, sites['a busy site'], by, place)}#/${route}`);
  await atRest(page);
}

async function faultsOfDialog(): Promise<readonly string[]> {
  const frame = await (await page.locator('iframe[title="Dialog"]').elementHandle())?.contentFrame();
  if (!frame) return ['no dialog'];
  await frame.locator('footer').waitFor();
  const faults = await faultsWhileLoading(sites['a busy site'], 'as asked', frame);
  await frame.locator('footer button').first().press('Enter');
  await page.locator('iframe[title="Dialog"]').waitFor({ state: 'detached' });
  return faults;
}

it('keeps the request dialog still while it loads its subject', async () => {
  await visit('sign-offs', 'ada', { contentId: createPage(company, 'Gifts').id });
  await faultsWhileLoading(sites['a busy site'], 'as asked');
  await press(page, 'Request approval');

  expect(await faultsOfDialog()).toEqual([]);
});

it.each(['ada', 'ben'])('keeps each dialog in the menu of an approval still for %s', async (viewer) => {
  const items = page.getByRole('menuitem');
  async function openMenu(): Promise<void> {
    await press(page, 'More actions for Release approval');
    await faultsWhileLoading(sites['a busy site'], 'as asked');
  }
  await visit('approval-panel', viewer, { issueKey: 'SHOP-1' });
  await faultsWhileLoading(sites['a busy site'], 'as asked');
  await openMenu();
  const names = await items.allTextContents();
  await page.keyboard.press('Escape');

  expect(names.length).toBeGreaterThan(2);
  for (const name of names) {
    await openMenu();
    await items.filter({ hasText: name }).press('Enter');
    expect.soft(await faultsOfDialog(), name).toEqual([]);
  }
});

it('keeps My settings still for someone who has shifts during an absence', async () => {
  const sandbox = sites['a busy site'];
  const from = sandbox.clock.now();
  const absence = { from, until: from + 3 * 86_400_000, definitions: 'all', to: [] };
  accepted(await company.call('sam', 'delegations/save', absence));

  for (const order of ['as asked', 'in reverse'] as const) {
    await visit('my-approvals', 'sam', {}, 'settings');
    expect(await faultsWhileLoading(sandbox, order)).toEqual([]);
    expect(await page.locator('body').innerText()).toContain('Who should cover your shifts?');
  }
});

it('draws a question with its card, and not once another script has arrived', async () => {
  accepted(await company.act('ben', { type: 'ask', step: 0, comment: 'Is mobile included?' }));
  await visit('approval-panel', 'ben', { issueKey: 'SHOP-1' });
  await page.route('**/assets/*.js', (route) => dontWaitFor(page, route.request()));

  expect(await faultsWhileLoading(sites['a busy site'], 'as asked')).toEqual([]);
  expect(await page.locator('body').innerText()).toContain('Is mobile included?');
  await page.unrouteAll();
});
