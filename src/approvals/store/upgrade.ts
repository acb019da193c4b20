import { defineUpgrade } from '../../base/runtime/record';
import {
  type EarlierApproval,
  type EarlierApprover,
  type EarlierRecord,
  type EarlierStep,
  earlierRecord,
} from './earlier-record';

/** Formats 4 and 5 only added members. */
export const upgrade = defineUpgrade(earlierRecord, [
  { format: 2, convert: toFormat2 },
  { format: 3, convert: toFormat3 },
  { format: 6, convert: toFormat6 },
]);

/**
 * Format 1 applied a click first and checked it later, in the relay or once the subject was readable again. This turns
 * unchecked clicks in open steps into submissions, and keeps all other decisions.
 */
function toFormat2(record: EarlierRecord): EarlierRecord {
  const { approval, owed } = record;
  const found = approval.steps.flatMap((step, index) =>
    step.status === 'open' ? step.approvers.flatMap((approver) => uncheckedClick(record, approver, index) ?? []) : [],
  );
  if (found.length === 0) return record;

  const unchecked = new Map(
    found.sort((first, second) => first.sequence - second.sequence).map(({ sequence, click }) => [sequence, click]),
  );
  const withoutUncheckedDecision = (approver: EarlierApprover): EarlierApprover =>
    unchecked.has(approver.decision?.sequence ?? 0) ? { ...approver, decision: undefined } : approver;
  return {
    ...record,
    approval: {
      ...approval,
      steps: approval.steps.map((step) => ({ ...step, approvers: step.approvers.map(withoutUncheckedDecision) })),
    },
    submitted: [...unchecked.values()],
    owed: owed.map((entry) => {
      const click = unchecked.get(entry.sequence);
      return click === undefined
        ? entry
        : { ...entry, event: { type: 'decision.received', step: click.command.step, by: click.by } };
    }),
  };
}

function uncheckedClick({ approval, owed }: EarlierRecord, { id, decision }: EarlierApprover, step: number) {
  if (decision?.via !== 'slack') return undefined;
  const { sequence, at, kind, options, basis: seen, by = id } = decision;
  const unrelayed = owed.find((entry) => entry.sequence === sequence);
  const wasSubjectReadable = at < (approval.unreadable?.since ?? Number.POSITIVE_INFINITY);
  const wasChecked = unrelayed === undefined && wasSubjectReadable;
  if (wasChecked) return undefined;

  const comment = unrelayed?.event.type === 'decision.made' ? unrelayed.event.comment : undefined;
  const command = { type: 'decide', by, kind, via: 'slack', step, seen, comment, options };
  const clickId = `unchecked:${sequence}`;
  return {
    sequence,
    click: { id: clickId, correlation: unrelayed?.correlation ?? clickId, receivedAt: at, by, command },
  };
}

/** Format 2 gained members over time, so any of its records may have them or not. This fills in the missing ones. */
function toFormat3(record: EarlierRecord): EarlierRecord {
  const { approval } = record;
  const { subjectArchive = archiveOfClosedPage(approval), editNews = lastReportedEdit(record) } = approval;
  return { ...record, approval: { ...approval, subjectArchive, editNews } };
}

/** A page could be closed in no other way than by archiving it. */
const archiveOfClosedPage = ({ subject, subjectClosedAt }: EarlierApproval): 'page' | undefined =>
  subject.kind === 'page' && subjectClosedAt !== undefined ? 'page' : undefined;

const UNKNOWN_SEQUENCE = 0;

/** Every edit was reported. One whose event is still in the outbox has yet to get its notices. */
function lastReportedEdit({ approval: { changed }, owed }: EarlierRecord): object | undefined {
  const unrelayed = owed.findLast(
    ({ event: { type, meaning, changes = [] } }) =>
      type === 'content.changed' && meaning !== 'mark' && changes.length > 0,
  );
  if (unrelayed !== undefined) return { at: unrelayed.at, sequence: unrelayed.sequence };
  return changed && { at: changed.at, sequence: UNKNOWN_SEQUENCE };
}

/** A record that began in format 1 or 2 can lack these members even after it was rewritten in format 3, 4, or 5. */
function toFormat6(record: EarlierRecord): EarlierRecord {
  const conversions = [withClosingFacts, withAnswerers, withHasSuccessor, withRenamedMembers];
  return { ...record, approval: conversions.reduce((approval, convert) => convert(approval), record.approval) };
}

function withClosingFacts(approval: EarlierApproval): EarlierApproval {
  const steps = approval.steps.map((step) => {
    const { status, because, basis } = step;
    if (status === 'expired' && because === undefined) return { ...step, because: 'expiry' };
    if (status === 'rejected' && because === undefined)
      return { ...step, because: isRejectedByPeople(step) ? 'quorum' : 'expiry' };
    if (status === 'approved' && because === 'expiry' && basis === undefined)
      return { ...step, basis: digestAtClose(step, approval) };
    return step;
  });
  return { ...approval, steps };
}

/** Whether an option won, or anyone's last decision was an objection, even one that a new round has cleared. */
function isRejectedByPeople({ winner, vote, approvers }: EarlierStep): boolean {
  const isObjector = ({ decision, hasObjected }: EarlierApprover): boolean => {
    if (decision === undefined) return hasObjected === true;
    if (decision.kind !== 'vote') return decision.kind === 'reject' || decision.kind === 'request-changes';
    return (
      vote?.options.some(({ rejects }, option) => rejects && (decision.options?.includes(option) ?? true)) ?? false
    );
  };
  return winner !== undefined || approvers.some(isObjector);
}

/** The record has only the first and the latest content. Any content in between shows only in the decisions. */
function digestAtClose({ closedAt = 0 }: EarlierStep, { basis, changed, steps }: EarlierApproval): string {
  if (changed === undefined) return basis.digest;
  if (changed.at <= closedAt) return changed.digest;
  const [lastDecision] = steps
    .flatMap(({ approvers }) => approvers.flatMap(({ decision }) => decision ?? []))
    .filter((decision) => decision.at <= closedAt && decision.basis !== changed.digest)
    .sort((one, other) => other.sequence - one.sequence);
  return lastDecision?.basis ?? basis.digest;
}

/** An answer had no author while only the requester, or the owner who stands in for them, could give it. */
function withAnswerers(approval: EarlierApproval): EarlierApproval {
  const { questions, requester, definition, ownerStandsIn } = approval;
  if (questions === undefined) return approval;
  const answerer = ownerStandsIn ? definition.owner : requester;
  return {
    ...approval,
    questions: questions.map(({ answer, ...question }) =>
      answer === undefined ? question : { ...question, answer: { ...answer, by: answer.by ?? answerer } },
    ),
  };
}

/** The obstacle `has-successor` was called `succeeded`. */
function withHasSuccessor(approval: EarlierApproval): EarlierApproval {
  const { notRenewed, edited } = approval;
  const renamed = notRenewed === 'succeeded' ? { ...approval, notRenewed: 'has-successor' } : approval;
  if (edited?.notRenewed?.because !== 'succeeded') return renamed;
  return { ...renamed, edited: { ...edited, notRenewed: { ...edited.notRenewed, because: 'has-successor' } } };
}

/** `isSuspended` was called `isDormant`, and `ineligible` was called `barred`, in a step and in its approvers. */
function withRenamedMembers({ isDormant, ...approval }: EarlierApproval): EarlierApproval {
  const steps = approval.steps.map(({ barred, ...step }) => ({
    ineligible: barred,
    ...step,
    approvers: step.approvers.map(({ barred, ...approver }) => ({ ineligible: barred, ...approver })),
  }));
  return { isSuspended: isDormant, ...approval, steps };
}
