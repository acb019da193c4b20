import { expect, it } from 'vitest';
import { MORE_FIELDS as F, withMoreFields } from '../../../sandbox/world/fields';
import { worldBody } from '../../../sandbox/world/world-body';
import { ADA, APP_ID, openJira, world } from '../../support/atlassian-twins';

function open() {
  const { jira, ask } = openJira();
  jira.seed(worldBody.parse(withMoreFields(world)));
  const get = async (path: string) => JSON.parse(await (await ask(`GET /rest/api/3/${path}`)).text());
  return { jira, get, set: (id: string, value: unknown) => jira.edit('10001', { fields: { [id]: value } }, ADA) };
}

const [A, B] = [
  { id: '1', value: 'A' },
  { id: '2', value: 'B' },
];

it.each<[string, unknown, unknown[][]]>([
  [F.start.id, '2027-03-05', [[F.start.id, '2027-03-05', '5/Mar/27']]],
  [F.markets.id, [A, B], [[F.markets.id, '[1, 2]', 'A,B']]],
  [F.office.id, { ...A, child: B }, [[F.office.id, null, 'Parent values: A(1)Level 1 values: B(2)']]],
  [F.development.id, '{}', []],
  ['parent', { key: 'SHOP-2' }, [[undefined, '10002', 'SHOP-2']]],
])('returns and logs the value of %s', async (id, value, logged) => {
  const { get, set } = open();
  await set(id, value);
  const { fields, schema, changelog } = await get('issue/10001?expand=schema,changelog');
  const items: Record<string, unknown>[] = changelog.histories[0]?.items ?? [];
  expect([fields[id], schema[id]]).toMatchObject([value, { type: expect.any(String) }]);
  expect(items.map((item) => [item.fieldId, item.to, item.toString])).toEqual(logged);
});

it('keeps a scoped field to its space', async () => {
  const { jira, get, set } = open();
  const { id } = F.teamAmount;
  await expect(set(id, 5)).rejects.toThrow('cannot be set');
  jira.move('10001', 'TRIP', ADA);
  await set(id, 5);
  jira.move('10001', 'SHOP', ADA);
  expect((await get('issue/10001')).fields).not.toHaveProperty(id);
  jira.move('10001', 'TRIP', ADA);
  expect((await get('issue/10001')).fields[id]).toBeNull();

  expect(await get('field')).toContainEqual(expect.objectContaining(F.teamAmount));
  jira.hideProject('TRIP', [APP_ID]);
  expect(await get('field')).not.toContainEqual(expect.objectContaining({ id }));
});
