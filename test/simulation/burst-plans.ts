import { membersOf, PEOPLE, TEAM } from './cast';
import type { Plan } from './plan';
import { createDayRandom } from './random';

const BURST_SEED_MASK = 0xb57;

/** Lets the last definition begin with direct messages and no deadline, because few definitions lead to lists. */
export function withListedRequests(plans: readonly Plan[], seed: number): readonly Plan[] {
  const random = createDayRandom(seed ^ BURST_SEED_MASK);
  const inSlack = PEOPLE.filter((each) => membersOf(TEAM).includes(each));
  const asking = {
    asks: { type: 'user', people: random.some(inSlack, 2) },
    quorum: { type: random.pick(['all', 'any'] as const) },
    when: undefined,
    deadline: undefined,
    delivery: undefined,
  } as const;
  const listed = ({ terms, steps, ...plan }: Plan): Plan => ({
    ...plan,
    terms: { ...terms, delivery: undefined },
    steps: steps.map((step, index) => (index === 0 ? { ...step, ...asking } : step)),
  });
  return plans.map((plan, index) => (index === plans.length - 1 ? listed(plan) : plan));
}
