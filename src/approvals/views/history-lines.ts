import type { ApprovalEvent } from '../core/event';

/**
 * Whether the event is a step of the engine that another line tells of, or that concerns no one. An approval's History
 * leaves these out, and its export keeps them.
 */
export function isTechnical(event: ApprovalEvent): boolean {
  if (event.type === 'step.staffed') return event.asked.length + event.left.length === 0;
  // The decisions above it already tell of a step's end, unless there is a winner or a deadline.
  if (event.type === 'step.closed') return event.because === 'quorum' && event.winner === undefined;
  if (event.type === 'approval.reopened') return event.because === undefined;
  if (event.type === 'line.changed') return event.isOverruled === undefined;
  return ALWAYS_TECHNICAL.includes(event.type);
}

const ALWAYS_TECHNICAL: readonly ApprovalEvent['type'][] = [
  'step.reached',
  'step.opened',
  'step.returned',
  'step.reopened',
  'step.undo-ended',
  'decision.received',
  'attachments.listed',
  'turns.changed',
  'approval.settled',
];
