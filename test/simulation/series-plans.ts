import { PEOPLE, SPACE_ADMINS } from './cast';
import type { Asks, Plan, PlannedStep } from './plan';
import { createDayRandom } from './random';

/** Changes to the definitions of the days that stress series or spaces. Each has its own random generator. */

const SERIES_SEED_MASK = 0x11e;
const SPACE_SEED_MASK = 0x5ace;

/** One decision closes an approval of the first definition, so that a day has time for several. */
export function withShortSeries([first, ...rest]: readonly Plan[], seed: number): readonly Plan[] {
  if (first === undefined) return rest;
  const random = createDayRandom(seed ^ SERIES_SEED_MASK);
  const isSilent = random.chance(0.5);
  const step: PlannedStep = {
    name: 'first',
    together: false,
    asks: { type: 'user', people: random.some(PEOPLE, 2) },
    quorum: random.pick([{ type: 'any' }, { type: 'any', fail: 1 }, { type: 'any', fail: 1 }] as const),
    allow: { requestChanges: true, abstain: false },
    comment: 'never',
    exclude: [],
    deadline: isSilent ? { dueInMinutes: 120, remindBeforeMinutes: [], escalate: [], onExpiry: 'approve' } : undefined,
  };
  return [{ ...first, steps: [step], terms: { ...first.terms, effects: true } }, ...rest];
}

/**
 * The first definition takes its approvers from the subject's space, and the second belongs to that space. Some requesters
 * are the space's admins.
 */
export function inSpaces(plans: readonly Plan[], seed: number): readonly Plan[] {
  const random = createDayRandom(seed ^ SPACE_SEED_MASK);
  return plans.map((plan, index) => {
    const admin = SPACE_ADMINS[plan.place.space];
    if (admin === undefined || plan.direct || plan.steps.some(({ isChosen }) => isChosen)) return plan;
    const requested = random.chance(0.3) ? { ...plan, requester: admin } : plan;
    const steps = index === 0 || random.chance(0.5) ? askingSpace(plan) : plan.steps;
    return index === 1 ? ownedBy(admin, { ...requested, steps }) : { ...requested, steps };
  });
}

function askingSpace({ place, steps }: Plan): readonly PlannedStep[] {
  const asks: Asks =
    place.kind === 'page' ? { type: 'space-permission', permission: 'administer-space' } : { type: 'role' };
  return steps.map((step, index) => (index === 0 ? { ...step, asks, quorum: { type: 'any' } } : step));
}

/** A space's definition asks neither external approvers nor channels, and has no use for a condition on the space. */
const ownedBy = (owner: string, { terms, steps, ...plan }: Plan): Plan => ({
  ...plan,
  owner,
  label: undefined,
  terms: { ...terms, delivery: undefined },
  steps: steps.map(({ asks, when, ...step }) => ({
    ...step,
    when: /"fact":"(space|project)"/.test(JSON.stringify(when?.condition)) ? undefined : when,
    asks: asks.type === 'external' ? { type: 'user', people: ['gail', 'hugo'] } : asks,
    delivery: undefined,
  })),
});
