import { openIntegrations, openMacro, openPortal } from '../approvals/module';
import { openRouteAction } from '../assignments/module';
import { chargeTo, type UsageCause } from '../clients/atlassian/usage';
import type { Engine } from '../features/engine';
import type { Module, Services } from '../features/module';
import { openWebApi } from '../features/web-api/module';
import { byPrefix } from '../messaging/bridge/engine';

/**
 * Atlassian limits an app's REST calls by points per hour, and Health shows what Baton spends them on. Each
 * `openCharged…` function opens entry points of the app, and charges each one's calls to its cause.
 */

/** Wraps a function so that its REST points are attributed to a cause. */
const withUsageCause =
  <Input extends readonly unknown[], Output>(cause: UsageCause, run: (...input: Input) => Promise<Output>) =>
  (...input: Input): Promise<Output> =>
    chargeTo(cause, () => run(...input));

export const usageCauseOf = (module: Module | undefined): UsageCause => module?.usageCause ?? 'background';

export const usageCauseOfRecord = (modules: readonly Module[], record: string): UsageCause =>
  usageCauseOf(modules.find(({ records = [] }) => byPrefix(records, record) !== undefined));

export const openChargedWebApi = async (services: Services, engines: readonly Engine[]) =>
  withUsageCause('background', await openWebApi(services, engines));

export async function openChargedMacro(services: Services) {
  const { readForVisitor, readForExport } = await openMacro(services);
  return {
    readForVisitor: withUsageCause('panels', readForVisitor),
    readForExport: withUsageCause('panels', readForExport),
  };
}

export async function openChargedIntegrations(services: Services) {
  const { externalPage, gate, automation, ...others } = await openIntegrations(services);
  return {
    ...others,
    externalPage: withUsageCause('approvals', externalPage),
    gate: withUsageCause('approvals', gate),
    automation: {
      start: withUsageCause('approvals', automation.start),
      cancel: withUsageCause('approvals', automation.cancel),
      read: withUsageCause('approvals', automation.read),
      route: withUsageCause('routing', async (payload: unknown, accountId: string | undefined) =>
        (await openRouteAction(services))(payload, accountId),
      ),
    },
  };
}

export const openChargedPortal: typeof openPortal = async (...args) => {
  const { status, reply } = await openPortal(...args);
  return { status: withUsageCause('panels', status), reply: withUsageCause('approvals', reply) };
};
