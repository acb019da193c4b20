import { ITEMS, OUTSIDERS } from './cast';
import type { Asks, Plan } from './plan';
import { createDayRandom } from './random';

const SEED_MASK = 0x51e;

export const SILENT_MINUTES = 45;
/** The definitions that ask an address that may be mistyped, an address that works, a person in Slack, and one who objects. */
export const SILENT = { lost: 'Ginkgo', reached: 'Hazel', inSlack: 'Ivy', sentBack: 'Juniper' } as const;

/** Adds four definitions whose only step approves at its deadline. */
export function withSilentSteps(plans: readonly Plan[], seed: number): readonly Plan[] {
  const random = createDayRandom(seed ^ SEED_MASK);
  const lost = random.pick(OUTSIDERS);
  const toPlan = (name: string, asks: Asks): Plan => ({
    name,
    steps: [
      {
        name: 'first',
        together: false,
        asks,
        quorum: { type: 'all' },
        allow: { requestChanges: name === SILENT.sentBack, abstain: false },
        comment: 'never',
        exclude: [],
        deadline: { dueInMinutes: SILENT_MINUTES, remindBeforeMinutes: [], escalate: [], onExpiry: 'approve' },
      },
    ],
    place: random.pick(ITEMS),
    requester: 'ada',
    requestId: `request-${name.toLowerCase()}`,
    terms: {
      undoMinutes: 0,
      onChange: random.pick(['ignore', 'ask-again']),
      ignoreMinorEdits: false,
      watchesAmount: false,
      effects: false,
      officeHours: false,
    },
  });
  return [
    ...plans,
    toPlan(SILENT.lost, { type: 'external', people: [lost] }),
    toPlan(SILENT.reached, { type: 'external', people: OUTSIDERS.filter((each) => each !== lost) }),
    toPlan(SILENT.inSlack, { type: 'user', people: [random.pick(['ben', 'cleo', 'finn'])] }),
    toPlan(SILENT.sentBack, { type: 'user', people: ['dev'] }),
  ];
}
