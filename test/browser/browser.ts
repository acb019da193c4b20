import chromium from '@sparticuz/chromium';
import { type BrowserServer, chromium as playwright } from 'playwright-core';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    browser: string;
  }
}

let server: BrowserServer | undefined;

/**
 * The arguments that the package proposes are for one page in one process without web security; tests open several
 * pages and need the security that Forge's pages have.
 */
export const launchOptions = async (): Promise<{ executablePath: string; args: string[] }> => ({
  executablePath: await chromium.executablePath(),
  args: ['--no-sandbox', '--headless', '--disable-gpu', '--disable-dev-shm-usage', '--font-render-hinting=none'],
});

/** One headless Chromium for all files. */
export async function setup({ provide }: TestProject): Promise<void> {
  server = await playwright.launchServer({ host: '127.0.0.1', ...(await launchOptions()) });
  provide('browser', server.wsEndpoint());
}

export const teardown = async () => await server?.close();
