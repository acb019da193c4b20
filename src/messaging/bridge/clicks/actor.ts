import type { AccountId, PersonId, SlackTeamId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { SlackMessageRef } from '../../../clients/slack/client';
import type { ChannelMessage, DirectMessage, Notification, SlackMessage } from '../../core/model';
import type { SlackOrigin } from '../requests/parse';
import type { SlackRefusal } from '../words';
import type { Senders } from './senders';
import type { ClickTarget } from './target';

/**
 * The person that a click is attributed to. `messageToRepair` locates the clicked message, set if Slack's response to
 * posting it was lost. `identifiedIn` is the workspace in which the account was found, for a click in a channel.
 */
export type ClickActor = {
  readonly by: PersonId;
  readonly messageToRepair?: SlackMessage;
  readonly identifiedIn?: SlackTeamId;
  /** The click was on a post that arrived although Slack answered with an HTTP 5xx, and that Baton has repeated. */
  readonly isStray?: true;
};

/** The sender as a member of the workspace that identified them, so that no other workspace can vouch for the match. */
export const identifiedAs = (sender: SlackOrigin, { identifiedIn }: ClickActor): SlackOrigin =>
  identifiedIn === undefined ? sender : { ...sender, team: identifiedIn, userTeam: identifiedIn };

type ClickSource = { readonly sender: SlackOrigin; readonly message: SlackMessageRef | undefined };

/**
 * Identifies who clicked. The token, the message and the person must all match: a token is useless in another message
 * or for another person. Forms and App Home have no message, so they also accept the person's linked account. In a
 * channel, only the linked account identifies the person.
 */
export function createIdentifyActor(senders: Pick<Senders, 'resolveLink' | 'findAskedAccount'>) {
  return async function identifyActor(
    { list, message: own, record }: Pick<ClickTarget, 'list' | 'message' | 'record'>,
    sender: SlackOrigin,
    message?: SlackMessageRef,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    const row = list ?? own;
    if (row === undefined) return identifyByLink(sender);
    if (isLost(row, message)) return err(row.slack?.posted === undefined ? 'message-unknown' : 'message-replaced');
    const source = { sender, message };
    return isStrayCopy(row, own, message)
      ? identifyOnStrayCopy(row, record, source)
      : identifyInRow(row, record, source);
  };

  async function identifyOnStrayCopy(
    row: Notification,
    record: ClickTarget['record'],
    { sender, message }: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    const actor = await identifyInRow(row, record, { sender, message: row.slack?.posted ?? message });
    return actor.ok ? ok({ ...actor.value, messageToRepair: undefined, isStray: true }) : actor;
  }

  function identifyInRow(
    row: Notification,
    record: ClickTarget['record'],
    source: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    const { slack, recipient } = row;
    return slack?.channel === undefined
      ? identifyRecipient({ slack, recipient }, source)
      : identifyInChannel(slack, record.accountsAsked(row), source);
  }

  async function identifyRecipient(
    { slack, recipient }: { slack: DirectMessage | undefined; recipient: PersonId | undefined },
    { sender, message }: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    if (recipient === undefined) return err('message-unknown');
    return message === undefined
      ? identifyWithoutMessage(slack, recipient, sender)
      : actorOfMessage(slack, recipient, { sender, message });
  }

  async function identifyWithoutMessage(
    slack: DirectMessage | undefined,
    by: PersonId,
    sender: SlackOrigin,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    if (slack?.team === sender.team && slack.user === sender.user) return ok({ by });
    const found = await identifyByLink(sender);
    return found.ok && found.value.by === by ? found : err('not-your-message');
  }

  async function identifyByLink({ team, user }: SlackOrigin): Promise<Result<ClickActor, SlackRefusal>> {
    const link = await senders.resolveLink(team, user);
    return link === undefined ? err('not-linked') : ok({ by: link.account });
  }

  /** In a channel, a person can click before Baton knows which account is theirs. */
  async function identifyInChannel(
    slack: ChannelMessage,
    asked: readonly AccountId[],
    { sender, message }: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    // Slack may report a click in a shared channel under the person's own workspace. The channel's ID is the same there.
    const isThere = slack.team === sender.team || message === undefined || message.channel === slack.channel.id;
    if (!isThere || !isAt(slack, message)) return err('message-unknown');
    const found = await senders.findAskedAccount(sender, asked);
    if (!found.ok) return found;
    const actor = { by: found.value.account, identifiedIn: found.value.team };
    const isNew = slack.posted === undefined && message !== undefined;
    return ok(isNew ? { ...actor, messageToRepair: { ...slack, posted: message } } : actor);
  }
}

function actorOfMessage(
  slack: DirectMessage | undefined,
  by: PersonId,
  { sender, message }: { sender: SlackOrigin; message: SlackMessageRef },
): Result<ClickActor, SlackRefusal> {
  if (slack === undefined || slack.team !== sender.team) return err('message-unknown');
  const { posted } = slack;
  if (posted !== undefined && !isSame(posted, message)) return err('message-unknown');
  if (slack.user !== sender.user) return err('not-your-message');
  return ok(posted === undefined ? { by, messageToRepair: { ...slack, posted: message } } : { by });
}

/** Whether the click came from this message. Always true for a form submission, which has no message to compare. */
function isAt({ posted, channel }: ChannelMessage, message: SlackMessageRef | undefined): boolean {
  if (message === undefined) return true;
  // Compare timestamps where possible: Slack can change a channel's ID, but not its message timestamps.
  return posted === undefined ? channel.id === message.channel : posted.ts === message.ts;
}

/** All posts of a row go to one conversation. A list is repeated under a new row, which its lines then follow. */
function isStrayCopy(row: Notification, line: Notification | undefined, message: SlackMessageRef | undefined): boolean {
  if (message === undefined) return false;
  const posted = row.slack?.posted;
  if (posted === undefined) return row.kind === 'list' && line?.listedIn !== row.key;
  return row.mayHaveCopy === true && posted.channel === message.channel && posted.ts !== message.ts;
}

const isLost = ({ lost = [] }: Notification, message: SlackMessageRef | undefined): boolean =>
  message !== undefined && lost.some((each) => isSame(each, message));

const isSame = (posted: SlackMessageRef, { channel, ts }: SlackMessageRef): boolean =>
  posted.channel === channel && posted.ts === ts;
