import type { Instant, PersonId } from '../../../base/shared/brand';
import { currentContent } from '../approval';
import type { Approval, PageEditor, Step } from '../model';
import { contactOf } from './edit-state';

/** An edit that gives no one a turn is news once. Later edits only update the message about it. */

/** `sequence` is that of the edit's event. A work item's `authors` are unknown. */
type ReportedEdit = {
  readonly meaning: 'tell' | 'mark' | 'ask-again';
  readonly sequence: number;
  readonly at: Instant;
  readonly authors: readonly PageEditor[];
};

/** Says which edit people have last been told of, given the approval before a new one. */
export function editNewsAfter(before: Approval, edit: ReportedEdit): Approval['editNews'] {
  const { sequence, at } = edit;
  // Earlier versions reported every edit, and didn't note that.
  const last = before.editNews ?? (before.changed ? { at: before.changed.at, sequence: UNKNOWN_SEQUENCE } : { at });
  return isNews(before, edit, last) ? { sequence, at, from: currentContent(before).digest } : last;
}

const UNKNOWN_SEQUENCE = 0;

type LastNews = NonNullable<Approval['editNews']>;

function isNews(before: Approval, { meaning, authors }: ReportedEdit, last: LastNews): boolean {
  const isOnlyBy = (person: PersonId) => authors.length > 0 && authors.every(({ id }) => id === person);
  if (meaning === 'mark') return false;
  if (meaning === 'ask-again') return before.steps.some(hasAnswer) && !isOnlyBy(before.requester);
  if (before.status !== 'pending' && (before.listing?.replacedBy || isOnlyBy(contactOf(before)))) return false;
  return last.sequence === undefined || before.steps.some((step) => isDecidedSince(step, last));
}

const hasAnswer = ({ status, approvers }: Step): boolean =>
  status === 'approved' || approvers.some(({ decision }) => decision !== undefined);

const isDecidedSince = (step: Step, { at, sequence }: LastNews): boolean =>
  (step.status === 'approved' && step.closedAt > at) ||
  step.approvers.some(({ decision }) => decision && (sequence ? decision.sequence > sequence : decision.at > at));
