import { type QueryClient, useMutation, useQueries, useQuery, useQueryClient } from '@tanstack/react-query';
import { z } from 'zod';
import { screen } from './slack/schema';

/** The schemas are loose: the page ignores unknown fields. */
const text = z.string().default('');

const section = z.object({ header: text, pages: z.array(z.object({ title: z.string(), route: z.string() })) });

const world = z.object({
  site: z.object({ url: text }),
  isReinstalled: z.boolean().default(false),
  past: z.object({ from: z.number(), until: z.number() }).optional(),
  people: z.array(
    z.object({
      accountId: z.string(),
      name: z.string(),
      email: text,
      admin: z.boolean().default(false),
      active: z.boolean().default(true),
      type: z.string().optional(),
      hasJira: z.boolean().default(true),
    }),
  ),
  app: z.object({ accountId: z.string(), name: z.string() }),
  groups: z.array(z.object({ id: z.string(), name: text, members: z.array(z.string()) })).default([]),
  projects: z
    .array(z.object({ id: z.string(), key: text, name: text, hiddenFrom: z.array(z.string()).default([]) }))
    .default([]),
  spaces: z.array(z.object({ id: z.string(), key: text, name: text })).default([]),
  fieldValues: z.record(z.string(), z.array(z.object({ id: z.string(), name: z.string() }))).default({}),
  /** Baton's pages, as declared in its manifest. */
  surfaces: z
    .array(
      z.object({
        type: z.string(),
        key: z.string(),
        title: text,
        sections: z.array(section).default([]),
        isShown: z.boolean().default(true),
      }),
    )
    .default([]),
  workspaces: z.array(
    z.object({
      teamId: z.string(),
      name: z.string(),
      authorized: z.boolean().default(true),
      installed: z.boolean().default(true),
      enterprise: z.object({ name: z.string() }).optional(),
      channels: z.array(z.object({ id: z.string(), name: text, isArchived: z.boolean().default(false) })).default([]),
      members: z.array(
        z.object({
          userId: z.string(),
          name: z.string(),
          bot: z.boolean().optional(),
          deactivated: z.boolean().optional(),
          guest: z.boolean().optional(),
          singleChannel: z.boolean().optional(),
        }),
      ),
    }),
  ),
});

const workItem = z.object({
  id: z.string(),
  key: z.string(),
  summary: text,
  descriptionAdf: z.unknown(),
  attachments: z.array(z.object({ name: z.string() })),
  status: text,
  type: text,
  statusCategory: text,
  priority: text,
  fields: z.record(z.string(), z.unknown()).default({}),
  flagged: z.boolean().default(false),
  created: z.number(),
  reporter: text,
  assignee: z.string().optional(),
  readers: z.array(z.string()).default([]),
  hasPanel: z.boolean().default(true),
  appFields: z.record(z.string(), z.string().nullable()).default({}),
  comments: z
    .array(
      z.object({
        id: z.string(),
        author: text,
        created: z.number(),
        body: z.unknown(),
        properties: z.record(z.string(), z.unknown()).default({}),
      }),
    )
    .default([]),
  properties: z.record(z.string(), z.unknown()).default({}),
});

const mail = z.object({
  id: z.string(),
  at: z.number(),
  to: z.object({ name: z.string().optional(), address: text }),
  from: text,
  fromName: z.string().optional(),
  subject: text,
  text: text,
  html: z.string().optional(),
  via: text,
});

const invocation = z.object({
  id: z.string(),
  function: text,
  startedAt: z.number(),
  ms: z.number().default(0),
  kvs: z.object({ reads: z.number(), writes: z.number() }),
  queuePushes: z.number().default(0),
  restPoints: z.number().default(0),
  slackCalls: z.number().default(0),
  outcome: text,
  error: z.string().optional(),
  costUsd: z.number().default(0),
});

const fault = z.looseObject({ at: z.string(), kind: z.string(), times: z.number().optional() });

const state = z.object({
  now: z.number(),
  nextDueAt: z.number().optional(),
  faults: z.array(fault).default([]),
  invocations: z.array(invocation).default([]),
  costUsd: z.number().default(0),
});

const body = z.object({ representation: z.enum(['storage', 'atlas_doc_format']), value: z.string() });

const page = z.object({
  id: z.string(),
  spaceId: text,
  title: text,
  text: text,
  author: text,
  status: z.enum(['current', 'trashed']),
  kind: z.enum(['page', 'live', 'blogpost']).default('page'),
  version: z.number(),
  body,
  bodies: z.array(body),
  attachments: z.array(z.string()),
  labels: z.array(z.string()).default([]),
  readers: z.array(z.string()).default([]),
  history: z
    .array(z.object({ number: z.number(), by: text, at: z.number(), message: text, minorEdit: z.boolean() }))
    .default([]),
  comments: z.array(z.object({ id: z.string(), author: text, created: z.number(), text: text })).default([]),
  properties: z.record(z.string(), z.unknown()).default({}),
});
const refusal = z.object({ error: z.string() });

export type ShownWorld = z.infer<typeof world>;
export type ConfluencePage = z.infer<typeof page>;
export type ShownWorkItem = z.infer<typeof workItem>;
export type ShownMail = z.infer<typeof mail>;
export type ShownState = z.infer<typeof state>;
export type MemberRef = { team: string; user: string };

const anything = z.unknown();

export const useWorld = () => useQuery({ queryKey: ['world'], queryFn: () => call('/sandbox/world', world) });
export const useWorkItems = () =>
  useQuery({ queryKey: ['jira'], queryFn: () => call('/sandbox/jira', z.array(workItem)) });
export const usePages = () =>
  useQuery({ queryKey: ['confluence'], queryFn: () => call('/sandbox/confluence', z.array(page)) });
const byline = z.object({ title: z.string().optional(), tooltip: z.string().optional() });
export const useByline = (id: string, by: string) =>
  useQuery({
    queryKey: ['confluence', id, by],
    queryFn: () => call('/sandbox/confluence/byline', byline, { id, by, isRefresh: true }),
  });
export const useMail = () => useQuery({ queryKey: ['mail'], queryFn: () => call('/mail', z.array(mail)) });
/** The email that Jira and Confluence send on their own. */
export const useProductMail = () =>
  useQuery({ queryKey: ['mail', 'products'], queryFn: () => call('/mail/products', z.array(mail)) });
export const useSandboxState = () => useQuery({ queryKey: ['state'], queryFn: () => call('/sandbox/state', state) });

/** Each member's view of Slack. Members whose screens are still loading are left out. */
export const useScreens = (members: readonly MemberRef[]) =>
  useQueries({
    queries: members.map((member) => ({
      queryKey: ['slack', member],
      queryFn: () => call('/sandbox/slack/open', screen, member),
    })),
  }).flatMap(({ data }) => data ?? []);

/** Runs an action that changes the sandbox, then reloads all data. */
export function useAction<I, O>(act: (input: I) => Promise<O>) {
  const queries = useQueryClient();
  return useMutation({ mutationFn: act, onSettled: () => queries.invalidateQueries() });
}

export const SLACK_IS_DOWN = { at: 'slack:*', kind: 'server-error', times: 1_000 };
export const EVENT_COMES_TWICE = { at: 'event:avi:jira:created:issue', kind: 'duplicate' };
export const JIRA_IS_BUSY = { at: 'jira:PUT *', kind: 'rate-limited', retryAfterSeconds: 20, times: 3 };
export const addFaults = (faults: readonly object[]) => call('/sandbox/faults', anything, faults);
export const clearFaults = () => call('/sandbox/faults', anything, undefined, 'DELETE');
export const createWorkItem = (fields: object, by: string): Promise<{ key: string }> =>
  call('/sandbox/jira/create', z.object({ key: z.string() }), { fields, by });
export const raiseRequest = (project: string, fields: object, by: string): Promise<{ key: string }> =>
  call('/sandbox/jira/raise', z.object({ key: z.string() }), { project, fields, by });
export const resetWorld = (options: { past?: boolean } = {}) => call('/sandbox/reset', anything, options);
export const travel = (advanceMs: number) => call('/sandbox/travel', anything, { advanceMs });

export async function call<T>(
  path: string,
  schema: z.ZodType<T>,
  body?: unknown,
  method = body ? 'POST' : 'GET',
): Promise<T> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(path, body ? { method, headers, body: JSON.stringify(body) } : { method });
  const answer: unknown = await response.json();
  if (response.ok) return schema.parse(answer);
  const refused = refusal.safeParse(answer);
  throw new Error(refused.success ? refused.data.error : `The sandbox answered ${response.status}`);
}

/** The delay before refreshing, so that a burst of changes causes only one refresh. */
const PAUSE_MS = 400;

/** Reloads all data whenever the sandbox reports a change. */
export function followChanges(queries: QueryClient): void {
  let isPlanned = false;
  new EventSource('/sandbox/changes').addEventListener('message', () => {
    if (isPlanned) return;
    isPlanned = true;
    setTimeout(() => {
      isPlanned = false;
      void queries.invalidateQueries();
    }, PAUSE_MS);
  });
}
