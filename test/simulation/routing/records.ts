import { z } from 'zod';
import type { Sandbox } from '../../../sandbox/sandbox';
import { handleOf } from '../cast';

/** Routing's records, read directly from the store without the app's code. People are named by their handles. */

const person = z.string().transform(handleOf);
const round = z.number().optional();
const text = z.string().optional();

const assignment = z.object({
  item: z.object({ id: z.string(), key: z.string(), progress: z.string() }),
  unstarted: z.object({}).optional(),
  holder: z.object({ id: person, how: z.string(), since: z.number(), pool: text, round }).optional(),
  search: z
    .object({
      cause: z.string(),
      by: person.optional(),
      to: person.optional(),
      pool: text,
      paging: z.object({ pages: z.array(z.object({ round })) }).optional(),
      phase: z.object({ type: z.string(), to: person.optional(), round, obstacle: text, why: text, ruleName: text }),
    })
    .optional(),
  routing: z.object({ poolName: z.string(), ruleName: z.string(), takesBack: z.boolean().optional() }).optional(),
  escalation: z.object({ round, to: person }).optional(),
  write: z.object({ status: z.string(), replaces: z.array(person.nullable()) }).optional(),
  closed: z.object({}).optional(),
  released: z.object({}).optional(),
  asked: z.array(person),
  wasRouted: z.boolean().optional(),
  withdrawn: text,
  postponed: z.object({ isHidden: z.boolean().optional() }).optional(),
});
const bundle = z.object({
  kind: z.string(),
  to: person,
  /** For each member: the work item, the request's round, and its stage. */
  members: z.array(z.tuple([z.string(), z.number(), z.string()], z.unknown())),
});
const record = z.object({
  dueAt: z.number(),
  owedSince: z.number(),
  data: z.object({ sequence: z.number(), assignment: assignment.optional(), bundle: bundle.optional() }),
});
const worker = z.object({ data: z.object({ worker: z.object({ open: z.array(z.string()) }) }) });

export const workEvent = z.object({
  type: z.string().transform((type) => type.replace('assignment.', '')),
  by: person.optional(),
  to: person.optional(),
  from: person.optional(),
  who: person.optional(),
  cause: text,
  because: text,
  isUndelivered: z.boolean().optional(),
  outcome: text,
  how: text,
  why: text,
  reason: text,
  /** The edit that made another rule match. */
  change: z.unknown().optional(),
  ruleName: text,
  pool: text,
  poolName: text,
  /** The web API token, if one was used. */
  token: z.object({}).optional(),
  until: z.number().optional(),
  /** Further stand-ins who are asked along with `to`. */
  others: z.array(person).optional(),
  occasions: z.array(z.string()).optional(),
  isWaiting: z.boolean().optional(),
  wasWaiting: z.boolean().optional(),
  /** The person is paged for the first time. */
  isFirst: z.boolean().optional(),
  /** For each candidate, the chosen one first: the account, the open work items, and the capacity. */
  candidates: z.array(z.tuple([person, z.number(), z.number()], z.unknown())).optional(),
});

export type StoredAssignment = z.infer<typeof assignment> & { readonly key: string; readonly sequence: number };

export type WorkRecords = {
  readonly assignments: readonly StoredAssignment[];
  readonly bundles: readonly (z.infer<typeof bundle> & { readonly key: string })[];
  /** The IDs of each person's open work. */
  readonly workers: ReadonlyMap<string, readonly string[]>;
  /** The keys of records with events in their outbox, or with work for the router. */
  readonly unfinished: readonly string[];
};

export function workRecordsIn({ kvs, world, clock }: Sandbox): WorkRecords {
  const of = (...names: readonly string[]) => names.flatMap((name) => kvs.dumpEntity(world.site.installationId, name));
  const records = of('assignment', 'schedule').map(({ key, value }) => ({ key, ...record.parse(value) }));
  const isUnfinished = ({ owedSince, dueAt, data: { assignment: kept } }: z.infer<typeof record>): boolean =>
    owedSince > 0 || dueAt <= clock.now() || (kept?.postponed !== undefined && !kept.postponed.isHidden);
  return {
    assignments: records.flatMap(({ key, data }) =>
      data.assignment ? [{ ...data.assignment, key, sequence: data.sequence }] : [],
    ),
    bundles: records.flatMap(({ key, data }) => (data.bundle ? [{ ...data.bundle, key }] : [])),
    workers: new Map(of('worker').map(({ key, value }) => [handleOf(key), worker.parse(value).data.worker.open])),
    unfinished: records.filter(isUnfinished).map(({ key }) => key),
  };
}

export const assignmentOf = (sandbox: Sandbox, { id }: { readonly id: string }): StoredAssignment | undefined =>
  workRecordsIn(sandbox).assignments.find(({ item }) => item.id === id);
