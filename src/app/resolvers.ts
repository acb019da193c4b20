import { asRecord } from '../base/shared/parse';
import { chargeTo } from '../clients/atlassian/usage';
import { type Handler, toResolvers } from '../features/call';
import type { Module, Services } from '../features/module';
import { usageCauseOf } from './usage';

/** Picks one resolver's handlers, by call name, from those of a module. */
type HandlerPicker<Caller> = (resolvers: ReturnType<typeof toResolvers>) => Readonly<Record<string, Handler<Caller>>>;

/** Each resolver finds the handler of a call by its name, and loads only the modules whose prefixes match. */
export function createResolvers(services: Services) {
  return {
    user: (callName: string) => findHandler(services, callName, ({ user }) => user),
    admin: (callName: string) => findHandler(services, callName, ({ admin }) => admin),
  };
}

async function findHandler<Caller>(
  services: Services,
  callName: string,
  pickHandlers: HandlerPicker<Caller>,
): Promise<Handler<Caller> | undefined> {
  const isAdmin = () => services.jira.isAdmin();
  const candidates = services.modules.filter(({ callPrefixes }) =>
    callPrefixes?.some((prefix) => callName.startsWith(prefix)),
  );
  for (const module of candidates) {
    const calls = (await module.calls?.(services)) ?? [];
    const handler = pickHandlers(toResolvers(calls, isAdmin))[callName];
    if (handler !== undefined) return wrapHandler(services, module, handler);
  }
  return undefined;
}

/** Attributes the call's REST points to a cause, and puts the site's own names for the Slack app into the answer. */
function wrapHandler<Caller>(services: Services, module: Module, handler: Handler<Caller>): Handler<Caller> {
  return async (caller, payload) => {
    // Only an action, such as a decision, has a request ID. All other calls load a view.
    const isAction = asRecord(payload).requestId !== undefined;
    const cause = isAction ? usageCauseOf(module) : 'panels';
    const answer = await chargeTo(cause, () => handler(caller, payload));
    return services.withAppNames(answer);
  };
}
