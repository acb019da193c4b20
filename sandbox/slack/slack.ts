import { openAssumptions } from '../assumptions';
import type { SandboxClock } from '../clock';
import type { Documents } from '../documents';
import type { Faults } from '../faults';
import { NotEmulatedError } from '../twin';
import type { Workspace } from '../world/world';
import { type Credentials, createAppSettings, NEW_APP } from './app-settings';
import { createClicks } from './clicks';
import { createCommands } from './commands';
import { createConsent } from './consent';
import { createEvents } from './events';
import { createForms } from './forms';
import { createHome } from './home';
import { createInstalls } from './installs';
import { createListeners } from './listeners';
import type { Json, SignedRequest, SlackMessage } from './model';
import { distributionPage, newAppPage, toPage } from './pages';
import { createPayloads } from './payloads';
import { createLimit } from './rates';
import type { SlackUrls } from './records';
import { createResponseUrls } from './response-url';
import { openScreen } from './screen';
import { createSender } from './sender';
import { createStore, type SlackStore } from './store';
import type { SlackTwin } from './twin';
import { createViewActions } from './view-actions';
import { createWebApi } from './web-api';
import { createWorkspaceActions } from './workspace-actions';

export type { SlackMessage } from './model';
export type { SlackUrls } from './records';
export type { SlackTwin } from './twin';

type Deps = {
  documents: Documents;
  clock: SandboxClock;
  /** `slack-event:<type>`: duplicate, reorder, delay. */
  faults?: Faults;
  credentials(): Credentials;
  urls(): SlackUrls;
  deliver(request: Request): Promise<Response>;
};

/** The Slack emulator: web API, consent page, and user actions. */
export function createSlackTwin(deps: Deps): SlackTwin {
  const { documents, clock } = deps;
  const store = createStore(documents, clock);
  const app = createAppSettings({ ...deps, store });
  const listeners = createListeners();
  const sender = createSender({ ...deps, app, listeners });
  const events = createEvents({ ...deps, store, app, sender });
  const installs = createInstalls({ store, clock, events });
  const assumptions = openAssumptions(documents);
  const webApi = createWebApi({
    store,
    clock,
    limit: createLimit({ store, clock, app }),
    app,
    installs,
    events,
    assumptions,
  });
  const consent = createConsent({ store, clock, app, installs });
  const responseUrls = createResponseUrls({ store, clock });
  const payloads = createPayloads({ store, clock });
  const clicks = createClicks({ store, sender, payloads });
  const viewActions = createViewActions({ store, app, sender, payloads });
  const forms = createForms({ store, sender, payloads });
  const commands = createCommands({ store, clock, app, sender, payloads });

  async function route(request: Request): Promise<Response> {
    const { hostname, pathname } = new URL(request.url);
    await listeners.tell(pathname, request);
    if (hostname === 'api.slack.com' && pathname.startsWith('/apps')) return toPage(answerAppPage(request));
    if (/^\/(actions|commands|app)\//.test(pathname)) return await responseUrls(request);
    if (pathname === '/oauth/v2/authorize') return await consent.answer(request);
    const method = /^\/api\/([a-zA-Z][\w.]*)$/.exec(pathname)?.[1];
    if (method === undefined) throw new NotEmulatedError(`slack ${pathname}`);
    return await webApi(method, request);
  }

  function answerAppPage({ url, method }: Request): string {
    const { pathname, searchParams } = new URL(url);
    const distributionPath = `apps/${store.workspaces.all()[0]?.app.appId}/distribute`;
    if (pathname === `/${distributionPath}`) {
      if (method === 'POST') app.configure({ distributed: true });
      return distributionPage(app.now());
    }
    if (pathname !== '/apps') throw new NotEmulatedError(`slack ${pathname}`);
    if (searchParams.has('manifest_json')) app.configure(NEW_APP);
    return newAppPage(app.now(), searchParams, distributionPath);
  }

  return {
    async fetch(request) {
      try {
        return await route(request);
      } catch (error) {
        if (error instanceof NotEmulatedError) return new Response(error.message, { status: 501 });
        throw error;
      }
    },
    seed: (workspaces) => workspaces.forEach(store.seed),
    reset: store.reset,
    app: app.now,
    configure: app.configure,
    authorize: consent.decide,
    click: (input) => ('viewId' in input ? viewActions.click(input) : clicks.click(input)),
    requestOfClick: (input) => ('viewId' in input ? viewActions.request(input) : clicks.request(input)),
    search: viewActions.search,
    submit: forms.submit,
    close: forms.close,
    command: commands.run,
    requestOfCommand: commands.request,
    home: createHome({ store, clock, events }),
    say: (input) => say(store, clock.now(), input),
    open: (input) => openScreen(store, app, input),
    messages: store.messages,
    workspaces: () => store.workspaces.all().map((workspace) => shown(store, workspace)),
    revoke: (team, user) => (user === undefined ? installs.revoke(team) : installs.revokeUserToken(team, user)),
    uninstall: installs.uninstall,
    ...createWorkspaceActions({ store, events }),
    sign: (payload: Json): SignedRequest => sender.request(payload),
    verifyEventsUrl: events.verify,
    takeEvent: events.take,
    nextEventAt: events.nextDueAt,
    deliverEvents: events.deliverAll,
    listen: listeners.add,
    counts: () => Object.fromEntries(store.counts.entries()),
  };
}

const shown = (store: SlackStore, { teamId, name, members, app, disabled = false }: Workspace) => ({
  teamId,
  name,
  members,
  installed: app.installed !== false,
  authorized: app.installed !== false && store.revoked.get(app.token) === undefined,
  disabled,
  channels: store
    .channels(teamId)
    .flatMap(({ id, name: title, kind, isArchived }) => (kind === 'channel' ? { id, name: title, isArchived } : [])),
});

function say(
  store: SlackStore,
  at: number,
  { team, channel: id, user, text }: Parameters<SlackTwin['say']>[0],
): SlackMessage {
  const channel = store.channel(team, id);
  if (channel === undefined || !channel.members.includes(user)) throw new Error(`${user} is not in a channel ${id}`);
  const message = { team, channel: id, ts: store.nextTs(channel), user, text, blocks: [], postedAt: at, history: [] };
  store.putMessage(message);
  return message;
}
