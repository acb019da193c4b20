import type { Turnstile } from '../sandbox/forge/gate';
import { createSandbox } from '../sandbox/sandbox';
import { defaultWorld, type World } from '../sandbox/world/world';
import { inChunks } from '../src/base/shared/parallel';
import { type Story, storyOf } from '../test/support/story';

const handles = (people: number) => Array.from({ length: people }, (_, n) => `person${n}`);
export const accountOf = (handle: string) => `712020:${handle}`;
const slackUserOf = (handle: string) => `U${handle.toUpperCase()}`;

/** A copy of the first work item. */
export const itemOf = (nth: number) => ({ id: `${20_000 + nth}`, key: `SHOP-${1_000 + nth}` });

/** The default world with more colleagues, all with a Slack user, and more work items. */
function worldOf(people: number, items: number): World {
  const more = handles(people).map((handle) => ({
    handle,
    name: `Person ${handle.slice(6)}`,
    email: `${handle}@a.example`,
  }));
  const [workspace] = defaultWorld.workspaces;
  if (workspace === undefined) throw new Error('the default world has no workspace');
  const members = more.map(({ handle, name, email }) => ({ userId: slackUserOf(handle), name, email }));
  return {
    ...defaultWorld,
    people: [
      ...defaultWorld.people,
      ...more.map(({ handle, name, email }) => ({
        accountId: accountOf(handle),
        name,
        email,
        admin: false,
        active: true,
      })),
    ],
    workItems: [
      ...defaultWorld.workItems,
      ...defaultWorld.workItems
        .slice(0, 1)
        .flatMap((first) => Array.from({ length: items }, (_, nth) => ({ ...first, ...itemOf(nth) }))),
    ],
    workspaces: [{ ...workspace, members: [...workspace.members, ...members] }],
  };
}

export const crowdOf = (nth: number) => (nth === 0 ? 'Crowd' : `Crowd ${nth + 1}`);
export const CROWD = crowdOf(0);

type CrowdOptions = {
  readonly quorum?: 'all' | 'any';
  /** The number of approvers per definition. By default, all approvers are in one definition. */
  readonly inEach?: number;
  readonly comment?: 'always';
  /** The number of copies of the first work item. */
  readonly items?: number;
  readonly turnstile?: Turnstile;
};

/** A story with definitions for these people, called `Crowd`, `Crowd 2` and so on. */
export async function crowd(
  people: number,
  { quorum = 'any', inEach = people, comment, items = 0, turnstile }: CrowdOptions = {},
): Promise<Story> {
  const sandbox = await createSandbox({
    world: worldOf(people, items),
    log: () => {},
    ...(turnstile && { turnstile }),
  });
  // The clock stands still, so a large run would use up the hour's points.
  sandbox.quota.configure({ limit: null });
  const story = storyOf(sandbox);
  for (const [nth, some] of inChunks(inEach, handles(people)).entries()) {
    const asks = { type: 'user', people: some.map(accountOf) };
    const step = { name: 'Everybody', asks, quorum: { type: quorum }, ...(comment && { comment }) };
    await story.define(crowdOf(nth), [step]);
  }
  return story;
}

type Message = ReturnType<Story['message']>;
type ClickPlace = { team: string; channel: string; ts: string; user: string };

/** An approver's newest message, and its place for a click. */
export function requestOf({ sandbox }: Story, nth: number): { message: Message; place: ClickPlace } {
  const user = slackUserOf(`person${nth}`);
  const team = defaultWorld.workspaces[0]?.teamId ?? '';
  const seen = sandbox.slack.open({ team, user }).conversations.flatMap(({ messages }) => messages);
  const message = seen.filter(({ botId, ephemeralTo }) => botId !== undefined && ephemeralTo === undefined).at(-1);
  if (message === undefined) throw new Error(`${user} has no message`);
  return { message, place: { team, channel: message.channel, ts: message.ts, user } };
}

/** Clicks a button in the first approver's newest message. */
export async function pressAsFirst(story: Story, actionId = 'approve'): Promise<void> {
  const { sandbox } = story;
  const { place } = requestOf(story, 0);
  sandbox.clock.advance(1_000);
  await sandbox.slack.click({ ...place, actionId });
  await sandbox.drain();
}
