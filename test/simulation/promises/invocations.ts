import type { Invocation } from '../../../sandbox/forge/meter';
import { asksCrowd } from '../plans';
import type { Run } from '../stage';
import type { Evidence } from './evidence';

/** An invocation fails only because of a fault. */
export function invocationPromises({ day }: Evidence): string[] {
  const { runs, sandbox } = day.stage;
  const seen = new Set(runs.map(({ invocation }) => invocation));
  const others = sandbox
    .invocations()
    .filter((each) => !seen.has(each) && each.outcome !== 'returned' && !isCrowdedOut(each, day));
  const unexpected = runs.filter((run) => !isExpected(run));
  const dropped = sandbox.state().dropped.filter(({ module, failure, attempts }) => {
    const isOutlived = failure === OUTLIVED && attempts <= MOST_ATTEMPTS;
    return !module.includes('event') && !isOutlived;
  });
  return [
    ...others.map((each) => `invocations: ${each.function} ${each.outcome} in the calm: ${each.error}`),
    ...unexpected.map(
      ({ errand, invocation }) =>
        `invocations: ${errand.name} (${invocation?.function}) ${invocation?.outcome} ${invocation?.error ?? ''}`,
    ),
    ...dropped.map(
      ({ module, failure, attempts }) => `invocations: ${module} was given up after ${attempts} retries: ${failure}`,
    ),
  ];
}

/**
 * Forge drops a task at its first fault once it has waited for a day. The sweep makes up for that, but not for a task that
 * was retried all day.
 */
const OUTLIVED = 'not delivered within 24 hours';
const MOST_ATTEMPTS = 20;

/** Calls take no time in the calm, so a crowd's messages can use up the store's limit at the instant of a schedule. */
const isCrowdedOut = ({ function: name, error }: Invocation, { stage }: Evidence['day']): boolean =>
  stage.plans.some(asksCrowd) && ['run-hourly', 'run-daily'].includes(name) && /RATE_LIMIT_EXCEEDED/.test(error ?? '');

/** Half of the shortest time limit. */
const HELD_TOO_LONG_MS = 12_500;
const QUEUE_WORK: ReadonlySet<string> = new Set(['run-command', 'run-relay', 'run-delivery']);

function isExpected({ errand, invocation }: Run): boolean {
  switch (invocation?.outcome) {
    case 'died':
      return errand.mayDie;
    case 'timed-out':
      // Held call by call, a task can exceed its time limit. The platform then delivers it again.
      return errand.mayTimeOut || errand.heldMs > HELD_TOO_LONG_MS || QUEUE_WORK.has(invocation.function);
    case 'threw':
      return errand.faults.length > 0;
    case 'running':
      return false;
    case 'returned':
    case undefined:
      return true;
  }
}
