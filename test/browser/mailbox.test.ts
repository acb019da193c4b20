import { expect, it } from 'vitest';
import { pageForEach } from './page';

const opened = pageForEach({ testControls: true });

it('shows who receives each email and opens its links in a new tab', async () => {
  const { page, sandbox } = opened;
  const link = `${sandbox.url}/mail`;
  const letter = { from: 'baton@lighthouse.example', via: 'mail-api' as const };
  const outsider = { address: 'eve@partner.example', name: 'Eve Fox' };
  const ben = { address: 'ben@lighthouse.example' };
  sandbox.mail.send({ ...letter, to: outsider, subject: 'As HTML', text: '', html: `<a href="${link}">Decide</a>` });
  sandbox.mail.send({ ...letter, to: ben, subject: 'As text', text: `See ${link}.` });
  await page.goto(sandbox.url ?? '');

  const mails = page.locator('.mails > li');
  const [toBen, toEve] = [mails.filter({ hasText: 'As text' }), mails.filter({ hasText: 'As HTML' })];
  expect(await toBen.locator('summary').textContent()).toContain('to Ben Castle');
  expect(await toEve.locator('summary').textContent()).toMatch(/to Eve Fox.*outside of the company/s);
  // A click could miss while the windows above the mailbox are still loading.
  await toEve.locator('summary').press('Enter');
  await toBen.locator('summary').press('Enter');

  for (const anchor of [
    toBen.getByRole('link', { name: link }),
    toEve.frameLocator('iframe').getByRole('link', { name: 'Decide' }),
  ]) {
    const [tab] = await Promise.all([page.context().waitForEvent('page'), anchor.click()]);
    await tab.waitForLoadState();
    expect(tab.url()).toBe(link);
    await tab.close();
  }
});
