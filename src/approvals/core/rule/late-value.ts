import type { SubjectFacts } from '../../../site/subjects/core/model';
import { factsWithoutLabels, ownLabels } from '../content/own-writes';
import { currentFields, partOf, ruleFacts } from '../fields/fields';
import { noteFields } from '../fields/note-fields';
import type { FreshApprovalFacts } from '../fresh';
import type { Approval, FieldValue, PendingApproval, Step } from '../model';
import { type ApprovalRun, append } from '../run';
import { approveByRule } from './approve-by-rule';
import { meetsRule } from './evidence';

/**
 * Rita requests approval and forgets the amount, so people are asked. If she enters 300 before any of them has decided,
 * the rule is tested again. That happens only in the read that finds the value. A retyped value never closes a request.
 */

/** Call it before the read's other facts are applied, because they note the value, and an edit can clear decisions. */
export function approveForLateValue(run: ApprovalRun, { reading, series }: FreshApprovalFacts): ApprovalRun {
  const { approval, now } = run;
  if (reading === undefined || !isLateValueEnough(approval, reading.state.facts)) return run;
  const noted = noteFields(approval, reading.state, now.sequence);
  if (noted.next.status !== 'pending') return run;

  const facts = { ...reading.state.facts, ...reading.goneFacts };
  const approved = approveByRule({ ...noted.next, basis: reading.content }, { facts, onSubject: series }, now.at);
  return approved === undefined ? run : append(append(run, noted), approved);
}

/** Whether a forgotten value has just arrived and meets the rule, so that only the series can still prevent it. */
export function isLateValueEnough(approval: Approval, facts: SubjectFacts): approval is PendingApproval {
  if (approval.status !== 'pending' || approval.steps.some(hasAnyDecision)) return false;
  const entered = factsWithoutLabels(facts, ownLabels(approval.terms));
  return forgottenFactsOf(approval).some((fact) => entered[fact]?.length) && meetsRule(approval.terms, facts);
}

/** The facts of the rule that were empty at the start, and still were at the last read. */
function forgottenFactsOf(approval: Approval): readonly string[] {
  const { fields } = approval;
  const isEmptyIn = (values: readonly FieldValue[], fact: string): boolean =>
    values.some(({ part, text }) => part === partOf(fact) && text === '');
  return ruleFacts(approval).filter(
    (fact) => isEmptyIn(fields?.atStart ?? [], fact) && isEmptyIn(currentFields(approval), fact),
  );
}

/** Includes a decision that a new round has cleared, and an objection that Baton had to refuse. */
const hasAnyDecision = ({ status, approvers }: Step): boolean =>
  status === 'approved' ||
  approvers.some((seat) => (seat.decision ?? seat.earlier ?? seat.hasObjected ?? seat.objectedIn) !== undefined);
