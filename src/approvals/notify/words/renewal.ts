import type { PersonId } from '../../../base/shared/brand';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { currentContent, isRenewal } from '../../core/approval';
import { approvedBaselineFor } from '../../core/content/baselines';
import { MAX_EDITORS } from '../../core/editors/edit-state';
import type { Approval, EditRenewalFault, StartObstacle } from '../../core/model';
import { stillValidUntil } from '../../core/turns/closed-turns';
import { needsNewApproval } from '../../core/verdict/follow-up';
import { sinceLastRequest } from './sections';

/** The approval that an open one renews, if it was approved for a limited time. */
export function renewedApprovalOf(approval: Approval, reader: PersonId) {
  const { validUntil, hasEnded, version = Number.POSITIVE_INFINITY } = approval.listing?.earlier ?? {};
  if (approval.follows === undefined || validUntil === undefined) return undefined;
  const compared = approvedBaselineFor(approval, reader) && sinceLastRequest(approval, reader);
  // An approval that ignored edits can't be compared with, but a page's version still shows an edit.
  const isEdited = compared === undefined && (currentContent(approval).version ?? 0) > version;
  return { validUntil, hasEnded, compared, isEdited, isChanged: isEdited || compared?.isUnchanged === false };
}

/**
 * Tells an approver how long the approval that is being renewed is valid. Omitted if the request is about an edit and
 * already shows a comparison with that approval.
 */
export function renewalSentence(approval: Approval, reader: PersonId): Phrase | undefined {
  const renewed = renewedApprovalOf(approval, reader);
  const isAboutEdit = approval.afterEdit !== undefined && !isRenewal(approval);
  if (renewed === undefined || (isAboutEdit && renewed.compared !== undefined)) return undefined;
  const end: Phrase = renewed.hasEnded
    ? ['The last approval is no longer valid.']
    : phrase`The current approval is valid until ${{ at: renewed.validUntil }}.`;
  return renewed.isEdited ? phrase`${end} The page has been edited since the last review.` : end;
}

/** For the outcome of a renewal that ended unanswered, which leaves the approval before it in force. */
export function stillValidNotes(approval: Approval): readonly Phrase[] {
  const at = stillValidUntil(approval);
  return at === undefined ? [] : [phrase`The current approval is valid until ${{ at }}.`];
}

/** These texts follow the word “because”. */
export const NOT_RENEWED: Record<EditRenewalFault, string> = {
  'definition-archived': 'the definition was archived',
  'out-of-scope': 'the definition no longer applied here',
  'page-too-large': 'the page was too large',
  'no-step-applies': 'no step applied',
  'subject-gone': 'Baton couldn’t open the work item or page',
  'not-licensed': 'this site had no active license for Baton',
  'needs-people': 'the definition had changed, and the approvers had to be chosen again',
  'outside-space': 'the definition belonged to another space',
  'owner-without-access': 'Baton couldn’t confirm that the definition’s owner had access',
  'external-not-allowed': 'the definition named external approvers, which weren’t allowed',
  'has-successor': 'a newer one already counted',
  'page-archived': 'the page was archived',
  'work-item-archived': 'the work item was archived',
  'space-archived': 'the space was archived',
  'no-member': 'it knew of no editor who is an active member of Confluence',
  'editors-unknown': 'it couldn’t list everyone who edited the page',
  'too-many-editors': `more than ${MAX_EDITORS} people edited the page`,
  'switched-off': 'the definition no longer asked for that',
  'no-approver-left': 'an approver edited the page, and too few others were left',
  'request-open': 'an earlier request was still open',
};

export const notRenewedText = ({ edited }: Approval): string | undefined =>
  edited?.notRenewed && `Baton didn’t ask the approvers by itself, because ${NOT_RENEWED[edited.notRenewed.because]}.`;

const ANOTHER = 'Select Request approval under Approvals, and choose another one';

const OBSTACLES: Record<StartObstacle, readonly [cause: string, remedy: string]> = {
  'definition-archived': ['The definition was archived', ANOTHER],
  'out-of-scope': ['The definition isn’t offered in this space', `${ANOTHER}. Or ask an admin to offer it here`],
  'outside-space': ['The definition belongs to another space', ANOTHER],
  'no-step-applies': ['No step of the definition applies here', ANOTHER],
  'page-too-large': ['The page is too large for Baton to compare', 'First split it into smaller pages'],
  'not-licensed': [
    'This site has no active license for Baton',
    'Ask a Jira admin to renew it, then request approval under Approvals',
  ],
  'owner-without-access': [
    'Baton can’t confirm that the definition’s owner has access',
    'Give it to them, then request approval under Approvals',
  ],
  'external-not-allowed': [
    'The definition has external approvers',
    'Ask a Jira admin to allow them, then request approval under Approvals',
  ],
  'needs-people': ['The definition has changed', 'Choose the approvers in a new request under Approvals'],
  'unfit-approver': ['Baton can’t ask the same approvers again', 'Choose others in a new request under Approvals'],
  'direct-off': [
    'Direct requests are turned off on this site',
    'Select Request approval under Approvals, and choose a definition',
  ],
};

/** What to do instead of Request again. There is nothing to do while Baton is about to ask by itself. */
export function obstacleText(approval: Approval): string | undefined {
  const { startObstacle, edited } = approval;
  if (startObstacle === undefined || edited?.renewAt !== undefined) return undefined;
  return needsNewApproval(approval) ? `${OBSTACLES[startObstacle].join('. ')}.` : undefined;
}

/** For a person who would have Restart on an open approval. The approval itself goes on. */
export function noRestartText({ status, startObstacle }: Approval): string | undefined {
  if (status !== 'pending' || startObstacle === undefined) return undefined;
  const [cause, remedy] = OBSTACLES[startObstacle];
  return `Restart isn’t available. ${cause}. To start over, ${remedy.charAt(0).toLowerCase()}${remedy.slice(1)}.`;
}
