import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { type Audit, type AuditEntry, toAuditWrite } from '../../../base/runtime/audit';
import { readOrThrow } from '../../../base/shared/parse';
import { HIDDEN_SUBJECT, type ViewerNames } from '../../../site/subjects/access/viewer-names';
import { subjectRef } from '../../../site/subjects/core/model';
import type { ExportGaps, ExportView } from '../contract';
import type { EntryDescriber } from '../engine';
import { toAuditSubject } from '../reader';
import { type ExportJob, FORMATS, scope } from './job';

/** The entry that each export leaves in the audit log. */
const receipt = z.object({
  type: z.literal('audit.exported'),
  scope,
  format: z.enum(FORMATS),
  entries: z.number(),
  sha256: z.string(),
  missingFrom: z.optional(z.number()),
  cutAt: z.optional(z.number()),
  lacksEarlierApprovals: z.optional(z.boolean()),
});

export const receiptsInput = z.object({
  sha256: z.optional(z.string().check(z.regex(/^[0-9a-f]{64}$/, 'must be 64 hex digits'))),
  cursor: z.optional(z.string().check(z.maxLength(8_000))),
});

const PAGE_SIZE = 25;

/** The key begins with the file's hash, so that the entry can be found from the file. */
const prefixOf = (sha256: string): string => `file-${sha256}-`;

export async function writeReceipt(
  { store, correlation, clock }: Pick<Ports, 'store' | 'correlation' | 'clock'>,
  job: ExportJob,
  file: Pick<ExportView, 'sha256'> & ExportGaps,
): Promise<ExportView> {
  const event = { type: 'audit.exported', scope: job.scope, format: job.format, entries: job.entries, ...file };
  const entry = {
    record: `${prefixOf(file.sha256)}${job.id}`,
    sequence: 1,
    at: clock.now(),
    actor: job.by,
    correlation,
    event,
  };
  const { entity, key, value } = toAuditWrite({ ...entry, list: 'export' });
  await store.createEntity(entity, key, value);
  return toView(entry);
}

export async function listReceipts(
  { audit, names }: { audit: Pick<Audit, 'loadPage' | 'loadLatest'>; names: Pick<ViewerNames, 'fetchVisible'> },
  { sha256, cursor }: z.output<typeof receiptsInput>,
): Promise<{ rows: readonly ExportView[]; cursor?: string }> {
  const page = await (sha256 === undefined
    ? audit.loadLatest('export', PAGE_SIZE, cursor)
    : audit.loadPage({ index: 'by-key', prefix: prefixOf(sha256), limit: PAGE_SIZE, cursor }));
  const visible = await names.fetchVisible(page.entries.flatMap((entry) => receiptIn(entry).scope.subject ?? []));
  const rows = page.entries.map((entry) => {
    const { subject, pool } = receiptIn(entry).scope;
    if (subject === undefined) return toView(entry, pool?.name);
    const named = visible.get(subjectRef(subject));
    return toView(entry, named === undefined ? HIDDEN_SUBJECT[subject.kind] : toAuditSubject(named).name);
  });
  return { rows, cursor: page.cursor };
}

const receiptIn = ({ event }: AuditEntry): z.output<typeof receipt> => readOrThrow(receipt, event, 'audit entry');

function toView(entry: AuditEntry, about?: string): ExportView {
  const {
    scope: { person, from, to },
    format,
    entries,
    sha256,
    cutAt,
    missingFrom,
    lacksEarlierApprovals,
  } = receiptIn(entry);
  return {
    id: entry.record,
    at: entry.at,
    by: entry.actor,
    about,
    person,
    from,
    to,
    format,
    entries,
    sha256,
    cutAt,
    missingFrom,
    lacksEarlierApprovals,
  };
}

export const describeReceipt: EntryDescriber = ({ actor, event }) => {
  const { data } = receipt.safeParse(event);
  if (data === undefined) return undefined;
  const text = [{ person: actor }, ` exported the audit log as ${data.format.toUpperCase()}. SHA-256: ${data.sha256}`];
  return { kind: 'export', text, on: data.scope.subject, pool: data.scope.pool?.name };
};
