import type { SandboxOptions } from '../../sandbox/sandbox';
import { buttonsOf, wordsOf } from './slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Story, TEAM } from './story';

export type WorkSetup = { members?: readonly PersonName[]; pool?: object; rule?: object; options?: SandboxOptions };

export type WorkStory = Story & {
  /** The ID of the Support pool. */
  readonly pool: string;
  /** Creates `count` work items at the same time, with Ada as the reporter. The first is SHOP-3. */
  report(count?: number): Promise<void>;
  /**
   * A person's messages, oldest first. Mentions become first names, times are removed, and buttons appear as action
   * IDs.
   */
  read(who: PersonName): readonly string[];
  /** Presses a button in the person's newest message containing that button, then submits the form with `values`. */
  answer(who: PersonName, actionId: string, values?: Record<string, unknown>): Promise<void>;
};

/** A group with Ben and Cleo. */
export const RELEASE_MANAGERS = { id: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01', name: 'release-managers' };

/** Monday, 12 October 2026. */
const START = Date.UTC(2026, 9, 12, 10);
/** The router waits a few seconds for indexes and for more events. */
const ROUTER_MS = 20_000;

export const readable = (message: { blocks: readonly unknown[] }): string =>
  [
    wordsOf(message),
    buttonsOf(message)
      .map(({ action_id }) => `[${action_id}]`)
      .join(' '),
  ]
    .join('\n')
    .replace(/<@U0([A-Z]+)\d+>/g, (_, name: string) => `@${name.toLowerCase()}`)
    .replace(/<!date[^>]*>/g, '<time>')
    .replace(/<http[^|]*\|([^>]*)>/g, '$1');

/** Opens a story in which SHOP routes all work to the Support pool, led by Ada. Ben is asked before Cleo. */
export async function openWorkStory({
  members = ['ben', 'cleo'],
  pool,
  rule,
  options,
}: WorkSetup = {}): Promise<WorkStory> {
  const story = await openStory({ startAt: START, ...options });
  const { sandbox } = story;
  // The sandbox's initial work items are older than the routing table, so they are not routed.
  await sandbox.travel(ROUTER_MS);
  const lead = PEOPLE.ada.accountId;
  const people = members.map((name) => ({ id: PEOPLE[name].accountId }));
  const { id } = accepted(await story.admin('pools/save', { pool: { name: 'Support', lead, people, ...pool } }));
  const rules = [{ name: 'Everything', pool: id, strategy: 'round-robin', ...rule }];
  accepted(await story.admin('routing/save', { space: 'SHOP', version: 0, table: { rules } }));
  await sandbox.travel(ROUTER_MS);

  return {
    ...story,
    pool: String(id),
    async report(count = 1) {
      const fields = { project: { key: 'SHOP' }, issuetype: { name: 'Bug' }, summary: 'Cart is empty' };
      for (let n = 0; n < count; n += 1) await sandbox.jira.create(fields, lead);
      await sandbox.travel(ROUTER_MS);
    },
    read: (who) => story.messages(who).map(readable),
    async answer(who, actionId, values) {
      const message = story.messages(who).findLast((each) => readable(each).includes(`[${actionId}]`));
      if (message === undefined) throw new Error(`${who} has no button ${actionId}`);
      await sandbox.slack.click({
        team: TEAM,
        channel: message.channel,
        ts: message.ts,
        user: PEOPLE[who].slack,
        actionId,
      });
      await sandbox.drain();
      if (values !== undefined) await story.submit(who, values);
      await sandbox.travel(ROUTER_MS);
    },
  };
}
