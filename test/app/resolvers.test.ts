import { expect, it } from 'vitest';
import { createResolvers } from '../../src/app/resolvers';
import { toResolvers } from '../../src/features/call';
import { gather, type Services } from '../../src/features/module';
import { givenApp } from '../support/given-app';

it('finds every declared call, and has no name twice on one resolver', async () => {
  const services = givenApp().app.services;
  const declared = toResolvers(await gather(services.modules, (each) => each.calls?.(services)), async () => true);

  for (const resolver of ['user', 'admin'] as const) {
    for (const name of Object.keys(declared[resolver]))
      expect(await createResolvers(services)[resolver](name), name).toBeDefined();
  }
}, 30_000);

it.each([
  ['panel/watch', [['inbox/', 'panel/']]],
  ['approvals/sign-offs', [['approvals/sign-offs']]],
  ['site/pause', [['site/pause']]],
  ['constructor', []],
])('loads no module for %s but its owner', async (name, expected) => {
  const services = givenApp().app.services;
  const loaded: unknown[] = [];
  const modules = services.modules.map((each) => ({
    ...each,
    async calls(given: Services) {
      loaded.push(each.callPrefixes);
      return (await each.calls?.(given)) ?? [];
    },
  }));

  await createResolvers({ ...services, modules }).user(name);

  expect(loaded).toEqual(expected);
});
