import { type Audit, type AuditEntry, auditKey } from '../../base/runtime/audit';
import { tokenUse } from '../../base/runtime/outbox';
import { inParallel } from '../../base/shared/parallel';
import { HIDDEN_SUBJECT, type NamedSubject, type ViewerNames } from '../../site/subjects/access/viewer-names';
import { subjectRef } from '../../site/subjects/core/model';
import type { AuditLine, AuditSubject } from './contract';
import type { AuditedRecord, DescriberFor, Description, EngineAudit, EntryDescriber } from './engine';

type Deps = {
  audit: Pick<Audit, 'read'>;
  names: Pick<ViewerNames, 'fetchVisible'>;
  engines: readonly EngineAudit[];
  /** One describer factory for each record type that has audit entries. */
  recordWords: readonly DescriberFor[];
  /** Describers for entries that belong to no engine. */
  others: readonly EntryDescriber[];
};

export type EntryRef = { readonly record: AuditedRecord; readonly sequence: number };

export type AuditReader = Required<Pick<EngineAudit, 'loadAuditedRecords' | 'mayLackRecords'>> & {
  /** Reads by key, so that entries the index doesn't list yet are included. Returns them oldest first. */
  read(refs: readonly EntryRef[]): Promise<readonly AuditEntry[]>;
  /** Turns entries into readable lines, leaving out anything that Jira or Confluence hides from the viewer. */
  describeEntries(entries: readonly AuditEntry[]): Promise<readonly AuditLine[]>;
};

const SOURCES: Readonly<Record<string, string>> = {
  slack: 'Slack',
  jira: 'Jira',
  confluence: 'Confluence',
  email: 'Email',
  api: 'API',
};

export const createReader = ({ audit, names, engines, recordWords, others }: Deps): AuditReader => ({
  loadAuditedRecords: async (subject) =>
    (await Promise.all(engines.map((engine) => engine.loadAuditedRecords(subject)))).flat(),

  mayLackRecords: async (subject) =>
    (await Promise.all(engines.map((engine) => engine.mayLackRecords?.(subject)))).includes(true),

  async read(refs) {
    const records = [...new Set(refs.map(({ record }) => record))];
    const entries = await inParallel(records, (record) => {
      const sequences = refs.filter((ref) => ref.record === record).map(({ sequence }) => sequence);
      return loadEntries(audit, record, sequences);
    });
    return entries.flat().sort(inTimeOrder);
  },

  async describeEntries(entries) {
    const describers = [...(await Promise.all(recordWords.map((describerFor) => describerFor(entries)))), ...others];
    const described = entries.map((entry) => ({ entry, ...descriptionOf(entry, describers) }));
    const visible = await names.fetchVisible(described.flatMap(({ on }) => on ?? []));
    return described.map(({ entry, on, quote = [], ...description }) => {
      const line = toLine(entry, description);
      if (on === undefined) return line;
      const subject = visible.get(subjectRef(on));
      if (subject !== undefined) return { ...line, text: [...line.text, ...quote], subject: toAuditSubject(subject) };
      return {
        ...line,
        subject: { name: HIDDEN_SUBJECT[on.kind] },
        remark: undefined,
        grounds: undefined,
        content: undefined,
        approved: undefined,
      };
    });
  },
});

/** An entry that the relay hasn't logged yet comes from the record's outbox. */
async function loadEntries(
  audit: Deps['audit'],
  record: AuditedRecord,
  sequences: readonly number[],
): Promise<readonly AuditEntry[]> {
  const logged = await audit.read(record.id, sequences);
  return sequences.flatMap(
    (sequence) => logged.get(sequence) ?? record.outbox.find((entry) => entry.sequence === sequence) ?? [],
  );
}

/** Refers to every entry of these records. A record's entries are numbered from 1 to its `sequence`. */
export const refsOf = (records: readonly AuditedRecord[]): readonly EntryRef[] =>
  records.flatMap((record) => Array.from({ length: record.sequence }, (_, n) => ({ record, sequence: n + 1 })));

export const inTimeOrder = (one: AuditEntry, other: AuditEntry): number =>
  one.at - other.at || one.record.localeCompare(other.record, 'en') || one.sequence - other.sequence;

export const toAuditSubject = ({ id, key, title }: NamedSubject): AuditSubject => ({
  name: `${key} ${title}`.trim(),
  query: key || id,
});

/** An entry without a description is listed by its type, so that an export leaves nothing out. */
function descriptionOf(entry: AuditEntry, describers: readonly EntryDescriber[]): Description {
  for (const describe of describers) {
    const description = describe(entry);
    if (description !== undefined) return description;
  }
  return { kind: 'event', text: [entry.event.type] };
}

function toLine({ record, sequence, at, actor, correlation, event }: AuditEntry, description: Description): AuditLine {
  const token = tokenUse.safeParse(event.token).data;
  return {
    ...description,
    id: auditKey(record, sequence),
    at,
    type: event.type,
    correlation,
    actor: actor === 'system' ? undefined : actor,
    source: token === undefined ? SOURCES[description.source ?? ''] : `API token “${token.name}”`,
  };
}
