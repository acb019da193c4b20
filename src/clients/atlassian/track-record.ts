import * as z from 'zod/mini';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';

/** How the site has answered each operation in real work. It changes only when the answers do. */
export const trackRecord = z.record(
  z.string(),
  z.object({
    /** When the operation first worked, or first worked again. */
    acceptedAt: z.optional(z.number()),
    /** The refusals since then. `targets` are checksums of the first few work items, pages, or spaces. */
    refused: z.optional(
      z.object({ since: z.number(), at: z.number(), status: z.number(), targets: z.array(z.string()) }),
    ),
  }),
);

export type TrackRecord = z.output<typeof trackRecord>;
type Entry = TrackRecord[string];
type Refusals = NonNullable<Entry['refused']>;

/** `target` is missing if the call is about the whole site. */
export type SeenAnswer = {
  operation: string;
  isWrite: boolean;
  isConfigured?: boolean;
  at: Instant;
  status: number;
  target?: string;
};

const MANY_TARGETS = 3;
const LASTING_MS = 30 * MINUTE_MS;
/** A call that is refused all the time, or now and then, causes about one write in this time. */
const QUIET_MS = 5 * MINUTE_MS;
const FORGOTTEN_AFTER_MS = 7 * DAY_MS;
/** These usually mean a value that doesn't fit, or a deleted subject. */
const EVERYDAY_STATUSES = [400, 404, 413, 422];
const MISSING_SCOPE = 401;

/** Returns the same record if the answer adds nothing to it. */
export function withAnswer(record: TrackRecord, answer: SeenAnswer): TrackRecord {
  const entry = record[answer.operation] ?? {};
  const next = answer.status < 300 ? afterSuccess(entry, answer) : afterRefusal(entry, answer);
  return next === entry ? record : { ...record, [answer.operation]: next };
}

function afterSuccess(entry: Entry, { isWrite, at }: SeenAnswer): Entry {
  const isFirstWrite = isWrite && entry.acceptedAt === undefined;
  return isFirstWrite || entry.refused !== undefined ? { acceptedAt: at } : entry;
}

function afterRefusal(entry: Entry, { isWrite, isConfigured, at, status, target }: SeenAnswer): Entry {
  const { acceptedAt } = entry;
  const isUnprovenWrite = isWrite && !isConfigured && acceptedAt === undefined;
  if (EVERYDAY_STATUSES.includes(status) && !isUnprovenWrite) return entry;
  if (acceptedAt !== undefined && at - acceptedAt < QUIET_MS) return entry;

  const last = recentRefusalsOf(entry, at);
  const targets = [...new Set([last?.targets ?? [], target ?? []].flat())].slice(0, MANY_TARGETS);
  if (last !== undefined && targets.length === last.targets.length && at - last.at < QUIET_MS) return entry;
  return { acceptedAt, refused: { since: last?.since ?? at, at, status, targets } };
}

const recentRefusalsOf = ({ refused }: Entry, now: Instant): Refusals | undefined =>
  refused !== undefined && now - refused.at < FORGOTTEN_AFTER_MS ? refused : undefined;

/** One restricted page can refuse Baton forever on a healthy site. */
function isLasting({ since, at, status, targets }: Refusals): boolean {
  if (targets.length >= MANY_TARGETS) return true;
  const mayBeOneRestriction = targets.length === 1 && status !== MISSING_SCOPE;
  return !mayBeOneRestriction && at - since >= LASTING_MS;
}

export type OperationUse = { acceptedAt?: Instant; refused?: Refusals & { isLasting: boolean } };

export const usesIn = (record: TrackRecord, now: Instant): Readonly<Record<string, OperationUse>> =>
  Object.fromEntries(
    Object.entries(record).map(([operation, entry]) => {
      const refused = recentRefusalsOf(entry, now);
      return [operation, { ...entry, refused: refused && { ...refused, isLasting: isLasting(refused) } }];
    }),
  );
