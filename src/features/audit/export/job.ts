import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { SUBJECT_KINDS } from '../../../site/subjects/core/model';
import { messagePosition } from '../messages/read';

export const FORMATS = ['csv', 'json', 'html'] as const;

/**
 * The range of entries that a file covers. The subject's title is left out, because other admins can read the scope.
 */
export const scope = z.object({
  subject: z.optional(z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() })),
  pool: z.optional(z.object({ id: z.string(), name: z.string() })),
  /** Narrows the rest of the scope to the entries that name this person. */
  person: z.optional(z.string()),
  from: z.optional(z.number()),
  to: z.number(),
});
export type ExportScope = z.output<typeof scope>;

const listPosition = z.object({ from: z.number() });
export type ListPosition = z.output<typeof listPosition>;

const job = z.object({
  /** A job in another format counts as expired, because continuing it could leave entries out of the file. */
  v: z.literal(2),
  id: z.string(),
  by: z.string(),
  startedAt: z.number(),
  /** When the export last had to wait for the hourly quota. */
  waitedAt: z.optional(z.number()),
  scope,
  format: z.enum(FORMATS),
  timeZone: z.string(),
  separator: z.string(),
  /** How many entries were read, and how many of them are in the file. */
  read: z.number(),
  entries: z.number(),
  /** Events from this time on may be missing, because some were still in an outbox when the export began. */
  missingFrom: z.optional(z.number()),
  /** The time of the first entry that was read, from which progress is measured. */
  firstAt: z.optional(z.number()),
  /** A subject's export continues at `cursor` in its events, and then at `messages`. A period continues at `lists`. */
  cursor: z.optional(z.string()),
  messages: z.optional(messagePosition),
  lists: z.optional(z.object({ notification: listPosition, audit: listPosition })),
  /** The base64-encoded SHA-256 state after hashing the parts written so far. */
  hash: z.optional(z.string()),
});

/** The state of an export between two parts. It stays on the server, so that the browser can't influence the hash. */
export type ExportJob = z.output<typeof job>;

type Deps = Pick<Ports, 'store' | 'ids' | 'clock'>;

const TTL_SECONDS = 3_600;

/** Each part gets a new ticket, so a repeated call continues from the same position. */
export async function saveJob({ store, ids }: Deps, value: ExportJob): Promise<string> {
  const ticket = ids.next('part');
  await store.setMany([{ key: `export:${ticket}`, value }], TTL_SECONDS);
  return ticket;
}

export async function loadJob({ store, clock }: Deps, ticket: string): Promise<ExportJob | undefined> {
  const key = `export:${ticket}`;
  const { data } = job.safeParse((await store.getMany([{ key }])).get(key));
  if (data === undefined) return undefined;
  const expiresAt = (data.waitedAt ?? data.startedAt) + TTL_SECONDS * 1_000;
  return clock.now() < expiresAt ? data : undefined;
}
