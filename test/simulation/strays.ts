import type { Sandbox } from '../../sandbox/sandbox';
import type { SlackMessage } from '../../sandbox/slack/slack';
import { TEAMS } from './cast';

/** The one exception to "never posted twice": a post that arrived although Slack answered with HTTP 5xx. */

type Place = Pick<SlackMessage, 'team' | 'channel' | 'ts'>;

const found = new WeakMap<Sandbox, readonly string[]>();
const keyOf = ({ team, channel, ts }: Place) => `${team} ${channel} ${ts}`;
const postsIn = (sandbox: Sandbox) => TEAMS.flatMap((team) => sandbox.slack.messages(team).map(keyOf));

/** Notes the message that arrives during a call that Slack answers with HTTP 5xx. */
export async function noteStray(sandbox: Sandbox, call: () => Promise<void>): Promise<void> {
  const before = new Set(postsIn(sandbox));
  await call();
  found.set(sandbox, [...(found.get(sandbox) ?? []), ...postsIn(sandbox).filter((each) => !before.has(each))]);
}

/** Slack keeps its messages when the process restarts. */
export function keepStrays(before: Sandbox, after: Sandbox): Sandbox {
  found.set(after, found.get(before) ?? []);
  return after;
}

export const isStray = (sandbox: Sandbox, place: Place): boolean => found.get(sandbox)?.includes(keyOf(place)) === true;

export const straysAmong = (sandbox: Sandbox, places: readonly Place[]): number =>
  places.filter((each) => isStray(sandbox, each)).length;

export const straysIn = (sandbox: Sandbox): number => found.get(sandbox)?.length ?? 0;
