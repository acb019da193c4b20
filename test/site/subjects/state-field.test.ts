import { expect, it } from 'vitest';
import { isStateFieldEvent } from '../../../src/site/subjects/events/state-field-events';
import { findStateFieldId } from '../../../src/site/subjects/fields/state-field-id';
import { readContract } from '../../support/contracts';
import { fakeClock } from '../../support/fake-ports';
import { jiraAnswering } from '../../support/jira-twin';
import { createMemoryStore } from '../../support/memory-store';

const typeIn = (environment: string, key = 'approval-state-field') =>
  `ari:cloud:ecosystem::extension/app/${environment}/static/${key}`;
const field = (id: string, name: string, custom: string) => ({ id, name, schema: { type: 'string', custom } });
const NAMESAKES = [
  field('customfield_1', 'Baton approval', 'com.atlassian.jira.plugin.system.customfieldtypes:textfield'),
  field('customfield_2', 'Baton approval', typeIn('development')),
];

function given(fields = [...NAMESAKES, field('customfield_3', 'Freigabe', typeIn('production'))]) {
  const clock = fakeClock();
  const { jira, requests } = jiraAnswering({ status: 200, body: fields });
  const moduleId = async (key: string) => typeIn('production', key);
  return { clock, store: createMemoryStore({ clock }), jira, moduleId, requests };
}

it('finds the field of this installation whatever its name, and asks Jira once', async () => {
  const deps = given();

  expect([await findStateFieldId(deps, false), await findStateFieldId(deps, false)]).toEqual(
    Array(2).fill('customfield_3'),
  );
  expect(deps.requests).toHaveLength(1);
});

it('takes no namesake for the field, and asks again after a minute', async () => {
  const deps = given(NAMESAKES);
  await findStateFieldId(deps, false);
  await findStateFieldId(deps, false);
  deps.clock.advance(60_000);

  expect([await findStateFieldId(deps, false), deps.requests.length]).toEqual([undefined, 2]);
});

it('keeps a known ID when Jira stops listing the field', async () => {
  const deps = given();
  await findStateFieldId(deps, false);
  deps.clock.advance(3_600_000);

  expect(await findStateFieldId({ ...deps, jira: given(NAMESAKES).jira }, true)).toBe('customfield_3');
});

const edited = (...ids: readonly string[]) => ({ changelog: { items: ids.map((fieldId) => ({ fieldId })) } });

it.each([
  [true, 'without a changelog', {}],
  [true, 'with an empty changelog', edited()],
  [true, 'of the field', edited('customfield_3')],
  [false, 'of another field', edited('customfield_1')],
  [false, 'of the field and another', edited('customfield_3', 'labels')],
  [false, 'with an entry that names no field', { changelog: { items: [{ field: 'Link' }] } }],
  [false, 'that someone else made', { selfGenerated: false }],
  [false, 'that creates a work item', { eventType: 'avi:jira:created:issue' }],
])('returns %s for an edit %s', async (expected, _, more) => {
  const deps = given();
  await findStateFieldId(deps, false);

  expect(await isStateFieldEvent(deps, { eventType: 'avi:jira:updated:issue', selfGenerated: true, ...more })).toBe(
    expected,
  );
});

const contract = readContract('atlassian/jira-v3-app-fields.trimmed.openapi.json');

it.skipIf(contract === undefined)('writes the field as Jira’s API description says, without a changelog', async () => {
  const { jira, requests } = jiraAnswering({ status: 204, body: undefined });

  await jira.setAppField('10010', '{fieldIdOrKey}', 'new value');

  const [{ method, path, query, body }] = requests;
  const { parameters, requestBody } = contract.paths[`/${path.join('/')}`][method.toLowerCase()];
  expect(body).toEqual(requestBody.content['application/json'].example);
  expect(query).toEqual([['generateChangelog', 'false']]);
  expect(parameters).toContainEqual(expect.objectContaining({ name: 'generateChangelog', in: 'query' }));
});
