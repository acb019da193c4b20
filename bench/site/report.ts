import { REAL_DURATIONS } from '../../sandbox/forge/durations';
import { costUsd, type Invocation } from '../../sandbox/forge/meter';
import { SHARED_QUOTA } from '../../src/clients/atlassian/points';
import { LOW_SHARE } from '../../src/clients/atlassian/quota-headers';
import { atMost, counted, holds, type Line, type Section } from '../budget';
import { printTable, round } from '../table';
import { sum } from '../usage';
import { playBusiestHour } from './hour';
import { BUSIEST_SHARE, HOUR } from './plan';
import { CAUSES, type Charge } from './timeline';

type Hour = Awaited<ReturnType<typeof playBusiestHour>>;

export const SEEN_WITHIN_SECONDS = 4;
const DAYS_A_MONTH = 30;
const BEFORE_BRAKE = SHARED_QUOTA * (1 - LOW_SHARE);

const invocationsOf = (charges: readonly Charge[], cause?: string): readonly Invocation[] =>
  charges.flatMap((each) => (cause === undefined || each.cause === cause ? each.invocation : []));

const dailyShareOf = ({ daily }: Hour): number => Math.round(daily.points / 24);
const totalOf = (hour: Hour): number => sum(invocationsOf(hour.charges)).points + dailyShareOf(hour);

/** Forge bills the time that a function waits, and the sandbox answers at once. No two calls are assumed to overlap. */
function usdWithWaiting({ ms, kvs, queuePushes, realtimeCalls, restCalls, egress, memoryMB }: Invocation): number {
  const toForge = kvs.reads + kvs.writes + queuePushes + realtimeCalls;
  const { forge, product, outside } = REAL_DURATIONS;
  const waitMs = toForge * forge + restCalls.length * product + egress * outside;
  return costUsd({ ms: ms + waitMs, kvs }, memoryMB);
}

/** Schedules run around the clock. Everything else follows the day's activity, and every day is a working day. */
const usdAMonth = (charges: readonly Charge[]): number =>
  charges.reduce((usd, { cause, invocation }) => {
    const hours = cause === 'background' ? 24 : 1 / BUSIEST_SHARE;
    return usd + usdWithWaiting(invocation) * hours * DAYS_A_MONTH;
  }, 0);

function printCauses(hour: Hour): void {
  const { charges, daily } = hour;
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
    'The busiest hour of a 500-person site, by cause',
    ['cause', 'points', 'invocations', 'KB read', 'writes', 'dollars a month'],
    [
      ...rows,
      [`A 24th of the daily jobs for ${daily.open} open work items`, dailyShareOf(hour)],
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

/** Shows that nothing was saved by leaving work undone. */
function outcomesOf({ charges, routed, approvals, gates }: Hour): readonly Line[] {
  const failed = invocationsOf(charges).filter(({ outcome }) => outcome !== 'returned');
  return [
    allOf('work items routed, assigned and closed', routed.done, routed.planned),
    allOf('approvals approved', approvals.done, approvals.planned),
    allOf('gated transitions made', gates.done, gates.planned),
    atMost('failed invocations', failed.length, 0),
  ];
}

/** The number of page views is a guess, so the budgets leave out the byline's title. */
function loadOf({ charges, units }: Hour): readonly Line[] {
  const total = (of: 'title' | 'others'): number => units.reduce((all, each) => all + each[of], 0);
  const views = invocationsOf(charges, 'pageViews').length;
  return [
    atMost('store units read, without the byline’s title', total('others'), 9_500),
    atMost('the same in the busiest minute', Math.max(...units.map(({ others }) => others)), 400),
    atMost('invocations, without the byline’s title', charges.length - views, 2_000),
    counted(`the byline’s title, in ${views} invocations: store units read`, total('title')),
  ];
}

export function linesOf(hour: Hour): readonly Line[] {
  const { charges, estimate, loads, unchanged, secondsUntilSeen } = hour;
  const [withRoles, without] = [totalOf(hour), totalOf(hour) + hour.pointsSavedByRoles];
  const sitesAt = (points: number): number => Math.floor(BEFORE_BRAKE / points);
  const seconds = secondsUntilSeen.map((each) => round(each, 1));
  return [
    ...loadOf(hour),
    atMost('REST points with space roles', withRoles, 2_800),
    counted('the same without the daily jobs, as Health estimates it', estimate.points),
    counted('REST points without space roles', without),
    counted(
      `sites that fit before the brake at ${BEFORE_BRAKE} points, with roles and without`,
      `${sitesAt(withRoles)}, ${sitesAt(without)}`,
    ),
    counted('dollars a month', round(usdAMonth(charges))),
    ...Object.entries(unchanged).map(([view, points]) => atMost(`an unchanged ${view}: points an hour`, points, 10)),
    worstOf('opening a panel: points', loads, 6),
    atMost(`${HOUR.edits} edits that nothing concerns: points`, sum(invocationsOf(charges, 'edits')).points, 0),
    worstOf('seconds until a viewer sees a decision from Slack', seconds, SEEN_WITHIN_SECONDS),
    ...outcomesOf(hour),
  ];
}

export async function countSite(): Promise<readonly Section[]> {
  const hour = await playBusiestHour();
  printCauses(hour);
  printCalls(hour.charges);
  return [
    { title: 'The busiest hour of 500 people, with five pools and ten automatic definitions', lines: linesOf(hour) },
  ];
}
