import type { Plan } from './plan';
import { labelKey, type WorldLog } from './world-log';

/**
 * The values that each watched field of a plan's work item had in a period. The amount is always watched, since it is a
 * number. So are the priority if a step tests it, the field that names a step's approvers, and labels that are shown.
 */
export function watchedFieldValues(
  world: WorldLog,
  { place, steps, terms }: Plan,
  from: number,
  to: number,
): readonly (readonly string[])[] {
  if (place.kind === 'page') return [];
  const facts = world.facts.get(place.id)?.between(from, to) ?? [];
  const amounts = facts.map(({ amount }) => String(amount));
  // Such a plan watches only what it lists.
  if (terms.onChange === 'ignore') return terms.watchesAmount ? [amounts] : [];

  const testsPriority = steps.some(({ when }) => JSON.stringify(when?.condition ?? {}).includes('"priority"'));
  const asksField = steps.some(({ asks }) => asks.type === 'field');
  const approvers = world.field.get(place.id)?.between(from, to) ?? [];
  return [
    amounts,
    ...(testsPriority ? [facts.map(({ priority }) => priority)] : []),
    ...(asksField ? [approvers.map((people) => people.toSorted().join())] : []),
    ...(terms.details?.includes('labels') ? [labelCounts(world, place, from, to)] : []),
  ];
}

/** People only ever add labels, so their number identifies them. */
function labelCounts({ labelled }: WorldLog, place: Plan['place'], from: number, to: number): readonly string[] {
  const times = [...labelled].flatMap(([key, at]) => (key.startsWith(labelKey(place, '')) ? [at] : []));
  const before = times.filter((at) => at < from).length;
  const added = times.filter((at) => at >= from && at <= to).length;
  return Array.from({ length: added + 1 }, (_, count) => String(before + count));
}
