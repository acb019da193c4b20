import type { Day } from '../day-log';
import { answered } from './answered';
import { asked } from './asked';
import { complete } from './complete';
import { current } from './current';
import { entitled } from './entitled';
import { earlyConfirmations, final } from './final';
import { heard } from './heard';
import { type Observed, observedOn } from './observed';
import { seen } from './seen';

/**
 * The invariants that define "approved". They compare what people, the products, the web API, the workflow rule and the
 * webhook saw with the simulation's own log. None of them reads Baton's records.
 */
export async function invariantPromises(day: Day): Promise<string[]> {
  const all = observedOn(day);
  const inEach = (check: (observed: Observed) => string[]) =>
    all.flatMap((each) => check(each).map((text) => `${each.plan.name} ${each.id.slice(0, 8)}: ${text}`));
  const broken = {
    Entitled: inEach(entitled),
    Seen: inEach(seen),
    Complete: inEach(complete),
    Asked: inEach(asked),
    Heard: inEach(heard),
    Final: [...inEach(final), ...earlyConfirmations(day, all)],
    Current: current(day),
    Answered: await answered(day, all),
  };
  return Object.entries(broken).flatMap(([name, texts]) => texts.map((text) => `${name}: ${text}`));
}
