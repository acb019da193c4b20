import type { Server } from 'node:http';
import { type HttpBindings, serve as listen } from '@hono/node-server';
import { type Context, Hono } from 'hono';
import { z } from 'zod';
import type { Changes } from './changes';
import { placeOfPageUrl } from './confluence/addresses';
import { createControl } from './control';
import { bridgeCall, createBridge, type Viewer } from './forge/bridge';
import { createCustomUi } from './forge/custom-ui';
import type { Host } from './forge/host';
import { withoutPoints } from './forge/product-calls';
import { createRealtimeStream } from './forge/realtime-stream';
import type { Sandbox } from './model';
import type { PartsDeps } from './parts';
import { searchPage } from './search-page';
import { ROOT, readStatic, toFileResponse } from './static-files';
import { type Caller, NotEmulatedError } from './twin';

export type RunningServer = { url: string; close(): Promise<void> };

type Deps = {
  port: number;
  sandbox: Sandbox;
  /** Returns the current host; a reset creates a new one. */
  host(): Host;
  deps: Pick<PartsDeps, 'manifest'>;
  changes: Changes;
  /** Resolves when the sandbox is in the present. */
  ready(): Promise<unknown>;
};
type Env = { Bindings: HttpBindings };

const LOOPBACK = /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/;
const NOT_BUILT = 'The sandbox page is not built. Run npm run build. The control interface is at /sandbox/state.';

/** The control interface reports its own changes. */
const isControl = (path: string) => path.startsWith('/sandbox/');

/** Serves everything that browsers, tools, and tests call, on one loopback port. */
export async function serve({ port, sandbox, host, deps: { manifest }, changes, ready }: Deps): Promise<RunningServer> {
  const app = new Hono<Env>();
  const submitted = new Map<string, unknown>();
  const realtime = createRealtimeStream(() => sandbox.realtime);
  app.use(refuseOtherSites);
  app.use(async (c, next) => {
    await ready();
    await next();
    if (c.req.method !== 'GET' && !isControl(c.req.path)) changes.tick();
  });
  app.onError((error, c) => {
    const status = error instanceof NotEmulatedError ? 501 : 400;
    return c.json({ error: error.message }, status);
  });

  app.route('/sandbox', createControl({ sandbox, manifest, changes }));
  app.get('/realtime', realtime.open);
  app.delete('/realtime/:id', (c) => {
    realtime.unsubscribe(c.req.param('id'));
    return c.json({});
  });
  app.get('/mail', (c) => c.json(sandbox.mail.all()));
  app.get('/mail/products', (c) => c.json(sandbox.mail.ofProducts()));
  app.on(WEB_TRIGGER_METHODS, ['/x1/*', '/public/*'], async (c) => host().webTriggers.call(await toCall(c)));
  app.all('/slack/api/*', (c) => sandbox.slack.fetch(forward(c, '/slack/api', 'https://slack.com/api')));
  app.all('/slack/response/*', (c) => sandbox.slack.fetch(forward(c, '/slack/response', 'https://hooks.slack.com')));
  app.all('/slack/apps/*', (c) => sandbox.slack.fetch(forward(c, '/slack', 'https://api.slack.com')));
  app.all('/slack/*', (c) => sandbox.slack.fetch(forward(c, '/slack', 'https://slack.com')));
  app.all('/jira/*', async (c) => {
    const request = forward(c, '/jira', sandbox.world.site.url);
    return withoutPoints(await sandbox.jira.fetch(request, callerOf(c)));
  });
  app.get('/issues/', (c) => searchPage(sandbox.jira, sandbox.world.site.url, c.req.query()));
  app.get('/secure/attachment/:id/*', (c) => {
    const files = sandbox.jira.workItems().flatMap(({ attachments }) => attachments);
    const file = files.find(({ id }) => id === c.req.param('id'));
    if (file === undefined) return c.text('This attachment was deleted, or never existed.', 404);
    return c.text(`${file.name}\n\nOn a real site, the file opens here. The sandbox keeps only its name.`);
  });
  app.get('/wiki/download/attachments/:page/:name', (c) =>
    c.text(`${c.req.param('name')}\n\nOn a real site, the file opens here. The sandbox keeps only its name.`),
  );
  app.get('/wiki/pages/:action{(?:viewpage|diffpagesbyversion)\\.action}', (c) => {
    const named = sandbox.confluence.pages().find(({ title }) => title === c.req.query('title'));
    const place = named ? `page-${named.id}` : placeOfPageUrl(c.req.url);
    return place ? c.redirect(`/#${place}`) : c.text('This page was deleted, or never existed.', 404);
  });
  app.all('/wiki/*', async (c) => {
    const request = forward(c, '', sandbox.world.site.url);
    return withoutPoints(await sandbox.confluence.fetch(request, callerOf(c)));
  });
  app.post('/apps/:module/__bridge', async (c) => {
    const { jira, confluence, world } = sandbox;
    const products = { jira, confluence };
    const bridge = createBridge({
      manifest,
      resolvers: host().resolvers,
      products,
      world,
      submitted,
      egress: sandbox.egress,
      faults: sandbox.faults,
      realtime,
    });
    const viewer = viewerOf(c);
    const result = await bridge(c.req.param('module'), viewer, bridgeCall.parse(await c.req.json()));
    return c.json({ result }, 200, { 'x-sandbox-now': String(sandbox.clock.now()) });
  });
  app.get('/apps/:module', (c) => c.redirect(`/apps/${c.req.param('module')}/${new URL(c.req.url).search}`));
  app.get('/apps/:module/*', (c) => {
    const module = c.req.param('module');
    const surface = createCustomUi({ manifest, siteUrl: sandbox.world.site.url });
    return surface(module, decodeURIComponent(c.req.path.slice(`/apps/${module}/`.length)));
  });
  app.get('/*', (c) => page(c.req.path.slice(1)));

  return await start(app, port);
}

/** Refuses requests that other websites make through the browser, DNS rebinding included. */
async function refuseOtherSites(c: Context<Env>, next: () => Promise<void>): Promise<Response | undefined> {
  const origin = c.req.header('origin');
  if (!LOOPBACK.test(c.req.header('host') ?? '')) return c.text('Only this machine can use this server.', 403);
  if (origin !== undefined && origin !== 'null' && !LOOPBACK.test(origin.replace(/^https?:\/\//, '')))
    return c.text('Only this machine can use this server.', 403);
  await next();
  return undefined;
}

const WEB_TRIGGER_METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS'];

/** Keeps the original order and spelling of headers. */
async function toCall(c: Context<Env>) {
  const { rawHeaders, url = '/', method = 'GET' } = c.env.incoming;
  const headers = rawHeaders.flatMap((name, n): [string, string][] =>
    n % 2 === 0 ? [[name, rawHeaders[n + 1] ?? '']] : [],
  );
  const body = Buffer.from(await c.req.arrayBuffer()).toString('utf8');
  return { method, target: url, headers, ...(body === '' ? {} : { body }) };
}

function forward(c: Context<Env>, prefix: string, base: string): Request {
  const { pathname, search } = new URL(c.req.url);
  return new Request(`${base}${pathname.slice(prefix.length)}${search}`, c.req.raw);
}

/** Basic authentication with `accountId:anything`. The account ID can contain colons. */
function callerOf(c: Context<Env>): Caller {
  const [, encoded] = /^Basic (.+)$/i.exec(c.req.header('authorization') ?? '') ?? [];
  if (encoded === undefined) return { type: 'anonymous' };
  const pair = Buffer.from(encoded, 'base64').toString('utf8');
  return { type: 'user', accountId: pair.slice(0, pair.lastIndexOf(':')) };
}

const viewer: z.ZodType<Viewer> = z.object({
  accountId: z.string({ error: 'accountId is missing in the URL' }),
  issueKey: z.string().optional(),
  contentId: z.string().optional(),
  isEditing: z.string().optional(),
  project: z.string().optional(),
  spaceKey: z.string().optional(),
  transition: z.string().optional(),
});
const viewerOf = (c: Context<Env>): Viewer => viewer.parse(c.req.query());

function page(path: string): Response {
  const file = readStatic(`${ROOT}/sandbox/ui/dist`, path === '' ? 'index.html' : path);
  if (file !== undefined) return toFileResponse(file, path);
  const status = path === '' ? 200 : 404;
  return new Response(path === '' ? NOT_BUILT : 'Not found', { status, headers: { 'content-type': 'text/plain' } });
}

function start(app: Hono<Env>, port: number): Promise<RunningServer> {
  return new Promise((resolve, reject) => {
    const server = listen({ fetch: app.fetch, hostname: '127.0.0.1', port }, (address) => {
      resolve({ url: `http://127.0.0.1:${address.port}`, close: () => stop(server as Server) });
    });
    server.once('error', reject);
  });
}

function stop(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
    // Force connections closed, because change streams never end on their own.
    server.closeAllConnections();
  });
}
