import type { KnownBlock } from '@slack/types';
import type { Instant } from '../../base/shared/brand';
import { clockTimeInUtc, pausedUntilText } from '../../base/shared/pause';
import type { Message } from '../../clients/slack/client';
import type { Subject } from '../../site/subjects/core/model';
import type { WaitingClick } from '../core/notifier';
import { mrkdwn, productOf } from './elements';
import { withStatus } from './render';

/** What a message or App Home shows while a click waits for its check. */

/** By type of command. Any other command saves a decision. */
const ACTIVITIES: Readonly<Record<string, (whose: string) => string>> = {
  withdraw: (whose) => `Undoing ${whose} decision…`,
  remind: (whose) => `Sending ${whose} reminder…`,
  ask: (whose) => `Sending ${whose} question…`,
  answer: (whose) => `Sending ${whose} answer…`,
};

const MAX_SHOWN_CLICKS = 5;

export const activityOf = ({ command }: WaitingClick, whose = 'your'): string =>
  ACTIVITIES[command.type]?.(whose) ?? `Saving ${whose} decision…`;

/** Slack shows the time in the reader's zone. */
export const localTime = (at: Instant): string => `<!date^${Math.floor(at / 1_000)}^{time}|${clockTimeInUtc(at)}>`;

/** `pausedUntil` is set while Atlassian's quota is used up. A record without a subject belongs to Jira. */
export function delayText(subject: Subject | undefined, pausedUntil: Instant | undefined): string {
  if (pausedUntil !== undefined)
    return `${pausedUntilText(localTime(pausedUntil))} Baton continues then, and any deadline waits.`;
  const product = subject === undefined ? 'Jira' : productOf(subject);
  return `${product} isn’t responding. Baton keeps trying.`;
}

const statusOf = (activities: readonly string[], delay: string | undefined): string =>
  [...new Set(activities)]
    .slice(0, MAX_SHOWN_CLICKS)
    .concat(delay ?? [])
    .join(' ');

const statusBlock = (status: string): KnownBlock => ({ type: 'section', text: mrkdwn(status) });

/** Takes the place of one item's buttons in App Home. */
export const progressBlock = (click: WaitingClick, delay?: string): KnownBlock =>
  statusBlock(statusOf([activityOf(click)], delay));

/** Replaces a message's buttons with the progress. In a channel (`isShared`) they stay, because others need them. */
export function withProgress(
  { text, blocks }: Pick<Message, 'text' | 'blocks'>,
  clicks: readonly WaitingClick[],
  { isShared, delay }: { isShared: boolean; delay?: string },
): Message {
  const activities = clicks.map((click) => activityOf(click, isShared ? `<@${click.answerTo?.user}>’s` : undefined));
  const status = statusOf(activities, delay);
  const kept = isShared ? blocks : blocks.flatMap((block) => withoutButtons(block, clicks));
  return withStatus(text, [...kept, statusBlock(status)], status);
}

/**
 * Removes a row of buttons. In a list, where each line has a button beside it, only a clicked line loses its button.
 */
function withoutButtons(block: KnownBlock, clicks: readonly WaitingClick[]): readonly KnownBlock[] {
  if (block.type === 'actions') return [];
  if (block.type !== 'section' || block.accessory?.type !== 'button') return [block];
  const notificationKey = block.accessory.value;
  const wasClicked = clicks.some(({ answerTo }) => answerTo?.row === notificationKey);
  return [wasClicked ? { ...block, accessory: undefined } : block];
}
