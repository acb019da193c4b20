import { type Html, html, NOTHING } from '../../base/shared/html';
import { mailTime } from '../../messaging/templates/mail';
import { needsComment } from '../core/commands/checks';
import { isForCustomer, publicWordsText } from '../core/customer';
import type { Approval, DecisionKind } from '../core/model';
import { canReject } from '../core/steps/steps';
import { DECISION_LABEL } from '../core/verdict/labels';
import { endsText } from '../notify/slack/buttons';
import { CONFIRM_TITLE, CONFIRM_VOTE_TITLE, confirmText } from '../notify/words/changed';
import { deadlineZoneOf } from '../notify/words/due';
import { faultAt, type UnsavedForm } from './form';
import type { ExternalPageContext } from './layout';
import type { OpenLinkState } from './link-state';
import { customerName } from './questions';
import { commentHint } from './words';

/** The part of the form in which an external approver decides. */
export function decisionFields(open: OpenLinkState, context: ExternalPageContext, unsaved: UnsavedForm): Html {
  const { approval } = context;
  return html`<h2 id="answer">Your decision</h2>
<section aria-labelledby="answer">
${voteOptions(open, unsaved)}
${commentField(open, unsaved)}
${commentAudience(open, context)}
${rejectionWarning(open, approval)}
<p class="hint">Your decision is saved with your email address.</p>
${open.isChanged ? buttonsWithConfirmation(open, approval) : html`<div class="buttons">${open.kinds.map(button)}</div>`}
</section>`;
}

/** The page has one field for all decisions, so it says which of them make the comment public. */
function commentAudience({ kinds }: OpenLinkState, context: ExternalPageContext): Html {
  const publicKinds = kinds.filter((kind) => isForCustomer(context.approval, kind));
  const buttonLabels = publicKinds.map((kind) => DECISION_LABEL[kind]).join(' or ');
  return publicKinds.length === 0
    ? NOTHING
    : html`<p><strong>If you select ${buttonLabels}: ${publicWordsText(customerName(context))}</strong></p>`;
}

/** Warns if a rejection would also overrule other approvals of the subject, which `listing.ends` describes. */
const rejectionWarning = ({ step, kinds }: OpenLinkState, approval: Approval): Html =>
  approval.listing?.ends && kinds.some((kind) => canReject(step, kind))
    ? html`<p><strong>${endsText(approval.listing.ends, (at) => mailTime(at, deadlineZoneOf(approval, step)))}</strong></p>`
    : NOTHING;

function voteOptions({ step, oneOption }: OpenLinkState, unsaved: UnsavedForm): Html {
  if (step.vote === undefined) return NOTHING;
  const chosen = unsaved.sent?.options ?? [];
  const type = oneOption ? 'radio' : 'checkbox';
  const options = step.vote.options.map(({ name, rejects }, index) => {
    const checked = chosen.includes(index) ? html` checked` : NOTHING;
    const remark = rejects ? html` (if it wins, this is rejected)` : NOTHING;
    return html`<label class="option"><input type="${type}" name="option" value="${index}"${checked}><span dir="auto">${name}${remark}</span></label>`;
  });
  const { attributes, message } = faultAt('options', unsaved);
  return html`<fieldset${attributes}><legend>${oneOption ? 'Choose one' : 'Choose one or more'}</legend>${message}${options}</fieldset>`;
}

function commentField({ step, kinds }: OpenLinkState, unsaved: UnsavedForm): Html {
  const kindsNeedingComment = kinds.filter((kind) => needsComment(step, kind));
  const { attributes, message } = faultAt('comment', unsaved);
  // HTML parsers drop the first line break in a textarea, so the template adds one before the comment.
  return html`<label for="comment">Comment</label><p class="hint" id="comment-hint">${commentHint(kindsNeedingComment)}</p>${message}
<textarea id="comment" name="comment" rows="3"${attributes}>
${unsaved.sent?.comment ?? ''}</textarea>`;
}

const button = (kind: DecisionKind): Html =>
  html`<button name="decision" value="${kind}">${DECISION_LABEL[kind]}</button>`;

/** Approving or voting on changed content needs a confirmation. It is a popover, because the page has no scripts. */
function buttonsWithConfirmation({ step, kinds }: OpenLinkState, { subject }: Approval): Html {
  const kind = step.vote ? 'vote' : 'approve';
  const question = step.vote ? CONFIRM_VOTE_TITLE : CONFIRM_TITLE;
  const opener = html`<button type="button" value="${kind}" popovertarget="confirm">${DECISION_LABEL[kind]}</button>`;
  return html`<div class="buttons">${kinds.map((offered) => (offered === kind ? opener : button(offered)))}</div>
<div id="confirm" popover role="dialog" aria-labelledby="confirm-title"><h2 id="confirm-title">${question}</h2><p>${confirmText(subject)}</p>
<div class="buttons">${button(kind)}<button type="button" popovertarget="confirm" popovertargetaction="hide">Cancel</button></div></div>`;
}
