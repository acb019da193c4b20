import type { KnownBlock } from '@slack/types';
import type { Message } from '../../../clients/slack/client';
import { actions, context, mrkdwn, section } from '../../../messaging/blocks/elements';
import { NOT_IN_CHANNEL } from '../../../messaging/core/channel';
import { canDecideInSlack, type SlackBehavior } from '../../../messaging/core/delivery';
import type { Notification } from '../../../messaging/core/model';
import type { RenderContext } from '../../../messaging/core/notifier';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import { renderSlackMessage } from '../../../messaging/templates/slack';
import type { People } from '../../../site/people/core/model';
import type { Subject } from '../../../site/subjects/core/model';
import { isFromQuote } from '../../core/content/seen';
import { pageFactsOf } from '../card';
import type { ApprovalMessage } from '../messages/message';
import {
  approvalPageButton,
  checkAccessButton,
  decisionPageButton,
  messageButtons,
  type OfferedActions,
  openButton,
  readButtons,
} from './buttons';
import { blockIdOf } from './seen';

type MessageOptions = {
  readonly subject: Subject;
  readonly sequence: number;
  /** Identifies the version of the content that the message shows. */
  readonly seen: string;
  readonly behavior: SlackBehavior;
  readonly ends?: OfferedActions['ends'];
  /** The URL of the decision page for an external approver, who can't open the subject. */
  readonly page?: string;
};

export function renderMessage(message: ApprovalMessage, rendering: RenderContext, options: MessageOptions): Message {
  const people = rendering.row.recipient === undefined ? mentionable(rendering) : rendering.people;
  const { commentsInChannels } = options.behavior;
  return renderSlackMessage(
    { ...message, facts: [...pageFactsOf(message.page ?? {}), ...(message.facts ?? [])] },
    { ...rendering, people, commentsInChannels },
    controlsOf(rendering.row, { ...message.offers, ends: options.ends, timeZone: rendering.timeZone }, options),
    readControls(rendering.row, message.offers ?? {}, options),
  );
}

/** Below their quote, an outsider has their link in place of the dialog. */
function readControls(row: Notification, offers: OfferedActions, options: MessageOptions): KnownBlock[] {
  const { subject, behavior, page, seen } = options;
  const [read] = readButtons(subject, row.key, offers, behavior);
  if (read === undefined) return [];
  if (!readsFromOutside(row)) return [actions([read])];
  if (page === undefined || !isFromQuote(seen)) return [];
  const questions = context([mrkdwn(`To ask a question, select *${read.text.text}*.`)]);
  return [actions([{ ...approvalPageButton(page), text: read.text }]), ...questions, ...forwardingWarning('decide')];
}

/**
 * A channel message @-mentions only approvers who are in the channel. Everyone else appears by name, and thread replies
 * use only names.
 */
const mentionable = ({ row, people }: RenderContext): People =>
  new Map(
    [...people].map(([id, person]) => [
      id,
      row.audience?.members.includes(id) ? person : { ...person, slack: { type: 'none', reason: NOT_IN_CHANNEL } },
    ]),
  );

function controlsOf(
  { kind, key, hidden, outside, isAccessUnknown }: Notification,
  offers: OfferedActions,
  { subject, sequence, seen, behavior, page }: MessageOptions,
): KnownBlock[] {
  if (kind === 'channel-outcome') return [];
  if (page !== undefined && !hasOutsiderButtons({ ...offers, outside }, seen, behavior))
    return hidden ? [] : decisionPageBlocks(page, offers, behavior);
  if (offers.checkAccess) return [accessControls(subject, { key, isAccessUnknown })];
  if (hidden && kind !== 'channel-request') return kind === 'notice' ? [actions([openButton(subject)])] : [];
  const name = kind === 'request' || kind === 'channel-request' ? 'actions' : kind;
  return [
    {
      ...actions(messageButtons(subject, key, { ...offers, outside }, behavior)),
      block_id: blockIdOf(`${name}-${sequence}`, seen),
    },
  ];
}

/** An outsider can decide in Slack only below the quote of the content. */
const hasOutsiderButtons = ({ outside, undo, newer }: OfferedActions, seen: string, behavior: SlackBehavior): boolean =>
  Boolean(outside && canDecideInSlack(behavior) && (isFromQuote(seen) || undo || newer));

const accessControls = (
  subject: Subject,
  { key, isAccessUnknown }: Pick<Notification, 'key' | 'isAccessUnknown'>,
): KnownBlock => actions([...(isAccessUnknown ? [openButton(subject)] : []), checkAccessButton(key)]);

const forwardingWarning = (verb: string): KnownBlock[] =>
  context([mrkdwn(`Don’t forward this message: anyone with the link can ${verb} as you.`)]);

/** The link stays personal after a decision, because its page can undo the decision. */
function decisionPageBlocks(url: string, { decide }: OfferedActions, behavior: SlackBehavior): KnownBlock[] {
  const asks = decide !== undefined;
  if (!canDecideInSlack(behavior)) {
    return [section(`To ${asks ? 'decide' : 'open the approval'}, use the link in the email that Baton sent you.`)];
  }
  return [
    actions([asks ? decisionPageButton(url) : approvalPageButton(url)]),
    ...forwardingWarning(asks ? 'decide' : 'act'),
  ];
}
