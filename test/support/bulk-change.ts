import type { Sandbox } from '../../sandbox/sandbox';
import { INLINE_PER_MINUTE } from '../../src/approvals/events/event-backlog';
import { hourOf, MINUTE_MS } from '../../src/base/shared/durations';
import { PEOPLE, type PersonName, type Story, step } from './story';

/** Saves the definition Legal, which starts on the label `legal`. */
export const defineLegal = (story: Story, approvers: PersonName[] = ['ben']): Promise<string> =>
  story.define('Legal', [step(approvers)], { startWhen: { op: 'is', fact: 'label', values: ['legal'] } });

/** Stores that other edits have filled this minute, so that all but the next `room` events wait in the backlog. */
export async function crowdMinute({ sandbox: { kvs, world, clock } }: Story, room: number): Promise<void> {
  const value = { minute: Math.floor(clock.now() / MINUTE_MS), count: INLINE_PER_MINUTE - room };
  await kvs.handle(world.site.installationId, '/api/v1/set', { key: 'events:pace', value });
}

/** Creates ten work items a second in SHOP, and returns their IDs. */
export async function importItems({ sandbox }: Story, count: number, more: object = {}): Promise<string[]> {
  const ids: string[] = [];
  for (let n = 0; n < count; n += 1) {
    const fields = { project: { key: 'SHOP' }, issuetype: { name: 'Task' }, summary: `Contract ${n + 1}`, ...more };
    ids.push((await sandbox.jira.create(fields, PEOPLE.ada.accountId)).id);
    await sandbox.travel(100);
  }
  return ids;
}

/**
 * Returns a function that reports the REST points of each hour from now on, apart from those of pages. Call it often,
 * because the sandbox keeps only its latest invocations.
 */
export function watchHours(sandbox: Sandbox): () => readonly number[] {
  const counted = new Set(sandbox.invocations());
  const hours = new Map<number, number>();
  return () => {
    for (const each of sandbox.invocations().filter((one) => !counted.has(one) && !/resolver/.test(one.function))) {
      counted.add(each);
      hours.set(hourOf(each.startedAt), (hours.get(hourOf(each.startedAt)) ?? 0) + each.restPoints);
    }
    return [...hours.values()];
  };
}
