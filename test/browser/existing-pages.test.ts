import { describe, expect, it } from 'vitest';
import { OWNER_STEP, pageIdAt, worldWithHandbook } from '../support/handbook';
import { openSandbox } from '../support/open-sandbox';
import { PEOPLE, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { countOn, wordsOn } from './budget';
import { focusOn, openChapter, openInConfluence, pageForEach, press, pressKeys } from './page';
import { followRing } from './ring';

describe('a space’s Approvals page', () => {
  const world = worldWithHandbook(260);
  const opened = pageForEach({
    open: () => openSandbox({ world, prepare: false, clock: 'running', port: 0 }),
  });

  it('previews, starts, and stops approvals for existing pages by keyboard', async () => {
    const { page, sandbox } = opened;
    await page.clock.install();
    await openInConfluence(opened, 'space-approvals', 'cleo');
    await page.getByText('You’ll create a definition first').waitFor();
    await storyOf(sandbox).define('Handbook', [OWNER_STEP]);
    await page.reload();
    await page.getByText('260 pages have no approval').waitFor();
    const wordsBefore = await wordsOn(page);

    await press(page, 'Start approvals…');
    await page.getByText('260 pages go to 1 person, spread over 11 weeks').waitFor();
    await page.getByText('Ben Castle').waitFor();
    expect((await wordsOn(page)) - wordsBefore).toBeLessThanOrEqual(80);
    expect(await countOn(page, '[role="dialog"] input')).toBe(2);
    await focusOn(page.getByRole('combobox', { name: 'Definition' }));
    await pressKeys(page, 'Tab', '0');
    await page.getByText('Enter a number from 1 to 50.').waitFor();
    await expect.poll(() => seriousFaults(page), { timeout: 20_000 }).toEqual([]);
    await pressKeys(page, 'Backspace', '2', 'Tab', 'Enter');
    await page.getByRole('checkbox', { name: 'All pages' }).waitFor();
    await pressKeys(page, 'Tab', 'Tab', 'Space');
    await page.getByText('259 of 260 selected').waitFor();
    await pressKeys(page, 'Control+Enter');

    await page.getByText('2 of 259 approvals have started').waitFor();
    await page.getByRole('row', { name: 'Policy 3' }).waitFor();
    await focusOn(page.getByRole('button', { name: 'Stop' }));
    await pressKeys(page, 'Enter');
    await page.getByText('Stopped after 2. No approval was cancelled.').waitFor();
    await page.getByText('258 pages have no approval').waitFor();

    let counts = 0;
    page.on('request', (request) => {
      if (request.postData()?.includes('limit=0')) counts += 1;
    });
    for (let poll = 0; poll < 18; poll += 1) {
      await page.clock.fastForward(10_000);
      await page.waitForTimeout(100);
    }
    expect(counts).toBeLessThan(12);
    await expect.poll(() => counts).toBeGreaterThan(0);
  }, 90_000);

  it('leaves out a page that has nobody to ask, and says why', async () => {
    const { page, sandbox } = opened;
    const story = storyOf(sandbox);
    await story.define('Handbook', [{ ...OWNER_STEP, exclude: ['requester'] }]);
    await story.editPage(pageIdAt(0), PEOPLE.ada.accountId, { owner: PEOPLE.cleo.accountId });
    await openInConfluence(opened, 'space-approvals', 'cleo');

    await press(page, 'Start approvals…');
    await page.getByText('259 pages go to 1 person').waitFor();
    await page.getByText('1 page is left out').waitFor();
    await page.getByText('You’re the owner, and the requester can’t approve.').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Start approvals' }).click();

    await page.getByText('5 of 259 approvals have started').waitFor();
  }, 90_000);

  it('says above the list why Baton stopped, and lists the remaining pages', async () => {
    const { page, sandbox } = opened;
    const story = storyOf(sandbox);
    const id = await story.define('Handbook', [OWNER_STEP]);
    const run = { definitionId: id, ids: [0, 1].map(pageIdAt), perDay: 1 };
    await story.inSpace('space-approvals', 'existing/start', 'cleo', run, 'POL');
    await sandbox.drain();
    await story.admin('definitions/archive', { id, archived: true });
    await story.settle(0.1);
    await openInConfluence(opened, 'space-approvals', 'cleo');

    const notice = page.getByRole('region', { name: 'Existing pages' });
    await notice.getByText('The definition was archived. Restore it, or choose another.').waitFor();
    await notice.getByText('1 page wasn’t started').click();
    await notice.getByRole('button', { name: 'Policy 2' }).waitFor();
    const row = await page.getByRole('row', { name: 'Policy 1' }).boundingBox();
    expect((await notice.boundingBox())?.y).toBeLessThan(row?.y ?? 0);
    expect(await seriousFaults(page)).toEqual([]);
  }, 90_000);

  it('offers the start without a count if the search fails', async () => {
    const { page } = opened;
    await page.route('**/__bridge?*', (route) =>
      route.continue({ postData: route.request().postData()?.replace('batonPageState', 'unknownField') }),
    );

    await openInConfluence(opened, 'space-approvals', 'cleo');

    await page.getByText('Some pages may have no approval').waitFor();
    await page.getByRole('button', { name: 'Start approvals…' }).waitFor();
  });
});

describe('a space whose pages all have an approval', () => {
  const opened = pageForEach({
    open: () => openSandbox({ world: worldWithHandbook(1), prepare: false, clock: 'running', port: 0 }),
  });

  it('still offers to start another definition', async () => {
    const { page, sandbox } = opened;
    const story = storyOf(sandbox);
    for (const name of ['Handbook', 'Legal']) await story.define(name, [OWNER_STEP]);
    await story.start('Handbook', { place: { kind: 'page', id: pageIdAt(0) } });
    await story.settle(1);
    await openInConfluence(opened, 'space-approvals', 'cleo');

    await page.getByRole('heading', { name: 'Put existing pages under review' }).waitFor();
    await press(page, 'Start approvals…');
    await page.getByRole('combobox', { name: 'Definition' }).waitFor();
  });
});

describe('the sandbox’s page', () => {
  const opened = pageForEach({ path: '/' });

  it('plays “A whole handbook” by following the ring', async () => {
    const { page, sandbox } = opened;
    await openChapter(page, 'A whole handbook');
    await followRing(page);

    // The preview leaves out a page that its second reader edited last.
    await page.getByText('Baton started “Policy page” on 9 of 9 pages').first().waitFor();
    expect(storyOf(sandbox).headlines('ben')[0]).toContain('5 approvals need your decision');
  }, 90_000);
});
