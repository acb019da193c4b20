import { AsyncLocalStorage } from 'node:async_hooks';
import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Host, ProductApi, ProductRequest, ProductResponse } from '../../base/ports';
import { type JiraWrite, loadSamples, type SampleDeps, saveHealthSample, saveSample } from '../../base/runtime/samples';
import { hourOf } from '../../base/shared/durations';
import { wasNotSent } from '../../base/shared/errors';
import { isTransient } from './calls';
import { pointsOf } from './points';

/**
 * Counts the REST points of calls to Jira and Confluence, for two purposes. Bulk work reports its full count to the
 * site's hourly budget (`share.ts`). The Health page shows an estimate for all work, which comes from random samples,
 * so that most calls cause no write to the store.
 */

const sample = z.object({ cause: z.enum(['panels', 'approvals', 'routing', 'background']), points: z.number() });
export type UsageCause = z.output<typeof sample>['cause'];

/**
 * Roughly one sample is stored per this many points. For an hour with 1,600 points, the estimate is accurate to about
 * 11%.
 */
export const SAMPLE_POINTS = 20;

/** Fewer points than this wait for the end of the work, which saves a write for each small step. */
const REPORT_POINTS = 50;

/** The running count of one `chargeTo` call. */
type Charge = {
  readonly cause: UsageCause;
  /** Samples that are being stored. Nested charges share this list, and the outermost one awaits it. */
  readonly sampleWrites: Promise<void>[];
  readonly savesAtEnd: Set<() => Promise<void>>;
  points: number;
  /** How many of the points have been passed to `report`. */
  reported: number;
  /** Set by `reportPoints`. */
  report?: (points: number) => Promise<void>;
};

/** Follows the work across `await`s, because one invocation can work for both engines at once. */
const charges = new AsyncLocalStorage<Charge>();

/**
 * Attributes the product calls in `work` to a cause. Samples are stored in the background and awaited only at the end,
 * because Forge freezes a function when it returns. Calls without a cause aren't counted, so nothing is written while
 * Slack waits for its acknowledgment.
 */
export async function chargeTo<T>(cause: UsageCause, work: () => Promise<T>): Promise<T> {
  const outer = charges.getStore();
  const charge: Charge = {
    cause,
    sampleWrites: outer?.sampleWrites ?? [],
    savesAtEnd: new Set(),
    points: 0,
    reported: 0,
  };
  try {
    return await charges.run(charge, work);
  } finally {
    const finalWrites = [...charge.savesAtEnd].map((save) => save());
    const unreported = charge.points - charge.reported;
    if (charge.report && unreported > 0) finalWrites.push(charge.report(unreported));
    await Promise.all(outer === undefined ? [...charge.sampleWrites, ...finalWrites] : finalWrites);
  }
}

/**
 * Passes the points of the running task or call to `report`: those used so far now, and the rest when the work ends.
 * Reporting only at the end would lose them all if the work dies or reaches the store's rate limit.
 */
export async function reportPoints(report: (points: number) => Promise<void>): Promise<void> {
  const charge = charges.getStore();
  if (charge === undefined) return;
  charge.report = report;
  const unreported = charge.points - charge.reported;
  if (unreported >= REPORT_POINTS) {
    charge.reported = charge.points;
    await report(unreported);
  }
}

/**
 * Returns a wrapper that counts an API's points. Calls are sampled with a probability proportional to their points, so
 * on average the samples add up to the true total. Samples of Jira writes also record the duration. All writes that
 * need a retry are counted, in one sample at the end of the work.
 */
export function createCounter(deps: SampleDeps, { countsApiUse } = { countsApiUse: true }) {
  const { clock } = deps;
  /** Writes to Jira that were rate limited or failed temporarily, and are not stored yet. */
  const setbacks: JiraWrite[] = [];
  let drawCount = 0;

  /** Returns a number from 0 to 1. Uses a hash, so that simulated days are reproducible. */
  function drawFraction({ method, path, query }: ProductRequest): number {
    drawCount += 1;
    const seed = JSON.stringify([clock.now(), drawCount, method, path, query]);
    return createHash('sha256').update(seed).digest().readUInt32BE() / 2 ** 32;
  }

  async function saveSetbacks(): Promise<void> {
    if (setbacks.length > 0) await saveHealthSample(deps, { jiraWrites: setbacks.splice(0) });
  }

  /** `response` is undefined if no response was received. */
  function count(charge: Charge, request: ProductRequest, response: ProductResponse | undefined, ms: number): void {
    const setback = isJiraWrite(request) ? setbackOf(response) : undefined;
    if (setback !== undefined) {
      setbacks.push({ ms, weight: 1, setback });
      charge.savesAtEnd.add(saveSetbacks);
    }
    if (response === undefined) return;
    const points = pointsOf(request, response);
    charge.points += points;
    const isSampled = countsApiUse && drawFraction(request) < points / SAMPLE_POINTS;
    if (!isSampled) return;
    const isTimed = isJiraWrite(request) && setback === undefined;
    charge.sampleWrites.push(savePointSample(charge.cause, points, isTimed ? ms : undefined));
  }

  /** A sample also stands for the calls that were skipped: one in ten calls of 2 points is stored, as 20 points. */
  function savePointSample(cause: UsageCause, points: number, jiraWriteMs: number | undefined): Promise<void> {
    const pointSample = { cause, points: Math.max(points, SAMPLE_POINTS) };
    if (jiraWriteMs === undefined) return saveSample(deps, pointSample);
    const jiraWrites = [{ ms: jiraWriteMs, weight: pointSample.points / points }];
    return saveHealthSample(deps, { ...pointSample, jiraWrites });
  }

  const withCounting =
    (send: ProductApi['asApp']): ProductApi['asApp'] =>
    async (request) => {
      const charge = charges.getStore();
      const startedAt = clock.now();
      try {
        const response = await send(request);
        if (charge !== undefined) count(charge, request, response, clock.now() - startedAt);
        return response;
      } catch (error) {
        if (charge !== undefined && !wasNotSent(error)) count(charge, request, undefined, clock.now() - startedAt);
        throw error;
      }
    };

  return (api: ProductApi): ProductApi => ({
    asApp: withCounting((request) => api.asApp(request)),
    asUser: withCounting((request) => api.asUser(request)),
  });
}

/** Whether the request changes a work item. Jira also uses `POST` for bulk reads and for sending email. */
const isJiraWrite = ({ method, path: [root, , , resource, id, part] }: ProductRequest): boolean =>
  method !== 'GET' && root === 'rest' && resource === 'issue' && id !== 'bulkfetch' && part !== 'notify';

function setbackOf(response: ProductResponse | undefined): JiraWrite['setback'] {
  if (response?.status === 429) return 'rate-limit';
  return response === undefined || isTransient(response) ? 'failure' : undefined;
}

/** Adds up the samples since the top of the UTC hour, when Atlassian resets the quota. */
export async function readUsage({ clock, store }: Pick<Host, 'clock' | 'store'>) {
  const since = hourOf(clock.now());
  const causes: Record<UsageCause, number> = { panels: 0, approvals: 0, routing: 0, background: 0 };
  for (const { cause, points } of await loadSamples(store, since, sample)) causes[cause] += points;
  return { since, causes, points: Object.values(causes).reduce((all, points) => all + points) };
}
