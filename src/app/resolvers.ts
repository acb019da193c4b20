import { asRecord } from '../base/shared/parse';
import { chargeTo } from '../clients/atlassian/usage';
import { type Handler, toResolvers } from '../features/call';
import type { Module, Services } from '../features/module';
import { usageCauseOf } from './usage';

/** Each resolver finds the handler of a call by its name, and loads only the modules whose prefixes match. */
export function createResolvers(services: Services) {
  const isAdmin = () => services.jira.isAdmin();

  const finder =
    <Caller>(pick: (resolvers: ReturnType<typeof toResolvers>) => Readonly<Record<string, Handler<Caller>>>) =>
    async (name: string): Promise<Handler<Caller> | undefined> => {
      const candidates = services.modules.filter((each) =>
        each.callPrefixes?.some((prefix) => name.startsWith(prefix)),
      );
      for (const module of candidates) {
        const handler = pick(toResolvers((await module.calls?.(services)) ?? [], isAdmin))[name];
        if (handler !== undefined) return charging(module, handler);
      }
      return undefined;
    };

  const charging =
    <Caller>(module: Module, handler: Handler<Caller>): Handler<Caller> =>
    async (caller, payload) => {
      // Only an action, such as a decision, has a request ID. All other calls load a view.
      const cause = asRecord(payload).requestId === undefined ? 'panels' : usageCauseOf(module);
      const answer = await chargeTo(cause, () => handler(caller, payload));
      return services.withAppNames(answer);
    };

  return { user: finder(({ user }) => user), admin: finder(({ admin }) => admin) };
}
