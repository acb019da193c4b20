import type { Notification } from '../../delivery/core/model';
import type { Texts, Told } from '../../delivery/engine';
import { type ExternalId, type Instant, isExternal } from '../../shared/brand';
import type { SlackBehavior } from '../../slack/connections/model';
import type { Message } from '../../slack/web-api/client';
import type { SubjectKey } from '../../subjects/core/model';
import { effectsOf } from '../core/approval';
import type { Approval } from '../core/model';
import { type Destination, renderMail, renderMention } from '../mail/words';
import { renderChannelOutcome, renderChannelRequest } from '../slack/channel-message';
import { renderHiddenRequest } from '../slack/hidden';
import { renderNotice, renderReminder } from '../slack/notices';
import { renderExternalRequest, renderRequest } from '../slack/request';
import { withoutContent } from './hidden';
import { adfOfOutcome } from './outcome-comment';
import { PROPERTY, toSubjectProperty } from './state-property';
import { topicOf } from './topics';

type Deps = {
  /** The comment on the decision that a notice reports. */
  remarkOn: (approval: Approval, row: Notification) => Promise<string | undefined>;
  /** The link to the decision page of an external approver. */
  linkFor: (
    about: { approval: Approval; row: Notification },
    recipient: ExternalId,
  ) => Promise<{ url: string; until: Instant }>;
  approvalsOf: (subject: SubjectKey) => Promise<readonly Approval[]>;
};

/** Renders all notifications of an approval. */
export const createTexts =
  ({ remarkOn, linkFor, approvalsOf }: Deps) =>
  (approval: Approval, sequence: number): Texts => {
    const { subject } = approval;

    async function destinationFor(row: Notification): Promise<Destination> {
      if (row.recipient === undefined || !isExternal(row.recipient)) return { place: subject.kind, url: subject.url };
      return { place: 'decision-page', ...(await linkFor({ approval, row }, row.recipient)) };
    }

    /** Comments can quote the content. */
    const shownTo = async (row: Notification) =>
      row.hidden
        ? { approval: withoutContent(approval), remark: undefined }
        : { approval, remark: await remarkOn(approval, row) };

    return {
      async slack(told, behavior) {
        const { recipient, step, round, key: token } = told.row;
        if (recipient !== undefined && isExternal(recipient)) {
          const { url } = await destinationFor(told.row);
          return renderExternalRequest(
            { approval, sequence, step, round, recipient, token, people: told.people, behavior },
            url,
          );
        }
        return messageFor({ ...(await shownTo(told.row)), sequence, ...told }, behavior);
      },
      async email({ row, people }) {
        const [shown, way] = await Promise.all([shownTo(row), destinationFor(row)]);
        return renderMail({ ...shown, row, people }, way);
      },
      mention: ({ row, people }) => renderMention({ approval, row, people }),
      comment: ({ people }) => adfOfOutcome(approval, people),
      property: async () => ({ key: PROPERTY, value: toSubjectProperty(subject.kind, await approvalsOf(subject)) }),
      effect: ({ row }) => effectsOf(approval)[row.round],
    };
  };

type About = Told & { readonly approval: Approval; readonly sequence: number; readonly remark: string | undefined };

function messageFor({ approval, sequence, row, people, remark }: About, behavior: SlackBehavior): Message {
  const { kind, step, round, recipient, key: token } = row;
  if (kind === 'channel-outcome') return renderChannelOutcome(approval);
  const about = { approval, sequence, people, step };
  if (kind === 'channel-request') {
    return renderChannelRequest({ ...about, round, token, behavior, members: row.audience?.members ?? [] });
  }
  if (recipient === undefined) throw new TypeError(`notification ${row.key} has no reader`);
  if (row.hidden && kind !== 'notice') return renderHiddenRequest({ ...about, recipient, token });
  if (kind === 'reminder') return renderReminder({ ...about, recipient });
  const topic = topicOf(row);
  if (topic === undefined) return renderRequest({ ...about, round, recipient, token, behavior });
  const mayRemind = behavior.actWithoutLogin && behavior.actionButtons && recipient === approval.requester;
  return renderNotice({ ...about, topic, round, remark, token: mayRemind ? token : undefined });
}
