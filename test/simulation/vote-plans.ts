import { PEOPLE } from './cast';
import type { Plan } from './plan';
import { createVote } from './plans';
import { createDayRandom } from './random';

const VOTE_SEED_MASK = 0x707e;

/** Turns the first definition into a small vote with a moderator. */
export function withModeratedVote(plans: readonly Plan[], seed: number): readonly Plan[] {
  const random = createDayRandom(seed ^ VOTE_SEED_MASK);
  const voting = {
    asks: { type: 'user', people: random.some(PEOPLE, random.int(2, 3)) },
    quorum: { type: 'all' },
    vote: { ...createVote(random), moderator: random.pick(PEOPLE) },
    when: undefined,
  } as const;
  return plans.map((plan, index) =>
    index === 0 ? { ...plan, steps: plan.steps.slice(0, 1).map((step) => ({ ...step, ...voting })) } : plan,
  );
}
