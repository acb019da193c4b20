import { type Html, html, NOTHING } from '../../base/shared/html';
import { currentContent } from '../core/approval';
import { isAddressedToCustomer, isShownToCustomer, publicWordsText } from '../core/customer';
import { DECISION_KINDS } from '../schema/submission-schema';
import type { ExternalPageContext } from './layout';
import type { ExternalFormFault } from './words';

/** Parses the forms of the decision page for external approvers, and renders the parts that they share. */

/** The submitted form. The person is identified only by the token in the link, never by a form field. */
export type FormInput = {
  /** Undefined unless the submitted value matches one of the form's buttons. */
  readonly decision: (typeof DECISIONS)[number] | undefined;
  readonly comment: string;
  readonly question: string;
  /** Undefined if a value is not a number. */
  readonly options: readonly number[] | undefined;
  /**
   * The approval's sequence when the form was shown. It is part of the command ID, so that the form is applied only
   * once.
   */
  readonly seen: string;
  /** The digest of the content shown with the form. */
  readonly basis: string | undefined;
  /** Whether the form said that the request's customer can read its words. */
  readonly isPublic?: true;
};

const DECISIONS = [...DECISION_KINDS, 'withdraw', 'ask'] as const;

export function parseForm(body: string): FormInput {
  const fields = new URLSearchParams(body);
  const options = fields.getAll('option');
  const seen = singleValue(fields, 'seen') ?? '';
  return {
    decision: DECISIONS.find((decision) => decision === singleValue(fields, 'decision')),
    comment: textIn(fields, 'comment'),
    question: textIn(fields, 'question'),
    options: options.every((option) => /^\d{1,3}$/.test(option)) ? options.map(Number) : undefined,
    seen: /^\d{1,9}$/.test(seen) ? seen : '',
    basis: singleValue(fields, 'basis'),
    isPublic: singleValue(fields, 'public') === 'yes' || undefined,
  };
}

/** A repeated field is ignored. */
function singleValue(fields: URLSearchParams, name: string): string | undefined {
  const values = fields.getAll(name);
  return values.length === 1 ? values[0] : undefined;
}

/** Browsers send line breaks as CRLF. */
const textIn = (fields: URLSearchParams, name: string): string =>
  (singleValue(fields, name) ?? '').replace(/\r\n?/g, '\n').trim();

/** What the person has typed and Baton hasn't saved, and why, if they can correct that. */
export type UnsavedForm = { readonly fault?: ExternalFormFault; readonly sent?: FormInput };

export const hiddenFields = ({ approval, sequence, content }: ExternalPageContext): Html =>
  html`<input type="hidden" name="seen" value="${sequence}"><input type="hidden" name="basis" value="${(content ?? currentContent(approval)).digest}">`;

/**
 * One form holds the question and the decision, because the page has no scripts that could keep what was typed in a
 * second one. The disabled button is its default, so that Enter neither asks nor skips a confirmation.
 */
export const sharedForm = (context: ExternalPageContext, parts: Html): Html => html`<form method="post">
<button disabled hidden></button>${hiddenFields(context)}${isShownToCustomer(context.approval) ? PUBLIC_MARK : NOTHING}
${parts}
</form>`;

/** Sets `isPublic`. Add it only to a form that warns, at each field, if the customer can read what is typed. */
const PUBLIC_MARK = html`<input type="hidden" name="public" value="yes">`;

/** Shows the text that the person typed, on a page that no longer has their form. */
export function renderTypedText(sent: Partial<FormInput> | undefined): Html {
  const texts = [sent?.comment, sent?.question].flatMap((text) => (text ? [html`<p dir="auto">${text}</p>`] : []));
  return texts.length > 0 ? html`<h2>What you wrote</h2><section class="content">${texts}</section>` : NOTHING;
}

/** A form that submits the same input again. It needs no data from a product, which may be down. */
export function retryForm(sent: FormInput): Html {
  const { decision, seen, basis, options = [] } = sent;
  if (decision === undefined) return NOTHING;
  const field = decision === 'ask' ? 'question' : 'comment';
  const otherField = decision === 'ask' ? 'comment' : 'question';
  const label = decision === 'ask' ? 'Question' : 'Comment';
  const text = html`<label for="text">${label}</label><textarea id="text" name="${field}" rows="3">${sent[field]}</textarea>`;
  const isPublic = sent.isPublic && decision !== 'withdraw' && isAddressedToCustomer(decision);
  const audience = isPublic ? html`${PUBLIC_MARK}<p class="hint">${publicWordsText(undefined)}</p>` : NOTHING;
  return html`<form method="post">${hiddenField('seen', seen)}${hiddenField('basis', basis)}${options.map((option) => hiddenField('option', option))}
${hiddenField(otherField, sent[otherField] || undefined)}
${sent[field] === '' ? NOTHING : html`${text}${audience}`}
<div class="buttons"><button name="decision" value="${decision}">Try again</button></div>
</form>`;
}

const hiddenField = (name: string, value: string | number | undefined): Html =>
  value === undefined ? NOTHING : html`<input type="hidden" name="${name}" value="${value}">`;

/** Focuses the invalid field, so that its error is visible and screen readers announce it. */
export function faultAt(
  field: Exclude<ExternalFormFault['at'], 'form'>,
  { fault }: UnsavedForm,
): { attributes: Html; message: Html } {
  const hint = field === 'options' ? '' : `${field}-hint`;
  if (fault?.at !== field) {
    return { attributes: hint === '' ? NOTHING : html` aria-describedby="${hint}"`, message: NOTHING };
  }
  return {
    attributes: html` autofocus tabindex="0" aria-invalid="true" aria-describedby="${`${field}-fault ${hint}`.trim()}"`,
    message: html`<p class="fault" id="${field}-fault">${fault.text}</p>`,
  };
}
