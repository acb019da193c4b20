import type { FrameLocator, Locator, Page } from 'playwright-core';
import { beforeEach, describe, expect, it } from 'vitest';
import { openSandbox } from '../support/open-sandbox';
import { step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { activate, button } from './keys';
import { addressOf, pageForEach, press } from './page';
import { shownByPoll } from './polls';
import { THEMES, WIDTHS } from './views';

const opened = pageForEach({
  testControls: true,
  open: () => openSandbox({ clock: 'running', port: 0, env: { COUNT_API_USE: 'on' } }),
});

beforeEach(() => opened.page.clock.install());

const PEOPLE_CHECK = 'Looking up people in Jira';

type Scope = Page | FrameLocator;
const rowsIn = (scope: Scope): Locator => scope.getByRole('region', { name: 'Site check' }).getByRole('listitem');
const rowOf = (scope: Scope, title: string): Locator => rowsIn(scope).filter({ hasText: title });
const reads = (scope: Scope, title: string, state: string): Promise<void> =>
  shownByPoll(rowOf(scope, title).getByText(state, { exact: true }));
const statesIn = (page: Page): Promise<string[]> => rowsIn(page).locator('[data-tone]').allTextContents();

async function open(route: string, theme = 'light'): Promise<Page> {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada', { theme })}#/${route}`);
  return page;
}

async function openChecked(): Promise<Page> {
  await storyOf(opened.sandbox).admin('site-check/run');
  return open('health/site-check');
}

describe('the tab', () => {
  it('starts with no results, then shows progress, and lists failures first', async () => {
    opened.sandbox.assumptions.set('users', true);
    const page = await open('health');
    await page.getByRole('tab', { name: 'Site check' }).click();
    await page.getByRole('heading', { name: 'This site hasn’t been checked yet' }).waitFor();
    await expect.poll(() => page.url()).toMatch(/#\/health\/site-check$/);
    expect([await statesIn(page), await button(page, 'Copy report').count()]).toEqual([[], 0]);

    await Promise.all([page.getByRole('progressbar').waitFor(), activate(page, 'Check this site')]);

    await shownByPoll(page.getByRole('heading', { name: /^1 of \d+ checks failed$/ }));
    await page.getByText('Checked today').waitFor();
    const states = await statesIn(page);
    expect(states.filter((state, index) => state !== states[index - 1])).toEqual(['Failed', 'Not checked', 'Works']);
    await button(rowOf(page, PEOPLE_CHECK), 'Open global permissions').waitFor();
  });

  it('passes axe and fits every width in both themes while showing a failure and a test call', async () => {
    opened.sandbox.assumptions.set('users', true);
    const page = await open('health/site-check', 'dark');
    await activate(page, 'Check this site');
    await shownByPoll(page.getByRole('heading', { name: 'checks failed' }));
    await activate(page, 'Show test call');
    await page.getByLabel('Test call', { exact: true }).waitFor();

    for (const theme of THEMES) {
      // A theme changes only the styles, so one load serves both.
      await page.evaluate(`document.documentElement.dataset.colorMode = '${theme}'`);
      for (const width of WIDTHS) {
        await page.setViewportSize({ width, height: 800 });
        expect(await seriousFaults(page), theme).toEqual([]);
        expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth'), theme).toBeLessThanOrEqual(0);
      }
    }
  });

  it('names a call that the site keeps refusing, also in Health’s overview', async () => {
    const story = storyOf(opened.sandbox);
    opened.sandbox.faults.add(
      ['realtime:publish', 'jira:PUT /rest/forge/*'].map((at) => ({
        at,
        kind: 'server-error',
        status: 403,
        times: 999,
      })),
    );
    await story.define('Hardware', [step(['ben'])], { terms: { portal: true } });
    await story.start('Hardware');
    await story.hours(2);

    const page = await open('health');
    await page.getByText('Baton is only partly working').waitFor();
    await page.getByText('Atlassian refuses live updates').waitFor();
    await page.getByRole('tab', { name: 'Site check' }).click();

    await reads(page, 'Calling Atlassian in the background', 'Failed');
  });

  it('shows the result of the test link without another check', async () => {
    const page = await openChecked();

    const [tab] = await Promise.all([page.context().waitForEvent('page'), activate(page, 'Open test link')]);
    await tab.getByRole('button').click();

    await reads(page, 'Opening external links', 'Works');
    await page.getByLabel('Test link', { exact: true }).waitFor({ state: 'detached' });
  });

  it('shows the result of the test call, and can repeat the test', async () => {
    const page = await openChecked();
    async function runCommand(): Promise<void> {
      const command = await page.getByLabel('Test call', { exact: true }).inputValue();
      const [url = '', body, ...headers] = (command.match(/'[^']*'/g) ?? []).map((part) => part.slice(1, -1)).reverse();
      await fetch(url, { method: 'POST', body, headers: Object.fromEntries(headers.map((each) => each.split(': '))) });
    }

    await activate(page, 'Show test call');
    await runCommand();
    await reads(page, 'Calling the API', 'Works');

    opened.sandbox.assumptions.set('authorization', true);
    await activate(page, 'Test again: Calling the API');
    await runCommand();
    await reads(page, 'Calling the API', 'Failed');
  });

  it('shows the site’s API use by cause, and explains the limit', async () => {
    const story = storyOf(opened.sandbox);
    // Starts in a new hour, so that the count can't restart during the test.
    opened.sandbox.clock.advance(opened.sandbox.quota.state().resetsAt - opened.sandbox.clock.now());
    for (let loads = 0; loads < 120; loads += 1) {
      await story.panel();
      opened.sandbox.clock.advance(100);
    }
    // The samples are read through an index, which lags.
    opened.sandbox.clock.advance(10_000);
    const page = await open('health/site-check');
    const card = page.getByRole('region', { name: 'Jira API use this hour' });

    await card.getByText(/^About [\d,]+ points$/).waitFor();
    expect(await card.textContent()).toMatch(/Panels and lists[1-9].*share 65,000 points an hour/);
    await activate(card, 'About the limit');
    await card.getByText('Baton pauses until the next hour').waitFor();
  });

  it('copies the report', async () => {
    const page = await openChecked();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);

    await activate(page, 'Copy report');

    await page.getByText('Report copied.').waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).toContain('Baton site check');
  });

  it('shows the report if the frame may not use the clipboard', async () => {
    const page = await openChecked();
    await page.evaluate(`navigator.clipboard.writeText = () => Promise.reject(new Error('denied')); undefined`);

    await activate(page, 'Copy report');

    expect(await page.getByLabel('Report', { exact: true }).inputValue()).toContain('Baton site check');
  });
});

it('checks the site in Get started, once, and shows what failed', async () => {
  opened.sandbox.assumptions.set('roles', true);
  const page = await open('get-started');
  await reads(page, PEOPLE_CHECK, 'Failed');
  await expect.poll(() => statesIn(page)).toEqual(['Failed']);
  expect(await seriousFaults(page)).toEqual([]);

  opened.sandbox.assumptions.set('roles', false);
  await page.reload({ waitUntil: 'networkidle' });
  await reads(page, PEOPLE_CHECK, 'Failed');

  await activate(page, 'Open site check');
  await button(page, 'Check this site').waitFor();
});

describe('with the sandbox’s controls', () => {
  async function openSandboxPage() {
    const { page, sandbox } = opened;
    await page.goto(`${sandbox.url}/#settings/health/site-check`);
    await page.getByRole('tab', { name: 'Quota and site check' }).click();
    const settings = page.frameLocator('iframe[title="Baton’s settings"]');
    await button(settings, 'Check this site').waitFor();
    return { page, sandbox, settings };
  }

  it('follows a failed check from the overview to its recovery', async () => {
    const { page, sandbox, settings } = await openSandboxPage();
    const broken = page.getByLabel('Baton may not browse users and groups');
    await broken.click();
    await expect.poll(() => sandbox.assumptions.isBroken('users')).toBe(true);
    await press(settings, 'Check this site');
    await shownByPoll(settings.getByRole('heading', { name: 'checks failed' }));

    await settings.getByRole('tab', { name: 'Overview' }).click();
    await settings.getByRole('heading', { name: `Site check failed: ${PEOPLE_CHECK}` }).waitFor();
    expect(await settings.getByRole('listitem').filter({ hasText: 'Browse users and groups' }).count()).toBe(1);
    await press(settings, 'Open site check');

    await broken.click();
    await expect.poll(() => sandbox.assumptions.isBroken('users')).toBe(false);
    await press(settings, 'Check this site');
    await reads(settings, PEOPLE_CHECK, 'Works');
  });

  it('follows a pause from its banner to its end', async () => {
    const { page, sandbox, settings } = await openSandboxPage();
    await press(page, 'Nearly use up the quota');
    await expect.poll(() => sandbox.quota.state().remaining).toBeLessThanOrEqual(3_250);
    await press(page, 'Use up the quota');
    await page.getByText(/^0 of 65,000 points/).waitFor();

    await press(settings, 'Check this site');
    const banner = settings.getByText('Baton is paused until').first();
    await banner.waitFor();

    await press(page, 'Move the clock past the reset');
    await expect.poll(() => sandbox.quota.state().remaining).toBeGreaterThan(0);
    await page.clock.fastForward(30_000);
    await banner.waitFor({ state: 'detached', timeout: 60_000 });
    await press(settings, 'Check this site');
    await reads(settings, PEOPLE_CHECK, 'Works');
  });
});
