import { approveInARow } from './actions/outcomes';
import { start } from './actions/panel';
import { forgetting } from './defects';
import { testDefects } from './guarding';
import type { Plan, PlannedStep } from './plan';

const anyOf = (name: string, people: readonly string[]): PlannedStep => ({
  name,
  together: false,
  asks: { type: 'user', people },
  quorum: { type: 'any' },
  allow: { requestChanges: false, abstain: false },
  comment: 'never',
  exclude: ['requester'],
});

const withSteps =
  (...steps: readonly PlannedStep[]) =>
  (plan: Plan): Plan => ({ ...plan, steps });

/** Ada has reported every work item. */
const WITH_REPORTER = ['ada', 'ben', 'cleo'];
const OTHERS = ['ben', 'cleo'];

/** An approval without authors on record puts neither them nor the approvers of its other steps in reserve. */
const hasNoReserve = { calls: forgetting('"authors":[', '"forgotten":[') };

testDefects([
  {
    name: 'lets an author approve in place of a colleague',
    often: [start, approveInARow],
    replan: withSteps(anyOf('first', WITH_REPORTER)),
    sign: /Entitled: .* as an author, although colleagues could/,
    change: hasNoReserve,
  },
  {
    name: 'lets one person pass two steps in place of a colleague',
    often: [start, approveInARow],
    replan: withSteps(anyOf('first', OTHERS), anyOf('second', OTHERS)),
    sign: /Entitled: .* after another step, although colleagues could/,
    change: hasNoReserve,
  },
]);
