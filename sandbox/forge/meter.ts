/** How an invocation ended. `died`: an injected fault killed it silently. */
export type Outcome = 'running' | 'returned' | 'threw' | 'timed-out' | 'died';

/** One run of a function, with its usage and cost. */
export type Invocation = {
  id: string;
  function: string;
  module: string;
  /** The name of a page's call or of a job, the type of a task or an event, or a web request's method and path. */
  about?: string | undefined;
  /** The ID of the invocation that this one stems from through queued tasks, or its own ID. */
  lineage: string;
  memoryMB: number;
  startedAt: number;
  /** After this long, Forge ends it. */
  limitMs: number;
  ms: number;
  kvs: MeteredKvsUsage;
  queuePushes: number;
  restPoints: number;
  /** Each call to Jira or Confluence, such as `jira:GET /rest/api/3/issue/{id}`. */
  restCalls: { label: string; points: number; isAsUser?: true }[];
  /** The time of the reset, if the hourly quota refused one of the calls. */
  refusedUntil?: number;
  /** The labels of the calls that were answered with HTTP 429. */
  rateLimited: string[];
  slackCalls: number;
  /** Tokens signed and events published. */
  realtimeCalls: number;
  egress: number;
  outcome: Outcome;
  error?: string;
  costUsd: number;
};

export type MeteredKvsUsage = { reads: number; writes: number; readBytes: number; writeBytes: number };

export type Meter = {
  begin(
    call: Pick<Invocation, 'id' | 'function' | 'module' | 'about' | 'lineage' | 'memoryMB' | 'startedAt' | 'limitMs'>,
  ): Invocation;
  /** Records the outcome, duration, and cost. */
  end(invocation: Invocation, ended: { outcome: Outcome; ms: number; error?: string }): void;
  all(): readonly Invocation[];
  clear(): void;
};

const MAX_INVOCATIONS = 2000;
const GB = 1e9;
/** 2026 prices: https://developer.atlassian.com/platform/forge/forge-platform-pricing/ */
const USD = { gbSecond: 0.000025, readGb: 0.055, writtenGb: 1.09 };

export function createMeter(): Meter {
  const invocations: Invocation[] = [];

  return {
    begin(call) {
      const invocation: Invocation = {
        ...call,
        ms: 0,
        kvs: { reads: 0, writes: 0, readBytes: 0, writeBytes: 0 },
        queuePushes: 0,
        restPoints: 0,
        restCalls: [],
        rateLimited: [],
        slackCalls: 0,
        realtimeCalls: 0,
        egress: 0,
        outcome: 'running',
        costUsd: 0,
      };
      invocations.push(invocation);
      if (invocations.length > MAX_INVOCATIONS) invocations.shift();
      return invocation;
    },
    end(invocation, { outcome, ms, error }) {
      invocation.outcome = outcome;
      invocation.ms = ms;
      if (error !== undefined) invocation.error = error;
      invocation.costUsd = costUsd(invocation, invocation.memoryMB);
    },
    all: () => invocations,
    clear() {
      invocations.length = 0;
    },
  };
}

/** Ignores free tiers and the cost of log lines. */
export function costUsd({ ms, kvs }: Pick<Invocation, 'ms' | 'kvs'>, memoryMB: number): number {
  const compute = (ms / 1000) * (memoryMB / 1024) * USD.gbSecond;
  return compute + (kvs.readBytes / GB) * USD.readGb + (kvs.writeBytes / GB) * USD.writtenGb;
}

export function addUsage(to: MeteredKvsUsage, usage: MeteredKvsUsage): void {
  to.reads += usage.reads;
  to.writes += usage.writes;
  to.readBytes += usage.readBytes;
  to.writeBytes += usage.writeBytes;
}
