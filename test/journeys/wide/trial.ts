import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import { ENDED_INVOCATIONS } from '../../../sandbox/forge/functions';
import type { Invocation } from '../../../sandbox/forge/meter';
import { openWideSite, type WideSite } from './site';

/** Something whose work can grow with the site, played once on a fresh copy of the wide site. */
export type Trial = {
  readonly name: string;
  /** What it runs, as an invocation's `about` names it: calls of pages, types of tasks, `job <name>`, and routes. */
  readonly covers: readonly string[];
  /** The longest that a person may wait for one of its calls. Without this, only the share of the time limit counts. */
  readonly withinSeconds?: number;
  /** The app's environment variables. */
  readonly env?: Record<string, string>;
  /** Runs with instant calls, and isn't measured. */
  prepare?(site: WideSite): Promise<void>;
  /** Makes the calls, and throws unless they did their work. */
  play(site: WideSite): Promise<void>;
};

/** No function may use more of its time limit than this. */
export const MAX_SHARE = 0.6;

export const shareOf = ({ ms, limitMs }: Invocation): number => ms / limitMs;

/** Returns the invocations that the trial caused, including the tasks that followed at once. */
export async function playTrial({ env, prepare, play }: Trial): Promise<readonly Invocation[]> {
  const site = await openWideSite({ env });
  const { sandbox } = site;
  // The sandbox's own list has only the latest invocations.
  const runs: Invocation[] = [];
  const keep = (record: unknown) => runs.push(record as Invocation);
  try {
    sandbox.setDurations(undefined);
    await prepare?.(site);
    sandbox.setDurations(REAL_DURATIONS);
    ENDED_INVOCATIONS.subscribe(keep);
    await play(site);
    await sandbox.drain();
    return runs;
  } finally {
    ENDED_INVOCATIONS.unsubscribe(keep);
    await sandbox.close();
  }
}

/** Whether a person waits for the invocation, because a page has called it. */
export const isWaitedFor = (run: Invocation): boolean => run.function.endsWith('-resolver');

/** A route's ID is replaced by `{id}`. */
export const aboutOf = ({ about = '' }: Invocation): string => about.replace(/^(\w+ \/v1\/[\w-]+)\/[^/]+/, '$1/{id}');
