import * as z from 'zod/mini';
import { retryWhileBusy } from '../../base/runtime/lease';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { ACCOUNT_ID, type AccountId, toAccountId } from '../../base/shared/brand';
import { ok, type Result } from '../../base/shared/result';
import { REMOVE_IP_LIMIT } from '../../clients/slack/remedies';
import * as changes from '../../messaging/workspaces/changes';
import type { Connection } from '../../messaging/workspaces/connections';
import { MAX_CONTACTS } from '../../messaging/workspaces/contacts';
import * as credentials from '../../messaging/workspaces/credentials';
import { isUsable, type SlackSecrets } from '../../messaging/workspaces/model';
import { changedSettings } from '../../messaging/workspaces/settings';
import { createAppCalls } from './app-calls';
import { createChannelCalls } from './channel-calls';
import type { ContactsView, SlackAttemptView, SlackCheckLine, SlackCheckView, SlackView } from './contract';
import { matching, teamId, textUpTo } from './inputs';
import { toInstalled } from './oauth';
import { type ConnectRefusal, codeOfRefusal, connectRefusal, slackCall } from './refusals';
import { inboundLine } from './self-check';
import { createSlackSettings, type SlackCallDeps } from './settings';
import { toAttemptView } from './settings-view';

const secret = (name: string) =>
  textUpTo(200).check(
    z.trim(),
    z.minLength(16, `must be the ${name} of your Slack app, from its Basic Information page`),
    z.regex(/^[\x20-\x7e]*$/, 'must be copied as Slack shows it, in one line'),
  );
/** An empty field keeps the stored secret. */
const secretOrKept = (name: string) =>
  z.pipe(
    z.transform((text?: string) => (typeof text === 'string' && text.trim() === '' ? undefined : text)),
    z.optional(secret(name)),
  );

const attempt = z.object({ attempt: matching(/^[0-9a-f]{64}$/, 'must be the id of an attempt'), token: textUpTo(200) });
const workspace = z.object({ teamId });
const contact = z.pipe(matching(ACCOUNT_ID, 'must be an account ID'), z.transform(toAccountId));

/** Creates the calls of the Slack section of the settings page. */
export function createSlackCalls(deps: SlackCallDeps) {
  const { connections, oauth, whoAmI, clientOf, selfCheck, inboundCheck } = deps;
  const { connected, checkChannels, contacts, rememberAdmins } = deps;
  const { view, change, withConnection } = createSlackSettings(deps);

  async function connect(botToken: string, signingSecret: string, by: AccountId): Promise<Answer<SlackView>> {
    const identity = await whoAmI(botToken).catch(codeOfRefusal);
    if (typeof identity === 'string') {
      const error = `Slack does not accept this token (${identity}). Copy it again from OAuth & Permissions.`;
      return refused(identity === 'invalid_auth' ? `${error} ${REMOVE_IP_LIMIT}, too.` : error, 'botToken');
    }
    const changed = await connections.change((secrets, at): Result<SlackSecrets, ConnectRefusal> => {
      const installed = toInstalled(identity, { botToken, scopes: [], installedAt: at, installedBy: by });
      return installed.ok ? credentials.connectByToken(secrets, installed.value, signingSecret) : installed;
    }, by);
    if (!changed.ok) return connectRefusal(changed.error);
    await connected(identity.team);
    return view();
  }

  /**
   * Revokes the token first, because it can't be revoked once it is deleted. If Slack refuses, the token is already
   * invalid.
   */
  async function remove(connection: Connection, by: AccountId): Promise<Answer<SlackView>> {
    await deps.queueAskingAgain(connection.team);
    await clientOf(connection).revoke().catch(codeOfRefusal);
    return change(by, (secrets) => ok(changes.removeWorkspace(secrets, connection.team)));
  }

  /** Runs the self-check, stores the token's scopes, and records that the token works. */
  async function check(connection: Connection, account: AccountId): Promise<Answer<SlackCheckView>> {
    const { scopes, ...report } = await selfCheck(connection, account);
    const isTokenWorking = scopes !== undefined;
    if (!isTokenWorking) return answered(report);

    const { team, botToken: token } = connection;
    const wasLost = !isUsable(connection);
    const haveScopesChanged = scopes.length > 0 && scopes.join() !== connection.scopes.join();
    if (wasLost || connection.isUnchecked || haveScopesChanged) {
      await connections.change((secrets) => ok(changes.noteWorkingToken(secrets, { team, token, scopes })));
    }
    // A connection that works again is treated like a new one, which also updates the messages that it missed.
    if (wasLost) await connected(team);
    else await checkChannels(team);
    return answered(report);
  }

  return {
    'slack/get': slackCall({
      access: 'admin',
      run: view,
    }),

    ...createAppCalls(deps),

    /** Saves the Slack app's credentials. Secrets are never shown again, and an empty field keeps the stored value. */
    'slack/save-app': slackCall({
      access: 'admin',
      input: z.object({
        clientId: matching(
          /^\d{1,30}\.\d{1,30}$/,
          'must be the client ID of your Slack app: two numbers with a dot between them',
        ),
        clientSecret: secretOrKept('client secret'),
        signingSecret: secretOrKept('signing secret'),
      }),
      run: ({ clientId, clientSecret, signingSecret }, { accountId: by }) =>
        change(by, (secrets, at) =>
          credentials.applyAppCredentials(secrets, { clientId, clientSecret, signingSecret }, at),
        ),
    }),

    /** The previous secret stays valid for a day, unless `wasWrong` is set. */
    'slack/replace-signing-secret': slackCall({
      access: 'admin',
      input: z.object({
        signingSecret: secret('signing secret'),
        wasWrong: z.optional(z.boolean()),
      }),
      run: ({ signingSecret, wasWrong }, { accountId: by }) =>
        change(by, (secrets, at) => {
          const replaced = credentials.replaceSigningSecret(secrets, signingSecret, at);
          return ok(wasWrong ? credentials.endOverlap(replaced) : replaced);
        }),
    }),

    /** Stops accepting the previous signing secret before its day is over. */
    'slack/end-overlap': slackCall({
      access: 'admin',
      run: (_input, { accountId: by }) => change(by, (secrets) => ok(credentials.endOverlap(secrets))),
    }),

    'slack/save-settings': slackCall({
      access: 'admin',
      input: changedSettings(),
      run: (settings, { accountId: by }) =>
        change(by, (secrets) => changes.applySettings(secrets, { ...secrets.settings, ...settings })),
    }),

    /**
     * Starts an authorization. With `teamId`, it authorizes that workspace again. The browser keeps `token` and sends
     * it with the following calls.
     */
    'slack/begin': slackCall({
      access: 'admin',
      input: z.object({ teamId: z.optional(teamId) }),
      async run(input, { accountId: by }) {
        const begun = await oauth.begin(by, input.teamId);
        return begun.ok ? begun : connectRefusal(begun.error);
      },
    }),

    /** Reports the progress of an authorization, while the admin is on Slack's consent page. */
    'slack/attempt': slackCall({
      access: 'admin',
      input: attempt,
      async run({ attempt: id, token }, { accountId: by }): Promise<Answer<SlackAttemptView>> {
        const found = await oauth.loadAttempt(id, by, token);
        return found === undefined ? connectRefusal('attempt-over') : answered(toAttemptView(found.progress));
      },
    }),

    /** Finishes an authorization by connecting the workspace. See `oauth.ts`. */
    'slack/claim': slackCall({
      access: 'admin',
      input: attempt,
      async run({ attempt: id, token }, { accountId: by }): Promise<Answer<SlackView>> {
        const claimed = await retryWhileBusy(deps.wait, () => oauth.claim(id, by, token));
        return claimed.ok ? view() : connectRefusal(claimed.error);
      },
    }),

    /** Connects a workspace by its bot token, without Slack's consent page. */
    'slack/connect': slackCall({
      access: 'admin',
      input: z.object({
        botToken: matching(/^xoxb-[A-Za-z0-9-]+$/, 'must be the bot token of your Slack app: it starts with xoxb-'),
        signingSecret: secret('signing secret'),
      }),
      run: ({ botToken, signingSecret }, { accountId: by }) => connect(botToken, signingSecret, by),
    }),

    'slack/rename': slackCall({
      access: 'admin',
      input: z.object({ teamId, name: textUpTo(80).check(z.trim(), z.minLength(1, 'must not be empty')) }),
      run: ({ teamId: team, name }, { accountId: by }) =>
        change(by, (secrets) => changes.renameWorkspace(secrets, team, name)),
    }),

    'slack/set-default': slackCall({
      access: 'admin',
      input: workspace,
      run: ({ teamId: team }, { accountId: by }) => change(by, (secrets) => changes.makeDefault(secrets, team)),
    }),

    /** Counts the open requests and offers that removing the workspace would send again. */
    'slack/open-requests': slackCall({
      access: 'admin',
      input: workspace,
      run: ({ teamId: team }) => withConnection(team, async () => answered(await deps.countOpenRequests(team))),
    }),

    /** Revokes Baton's access in Slack, then forgets the workspace. */
    'slack/delete': slackCall({
      access: 'admin',
      input: workspace,
      run: ({ teamId: team }, { accountId: by }) => withConnection(team, (connection) => remove(connection, by)),
    }),

    /** Posts a test message. */
    'slack/check': slackCall({
      access: 'admin',
      input: workspace,
      run: ({ teamId: team }, { accountId: by }) => withConnection(team, (connection) => check(connection, by)),
    }),

    /** Returns the last line of the check, which says whether a click on the test message's button has arrived. */
    'slack/check-back': slackCall({
      access: 'admin',
      input: z.object({ check: matching(/^[\w-]{1,80}$/, 'must be the name of a check') }),
      run: async ({ check: name }): Promise<Answer<SlackCheckLine>> =>
        answered(inboundLine(await inboundCheck.poll(name))),
    }),

    ...createChannelCalls(deps),

    'slack/contacts': slackCall({
      access: 'admin',
      run: async (): Promise<Answer<ContactsView>> => answered(await contacts()),
    }),

    /** Saves the contacts. An empty list makes Baton choose them automatically again. */
    'slack/save-contacts': slackCall({
      access: 'admin',
      input: z.object({
        accounts: z.array(contact).check(z.maxLength(MAX_CONTACTS, `must be at most ${MAX_CONTACTS} people`)),
      }),
      async run({ accounts }, { accountId: by }): Promise<Answer<ContactsView>> {
        if (accounts.length > 0 && !(await deps.includesActiveAdmin(accounts)))
          return refused('Add at least one active Jira admin. Only admins can open Health and fix what Baton reports.');
        await connections.change((secrets) => ok({ ...secrets, contacts: accounts }), by);
        await rememberAdmins(by);
        return answered(await contacts());
      },
    }),
  };
}

export type SlackCalls = ReturnType<typeof createSlackCalls>;
