import { expect, it } from 'vitest';
import { firstFaultPath } from '../../static/app/src/sentence/first-fault';
import type { ScopeForm } from '../../static/app/src/settings/definitions/form';
import { isOffered, onlyProductIn } from '../../static/app/src/settings/definitions/offered';

it.each([
  ['steps[0].name', 'startWhen.of[0].values'],
  ['steps[10].asks', 'steps[2].when'],
  ['steps[1].when', 'steps[1].asks.people'],
  ['steps[1].other', 'steps[1].when'],
])('leads past %s to %s, which stands above it', (later, earlier) => {
  const faults = [later, earlier].map((field) => ({ field, problem: 'is wrong' }));

  expect(firstFaultPath(faults, ['name', 'startWhen', 'steps', 'asks', 'when'])).toBe(earlier);
});

const FOR_PAGES = ['last-editor', 'title', 'body', 'ignoreMinorEdits', 'space'];
const FOR_WORK_ITEMS = ['assignee', 'transition', 'summary', 'project'];
const ALL = [...FOR_PAGES, ...FOR_WORK_ITEMS];

it.each<[ScopeForm, string[]]>([
  [{ type: 'chosen', projects: ['SHOP'], spaces: [] }, FOR_WORK_ITEMS],
  [{ type: 'chosen', projects: [], spaces: ['POL'] }, FOR_PAGES],
  [{ type: 'chosen', projects: ['SHOP'], spaces: ['POL'] }, ALL],
  [{ type: 'chosen', projects: [], spaces: [] }, ALL],
  [{ type: 'global' }, ALL],
])('offers only what applies in the scope %j', (scope, offered) => {
  const source = { api: 'definitions', allowsExternal: true, onlyIn: onlyProductIn(scope) } as const;

  expect(ALL.filter((each) => isOffered(each, source))).toEqual(offered);
});
