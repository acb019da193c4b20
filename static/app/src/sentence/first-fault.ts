import type { PartFaults } from '../form/part';

/** The path of the fault that a reader meets first. `order` lists names of members as the page shows them. */
export function firstFaultPath(faults: PartFaults, order: readonly string[]): string | undefined {
  const rankOf = (name: string): string => String(order.includes(name) ? order.indexOf(name) : order.length);
  const placeOf = (path: string): string => path.replace(/[a-z]+/gi, rankOf);
  return faults
    .map(({ field }) => field)
    .sort((one, other) => placeOf(one).localeCompare(placeOf(other), 'en', { numeric: true }))[0];
}
