import { countApprovedPages } from './approved-pages';
import { printBudgets, type Section } from './budget';
import { printBundles, withBundles } from './bundles';
import { countBulkChange, countUntestedEdits, countWaiting } from './changes';
import { countClicks } from './clicks';
import { raceColdScreens } from './cold-screens';
import { raceCold } from './cold-start';
import { countPermissionLists } from './confluence';
import { countDailyCheck } from './daily-check';
import { raceDecide } from './decide';
import { countRealEdits } from './edits';
import { countEmails } from './emails';
import { countExistingPages } from './existing';
import { countHundred } from './hundred';
import { countIdle } from './idle';
import { cacheImports } from './import-cache';
import { measureLargePages } from './large-page';
import { countList } from './list';
import { countLongLists } from './long-lists';
import { countMorning } from './morning';
import { countNotifications } from './notifications';
import { countPages } from './pages';
import { countPeriodExport } from './period-export';
import { countPortal } from './portal';
import { countReaders } from './readers';
import { record } from './recording';
import { countAssignment, countBurst } from './routing';
import { raceRules } from './rules';
import { countScreens } from './screens';
import { countBulkEdit } from './site/bulk-edit';
import { countBulkLabel } from './site/bulk-label';
import { countBulkRenewal } from './site/bulk-renewal';
import { countLargeSite } from './site/large';
import { countOutage } from './site/outage';
import { countSite } from './site/report';
import { countSpace } from './space';
import { countAssignedWork, countExport, countSpaceFilter } from './stock';
import { compareTableRows } from './table-rows';
import { countTeamLoad } from './team-load';
import { countThousand } from './thousand';
import { countTraces } from './trace';
import { countIdlePanel, countWaits } from './waits';
import { raceWarm } from './warm';
import { countWebApi } from './web-api';
import { countWebhooks } from './webhooks';
import { measureWideSite } from './wide';

// Silences the app's own log lines.
console.info = () => {};
console.warn = () => {};
console.error = () => {};
// Samples of the API use would add a write to exact counts now and then. The part `site` turns them on.
process.env.COUNT_API_USE = 'off';
cacheImports();

/**
 * An optional argument limits the run to one key of `named`, or to `cold`, the first request of a cold process. `hour`
 * and `bulk` are the two halves of `site`. `large` takes the number of people as a second argument.
 */
const [, , only, size] = process.argv;
const named: Record<string, readonly (() => readonly Section[] | Promise<readonly Section[]>)[]> = {
  waits: [countWaits, countIdlePanel],
  site: [countSite, countBulkEdit],
  hour: [countSite],
  bulk: [countBulkEdit],
  large: [() => countLargeSite(size)],
  wide: [measureWideSite],
  outage: [countOutage, countEmails],
  check: [() => countDailyCheck(size)],
  paging: [countLongLists],
  share: [countBulkLabel],
  clicks: [countClicks, raceDecide],
  crowd: [countHundred, countThousand],
  rows: [compareTableRows],
  readers: [countReaders],
  morning: [countMorning],
  idle: [countIdle],
  approved: [countApprovedPages],
  stock: [countAssignedWork, countExport, countSpaceFilter],
  export: [countPeriodExport],
  load: [countTeamLoad],
  webhooks: [countWebhooks],
  api: [countWebApi],
  routing: [raceRules, countAssignment, countBurst],
  changes: [countUntestedEdits, countBulkChange, countWaiting],
  screens: [countScreens, countPortal],
  notifications: [countNotifications, countPages],
  trace: [countTraces],
  'large-page': [measureLargePages],
  permissions: [countPermissionLists],
  space: [countSpace],
  existing: [countExistingPages],
  edits: [countRealEdits],
  renewals: [countBulkRenewal],
  list: [countList],
};
if (only !== undefined && only !== 'cold' && !Object.hasOwn(named, only)) {
  throw new Error(`There is no part "${only}". The parts are ${Object.keys(named).join(', ')}, and cold.`);
}

const sections: Section[] = [];
const parts = only === undefined ? new Set(Object.values(named).flat()) : (named[only] ?? []);
for (const part of parts) sections.push(...(await part()));
if (only === undefined || only === 'cold') {
  await withBundles(async (bundles) => {
    const recording = await record();
    if (only === undefined) sections.push(...(await raceWarm(recording, bundles)));
    sections.push(...(await raceCold(recording, bundles)));
    sections.push(...(await raceColdScreens(bundles)));
    printBundles(bundles);
  });
}
printBudgets(sections);
