import { expect, it } from 'vitest';
import { LEASE_MS } from '../../../src/base/runtime/lease';
import { NoTurnError } from '../../../src/site/people/lookup-turns';
import { ADA, BEN, crowd } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { givenDirectory } from './given-directory';

it('holds up only bulk lookups of uncached people when a turn’s holder dies, until the turn expires', async () => {
  const { directory, people, store, clock } = givenDirectory();
  await store.createEntity('lease', 'people-lookups', { version: 1, data: { v: 1, until: START + LEASE_MS } });
  const bulk = directory();
  await bulk.takeTurns();

  expect((await people(BEN)).size).toBe(1);
  expect((await bulk.find([BEN])).size).toBe(1);
  await expect(bulk.find([ADA])).rejects.toThrow(NoTurnError);
  clock.advance(LEASE_MS);
  expect((await bulk.find([ADA])).size).toBe(1);
});

it('starts no lookup that could outlast the turn', async () => {
  const given = givenDirectory({ meanwhile: (): void => void given.clock.advance(1_000) });
  const bulk = given.directory();
  await bulk.takeTurns();

  expect((await bulk.find(crowd(50))).size).toBe(20);
});
