import { openRequestForm } from '../approvals/module';
import type { Ports } from '../base/ports';
import { isExternal, type PersonId } from '../base/shared/brand';
import { lazily, onDemand } from '../base/shared/lazily';
import type { Engine } from '../features/engine';
import { inboxesOf, type Services } from '../features/module';
import { type Bridge, type BridgeDeps, createBridge } from '../messaging/bridge/bridge';
import type { SlackEngine } from '../messaging/bridge/engine';
import { createEnqueue } from '../messaging/bridge/requests/enqueue';

type Deps = Pick<BridgeDeps, 'connections' | 'clientOf' | 'reply' | 'replaceOriginal'> & {
  engines: readonly Engine[];
  services: () => Promise<Services>;
};

const accountsAmong = (ids: readonly PersonId[]) => ids.flatMap((id) => (isExternal(id) ? [] : [id]));

/** Creates the Slack bridge for the record types that have buttons. It can open a modal before the services load. */
export function createSlackBridge(ports: Ports, { services, connections, clientOf, reply, ...given }: Deps): Bridge {
  const engines = given.engines
    .flatMap(({ records }) => records)
    .flatMap(({ entity, slack }): readonly SlackEngine[] => {
      if (entity === null || slack === null) return [];
      const clicks = lazily(async () => slack.clicks(await services()));
      const parse: SlackEngine['parse'] = async (stored) => (await clicks()).parse(stored);
      return [{ ...slack.buttons, entity, parse, run: async (...task) => (await clicks()).run(...task) }];
    });
  const targets = onDemand(async () => {
    const [{ createTargets }, { rows, store, log }] = await Promise.all([
      import('../messaging/bridge/clicks/target'),
      services(),
    ]);
    const refreshRow: Parameters<typeof createTargets>[0]['refreshRow'] = ({ key, record }) =>
      ports.queue.push('delivery', { record, rows: [key] });
    return createTargets({ store, log, engines, rows, refreshRow });
  });
  const inboxOf = lazily(async () => {
    const { createInboxOf } = await import('../messaging/delivery/inbox');
    const { withoutWaiting } = await import('../site/subjects/access/prompt-access');
    return createInboxOf(inboxesOf(await services()), withoutWaiting((await services()).access));
  });
  const trust = onDemand(async () => (await services()).people.trust);
  const delegations = onDemand(async () => (await services()).delegations);

  return createBridge({
    ...ports,
    connections,
    clientOf,
    reply,
    replaceOriginal: given.replaceOriginal,
    copyContent: async (copy) => (await (await services()).delivery()).copyContent(copy),
    oweRedraw: async (row) => (await import('../messaging/delivery/redraw')).oweRedraw((await services()).rows, row),
    engines,
    inboxOf: async (...about) => (await inboxOf())(...about),
    find: targets.find,
    logOf: targets.logOf,
    requestForm: onDemand<BridgeDeps['requestForm']>(async () => openRequestForm(await services())),
    enqueue: createEnqueue(ports.queue),
    behavior: async () => (await connections.all()).settings,
    known: async (ids) => (await services()).people.known(accountsAmong(ids)),
    lookUp: async (ids) => (await services()).directory.find(accountsAmong(ids)),
    linkOf: trust.linkOf,
    accountOf: trust.accountOf,
    trustOf: trust.trustOf,
    async linkCode(team, user) {
      const { people, homes } = await services();
      const findAccount = async () => (await trust.linkOf(team, user))?.account;
      const [code, choices] = await Promise.all([people.codes.issue({ team, user }), homes.choicesFor(findAccount)]);
      return { ...code, homes: choices };
    },
    connectionChanged: async (event) => (await services()).workspaceMaintenance.handleEvent(event),
    rulesOf: delegations.rulesOf,
    delegations,
    delegationsChanged: async (whose) => (await services()).delegationsChanged(whose),
    pause: onDemand(async () => (await import('../messaging/bridge/pause')).createPauseTexts((await services()).quota)),
    preferences: onDemand(async () => (await services()).ownSettings),
  });
}
