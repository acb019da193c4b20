import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Browser, LaunchOptions } from 'playwright-core';

export const HOW_TO_GET_A_BROWSER = 'Install Chrome or Chromium, or set CHROMIUM_PATH to one that runs here.';

/**
 * The packaged browser's default arguments are meant for one page in one process, without web security. The tests open
 * several pages and need the same security as Forge's pages.
 */
const ARGS = ['--no-sandbox', '--headless', '--disable-gpu', '--disable-dev-shm-usage', '--font-render-hinting=none'];

type Candidate = () => Promise<LaunchOptions> | LaunchOptions;

export class NoBrowserError extends AggregateError {}

export async function launchBrowser(): Promise<Browser> {
  // The reporter of every test run imports this file, and Playwright is slow to load.
  const { chromium } = await import('playwright-core');
  return launchFirstUsable((options) => chromium.launch(options));
}

/** Tries one browser after another, and throws a `NoBrowserError` if none starts. */
export async function launchFirstUsable<T>(launch: (options: LaunchOptions) => Promise<T>): Promise<T> {
  const failures: unknown[] = [];
  for (const candidate of listCandidates()) {
    try {
      return await launch({ args: ARGS, ...(await candidate()) });
    } catch (error) {
      failures.push(error);
    }
  }
  throw new NoBrowserError(failures, `No browser starts. ${HOW_TO_GET_A_BROWSER}`, { cause: failures[0] });
}

function listCandidates(): readonly Candidate[] {
  const { CHROMIUM_PATH, PATH = '' } = process.env;
  if (CHROMIUM_PATH) return [() => ({ executablePath: CHROMIUM_PATH })];
  const onPath = PATH.split(delimiter)
    .flatMap((folder) => [join(folder, 'chromium'), join(folder, 'chromium-browser')])
    .filter((file) => existsSync(file));
  return [
    unpackBrowser,
    ...['chrome', 'msedge'].map((channel) => () => ({ channel })),
    ...onPath.map((executablePath) => () => ({ executablePath })),
  ];
}

/** The packaged browser runs only on Linux for x64, and needs the system's libnss3, libnspr4, and libexpat. */
async function unpackBrowser(): Promise<LaunchOptions> {
  const { default: packaged } = await import('@sparticuz/chromium');
  return { executablePath: await packaged.executablePath() };
}
