import { describe, expect, it } from 'vitest';
import { fieldValues } from '../../../src/approvals/core/fields/field-values';
import { demandOf } from '../../../src/assignments/core/choose/match';
import type { FieldSchema } from '../../../src/base/shared/fields';
import { changelog, toHistory } from '../../../src/clients/atlassian/jira/work-items';
import { fingerprintOf, fingerprintWithSameScheme } from '../../../src/site/subjects/content/fingerprint';
import { type Condition, outcomeOf } from '../../../src/site/subjects/core/condition';
import { toWorkItemState } from '../../../src/site/subjects/reading/work-item';
import { workItemHistory } from '../../../src/site/subjects/reading/work-item-history';

const ID = 'customfield_1';
const fact = `field:${ID}`;
const itemWith = (value: unknown, schema?: FieldSchema, field = ID) => ({
  id: '1',
  key: 'SHOP-1',
  fields: { [field]: value },
  names: { [field]: 'Status' },
  schema: { [field]: schema },
});
const stateWith = (...given: Parameters<typeof itemWith>) => toWorkItemState(itemWith(...given), '');

const TEXT = { type: 'string' };
const DEVELOPMENT = { type: 'any', custom: 'plugin:devsummarycf' };
const development = (summary: object, more = {}) =>
  `{build={}, json=${JSON.stringify({ cachedValue: { errors: [], summary, ...more }, isStale: false })}}`;

const EXISTS: Condition = { op: 'exists', fact };
const SMALL: Condition = { op: 'below', fact, value: 1_000 };
const is = (value: string): Condition => ({ op: 'is', fact, values: [value] });

it.each<[string, unknown, FieldSchema | undefined, Condition, boolean | undefined]>([
  ['a language by its code', { languageCode: 'fr', displayName: 'French' }, undefined, is('FR'), true],
  ['another language', { languageCode: 'fr', displayName: 'French' }, undefined, is('German'), false],
  ['a language in a new form', { locale: 'fr' }, { type: 'sd-request-lang' }, EXISTS, undefined],
  ['braces in a text field', '{}', TEXT, EXISTS, true],
  ['development with only zeros', development({ build: { overall: { count: 0 } } }), DEVELOPMENT, EXISTS, false],
  ['development whose tool didn’t answer', development({}, { errors: [{}] }), DEVELOPMENT, EXISTS, undefined],
  ['development in a new form', '{summaryBean=1}', DEVELOPMENT, EXISTS, undefined],
  ['a Parent Link without a parent', { hasEpicLinkFieldDependency: false }, undefined, EXISTS, false],
  ['a Parent Link', { hasEpicLinkFieldDependency: false, data: { key: 'A-1' } }, undefined, is('A-1'), true],
  ['a team with a title', { id: '7', title: 'Search' }, undefined, is('Search'), true],
  ['such a team by its ID', { id: '7', title: 'Search' }, undefined, is('7'), true],
  ['such a team as a number', { id: '7', title: 'Search' }, undefined, SMALL, undefined],
  ['an option with a dot for thousands', { id: '1', value: '50.000' }, undefined, SMALL, undefined],
  ['an object whose only number is its ID', { id: 12, total: 50_000 }, undefined, SMALL, undefined],
  ['a list with an unknown entry', [{ value: 'A' }, { ari: 'B' }], undefined, is('B'), undefined],
  ['the known entry of such a list', [{ value: 'A' }, { ari: 'B' }], undefined, is('A'), true],
  ['a date range', '{"start":"2027-01-01"}', { ...TEXT, custom: 'jira.polaris:interval' }, is('2027'), undefined],
  ['a number as text', ' 999.50 ', TEXT, SMALL, true],
  ['a number with a dot for thousands', '50.000', TEXT, SMALL, undefined],
  ['the same text beside another', '50.000', TEXT, is('50'), false],
  ['a number with three decimals', 50.125, { type: 'number' }, SMALL, true],
  ['comments, which aren’t read', null, undefined, { op: 'exists', fact: 'field:comment' }, undefined],
])('tests %s', (_what, value, schema, condition, expected) => {
  const { facts } = stateWith(value, schema);

  expect(outcomeOf(condition, facts)).toBe(expected);
  expect(outcomeOf({ op: 'not', of: condition }, facts)).toBe(expected === undefined ? undefined : !expected);
});

it.each([
  ['all', 'SHOP', undefined],
  ['all', 'WARE', false],
  ['any', 'SHOP', true],
  ['any', 'WARE', undefined],
] as const)('combines an unknown value by "%s" with a test for the space %s', (op, key, expected) => {
  const of: Condition[] = [EXISTS, { op: 'is', fact: 'project', values: [key] }];

  expect(outcomeOf({ op, of }, stateWith({ x: 1 }).facts)).toBe(expected);
});

it('watches the counts of Development, and its cache only in the former scheme', () => {
  const policy = { parts: [ID], ignoreWhitespace: true };
  const contents = [{ count: 2 }, { count: 2, lastUpdated: 'now' }, { count: 3 }].map(
    (overall) => stateWith(development({ pullrequest: { overall: { ...overall, state: 'OPEN' } } })).content,
  );
  const former = { scheme: 'tree-1', digest: '', parts: {} } as const;

  expect(contents[0]?.parts[ID]).toBe('2 pull requests (open)');
  expect(new Set(contents.map((each) => fingerprintOf(each, policy).digest)).size).toBe(2);
  expect(new Set(contents.map((each) => fingerprintWithSameScheme(former, each, policy).digest)).size).toBe(3);
});

it.each([
  [{ languageCode: 'de', displayName: 'German' }, 'German'],
  [[{ groupId: 'g-1', name: 'billing' }], 'billing'],
])('requires only one skill for %j', (value, skill) => {
  const rule = { prefer: [], skills: [], skillsFrom: fact };

  expect(demandOf(rule, stateWith(value), { priorities: [] }).skills).toEqual([skill]);
});

it.each([
  ['timeoriginalestimate', '14,400'],
  ['timespent', '14400'],
])('keeps the text that an older record has for %s until the value changes', (part, text) => {
  const approval = {
    subject: { kind: 'work-item' },
    steps: [{ asks: { type: 'page-owner' }, when: { op: 'exists', fact: `field:${part}` } }],
    terms: { changes: {}, onApproved: [] },
    fields: { atStart: [{ part, text }] },
  };
  const shown = (seconds: number) => fieldValues(approval, stateWith(seconds, undefined, part))[0]?.text;

  expect([shown(14_400), shown(16_200)]).toEqual([text, '4h 30m']);
});

describe('the value before a change', () => {
  const link = (key: string) => ({ id: '9', outwardIssue: { key } });
  const links = (...keys: string[]) => itemWith(keys.map(link), undefined, 'issuelinks');
  const options = itemWith(null, { type: 'array', items: 'option' });
  const epic = itemWith('A-2', { type: 'any', custom: 'software:gh-epic-link' });

  function pastOf(item: ReturnType<typeof itemWith>, ...entries: Record<string, unknown>[]) {
    const histories = entries.map((entry, n) => ({ id: String(n), created: `2027-01-0${n + 1}`, items: [entry] }));
    const history = toHistory(changelog.parse({ total: 9, histories }));
    return workItemHistory({ ...item, history }, toWorkItemState(item, '').facts);
  }

  it('keeps the other links if the added one is hidden from Baton', () => {
    const past = pastOf(links('A-2'), { field: 'Link', to: 'A-2' }, { field: 'Link', to: 'HR-9' });

    expect(past.map(({ facts }) => facts?.['field:issuelinks'])).toEqual([['A-2'], []]);
  });

  it('is unknown if it was an ambiguous number', () => {
    const [before] = pastOf(itemWith('500', TEXT), { fieldId: ID, fromString: '50.000' });

    expect(outcomeOf(SMALL, before?.facts ?? {})).toBeUndefined();
  });

  it.each([
    ['an option with a comma', options, { fieldId: ID, from: '[1]', fromString: 'Legal, EU' }, ['Legal, EU']],
    ['such an option and another', options, { fieldId: ID, from: '[1, 2]', fromString: 'A, B,C' }, ['A, B', 'C']],
    [
      'a field that is logged by name',
      itemWith('b', TEXT),
      { field: 'Status', fieldtype: 'custom', fromString: 'a' },
      ['a'],
    ],
    ['a second link to one work item', links('A-1', 'A-1'), { field: 'Link', to: 'A-1' }, ['A-1']],
    ['a link to a work item that has moved', links('B-7'), { field: 'Link', to: 'A-1' }, []],
    ['a link to a website', links('A-1'), { field: 'RemoteIssueLink', to: '10042' }, ['A-1']],
    [
      'Epic Link, from the parent’s entry',
      epic,
      { field: 'IssueParentAssociation', from: '1', fromString: 'A-1' },
      ['A-1'],
    ],
    ['bold text', itemWith('x', TEXT, 'description'), { field: 'description', fromString: '*a* b' }, ['*a* b', 'a b']],
  ])('is found for %s', (_what, item, entry, expected) => {
    const [before] = pastOf(item, entry);

    expect(before?.facts?.[`field:${Object.keys(item.fields)[0]}`]).toEqual(expected);
    expect(before?.facts?.status).toBeUndefined();
  });
});
