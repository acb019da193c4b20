import { publishGlobal } from '@forge/realtime';
import { chromium, type Page } from 'playwright-core';
import { expect, inject, it, onTestFinished } from 'vitest';
import { ADA, callHook, fakeSandbox, hookOf, readJson } from '../sandbox/forge/fake-app';

async function open() {
  const sandbox = await fakeSandbox({ hook: hookOf(({ body }) => publishGlobal('item-1', body)) }, { port: 0 });
  const browser = await chromium.connect(inject('browser'));
  const context = await browser.newContext();
  onTestFinished(async () => {
    await browser.close();
    await sandbox.close();
  });
  return {
    context,
    send: (payload: string) => readJson<{ eventId: string | null }>(callHook(sandbox, payload)),
    async openPage(): Promise<Page> {
      const page = await context.newPage();
      await page.goto(`${sandbox.url}/apps/admin/?accountId=${ADA}`);
      return page;
    },
  };
}

/** Makes the call that `realtime.subscribeGlobal` makes. The page then shows the events that it hears. */
const subscribe = (page: Page, options: object = {}) =>
  page.evaluate(`__bridge.callBridge('subscribeRealtimeChannel', {
    channelName: 'item-1',
    isGlobal: true,
    options: ${JSON.stringify(options)},
    onEvent: (payload) => document.body.append(payload),
  }).then((subscription) => void (window.subscription = subscription))`);

it('delivers events to more pages than a browser has connections, while their clock stands still', async () => {
  const { context, send, openPage } = await open();
  await context.clock.install({ time: 0 });
  await context.clock.pauseAt(60_000);
  await send('early ');
  const pages = await Promise.all(Array.from({ length: 7 }, openPage));
  for (const page of pages) await subscribe(page, { replaySeconds: 10 });
  for (const page of pages) await page.waitForLoadState('networkidle');

  // The first page reads the stream for the others.
  await pages.shift()?.close();
  await send('late');

  for (const page of pages) await expect.poll(() => page.textContent('body')).toMatch(/^\s*early late$/);
});

it('ends a subscription when the page unsubscribes', async () => {
  const { send, openPage } = await open();
  const page = await openPage();
  await subscribe(page);
  expect((await send('heard')).eventId).not.toBeNull();

  await page.evaluate('subscription.unsubscribe()');

  expect((await send('unheard')).eventId).toBeNull();
});

it('rejects a subscription that Forge refuses', async () => {
  const page = await (await open()).openPage();

  await expect(subscribe(page, { token: 'none' })).rejects.toThrow('INVALID_TOKEN');
});
