import { applyFacts, applyFactsBeforeLookups } from '../../../../src/approvals/core/apply-facts';
import { withImpliedWatch } from '../../../../src/approvals/core/content/watch-policy';
import { decide } from '../../../../src/approvals/core/decide';
import { append, eventsOf, startRun } from '../../../../src/approvals/core/run';
import { findTables, tablesToRead } from '../../../../src/approvals/core/table/coverage';
import { withRowLabels } from '../../../../src/approvals/core/table/labels';
import { toAccountId } from '../../../../src/base/shared/brand';
import { fingerprintOf } from '../../../../src/site/subjects/content/fingerprint';
import { fieldFacts } from '../../../../src/site/subjects/core/fact-fields';
import { brokenApprovalRules } from '../../../legal/approval-rules';
import {
  ADA,
  BEN,
  CLEO,
  changePolicy,
  decision,
  definition,
  step,
  subjectState,
  terms,
} from '../../../support/builders';
import { staffing } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { DEV, startedApproval } from '../../../support/running-approvals';

/** A purchase whose step Budget asks Ada for Sales and Marketing, Ben for Legal, Cleo for IT, and Dev for the rest. */

export const FIELD = 'customfield_1';
export const FACT = `field:${FIELD}`;
export const [FINN, GAIL] = ['finn', 'gail'].map(toAccountId);

const idOf = (name) => `id-${name.toLowerCase()}`;
export const people = (...ids) => ({ type: 'user', people: ids });
export const row = (values, asks) => ({ values, valueIds: values.map((name) => ({ name, id: idOf(name) })), asks });
export const ROWS = [row(['Sales', 'Marketing'], people(ADA)), row(['Legal'], people(BEN)), row(['IT'], people(CLEO))];

export const budget = (more = {}, rows = ROWS) =>
  step({ name: 'Budget', asks: { type: 'table', fact: FACT, rows, otherwise: people(DEV) }, ...more });
export const cfo = (more = {}) => step({ name: 'CFO', asks: people(FINN), ...more });

/** A value is a name, or a name and an ID. */
export function stateWith(values, { amount = undefined, facts = {}, subject = subjectState().subject } = {}) {
  const names = values.map((value) => [value].flat()[0]);
  const ids = values.map((value) => [value].flat()[1] ?? idOf(value));
  const hasValue = values.length > 0;
  return subjectState({
    subject,
    facts: {
      ...(hasValue && fieldFacts(FIELD, names, ids)),
      ...(amount && fieldFacts('customfield_2', [amount])),
      ...facts,
    },
    content: {
      parts: { ...(hasValue && { [FIELD]: names.toSorted().join('\n') }), ...(amount && { customfield_2: amount }) },
      trees: hasValue ? { [FIELD]: ids.toSorted() } : {},
      valueIds: hasValue ? { [FIELD]: ids } : {},
      names: { [FIELD]: 'Department', customfield_2: 'Amount' },
    },
  });
}

/** Plays one approval against the core. Each read looks up the approvers of the steps that wait for that. */
export function purchase(steps, values, { onChange = 'ignore', terms: moreTerms = {}, id = 'apr-1', ...more } = {}) {
  const saved = definition({ steps, terms: terms({ changes: changePolicy({ onChange }), ...moreTerms }) });
  let state = stateWith(values, more);
  const watching = withImpliedWatch(saved, state);
  const { changes } = watching.terms;
  const first = startedApproval(watching, { ...state, id, basis: fingerprintOf(state.content, changes) });
  let run = append(startRun({ state: first.next, sequence: 0 }, START), first);

  function read() {
    const { approval } = run;
    const tables = tablesToRead(approval, state.facts).length > 0 ? findTables(approval, story.today) : undefined;
    const reading = { state, content: fingerprintOf(state.content, changes), isMinor: false, tables };
    const lookups = applyFactsBeforeLookups(run, reading).approval.steps.flatMap(({ status, asks }, index) =>
      status === 'resolving' ? [staffing(asks.people ?? story.members, { step: index })] : [],
    );
    run = applyFacts(run, reading, lookups);
  }

  function settle() {
    read();
    read();
    const faults = brokenApprovalRules(run.approval);
    if (faults.length > 0) throw new Error(`illegal: ${faults}`);
    return story;
  }

  const story = {
    /** The steps of today's definition, and the members of any group or role. */
    today: steps,
    members: [],
    approval: () => run.approval,
    events: () => eventsOf(run),
    seen: () => fingerprintOf(state.content, changes),
    /** Each step as "Budget (Sales): open, ada". */
    steps: () =>
      withRowLabels(run.approval).steps.map(({ name, status, approvers }) =>
        [`${name}: ${status}`, ...approvers.filter(({ left }) => !left).map(({ id }) => id)].join(', '),
      ),
    edit(newValues, others = more) {
      state = stateWith(newValues, others);
      run = { ...run, now: { ...run.now, at: run.now.at + 1_000 } };
      return settle();
    },
    try: (command) => decide(run.approval, command, run.now),
    do(command) {
      run = { ...run, now: { ...run.now, at: run.now.at + 1_000 } };
      const result = story.try(command);
      if (!result.ok) throw new Error(`refused: ${result.error}`);
      run = append(run, result.value);
      return settle();
    },
    decide: (by, kind = 'approve', index = undefined) => story.do({ ...decision(by, kind), step: index }),
  };
  return settle();
}
