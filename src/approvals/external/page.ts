import { shortDigest } from '../../base/shared/attachments/seen-files';
import { type AccountId, emailOf, isExternal, type PersonId } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
import type { PageAnswer } from '../../base/shared/html-page';
import { stepLabel } from '../../base/shared/steps/step-names';
import { companyFromUrl } from '../../messaging/templates/company';
import { mailTime } from '../../messaging/templates/mail';
import type { SubjectName, SubjectState } from '../../site/subjects/core/model';
import { hasChangedSinceDecision } from '../core/approval';
import { needsComment } from '../core/commands/checks';
import { answererOf, MAX_QUESTION_CHARS, type Question, questionsLeft } from '../core/commands/questions';
import { customerOf, isForCustomer, publicWordsText } from '../core/customer';
import { stepOverdueSince } from '../core/deadlines/overdue';
import type { Approval, DecisionKind, Step } from '../core/model';
import { subjectFromOutside } from '../core/steps/outsiders';
import { rejectionsIn } from '../core/steps/remarks';
import { actingRequester } from '../core/steps/stand-in';
import { canReject, deciderOf } from '../core/steps/steps';
import { DECISION_LABEL } from '../core/verdict/labels';
import { CHANGED_SINCE, decidedText } from '../core/words';
import type { DecisionLink } from '../notify/link';
import { endsText } from '../notify/slack/buttons';
import { CONFIRM_TITLE, CONFIRM_VOTE_TITLE, confirmText } from '../notify/words/changed';
import { deadlineZoneOf, dueDayOf } from '../notify/words/due';
import type { Reading, ReadingService } from '../process/reading';
import type { StoredApproval } from '../store/store';
import { mentionedIn, renderContent } from './content';
import { faultAt, hiddenFields, PUBLIC_MARK, type RejectedForm, renderTypedText } from './form';
import { type ExternalPageContext, letterhead, toNoticePage, toPage } from './layout';
import type { LinkState } from './link-state';
import type { ShownContent } from './shown';
import { ownEarlierComment, portalNote, renderBackground, renderDecisions } from './so-far';
import { AFTER, commentHint, type ExternalNotice, NOTICE, OUTCOME } from './words';

type OpenLinkState = Extract<LinkState, { type: 'open' }>;

function renderForm(
  open: OpenLinkState,
  context: ExternalPageContext,
  { status = 200, fault, sent, isAsked }: FormResult,
): PageAnswer {
  const { approval, nameOf, company, content } = context;
  const rejected = fault && sent && { fault, sent };
  const kind = open.step.vote === undefined ? 'Approval' : 'Vote';
  const title = `${kind} requested: ${subjectName({ ...approval.subject, title: (content ?? approval.subject).title })}`;
  const requester = html`<bdi>${nameOf(approval.requester)}</bdi>`;
  const onBehalf = open.inPlaceOf === undefined ? NOTHING : html` You decide for <bdi>${nameOf(open.inPlaceOf)}</bdi>.`;
  return toPage(
    status,
    rejected === undefined ? title : `Not saved yet: ${title}`,
    html`${letterhead(company)}<h1 dir="auto">${title}</h1>
${fault?.at === 'form' ? html`<p class="fault" role="alert">${fault.text}</p>` : NOTHING}
${isAsked ? html`<p class="done" role="status">Your question is on its way to <bdi>${askedName(context)}</bdi>. You get the answer by email.</p>` : NOTHING}
<p>${requester} from <bdi>${company.name}</bdi> needs your ${kind.toLowerCase()}${dueText(approval, open.step)}.${onBehalf}</p>
${facts(context, open.step, content?.version)}
${content?.markup ?? html`<p class="fault">Baton can’t show the content right now, so you can’t decide yet. Try again later, or ask <bdi>${nameOf(actingRequester(approval))}</bdi>.</p>`}
${ownEarlierComment(context, open)}
${portalNote(context, open.step)}
${ownQuestions(context, open.person)}
${questionForm(context, open.person, rejected)}
${fault === undefined || content === undefined ? renderTypedText(sent) : NOTHING}
${renderDecisions(context, open.person)}
${renderBackground(context, open)}
${content === undefined ? NOTHING : decisionForm(open, context, rejected)}
${versionFooter(content)}`,
  );
}

function decisionForm(open: OpenLinkState, context: ExternalPageContext, rejected: RejectedForm | undefined): Html {
  const { approval } = context;
  return html`<h2 id="answer">Your decision</h2>
<form method="post" aria-labelledby="answer">
${hiddenFields(context)}
${optionsOf(open, rejected)}
${commentField(open, rejected)}
${commentAudience(open, context)}
${rejectionWarning(open, approval)}
<p class="hint">Your decision is saved with your email address.</p>
${open.isChanged ? confirmedButtons(open, approval) : html`<div class="buttons">${open.kinds.map(button)}</div>`}
</form>`;
}

/** The page has one field for all decisions, so it says which of them make the comment public. */
function commentAudience({ kinds }: OpenLinkState, context: ExternalPageContext): Html {
  const read = kinds.filter((kind) => isForCustomer(context.approval, kind));
  const when = read.map((kind) => DECISION_LABEL[kind]).join(' or ');
  return read.length === 0
    ? NOTHING
    : html`${PUBLIC_MARK}<p><strong>If you select ${when}: ${publicWordsText(customerName(context))}</strong></p>`;
}

function customerName({ approval, nameOf }: ExternalPageContext): string | undefined {
  const customer = customerOf(approval);
  return customer && nameOf(customer);
}

/** Who gets a question. */
const askedName = (context: ExternalPageContext): string =>
  isForCustomer(context.approval, 'ask')
    ? (customerName(context) ?? 'the customer')
    : context.nameOf(actingRequester(context.approval));

const rejectionWarning = ({ step, kinds }: OpenLinkState, approval: Approval): Html =>
  approval.listing?.ends && kinds.some((kind) => canReject(step, kind))
    ? html`<p><strong>${endsText(approval.listing.ends, (at) => mailTime(at, deadlineZoneOf(approval, step)))}</strong></p>`
    : NOTHING;

function dueText(approval: Approval, step: OpenLinkState['step']): string {
  if (step.clock === undefined) return '';
  const due = dueDayOf(approval, step.clock.dueAt) ?? mailTime(step.clock.dueAt, deadlineZoneOf(approval, step));
  return stepOverdueSince(step) === undefined ? ` by ${due}` : `. It was due ${due}, and you can still decide`;
}

const subjectName = ({ key, title }: SubjectName): string => `${key} ${title}`.trim();

/** A work item has no version number. */
const versionFooter = (content: { readonly digest: string; readonly version?: number } | undefined): Html =>
  content === undefined || content.version !== undefined
    ? NOTHING
    : html`<footer class="hint">Version ${shortDigest(content.digest, 8)} (this code changes with the content)</footer>`;

function facts({ approval }: ExternalPageContext, step: Step, version: number | undefined): Html {
  const { definition, steps } = approval;
  const rows = [
    ['Approval', steps.length > 1 ? `${definition.name}, step ${stepLabel(step.name)}` : definition.name],
    ...(version === undefined ? [] : [['Version', String(version)] as const]),
  ] as const;
  return html`<dl class="facts">${rows.map(([label, value]) => html`<dt>${label}</dt><dd dir="auto">${value}</dd>`)}</dl>`;
}

function optionsOf({ step, oneOption }: OpenLinkState, rejected: RejectedForm | undefined): Html {
  if (step.vote === undefined) return NOTHING;
  const chosen = rejected?.sent.options ?? [];
  const type = oneOption ? 'radio' : 'checkbox';
  const options = step.vote.options.map(({ name, rejects }, index) => {
    const checked = chosen.includes(index) ? html` checked` : NOTHING;
    const remark = rejects ? html` (if it wins, this is rejected)` : NOTHING;
    return html`<label class="option"><input type="${type}" name="option" value="${index}"${checked}><span dir="auto">${name}${remark}</span></label>`;
  });
  const { attributes, message } = faultAt('options', rejected);
  return html`<fieldset${attributes}><legend>${oneOption ? 'Choose one' : 'Choose one or more'}</legend>${message}${options}</fieldset>`;
}

function commentField({ step, kinds }: OpenLinkState, rejected: RejectedForm | undefined): Html {
  const needed = kinds.filter((kind) => needsComment(step, kind));
  const { attributes, message } = faultAt('comment', rejected);
  // HTML parsers drop the first line break in a textarea, so the template adds one before the comment.
  return html`<label for="comment">Comment</label><p class="hint" id="comment-hint">${commentHint(needed)}</p>${message}
<textarea id="comment" name="comment" rows="3"${attributes}>
${rejected?.sent.comment ?? ''}</textarea>`;
}

const button = (kind: DecisionKind): Html =>
  html`<button name="decision" value="${kind}">${DECISION_LABEL[kind]}</button>`;

/**
 * The page has no scripts, so the confirmation is a popover. The disabled button is the form's default, which keeps
 * Enter from deciding without it.
 */
function confirmedButtons({ step, kinds }: OpenLinkState, { subject }: Approval): Html {
  const [kind, question] = step.vote ? (['vote', CONFIRM_VOTE_TITLE] as const) : (['approve', CONFIRM_TITLE] as const);
  const opener = html`<button type="button" value="${kind}" popovertarget="confirm">${DECISION_LABEL[kind]}</button>`;
  return html`<button disabled hidden></button><div class="buttons">${kinds.map((each) => (each === kind ? opener : button(each)))}</div>
<div id="confirm" popover role="dialog" aria-labelledby="confirm-title"><h2 id="confirm-title">${question}</h2><p>${confirmText(subject)}</p>
<div class="buttons">${button(kind)}<button type="button" popovertarget="confirm" popovertargetaction="hide">Cancel</button></div></div>`;
}

type UsedLinkState = Extract<LinkState, { type: 'used' }>;

/** Renders the page for a link that has already been used. */
function renderUsed(
  used: UsedLinkState,
  context: ExternalPageContext,
  { justNow, fault, sent }: FormResult,
): PageAnswer {
  const { step, decision, mayWithdraw } = used;
  const { approval, nameOf } = context;
  // If the policy ignores changes, the record doesn't know which state of a work item was shown.
  const isKnown = approval.terms.changes.onChange !== 'ignore';
  const title = justNow ? 'Decision saved' : 'You’ve already decided';
  const onBehalf = used.inPlaceOf === undefined ? NOTHING : html` for <bdi>${nameOf(used.inPlaceOf)}</bdi>`;
  return toPage(
    200,
    title,
    html`${letterhead(context.company)}<h1>${title}</h1>
<p dir="auto"><strong>${subjectName(subjectFromOutside(approval))}</strong></p>
${fault === undefined ? NOTHING : html`<p class="fault" role="alert">${fault.text}</p>`}
<p dir="auto">You ${decidedText(step.vote, decision)}${onBehalf} on ${mailTime(decision.at, deadlineZoneOf(approval, step))}. ${whatFollows(approval, step)}</p>
${changedSince(approval)}
${facts(context, step, decision.version)}
${renderTypedText(sent)}
${ownQuestions(context, used.person)}
${renderDecisions(context, used.person)}
${mayWithdraw ? withdrawForm(context) : html`<p>You can close this page.</p>`}
${isKnown ? versionFooter({ digest: decision.basis, version: decision.version }) : NOTHING}`,
  );
}

const whatFollows = (approval: Approval, step: Step): string =>
  approval.status === 'approved' && !approval.settled
    ? `Approved, final at ${mailTime(approval.finalAt, deadlineZoneOf(approval, step))}.`
    : AFTER[approval.status];

const changedSince = (approval: Approval): Html =>
  hasChangedSinceDecision(approval) ? html`<p><strong>${CHANGED_SINCE}</strong></p>` : NOTHING;

const withdrawForm = (context: ExternalPageContext): Html => html`<h2 id="back">Changed your mind?</h2>
<p>You can undo your decision for now, and decide again.</p>
<form method="post" aria-labelledby="back">
${hiddenFields(context)}
<div class="buttons"><button name="decision" value="withdraw">Undo</button></div>
</form>`;

/** A link with the current state of its approval. */
export type ExternalVisit = {
  readonly link: DecisionLink;
  readonly token: string;
  readonly stored: StoredApproval;
  readonly linkState: LinkState;
  /** A HEAD request shows nothing to anyone. */
  readonly isHead: boolean;
};

/** The result of a submitted form. Empty if the page was only opened. */
export type FormResult = {
  readonly justNow?: boolean;
  readonly isAsked?: boolean;
  readonly status?: number;
} & Partial<RejectedForm>;

export type RendererDeps = {
  reading: Pick<ReadingService, 'read'>;
  shown: ShownContent;
  fetchSiteTitle: () => Promise<string | undefined>;
  loadComments: (stored: StoredApproval) => Promise<ReadonlyMap<number, string>>;
  names: (ids: readonly AccountId[]) => Promise<ReadonlyMap<AccountId, string>>;
};

export function createRenderer({ reading, shown, names, fetchSiteTitle, loadComments }: RendererDeps) {
  /** `state` is the subject, if it could be read. */
  async function show(visit: ExternalVisit, result: FormResult, state?: SubjectState): Promise<PageAnswer> {
    const { stored, linkState } = visit;
    const about = async (notice: ExternalNotice): Promise<PageAnswer> =>
      toNoticePage(
        notice,
        html`${renderSummary(stored.state)}${renderTypedText(result.sent)}`,
        companyFromUrl(stored.state.subject.url, await fetchSiteTitle()),
      );
    switch (linkState.type) {
      case 'open':
        return renderForm(
          linkState,
          await (state ? showContent(visit, linkState, state) : buildContext(stored)),
          result,
        );
      case 'used':
        return renderUsed(linkState, await buildContext(stored), result);
      case 'closed':
        return about(OUTCOME[linkState.outcome]);
      case 'not-found':
      case 'no-longer-asked':
        return toNoticePage(NOTICE[linkState.type], renderTypedText(result.sent));
      case 'expired':
      case 'superseded':
      case 'excluded':
      case 'decided-for':
      case 'outdated':
      case 'returned':
      case 'not-open':
      case 'step-over':
        return about(NOTICE[linkState.type]);
    }
  }

  async function showContent(
    { stored, isHead }: ExternalVisit,
    { person: reader, seat }: OpenLinkState,
    state: SubjectState,
  ): Promise<ExternalPageContext> {
    const { subject } = state;
    const outside = { wasShown: (digest: string) => shown.wasShown({ reader, subject, digest }) };
    const read = await reading.read(stored.state, state, { id: reader, seat, outside });
    const context = await buildContext(stored, read);
    const content = renderContent(state, read, { nameOf: context.nameOf, contact: actingRequester(stored.state) });
    if (content.isWhole && !isHead) await shown.remember({ reader, subject, digest: content.digest });
    return { ...context, content };
  }

  async function buildContext(stored: StoredApproval, read?: Reading): Promise<ExternalPageContext> {
    const { state, sequence } = stored;
    const [title, comments] = await Promise.all([fetchSiteTitle(), loadComments(stored)]);
    const mentioned = [...new Set(read && mentionedIn(read))].slice(0, MAX_MENTIONED);
    const known = await names([...new Set([...accountsIn(state), ...mentioned])]);
    const nameOf = (id: PersonId) => (isExternal(id) ? emailOf(id) : (known.get(id) ?? 'a colleague'));
    return { approval: state, sequence, nameOf, comments, company: companyFromUrl(state.subject.url, title) };
  }

  return show;
}

/** Limited because each name lookup can cost REST points. */
const MAX_MENTIONED = 50;

/** The requester, the people who have decided, and approvers with delegates. */
function accountsIn(approval: Approval): readonly AccountId[] {
  const { requester, steps } = approval;
  const people = steps.flatMap(({ approvers }) =>
    approvers.flatMap((each) => {
      const decider = deciderOf(each);
      const named = decider !== undefined || each.delegates.length > 0;
      return named ? [each.id, ...(decider === undefined ? [] : [decider])] : [];
    }),
  );
  const answerers = [
    ...(approval.questions ?? []).map((each) => answererOf(approval, each)),
    ...(approval.replies ?? []).flatMap(({ by, inPortal }) => (inPortal ? [by] : [])),
  ];
  return [
    ...new Set([requester, customerOf(approval) ?? requester, actingRequester(approval), ...answerers]),
    ...people,
    ...[...rejectionsIn(approval), ...(approval.listing?.rejected?.decisions ?? [])].map(({ by }) => by),
  ].flatMap((id) => (isExternal(id) ? [] : [id]));
}

const renderSummary = (approval: Approval): Html =>
  html`<dl><dt>Approval</dt><dd dir="auto">${approval.definition.name}</dd><dt>About</dt><dd dir="auto">${subjectName(subjectFromOutside(approval))}</dd></dl>`;

/** A person sees only their own questions: other external approvers may be from other companies. */
function ownQuestions(context: ExternalPageContext, person: PersonId): Html {
  const own = context.approval.questions?.filter(({ by }) => by === person) ?? [];
  return own.length === 0
    ? NOTHING
    : html`<h2>Your questions</h2>${own.map((each) => renderQuestionAndAnswer(context, each))}`;
}

function renderQuestionAndAnswer({ approval, nameOf, comments }: ExternalPageContext, question: Question): Html {
  const said = (who: string, { at, sequence }: Pick<Question, 'at' | 'sequence'>): Html =>
    html`<p class="hint"><bdi>${who}</bdi>, ${mailTime(at, deadlineZoneOf(approval))}</p><p dir="auto">${comments.get(sequence) ?? ''}</p>`;
  const answer =
    question.answer === undefined
      ? html`<p class="hint">No answer yet.</p>`
      : said(nameOf(answererOf(approval, question)), question.answer);
  return html`<div class="content">${said('You', question)}${answer}</div>`;
}

function questionForm(context: ExternalPageContext, person: PersonId, rejected: RejectedForm | undefined): Html {
  const requester = context.nameOf(actingRequester(context.approval));
  const left = questionsLeft(context.approval, person);
  if (left <= 0) return html`<p class="hint">For more questions, contact <bdi>${requester}</bdi> directly.</p>`;
  const { attributes, message } = faultAt('question', rejected);
  return html`<details${rejected?.fault.at === 'question' ? html` open` : NOTHING}><summary>Ask <bdi>${askedName(context)}</bdi> a question</summary>
<form method="post">
${hiddenFields(context)}
<label for="question">Question</label>
<p class="hint" id="question-hint">You get the answer by email. At most ${MAX_QUESTION_CHARS} characters. Questions left: ${left}.</p>${message}
<textarea id="question" name="question" rows="3"${attributes}>
${rejected?.sent.question ?? ''}</textarea>
${isForCustomer(context.approval, 'ask') ? html`${PUBLIC_MARK}<p><strong>${publicWordsText(customerName(context))}</strong></p>` : NOTHING}
<div class="buttons"><button name="decision" value="ask">Send question</button></div>
</form></details>`;
}
