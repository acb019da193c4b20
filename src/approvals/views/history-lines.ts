import type { PersonId } from '../../base/shared/brand';
import type { ApprovalEvent, HistoryEntry } from '../core/event';
import type { Approval, ExcludedPerson } from '../core/model';

/** A lookup's event, without the people in `left` whom the step had only listed. Those are in `neverAsked`. */
export type StaffingNews = Extract<ApprovalEvent, { type: 'step.staffed' }> & {
  readonly neverAsked?: readonly ExcludedPerson[];
};

type News = ApprovalEvent | StaffingNews;

/**
 * What each entry tells a reader who has read those above it. Undefined for a step of the engine that another line tells
 * of, or that concerns no one. An approval's History leaves these out, and its export keeps them.
 */
export function newsInEntries(approval: Approval, entries: readonly HistoryEntry[]): readonly (News | undefined)[] {
  const askedByStep = new Map<number, readonly PersonId[]>();
  return entries.map(({ event }, position) => {
    const askedBefore = 'step' in event ? (askedByStep.get(event.step) ?? []) : [];
    if ('step' in event) askedByStep.set(event.step, askedAfter(event, askedBefore));
    const news = withoutRepeatedApprovers(event, askedBefore);
    if (isTechnical(approval, news)) return undefined;
    const opensStep = entries[position - 1]?.event.type === 'step.opened';
    return news.type === 'step.staffed' && opensStep ? withNeverAsked(news, askedBefore) : news;
  });
}

function withNeverAsked(event: StaffingNews, askedBefore: readonly PersonId[]): StaffingNews {
  const neverAsked = event.excluded.filter(({ id }) => event.left.includes(id) && !askedBefore.includes(id));
  return { ...event, neverAsked, left: event.left.filter((id) => !neverAsked.some((person) => person.id === id)) };
}

function askedAfter(event: ApprovalEvent, before: readonly PersonId[]): readonly PersonId[] {
  if (event.type === 'step.opened' || event.type === 'step.staffed') return event.asked ?? before;
  if (event.type === 'approver.added') return [...before, event.who];
  if (event.type === 'approver.reassigned') return [...before.filter((id) => id !== event.from), event.to];
  if (event.type === 'step.escalated' && event.to !== undefined) return [...before, event.to];
  return before;
}

/** A lookup lists all approvers again, even if only a delegate or the deadline has changed. */
function withoutRepeatedApprovers(event: ApprovalEvent, before: readonly PersonId[]): ApprovalEvent {
  if (event.type !== 'step.opened' && event.type !== 'step.staffed') return event;
  const known = new Set(before);
  return event.asked?.some((id) => !known.has(id)) ? event : { ...event, asked: [] };
}

function isTechnical({ steps }: Approval, event: ApprovalEvent): boolean {
  if (event.type === 'step.opened') return !event.asked?.length;
  if (event.type === 'step.staffed') return event.asked.length + event.left.length === 0;
  // The decisions above it already tell of a step's end, unless there is a vote or a deadline.
  if (event.type === 'step.closed') return event.because === 'quorum' && steps[event.step]?.vote === undefined;
  // Baton's own reminders are listed with the messages.
  if (event.type === 'step.reminded') return event.by.type !== 'account';
  if (event.type === 'approval.reopened') return event.because === undefined;
  if (event.type === 'line.changed') return event.isOverruled === undefined;
  return ALWAYS_TECHNICAL.includes(event.type);
}

const ALWAYS_TECHNICAL: readonly ApprovalEvent['type'][] = [
  'step.reached',
  'step.returned',
  'step.reopened',
  'step.asked-again',
  'step.undo-ended',
  'decision.received',
  'attachments.listed',
  'turns.changed',
  'approval.settled',
];
