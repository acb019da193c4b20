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
    found.sort((one, other) => one.sequence - other.sequence).map((each) => [each.sequence, each.click]),
  );
  const undecided = (approver: Approver): Approver =>
    unchecked.has(approver.decision?.sequence ?? 0) ? { ...approver, decision: undefined } : approver;
  return {
    ...stored,
    state: {
      ...state,
      steps: state.steps.map((step): Step => ({ ...step, approvers: step.approvers.map(undecided) })),
    },
    submitted: [...unchecked.values()],
    outbox: outbox.map((each) => {
      const click = unchecked.get(each.sequence);
      return click === undefined
        ? each
        : { ...each, event: { type: 'decision.received', step: click.command.step, by: click.by } };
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
  const made = outbox.find((each) => each.sequence === sequence);
  if (made === undefined && at < (state.unreadable?.since ?? Number.POSITIVE_INFINITY)) return undefined;

  const comment = made?.event.type === 'decision.made' ? made.event.comment : undefined;
  const command = { type: 'decide', by, kind, via: 'slack', step, seen, comment, options } as const;
  const name = `unchecked:${sequence}`;
  return { sequence, click: { id: name, correlation: made?.correlation ?? name, receivedAt: at, by, command } };
}
