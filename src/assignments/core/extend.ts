import type { Instant } from '../../base/shared/brand';
import { HOUR_MS } from '../../base/shared/durations';
import { CATCH_UP_MS } from '../../base/shared/pause';
import { emit, setSearch, type Transition } from './transition';

/** A time in which Atlassian's quota was used up, so that Baton could send no message and accept nothing in Jira. */
type Pause = { readonly since: Instant; readonly until: Instant };

/** Gives an offer or suggestion, after the pause, the time that it had left when the pause began, up to an hour. */
export function extendAfterPause(t: Transition, pause: Pause | undefined): Transition {
  const phase = t.next.search?.phase;
  if (pause === undefined || phase === undefined || !('to' in phase)) return t;
  const { at: askedAt = 0, extendedFor = 0 } = phase;
  const leftMs = phase.until - Math.max(pause.since, askedAt);
  const until = pause.until + CATCH_UP_MS + Math.min(leftMs, HOUR_MS);
  if (leftMs <= 0 || askedAt >= pause.until || extendedFor >= pause.until || until <= phase.until) return t;
  const extended = setSearch(t, { phase: { ...phase, until, extendedFor: pause.until } });
  return emit(extended, { type: 'assignment.extended', until });
}
