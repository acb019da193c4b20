import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { Condition } from '../../../site/subjects/core/condition';
import {
  type KnownFacts,
  mayAffect,
  mayChange,
  mayHold,
  PAGE_BODY,
  RECORD_FIELDS,
} from '../../../site/subjects/core/edit';
import type { Edit, Subject } from '../../../site/subjects/core/model';
import { isSubjectGone } from '../approval';
import { lacksConditions } from '../commands/conditions/adopt-conditions';
import { isShownToCustomer } from '../customer';
import { detailFields, partOf, ruleFacts } from '../fields/fields';
import type { Approval, Step } from '../model';
import { isFactOf } from '../scope';
import { asksManager } from '../steps/reporter';
import { factsTestedBy } from '../table/rows';
import { isWatchingFiles } from './attachments';
import { DISPLAY_FIELDS } from './display';
import { otherNumbersOf } from './other-numbers';
import { partsWatchedIn } from './watch-policy';

/** Tells from an event alone whether an edit can matter, so that most edits cost no read of the subject. */

/** Whether to read the subject after this edit. `mayChange` is false only if the event rules out all the fields. */
export function isConcernedBy(approval: Approval, edit: Edit): boolean {
  const { status, subject, unreadable } = approval;
  // This includes an archived approval, because it still counts for the workflow rule.
  const isApproved = status === 'approved' && approval.shelved?.as !== 'deleted';
  if (status !== 'pending' && !isApproved) return mayEndUndoOfRejection(approval, edit);

  const isRenamed = edit.title !== undefined && edit.title !== subject.title;
  // Any event may mean that the subject is readable again. Only in format 1 and earlier, steps get conditions at a
  // read.
  const needsReadAnyway = unreadable !== undefined || isSubjectGone(approval) || lacksConditions(approval);
  return isRenamed || needsReadAnyway || mayChange(edit, relevantFields(approval));
}

/** Until a rejection is final, an approver who leaves the field loses their Undo. No other edit matters to it. */
function mayEndUndoOfRejection(approval: Approval, edit: Edit): boolean {
  if (approval.status !== 'rejected' || approval.settled) return false;
  const fields = approval.steps.flatMap(({ asks }) => (asks.type === 'field' ? [asks.field.id] : []));
  return fields.length > 0 && mayChange(edit, fields);
}

const relevantFields = (approval: Approval): readonly string[] => [
  // The summary, assignee, status, and flag.
  ...RECORD_FIELDS,
  // A security level may have hidden other edits from Baton.
  'security',
  ...(tracksReporter(approval) ? ['reporter'] : []),
  ...watchedFields(approval),
  ...detailFields(approval),
  ...ruleFacts(approval).map(partOf),
  ...(approval.status === 'pending' ? [...DISPLAY_FIELDS, ...otherNumbersOf(approval)] : []),
  // An open request lists the files, even if a change of them doesn't count as an edit.
  ...(approval.status === 'pending' || isWatchingFiles(approval) ? ['attachment'] : []),
  ...approval.steps.flatMap(factsTestedBy).map(partOf),
  // Until the outcome is final, an approver who leaves the field loses their Undo.
  ...(approval.status === 'pending' || !approval.settled ? approval.steps.flatMap(lookupFields) : []),
];

/** The reporter matters as an open request's customer or author, or as the person whose manager has approved. */
const tracksReporter = (approval: Approval): boolean =>
  approval.status === 'pending'
    ? isShownToCustomer(approval) || approval.authors !== undefined
    : approval.reporter !== undefined && asksManager(approval);

function watchedFields(approval: Approval): readonly string[] {
  const { subject, terms } = approval;
  if (terms.changes.onChange === 'ignore') return [];
  // Every version of a page counts, because a major edit affects how later minor edits are judged.
  if (subject.kind === 'page') return [PAGE_BODY];
  // The default parts include a page's `title`. Jira reports no such field, so no event could rule it out.
  return partsWatchedIn(approval).filter((part) => part !== 'title');
}

/** The fields that affect whom a step asks or excludes. */
const lookupFields = ({ asks, exclude, named }: Step): readonly string[] => [
  ...(asks.type === 'field' ? [asks.field.id] : []),
  // A step with `named` may have looked up a manager, which for a portal request is the reporter's.
  ...(exclude.includes('reporter') || named !== undefined ? ['reporter'] : []),
  // An `Edit` has no field for a page's owner or editor: every update of a page is reported as one of its body.
  ...(kindOf(asks).followsOwner || exclude.includes('last-editor') ? [PAGE_BODY] : []),
];

/** `anyStep` holds if one of the steps applies. If it isn't known, `stepFields` are the fields that it would test. */
type Start = { readonly startWhen: Condition; readonly anyStep?: Condition; readonly stepFields?: readonly string[] };

/** Whether this edit may be the one that made a definition apply. */
export function mayStart({ startWhen, anyStep, stepFields }: Start, kind: Subject['kind'], edit: Edit): boolean {
  // `[]` means certainly no value, such as a page's priority. Undefined means that the event doesn't say.
  const factsInEvent: KnownFacts = (fact) => (isFactOf(kind, fact) ? edit.facts?.[fact] : []);
  // A definition starts once `startWhen` holds and one of its steps applies, so an edit to either can start it.
  const mayAddStep = anyStep ? mayAffect(edit, anyStep) : stepFields === undefined || mayChange(edit, stepFields);
  return (mayAddStep || mayAffect(edit, startWhen)) && mayHold(startWhen, factsInEvent);
}
