import * as z from 'zod/mini';
import type { Clock } from '../../base/ports';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { ok } from '../../base/shared/result';
import { DEFAULT_POLICY, MECHANISMS, type Mechanism, mechanismFor } from '../../messaging/core/mechanism';
import type { OwnSettings } from '../../messaging/digest/settings';
import type { Connections, SlackSecrets } from '../../messaging/workspaces/connections';
import { call } from '../call';
import type { MechanismView, OwnMechanismView } from './contract';

/**
 * A mechanism is how messages reach a person: in Slack, by email, or both. The site's policy has a default (`usual`)
 * and the `allowed` choices. It is stored with the Slack connections, in `SlackSecrets`.
 */

type Deps = {
  connections: Pick<Connections, 'all' | 'change'>;
  ownSettings: Pick<OwnSettings, 'load' | 'setMechanism'>;
};

/** How long the page says that connecting the first workspace has switched the site from email to Slack. */
const ANNOUNCE_SWITCH_MS = 7 * 86_400_000;

const policyInput = z.object({ usual: z.enum(MECHANISMS), allowed: z.array(z.enum(MECHANISMS)) });
const ownInput = z.object({ mechanism: z.enum(MECHANISMS), timeZone: z.string().check(z.maxLength(100)) });

function sitePolicyOf({
  mechanism: { usual, allowed } = DEFAULT_POLICY,
  connections,
}: SlackSecrets): Omit<OwnMechanismView, 'inUse'> {
  return { usual, allowed, hasSlack: connections.length > 0 };
}

/** A member that the edit leaves out stays as it is. The default is always allowed. */
function withEdit(secrets: SlackSecrets, edit: Partial<z.output<typeof policyInput>>): z.output<typeof policyInput> {
  const stored = sitePolicyOf(secrets);
  const { usual = stored.usual, allowed = stored.allowed } = edit;
  return { usual, allowed: MECHANISMS.filter((option) => option === usual || allowed.includes(option)) };
}

/** Creates the calls for the site's choice of Slack, email, or both. */
export function createMechanismCalls(clock: Clock, { connections }: Deps) {
  async function view(): Promise<Answer<MechanismView>> {
    const secrets = await connections.all();
    const site = sitePolicyOf(secrets);
    const isRecent = clock.now() - (secrets.mechanism?.switchedAt ?? 0) < ANNOUNCE_SWITCH_MS;
    return answered({ ...site, isJustSwitched: site.hasSlack && isRecent });
  }

  return {
    'mechanism/get': call({
      access: 'admin',
      run: view,
    }),

    'mechanism/save': call({
      access: 'admin',
      input: z.partial(policyInput),
      async run(edit, { accountId }): Promise<Answer<MechanismView>> {
        await connections.change((secrets) => ok({ ...secrets, mechanism: withEdit(secrets, edit) }), accountId);
        return view();
      },
    }),
  };
}

export type MechanismCalls = ReturnType<typeof createMechanismCalls>;

/** Creates the calls for a person's own choice among the options that the site allows. */
export function createOwnMechanismCalls({ connections, ownSettings }: Deps) {
  async function viewWith(chosen: Mechanism | undefined): Promise<Answer<OwnMechanismView>> {
    const site = sitePolicyOf(await connections.all());
    return answered({ ...site, inUse: mechanismFor(chosen, site) });
  }

  return {
    'own-mechanism/get': call({
      access: 'user',
      run: async (_input, { accountId }) => viewWith((await ownSettings.load(accountId))?.mechanism),
    }),

    /** Choosing the site's default clears the person's choice, so they follow later changes to the default. */
    'own-mechanism/save': call({
      access: 'user',
      input: ownInput,
      async run({ mechanism, timeZone }, { accountId }): Promise<Answer<OwnMechanismView>> {
        const { usual, allowed } = sitePolicyOf(await connections.all());
        if (!allowed.includes(mechanism)) return refused('Your admin has turned this option off. Choose another.');
        await ownSettings.setMechanism(accountId, { timeZone, mechanism: mechanism === usual ? undefined : mechanism });
        return viewWith(mechanism);
      },
    }),
  };
}
