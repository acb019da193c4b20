import { z } from 'zod';
import type { Sandbox } from '../../../sandbox/sandbox';

/** What Jira has shown of routing: each value of the searchable property, and each assignee that Baton has set. */

const property = z.object({
  state: z.string(),
  pool: z.string().optional(),
  rule: z.string().optional(),
  offeredTo: z.string().optional(),
  acceptBy: z.string().transform(Date.parse).optional(),
});

export type Shown = z.infer<typeof property> & { readonly id: string; readonly at: number };
export type Written = { readonly id: string; readonly at: number; readonly from?: string; readonly to?: string };
export type JiraLog = { readonly shown: Shown[]; readonly written: Written[] };

export const createJiraLog = (): JiraLog => ({ shown: [], written: [] });

export const propertyIn = (properties: Readonly<Record<string, unknown>> = {}) =>
  property.safeParse(properties['baton-assignment']).data;

const WRITE = /\/issue\/([^/]+)\/(assignee|properties\/baton-assignment)\b/;

/** Adds to the log whatever Jira grants Baton from now on. */
export function watchJira(sandbox: Sandbox, log: JiraLog): Sandbox {
  const { jira, clock } = sandbox;
  const { fetch } = jira;
  jira.fetch = async (request, caller) => {
    const [, idOrKey, what] = (caller.type === 'app' && request.method === 'PUT' && WRITE.exec(request.url)) || [];
    if (idOrKey === undefined) return fetch(request, caller);
    const from = jira.workItem(idOrKey, [])?.assignee;
    const answer = await fetch(request, caller);
    const item = jira.workItem(idOrKey, []);
    if (!answer.ok || item === undefined) return answer;

    const about = { id: item.id, at: clock.now() };
    const value = propertyIn(item.properties);
    if (what === 'assignee') log.written.push({ ...about, from, to: item.assignee });
    else if (value !== undefined) log.shown.push({ ...about, ...value });
    return answer;
  };
  return sandbox;
}
