import { type Functions, messageOf } from './functions';
import type { Manifest, UiModule } from './manifest';
import { ENVIRONMENT_TYPE, moduleIdOf, type Site } from './site';

/** `unlicensed` is a guest, or an account without Jira in the portal. */
export type AccountType = 'licensed' | 'customer' | 'unlicensed' | 'anonymous';

export type ResolverCall = {
  module: string;
  functionKey: string;
  payload?: unknown;
  accountId: string;
  /** Pass `siteUrl: null` to omit that field from the context, since Forge doesn't document it. */
  context?: { extension?: Record<string, unknown>; siteUrl?: null; accountType?: AccountType };
};

type Deps = { manifest: Manifest; site: Site; functions: Functions };

const LIMIT_MS = 25_000;
const MAX_REQUEST_BYTES = 500 * 1024;
const MAX_RESPONSE_BYTES = 5 * 1024 * 1024;

/** The bridge's `invoke`: calls a UI module's resolver as its viewer. */
export function createResolvers({ manifest, site, functions }: Deps) {
  function findModule(key: string): UiModule {
    const found = manifest.ui.find((each) => each.key === key);
    if (found === undefined) throw new Error(`manifest.yml has no surface ${key}`);
    return found;
  }

  /** The platform builds the context; the frame supplies none of it. */
  function contextOf(module: UiModule, { accountId, context }: Pick<ResolverCall, 'accountId' | 'context'>) {
    return {
      accountId,
      accountType: context?.accountType ?? 'licensed',
      cloudId: site.cloudId,
      ...(context?.siteUrl !== null && { siteUrl: site.url }),
      localId: moduleIdOf(site, module.module ?? module.key),
      moduleKey: module.module ?? module.key,
      locale: 'en-US',
      timezone: 'UTC',
      environmentId: site.environmentId,
      environmentType: ENVIRONMENT_TYPE,
      extension: { type: module.type, ...context?.extension },
    };
  }

  async function invoke(call: ResolverCall): Promise<unknown> {
    const module = findModule(call.module);
    if (module.resolver === undefined) throw new Error(`surface ${call.module} has no resolver`);
    const { functionKey, payload } = call;
    if (sizeOf(payload) > MAX_REQUEST_BYTES) throw new Error('The payload is over 500 KB.');

    const result = await functions.run({
      module: { type: module.type, key: module.module ?? module.key },
      function: module.resolver.function,
      about: functionKey,
      body: { call: { functionKey, payload }, context: contextOf(module, call) },
      limitMs: LIMIT_MS,
      accountId: call.accountId,
      // Forge allows it for some visitors of the portal, but doesn't say which kind an employee is.
      refusesAsUser: module.place === 'portal',
    });
    switch (result.outcome) {
      case 'returned':
        if (sizeOf(result.value) > MAX_RESPONSE_BYTES) throw new Error('The answer is over 5 MB.');
        return result.value;
      case 'threw':
        throw new Error(`There was an error invoking the function - ${messageOf(result.error)}`);
      case 'timed-out':
      case 'died':
        throw new Error(`There was an error invoking the function - it ${result.outcome}`);
    }
  }

  return { invoke, findModule, contextOf };
}

const sizeOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value) ?? '');
