import { step } from '../../../support/story';
import { DEPARTMENT, type WideSite } from '../site';
import { GROUPS, JIRA_SPACES, staffFrom, times, WIKI_SPACES } from '../world';

/** Definitions at the limits of the manual. */

export const asking = (people: readonly string[], more: Readonly<Record<string, unknown>> = {}) =>
  step([], { asks: { type: 'user', people }, ...more });

export const askingGroups = (first: number, count: number, more: Readonly<Record<string, unknown>> = {}) => {
  const groups = GROUPS.slice(first, first + count).map(({ id, name }) => ({ id, name }));
  return step([], { asks: { type: 'group', groups }, ...more });
};

export const keysOf = (spaces: readonly { readonly key: string }[]): readonly string[] => spaces.map(({ key }) => key);

export const WIDEST_SCOPE = {
  type: 'chosen',
  projects: keysOf(JIRA_SPACES.slice(0, 100)),
  spaces: keysOf(WIKI_SPACES),
};

export const departmentIs = (...values: readonly string[]) => ({ op: 'is', fact: DEPARTMENT, values });

/** Has 50 comparisons, nearly all of 50 values. */
const LARGEST_CONDITION = {
  op: 'any',
  of: [
    { op: 'is', fact: 'project', values: keysOf(JIRA_SPACES.slice(0, 50)) },
    { op: 'is', fact: 'project', values: keysOf(JIRA_SPACES.slice(250)) },
    { op: 'is', fact: 'space', values: keysOf(WIKI_SPACES.slice(0, 50)) },
    { op: 'is', fact: 'priority', values: ['Highest', 'High'] },
    ...times(46, (nth) => departmentIs('Engineering', ...times(49, (value) => `Unit ${nth}.${value}`))),
  ],
};

/** Fifty steps that name 100 people in all. */
export const fiftySteps = (more: Readonly<Record<string, unknown>> = {}): readonly object[] =>
  times(50, (nth) => asking(staffFrom(nth * 2, 2), { name: `Step ${nth + 1}`, ...more }));

export const LARGEST_DEFINITION = {
  name: 'Largest',
  scope: WIDEST_SCOPE,
  steps: fiftySteps().map((each, nth) => (nth === 49 ? { ...each, when: LARGEST_CONDITION } : each)),
};

/** Saves definitions that each name a Jira space of their own, and test a value of their own. */
export async function defineMany(site: WideSite, count: number, valueFor: (nth: number) => string): Promise<void> {
  for (const [nth, { key }] of JIRA_SPACES.slice(100, 100 + count).entries()) {
    const steps = [asking(staffFrom(nth, 1)), asking(staffFrom(nth + 1, 1), { when: departmentIs(valueFor(nth)) })];
    await site.defineByImport(`Order ${100 + nth}`, steps, { scope: { type: 'chosen', projects: [key] } });
    site.sandbox.clock.advance(2_000);
  }
}
