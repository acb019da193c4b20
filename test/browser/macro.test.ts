import { expect, it } from 'vitest';
import { MACRO_LINE } from '../../sandbox/confluence/macro';
import { openMacro } from '../support/sign-offs';
import { PEOPLE, RETURN_POLICY, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { addressOf, dialogOn, pageForEach, press } from './page';
import { measureScreen, SCREENS, stopPolling } from './screens';

const opened = pageForEach({ testControls: true });
const place = RETURN_POLICY;

it('inserts the macro, accepts a decision in it, shows it as outdated after an edit, and links to the approved version', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const macro = page.frameLocator('iframe[title="Approvals macro"]');
  await page.goto(`${sandbox.url}/#page-${place.id}`);
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByRole('button', { name: 'Insert Baton’s macro' }).click();
  await macro.getByText('Drafts aren’t approved').waitFor();
  await page.getByRole('button', { name: 'Publish' }).click();
  await press(macro, 'Request approval');
  await dialogOn(page).getByRole('heading', { name: 'Request approval' }).waitFor();
  await press(dialogOn(page), 'Cancel');

  await story.start('Policy page', { place });
  await story.decide('ben', 'approve', { place });
  await page.getByLabel('You are').selectOption(PEOPLE.cleo.accountId);
  await press(macro, 'Decide…');
  await press(dialogOn(page), 'Approve');
  await dialogOn(page)
    .getByRole('heading', { name: /^(Approved, final|Version 2 is approved)/ })
    .waitFor();
  await press(dialogOn(page), 'Close');
  await macro.getByRole('row', { name: /Second reader.*Cleo Dale.*Approved/ }).waitFor();

  await story.settle(10);
  await page.getByText('Export or copy').click();
  await page.getByRole('button', { name: 'Export to PDF' }).click();
  await page.getByRole('region', { name: 'Exported file' }).getByText('Version 2 is approved').waitFor();

  await story.editPage(place.id, PEOPLE.ada.accountId, { text: `${MACRO_LINE}\nSixty days.` });
  await macro.getByText('You’re reading version 3, which isn’t approved. Ben Castle and Cleo Dale approved').waitFor();
  await press(macro, 'Read version 2');
  await page.getByText('Customers may return goods within thirty days.', { exact: true }).waitFor();
  await page.goto(
    `${sandbox.url}/wiki/pages/diffpagesbyversion.action?pageId=50001&selectedPageVersions=2&selectedPageVersions=3`,
  );
  await page.locator('ins', { hasText: /^Sixty$/ }).waitFor();
});

it.each(SCREENS.filter(({ name }) => name === 'sign-offs'))(
  'shows its table with one call and at most 120 KB of script, and describes the version on screen',
  async (screen) => {
    const { page, sandbox } = opened;
    const story = storyOf(sandbox);
    await story.start('Policy page', { place });
    for (const by of ['ben', 'cleo'] as const) await story.decide(by, 'approve', { place });
    await story.settle(10);
    const still = await (page.context().browser() ?? page.context()).newPage();
    await stopPolling(still);

    const { calls, scriptBytes } = await measureScreen(still, sandbox, screen);

    expect(calls).toEqual(['approvals/sign-offs']);
    expect(scriptBytes).toBeLessThanOrEqual(120_000);
    await still.setViewportSize({ width: 400, height: 600 });
    expect(await seriousFaults(still)).toEqual([]);
    expect(await still.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
    await still.close();

    await page.goto(addressOf('sign-offs', sandbox, 'dev', { contentId: place.id }));
    await page.getByText('Version 1 is approved').waitFor();
    await story.editPage(place.id, PEOPLE.ada.accountId, { text: 'Sixty days.' });
    await page.getByText('You’re reading version 1. The current version is 2.').waitFor();
  },
);

it('offers Show approval in a crowd, and loads the approval when it is selected', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.start('Policy page', { place });
  for (const by of ['ben', 'cleo'] as const) await story.decide(by, 'approve', { place });
  await story.settle(10);
  await sandbox.travel(60_000 - (sandbox.clock.now() % 60_000));
  for (let nth = 0; nth < 30; nth += 1) await openMacro(story, 'cleo');

  await page.goto(addressOf('sign-offs', sandbox, 'dev', { contentId: place.id }));
  await page.getByText('Many people are reading this page.').waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await press(page, 'Show approval');

  await page.getByText('Version 1 is approved').waitFor();
  await page.locator('main:focus').waitFor();
});
