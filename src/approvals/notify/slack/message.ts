import type { KnownBlock } from '@slack/types';
import type { Message } from '../../../clients/slack/client';
import { actions, context, mrkdwn, section } from '../../../messaging/blocks/elements';
import { NOT_IN_CHANNEL } from '../../../messaging/core/channel/membership';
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

/**
 * Renders an approval's message for Slack, and chooses its buttons. External approvers and outsiders can't open the
 * subject, so they get a personal link to a decision page. An outsider's message may also quote the content
 * (`isFromQuote`), and then has decision buttons.
 */

type MessageOptions = {
  readonly subject: Subject;
  /** The sequence number of the record's state. It gives each redraw a new block ID. */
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

/** The Read button, which opens the dialog. Below the quote in an outsider's message, it opens their decision page. */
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
  const isThreadReply = kind === 'channel-outcome';
  if (isThreadReply) return [];
  const usesDecisionPage = page !== undefined && !hasOutsiderButtons({ ...offers, outside }, seen, behavior);
  if (usesDecisionPage) return hidden ? [] : decisionPageBlocks(page, offers, behavior);
  if (offers.checkAccess) return [accessControls(subject, { key, isAccessUnknown })];
  // A message that hides its subject offers no actions, except in a channel.
  if (hidden && kind === 'notice') return [actions([openButton(subject)])];
  if (hidden && kind !== 'channel-request') return [];
  const blockName = kind === 'request' || kind === 'channel-request' ? 'actions' : kind;
  return [
    {
      ...actions(messageButtons(subject, key, { ...offers, outside }, behavior)),
      block_id: blockIdOf(`${blockName}-${sequence}`, seen),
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
  const asksForDecision = decide !== undefined;
  if (!canDecideInSlack(behavior)) {
    return [
      section(`To ${asksForDecision ? 'decide' : 'open the approval'}, use the link in the email that Baton sent you.`),
    ];
  }
  return [
    actions([asksForDecision ? decisionPageButton(url) : approvalPageButton(url)]),
    ...forwardingWarning(asksForDecision ? 'decide' : 'act'),
  ];
}
