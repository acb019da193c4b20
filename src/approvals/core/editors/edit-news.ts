import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import { currentContent } from '../approval';
import type { Approval, PageEditor, Step } from '../model';
import { readersOf } from '../steps/steps';
import { contactOf } from './edit-state';
import { listedIn } from './editor-seats';
import { authorsKnownTo } from './editors';

/**
 * Decides whether an edit that gives no one a turn is "news", which gets a message of its own. Other edits only update
 * the last such message, so that a series of edits doesn't flood anyone.
 */

/** `sequence` is that of the edit's event. A work item's `authors` are read only if a step excludes them. */
type ReportedEdit = {
  readonly meaning: 'tell' | 'mark' | 'ask-again';
  readonly sequence: number;
  readonly at: Instant;
  readonly authors: readonly PageEditor[];
};

/** The approval's next `editNews`: this edit if it is news, or else the last one that was. */
export function editNewsAfter(before: Approval, edit: ReportedEdit): Approval['editNews'] {
  const { sequence, at } = edit;
  // Until someone has been told of an edit, `last` has no sequence.
  const last = before.editNews ?? { at };
  const news = { sequence, at, from: currentContent(before).digest };
  // The other policies tell the requester anyway.
  const approvers = edit.meaning === 'ask-again' ? approversToReport(before, edit.authors) : undefined;
  if (approvers !== undefined) return { ...news, approvers };
  return isNews(before, edit, last) ? news : last;
}

/**
 * The news of an approver's edit that has no event of its own: a step is returned, so that edits are expected, or a live
 * doc names its authors after its text. Undefined if there is none.
 */
export function quietEditNews(
  before: Approval,
  after: Approval,
  { sequence, at, authors }: Omit<ReportedEdit, 'meaning'>,
): Approval['editNews'] {
  const { status, steps, changed, askedAgain } = after;
  if (status !== 'pending' || !hasReadNewEdit(before, after)) return undefined;
  const isReturned = steps.some((step) => step.status === 'returned');
  const hasChanges = isReturned ? changed !== undefined : askedAgain !== undefined && changed === undefined;
  const approvers = hasChanges ? approversToReport(before, authors) : undefined;
  return approvers && { sequence, at, approvers };
}

function hasReadNewEdit(before: Approval, after: Approval): boolean {
  const { subject, lastReadVersion: version } = after;
  if (subject.kind === 'work-item') return currentContent(before).digest !== currentContent(after).digest;
  if (version === undefined || version.isUnchanged) return false;
  // The first read finds the authors of what was requested, and an ignored minor edit has no changes to show.
  const isNewVersion = version.number > Math.max(authorsKnownTo(before), before.basis.version ?? 0);
  return isNewVersion && version.digest === currentContent(after).digest;
}

/** The requester hears once of each approver who edits. Returns all of them, or undefined if none is new to her. */
function approversToReport(approval: Approval, authors: readonly PageEditor[]): readonly AccountId[] | undefined {
  const reported = approval.editNews?.approvers ?? [];
  const approvers = approval.steps.flatMap((step, index) =>
    step.status === 'left-out' ? [] : [...readersOf(step).keys(), ...listedIn(approval, step, index)],
  );
  const unreported = authors
    .map(({ id }) => id)
    .filter((id) => id !== approval.requester && approvers.includes(id) && !reported.includes(id));
  return unreported.length === 0 ? undefined : [...reported, ...unreported];
}

type LastNews = NonNullable<Approval['editNews']>;

function isNews(before: Approval, { meaning, authors }: ReportedEdit, last: LastNews): boolean {
  const isOnlyBy = (person: PersonId) => authors.length > 0 && authors.every(({ id }) => id === person);
  // Marking the approval as outdated gives someone a turn, which has its own notice.
  if (meaning === 'mark') return false;
  // A new round is news if it discards answers, unless the requester caused it.
  if (meaning === 'ask-again') return before.steps.some(hasAnswer) && !isOnlyBy(before.requester);

  // Under `tell`, decisions stand. The first edit is news, and so is the first after each further decision.
  const isClosed = before.status !== 'pending';
  // After the outcome, only the subject's contact (its requester or the page's owner) is told, and not of their own
  // edits. A replaced approval says nothing, or every past approval would report the same edit.
  if (isClosed && (before.listing?.replacedBy || isOnlyBy(contactOf(before)))) return false;
  const isFirstNews = last.sequence === undefined;
  return isFirstNews || before.steps.some((step) => isDecidedSince(step, last));
}

/** A step can be approved without any decision, at its deadline. */
const hasAnswer = ({ status, approvers }: Step): boolean =>
  status === 'approved' || approvers.some(({ decision }) => decision !== undefined);

/** Compares by sequence where there is one, and by time for a step's closing and for news whose event is unknown. */
const isDecidedSince = (step: Step, { at, sequence }: LastNews): boolean =>
  (step.status === 'approved' && step.closedAt > at) ||
  step.approvers.some(({ decision }) => decision && (sequence ? decision.sequence > sequence : decision.at > at));
