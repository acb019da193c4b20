import { useState } from 'react';
import type { Screen, ShownMessage } from './schema';

/** A member with new messages from Baton. `key` identifies their window. */
export type SlackArrival = { key: string; name: string; firstAt: number; lastAt: number };

export const keyOfScreen = ({ team, user }: Screen): string => `${team.id}:${user.id}`;

/** Oldest first. A post arrives for the members whom it mentions, or else for the first member among `screens`. */
export function arrivalsIn(screens: readonly Screen[], since: number): SlackArrival[] {
  return screens
    .flatMap((screen) => {
      const times = screen.conversations
        .flatMap(({ messages }) => messages)
        .filter(
          ({ botId, ephemeralTo, postedAt }) => botId !== undefined && ephemeralTo === undefined && postedAt > since,
        )
        .filter((message) => readersOf(message, screens).includes(screen))
        .map(({ postedAt }) => postedAt);
      if (times.length === 0) return [];
      return {
        key: keyOfScreen(screen),
        name: screen.user.name,
        firstAt: Math.min(...times),
        lastAt: Math.max(...times),
      };
    })
    .toSorted((one, other) => one.firstAt - other.firstAt);
}

function readersOf({ channel, text, blocks }: ShownMessage, screens: readonly Screen[]): Screen[] {
  const members = screens.filter(({ conversations }) => conversations.some(({ id }) => id === channel));
  const content = JSON.stringify([text, blocks]);
  const mentioned = members.filter(({ user }) => content.includes(user.id));
  return mentioned.length > 0 ? mentioned : members.slice(0, 1);
}

/**
 * The keys of all windows, in order. A new window goes above the chapter's own while those are idle, and otherwise last.
 * It then keeps its position, so that it never pushes aside a message that the visitor is about to click.
 */
export function useWindowOrder(
  own: readonly string[],
  arrivals: readonly SlackArrival[],
  areOwnIdle: boolean,
): string[] {
  const [above, setAbove] = useState<readonly string[]>([]);
  const [below, setBelow] = useState<readonly string[]>([]);
  const order = [...new Set([...above, ...own.filter((key) => !below.includes(key)), ...below])];
  const added = arrivals.map(({ key }) => key).filter((key) => !order.includes(key));
  if (added.length === 0) return order;
  if (areOwnIdle) setAbove([...above, ...added]);
  else setBelow([...below, ...added]);
  return order;
}
