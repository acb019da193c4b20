import { ownTopicOf } from '../../../messaging/core/model';
import { phrase } from '../../../messaging/templates/phrase';
import { splitAtPeople } from '../../../site/subjects/core/person-token';
import { isPassedByVote } from '../../core/approval';
import { closingVersionOf, lastApprovedVersionOf } from '../../core/content/page-versions';
import { decisionOffer } from '../../core/offers/offers';
import { changesTableField } from '../../core/table/rows';
import { labelsOf } from '../../core/verdict/label-state';
import { HOW_TO_GIVE_ACCESS, RESTART_OR_UNDO, UNCHECKED_CAUSE } from '../../core/words';
import { approvedForOther, fieldLines, RULE_UNMET, stepsText } from '../words/conditions';
import { notRenewedText } from '../words/renewal';
import { latestChangesOf } from '../words/sections';
import { type ApprovalMessage, decisionLines, type MessageSource, namesFor, say, sayChanged } from './message';
import { approvalResult, decisiveIn, outcomeMessage, quoted } from './outcome';

/**
 * Notices about a subject that has changed, or may have. `approval.changed` is set while the content differs from the
 * basis. `say` fills in a template, and `sayChanged` also shows the changes.
 */

export function askedAgain(source: MessageSource): ApprovalMessage {
  const approvers = source.approval.editNews?.approvers;
  if (approvers === undefined) return sayChanged(source, 'changed-asked-again');
  const message = sayChanged(source, 'changed-by-approver', { approver: namesFor(source.row.recipient, approvers) });
  const hasNewRound = source.approval.changed === undefined && source.approval.terms.changes.onChange === 'ask-again';
  return hasNewRound ? { ...message, notes: [['Any earlier decisions were cleared.']] } : message;
}

export function contentChanged(source: MessageSource): ApprovalMessage {
  const { approval } = source;
  const reader = source.row.recipient;
  const mayDecide = reader !== undefined && approval.steps.some((_, step) => decisionOffer(approval, reader, { step }));
  const changesRows = approval.status === 'pending' && changesTableField(approval, latestChangesOf(approval).changes);
  const typeForOthers = changesRows ? 'changed-row' : 'changed';
  const message = sayChanged(source, mayDecide ? 'changed-undecided' : typeForOthers, {
    isApproved: approval.status === 'approved',
  });
  // The content is back to what it was before the edit that people were told about (`editNews`).
  const isUndone = approval.changed === undefined && approval.editNews?.from === approval.basis.digest;
  return isUndone ? { ...message, changed: undefined, notes: [['The edit was undone.']] } : message;
}

/** Tells an editor that their edit hasn't been sent for approval yet. */
export const editWaiting = (source: MessageSource): ApprovalMessage =>
  source.approval.changed ? sayChanged(source, 'edit-waiting') : say(source, 'edit-waiting');

const WHY_NEEDED_AGAIN = {
  space: 'became necessary again after a move to another space',
  reporter: 'became necessary again for the new reporter',
  value: 'must be approved again: the field that chooses the approvers no longer has the same value',
};

/** An approval is outdated either because its content was edited, or because it lacks steps that are needed now. */
export function outdated(source: MessageSource): ApprovalMessage {
  const { missingSteps, status } = source.approval;
  if (missingSteps === undefined && status === 'approved') return outdatedByEdit(source);
  const message = missingSteps ? outdatedByMissingSteps(source, missingSteps) : sayChanged(source, 'outdated');
  // An approval by rule stays outdated if the change is undone.
  return { ...message, howToRestart: source.approval.byRule ? 'Request approval again.' : RESTART_OR_UNDO };
}

function outdatedByMissingSteps(source: MessageSource, missingSteps: readonly number[]): ApprovalMessage {
  const { approval } = source;
  const cause = approvedForOther(approval, missingSteps);
  const need = cause ? WHY_NEEDED_AGAIN[cause] : 'became necessary';
  const missing = approval.byRule ? RULE_UNMET : `${stepsText(approval, missingSteps)} ${need}`;
  const buildMessage = approval.changed ? sayChanged : say;
  return {
    ...buildMessage(source, 'outdated-incomplete', { missing }),
    quotes: fieldLines(approval).map(splitAtPeople),
  };
}

function outdatedByEdit(source: MessageSource): ApprovalMessage {
  const { approval } = source;
  const version = closingVersionOf(approval);
  const approvedVersion = isPassedByVote(approval) ? undefined : version;
  // The page has its approved text again, but the turn that its edits began (`edited`) is still open.
  const isEditReverted = approval.changed === undefined && approval.edited !== undefined;
  const message = isEditReverted
    ? { ...say(source, 'text-restored', { approvedVersion: version }), howToRestart: 'Request approval again.' }
    : {
        ...sayChanged(source, 'outdated-approved', { approvedVersion }),
        howToRestart: 'Request approval again for the new version.',
      };
  // An obstacle that still stands has a note of its own.
  const why = approval.startObstacle === undefined ? notRenewedText(approval) : undefined;
  return why === undefined ? message : { ...message, notes: [[why]] };
}

/** Tells a page's editor or owner that an edit wasn't approved, with the details of the outcome. */
export function notApproved(source: MessageSource): ApprovalMessage {
  const { approval, row, comments } = source;
  if (approval.status === 'pending') return say(source, 'reopened');
  const { notes, quotes, details, page, briefValues } = outcomeMessage(source, approval);
  // The text quotes the decisive comment, unless a list of the decisions already shows it.
  const [decisive] = details?.length ? [] : decisiveIn(approval);
  const values = {
    result: approvalResult(approval, row.recipient),
    comment: decisive && comments?.get(decisive.decision.sequence),
    approvedVersion: lastApprovedVersionOf(approval),
  };
  const approved = values.approvedVersion === undefined ? 'the approved text' : `version ${values.approvedVersion}`;
  return {
    ...say(source, 'not-approved', values),
    notes,
    quotes,
    details,
    page,
    briefValues,
    advice: [[`Edit the page, or restore ${approved}.`]],
    howToRestart: 'Request approval again when it’s ready.',
  };
}

/** Baton can no longer check the subject, so the labels that it put there may be wrong. */
export function cannotCheck(source: MessageSource): ApprovalMessage {
  const labels = [...labelsOf(source.approval).keys()].filter((name) => source.addedLabels?.includes(name));
  const noun = labels.length === 1 ? 'label' : 'labels';
  const { kind } = source.approval.subject;
  const message = say(source, 'cannot-check', {
    hiddenItem: kind === 'page' ? 'page' : 'work item',
    problem: UNCHECKED_CAUSE[kind],
    mark: labels.length === 0 ? undefined : phrase`the ${noun} ${quoted(labels)}`,
  });
  return { ...message, advice: [[HOW_TO_GIVE_ACCESS[kind]]] };
}

/** Replaces a notice about an edit once its turn has ended. Undefined if "No action needed" says it all. */
export function endedEditNotice(source: MessageSource): ApprovalMessage | undefined {
  const { approval, row } = source;
  const topic = ownTopicOf(row);
  // The editor may still need the reason after their first correction.
  if (topic === 'not-approved')
    return { ...say(source, 'edit-resolved'), details: decisionLines(source, decisiveIn(approval)) };
  // `replacedBy` names the approval that took over. `failed` is a later failed request, if none is open or approved.
  const hasNewRequest = approval.listing?.replacedBy !== undefined && approval.listing.failed === undefined;
  if (hasNewRequest && (topic === 'edit-waiting' || topic === 'outdated')) return say(source, 'sent-for-approval');
  const isAboutEdit = approval.edited !== undefined || approval.afterEdit !== undefined;
  return isAboutEdit && topic !== 'outcome' ? say(source, 'edit-resolved') : undefined;
}
