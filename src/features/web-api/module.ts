import { gather, type Module, type Services } from '../module';
import type { EngineWithApi } from './engine';
import type { WebApi } from './web-api';

export const scopesOf = <Engine extends EngineWithApi>(
  engines: readonly Engine[],
): readonly Engine['webApi']['scopes'][number][] => engines.flatMap((engine) => engine.webApi.scopes);

const openTokens = async (services: Services) => (await import('./tokens')).createApiTokens(services);

/** The web API with the routes of all engines. */
export async function openWebApi(services: Services, engines: readonly EngineWithApi[]): Promise<WebApi> {
  const { createWebApi } = await import('./web-api');
  return createWebApi(services, {
    tokens: await openTokens(services),
    routes: await gather(engines, (engine) => engine.webApi.routes(services)),
  });
}

/** Lets admins manage the tokens of the web API. */
export const webApi = <Engine extends EngineWithApi>(engines: readonly Engine[]) =>
  ({
    callPrefixes: ['api/'],
    async calls(services) {
      const { createTokenCalls } = await import('./calls');
      return [createTokenCalls(services, await openTokens(services), scopesOf(engines))];
    },
    jobs: [
      {
        name: 'token-expiry',
        when: 'daily',
        run: async (services) => (await import('./expiry')).warnOfExpiringTokens(services, await openTokens(services)),
      },
    ],
    grants: async (services) => (await import('./grants')).loadTokenGrants(services, await openTokens(services)),
    secrets: async (services) => [await openTokens(services)],
  }) satisfies Module;
