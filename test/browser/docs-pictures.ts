/**
 * The pictures in docs/images. They show the company that `npm start` opens, with its past. Their widths suit Arial or
 * Liberation Sans as the system's font. With DejaVu Sans, titles wrap.
 */

import type { Browser, Locator, Page } from 'playwright-core';
import { TRAVEL_POLICY } from '../../sandbox/past/company';
import { createSandbox, type Sandbox } from '../../sandbox/sandbox';
import { companyWorld } from '../../sandbox/world/service-desk';
import { accountId } from '../../sandbox/world/world';
import { SHOP_2, storyOf } from '../support/story';
import { activate, addOption, pick, typeInto } from './keys';

const VIEWPORT = { width: 1090, height: 900 };
const MARGIN_PX = 24;
/** Long enough for an edited page to go back to its approver. */
const RENEWAL_MS = 37 * 60_000;

/** The box around all text, controls, and borders. It is a string because the tests have no DOM types. */
const CONTENT_BOX = `(() => {
  const boxes = [...document.querySelectorAll('#root *')].filter((each) => each.checkVisibility()).flatMap((each) => {
    if (each.matches('button, svg') || getComputedStyle(each).borderBottomWidth !== '0px') return each.getBoundingClientRect();
    return [...each.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE && each.offsetWidth > 1).map((node) => {
      const range = new Range();
      range.selectNode(node);
      return range.getBoundingClientRect();
    });
  }).filter(({ width }) => width > 1);
  const edges = (side) => boxes.map((box) => box[side]);
  return { left: Math.min(...edges('left')), right: Math.max(...edges('right')), bottom: Math.max(...edges('bottom')) };
})()`;

/** Lifts a message or a conversation out of the sandbox's frames. */
const alone = (selector: string): string => `${selector} {
  position: fixed; inset: 0 auto auto 0; z-index: 9999; width: 640px; padding: 20px;
  background: white; outline: 2px solid white;
}`;

const KEEP_FIVE_ROWS = `for (const row of [...document.querySelectorAll('tbody tr')].slice(5)) row.style.display = 'none'`;

type Stage = { readonly browser: Browser; readonly sandbox: Sandbox };
type View = {
  readonly module: string;
  readonly route?: string;
  readonly query?: Record<string, string>;
  readonly width?: number;
  readonly prepare?: (page: Page) => Promise<unknown>;
  /** A text that appears once the view has loaded. */
  readonly text: string;
};

const fileOf = (name: string): string => `docs/images/${name}.png`;

async function open({ browser, sandbox }: Stage, path: string, viewport = VIEWPORT, density = 1): Promise<Page> {
  const page = await browser.newPage({
    locale: 'en-US',
    timezoneId: 'Europe/Berlin',
    reducedMotion: 'reduce',
    viewport,
    deviceScaleFactor: density,
  });
  // Indexes would never catch up on a stopped clock, and Jira's per-second limits would never reset.
  sandbox.clock.advance(5_000);
  await page.clock.setSystemTime(sandbox.clock.now());
  await page.goto(`${sandbox.url}${path}`);
  return page;
}

async function saveView(stage: Stage, name: string, view: View): Promise<void> {
  const { module, route = '', width = VIEWPORT.width } = view;
  const query = new URLSearchParams({ accountId: accountId('ada'), ...view.query });
  const page = await open(stage, `/apps/${module}/?${query}#/${route}`, { ...VIEWPORT, width });
  await view.prepare?.(page);
  await page.getByText(view.text).filter({ visible: true }).first().waitFor();
  await page.waitForLoadState('networkidle');
  await page.locator('.loading').first().waitFor({ state: 'detached' });
  await page.evaluate('document.activeElement.blur(); scrollTo(0, 0)');
  const { left, right, bottom } = await page.evaluate<Record<'left' | 'right' | 'bottom', number>>(CONTENT_BOX);
  const x = Math.max(0, left - MARGIN_PX);
  const clip = { x, y: 0, width: right + MARGIN_PX - x, height: bottom + MARGIN_PX };
  await page.screenshot({ path: fileOf(name), clip, fullPage: true, animations: 'disabled' });
  await page.close();
}

async function savePast(stage: Stage): Promise<void> {
  await saveView(stage, 'all-approvals', { module: 'my-approvals', route: 'all', text: 'Trade fair booth' });
  await saveView(stage, 'where-time-goes', { module: 'my-approvals', route: 'all/time', text: 'waits longest at' });
  await saveView(stage, 'my-work', {
    module: 'my-approvals',
    route: 'approvals',
    query: { accountId: accountId('dev') },
    text: 'FIN-',
  });
  await saveView(stage, 'history', { module: 'administration', route: 'slack/history/q=FIN-3', text: 'Dev Ellis' });
  await saveView(stage, 'editor', {
    module: 'administration',
    route: 'approvals',
    prepare: writeHardwareOrder,
    text: 'is at least 5000',
  });
}

/** Follows "Write a definition" in docs/guides/approvals.md, without saving. */
async function writeHardwareOrder(page: Page): Promise<void> {
  await activate(page, 'Create definition');
  await activate(page, 'Start from scratch');
  await typeInto(page.getByRole('textbox', { name: 'Name' }), 'Hardware order');
  await activate(page, 'nobody yet');
  await pick(page, 'People', 'Ben Castle');

  await activate(page, 'Add step');
  for (const name of ['Cleo Dale', 'Dev Ellis']) await pick(page, 'People', name);
  await activate(page, 'All of them');
  await choose(page, 'Must approve', 'One of them');

  await addOption(page.getByRole('listitem').filter({ hasText: 'Step 2' }), 'Only if…');
  await pick(page, 'Field', 'Amount');
  await choose(page, 'Comparison', 'is at least');
  await typeInto(page.getByRole('textbox', { name: 'Number' }), '5000');
  await page.keyboard.press('Escape');
}

/** Chooses an option in a select that can't be typed into. */
async function choose(page: Page, field: string, option: string): Promise<void> {
  await page.getByRole('combobox', { name: field }).press('ArrowDown');
  await page.getByRole('option', { name: option, exact: true }).click();
}

async function saveRequest(stage: Stage): Promise<void> {
  const story = storyOf(stage.sandbox);
  await story.start('Release approval');
  const page = await open(stage, '/#SHOP-1', { width: 1500, height: 1105 }, 2);
  const message = page.getByRole('region', { name: 'Slack of Cleo Dale' }).locator('.message');
  await page.frameLocator('.work-item iframe').getByText('Cleo Dale').first().waitFor();
  await message.waitFor();
  await page.screenshot({ path: fileOf('sandbox'), scale: 'css', animations: 'disabled' });
  await message.screenshot({ path: fileOf('slack-request'), style: alone('.message') });
  await page.close();

  await story.decide('cleo', 'approve', 'The release notes look good.');
  await saveView(stage, 'panel', {
    module: 'approval-panel',
    query: { issueKey: 'SHOP-1' },
    width: 560,
    // Jira puts the margin around a panel.
    prepare: (panel) => panel.evaluate(`document.body.style.padding = '${MARGIN_PX}px'`),
    text: 'Cleo Dale',
  });
}

/** Cleo is asked about a page that has changed since she approved it. */
async function saveSecondRequest(stage: Stage): Promise<void> {
  const story = storyOf(stage.sandbox);
  const { pageId } = TRAVEL_POLICY;
  const storage = String(stage.sandbox.confluence.page(pageId)?.body.value)
    .replace('>150', '>450')
    .replace('>66<', '>80<')
    .replace('<p>Every expense needs a receipt.</p>', '');
  await story.editPage(pageId, accountId('ada'), { storage });
  await stage.sandbox.travel(RENEWAL_MS);

  const page = await open(stage, '/', VIEWPORT, 2);
  const message = page.getByRole('region', { name: 'Slack of Cleo Dale' }).locator('.message').last();
  await message.getByRole('button', { name: 'Read changes' }).waitFor();
  await message.screenshot({ path: fileOf('slack-changes'), style: alone('.message') });
  await page.close();
}

/** Two of three people have voted in #releases. */
async function saveThread(stage: Stage): Promise<void> {
  const story = storyOf(stage.sandbox);
  // Dev has no vote, so the picture keeps the requester and the voters apart.
  await story.start('Release date', { by: 'dev' });
  const page = await open(stage, '/', { width: 1500, height: 1105 }, 2);
  await page.getByRole('tab', { name: 'A vote' }).click();
  const vote = (within: Locator) => within.getByRole('button', { name: /^Vote/ }).press('Enter');
  for (const name of ['Ben Castle', 'Cleo Dale']) {
    const slack = page.getByRole('region', { name: `Slack of ${name}` });
    const form = slack.getByRole('dialog');
    await Promise.all([page.waitForResponse('**/slack/click'), vote(slack)]);
    await stage.sandbox.drain();
    await form.getByRole('radio', { name: 'Thursday' }).press('Space');
    await Promise.all([page.waitForResponse('**/slack/submit'), vote(form)]);
    await story.settle(2);
  }
  // Ada hasn't voted, so her window has no confirmation that only she would see.
  const selector = '[aria-label="Slack of Ada Brook"] .messages';
  const thread = page.locator(selector);
  await thread.locator('[data-reply="true"]', { hasText: '2 of 3 voted' }).waitFor();
  await thread.screenshot({
    path: fileOf('slack-thread'),
    style: `${alone(selector)} .ring, .to-ring { visibility: hidden; }`,
  });
  await page.close();
}

async function saveNotificationHistory(stage: Stage): Promise<void> {
  const story = storyOf(stage.sandbox);
  const place = SHOP_2;
  // Dev has no Slack user, and Jira refuses to send his email.
  stage.sandbox.faults.add([
    { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status: 400, times: 9 },
  ]);
  await story.start('Purchase', { place });
  await story.decide('ben', 'approve', { place });
  await story.settle(2);
  await saveView(stage, 'notification-history', {
    module: 'administration',
    route: 'slack/history',
    width: 1000,
    async prepare(page) {
      await page.getByRole('row', { name: 'FAILED' }).first().waitFor();
      await page.evaluate(KEEP_FIVE_ROWS);
    },
    text: 'UPDATED',
  });
}

/** These two use a company without a past, so that the other pictures don't show their approvals and faults. */
async function saveMessages(browser: Browser): Promise<void> {
  const sandbox = await createSandbox({ world: companyWorld, port: 0, log: () => undefined });
  try {
    await saveThread({ browser, sandbox });
    await saveNotificationHistory({ browser, sandbox });
  } finally {
    await sandbox.close();
  }
}

async function saveRouting(stage: Stage): Promise<void> {
  await saveView(stage, 'set-up-routing', {
    module: 'space-routing',
    query: { project: 'FIN' },
    async prepare(page) {
      for (const name of ['Ben Castle', 'Cleo Dale', 'Dev Ellis']) await pick(page, 'Who takes the work?', name);
      await page.getByText('Dev Ellis', { exact: true }).nth(1).waitFor();
    },
    text: 'of the last',
  });

  // Team load gets work that waits, and none that it would offer to route.
  const story = storyOf(stage.sandbox);
  await story.assignItem('SHOP-2', accountId('ada'), accountId('ada'));
  for (const summary of ['Show the total before shipping', 'Remember the last address']) {
    await story.createItem(accountId('ada'), { summary, issuetype: { name: 'Story' } });
    await story.settle(4);
  }
  await saveView(stage, 'team-load', { module: 'my-approvals', route: 'load', text: 'accepted in time' });
}

export async function saveDocsPictures(browser: Browser): Promise<void> {
  await saveMessages(browser);
  const sandbox = await createSandbox({ past: true, port: 0, log: () => undefined });
  const stage = { browser, sandbox };
  try {
    await savePast(stage);
    await saveRequest(stage);
    // After the request, Health has messages of today to count.
    await saveView(stage, 'health', { module: 'administration', route: 'health', text: 'Lena Vogt is deactivated' });
    await saveRouting(stage);
    await saveSecondRequest(stage);
    await sandbox.reinstall();
    await saveView(stage, 'get-started', { module: 'administration', route: 'get-started', text: '0 of 3 done' });
  } finally {
    await sandbox.close();
  }
}
