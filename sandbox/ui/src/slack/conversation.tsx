import 'slack-blocks-to-jsx/dist/style.css';
import type { FormEvent, ReactElement } from 'react';
import { type MemberRef, useAction, useWorld } from '../api';
import { Failure, Portrait, RealApp, toClock, toDay } from '../parts';
import { withSiteLinks } from '../places';
import { Blocks } from './blocks';
import { clickMessage, enter, inviteApp } from './calls';
import type { Directory } from './elements';
import type { Conversation, Screen, ShownBlock, ShownMessage } from './schema';

type Props = { message: ShownMessage; member: MemberRef; directory: Directory; nameOf: (userId: string) => string };

/** The direct message with Baton doesn't exist before its first message. */
export function Messages({
  conversation,
  ...shared
}: Omit<Props, 'message'> & { conversation?: Conversation }): ReactElement {
  const { kind = 'dm', messages = [] } = conversation ?? {};
  const empty = kind === 'dm' ? 'The request will arrive here.' : 'No messages yet';
  const content =
    messages.length === 0 ? (
      <p className="no-messages">{empty}</p>
    ) : (
      <div className="newest-in-view">
        <ol className="messages">
          {inThreads(messages).map((message) => (
            <MessageView key={message.ts} message={message} {...shared} />
          ))}
        </ol>
      </div>
    );
  return kind === 'dm' ? <RealApp>{content}</RealApp> : content;
}

const isReply = ({ ts, threadTs = ts }: ShownMessage): boolean => threadTs !== ts;

/** Puts each reply below its post. The sort is stable, so a thread keeps its order. */
function inThreads(messages: readonly ShownMessage[]): readonly ShownMessage[] {
  const threadOf = ({ ts, threadTs = ts }: ShownMessage) => Number(threadTs);
  return messages.toSorted((one, other) => threadOf(one) - threadOf(other));
}

function MessageView({ message, member: { user }, directory, nameOf }: Props) {
  const click = useAction(clickMessage);
  const { team, channel, ts, blocks, botId, edited, ephemeralTo } = message;
  const isApp = botId !== undefined;
  const isEarlier = message.postedAt < (useWorld().data?.past?.until ?? 0);
  return (
    <li className={ephemeralTo === undefined ? 'message' : 'message ephemeral'} data-reply={isReply(message)}>
      <Portrait name={nameOf(message.user)} isApp={isApp} />
      <div className="message-body">
        {ephemeralTo === undefined ? null : <p className="quiet">Only visible to you</p>}
        {isReply(message) ? <p className="quiet">Replied in a thread</p> : null}
        <p className="message-head">
          <strong>{isApp ? 'Baton' : nameOf(message.user)}</strong>
          {isApp ? <span className="app-tag">APP</span> : null}
          <span className="quiet">{(isEarlier ? toDay : toClock)(message.postedAt)}</span>
          {edited === undefined ? null : <span className="quiet">(edited)</span>}
        </p>
        <Blocks
          blocks={blocks.length === 0 ? [toSection(message.text)] : blocks}
          nameOf={nameOf}
          directory={directory}
          isBusy={click.isPending}
          act={(ref, value) => click.mutate({ ...ref, team, user, channel, ts, value })}
        />
        <Failure errors={[click.error, click.data?.error]} />
      </div>
    </li>
  );
}

/** Wraps a message's text in a section block, since both use the same markup. */
const toSection = (text: string): ShownBlock => ({ type: 'section', block_id: 'text', text: { type: 'mrkdwn', text } });

type EntryProps = { conversation: Conversation; screen: Screen; member: MemberRef };

/** The input for messages and slash commands, and the button that adds the app to a channel. */
export function EntryBox({ conversation: { id, kind, team, name, isArchived }, screen, member }: EntryProps) {
  const entry = useAction(enter);
  const invite = useAction(inviteApp);
  const siteUrl = useWorld().data?.site.url ?? '';
  const place = { ...member, team, channel: id };
  if (isArchived) return <p className="quiet entry">This channel is archived.</p>;

  function send(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const form = event.currentTarget;
    const text = String(new FormData(form).get('text') ?? '').trim();
    if (text !== '') entry.mutate({ ...place, text: withSiteLinks(text, siteUrl) }, { onSuccess: () => form.reset() });
  }

  const title = kind === 'dm' ? 'Baton' : `#${name}`;
  const hint = screen.commands.length === 0 ? '' : `, or ${screen.commands.join(', ')}`;
  return (
    <form className="entry" onSubmit={send}>
      <input
        name="text"
        autoComplete="off"
        aria-label={`Message to ${title}`}
        placeholder={`Message ${title}${hint}`}
      />
      <button type="submit" disabled={entry.isPending}>
        Send
      </button>
      {kind === 'channel' && screen.hasApp ? (
        <button type="button" disabled={invite.isPending} onClick={() => invite.mutate(place)}>
          Invite Baton
        </button>
      ) : null}
      <Failure errors={[entry.error, entry.data?.error, invite.error]} />
    </form>
  );
}
