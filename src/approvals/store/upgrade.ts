import type { Approval, Approver, ClosedStep, Step } from '../core/model';
import type { ApprovalClick } from '../core/person-command';
import { hasObjection } from '../core/verdict/verdict';
import type { ApprovalFormat, StoredApproval } from '../schema/record-schema';

/**
 * Converts a record to the current format, one format at a time. This runs on every read, and the next write stores
 * the result. The schema has already dropped the members that nothing reads.
 */
export function upgrade(stored: StoredApproval, format: ApprovalFormat): StoredApproval {
  const inFormat2 = format < 2 ? toFormat2(stored) : stored;
  return format < 3 ? toFormat3(inFormat2) : inFormat2;
}

/**
 * Format 1 applied a click first and checked it later, in the relay or once the subject was readable again. This turns
 * unchecked clicks in open steps into submissions, and keeps all other decisions.
 */
function toFormat2(stored: StoredApproval): StoredApproval {
  const { state, outbox } = stored;
  const found = state.steps.flatMap((step, index) =>
    step.status === 'open' ? step.approvers.flatMap((approver) => uncheckedClick(stored, approver, index) ?? []) : [],
  );
  if (found.length === 0) return stored;

  const unchecked = new Map(
    found.sort((first, second) => first.sequence - second.sequence).map(({ sequence, click }) => [sequence, click]),
  );
  const withoutUncheckedDecision = (approver: Approver): Approver =>
    unchecked.has(approver.decision?.sequence ?? 0) ? { ...approver, decision: undefined } : approver;
  return {
    ...stored,
    state: {
      ...state,
      steps: state.steps.map((step): Step => ({ ...step, approvers: step.approvers.map(withoutUncheckedDecision) })),
    },
    submitted: [...unchecked.values()],
    outbox: outbox.map((entry) => {
      const click = unchecked.get(entry.sequence);
      return click === undefined
        ? entry
        : { ...entry, event: { type: 'decision.received', step: click.command.step, by: click.by } };
    }),
  };
}

function uncheckedClick(
  { state, outbox }: StoredApproval,
  { id, decision }: Approver,
  step: number,
): { sequence: number; click: ApprovalClick } | undefined {
  if (decision?.via !== 'slack') return undefined;
  const { sequence, at, kind, options, basis: seen, by = id } = decision;
  const unrelayed = outbox.find((entry) => entry.sequence === sequence);
  const wasSubjectReadable = at < (state.unreadable?.since ?? Number.POSITIVE_INFINITY);
  const wasChecked = unrelayed === undefined && wasSubjectReadable;
  if (wasChecked) return undefined;

  const comment = unrelayed?.event.type === 'decision.made' ? unrelayed.event.comment : undefined;
  const command = { type: 'decide', by, kind, via: 'slack', step, seen, comment, options } as const;
  const clickId = `unchecked:${sequence}`;
  return {
    sequence,
    click: { id: clickId, correlation: unrelayed?.correlation ?? clickId, receivedAt: at, by, command },
  };
}

/** Format 2 gained members over time, so any of its records may have them or not. This fills in the missing ones. */
function toFormat3(stored: StoredApproval): StoredApproval {
  const { state } = stored;
  return {
    ...stored,
    state: {
      ...state,
      subjectArchive: state.subjectArchive ?? archiveOfClosedPage(state),
      editNews: state.editNews ?? lastReportedEdit(stored),
      steps: state.steps.map((step) => withClosingFacts(step, state)),
    },
  };
}

/** A page could be closed in no other way than by archiving it. */
const archiveOfClosedPage = ({ subject, subjectClosedAt }: Approval): Approval['subjectArchive'] =>
  subject.kind === 'page' && subjectClosedAt !== undefined ? 'page' : undefined;

const UNKNOWN_SEQUENCE = 0;

/** Every edit was reported. One whose event is still in the outbox has yet to get its notices. */
function lastReportedEdit({ state: { changed }, outbox }: StoredApproval): Approval['editNews'] {
  const unrelayed = outbox.findLast(
    ({ event }) => event.type === 'content.changed' && event.meaning !== 'mark' && event.changes.length > 0,
  );
  if (unrelayed !== undefined) return { at: unrelayed.at, sequence: unrelayed.sequence };
  return changed && { at: changed.at, sequence: UNKNOWN_SEQUENCE };
}

function withClosingFacts(step: Step, approval: Approval): Step {
  if (step.status === 'rejected' && step.because === undefined) {
    const isByPeople = step.winner !== undefined || hasObjection(step);
    return { ...step, because: isByPeople ? 'quorum' : 'expiry' };
  }
  if (step.status === 'approved' && step.because === 'expiry' && step.basis === undefined)
    return { ...step, basis: digestAtClose(step, approval) };
  return step;
}

/** The record has only the first and the latest content. Any content in between shows only in the decisions. */
function digestAtClose({ closedAt }: ClosedStep, { basis, changed, steps }: Approval): string {
  if (changed === undefined) return basis.digest;
  if (changed.at <= closedAt) return changed.digest;
  const [lastDecision] = steps
    .flatMap(({ approvers }) => approvers.flatMap(({ decision }) => decision ?? []))
    .filter((decision) => decision.at <= closedAt && decision.basis !== changed.digest)
    .sort((one, other) => other.sequence - one.sequence);
  return lastDecision?.basis ?? basis.digest;
}
