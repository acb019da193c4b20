import type { ApprovalId, PersonId } from '../../base/shared/brand';
import { lazily } from '../../base/shared/lazily';
import { CLOSING_EMAIL, type Notification } from '../../messaging/core/model';
import type { RenderContext, Texts } from '../../messaging/core/notifier';
import { accessIn, readsFromOutside } from '../../messaging/core/stored-access';
import { renderComment, renderMention } from '../../messaging/templates/comment';
import { companyFromUrl } from '../../messaging/templates/company';
import { withNamedPeople } from '../../messaging/templates/named-people';
import { phrase } from '../../messaging/templates/phrase';
import type { Directory } from '../../site/people/directory';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { View } from '../../site/subjects/core/view';
import type { FieldNames } from '../../site/subjects/reading/field-names';
import { effectsOf } from '../core/approval';
import { seenInQuote, seenInRequest } from '../core/content/seen';
import type { PortalReply } from '../core/customer-asks';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { chosenFor } from '../core/steps/chosen';
import type { Definitions } from '../definition/definitions';
import { findArchivedDefinitions } from './archived';
import { customerCommentOf, renderCustomerComment } from './customer-comments';
import { approvalView, isShutOut, redactIfOutside } from './hidden';
import { actionIndex, eventSequence } from './keys';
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
import { threadReply } from './messages/thread';
import { noticeMessage, noticeTypeOf } from './notices';
import { listEntryIn } from './planning/list-entry';
import { asLatestRequest, closedLine, openLine } from './slack/line';
import { renderMessage } from './slack/message';
import { toSubjectProperties } from './subject/state-property';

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
  /** The link to an external approver's decision page. */
  buildDecisionLink: (about: { approval: Approval; row: Notification }, recipient: PersonId) => Promise<PersonalLink>;
  definitions: Pick<Definitions, 'find'>;
  /** The watched content for an outsider's direct message. Undefined if they have to read it through their link. */
  fetchOutsiderQuote: (approval: Approval, reader: PersonId) => Promise<Quote | undefined>;
  /** Whether the Slack user of an outsider's message may decide. If not, it must not carry their link. */
  isTrusted: (row: Notification) => Promise<boolean>;
  approvalsOf: (subject: SubjectKey) => Promise<readonly Approval[]>;
};

/** Renders all notifications of an approval. */
export const createTexts =
  ({
    directory,
    loadFieldNames,
    loadComments,
    buildDecisionLink,
    definitions,
    approvalsOf,
    fetchSiteTitle,
    fetchOutsiderQuote,
    isTrusted,
    loadPortalReply,
  }: Deps) =>
  (approval: Approval, sequence: number): Texts => {
    const { subject } = approval;
    const loadCommentsOnce = lazily(() => loadComments(approval.id));
    const loadShownRemarks = async (row: Notification) =>
      showsRemarks(approval, row) ? loadCommentsOnce() : undefined;
    const shownTo = (row: Notification): View<Approval> => approvalView(redactIfOutside(approval, row), accessIn(row));
    const loadShownComments = async (row: Notification, inChannels = false) =>
      (row.recipient !== undefined || inChannels) && hasComments(approval, row) ? loadCommentsOnce() : undefined;

    async function prepare(
      context: RenderContext,
      isEmail: boolean,
      commentsInChannels?: boolean,
    ): Promise<{ message: ApprovalMessage; reading: RenderContext } & ExternalMailOptions> {
      const { row } = context;
      const { recipient } = row;
      const comments = await loadShownComments(row, commentsInChannels);
      const remarks = await loadShownRemarks(row);
      const fieldNames = recipient !== undefined && needsFieldNames(approval) ? await loadFieldNames() : undefined;
      const { link, company } = await buildExternalOptions(row);
      const source = {
        approval: shownTo(row),
        row,
        comments,
        remarks,
        fieldNames,
        isEmail,
        company,
        knownName: nameKnownTo(approval, row),
      };
      const message = isEmail
        ? withLabeledFacts(messageOf(source), source)
        : replaceIfShelved(messageOf(source), source);
      return { message, link, company, reading: await withNamedPeople(directory, message, context) };
    }

    /** Empty unless the reader is an external approver or an outsider. */
    async function buildExternalOptions(row: Notification): Promise<ExternalMailOptions> {
      const { recipient, topic } = row;
      if (recipient === undefined || !readsFromOutside(row)) return {};
      const link = topic === CLOSING_EMAIL ? undefined : await buildDecisionLink({ approval, row }, recipient);
      return { link, company: companyFromUrl(subject.url, await fetchSiteTitle()).name };
    }

    async function fetchQuote({ row, afterArrival }: RenderContext): Promise<string | undefined> {
      const quote = row.outside && row.recipient && (await fetchOutsiderQuote(approval, row.recipient));
      if (quote) afterArrival?.(quote.remember);
      return quote?.text;
    }

    return {
      async slack(context, behavior) {
        const { message, reading, link } = await prepare(context, false, behavior.commentsInChannels);
        const { row } = context;
        const quote = message.offers?.decide && (await fetchQuote(context));
        const isDistrusted = row.outside && !(await isTrusted(row));
        return renderMessage({ ...message, excerpt: quote ?? message.excerpt }, reading, {
          subject: shownTo(context.row).subject,
          sequence,
          seen: quote === undefined ? seenInRequest(approval) : seenInQuote(approval),
          behavior: isDistrusted ? { ...behavior, actWithoutLogin: false } : behavior,
          ends: approval.listing?.ends,
          page: link?.url,
        });
      },
      async line(context, behavior) {
        const row = asLatestRequest(approval, context.row);
        const view = shownTo(row);
        if (!row.hidden && !row.isResolved && listEntryIn(approval, context.row))
          return openLine(view.subject, row, behavior);
        const source = { approval: view, row, comments: row.hidden ? undefined : await loadShownComments(row) };
        return closedLine(view.subject, replaceIfShelved(messageOf(source), source), { ...context, row }, behavior);
      },
      async email(context) {
        const { message, reading, link, company } = await prepare(context, true);
        return company === undefined
          ? renderColleagueMail(shownTo(context.row), message, reading)
          : renderExternalMail(shownTo(context.row), message, reading, { company, link });
      },
      mention(context) {
        const message = messageOf({ approval: shownTo(context.row), row: context.row, isEmail: true });
        const call = message.offers?.decide === undefined ? '' : ' Decide under Approvals, below the title.';
        const name = isDirect(approval.definition) ? '' : `${approval.definition.name}: `;
        // A mention lists no decisions, so it needs the whole sentence.
        return `${name}${renderMention({ ...message, briefValues: undefined }, context)}${call}`;
      },
      comment: (context) => renderComment(outcomeComment({ approval, row: context.row }), context),
      async publicComment(context) {
        const type = customerCommentOf(context.row);
        if (!type?.isReply)
          return type && renderCustomerComment(type, { approval, comments: await loadCommentsOnce() }, context);
        const { row } = context;
        const reply = await loadPortalReply(approval.id, eventSequence(row));
        const source = { approval, reply, comments: new Map([[eventSequence(row), reply?.text ?? '']]) };
        return renderCustomerComment(
          type,
          source,
          await withNamedPeople(directory, type.content({ ...source, row }), context),
        );
      },
      async properties() {
        const onSubject = await approvalsOf(subject);
        return toSubjectProperties(subject.kind, onSubject, await findArchivedDefinitions(definitions, onSubject));
      },
      effect: ({ row }) => effectsOf(approval)[actionIndex(row)],
    };
  };

/** A person who took over the request may never have seen the page. */
const nameKnownTo = (
  { requester, formerRequesters, requestedTitle }: Approval,
  { recipient, topic }: Notification,
): string | undefined =>
  topic === 'outcome' && recipient === requester && !formerRequesters?.length ? requestedTitle : undefined;

/**
 * Whether there are comments that the message may show. Comments on decisions appear once their step is closed, and with
 * change requests. External approvers never get them, and channels only if the site allows it.
 */
export function hasComments(
  { status, steps }: Approval,
  { kind, step, recipient, topic, outside }: Pick<Notification, 'outside' | 'kind' | 'step' | 'recipient' | 'topic'>,
): boolean {
  const quotes = noticeTypeOf({ topic })?.quotes;
  if (quotes === 'questions') return true;
  if (recipient === undefined ? kind !== 'channel-request' : readsFromOutside({ recipient, outside })) return false;
  const showsAll = status !== 'pending' || quotes === 'decisions';
  const shown = steps.filter((each, index) => showsAll || (kind !== 'notice' && index === step && 'closedAt' in each));
  return decisionsIn(shown).some(({ decision }) => decision.commented);
}

export function messageOf(source: MessageSource & { readonly approval: View<Approval> }): ApprovalMessage {
  const { approval, row } = source;
  const step = approval.steps[row.step];
  if (step === undefined) throw new TypeError(`approval ${approval.id} has no step ${row.step}`);
  if (row.kind === 'channel-request') return channelMessage(source, step);
  if (row.kind === 'channel-outcome') return threadReply(source, step);
  if (row.recipient === undefined) return (customerCommentOf(row)?.content ?? outcomeComment)(source);
  if (isShutOut(approval, row)) return removedMessage(source);
  const message = row.kind === 'notice' ? noticeMessage(source, step) : requestMessage(source, step, row.recipient);
  return withOrigin(message, source);
}

/** It stays the same whatever happens to the approval, and names the subject only while that is as the reader knew it. */
function removedMessage(source: MessageSource): ApprovalMessage {
  const { definition, subject, changedFrom } = source.approval;
  const about = changedFrom === undefined && !source.row.hidden ? subject : definition.name;
  return { ...say(source, 'removed'), about };
}

/**
 * Says which direct request a message is about, because a subject can have several and they all have the same name. A
 * message that asks for a decision already has the requester, the note and the other approvers, and a note is
 * enough. External approvers don't learn who else was asked.
 */
function withOrigin(message: ApprovalMessage, { approval, row }: MessageSource): ApprovalMessage {
  const { facts = [], offers, review } = message;
  const isOutsider = row.hidden || readsFromOutside(row);
  if (!isDirect(approval.definition) || isOutsider || offers?.decide !== undefined || review?.note) return message;
  const requester = nameFor(row.recipient, approval.requester, 'You');
  const asked = namesFor(row.recipient, chosenFor(approval, 0));
  return { ...message, facts: [...facts, byName(phrase`${requester} asked ${asked} (${{ at: approval.startedAt }})`)] };
}
