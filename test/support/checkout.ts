import type { SandboxOptions } from '../../sandbox/sandbox';
import { routingWorld } from '../../sandbox/world/checkout';
import { accountId } from '../../sandbox/world/world';
import type { UserApi } from '../../src/app/contract';
import { confirming } from './confirming';
import { wordsOf } from './slack-reading';
import { accepted, openStory, type Story } from './story';

type Reply<Call extends keyof UserApi> = Promise<ReturnType<UserApi[Call]>>;

/** People are identified by their lowercase first name. */
export type Checkout = Story & {
  /** The ID of the pool. */
  pool: string;
  call<Call extends keyof UserApi>(by: string, name: Call, payload?: unknown): Reply<Call>;
  editPool(changes: object, by?: string): Reply<'pools/save'>;
  /** The text of a person's Slack messages, oldest first, excluding messages from the seeded rotation. */
  slackOf(who: string): readonly string[];
};

/** Monday, 12 October 2026, within the pool's working hours. */
const START = Date.UTC(2026, 9, 12, 10);

/** Opens the demo company that `npm start` uses, with the Checkout pool and SHOP's routing rules. */
export async function openCheckout(options: SandboxOptions = {}): Promise<Checkout> {
  const story = await openStory({ world: routingWorld, startAt: START, ...options });
  const { sandbox } = story;
  await sandbox.drain();
  const { teamId: team = '', members = [] } = routingWorld.workspaces[0] ?? {};
  const seeded = new Set(sandbox.slack.messages(team).map(({ channel, ts }) => channel + ts));

  const call = <Call extends keyof UserApi>(by: string, functionKey: Call, payload: unknown = {}): Reply<Call> =>
    sandbox.invoke({ module: 'my-approvals', functionKey, payload, accountId: accountId(by) }) as Reply<Call>;
  const id = accepted(await call('ada', 'pools/list')).pools[0]?.id ?? 'none';

  return {
    ...story,
    pool: id,
    call,
    async editPool(changes, by = 'ada') {
      const { version, draft } = accepted(await call('ada', 'pools/get', { id }));
      return confirming((shown) => call(by, 'pools/save', { id, version, pool: { ...draft, ...changes }, ...shown }));
    },
    slackOf(who) {
      const user = members.find(({ email }) => email.startsWith(`${who}@`))?.userId ?? who;
      return sandbox.slack
        .open({ team, user })
        .conversations.flatMap(({ messages }) => messages)
        .filter(({ channel, ts }) => !seeded.has(channel + ts))
        .map(wordsOf);
    },
  };
}
