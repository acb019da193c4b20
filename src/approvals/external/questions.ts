import type { PersonId } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
import { mailTime } from '../../messaging/templates/mail';
import { isQuestionDropped, MAX_QUESTION_CHARS, type Question, questionsLeft } from '../core/commands/questions';
import { customerOf, isForCustomer, publicWordsText } from '../core/customer';
import { actingRequester } from '../core/steps/stand-in';
import { deadlineZoneOf } from '../notify/words/due';
import { faultAt, renderTypedText, type UnsavedForm } from './form';
import type { ExternalPageContext } from './layout';
import type { OpenLinkState } from './link-state';

/** The part of the decision page where an external approver asks questions, and reads the answers. */

/** A person sees only what they asked on this page: other external approvers may be from other companies. */
export function ownQuestions(context: ExternalPageContext, person: PersonId): Html {
  const questions = context.approval.questions?.filter(({ by, isInternal }) => by === person && !isInternal) ?? [];
  return questions.length === 0
    ? NOTHING
    : html`<h2>Your questions</h2>${questions.map((question) => renderQuestionAndAnswer(context, question))}`;
}

function renderQuestionAndAnswer({ approval, nameOf, comments }: ExternalPageContext, question: Question): Html {
  const renderMessage = (who: string, { at, sequence }: Pick<Question, 'at' | 'sequence'>): Html =>
    html`<p class="hint"><bdi>${who}</bdi>, ${mailTime(at, deadlineZoneOf(approval))}</p><p dir="auto">${comments.get(sequence) ?? ''}</p>`;
  const state = isQuestionDropped(approval, question) ? 'No longer waiting for an answer.' : 'No answer yet.';
  const answer =
    question.answer === undefined
      ? html`<p class="hint">${state}</p>`
      : renderMessage(nameOf(question.answer.by), question.answer);
  return html`<div class="content">${renderMessage('You', question)}${answer}</div>`;
}

export function questionFields(
  context: ExternalPageContext,
  { person, ask }: OpenLinkState,
  unsaved: UnsavedForm,
): Html {
  const requester = context.nameOf(actingRequester(context.approval));
  const left = questionsLeft(context.approval, person);
  const question = unsaved.sent?.question ?? '';
  if (ask === undefined)
    return html`<p class="hint">For more questions, contact <bdi>${requester}</bdi> directly.</p>${renderTypedText({ question })}`;
  const { attributes, message } = faultAt('question', unsaved);
  const isUnfolded = unsaved.fault?.at === 'question' || question !== '';
  return html`<details${isUnfolded ? html` open` : NOTHING}><summary>Ask <bdi>${questionRecipientName(context)}</bdi> a question</summary>
<label for="question">Question</label>
<p class="hint" id="question-hint">You get the answer by email. At most ${MAX_QUESTION_CHARS} characters. Questions left: ${left}.</p>${message}
<textarea id="question" name="question" rows="3"${attributes}>
${question}</textarea>
${isForCustomer(context.approval, 'ask') ? html`<p><strong>${publicWordsText(customerName(context))}</strong></p>` : NOTHING}
<div class="buttons"><button name="decision" value="ask">Send question</button></div>
</details>`;
}

export function customerName({ approval, nameOf }: ExternalPageContext): string | undefined {
  const customer = customerOf(approval);
  return customer && nameOf(customer);
}

export const questionRecipientName = (context: ExternalPageContext): string =>
  isForCustomer(context.approval, 'ask')
    ? (customerName(context) ?? 'the customer')
    : context.nameOf(actingRequester(context.approval));
