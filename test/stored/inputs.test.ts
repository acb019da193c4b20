import { expect, it } from 'vitest';
import { z } from 'zod';
import * as mini from 'zod/mini';
import { readJsonLines } from './fixtures';
import { faultsIn, loadSchemas, ROUTE_SCHEMAS } from './inputs';

/**
 * `inputs.jsonl` has payloads that earlier versions accepted: for each object its required members alone, and then each
 * optional member and each variant. A text like `<200 characters>` stands for the longest that was accepted. It covers the
 * web API, and the calls whose schemas also read exported files. In those calls, only what a file holds has to stay.
 */
const released = readJsonLines('inputs.jsonl', z.tuple([z.string(), z.unknown()]));
const schemas = await loadSchemas();

const writtenOut = (payload: unknown): unknown =>
  JSON.parse(JSON.stringify(payload).replace(/<(\d+) characters>/g, (_, count) => 'x'.repeat(Number(count))));

it('accepts every input that a released version accepted', () => {
  const faults = released.flatMap(([name, payload]) => {
    const declared = schemas.filter(([each]) => each === name);
    if (declared.length === 0) return `${name} is missing`;
    return declared.flatMap(([, schema]) => faultsIn(schema, writtenOut(payload)).map((fault) => `${name}: ${fault}`));
  });

  expect([...new Set(faults)]).toEqual([]);
});

it('has a pinned input for every route', () => {
  const pinned = new Set(released.map(([name]) => name));

  expect(ROUTE_SCHEMAS.map(([name]) => name).filter((name) => !pinned.has(name))).toEqual([]);
});

it.each([
  ['a new optional member', { extra: mini.optional(mini.string()) }, 0],
  ['a new required member', { extra: mini.string() }, 1],
  ['a removed value', { kind: mini.enum(['a']) }, 1],
  ['a lower limit', { note: mini.string().check(mini.maxLength(199)) }, 1],
])('detects whether %s refuses a released input', (_, change, count) => {
  const schema = mini.object({ kind: mini.enum(['a', 'b']), note: mini.string(), ...change });

  expect(faultsIn(schema, writtenOut({ kind: 'b', note: '<200 characters>' }))).toHaveLength(count);
});
