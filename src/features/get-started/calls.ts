import * as z from 'zod/mini';
import { APP_COMMAND } from '../../base/app-names';
import type { ChangeLogPorts } from '../../base/runtime/change-log';
import { type Answer, answered, refused } from '../../base/shared/answer';
import type { AccountId, Administrator } from '../../base/shared/brand';
import { unlessRefusedOrTransient } from '../../base/shared/errors';
import { ok } from '../../base/shared/result';
import type { WorkspaceMaintenance } from '../../messaging/bridge/workspace-maintenance';
import type { Connections } from '../../messaging/workspaces/connections';
import { chooseEmailOnly, endEmailOnly, hasChosenEmailOnly } from '../../messaging/workspaces/email-only';
import { isUsable } from '../../messaging/workspaces/model';
import type { SlackMember, SlackPair } from '../../site/people/core/model';
import type { Directory } from '../../site/people/directory';
import type { Links } from '../../site/people/links';
import { call } from '../call';
import type { CheckClient } from './check-client';
import type { ClientVerdict, OwnSlackView, SetupChoices } from './contract';
import { loadProgress, saveProgress } from './progress';

type Deps = ChangeLogPorts & {
  connections: Pick<Connections, 'all' | 'change'>;
  workspaceMaintenance: Pick<WorkspaceMaintenance, 'findAdminContacts'>;
  checkClient: CheckClient;
  people: {
    directory: Pick<Directory, 'find'>;
    links: Pick<Links, 'link'>;
    fetchMember: (pair: SlackPair) => Promise<SlackMember | undefined>;
  };
};

const choicesInput = z.object({ isEmailOnly: z.boolean() });
const credential = z.string().check(z.trim(), z.maxLength(200, 'must be at most 200 characters'));
const clientInput = z.object({ clientId: credential, clientSecret: credential });

/** Creates the calls of the "Get started" page. */
export function createSetupCalls(deps: Deps) {
  const { store, connections, workspaceMaintenance, checkClient, people } = deps;

  async function loadChoices(): Promise<Answer<SetupChoices>> {
    const [progress, secrets] = await Promise.all([loadProgress(store), connections.all()]);
    const isEmailOnly = hasChosenEmailOnly(secrets);
    const wasEmailOnly = progress.isEmailOnly && !isEmailOnly;
    return answered({ isEmailOnly, wasEmailOnly });
  }

  /** Returns the Slack user who approved the installation of the Slack app that this account began. */
  async function findInstaller(account: AccountId): Promise<SlackPair | undefined> {
    const { connections: workspaces } = await connections.all();
    const installed = workspaces.find((workspace) => isUsable(workspace) && workspace.installedBy === account);
    return installed?.authorizedBy && { team: installed.team, user: installed.authorizedBy };
  }

  async function fetchSlackName(pair: SlackPair): Promise<string | undefined> {
    const member = await unlessRefusedOrTransient(people.fetchMember(pair));
    return member?.fullName ?? member?.name;
  }

  /** Says whether Baton can find the admin in Slack. If it can't, names the installer, who may be the same person. */
  async function buildOwnSlackView({ accountId }: Administrator): Promise<Answer<OwnSlackView>> {
    const slackMatch = (await people.directory.find([accountId])).get(accountId)?.slack;
    if (slackMatch?.type === 'none') {
      const installer = await findInstaller(accountId);
      return answered({ state: 'missing', installer: installer && (await fetchSlackName(installer)) });
    }
    const name = slackMatch?.type === 'user' ? await fetchSlackName(slackMatch) : undefined;
    return answered(name === undefined ? { state: 'unknown' } : { state: 'found', name });
  }

  return {
    'setup/get': call({
      access: 'admin',
      run: loadChoices,
    }),

    'setup/choose': call({
      access: 'admin',
      input: choicesInput,
      async run(input, { accountId }): Promise<Answer<SetupChoices>> {
        const change = input.isEmailOnly ? chooseEmailOnly : endEmailOnly;
        await connections.change((secrets) => ok(change(secrets)), accountId);
        await saveProgress(deps, accountId, input);
        return loadChoices();
      },
    }),

    /** Checks the client ID and secret with Slack, without storing them. */
    'setup/check-client': call({
      access: 'admin',
      input: clientInput,
      run: async (input): Promise<Answer<ClientVerdict>> => answered(await checkClient(input)),
    }),

    /** Lists the admins among Baton's contacts. With `help` access, anyone who is signed in can call it. */
    'setup/contacts': call({
      access: 'help',
      run: async () => answered({ accounts: await workspaceMaintenance.findAdminContacts() }),
    }),

    'setup/me': call({
      access: 'admin',
      run: (_input, caller) => buildOwnSlackView(caller),
    }),

    /** Links the caller's account to the Slack user who approved the installation. */
    'setup/link-me': call({
      access: 'admin',
      async run(_input, caller): Promise<Answer<OwnSlackView>> {
        const { accountId: account } = caller;
        const installer = await findInstaller(account);
        const linked = installer && (await people.links.link({ ...installer, account, trust: 'admin', by: account }));
        return linked?.ok
          ? buildOwnSlackView(caller)
          : refused(`Baton couldn’t link this Slack user. Type ${APP_COMMAND} link in Slack instead.`);
      },
    }),
  };
}
