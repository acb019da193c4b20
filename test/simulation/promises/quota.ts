import { numberOf } from '../quota';
import type { Stage } from '../stage';

/** Checks that an invocation that starts after Baton has stored a pause calls no product before the pause ends. */
export function quotaPromises({ pauses, runs, sandbox }: Stage): string[] {
  const all = new Set([...runs.flatMap(({ invocation }) => invocation ?? []), ...sandbox.invocations()]);
  return [...all].flatMap((each) => {
    const { refusedUntil, function: name } = each;
    const knew = pauses.some(({ until, lastInvocation }) => until === refusedUntil && numberOf(each) > lastInvocation);
    return knew ? [`quota: ${name} called a product during a pause that Baton had stored`] : [];
  });
}
