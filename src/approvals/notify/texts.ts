import { type ApprovalId, type ExternalId, type Instant, isExternal } from '../../base/shared/brand';
import { lazily } from '../../base/shared/lazily';
import { productOf } from '../../messaging/blocks/elements';
import { CLOSING_EMAIL, type Notification } from '../../messaging/core/model';
import type { RenderContext, Texts } from '../../messaging/core/notifier';
import { accessIn } from '../../messaging/core/sight';
import { drawComment, drawMention } from '../../messaging/templates/comment';
import { drawMail } from '../../messaging/templates/mail';
import { withNamedPeople } from '../../messaging/templates/named-people';
import { phrase } from '../../messaging/templates/phrase';
import type { Directory } from '../../site/people/directory';
import type { Subject, SubjectKey } from '../../site/subjects/core/model';
import type { View } from '../../site/subjects/core/view';
import type { FieldNames } from '../../site/subjects/field-names';
import { effectsOf } from '../core/approval';
import type { Approval } from '../core/model';
import { seenOf } from '../core/seen';
import { renderMessage } from '../slack/message';
import { approvalView } from './hidden';
import { channelMessage } from './messages/channel';
import { needsFieldNames } from './messages/excerpt';
import { type ApprovalMessage, decisionsIn, type Source } from './messages/message';
import { outcomeComment } from './messages/outcome-comment';
import { requestMessage } from './messages/request';
import { showsRemarks } from './messages/review';
import { threadReply } from './messages/thread';
import { noticeMessage, noticeTypeOf } from './notices';
import { PROPERTY, toSubjectProperty } from './state-property';

type Link = { readonly url: string; readonly until: Instant };

type Deps = {
  loadFieldNames: () => Promise<FieldNames>;
  directory: Pick<Directory, 'find'>;
  /** Loads the comment texts, keyed by the sequence number of their decision or question. */
  commentsOf: (id: ApprovalId) => Promise<ReadonlyMap<number, string>>;
  /** The link to an external approver's decision page. */
  linkFor: (about: { approval: Approval; row: Notification }, recipient: ExternalId) => Promise<Link>;
  approvalsOf: (subject: SubjectKey) => Promise<readonly Approval[]>;
};

const DECIDE: Record<Subject['kind'], string> = {
  'work-item': 'Decide in Jira, in the Approvals panel',
  page: 'Decide in Confluence, under Approvals below the title',
};

/** Renders all notifications of an approval. */
export const createTexts =
  ({ directory, loadFieldNames, commentsOf, linkFor, approvalsOf }: Deps) =>
  (approval: Approval, sequence: number): Texts => {
    const { subject } = approval;
    const loadComments = lazily(() => commentsOf(approval.id));
    const remarksFor = async (row: Notification) => (showsRemarks(approval, row) ? loadComments() : undefined);
    const shownTo = (row: Notification): View<Approval> => approvalView(approval, accessIn(row));
    const commentsFor = async (row: Notification, inChannels = false) =>
      (row.recipient !== undefined || inChannels) && hasComments(approval, row) ? loadComments() : undefined;

    async function prepare(
      context: RenderContext,
      isEmail: boolean,
      commentsInChannels?: boolean,
    ): Promise<{ message: ApprovalMessage; reading: RenderContext; link?: Link }> {
      const { row } = context;
      const { recipient } = row;
      const comments = await commentsFor(row, commentsInChannels);
      const remarks = await remarksFor(row);
      const fieldNames = recipient !== undefined && needsFieldNames(approval) ? await loadFieldNames() : undefined;
      const message = messageOf({ approval: shownTo(row), row, comments, remarks, fieldNames, isEmail });
      const link =
        recipient !== undefined && isExternal(recipient) && row.topic !== CLOSING_EMAIL
          ? await linkFor({ approval, row }, recipient)
          : undefined;
      return { message, link, reading: await withNamedPeople(directory, message, context) };
    }

    return {
      async slack(context, behavior) {
        const { message, reading, link } = await prepare(context, false, behavior.commentsInChannels);
        return renderMessage(message, reading, {
          subject: shownTo(context.row).subject,
          sequence,
          seen: seenOf(approval),
          behavior,
          page: link?.url,
        });
      },
      async email(context) {
        const { message, reading, link } = await prepare(context, true);
        const asks = message.offers?.decide !== undefined;
        const { recipient } = context.row;
        if (link === undefined && recipient !== undefined && isExternal(recipient)) return drawMail(message, reading);
        if (link === undefined) {
          const text = asks ? DECIDE[subject.kind] : `Open in ${productOf(subject)}`;
          return drawMail(message, reading, { text, url: shownTo(context.row).subject.url });
        }
        const warning = phrase`Don’t forward this email: anyone with the link can decide as you. The link works until ${{ at: link.until }}.`;
        const facts = [...(message.facts ?? []), warning];
        return drawMail({ ...message, facts }, reading, {
          text: asks ? 'Read and decide' : 'Open the approval',
          url: link.url,
        });
      },
      mention(context) {
        const message = messageOf({ approval: shownTo(context.row), row: context.row, isEmail: true });
        const call = message.offers?.decide === undefined ? '' : ' Decide under Approvals, below the title.';
        return `${approval.definition.name}: ${drawMention(message, context)}${call}`;
      },
      comment: (context) => drawComment(outcomeComment({ approval, row: context.row }), context),
      property: async () => ({ key: PROPERTY, value: toSubjectProperty(subject.kind, await approvalsOf(subject)) }),
      effect: ({ row }) => effectsOf(approval)[row.round],
    };
  };

/**
 * Whether there are comments that the message may show. Comments on decisions appear once their step is closed, and with
 * change requests. External approvers never get them, and channels only if the site allows it.
 */
export function hasComments(
  { status, steps }: Approval,
  { kind, step, recipient, topic }: Pick<Notification, 'kind' | 'step' | 'recipient' | 'topic'>,
): boolean {
  const quotes = noticeTypeOf({ topic })?.quotes;
  if (quotes === 'questions') return true;
  if (recipient === undefined ? kind !== 'channel-request' : isExternal(recipient)) return false;
  const showsAll = status !== 'pending' || quotes === 'decisions';
  const shown = steps.filter((each, index) => showsAll || (kind !== 'notice' && index === step && 'closedAt' in each));
  return decisionsIn(shown).some(({ decision }) => decision.commented);
}

export function messageOf(source: Source & { readonly approval: View<Approval> }): ApprovalMessage {
  const { approval, row } = source;
  const step = approval.steps[row.step];
  if (step === undefined) throw new TypeError(`approval ${approval.id} has no step ${row.step}`);
  if (row.kind === 'channel-request') return channelMessage(source, step);
  if (row.kind === 'channel-outcome') return threadReply(source, step);
  if (row.recipient === undefined) return outcomeComment(source);
  return row.kind === 'notice' ? noticeMessage(source, step) : requestMessage(source, step, row.recipient);
}
