import {
  checkEach,
  checkLength,
  checkText,
  type DefinitionFault,
  type DefinitionFaults,
  faultIf,
} from '../../base/shared/faults';
import { isSameName } from '../../base/shared/names';
import { err, ok, type Result } from '../../base/shared/result';
import { MAX_STEPS } from '../../base/shared/steps/limits';
import { kindOf } from '../../base/shared/steps/source-kinds';
import { checkCondition } from '../../site/subjects/conditions/check-condition';
import { type DefinitionDraft, MAX_PEOPLE, type StepDefinition } from '../core/definition';
import { DIRECT_NAME } from '../core/direct';
import type { DraftParts } from '../schema/definition-draft';
import { checkScope, checkWithinScope } from './check/scope';
import { checkStep, MAX_NAME_CHARS, namedCountOf } from './check/step';
import { checkTerms } from './check/terms';

export type { DefinitionFault } from '../../base/shared/faults';

const MAX_DESCRIPTION_CHARS = 1_000;
/** A running approval stores its steps, and a record holds at most 240 KiB. */
const MAX_BYTES = 100_000;
/** The rows of tables stay in the definition. Its record has the same limit, and up to 100 KB of former starts. */
const MAX_BYTES_WITH_ROWS = 140_000;

type Zones = { readonly isTimeZone: (name: string) => boolean };

/** Returns all faults at once, so that they can be fixed together. */
export function checkDefinition(draft: DefinitionDraft, zones: Zones): Result<true, DefinitionFault[]> {
  const faults = [
    ...checkParts(draft, zones),
    ...checkSteps(draft.steps),
    ...checkWithinScope(draft),
    ...checkEach('steps', draft.steps, (field, { asks }) =>
      faultIf(
        kindOf(asks).isChosen && draft.startWhen !== undefined,
        `${field}.asks`,
        'must not be chosen by the requester, since the approval starts automatically',
      ),
    ),
    ...faultIf(
      draft.terms.approveWhen !== undefined && draft.steps.every(({ when }) => when !== undefined),
      'terms.approveWhen',
      'needs one step without a condition, so that someone is asked whenever it doesn’t apply',
    ),
    ...checkSize(draft),
  ];
  return faults.length === 0 ? ok(true) : err(faults);
}

/** Checks each part independently. */
export function checkParts(
  { name, description, scope, steps = [], startWhen, terms }: DraftParts,
  { isTimeZone }: Zones,
): DefinitionFaults {
  return [
    ...(name === undefined ? [] : checkText('name', name, MAX_NAME_CHARS)),
    ...(description === undefined ? [] : checkLength('description', description, MAX_DESCRIPTION_CHARS)),
    ...(scope === undefined ? [] : checkScope('scope', scope)),
    ...checkEach('steps', steps, (field, step) => (step === undefined ? [] : checkStep(field, step, isTimeZone))),
    ...(startWhen === undefined ? [] : checkCondition('startWhen', startWhen)),
    ...(terms === undefined ? [] : checkTerms('terms', terms, isTimeZone)),
  ];
}

/** A definition may keep the reserved name if it had it before the built-in definition existed. */
export const checkReservedName = (name: string, formerName = ''): DefinitionFaults =>
  faultIf(
    isSameName(name, DIRECT_NAME) && !isSameName(formerName, DIRECT_NAME),
    'name',
    `must not be “${DIRECT_NAME}”, which is the name of the built-in definition`,
  );

function checkSteps(steps: readonly StepDefinition[]): DefinitionFaults {
  const people = steps.reduce((sum, step) => sum + namedCountOf(step), 0);
  const hasChosenStep = steps.some(({ asks }) => kindOf(asks).isChosen);
  return [
    ...faultIf(steps.length === 0, 'steps', 'must have at least one step'),
    ...faultIf(steps.length > MAX_STEPS, 'steps', `must have at most ${MAX_STEPS} steps`),
    ...faultIf(people > MAX_PEOPLE, 'steps', `must name at most ${MAX_PEOPLE} people in all, not ${people}`),
    ...faultIf(steps[0]?.together === true, 'steps[0].together', 'must not be set: no step is before it'),
    ...checkEach('steps', steps, (field, { asks }) =>
      faultIf(
        kindOf(asks).found === 'rows' && hasChosenStep,
        `${field}.asks`,
        'must not be a table, since the requester chooses the approvers of another step',
      ),
    ),
  ];
}

function checkSize(draft: DefinitionDraft): DefinitionFaults {
  const steps = draft.steps.map((step) =>
    step.asks.type === 'table' ? { ...step, asks: { ...step.asks, rows: [] } } : step,
  );
  if (bytesOf({ ...draft, steps }) > MAX_BYTES)
    return [{ field: 'steps', problem: 'must be shorter: the definition is larger than 100 KB' }];
  return faultIf(
    !fitsInRecord(draft),
    'steps',
    'must have smaller tables: with them, the definition is larger than 140 KB. Ask groups instead of many people',
  );
}

export const fitsInRecord = (draft: DefinitionDraft): boolean => bytesOf(draft) <= MAX_BYTES_WITH_ROWS;

/** An upper bound for the stored size, which counts three bytes for each character outside ASCII. */
function bytesOf(draft: DefinitionDraft): number {
  const json = JSON.stringify(draft);
  return json.length + 2 * (json.match(/[^\x20-\x7f]/g)?.length ?? 0);
}
