import { expect } from 'vitest';
import { accepted, PEOPLE } from '../../../support/story';
import { DEPARTMENT, type WideSite } from '../site';
import { STAFF, times } from '../world';

/** The largest inputs that the manual allows, and what the trials share. */

export const BEN = PEOPLE.ben.accountId;
export const DAY_MS = 86_400_000;
export const INCOMPLETE = expect.stringContaining('couldn’t finish its checks');

/** Keeps calls that take no time within the rate limits of Jira and the store. */
export const PAUSE_MS = 10_000;

export const poolOf = (name: string, members: readonly string[]) => ({
  name,
  lead: BEN,
  people: members.map((id) => ({ id })),
});

export const ruleFor = (pool: string) => ({ name: 'All else', pool, strategy: 'round-robin', acceptMinutes: 24 * 60 });

/** The pools take turns, as first choice and as fallback. The rules test labels, priorities, and an option field. */
export const twoHundredRules = (pools: readonly string[]) => [
  ...times(199, (nth) => ({
    ...ruleFor(pools[nth % pools.length]),
    name: `Rule ${nth + 1}`,
    fallbackPool: pools[(nth + 1) % pools.length],
    when: conditionOf(nth),
  })),
  ruleFor(pools[0]),
];

function conditionOf(nth: number) {
  if (nth === 197) return { op: 'is', fact: 'priority', values: ['Highest'] };
  if (nth === 198) return { op: 'is', fact: DEPARTMENT, values: ['Engineering'] };
  return { op: 'is', fact: 'label', values: [`topic-${nth}`] };
}

export async function saveRules({ admin, sandbox }: WideSite, space: string, table: object) {
  sandbox.clock.advance(PAUSE_MS);
  const { version } = accepted(await admin('routing/get', { space })).space;
  return accepted(await admin('routing/save', { space, version, table }));
}

/** Each has one of the labels that `twoHundredRules` tests. */
export async function createWork({ sandbox }: WideSite, space: string, count: number, labelCount = 60): Promise<void> {
  for (let nth = 0; nth < count; nth += 1) {
    sandbox.clock.advance(100);
    const fields = { summary: `Backlog ${nth + 1}`, labels: [`topic-${nth % labelCount}`] };
    await sandbox.jira.create({ project: { key: space }, issuetype: { name: 'Bug' }, ...fields }, STAFF[0]);
  }
  await sandbox.drain();
}
