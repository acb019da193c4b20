import type { Action } from '../actions/action';
import type { Day } from '../day-log';
import { type PlannedPool, type PlannedRule, STATUS } from './plan';
import { prepareRouting } from './settings';

export type Step = Pick<Action, 'run'>;

/** A day with one pool, one rule and fixed steps. `pool` and `rule` hold only what differs from the defaults. */
export type Scenario = {
  readonly pool?: Partial<PlannedPool>;
  readonly rule?: Partial<PlannedRule>;
  /** Adds a second pool, which gets the work items of high priority. */
  readonly hasIncidentPool?: boolean;
  /** Adds a first rule that waits for an approval, and a work item that needs it. */
  readonly needsApproval?: boolean;
  /** Adds a first rule under which work waits until it has left its first status. */
  readonly needsTriage?: boolean;
  readonly waitingStatus?: string;
  /** Also routes the space that work items move to. */
  readonly hasSecondSpace?: boolean;
  readonly steps: readonly Step[];
};

export const SCENARIO_SPACE = 'SHOP';

const POOL: PlannedPool = {
  name: 'Support',
  lead: 'finn',
  people: ['ben', 'cleo'],
  skilled: [],
  capacity: 8,
  shifts: {},
  layers: [],
};

const RULE: PlannedRule = {
  name: 'All work',
  when: {},
  pool: POOL.name,
  strategy: 'round-robin',
  mode: 'automatic',
  skills: [],
  prefer: [],
  needsAcceptance: true,
  acceptMinutes: 240,
  takesBack: false,
};

const INCIDENT_POOL: PlannedPool = { ...POOL, name: 'Platform', people: ['eve', 'hugo'], layers: [['eve', 'hugo']] };
const INCIDENT_RULE: PlannedRule = { ...RULE, name: 'Incidents', when: { priority: 'High' }, pool: INCIDENT_POOL.name };

const TRIAGE_RULE: PlannedRule = { ...RULE, name: 'Triage', when: { status: STATUS.toDo }, pool: undefined };
const APPROVAL_RULE: PlannedRule = { ...RULE, name: 'Approval first', when: { lacksApproval: true }, pool: undefined };

/** Longer than the lag that the promises allow for, and shorter than the shortest override or swap. */
const BETWEEN_STEPS_MS = 5 * 60_000;

/** No call fails or is held, so the random choices don't depend on which calls the app makes. */
export async function playScenario(day: Day, scenario: Scenario): Promise<void> {
  const { pool, rule, hasIncidentPool, needsApproval, needsTriage, waitingStatus, hasSecondSpace, steps } = scenario;
  await day.stage.calm();
  await prepareRouting(day, {
    pools: [{ ...POOL, layers: [pool?.people ?? POOL.people], ...pool }, ...(hasIncidentPool ? [INCIDENT_POOL] : [])],
    spaces: [
      {
        key: SCENARIO_SPACE,
        rules: [
          ...(needsApproval ? [APPROVAL_RULE] : []),
          ...(needsTriage ? [TRIAGE_RULE] : []),
          ...(hasIncidentPool ? [INCIDENT_RULE] : []),
          { ...RULE, ...rule },
        ],
        waitingStatus,
      },
      ...(hasSecondSpace ? [{ key: 'WARE', rules: [{ ...RULE, name: 'Moved work' }] }] : []),
    ],
  });
  for (const step of steps) {
    await step.run(day);
    await day.stage.sandbox.travel(BETWEEN_STEPS_MS);
  }
}
