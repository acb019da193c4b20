import { type Context, Hono } from 'hono';
import { streamSSE } from 'hono/streaming';
import type { z } from 'zod';
import { bodies } from './bodies';
import type { Changes } from './changes';
import type { Manifest } from './forge/manifest';
import { parseJson } from './json';
import type { Sandbox } from './model';
import { presentWorld } from './world/present';

type Deps = { sandbox: Sandbox; manifest: Manifest; changes: Changes };
type Bodies = { [Name in keyof typeof bodies]: z.output<(typeof bodies)[Name]> };

const TICK_MS = 100;

/** The control API under `/sandbox`. Tests, tools, and the sandbox page use it to simulate the outside world. */
export function createControl({ sandbox, manifest, changes }: Deps): Hono {
  const app = new Hono();
  const { clock, faults } = sandbox;
  const admin = () => sandbox.world.people.find((person) => person.admin)?.accountId ?? '';

  const actions: { [Name in keyof Bodies]: (body: Bodies[Name]) => unknown } = {
    async reset(options) {
      await sandbox.reset(options);
      return sandbox.state();
    },
    clock({ advanceMs }) {
      sandbox.realtime.skip(advanceMs);
      clock.advance(advanceMs);
      return { now: clock.now() };
    },
    async travel({ advanceMs }) {
      sandbox.realtime.skip(advanceMs);
      await sandbox.travel(advanceMs);
      return { now: clock.now() };
    },
    drain: () => sandbox.drain(),
    quota({ remaining, ...settings }) {
      sandbox.quota.configure(settings);
      if (remaining !== undefined) sandbox.quota.leave(remaining);
      return sandbox.quota.state();
    },
    faults(list) {
      faults.add(list);
      return faults.list();
    },
    invoke: (call) => sandbox.invoke({ ...call, context: { extension: call.context?.extension ?? {} } }),
    event: ({ product, event }) => sandbox.event(product, event),
    delete: ({ key, by }) => sandbox.jira.delete(key, by),
    // Update both products, because they share one Atlassian account.
    person({ accountId, active }) {
      sandbox.jira.setActive(accountId, active);
      sandbox.confluence.setActive(accountId, active);
    },
    'close-account': ({ accountId }) => sandbox.closeAccount(accountId),
    'delete-account': ({ accountId }) => sandbox.deleteAccount(accountId),
    egress: ({ key, domain }) =>
      domain === undefined ? sandbox.egress.revoke(key) : sandbox.egress.allow(key, domain),
    'mail/lose': (change) => sandbox.mail.lose(change),
    receiver: ({ answer, host }) => sandbox.receiver.answer(answer, host),
    reinstall: () => sandbox.reinstall(),
    assumptions({ name, broken }) {
      sandbox.assumptions.set(name, broken);
      return sandbox.assumptions.all();
    },
    group({ group, members }) {
      sandbox.jira.setMembers(group, members);
      sandbox.confluence.setMembers(group, members);
    },
    'jira/restrict': ({ key, readers, by = admin() }) => sandbox.jira.restrict(key, readers, by),
    'jira/hide': ({ project, from }) => sandbox.jira.hideProject(project, from),
    'jira/own-work-only': ({ project, accounts }) => sandbox.jira.limitToOwnWork(project, accounts),
    'jira/move'({ key, project, assignee, by = admin() }) {
      sandbox.jira.move(key, project, by, assignee);
      return { key: sandbox.jira.workItem(key)?.key };
    },
    'jira/clone': ({ key, by = admin() }) => ({ id: sandbox.jira.clone(key, by) }),
    'jira/rename-project': ({ project, key, by = admin() }) => sandbox.jira.renameProject(project, key, by),
    'jira/add-value': ({ field, name, ...place }) => ({ id: sandbox.jira.addValue(field, name, place) }),
    'jira/rename-value': ({ field, value, name }) => sandbox.jira.renameValue(field, value, name),
    'jira/delete-value': ({ field, value }) => sandbox.jira.deleteValue(field, value),
    'jira/delete-project': ({ project, by = admin() }) => sandbox.jira.deleteProject(project, by),
    'jira/archive': ({ key, archived }) => sandbox.jira.archive(key, archived),
    'jira/archive-project': ({ project, archived }) => sandbox.jira.archiveProject(project, archived),
    'jira/transition': ({ key, by = admin(), ...move }) => sandbox.jira.transition(key, move, by),
    'jira/create': ({ fields, by = admin() }) => sandbox.jira.create(fields, by),
    'jira/raise': ({ project, fields, by }) => sandbox.jira.raise(project, fields, by),
    'jira/edit': ({ key, by = admin(), ...edit }) => sandbox.jira.edit(key, edit, by),
    'jira/attach': ({ key, name, by = admin() }) => sandbox.jira.attach(key, name, by),
    'jira/detach': ({ key, name, by = admin() }) => sandbox.jira.detach(key, name, by),
    'jira/assign': ({ key, assignee, by = admin() }) => sandbox.jira.assign(key, assignee, by),
    'jira/flag': ({ key, flagged, by = admin() }) => sandbox.jira.flag(key, flagged, by),
    'jira/start': ({ key, by = admin() }) => sandbox.jira.start(key, by),
    'jira/status': ({ key, status, by = admin() }) => sandbox.jira.setStatus(key, status, by),
    'jira/automations': ({ project, rules }) => sandbox.jira.setAutomations(project, rules),
    'jira/close': ({ key, resolution, by = admin() }) => sandbox.jira.close(key, by, resolution),
    'jira/reopen': ({ key, by = admin() }) => sandbox.jira.reopen(key, by),
    'jira/deny': ({ project, permission, to }) => sandbox.jira.deny(project, permission, to),
    'jira/strictness': ({ project, ...strictness }) => sandbox.jira.setStrictness(project, strictness),
    'jira/language': ({ of, language }) => sandbox.jira.setLanguage(of, language),
    'jira/modified-fields': ({ place }) => sandbox.jira.reportEditsAt(place),
    'jira/browse-users': ({ granted }) => sandbox.jira.letAppBrowseUsers(granted),
    'jira/panels': ({ everywhere }) => sandbox.jira.showPanels(everywhere),
    'jira/add-panel': ({ key }) => sandbox.jira.addPanel(key),
    'jira/emails': ({ refusal }) => sandbox.jira.refuseEmails(refusal),
    'confluence/create': ({ by = admin(), ...page }) => ({ id: sandbox.confluence.create({ ...page, by }) }),
    'confluence/edit': ({ id, text, by = admin() }) => sandbox.confluence.edit(id, text, by),
    'confluence/write-in-draft': ({ id, by = admin() }) => sandbox.confluence.writeInDraft(id, by),
    'confluence/delete-version': ({ id, version }) => sandbox.confluence.deleteVersion(id, version),
    'confluence/copy': ({ id, by = admin(), ...how }) => ({ id: sandbox.confluence.copy(id, by, how) }),
    'confluence/status': ({ id, by = admin() }) => sandbox.confluence.setStatus(id, by),
    'confluence/strictness': ({ space, ...strictness }) => sandbox.confluence.setStrictness(space, strictness),
    'confluence/archive-space': ({ space, archived }) => sandbox.confluence.archiveSpace(space, archived),
    'confluence/byline': ({ id, by = admin(), isRefresh }) => sandbox.byline(id, by, { isRefresh }),
    'confluence/export': ({ by = admin(), ...request }) => sandbox.exportMacro({ ...request, accountId: by }),
    'confluence/archive': ({ id, archived, by = admin() }) => sandbox.confluence.archive(id, archived, by),
    'confluence/attach': ({ id, name, by = admin() }) => sandbox.confluence.attach(id, name, by),
    'confluence/detach': ({ id, name, by = admin() }) => sandbox.confluence.detach(id, name, by),
    'confluence/publish': ({ id, by = admin() }) => sandbox.confluence.publish(id, by),
    'confluence/restrict': ({ id, readers, editors, by = admin() }) =>
      sandbox.confluence.restrict(id, readers, by, editors),
    'confluence/permission-rows': ({ space, rows }) => sandbox.confluence.setPermissionRows(space, rows),
    'confluence/roles': ({ enabled }) => sandbox.confluence.setRoles(enabled),
    'confluence/restrict-space': ({ space, readers }) => sandbox.confluence.restrictSpace(space, readers),
    'confluence/rename-space': ({ space, key }) => sandbox.confluence.renameSpace(space, key),
    'confluence/move': ({ id, spaceId, parentId, by = admin() }) => sandbox.confluence.move(id, spaceId, by, parentId),
    'confluence/rename': ({ id, title, by = admin() }) => sandbox.confluence.rename(id, title, by),
    'confluence/connection': ({ state }) => sandbox.confluence.setConnection(state),
    'jira/license': ({ accountId, licensed }) => sandbox.jira.setLicense(accountId, licensed),
    'confluence/license': ({ accountId, license }) => sandbox.confluence.setLicense(accountId, license),
    'confluence/permission-check': ({ refused }) => sandbox.confluence.refusePermissionChecks(refused),
    workflow: ({ validators, ...where }) => sandbox.jira.setValidators(where, validators),
    automation({ action, inputs, accountId = admin() }) {
      return sandbox.automate({ action, inputs, accountId });
    },
    'slack/click': (click) => sandbox.slack.click(click),
    'slack/submit': (submission) => sandbox.slack.submit(submission),
    'slack/close': (view) => sandbox.slack.close(view),
    'slack/act': (act) => sandbox.slack.click(act),
    'slack/search': (search) => sandbox.slack.search(search),
    'slack/command': (command) => sandbox.slack.command(command),
    'slack/home': (visit) => sandbox.slack.home(visit),
    'slack/open': (person) => sandbox.slack.open(person),
    'slack/say': (message) => sandbox.slack.say(message),
    'slack/revoke': ({ team, user }) => sandbox.slack.revoke(team, user),
    'slack/uninstall': ({ team, order }) => sandbox.slack.uninstall(team, order),
    'slack/invite': (invitation) => sandbox.slack.invite(invitation),
    'slack/archive': (archiving) => sandbox.slack.archive(archiving),
    'slack/disable': (disabling) => sandbox.slack.disable(disabling),
    'slack/manager': (change) => sandbox.slack.setManager(change),
    'slack/deactivate': (person) => sandbox.slack.deactivate(person),
    'slack/authorize': ({ url, ...decision }) => ({ location: sandbox.slack.authorize(url, decision) }),
    'slack/app': (changes) => sandbox.slack.configure(changes),
    'slack/verify': async () => ({ verified: await sandbox.slack.verifyEventsUrl() }),
  };

  function post<Name extends keyof Bodies>(name: Name): void {
    app.post(`/${name}`, async (c) => {
      const parsed = bodies[name].safeParse(readBody(await c.req.text()));
      if (!parsed.success) return c.json({ error: describeError(parsed.error) }, 400);
      // The cast is safe because `bodies[name]` parsed this value.
      const answer = await actions[name](parsed.data as Bodies[Name]);
      if (name !== 'slack/open' && name !== 'confluence/byline') changes.tick();
      return c.json(answer ?? {});
    });
  }

  for (const name of Object.keys(bodies)) if (isName(name)) post(name);
  app.delete('/faults', (c) => {
    faults.clear();
    return c.json([]);
  });
  app.get('/state', (c) => c.json(sandbox.state()));
  app.get('/quota', (c) => c.json(sandbox.quota.state()));
  app.get('/assumptions', (c) => c.json(sandbox.assumptions.all()));
  app.get('/jira', (c) => c.json(sandbox.jira.workItems()));
  app.get('/confluence', (c) => c.json(sandbox.confluence.pages()));
  app.get('/receiver', (c) => c.json(sandbox.receiver.all()));
  app.get('/world', (c) => c.json(presentWorld(sandbox, manifest)));
  app.get('/changes', (c) => streamChanges(c, changes));
  return app;
}

const isName = (name: string): name is keyof Bodies => Object.hasOwn(bodies, name);

/** Streams a number after each change. Changes within one interval are combined. */
function streamChanges(c: Context, changes: Changes): Response {
  return streamSSE(c, async (stream) => {
    let dirty = true;
    const stop = changes.listen(() => {
      dirty = true;
    });
    stream.onAbort(stop);
    for (let n = 1; !stream.aborted;) {
      if (dirty) {
        dirty = false;
        await stream.writeSSE({ data: String(n++) });
      }
      await stream.sleep(TICK_MS);
    }
  });
}

/** An empty body counts as an empty object. Invalid JSON becomes `undefined`, which every schema refuses. */
const readBody = (text: string): unknown => (text === '' ? {} : parseJson(text));

function describeError(error: z.ZodError): string {
  const messages = error.issues.map(({ path, message }) => `${path.join('.') || 'body'}: ${message}`);
  return messages.join('; ');
}
