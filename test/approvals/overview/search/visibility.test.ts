import { describe, expect, it } from 'vitest';
import { createVisibility } from '../../../../src/approvals/overview/search/visibility';
import type { ProductApi, ProductRequest } from '../../../../src/base/ports';
import { createConfluence } from '../../../../src/clients/atlassian/confluence/confluence';
import { createJira } from '../../../../src/clients/atlassian/jira/jira';
import { ADA, workItem } from '../../../support/builders';
import { fakeClock } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';

/** Atlassian doesn't document what a count does with the ID of a hidden work item. */
type Manner = 'ignores' | 'names' | 'refuses';

const items = (count: number) => Array.from({ length: count }, (_, n) => workItem({ id: `${10_000 + n}` }));
const HIDDEN = ['10003', '10040'];

function given(manner: Manner) {
  const requests: string[] = [];

  async function asUser({ path, body }: ProductRequest) {
    requests.push(path.at(-1) ?? '');
    const ids: string[] = JSON.stringify(body).match(/\d{5}/g) ?? [];
    const shown = ids.filter((id) => !HIDDEN.includes(id));
    const issues = shown.map((id) => ({ id, key: `SHOP-${id}`, fields: {} }));
    if (path.at(-1) === 'bulkfetch') return { status: 200, body: { issues } };
    if (path.at(-1) === 'parse') return { status: 200, body: { queries: [{}] } };
    if (manner === 'ignores' || shown.length === ids.length) return { status: 200, body: { count: shown.length } };
    const named = ids.filter((id) => HIDDEN.includes(id)).map((id) => `Der Vorgang „${id}“ existiert nicht.`);
    return { status: 400, body: { errorMessages: manner === 'names' ? named : ['Ungültige Abfrage.'] } };
  }

  const api: ProductApi = { asUser, asApp: () => Promise.reject(new Error('a call as the app')) };
  const clock = fakeClock();
  const deps = { clock, store: createMemoryStore({ clock }), jira: createJira(api), confluence: createConfluence(api) };
  const { countShown, findVisibleRefs } = createVisibility(deps, { accountId: ADA, place: { kind: 'nowhere' } });
  return { requests, countShown, findVisibleRefs };
}

describe.each<[Manner, number]>([
  ['ignores', 13],
  ['names', 2],
  ['refuses', 2],
])('if Jira %s hidden work items in a count', (manner, mostRequests) => {
  it('counts each group, including every occurrence of a subject', async () => {
    const tallies = await given(manner).countShown([[...items(50), ...items(5)], items(3), []]);

    expect(tallies).toEqual([52, 3, 0].map((count) => ({ count, isComplete: true })));
  });

  it('finds the hidden work items in only a few requests', async () => {
    const { findVisibleRefs, requests } = given(manner);

    const { shown, isComplete } = await findVisibleRefs(items(64));

    expect(items(64).flatMap(({ id }) => (shown.has(`work-item:${id}`) ? [] : [id]))).toEqual(HIDDEN);
    expect(isComplete).toBe(true);
    expect(requests.length).toBeLessThanOrEqual(mostRequests);
  });
});

it('reads at most 100 work items if Jira refuses to count them, and says that more may be missing', async () => {
  expect(await given('refuses').countShown([items(150)])).toEqual([{ count: 98, isComplete: false }]);
});
