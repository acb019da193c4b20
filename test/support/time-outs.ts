import { ENDED_INVOCATIONS } from '../../sandbox/forge/functions';
import type { Invocation } from '../../sandbox/forge/meter';

const ended: string[] = [];
ENDED_INVOCATIONS.subscribe((record) => {
  const { outcome, function: name } = record as Invocation;
  if (outcome === 'timed-out') ended.push(name);
});

/**
 * Returns the functions that Forge has ended at their time limit since the last call. A test that expects one must take
 * it, because `watch-time-outs.ts` fails every test that leaves one.
 */
export const takeTimeOuts = (): readonly string[] => ended.splice(0);
