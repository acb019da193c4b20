import { FORGE_RATES } from '../../sandbox/forge/kvs/rates';
import { costUsd, type Invocation } from '../../sandbox/forge/meter';
import { lazily } from '../../src/base/shared/lazily';
import { SHARED_QUOTA } from '../../src/clients/atlassian/points';
import { LOW_SHARE } from '../../src/clients/atlassian/quota-headers';
import { atMost, counted, holds, type Line, type Section } from '../budget';
import { printTable, round } from '../table';
import { sum } from '../usage';
import { BUSIEST_SHARE, playBusiestHour } from './hour';
import { CAUSES, type Charge } from './timeline';

type Hour = Awaited<ReturnType<typeof playBusiestHour>>;

/** Forge bills the time that a function waits, and the sandbox answers at once. No two calls are assumed to overlap. */
const WAIT_MS = { forge: 30, outside: 200 };
const DAYS_A_MONTH = 30;
const HOUR_BUDGET = 1_700;
const BEFORE_BRAKE = SHARED_QUOTA * (1 - LOW_SHARE);
const LARGE_SCALE = 10;

const invocationsOf = (charges: readonly Charge[], cause?: string): readonly Invocation[] =>
  charges.flatMap((each) => (cause === undefined || each.cause === cause ? each.invocation : []));

/** The sandbox is too slow for a larger backlog, so a larger site is charged a multiple of the measured day. */
const dailyShareOf = ({ daily, scale }: Hour): number => Math.round((daily.points * scale) / 24);
const totalOf = (hour: Hour): number => sum(invocationsOf(hour.charges)).points + dailyShareOf(hour);

function usdWithWaiting({ ms, kvs, queuePushes, restCalls, egress, memoryMB }: Invocation): number {
  const waitMs = (kvs.reads + kvs.writes + queuePushes) * WAIT_MS.forge + (restCalls.length + egress) * WAIT_MS.outside;
  return costUsd({ ms: ms + waitMs, kvs }, memoryMB);
}

/** Schedules run around the clock. Everything else follows the day's activity, and every day is a working day. */
const usdAMonth = (charges: readonly Charge[]): number =>
  charges.reduce((usd, { cause, invocation }) => {
    const hours = cause === 'background' ? 24 : 1 / BUSIEST_SHARE;
    return usd + usdWithWaiting(invocation) * hours * DAYS_A_MONTH;
  }, 0);

function printCauses(hour: Hour): void {
  const { charges, daily, scale } = hour;
  function rowOf(name: string, some: readonly Charge[]) {
    const { points, invocations, readBytes, writes } = sum(invocationsOf(some));
    return [name, points, invocations, round(readBytes / 1_000, 0), writes, round(usdAMonth(some))];
  }
  const rows = Object.entries(CAUSES).map(([cause, name]) =>
    rowOf(
      name,
      charges.filter((each) => each.cause === cause),
    ),
  );
  printTable(
    `The busiest hour of a ${500 * scale}-person site, by cause`,
    ['cause', 'points', 'invocations', 'KB read', 'writes', 'dollars a month'],
    [
      ...rows,
      [`A 24th of the daily jobs for ${daily.open * scale} open work items`, dailyShareOf(hour)],
      rowOf('All', charges).with(1, totalOf(hour)),
    ],
  );
}

function printCalls(charges: readonly Charge[]): void {
  const rows = Object.entries(CAUSES).flatMap(([cause, name]) => {
    const calls = invocationsOf(charges, cause).flatMap(({ restCalls }) => restCalls);
    return [...new Set(calls.map(({ label }) => label))].sort().map((label, nth) => {
      const same = calls.filter((each) => each.label === label);
      return [nth === 0 ? name : '', label, same.length, same.reduce((all, { points }) => all + points, 0)];
    });
  });
  printTable('The same points, by call', ['cause', 'call', 'calls', 'points'], rows);
}

function worstOf(what: string, values: readonly number[], budget: number): Line {
  const [worst, mean] = [Math.max(...values), values.reduce((all, each) => all + each, 0) / values.length];
  return atMost(what, worst, budget, `${worst} (mean of ${values.length}: ${round(mean, 1)})`);
}

const allOf = (what: string, done: number, planned: number): Line => holds(what, done, `${planned}`, done === planned);

/** Shows that no points were saved by leaving work undone. */
function outcomesOf({ charges, routed, approvals, gates, storeUnits }: Hour): readonly Line[] {
  const failed = invocationsOf(charges).filter(({ outcome }) => outcome !== 'returned');
  return [
    allOf('work items routed, assigned and closed', routed.done, routed.planned),
    allOf('approvals approved', approvals.done, approvals.planned),
    allOf('gated transitions made', gates.done, gates.planned),
    atMost('failed invocations', failed.length, 0),
    atMost('units of the store in the busiest minute', storeUnits, FORGE_RATES.readUnitsPerMinute),
  ];
}

const sitesThatFit = (hour: Hour): Line =>
  counted(`sites that fit before the brake at ${BEFORE_BRAKE} points`, Math.floor(BEFORE_BRAKE / totalOf(hour)));

export function linesOf(hour: Hour): readonly Line[] {
  const { charges, estimate, loads, edits, routed, approvals, decisions, unchanged } = hour;
  const pointsOf = (cause: Charge['cause']) => sum(invocationsOf(charges, cause)).points;
  const seconds = decisions.seenAfterMs.map((ms) => round(ms / 1_000, 1));
  return [
    atMost('the busiest hour: REST points', totalOf(hour), HOUR_BUDGET),
    counted('the same without the daily jobs, as Health estimates it', estimate.points),
    sitesThatFit(hour),
    counted(
      `dollars a month, waiting ${WAIT_MS.forge} ms for the store and ${WAIT_MS.outside} ms for Jira or Slack`,
      round(usdAMonth(charges)),
    ),
    ...Object.entries(unchanged).map(([view, points]) => atMost(`an unchanged ${view}: points an hour`, points, 10)),
    worstOf('opening an empty panel: points', loads.empty, 3),
    worstOf('opening any other panel: points', loads.filled, 6),
    atMost(`${edits} edits that nothing concerns: points`, pointsOf('edits'), 0),
    atMost('an assignment from creation to closed: points', round(pointsOf('routing') / routed.planned, 1), 22),
    counted('an approval by two people: points', round(pointsOf('approvals') / approvals.byTwo, 1)),
    worstOf('seconds until an active viewer sees a decision from Slack', seconds, 5),
    allOf('decisions that their viewer saw', seconds.length, decisions.planned),
    ...outcomesOf(hour),
  ];
}

function printHour(hour: Hour): Hour {
  printCauses(hour);
  printCalls(hour.charges);
  return hour;
}

const smallHour = lazily(async () => printHour(await playBusiestHour()));

export async function countSite(): Promise<readonly Section[]> {
  const lines = linesOf(await smallHour());
  return [{ title: 'A site of 500 people, with five pools and ten automatic definitions', lines }];
}

export async function countLargeSite(): Promise<readonly Section[]> {
  const small = await smallHour();
  const large = printHour(await playBusiestHour(LARGE_SCALE, small.daily));
  const lines = [
    counted('the busiest hour: REST points', totalOf(large)),
    atMost('the same, in hours of 500 people', round(totalOf(large) / totalOf(small)), LARGE_SCALE),
    sitesThatFit(large),
    counted('most seconds until a viewer sees a decision', round(Math.max(...large.decisions.seenAfterMs) / 1_000, 0)),
    ...outcomesOf(large),
  ];
  return [{ title: 'A site of 5,000 people, with 50 pools and 100 automatic definitions', lines }];
}
