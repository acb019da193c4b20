import { TIME_OUTS } from '../../sandbox/forge/functions';
import type { Invocation } from '../../sandbox/forge/meter';

const ended: string[] = [];
TIME_OUTS.subscribe((invocation) => ended.push((invocation as Invocation).function));

/**
 * Returns the functions that Forge has ended at their time limit since the last call. A test that expects one must take
 * it, because `watch-time-outs.ts` fails every test that leaves one.
 */
export const takeTimeOuts = (): readonly string[] => ended.splice(0);
