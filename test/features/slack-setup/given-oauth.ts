import { createSlackClient, type SlackClient } from '../../../src/clients/slack/client';
import { exchangeCode, type Installation } from '../../../src/clients/slack/oauth-access';
import { createOAuth, type OAuthDeps } from '../../../src/features/slack-setup/oauth';
import { applyAppCredentials } from '../../../src/messaging/workspaces/credentials';
import { AMY, givenConnections, givenTwin, SIGNING } from '../../messaging/workspaces/given-connections';
import { CLIENT_ID, CLIENT_SECRET, START as TWIN_START } from '../../sandbox/slack/given-slack';
import { fakeClock, fakeIds } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const REDIRECT_URL = 'https://app.example/x1/oauth';
/** A member of a workspace where the app is not installed yet. */
export const FAY = { team: 'T3', user: 'UFAY', allow: true };

type Options = Parameters<typeof givenTwin>[0] & {
  clientSecret?: string;
  configured?: boolean;
  deps?: Partial<OAuthDeps>;
  /** Overrides for the twin's responses. */
  installation?: Partial<Installation>;
  identity?: Partial<Awaited<ReturnType<SlackClient['whoAmI']>>>;
};

/** Sets up OAuth against the Slack twin, with a new instance for each step. */
export async function givenOAuth({
  clientSecret = CLIENT_SECRET,
  configured = true,
  deps = {},
  installation = {},
  identity = {},
  ...setting
}: Options = {}) {
  const twin = givenTwin(setting);
  const clock = fakeClock(TWIN_START);
  const advance = (ms: number) => {
    clock.advance(ms);
    twin.clock.advance(ms);
  };
  const { store, log, open } = givenConnections({ clock, store: createMemoryStore({ clock }) });
  const ids = fakeIds();
  const connected: string[] = [];
  const oauth = (more: Partial<OAuthDeps> = {}) =>
    createOAuth({
      store,
      clock,
      wait: async (ms) => clock.advance(ms),
      ids,
      log,
      connections: open(),
      authorizeUrl: 'https://slack.com/oauth/v2/authorize',
      redirectUrl: async () => REDIRECT_URL,
      exchange: async (code) => ({ ...(await exchangeCode(twin.web, code)), ...installation }),
      clientOf: (token) => {
        const client = createSlackClient(twin.web, token);
        return { ...client, whoAmI: async () => ({ ...(await client.whoAmI()), ...identity }) };
      },
      checkInstaller: async () => undefined,
      connected: async (team) => void connected.push(team),
      ...deps,
      ...more,
    });
  if (configured) {
    await open().change((present, at) =>
      applyAppCredentials(present, { clientId: CLIENT_ID, clientSecret, signingSecret: SIGNING }, at),
    );
  }

  async function begin(team?: Parameters<ReturnType<typeof oauth>['begin']>[1]) {
    const begun = await oauth().begin(AMY, team);
    if (!begun.ok) throw new Error(begun.error);
    return begun.value;
  }

  /** Sends the browser's request to the callback, after the decision on Slack's consent page. */
  function visitCallback(location: string, method = 'GET', more: Partial<OAuthDeps> = {}) {
    const query: Record<string, string[]> = {};
    for (const [name, value] of new URL(location).searchParams) query[name] = [...(query[name] ?? []), value];
    return oauth(more).callback({ method, query });
  }

  const decide = (url: string, decision: Parameters<typeof twin.slack.authorize>[1] = FAY) =>
    visitCallback(twin.slack.authorize(url, decision));

  return { ...twin, clock, advance, store, log, open, oauth, connected, begin, visitCallback, decide };
}
