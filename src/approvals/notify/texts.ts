import type { ApprovalId, Instant, PersonId } from '../../base/shared/brand';
import { lazily } from '../../base/shared/lazily';
import type { AdfDocument } from '../../clients/atlassian/adf';
import type { SlackBehavior } from '../../messaging/core/delivery';
import { CLOSING_EMAIL, type Notification, ownTopicOf } from '../../messaging/core/model';
import type { ListLine, RenderContext, Texts } from '../../messaging/core/notifier';
import { accessIn, readsFromOutside } from '../../messaging/core/stored-access';
import { renderComment, renderMention } from '../../messaging/templates/comment';
import { companyFromUrl } from '../../messaging/templates/company';
import { withNamedPeople } from '../../messaging/templates/named-people';
import { phrase } from '../../messaging/templates/phrase';
import type { Directory } from '../../site/people/directory';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { View } from '../../site/subjects/core/view';
import type { FieldNames } from '../../site/subjects/reading/field-names';
import { effectsOf, isTrial } from '../core/approval';
import { openQuestionsOf, questionsOpenAtDeadline } from '../core/commands/questions';
import { seenInQuote, seenInRequest } from '../core/content/seen';
import type { PortalReply } from '../core/customer-asks';
import { isDirect } from '../core/direct';
import { realRequestersOf } from '../core/editors/passive-editors';
import type { Approval } from '../core/model';
import { chosenFor } from '../core/steps/chosen';
import { withRowLabels } from '../core/table/labels';
import { findArchivedDefinitions } from '../definition/archived';
import type { Definitions } from '../definition/definitions';
import { customerCommentOf, renderCustomerComment } from './customer-comments';
import { approvalView, isShutOut, redactIfOutside, withoutRuleCondition } from './hidden';
import { actionIndex, eventSequence, isNews } from './keys';
import { channelMessage } from './messages/channel';
import { type PersonalLink, renderColleagueMail, renderExternalMail, withLabeledFacts } from './messages/email';
import { needsFieldNames } from './messages/excerpt';
import {
  type ApprovalMessage,
  byName,
  decisionsIn,
  type MessageSource,
  nameFor,
  namesFor,
  say,
} from './messages/message';
import { outcomeComment } from './messages/outcome-comment';
import { requestMessage } from './messages/request';
import { showsRemarks } from './messages/review';
import { replaceIfShelved } from './messages/shelved';
import { threadReply, undoTimeOf } from './messages/thread';
import { voidNote } from './messages/void-comment';
import { newsMessage } from './news/message';
import { noticeMessage } from './notice-message';
import { noticeTypeOf } from './notices';
import { listEntryIn } from './planning/list-entry';
import { hasMentionEnded } from './planning/mentions';
import { asLatestRequest, closedLine, openLine } from './slack/line';
import { renderMessage } from './slack/message';
import { listView, slackView, type ViewForSlack } from './slack/view';
import { toSubjectProperties } from './subject/state-property';
import { trialComment, trialProperties } from './subject/trial-writes';
import { colleaguesAddresses } from './words/addresses';

/**
 * Renders an approval's notifications for each surface. `messageOf` chooses what a message says, and the functions
 * before it load what that needs. Readers "from outside" are external approvers and outsiders (`row.outside`):
 * colleagues who decide without access to the subject. `row.hidden` means that the reader's access wasn't confirmed.
 */

type ExternalMailOptions = { readonly link?: PersonalLink; readonly company?: string };

/** Call `remember` once the text has reached its reader. */
export type Quote = { readonly text: string; remember(): Promise<void> };

type Deps = {
  fetchSiteTitle: () => Promise<string | undefined>;
  loadFieldNames: () => Promise<FieldNames>;
  directory: Pick<Directory, 'find'>;
  /** Loads the comment texts, keyed by the sequence number of their decision or question. */
  loadComments: (id: ApprovalId) => Promise<ReadonlyMap<number, string>>;
  loadPortalReply: (id: ApprovalId, sequence: number) => Promise<PortalReply | undefined>;
  loadUndone: (id: ApprovalId, step: number, at: Instant) => Promise<readonly PersonId[]>;
  /** The link to an external approver's decision page. */
  buildDecisionLink: (about: { approval: Approval; row: Notification }, recipient: PersonId) => Promise<PersonalLink>;
  definitions: Pick<Definitions, 'find'>;
  /** The watched content for an outsider's direct message. Undefined if they have to read it through their link. */
  fetchOutsiderQuote: (approval: Approval, reader: PersonId) => Promise<Quote | undefined>;
  /** Whether the Slack user of an outsider's message may decide. If not, it must not carry their link. */
  isTrusted: (row: Notification) => Promise<boolean>;
  loadAddedLabels: (approval: Approval) => Promise<readonly string[]>;
  loadUnreached: () => Promise<readonly PersonId[]>;
  approvalsOf: (subject: SubjectKey) => Promise<readonly Approval[]>;
};

/** What all texts of one approval are rendered from. */
type Rendering = {
  readonly deps: Deps;
  readonly approval: Approval;
  readonly sequence: number;
  readonly loadCommentsOnce: () => Promise<Comments>;
};

type Comments = ReadonlyMap<number, string>;

/** `contextWithNames` also has the people whom the message names. */
type PreparedMessage = ExternalMailOptions & { message: ApprovalMessage; contextWithNames: RenderContext };

type Surface =
  | { readonly isEmail: true; readonly view: View<Approval>; readonly behavior?: undefined }
  | { readonly isEmail: false; readonly view: ViewForSlack<Approval>; readonly behavior: SlackBehavior };

export const createTexts =
  (deps: Deps) =>
  (approval: Approval, sequence: number): Texts => {
    const rendering = { deps, approval, sequence, loadCommentsOnce: lazily(() => deps.loadComments(approval.id)) };
    return {
      slack: (context, behavior) => renderForSlack(rendering, context, behavior),
      line: (context, behavior) => renderListLine(rendering, context, behavior),
      email: (context) => renderEmail(rendering, context),
      mention: (context) => renderPageMention(approval, context),
      comment: (context) => (isTrial(approval) ? trialComment() : renderOutcomeComment(approval, context)),
      publicComment: (context) => renderPublicComment(rendering, context),
      async properties() {
        if (isTrial(approval)) return trialProperties(approval);
        const onSubject = await deps.approvalsOf(approval.subject);
        const archived = await findArchivedDefinitions(deps.definitions, onSubject);
        return toSubjectProperties(approval.subject.kind, onSubject, archived);
      },
      effect: ({ row }) => effectsOf(approval)[actionIndex(row)],
    };
  };

async function renderForSlack(
  rendering: Rendering,
  context: RenderContext,
  behavior: SlackBehavior,
): ReturnType<Texts['slack']> {
  const { deps, approval, sequence } = rendering;
  const row = rowForSlack(context.row, behavior);
  const view = slackViewFor(approval, row, behavior);
  const { message, contextWithNames, link } = await prepareMessage(
    rendering,
    { ...context, row },
    { isEmail: false, view, behavior },
  );
  // Without a quote, an outsider reads and decides behind their link.
  const mayQuote = message.offers?.decide !== undefined && !behavior.titlesOnly;
  const quote = mayQuote ? await fetchQuoteIfOutsider(rendering, context) : undefined;
  const isDistrusted = row.outside && !(await deps.isTrusted(row));
  const { subject, listing } = view;
  return renderMessage({ ...message, excerpt: quote ?? message.excerpt }, contextWithNames, {
    subject,
    sequence,
    seen: quote === undefined ? seenInRequest(approval) : seenInQuote(approval),
    behavior: isDistrusted ? { ...behavior, actWithoutLogin: false } : behavior,
    ends: listing?.ends,
    page: link?.url,
  });
}

/** A line is open while it waits for its reader. After that, it says what the row's own message would. */
async function renderListLine(
  rendering: Rendering,
  context: RenderContext,
  behavior: SlackBehavior,
): Promise<ListLine> {
  const { approval } = rendering;
  const row = rowForSlack(asLatestRequest(approval, context.row), behavior);
  const view = slackViewFor(approval, row, behavior);
  const openEntry = row.isResolved ? undefined : listEntryIn(listView(approval), context.row);
  if (openEntry !== undefined && !row.hidden) return openLine(view.subject, row, behavior);
  if (openEntry?.unnamed !== undefined) return openLine(openEntry.unnamed.subject, row, behavior);

  const source = { approval: view, row, comments: row.hidden ? undefined : await loadShownComments(rendering, row) };
  return closedLine(view.subject, replaceIfShelved(messageOf(source), source), { ...context, row }, behavior);
}

async function renderEmail(rendering: Rendering, context: RenderContext): ReturnType<Texts['email']> {
  const view = withRowLabels(viewFor(rendering.approval, context.row));
  const { message, contextWithNames, link, company } = await prepareMessage(rendering, context, {
    isEmail: true,
    view,
  });
  // Only readers from outside are told which company asks.
  if (company === undefined) return renderColleagueMail(view, message, contextWithNames);
  return renderExternalMail(view, message, contextWithNames, { company, link });
}

/** On a site without an email service, a comment on the page that mentions the reader replaces the email. */
function renderPageMention(approval: Approval, context: RenderContext): string {
  // Guests and anonymous readers can read the comment too.
  const view = viewFor({ ...approval, terms: withoutRuleCondition(approval) }, context.row);
  const message = messageOf({ approval: view, row: context.row, isEmail: true });
  const callToAction = message.offers?.decide === undefined ? '' : ' Decide under Approvals, below the title.';
  const name = isDirect(approval.definition) ? '' : `${approval.definition.name}: `;
  if (context.row.isRewordOwed && hasMentionEnded(approval, context.row))
    return `${name}This message no longer applies. For the current state, see Approvals, below the title.`;
  const outcome = outcomeInHeading(message.template);
  // The brief wording relies on a list of decisions below it, which a mention lacks.
  return `${name}${outcome}${renderMention({ ...message, briefValues: undefined }, context)}${callToAction}`;
}

/** A mention has no heading, so it needs a sentence for the outcomes that only the heading names. */
function outcomeInHeading({ id, label }: ApprovalMessage['template']): string {
  if (id === 'approval.expired') return 'The approval has expired. ';
  return id === 'approval.void' ? `${label}. ` : '';
}

function renderOutcomeComment(approval: Approval, context: RenderContext): AdfDocument {
  const outcome = renderComment(outcomeComment({ approval, row: context.row }), context);
  const note = voidNote(approval);
  return note === undefined ? outcome : { ...outcome, content: [note, ...outcome.content] };
}

async function renderPublicComment(
  { deps, approval, loadCommentsOnce }: Rendering,
  context: RenderContext,
): Promise<AdfDocument | undefined> {
  const { row } = context;
  const type = customerCommentOf(row);
  if (type === undefined) return undefined;
  if (!type.isReply) return renderCustomerComment(type, { approval, comments: await loadCommentsOnce() }, context);

  const reply = await deps.loadPortalReply(approval.id, eventSequence(row));
  const source = { approval, reply, comments: new Map([[eventSequence(row), reply?.text ?? '']]) };
  const contextWithNames = await withNamedPeople(deps.directory, type.content({ ...source, row }), context);
  return renderCustomerComment(type, source, contextWithNames);
}

async function prepareMessage(
  rendering: Rendering,
  context: RenderContext,
  { isEmail, view, behavior }: Surface,
): Promise<PreparedMessage> {
  const { deps, approval, loadCommentsOnce } = rendering;
  const { row } = context;
  // Both are the same texts: `comments` for showing decisions, and `remarks` for a reader who has yet to decide.
  const comments = await loadShownComments(rendering, row, behavior?.commentsInChannels);
  const remarks = showsRemarks(approval, row) ? await loadCommentsOnce() : undefined;
  const fieldNames = row.recipient !== undefined && needsFieldNames(approval) ? await deps.loadFieldNames() : undefined;
  const { link, company } = await buildExternalOptions(rendering, row);
  const undoneAt = undoTimeOf(approval, row);
  const source = {
    approval: view,
    row,
    comments,
    remarks,
    fieldNames,
    addedLabels: ownTopicOf(row) === 'cannot-check' ? await deps.loadAddedLabels(approval) : undefined,
    unreached: announcesOutcome(row) && !row.hidden ? await deps.loadUnreached() : undefined,
    isEmail,
    undone: undoneAt === undefined ? undefined : await deps.loadUndone(approval.id, row.step, undoneAt),
    isTitlesOnly: behavior?.titlesOnly,
    company,
    knownName: nameKnownTo(approval, row),
  };
  const message = isEmail
    ? withLabeledFacts(messageOf(source), source)
    : { ...replaceIfShelved(messageOf(source), source), addresses: colleaguesAddresses(approval, comments ?? remarks) };
  return { message, link, company, contextWithNames: await withNamedPeople(deps.directory, message, context) };
}

const announcesOutcome = (row: Notification): boolean =>
  ownTopicOf(row) === 'outcome' || ownTopicOf(row) === 'not-approved';

const viewFor = (approval: Approval, row: Notification): View<Approval> =>
  approvalView(redactIfOutside(approval, row), accessIn(row));

const slackViewFor = (approval: Approval, row: Notification, behavior: SlackBehavior): ViewForSlack<Approval> =>
  slackView(viewFor(approval, row), behavior);

/** Jira's own words for a failed action can quote a field's value. The Approvals panel still has them. */
const rowForSlack = (row: Notification, { titlesOnly }: SlackBehavior): Notification =>
  titlesOnly && row.failure ? { ...row, failure: { ...row.failure, explanation: undefined } } : row;

async function loadShownComments(
  { approval, loadCommentsOnce }: Rendering,
  row: Notification,
  commentsInChannels = false,
): Promise<Comments | undefined> {
  const isAllowed = row.recipient !== undefined || commentsInChannels;
  return isAllowed && hasComments(approval, row) ? loadCommentsOnce() : undefined;
}

/** Empty unless the reader is an external approver or an outsider. */
async function buildExternalOptions({ deps, approval }: Rendering, row: Notification): Promise<ExternalMailOptions> {
  const { recipient, topic } = row;
  if (recipient === undefined || !readsFromOutside(row)) return {};
  const link = topic === CLOSING_EMAIL ? undefined : await deps.buildDecisionLink({ approval, row }, recipient);
  return { link, company: companyFromUrl(approval.subject.url, await deps.fetchSiteTitle()).name };
}

async function fetchQuoteIfOutsider(
  { deps, approval }: Rendering,
  { row, afterArrival }: RenderContext,
): Promise<string | undefined> {
  if (!row.outside || !row.recipient) return undefined;
  const quote = await deps.fetchOutsiderQuote(approval, row.recipient);
  if (quote) afterArrival?.(quote.remember);
  return quote?.text;
}

/**
 * The work item's key, or the page's title at the time of the request, which the outcome may show the requester even if
 * the subject is gone. A person who took over the request doesn't get it, because they may never have seen the subject.
 */
function nameKnownTo(approval: Approval, { recipient, topic }: Notification): string | undefined {
  const isOnlyRequester =
    recipient === approval.requester && realRequestersOf(approval).every((id) => id === recipient);
  if (topic !== 'outcome' || !isOnlyRequester) return undefined;
  return approval.subject.kind === 'page' ? approval.requestedTitle : approval.subject.key;
}

/**
 * Whether there are comments that the message may show. Comments on decisions appear once their step is closed, and with
 * change requests. External approvers never get them, and channels only if the site allows it.
 */
export function hasComments(
  approval: Approval,
  { kind, step, recipient, topic, outside }: Pick<Notification, 'outside' | 'kind' | 'step' | 'recipient' | 'topic'>,
): boolean {
  if (isNews({ topic })) return false;
  const quotes = noticeTypeOf({ topic })?.quotes;
  if (quotes === 'questions') return true;
  const mayReadComments =
    recipient === undefined ? kind === 'channel-request' : !readsFromOutside({ recipient, outside });
  if (!mayReadComments) return false;

  if (quotesUnansweredQuestions(approval, { topic })) return true;

  const { status, steps } = approval;
  const showsAllSteps = status !== 'pending' || quotes === 'decisions';
  const shown = steps.filter((candidate, index) => {
    const isOwnClosedStep = index === step && 'closedAt' in candidate;
    return showsAllSteps || (kind !== 'notice' && isOwnClosedStep);
  });
  return decisionsIn(shown).some(({ decision }) => decision.commented);
}

/** Whether the notice may quote questions that are open, or that were open at a deadline. */
export function quotesUnansweredQuestions(approval: Approval, row: Pick<Notification, 'topic'>): boolean {
  const type = noticeTypeOf(row);
  if (approval.status !== 'pending') return type !== undefined && questionsOpenAtDeadline(approval).length > 0;
  return type?.quotes === 'open-questions' && openQuestionsOf(approval).length > 0;
}

export function messageOf(source: MessageSource & { readonly approval: View<Approval> }): ApprovalMessage {
  const { approval, row } = source;
  const step = approval.steps[row.step];
  if (step === undefined) throw new TypeError(`approval ${approval.id} has no step ${row.step}`);
  if (isNews(row)) return newsMessage(source);
  if (row.kind === 'channel-request') return channelMessage(source, step);
  if (row.kind === 'channel-outcome') return threadReply(source, step);
  if (row.recipient === undefined) return (customerCommentOf(row)?.content ?? outcomeComment)(source);
  if (isShutOut(approval, row)) return removedMessage(source);
  const message = row.kind === 'notice' ? noticeMessage(source, step) : requestMessage(source, step, row.recipient);
  return withOrigin(message, source);
}

/**
 * For a reader from outside who has lost their seat. It reveals nothing that happened later, so it names the definition
 * instead of a subject that has changed.
 */
function removedMessage(source: MessageSource): ApprovalMessage {
  const { definition, subject, changedFrom } = source.approval;
  const about = changedFrom === undefined && !source.row.hidden ? subject : definition.name;
  return { ...say(source, 'removed'), about };
}

/**
 * Adds "Ada asked Ben (Mar 5)" to a message about a direct request (one without a definition), because a subject can
 * have several, all with the same name. Readers without access don't learn who else was asked.
 */
function withOrigin(message: ApprovalMessage, { approval, row }: MessageSource): ApprovalMessage {
  const { facts = [], offers, review } = message;
  const lacksAccess = row.hidden || readsFromOutside(row);
  const isAlreadyRecognizable = offers?.decide !== undefined || Boolean(review?.note);
  if (!isDirect(approval.definition) || lacksAccess || isAlreadyRecognizable) return message;
  const requester = nameFor(row.recipient, approval.requester, 'You');
  const asked = namesFor(row.recipient, chosenFor(approval, 0));
  return { ...message, facts: [...facts, byName(phrase`${requester} asked ${asked} (${{ at: approval.startedAt }})`)] };
}
