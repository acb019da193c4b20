import { gather, type Module, type Services } from '../module';
import type { EngineWithApi } from './engine';
import type { WebApi } from './web-api';

export const scopesOf = <Engine extends EngineWithApi>(
  engines: readonly Engine[],
): readonly Engine['webApi']['scopes'][number][] => engines.flatMap((engine) => engine.webApi.scopes);

async function openTokens(services: Services, engines: readonly EngineWithApi[]) {
  const { createApiTokens } = await import('./tokens');
  const unnamedScopes = engines.flatMap((engine) => engine.webApi.unversioned?.scopes ?? []);
  return createApiTokens(services, unnamedScopes);
}

/** The web API with the routes of all engines. */
export async function openWebApi(services: Services, engines: readonly EngineWithApi[]): Promise<WebApi> {
  const { createWebApi } = await import('./web-api');
  const unversioned = engines.map((engine) => engine.webApi.unversioned).find((each) => each !== null);
  if (unversioned === undefined) throw new TypeError('no engine answers at the address of the web API');
  return createWebApi(services, {
    tokens: await openTokens(services, engines),
    routes: await gather(engines, (engine) => engine.webApi.routes(services)),
    unversioned: await unversioned.handler(services),
  });
}

/** Lets admins manage the tokens of the web API. */
export const webApi = <Engine extends EngineWithApi>(engines: readonly Engine[]) =>
  ({
    callPrefixes: ['api/'],
    async calls(services) {
      const { createTokenCalls } = await import('./calls');
      return [createTokenCalls(services, await openTokens(services, engines), scopesOf(engines))];
    },
    jobs: [
      {
        name: 'token-expiry',
        when: 'daily',
        run: async (services) =>
          (await import('./expiry')).warnOfExpiringTokens(services, await openTokens(services, engines)),
      },
    ],
    grants: async (services) =>
      (await import('./grants')).loadTokenGrants(services, await openTokens(services, engines)),
    secrets: async (services) => [await openTokens(services, engines)],
  }) satisfies Module;
