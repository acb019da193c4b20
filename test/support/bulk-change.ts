import type { Sandbox } from '../../sandbox/sandbox';
import { hourOf } from '../../src/base/shared/durations';
import { PEOPLE, type PersonName, type Story, step } from './story';

/** Saves the definition Legal, which starts on the label `legal`. */
export const defineLegal = (story: Story, approvers: PersonName[] = ['ben']): Promise<string> =>
  story.define('Legal', [step(approvers)], { startWhen: { op: 'is', fact: 'label', values: ['legal'] } });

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
