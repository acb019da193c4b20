import type { Invocation } from '../../../sandbox/forge/meter';
import type { Operation } from '../scheduler';
import type { Run, Stage } from '../stage';
import type { Evidence } from './evidence';

/** Checks that invocations fail only because of injected faults. `repeatably` checks time-outs, for all kinds of days. */
export function invocationPromises({ day }: Evidence): string[] {
  const { runs, sandbox } = day.stage;
  const seen = new Set(runs.map(({ invocation }) => invocation));
  const others = sandbox.invocations().filter((each) => !seen.has(each) && each.outcome !== 'returned');
  const unexpected = runs.filter((run) => !isExpected(run));
  const dropped = sandbox.state().dropped.filter(({ module, failure, attempts }) => {
    const isOutlived = failure === OUTLIVED && attempts <= MAX_ATTEMPTS;
    return !module.includes('event') && !isOutlived;
  });
  return [
    ...others.map((each) => `invocations: ${each.function} ${each.outcome} in the calm: ${each.error}`),
    ...unexpected.map(
      ({ operation, invocation }) =>
        `invocations: ${operation.name} (${invocation?.function}) ${invocation?.outcome} ${invocation?.error ?? ''}`,
    ),
    ...dropped.map(
      ({ module, failure, attempts }) => `invocations: ${module} was given up after ${attempts} retries: ${failure}`,
    ),
  ];
}

/**
 * Once a task is a day old, Forge drops it at its next fault. The sweep recovers such tasks, except for one that was
 * retried all day.
 */
const OUTLIVED = 'not delivered within 24 hours';
const MAX_ATTEMPTS = 20;

/** Half of the shortest time limit. */
const HELD_TOO_LONG_MS = 12_500;

/** Whether the operation ran out of time only because the simulation held its calls. */
export const wasHeldUntilTimeout = ({ runs }: Stage, operation: Operation): boolean =>
  operation.heldMs > HELD_TOO_LONG_MS &&
  runs.some((run) => run.operation === operation && run.invocation?.outcome === 'timed-out');

/** The time-outs that held calls or a jump of the clock explain. The app's own calls never do, even if they hang. */
export const timeOutsCausedBy = ({ runs }: Stage): readonly Invocation[] =>
  runs.flatMap(({ operation, invocation }) => {
    if (invocation?.outcome !== 'timed-out') return [];
    const wasDelayed = operation.mayTimeOut || operation.heldMs > HELD_TOO_LONG_MS;
    return wasDelayed && operation.ownMs <= invocation.limitMs ? [invocation] : [];
  });

function isExpected({ operation, invocation }: Run): boolean {
  switch (invocation?.outcome) {
    case 'died':
      return operation.mayDie;
    case 'threw':
      return operation.faults.length > 0;
    case 'running':
      return false;
    case 'timed-out':
    case 'returned':
    case undefined:
      return true;
  }
}
