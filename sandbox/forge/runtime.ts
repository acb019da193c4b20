import type { Manifest } from './manifest';
import { APP_VERSION, contextAri, digest, ENVIRONMENT_TYPE, installationOf, type Site } from './site';

export type RuntimeCall = {
  invocationId: string;
  functionKey: string;
  moduleType: string;
  moduleKey: string;
  accountId?: string;
  remainingMs(): number;
};

/** The runtime that the @forge packages see as they load, outside any invocation. It must not have `kvs`. */
export const LOAD_TIME_RUNTIME = Object.freeze({});

/** `__forge_runtime__` during an invocation, with every field that the packages read. */
export function toRuntime(site: Site, manifest: Manifest, call: RuntimeCall): object {
  const trace = digest(`trace ${call.invocationId}`);
  return {
    proxy: { token: 'sandbox', url: 'https://proxy.sandbox.example' },
    contextAri: contextAri(site),
    container: { region: 'sandbox', runtime: 'nodejs24.x', handler: call.functionKey },
    appContext: {
      appId: site.appId,
      appVersion: APP_VERSION,
      environmentId: site.environmentId,
      environmentType: ENVIRONMENT_TYPE,
      invocationId: call.invocationId,
      installationId: site.installationId,
      functionKey: call.functionKey,
      moduleType: call.moduleType,
      moduleKey: call.moduleKey,
      installation: installationOf(site),
      license: manifest.hasLicensing ? { active: site.license !== 'inactive' } : undefined,
      permissions: { scopes: [...manifest.scopes], external: manifest.external },
    },
    aaid: call.accountId,
    // Arrow functions, because the packages call them unbound.
    lambdaContext: { awsRequestId: call.invocationId, getRemainingTimeInMillis: () => call.remainingMs() },
    tracing: { traceId: trace.slice(0, 32), spanId: trace.slice(32, 48) },
    realtime: {},
    metrics: SILENT_METRICS,
    externalAuth: [],
    featureFlags: () => false,
  };
}

const noop = () => {};

/** The packages' own metrics are ignored; the sandbox has its own meter. */
const SILENT_METRICS = {
  counter: () => ({ incr: noop, incrBy: noop, decr: noop, decrBy: noop }),
  timing: () => ({ measure: () => ({ stop: noop }) }),
  gauge: () => ({ set: noop }),
};
