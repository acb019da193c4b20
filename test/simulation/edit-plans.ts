import { PAGES, PEOPLE } from './cast';
import type { Plan, PlannedStep } from './plan';
import { createDayRandom } from './random';

const SEED_MASK = 0xed17;
/** The share of pages that need both of two approvers, who are then asked even if they have edited. */
const WITH_TWO_NEEDED = 0.35;

/** The definition whose page people keep editing. */
export const EDITED = 'Fir';

/** Adds a definition for a page. One or two decisions close its approvals, so that a day has time for several edits. */
export function withEditedPage(plans: readonly Plan[], seed: number): readonly Plan[] {
  const random = createDayRandom(seed ^ SEED_MASK);
  const step: PlannedStep = {
    name: 'first',
    together: false,
    asks: { type: 'user', people: random.some(PEOPLE, 4) },
    quorum: { type: 'any', fail: 1 },
    allow: { requestChanges: true, abstain: false },
    comment: 'never',
    exclude: random.pick([['requester'], ['last-editor'], ['requester', 'last-editor'], []] as const),
  };
  const plan: Plan = {
    name: EDITED,
    steps: [step],
    place: random.pick(PAGES),
    requester: random.pick(PEOPLE),
    requestId: `request-${EDITED.toLowerCase()}`,
    terms: {
      undoMinutes: random.pick([0, 0, 5]),
      onChange: 'ask-again',
      renewsAfterEdit: random.chance(0.75),
      ignoreMinorEdits: false,
      watchesAmount: false,
      effects: true,
      officeHours: false,
    },
  };
  if (!random.chance(WITH_TWO_NEEDED)) return [...plans, plan];
  const people = random.some(
    PEOPLE.filter((who) => who !== plan.requester),
    2,
  );
  const ofBoth: PlannedStep = {
    ...step,
    asks: { type: 'user', people },
    quorum: { type: 'all', fail: 1 },
    exclude: ['requester'],
  };
  return [...plans, { ...plan, steps: [ofBoth] }];
}
