import { beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { readJsonLines } from './fixtures';
import { breakingChanges, ROOT, readShapes, type Shapes } from './shapes';

/**
 * `answers.jsonl` has what `readShapes` returned for earlier versions. Pin a new route, action, or member with new lines.
 * Changing a line breaks programs that follow the manual.
 */
const released: Shapes = {};
for (const [name, members] of readJsonLines('answers.jsonl', z.tuple([z.string(), z.record(z.string(), z.string())]))) {
  released[name] = { ...released[name], ...members };
}

let present: Shapes;
beforeAll(() => {
  present = readShapes();
}, 120_000);

it('keeps the members and types of every released response', () => {
  expect(breakingChanges(released, present)).toEqual([]);
});

it('has a pinned response shape for every action and route', () => {
  expect(Object.entries(present[ROOT] ?? {}).filter(([name]) => released[ROOT]?.[name] === undefined)).toEqual([]);
});

it.each([
  ['a new member', { extra: 'string' }, 0],
  ['a new value', { kind: "'a'|'b'|'c'" }, 0],
  ['a member that is no longer optional', { note: 'string' }, 0],
  ['a renamed value', { kind: "'a'|'c'" }, 1],
  ['a removed optional member', { note: undefined }, 1],
  ['a member that became optional', { at: 'number|undefined' }, 1],
  ['a changed type', { at: 'string' }, 1],
])('detects whether %s breaks callers', (_, change, count) => {
  const row = { kind: "'a'|'b'", at: 'number', note: 'string|undefined' };
  const answering = (members: object): Shapes => ({ [ROOT]: { call: '@row' }, '@row': { ...members } });

  expect(breakingChanges(answering(row), answering({ ...row, ...change }))).toHaveLength(count);
});
