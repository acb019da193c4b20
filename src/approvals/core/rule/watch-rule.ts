import { err, ok, type Result } from '../../../base/shared/result';
import type { ApprovalRefusal } from '../command';
import { valuesWhenApproved, withoutOutcomeChanges } from '../content/outcome-changes';
import { withOutdated } from '../content/outdated';
import { fieldChanges } from '../fields/field-changes';
import { fieldValues } from '../fields/field-values';
import { currentFields, type FieldSource, partOf, ruleFacts } from '../fields/fields';
import { noteFields } from '../fields/note-fields';
import type { Approval } from '../model';
import type { ApprovalCommandTime, ApprovalTransition } from '../transition';
import { hasErasedPerson, meetsRule } from './evidence';

/**
 * An approval by rule watches only the fields of its rule. Once the subject stops meeting it, all steps are missing, and
 * the approval is outdated. It stays so if the value comes back, because someone may have objected in the meantime. A
 * new request tests the rule again.
 */

/** Whether the subject no longer meets the rule, for another reason than what the approval's outcome has changed. */
export function stopsMeetingRule(approval: Approval, source: FieldSource): boolean {
  const { terms, missingSteps } = approval;
  if (missingSteps !== undefined || meetsRule(terms, source.facts)) return false;
  const unaffected = withoutOutcomeChanges(approval, source);
  return !meetsRule(terms, unaffected.facts) && !differsOnlyByErasure(approval, unaffected);
}

/** An erased person is no evidence for a new approval, but an erasure is no edit of what was approved. */
function differsOnlyByErasure(approval: Approval, source: FieldSource): boolean {
  const facts = ruleFacts(approval);
  if (!facts.some((fact) => hasErasedPerson(source.facts, fact))) return false;
  const tested = fieldValues(approval, source).filter(({ part }) => facts.map(partOf).includes(part));
  // A text that is cut could hide an edit.
  const areWhole = tested.every(({ text }) => !text.endsWith('…'));
  return areWhole && fieldChanges(valuesWhenApproved(approval), tested).length === 0;
}

/** Notes the values of the fields, and outdates the approval if they no longer meet its rule. */
export function watchRule(
  before: Approval,
  source: FieldSource,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const noted = noteFields(before, withoutOutcomeChanges(before, source), sequence);
  if (!stopsMeetingRule(before, source)) return noted.next === before ? err('unchanged') : ok(noted);

  const steps = [...before.steps.keys()];
  const testedParts = ruleFacts(before).map(partOf);
  const fields = currentFields(noted.next).filter(({ part }) => testedParts.includes(part));
  return ok({
    next: withOutdated({ ...noted.next, missingSteps: steps }, at),
    events: [...noted.events, { type: 'steps.missing', steps, fields }],
  });
}

/** Whether Baton requests approval again once the rule isn't met, so that 300 can't become 20,000 unseen. */
export const isRequestedAgainByBaton = ({ byRule, automatic }: Approval): boolean =>
  byRule === true && automatic === true;
