import * as z from 'zod/mini';
import type { EntityName, Ports, Store } from '../../../base/ports';
import type { AuditEntry } from '../../../base/runtime/audit';
import { comparedCharsOf } from '../../../base/runtime/change-log';
import { pauseMsAfter, queryPages } from '../../../base/runtime/paging';
import { type Answer, answered, refused } from '../../../base/shared/answer';
import type { Administrator, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { readOrThrow } from '../../../base/shared/parse';
import { NEVER } from '../../../base/time/instant';
import { isTimeZone } from '../../../base/time/wall-clock';
import type { Quota } from '../../../clients/atlassian/quota';
import type { Profiles } from '../../../site/people/profiles';
import { NO_SUBJECT, type ViewerNames } from '../../../site/subjects/access/viewer-names';
import type { AuditLine, ExportPart } from '../contract';
import { toAuditSubject } from '../reader';
import { type BatchDeps, loadNextBatch } from './batch';
import { type ExportHeading, WRITERS } from './formats';
import type { ExportScope } from './job';
import { type ExportJob, FORMATS, loadJob, saveJob } from './job';
import { writeReceipt } from './receipts';
import { fetchNames, peopleIn, toRow } from './rows';

/**
 * Exports the audit log as a file. One call can't return a whole file, so the browser fetches it in parts, each with a
 * ticket for the next. Baton hashes the parts as it writes them, and logs the file's hash in a receipt, with which an
 * admin can later show that the file is unchanged.
 */

type Deps = BatchDeps &
  UnloggedDeps &
  Pick<Ports, 'store' | 'clock' | 'ids' | 'correlation'> & {
    quota: Pick<Quota, 'admitBulk'>;
    names: Pick<ViewerNames, 'find'>;
    profiles: Pick<Profiles, 'fetchByIds'>;
  };

/** Limited because each subject in a file costs a REST point, and a browser has to lay out the printable page. */
const MAX_ENTRIES = { csv: 30_000, json: 30_000, html: 3_000 };
/** Limits the entries read, because a pool's export has to filter all entries of the period. */
const MAX_READ = 150_000;

const MAX_QUOTA_PAUSE_MS = 10 * MINUTE_MS;

const instant = z.optional(z.number().check(z.minimum(0), z.maximum(NEVER)));
const id = z.string().check(z.regex(/^[\w-]{1,80}$/));
export const exportInput = z.object({
  format: z.enum(FORMATS),
  subject: z.optional(z.string().check(z.trim(), z.maxLength(1_000))),
  pool: z.optional(id),
  person: z.optional(z.string().check(z.trim(), z.minLength(1), z.maxLength(320))),
  from: instant,
  to: instant,
  timeZone: z._default(z.string().check(z.maxLength(64)), 'UTC'),
  separator: z._default(z.enum([',', ';']), ','),
});

export const ticketInput = z.object({ ticket: id });

export async function startExport(
  deps: Deps,
  caller: Administrator,
  input: z.output<typeof exportInput>,
): Promise<Answer<ExportPart>> {
  const { format, separator, from, person } = input;
  const startedAt = deps.clock.now();
  const to = Math.min(input.to ?? NEVER, startedAt);
  if ((from ?? 0) > to) return refused('Choose a start that is in the past and before the end.', 'from');

  const subject = await deps.names.find(input.subject ?? '');
  if (input.subject !== undefined && subject === undefined) return refused(NO_SUBJECT, 'subject');
  const pool = input.pool === undefined ? undefined : await deps.pools.findPool(input.pool);
  if (input.pool !== undefined && pool === undefined) return refused('This pool no longer exists.', 'pool');

  const { Temporal } = await import('temporal-polyfill/implementation');
  const timeZone = isTimeZone(Temporal, input.timeZone) ? input.timeZone : 'UTC';
  const scope = { subject: subject && { kind: subject.kind, id: subject.id }, pool, person, from, to };
  const { accountId: by, siteUrl: site } = caller;
  const job: ExportJob = {
    v: 2,
    id: deps.ids.next('exp'),
    by,
    startedAt,
    scope,
    format,
    timeZone,
    separator,
    read: 0,
    entries: 0,
    missingFrom: await findGapStart(deps, scope),
  };
  const heading = await buildHeading(deps, job, subject === undefined ? pool?.name : toAuditSubject(subject).name);
  return answered(await writePart(deps, job, WRITERS[format](job).head({ ...heading, site })));
}

async function buildHeading(
  { profiles }: Deps,
  { by, scope: { person } }: ExportJob,
  about?: string,
): Promise<ExportHeading> {
  if (person === undefined) return { about, exportedBy: (await fetchNames(profiles, [by]))(by) };
  const nameOf = await fetchNames(profiles, [by, person]);
  const narrowedAbout = `${about === undefined ? '' : `${about}, `}only entries that name ${nameOf(person)}`;
  return { about: narrowedAbout, exportedBy: nameOf(by) };
}

export async function continueExport(deps: Deps, caller: Administrator, ticket: string): Promise<Answer<ExportPart>> {
  const job = await loadJob(deps, ticket);
  if (job?.by !== caller.accountId) return refused('This export has expired. Export again.');
  const waitsUntil = (await deps.quota.admitBulk({ isWatched: true }))?.until;
  if (waitsUntil === undefined) return answered(await writePart(deps, job));
  // A new ticket keeps the export from expiring while it waits.
  const newTicket = await saveJob(deps, { ...job, waitedAt: deps.clock.now() });
  return answered({
    text: '',
    ticket: newTicket,
    entries: job.entries,
    share: 0,
    pauseMs: Math.min(waitsUntil - deps.clock.now(), MAX_QUOTA_PAUSE_MS),
    waitsUntil,
  });
}

/** Returns the last part only after the export has been recorded in the audit log. */
async function writePart(deps: Deps, previous: ExportJob, head = ''): Promise<ExportPart> {
  const { read, entries, chars, next } = await loadNextBatch(deps, previous);
  const lines = await describeInScope(deps, entries, previous.scope);
  const nameOf = await fetchNames(deps.profiles, lines.flatMap(peopleIn));
  const writer = WRITERS[previous.format](previous);
  const rows = lines.map((line, index) => writer.row(toRow(line, nameOf), previous.entries + index));
  const text = head + rows.join('');

  // Unlike Node's own hashes, this one can save its state and resume in the next call.
  const hash = await (await import('hash-wasm')).createSHA256();
  if (previous.hash !== undefined) hash.load(Buffer.from(previous.hash, 'base64'));
  hash.update(Buffer.from(text));

  const firstAt = previous.firstAt ?? read[0]?.at;
  const lastReadAt = read.at(-1)?.at ?? firstAt ?? 0;
  const job = {
    ...previous,
    ...next,
    firstAt,
    read: previous.read + read.length,
    entries: previous.entries + lines.length,
  };
  if (next !== undefined && !isFileFull(job)) {
    const ticket = await saveJob(deps, { ...job, hash: Buffer.from(hash.save()).toString('base64') });
    return { text, ticket, entries: job.entries, share: fractionDone(job, lastReadAt), pauseMs: pauseMsAfter(chars) };
  }

  // Checked last, because a new approval can push out an old one while the export runs.
  const mayLackRecords = job.scope.subject !== undefined && (await deps.reader.mayLackRecords(job.scope.subject));
  const gaps = {
    cutAt: next === undefined ? undefined : lastReadAt,
    missingFrom: job.missingFrom,
    lacksEarlierApprovals: mayLackRecords || undefined,
  };
  const foot = writer.foot(job.entries, gaps);
  const done = await writeReceipt(deps, job, { sha256: hash.update(Buffer.from(foot)).digest('hex'), ...gaps });
  return { text: text + foot, done };
}

/** A person's export has only those saved versions whose changes name the person. */
async function describeInScope(
  { reader }: Deps,
  entries: readonly AuditEntry[],
  { person }: ExportScope,
): Promise<readonly AuditLine[]> {
  const lines = await reader.describeEntries(entries);
  if (person === undefined) return lines;
  const isCompared = entries.map((entry) => comparedCharsOf(entry) > 0);
  return lines.filter((line, index) => !isCompared[index] || peopleIn(line).includes(person));
}

function isFileFull({ scope, format, entries, read }: ExportJob): boolean {
  // A subject's export is never truncated: it is read record by record, so no single timestamp could mark the cutoff.
  if (scope.subject !== undefined) return false;
  return entries >= MAX_ENTRIES[format] || read >= MAX_READ;
}

const fractionDone = ({ firstAt, scope }: ExportJob, lastReadAt: Instant): number =>
  firstAt === undefined ? 0 : (lastReadAt - firstAt) / Math.max(1, scope.to - firstAt);

/** The records of these entities keep an event in their outbox until the relay has written its audit entry. */
type UnloggedDeps = { store: Pick<Store, 'query'>; entitiesWithOutbox: readonly EntityName[] };

/** The index `by-owed` sorts records by `owedSince`, the time of their oldest unlogged event or waiting command. */
const outboxRow = z.object({ owedSince: z.number() });

/**
 * Returns the time from which the audit log may lack events of this scope. A subject's export has no such gap, because
 * it reads unlogged events from the subject's records.
 */
async function findGapStart(
  { store, entitiesWithOutbox }: UnloggedDeps,
  { subject, from = 0, to }: ExportScope,
): Promise<Instant | undefined> {
  async function loadOldestTime(entity: EntityName): Promise<readonly Instant[]> {
    for await (const [oldest] of queryPages(store, {
      entity,
      index: 'by-owed',
      range: { from: 1, to: Math.max(1, to) },
    })) {
      if (oldest !== undefined) return [readOrThrow(outboxRow, oldest.value, `stored ${entity}`).owedSince];
    }
    return [];
  }

  if (subject !== undefined) return undefined;
  const times = (await Promise.all(entitiesWithOutbox.map(loadOldestTime))).flat();
  return times.length === 0 ? undefined : Math.max(from, Math.min(...times));
}
