import { build } from 'vite';
import { launchBrowser } from '../test/browser/launch';
import { type Cost, measureScreen, openBusyCompany, SCREENS, type Screen, stopPolling } from '../test/browser/screens';
import { atMost, type Section } from './budget';
import { printTable, round } from './table';

const PANEL_KB = 120;

const kilobytes = (bytes: number): number => round(bytes / 1_000, 1);

/** Measures what each page in the manifest loads in a browser with an empty cache. */
export async function countScreens(): Promise<readonly Section[]> {
  await build({ root: 'static/app', logLevel: 'error' });
  const measured = await measure();
  printTable(
    'Screens: script and calls until everything is shown',
    ['screen', 'KB, gzip', 'REST points', 'calls', ''],
    measured.map(({ name, scriptBytes, points, calls }) => [
      name,
      kilobytes(scriptBytes),
      points,
      calls.length,
      calls.join(' '),
    ]),
  );
  const lines = measured
    .filter(({ module }) => module.place === 'issue' || module.place === 'content')
    .flatMap(({ name, scriptBytes, calls }) => [
      atMost(`${name}: KB of script, gzip`, kilobytes(scriptBytes), PANEL_KB),
      atMost(`${name}: calls`, calls.length, 1),
    ]);
  return [{ title: 'Panel and byline until they can be used', lines }];
}

async function measure(): Promise<readonly (Screen & Cost)[]> {
  const browser = await launchBrowser();
  const { sandbox } = await openBusyCompany();
  try {
    const measured: (Screen & Cost)[] = [];
    for (const screen of SCREENS) {
      const page = await browser.newPage();
      await stopPolling(page);
      measured.push({ ...screen, ...(await measureScreen(page, sandbox, screen)) });
      await page.close();
    }
    return measured;
  } finally {
    await browser.close();
    await sandbox.close();
  }
}
