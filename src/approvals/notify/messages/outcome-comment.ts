import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { effectsOf, isSkippedByRenewal } from '../../core/approval';
import { approvedVersionOf } from '../../core/content/page-versions';
import type { Approval, CancelReason, Step } from '../../core/model';
import { expectedEffects, isRejectionReplaced, leavesApprovalInForce } from '../../core/verdict/action-end';
import { VIA } from '../../core/words';
import { missingText } from '../words/conditions';
import { basisText, closingReason, isCancelledByRequestAgain, outcomeWordOf } from '../words/status';
import { type ApprovalMessage, decisionPhrase, decisionsIn, type MessageSource, say } from './message';
import { objectionNotes } from './objection-notes';
import { changedSinceNotes, editorConsentNotes, overruledNotes, removalNotes, stepResult } from './outcome';

const CANCELLED: Record<CancelReason, string> = {
  'by-requester': 'cancelled by the requester',
  'by-admin': 'cancelled by an admin',
  'subject-deleted': 'cancelled',
  restarted: 'cancelled and restarted',
  'edit-undone': 'cancelled, because the edit was undone',
  overruled: 'cancelled, because another approval of the same definition was rejected',
};

/** The outcome with all decisions, for a comment on the subject. */
export function outcomeComment(source: MessageSource): ApprovalMessage {
  const { approval } = source;
  const until = approval.status === 'approved' ? approval.validUntil : undefined;
  return {
    ...say(source, 'comment', { outcome: outcomeOf(approval), until }),
    notes: [
      ...versionNotes(approval),
      ...removalNotes(approval),
      ...objectionNotes(approval),
      ...editorConsentNotes(source),
      ...(approval.outdatedAt === undefined
        ? [...changedSinceNotes(approval), ...skippedActionNotes(approval), ...overruledNotes(approval)]
        : [[outdatedText(approval)]]),
    ],
    facts: approval.steps.flatMap((step) => stepLines(approval, step)),
  };
}

function outcomeOf(approval: Approval): string {
  if (approval.status !== 'cancelled' || approval.cancelled === undefined) return outcomeWordOf(approval);
  return isCancelledByRequestAgain(approval) ? 'cancelled and requested again' : CANCELLED[approval.cancelled];
}

/** The comment stays below the page while it changes, and Baton may be locked out by then. */
function versionNotes(approval: Approval): readonly Phrase[] {
  const version = approvedVersionOf(approval)?.version;
  return version === undefined ? [] : [[`This is about version ${version} of the page.`]];
}

function outdatedText(approval: Approval): string {
  const missing = missingText(approval);
  const cause = missing === undefined ? 'The content changed after the request' : `After a change, ${missing}`;
  return effectsOf(approval).length > 0
    ? `${cause}, so Baton skipped the actions that follow this outcome.`
    : `${cause}.`;
}

function skippedActionNotes(approval: Approval): readonly Phrase[] {
  if (leavesApprovalInForce(approval)) {
    const skipped = effectsOf(approval).length > 0 ? ' Baton skipped the actions that follow a rejection.' : '';
    return [[`Nobody objected to this renewal, so it doesn’t end the earlier approval.${skipped}`]];
  }
  if (expectedEffects(approval).length === effectsOf(approval).length) return [];
  if (isRejectionReplaced(approval))
    return [['A newer request has started, so Baton skipped the actions that follow this outcome.']];
  if (approval.subject.kind !== 'work-item') return [];
  return effectsOf(approval).some((action) => isSkippedByRenewal(approval, action))
    ? [['This renews an approval that still held, so Baton didn’t change the status.']]
    : [['The work item was closed after the request, so Baton didn’t change its status.']];
}

/** One line for each decision. The result follows if they don't explain it, as after a vote or a deadline. */
function stepLines(approval: Approval, step: Step): readonly Phrase[] {
  const stepSuffix = approval.steps.length > 1 ? ` (${step.name})` : '';
  const decisions = decisionsIn([step]).map((entry) => {
    const { via, at } = entry.decision;
    const basis = basisText(approval, entry.decision);
    return phrase`${decisionPhrase(entry)} ${VIA[via]} on ${{ at }}${stepSuffix}${basis === undefined ? '' : `, ${basis}`}`;
  });
  const result = step.vote === undefined && closingReason(step) === undefined ? [] : stepResult(step);
  return result.length === 0 ? decisions : [...decisions, phrase`${result}${stepSuffix}`];
}
