import { z } from 'zod';
import { MACRO_LINE, MACRO_STORAGE } from '../../sandbox/confluence/macro';
import type { Sandbox } from '../../sandbox/sandbox';
import type { Caller, Twin } from '../../sandbox/twin';

const jiraError = z.looseObject({ errorMessages: z.array(z.string()).default([]) });
const found = z.looseObject({ issues: z.array(z.looseObject({ id: z.string() })) });

type PageEdit = { text?: string; storage?: string; title?: string; owner?: string; minor?: boolean };

/**
 * Edits that people make directly in Jira and Confluence, through the same REST API as their browsers. `by` is an
 * account ID.
 */
export function productEdits(sandbox: Sandbox) {
  const site = sandbox.world.site.url;

  async function send(twin: Twin, by: string, route: string, body?: unknown) {
    const [method = 'GET', path = '/'] = route.split(' ');
    const init = body === undefined ? { method } : { method, body: JSON.stringify(body) };
    const caller: Caller = { type: 'user', accountId: by };
    const response = await twin.fetch(new Request(`${site}${path}`, init), caller);
    const text = await response.text();
    await sandbox.drain();
    return { status: response.status, body: text.startsWith('{') ? (JSON.parse(text) as unknown) : text };
  }

  async function sendOrThrow(twin: Twin, by: string, route: string, body?: unknown): Promise<unknown> {
    const { status, body: answered } = await send(twin, by, route, body);
    if (status >= 300) throw new Error(`${route} answered ${status}: ${JSON.stringify(answered)}`);
    return answered;
  }

  async function drainAfter(edit: unknown): Promise<void> {
    await edit;
    await sandbox.drain();
  }

  return {
    assignItem: (key: string, by: string, assignee: string | undefined) =>
      drainAfter(sandbox.jira.assign(key, assignee, by)),
    flagItem: (key: string, by: string, flagged = true) => drainAfter(sandbox.jira.flag(key, flagged, by)),
    startItem: (key: string, by: string) => drainAfter(sandbox.jira.start(key, by)),
    closeItem: (key: string, by: string, resolution?: string) => drainAfter(sandbox.jira.close(key, by, resolution)),
    reopenItem: (key: string, by: string) => drainAfter(sandbox.jira.reopen(key, by)),
    moveToProject: (key: string, by: string, project: string, assignee?: string) =>
      drainAfter(sandbox.jira.move(key, project, by, assignee)),

    async editItem(key: string, by: string, fields: Readonly<Record<string, unknown>>): Promise<void> {
      await sendOrThrow(sandbox.jira, by, `PUT /rest/api/3/issue/${key}`, { fields });
    },

    async labelItem(key: string, by: string, change: { add: string } | { remove: string }): Promise<void> {
      await sendOrThrow(sandbox.jira, by, `PUT /rest/api/3/issue/${key}`, { update: { labels: [change] } });
    },

    async createItem(by: string, fields: Readonly<Record<string, unknown>>): Promise<string> {
      const all = { project: { key: 'SHOP' }, issuetype: { name: 'Task' }, ...fields };
      const created = await sendOrThrow(sandbox.jira, by, 'POST /rest/api/3/issue', { fields: all });
      return z.looseObject({ id: z.string() }).parse(created).id;
    },

    /** Returns the new status, or the reason why the workflow blocks the transition. */
    async move(key: string, by: string, transition: string): Promise<string> {
      const route = `POST /rest/api/3/issue/${key}/transitions`;
      const { status, body } = await send(sandbox.jira, by, route, { transition: { id: transition } });
      if (status === 204) return sandbox.jira.workItem(key)?.status ?? 'gone';
      return jiraError.parse(body).errorMessages.join(' ');
    },

    /** Returns the ids of the work items found. */
    async search(jql: string, by: string): Promise<string[]> {
      const body = await sendOrThrow(sandbox.jira, by, 'POST /rest/api/3/search/jql', { jql, fields: ['key'] });
      return found.parse(body).issues.map(({ id }) => id);
    },

    async editPage(id: string, by: string, { text, storage, title, owner, minor = false }: PageEdit): Promise<void> {
      const page = sandbox.confluence.page(id, []);
      if (page === undefined) throw new Error(`there is no page ${id}`);
      const value = (text ?? page.text)
        .split('\n')
        .map((line) => (line === MACRO_LINE ? MACRO_STORAGE : `<p>${line}</p>`))
        .join('');
      await sendOrThrow(sandbox.confluence, by, `PUT /wiki/api/v2/pages/${id}`, {
        id,
        status: 'current',
        title: title ?? page.title,
        ownerId: owner,
        body: { representation: 'storage', value: storage ?? value },
        version: { number: page.version + 1, minorEdit: minor },
      });
    },

    async unlabelPage(id: string, by: string, label: string): Promise<void> {
      await sendOrThrow(sandbox.confluence, by, `DELETE /wiki/rest/api/content/${id}/label/${label}`);
    },

    async labelPage(id: string, by: string, label: string): Promise<void> {
      await sendOrThrow(sandbox.confluence, by, `POST /wiki/rest/api/content/${id}/label`, [
        { prefix: 'global', name: label },
      ]);
    },
  };
}
