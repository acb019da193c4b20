import { expect, it } from 'vitest';
import { setSearch } from '../../../src/assignments/core/transition';
import { assignment } from './given-assignment';

it('marks a search as a fallback only until its pool is dropped', () => {
  const next = assignment({ search: { cause: 'created', since: 0, phase: { type: 'due' } } });
  const inFallbackPool = setSearch({ next }, { pool: 'second-line', isFallback: true });

  expect(setSearch(inFallbackPool, { newRounds: 1 }).next.search?.isFallback).toBe(true);
  expect(setSearch(inFallbackPool, { pool: undefined }).next.search?.isFallback).toBeUndefined();
});
