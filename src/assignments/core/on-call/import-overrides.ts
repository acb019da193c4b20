import type { Instant } from '../../../base/shared/brand';
import type { Override, Schedule, ScheduleEvent, TimeSpan } from '../../schema/schedule-schema';
import type { CommandOf, ScheduleChange, ScheduleContext } from './command';

type Content = Omit<Override, 'id'>;

/** Start times are ignored when comparing overrides that have already begun. */
export const isSameOverride = (one: Content, other: Content, at: Instant): boolean =>
  one.person === other.person &&
  one.replaces === other.replaces &&
  one.until === other.until &&
  Math.max(one.from, at) === Math.max(other.from, at);

/**
 * Replaces the overrides that haven't ended. Unchanged overrides keep their IDs, so their swaps stay valid and no one
 * is notified again. `span` covers all changes, and is undefined if there are none.
 */
export function replaceOverrides(
  schedule: Schedule,
  { by, overrides: wanted }: CommandOf<'import-overrides'>,
  { at, sequence }: ScheduleContext,
): ScheduleChange & { readonly span?: TimeSpan } {
  // Each imported override takes its equal out of this list. What remains is removed from the schedule.
  const unmatched = schedule.overrides.filter(({ until }) => until > at);
  const added: Override[] = [];
  const overrides = wanted.map((imported): Override => {
    const index = unmatched.findIndex((stored) => isSameOverride(stored, imported, at));
    const [kept] = index === -1 ? [] : unmatched.splice(index, 1);
    if (kept !== undefined) return kept;
    const override = { ...imported, from: Math.max(imported.from, at), id: sequence + added.length };
    added.push(override);
    return override;
  });
  const changed = [...added, ...unmatched];
  const events: readonly ScheduleEvent[] = [
    ...added.map((override) => ({ type: 'override.added' as const, by, override })),
    ...unmatched.map((override) => ({ type: 'override.removed' as const, by, override })),
  ];
  const span = {
    from: Math.min(...changed.map(({ from }) => from)),
    until: Math.max(...changed.map(({ until }) => until)),
  };
  return { next: { ...schedule, overrides }, events, span: changed.length === 0 ? undefined : span };
}
