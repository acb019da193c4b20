import { expect, it } from 'vitest';
import { addressOf, pageForEach } from './page';

const opened = pageForEach({ allowed: /ERR_FAILED/ });

it('retries failed reads automatically, then shows a single "Try again" button that reloads everything', async () => {
  const { page, sandbox } = opened;
  let failures = 1;
  await page.route('**/__bridge*', async (route) => {
    const isRead = route.request().postData()?.includes('"invoke"') === true;
    if (!isRead || failures === 0) return route.continue();
    failures -= 1;
    await route.abort();
  });
  const away = page.getByRole('button', { name: 'Set as away' });
  const tryAgain = page.getByRole('button', { name: 'Try again' });

  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/settings`);
  await away.waitFor();
  expect(await tryAgain.count()).toBe(0);

  failures = Number.POSITIVE_INFINITY;
  await page.reload();
  await page.getByText('Couldn’t load your daily digest').waitFor();
  await page.getByText('Couldn’t load your Slack account').waitFor();
  expect(await tryAgain.count()).toBe(1);
  failures = 0;
  await tryAgain.click();

  await away.waitFor();
  await page.getByRole('button', { name: 'Set up digest' }).waitFor();
  await expect.poll(() => page.getByText('Couldn’t load').count(), { timeout: 10_000 }).toBe(0);
});

it('recovers from a longer failure without a click', async () => {
  const { page, sandbox } = opened;
  await page.clock.install();
  await page.route('**/__bridge*', (route) =>
    route.request().postData()?.includes('"invoke"') ? route.abort() : route.continue(),
  );
  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/pools`);
  await page.getByText('Couldn’t load your pools').waitFor();

  await page.unrouteAll();
  await page.clock.fastForward(30_000);

  await expect.poll(() => page.getByText('Couldn’t load').count(), { timeout: 20_000 }).toBe(0);
});
