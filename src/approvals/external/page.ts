import { shortDigest } from '../../base/shared/attachments/seen-files';
import type { Instant } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
import type { PageAnswer } from '../../base/shared/html-page';
import { stepLabel } from '../../base/shared/steps/step-names';
import { deadlineText } from '../../messaging/blocks/deadline';
import { mailTime } from '../../messaging/templates/mail';
import { formatPhrase } from '../../messaging/templates/phrase';
import type { SubjectName } from '../../site/subjects/core/model';
import { hasChangedSinceDecision } from '../core/approval';
import { stepOverdueSince } from '../core/deadlines/overdue';
import type { Approval, PendingApproval, Step } from '../core/model';
import { subjectFromOutside } from '../core/steps/outsiders';
import { actingRequester } from '../core/steps/stand-in';
import { waitStateOf } from '../core/turns/wait-state';
import { decidingStateOf } from '../core/verdict/closed-state';
import { AS_RECORDED } from '../core/verdict/verdict';
import { CHANGED_SINCE, decidedText } from '../core/words';
import { abstentionNotes } from '../notify/words/abstention';
import { answerNotes } from '../notify/words/answer-notes';
import { deadlineZoneOf, shownDeadline } from '../notify/words/due';
import { OUTCOME_SENTENCES, outcomeLabelOf, voidTextOf } from '../notify/words/status';
import { decisionFields } from './decision-form';
import { hiddenFields, renderTypedText, sharedForm, type UnsavedForm } from './form';
import { type ExternalPageContext, letterhead, toPage } from './layout';
import type { LinkState, OpenLinkState } from './link-state';
import { ownQuestions, questionFields, questionRecipientName } from './questions';
import { ownEarlierComment, renderBackground, renderDecisions, renderReply } from './so-far';
import { ASKED_AGAIN_LATER, AWAITED, STILL_OPEN } from './words';

/** The two main pages behind an external approver's link: before their decision, and after it. */

/** The result of a submitted form. Empty if the page was only opened. */
export type FormResult = {
  /** Whether this request has saved a decision, or undone one. */
  readonly justNow?: boolean;
  /** Whether this request has sent a question. */
  readonly isAsked?: boolean;
  /** The HTTP status. */
  readonly status?: number;
} & UnsavedForm;

/** Renders the page for a person who can decide. Without the content, it has no decision form. */
export function renderForm(
  open: OpenLinkState,
  context: ExternalPageContext,
  { status = 200, fault, sent, isAsked }: FormResult,
): PageAnswer {
  const { approval, nameOf, company, content } = context;
  const kind = open.step.vote === undefined ? 'Approval' : 'Vote';
  const title = `${kind} requested: ${subjectName({ ...approval.subject, title: (content ?? approval.subject).title })}`;
  const requester = html`<bdi>${nameOf(approval.requester)}</bdi>`;
  const onBehalf = open.inPlaceOf === undefined ? NOTHING : html` You decide for <bdi>${nameOf(open.inPlaceOf)}</bdi>.`;
  const fields = html`${questionFields(context, open, { fault, sent })}
${renderDecisions(context, open.person)}
${renderBackground(context, open)}
${content === undefined ? renderTypedText({ comment: sent?.comment }) : decisionFields(open, context, { fault, sent })}`;
  return toPage(
    status,
    fault === undefined ? title : `Not saved yet: ${title}`,
    html`${letterhead(company)}<h1 dir="auto">${title}</h1>
${fault?.at === 'form' ? html`<p class="fault" role="alert">${fault.text}</p>` : NOTHING}
${isAsked ? html`<p class="done" role="status">Your question is on its way to <bdi>${questionRecipientName(context)}</bdi>. You get the answer by email.</p>` : NOTHING}
<p>${requester} from <bdi>${company.name}</bdi> needs your ${kind.toLowerCase()}${dueText(approval, open.step)}.${onBehalf}</p>
${renderAnswerNotes(context, open)}
${renderFacts(context, open.step, content?.version)}
${content?.markup ?? html`<p class="fault">Baton can’t show the content right now, so you can’t decide yet. Try again later, or ask <bdi>${nameOf(actingRequester(approval))}</bdi>.</p>`}
${ownEarlierComment(context, open)}
${renderReply(context, open)}
${ownQuestions(context, open.person)}
${sharedForm(context, fields)}
${versionFooter(content)}`,
  );
}

function renderAnswerNotes(
  { approval, nameOf }: ExternalPageContext,
  { seat, step, person }: OpenLinkState,
): readonly Html[] {
  const format = { text: String, person: nameOf, time: (at: Instant) => mailTime(at, deadlineZoneOf(approval, step)) };
  const notes = [...answerNotes(approval, seat, person, { isOutside: true }), ...abstentionNotes(seat)];
  return notes.map((note) => html`<p><strong>${formatPhrase(note, format)}</strong></p>`);
}

function dueText(approval: Approval, step: OpenLinkState['step']): string {
  if (step.clock === undefined) return '';
  const timeZone = deadlineZoneOf(approval, step);
  const due = deadlineText(shownDeadline(approval, step.clock.dueAt), timeZone, (at) => mailTime(at, timeZone));
  return stepOverdueSince(step) === undefined ? ` by ${due}` : `. It was due ${due}, and you can still decide`;
}

export const subjectName = ({ key, title }: SubjectName): string => `${key} ${title}`.trim();

/** Identifies the content of a work item by its digest, because only pages have version numbers. */
const versionFooter = (content: { readonly digest: string; readonly version?: number } | undefined): Html =>
  content === undefined || content.version !== undefined
    ? NOTHING
    : html`<footer class="hint">Version ${shortDigest(content.digest, 8)} (this code changes with the content)</footer>`;

function renderFacts({ approval }: ExternalPageContext, step: Step, version: number | undefined): Html {
  const { definition, steps } = approval;
  const rows = [
    ['Approval', steps.length > 1 ? `${definition.name}, step ${stepLabel(step.name)}` : definition.name],
    ...(version === undefined ? [] : [['Version', String(version)] as const]),
  ] as const;
  return html`<dl class="facts">${rows.map(([label, value]) => html`<dt>${label}</dt><dd dir="auto">${value}</dd>`)}</dl>`;
}

type UsedLinkState = Extract<LinkState, { type: 'used' }>;

/** Renders the page for a link that has already been used. */
export function renderUsed(
  used: UsedLinkState,
  context: ExternalPageContext,
  { justNow, fault, sent }: FormResult,
): PageAnswer {
  const { step, decision, undo } = used;
  const { approval, nameOf } = context;
  // If the policy ignores changes, the record doesn't know which state of a work item was shown.
  const knowsDecidedContent = approval.terms.changes.onChange !== 'ignore';
  const title = justNow ? 'Decision saved' : 'You’ve already decided';
  const onBehalf = used.inPlaceOf === undefined ? NOTHING : html` for <bdi>${nameOf(used.inPlaceOf)}</bdi>`;
  return toPage(
    200,
    title,
    html`${letterhead(context.company)}<h1>${title}</h1>
<p dir="auto"><strong>${subjectName(subjectFromOutside(approval))}</strong></p>
${fault === undefined ? NOTHING : html`<p class="fault" role="alert">${fault.text}</p>`}
<p dir="auto">You ${decidedText(step.vote, decision)}${onBehalf} on ${mailTime(decision.at, deadlineZoneOf(approval, step))}. ${whatFollows(approval, used)}</p>
${changedSince(approval)}
${renderFacts(context, step, decision.version)}
${renderTypedText(sent)}
${ownQuestions(context, used.person)}
${renderDecisions(context, used.person)}
${undo ? withdrawForm(context) : html`<p>You can close this page.</p>`}
${knowsDecidedContent ? versionFooter({ digest: decision.basis, version: decision.version }) : NOTHING}`,
  );
}

function whatFollows(approval: Approval, used: UsedLinkState): string {
  if (approval.status === 'pending') return whatIsAwaited(approval, used);
  const voidText = voidTextOf(approval);
  if (voidText !== undefined) return voidText;
  return decidingStateOf(approval, AS_RECORDED).state === 'provisional'
    ? `${outcomeLabelOf(approval)}, final as of ${mailTime(approval.finalAt, deadlineZoneOf(approval, used.step))}.`
    : OUTCOME_SENTENCES[approval.status];
}

function whatIsAwaited(approval: PendingApproval, { step, person }: UsedLinkState): string {
  const { task, people } = waitStateOf(approval);
  if (task === 'resubmit' && step.status === 'returned') return ASKED_AGAIN_LATER;
  return task === 'decide' && people.every((other) => other === person) ? STILL_OPEN : AWAITED[task];
}

const changedSince = (approval: Approval): Html =>
  hasChangedSinceDecision(approval) ? html`<p><strong>${CHANGED_SINCE}</strong></p>` : NOTHING;

const withdrawForm = (context: ExternalPageContext): Html => html`<h2 id="back">Changed your mind?</h2>
<p>You can undo your decision for now, and decide again.</p>
<form method="post" aria-labelledby="back">
${hiddenFields(context)}
<div class="buttons"><button name="decision" value="withdraw">Undo</button></div>
</form>`;
