import type { Administrator } from '../base/shared/administrator';
import { asRecord } from '../base/shared/parse';
import { chargeTo } from '../clients/atlassian/usage';
import { type Handler, toResolvers } from '../features/call';
import type { Services } from '../features/module';
import { causeOf } from './usage';

/** Groups the calls of all modules by the resolver that serves them. */
export async function createResolvers(services: Services) {
  async function isAdmin({ accountId }: Administrator): Promise<boolean> {
    if (await services.jira.isAdmin()) return true;
    await services.checkOwners(accountId);
    return false;
  }

  const declared = await Promise.all(
    services.modules.map(async (module) => ({ module, groups: (await module.calls?.(services)) ?? [] })),
  );

  /** Only an action, such as a decision, has a request ID. All other calls load a view. */
  function causeOfCall(name: string, payload: unknown) {
    if (asRecord(payload).requestId === undefined) return 'panels';
    return causeOf(declared.find(({ groups }) => groups.some((group) => name in group))?.module);
  }

  const charging = <Caller>(handlers: Readonly<Record<string, Handler<Caller>>>): Record<string, Handler<Caller>> =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handler]): [string, Handler<Caller>] => [
        name,
        async (caller, payload) => {
          const answer = await chargeTo(causeOfCall(name, payload), () => handler(caller, payload));
          return services.withAppNames(answer);
        },
      ]),
    );

  const { user, admin } = toResolvers(
    declared.flatMap(({ groups }) => groups),
    isAdmin,
  );
  return { user: charging(user), admin: charging(admin) };
}
