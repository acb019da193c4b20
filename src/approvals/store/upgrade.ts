import type { Approver, Step } from '../core/model';
import type { ApprovalClick } from '../core/person-command';
import type { StoredApproval } from '../schema/record-schema';

/**
 * Format 1 applied a click first and checked it later, in the relay or once the subject was readable again. This turns
 * unchecked clicks in open steps into submissions, and keeps all other decisions.
 */
export function withUncheckedClicks(stored: StoredApproval): StoredApproval {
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
