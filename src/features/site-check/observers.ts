import type { Clock } from '../../base/ports';
import {
  type ObservationDeps,
  observationRef,
  observationsIn,
  observe,
  observeIf,
} from '../../base/runtime/observations';
import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../base/shared/durations';
import { asRecord } from '../../base/shared/parse';
import type { ProductListener } from '../module';
import { hasEdits, hasRun } from './core/results';

/** Notes how the platform behaves during real work, as evidence for the site check. */

type Deps = ObservationDeps & { clock: Clock };

/** After one event, no others are recorded for this long, so that a burst causes one write. */
const QUIET_MS = 15 * MINUTE_MS;
const MAX_MEMBERS = 30;

/** Records that events arrive. Its row is read together with those of the engines. */
export const observeEvents =
  (deps: Deps): ProductListener =>
  async (event) => {
    const name = 'subject' in event && event.subject.kind === 'page' ? 'confluence-event' : 'jira-event';
    return {
      refs: [observationRef(name)],
      async handle(rows) {
        const at = deps.clock.now();
        if (at >= (observationsIn(rows)[name]?.quietUntil ?? 0))
          await observe(deps, name, { at, quietUntil: at + QUIET_MS });
      },
    };
  };

/** The names of the members that have a value. Only plain words pass, because they go into the report for support. */
const memberNamesOf = (value: unknown): string[] =>
  Object.entries(asRecord(value)).flatMap(([name, member]) => (/^[a-z]{1,40}$/i.test(name) && member ? [name] : []));

/**
 * Records which payload fields the workflow rule receives: once an hour, or as soon as `modifiedFields` comes or goes.
 */
export function observeTransition(deps: Deps, payload: unknown): Promise<void> {
  const transitionMembers = memberNamesOf(asRecord(payload).transition).map((name) => `transition.${name}`);
  const observation = {
    at: deps.clock.now(),
    members: [...memberNamesOf(payload), ...transitionMembers].slice(0, MAX_MEMBERS).sort(),
  };
  return observeIf(
    deps,
    'transition',
    observation,
    (last) => observation.at - last.at >= HOUR_MS || hasEdits(last) !== hasEdits(observation),
  );
}

/** A duplicate or late task doesn't replace the result of a newer one. */
export function observeTask(deps: Deps, queuedAt: Instant): Promise<void> {
  const at = deps.clock.now();
  const observation = { at, ms: at - queuedAt };
  return observeIf(deps, 'task', observation, (last) => !hasRun(queuedAt, last));
}
