import { MINUTE_MS } from '../src/base/shared/durations';
import { openFilledSite } from '../test/support/filled-site';
import { readPeriod } from '../test/support/period-export';
import { step } from '../test/support/story';
import { atMost, counted, holds, type Line, type Section } from './budget';
import { watchStore } from './load';
import { askBen, ONE_APPROVER } from './readers';
import { round } from './table';
import { measured } from './usage';

const SIZES = [6_000, 60_000];
const SUBJECTS = 2_000;
const CLICKS = 10;
/** Forge's limit for a minute. */
const STORE_UNITS = 4_000;

export async function countPeriodExport(): Promise<readonly Section[]> {
  const sections: Section[] = [];
  const costs: { units: number; points: number }[] = [];
  for (const approvals of SIZES) {
    const { lines, ...cost } = await playExport(approvals);
    sections.push({ title: `An admin exports a period with ${approvals} approvals`, lines });
    costs.push({ units: cost.units / approvals, points: cost.points / approvals });
  }
  const [small, large] = costs;
  const growth = [
    atMost('store units', round(large.units / small.units), 1.05),
    atMost('REST points', round(large.points / small.points), 1.05),
  ];
  return [...sections, { title: 'Cost of a row in the large export, against the small one', lines: growth }];
}

/** Ben approves a work item in Slack after each of the export's first calls. */
async function playExport(approvals: number): Promise<{ lines: readonly Line[]; units: number; points: number }> {
  const story = await openFilledSite({
    approvals,
    subjects: SUBJECTS,
    shape: (n, { pending, approved }) => (n % 50 === 0 ? pending : approved),
  });
  const { sandbox } = story;
  const to = sandbox.clock.now();
  await story.define(ONE_APPROVER, [step(['ben'])], { terms: { undoMinutes: 0 } });
  const requests = [];
  for (let nth = 0; nth < CLICKS; nth += 1) requests.push(await askBen(story, `Order ${nth}`));

  const store = watchStore(story);
  const startedAt = sandbox.clock.now();
  let ids: readonly string[] = [];
  const { invocations } = await measured(sandbox, async () => {
    ({ ids } = await readPeriod(story, { from: 0, to }, async (call) => requests[call - 1]?.approve()));
  });
  const minutes = (sandbox.clock.now() - startedAt) / MINUTE_MS;
  const { busiest, refused, readUnits: units } = store;

  const states = await Promise.all(requests.map(async ({ place }) => (await story.approval('ada', place)).state));
  const decided = states.filter((state) => state === 'approved').length;
  await sandbox.close();
  const calls = invocations.filter(({ module }) => module === 'my-approvals');
  const points = calls.reduce((sum, { restPoints }) => sum + restPoints, 0);
  // The site has two more approvals, which the others are copies of.
  const isExact = new Set(ids).size === ids.length && ids.length === approvals + 2;
  const lines = [
    holds('rows', ids.length, 'each once', isExact),
    counted('calls', calls.length),
    counted('minutes', round(minutes)),
    counted('REST points', points),
    counted('most calls to the store in one call', Math.max(...calls.map(({ kvs }) => kvs.reads))),
    atMost('store units in the busiest minute', busiest, STORE_UNITS),
    atMost("calls refused by the store's limits", refused, 0),
    holds('clicks in Slack that count', decided, `all ${CLICKS}`, decided === CLICKS),
  ];
  return { lines, units, points };
}
