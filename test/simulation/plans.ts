import { AMOUNT, CHANNELS, CROWD, GROUPS, ITEMS, OUTSIDERS, PAGES, PEOPLE, type Place, TEAM } from './cast';
import type {
  Asks,
  Exclusion,
  Plan,
  PlannedDeadline,
  PlannedDelivery,
  PlannedQuorum,
  PlannedRule,
  PlannedStep,
  PlannedVote,
} from './plan';
import type { Random } from './random';

const NAMES = ['Alder', 'Birch', 'Cedar', 'Douglas', 'Elm'];
const STEP_NAMES = ['first', 'second', 'third', 'fourth'];

/** Generates the day's definitions from the seed. */
export function createPlans(random: Random, { crowd }: { crowd: boolean }): readonly Plan[] {
  const plans = NAMES.slice(0, random.int(2, 5)).map((name) => createPlan(name, random));
  return crowd ? plans.map((plan, index) => (index === 0 ? crowded(plan) : plan)) : plans;
}

/** Returns the same plans with their requests sent to channels. */
export const inChannels = (plans: readonly Plan[], random: Random): readonly Plan[] =>
  plans.map(({ terms, steps, ...plan }) => ({
    ...plan,
    terms: { ...terms, ...(random.chance(0.8) ? { delivery: createDelivery(random) } : {}) },
    steps: steps.map((step) => (random.chance(0.25) ? { ...step, delivery: createDelivery(random) } : step)),
  }));

export const usesChannels = (plans: readonly Plan[]): boolean =>
  plans.some(({ terms, steps }) => [terms, ...steps].some(({ delivery }) => delivery?.channel !== undefined));

function createDelivery(random: Random): PlannedDelivery {
  const mode = random.pick(['channel', 'channel', 'channel', 'both', 'direct'] as const);
  const { id, name } = random.pick([CHANNELS[0], CHANNELS[0], CHANNELS[1]]);
  return mode === 'direct' ? { mode, workspace: TEAM } : { mode, workspace: TEAM, channel: { id, name } };
}

export const asksCrowd = ({ steps: [first] }: Plan) => first?.asks.type === 'user' && first.asks.people === CROWD;

/** Gives the plan more approvers than Slack's rate limits allow the app to look up or update within a minute. */
const crowded = ({ steps: [first, ...rest], ...plan }: Plan): Plan => {
  if (first === undefined) throw new Error('a plan has steps');
  const { vote: _, exclude: __, ...step } = first;
  const asks = { type: 'user', people: CROWD } as const;
  return { ...plan, steps: [{ ...step, asks, exclude: [], quorum: { type: 'number', pass: 2 } }, ...rest] };
};

function createPlan(name: string, random: Random): Plan {
  const place = random.pick(random.chance(0.65) ? ITEMS : PAGES);
  const officeHours = random.chance(0.1);
  const count = random.pick([1, 1, 2, 2, 3, 4]);
  const certain = random.pick([0, 0, count - 1]);
  const steps = STEP_NAMES.slice(0, count).map((step, index) =>
    createStep(step, { place, officeHours, index, certain }, random),
  );
  return {
    name,
    steps,
    place,
    requester: random.pick(PEOPLE),
    requestId: `request-${name.toLowerCase()}`,
    ...(random.chance(0.15) ? { label: `start-${name.toLowerCase()}` } : {}),
    terms: {
      undoMinutes: random.pick([0, 0, 0, 5, 30]),
      onChange: random.pick(['ignore', 'tell', 'mark', 'ask-again', 'ask-again']),
      ignoreMinorEdits: random.chance(0.4),
      watchesAmount: place.kind === 'work-item' && random.chance(0.3),
      ...(random.chance(0.15) ? { validity: { days: 2, renewDaysBefore: random.pick([0, 1]) } } : {}),
      effects: random.chance(0.5),
      officeHours,
    },
  };
}

type StepContext = {
  readonly place: Place;
  readonly officeHours: boolean;
  readonly index: number;
  /** The index of a step that never gets a condition, so that the approval can always start. */
  readonly certain: number;
};

function createStep(name: string, where: StepContext, random: Random): PlannedStep {
  const asks = createAsks(where.place, random);
  const vote = random.chance(0.15) ? createVote(random) : undefined;
  const conditional = where.index !== where.certain && random.chance(0.55);
  return {
    name,
    together: where.index > 0 && random.chance(0.35),
    asks,
    quorum: vote === undefined ? createQuorum(asks, random) : createRule(asks, random, ['all', 'any', 'percent']),
    ...(vote === undefined ? {} : { vote }),
    allow: { requestChanges: random.chance(0.4), abstain: random.chance(0.4) },
    comment: random.pick(['never', 'never', 'never', 'on-reject', 'always']),
    exclude: random.chance(0.3) ? random.some(exclusionsIn(where), random.int(1, 2)) : [],
    ...(conditional ? { when: createCondition(where.place, random) } : {}),
    ...(random.chance(0.35) ? { deadline: createDeadline(where.officeHours, random) } : {}),
  };
}

const exclusionsIn = ({ place, index }: StepContext): readonly Exclusion[] => [
  'requester',
  ...(place.kind === 'page' ? (['last-editor'] as const) : (['assignee', 'reporter'] as const)),
  ...(index > 0 ? (['earlier-deciders'] as const) : []),
];

function createAsks({ kind }: Place, random: Random): Asks {
  const people = random.some(PEOPLE, random.pick([1, 2, 2, 3, 5]));
  const looked: Asks[] =
    kind === 'page'
      ? [{ type: 'space-permission', permission: random.pick(['administer-space', 'create-page']) }]
      : [{ type: 'field' }, { type: 'role' }];
  return random.weighted([
    { weight: 6, asks: { type: 'user', people } as const },
    { weight: 1.5, asks: { type: 'group', group: random.int(0, GROUPS.length - 1) } as const },
    { weight: 1.5, asks: random.pick(looked) },
    { weight: 2, asks: { type: 'external', people: random.some(OUTSIDERS, random.int(1, 2)) } as const },
  ]).asks;
}

const countOf = (asks: Asks) => ('people' in asks ? asks.people.length : 2);

function createRule(asks: Asks, random: Random, types: readonly PlannedRule['type'][]): PlannedRule {
  const type = random.pick(types);
  if (type === 'number') return { type, pass: random.int(1, countOf(asks)) };
  if (type === 'percent') return { type, percent: random.pick([25, 50, 51, 67, 100]) };
  if (type !== 'named') return { type };
  return asks.type === 'user' ? { type, people: random.some(asks.people, random.int(1, 2)) } : { type: 'all' };
}

const RULES: readonly PlannedRule['type'][] = ['all', 'all', 'any', 'number', 'percent', 'all-responded', 'named'];

function createQuorum(asks: Asks, random: Random): PlannedQuorum {
  const fail = random.chance(0.15) ? { fail: random.int(1, countOf(asks)) } : {};
  if (!random.chance(0.15)) return { ...createRule(asks, random, RULES), ...fail };
  return { type: 'any-of', rules: [createRule(asks, random, RULES), createRule(asks, random, RULES)], ...fail };
}

export function createVote(random: Random): PlannedVote {
  const tie = random.pick(['first', 'reject', 'moderator', 'deadlock'] as const);
  return {
    options: ['red', 'green', 'blue'].slice(0, random.int(2, 3)).map((name, n) => ({ name, rejects: n === 1 })),
    choice: random.pick(['single', 'multiple']),
    tie,
    ...(tie === 'moderator' || random.chance(0.2) ? { moderator: random.pick(PEOPLE) } : {}),
  };
}

type When = NonNullable<PlannedStep['when']>;

const IS_LARGE = { op: 'at-least', fact: `field:${AMOUNT.id}`, value: 1_000 };
const IS_URGENT = { op: 'is', fact: 'priority', values: ['High'] };
const IS_TASK = { op: 'is', fact: 'type', values: ['Task'] };
const isLarge: When['holdsFor'] = ({ amount }) => amount !== undefined && amount >= 1_000;
export const WHEN_LARGE: When = { condition: IS_LARGE, holdsFor: isLarge };
const ON_FIELDS: readonly When[] = [
  WHEN_LARGE,
  { condition: { op: 'all', of: [IS_TASK, IS_LARGE] }, holdsFor: isLarge },
  {
    condition: { op: 'any', of: [IS_URGENT, IS_LARGE] },
    holdsFor: (facts) => facts.priority === 'High' || isLarge(facts),
  },
  { condition: { op: 'not', of: IS_URGENT }, holdsFor: ({ priority }) => priority !== 'High' },
  { condition: IS_TASK, holdsFor: () => true },
];

function createCondition({ kind, space: home }: Place, random: Random): When {
  if (kind === 'work-item' && random.chance(0.85)) return random.pick(ON_FIELDS);
  const isAtHome = { op: 'is', fact: kind === 'page' ? 'space' : 'project', values: [home] };
  return random.chance(0.3)
    ? { condition: isAtHome, holdsFor: ({ space }) => space === home }
    : { condition: { op: 'not', of: isAtHome }, holdsFor: ({ space }) => space !== home };
}

function createDeadline(officeHours: boolean, random: Random): PlannedDeadline {
  const dueInMinutes = random.pick([45, 120, 360, 1_440, 2_880]);
  const early = Math.floor(dueInMinutes / 3);
  return {
    dueInMinutes,
    remindBeforeMinutes: random.pick([[], [early], [early, 2 * early]]),
    escalate:
      officeHours || random.chance(0.5)
        ? []
        : random.some(PEOPLE, random.int(1, 2)).map((to, n) => ({ afterMinutes: early * (n + 1), to })),
    onExpiry: random.pick(['expire', 'approve', 'approve', 'reject']),
  };
}

/** Returns the plan with details to show, and with steps that can be returned for a second round. */
export const withDetails = ({ terms, steps, ...plan }: Plan): Plan => ({
  ...plan,
  terms: { ...terms, details: plan.place.kind === 'page' ? ['labels'] : ['labels', AMOUNT.id] },
  steps: steps.map((step) => ({ ...step, allow: { ...step.allow, requestChanges: true } })),
});

/** Lets some deadlines keep waiting. Those that approve stay, because silence is rare enough already. */
export const withWaiting = (plans: readonly Plan[], random: Random): readonly Plan[] =>
  plans.map((plan) => ({
    ...plan,
    steps: plan.steps.map(({ deadline, ...step }) => {
      if (deadline === undefined) return step;
      const waits = deadline.onExpiry !== 'approve' && random.chance(0.5);
      return { ...step, deadline: waits ? { ...deadline, onExpiry: 'wait' } : deadline };
    }),
  }));
