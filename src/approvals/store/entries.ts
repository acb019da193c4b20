import { type AuditEntry, toEntry } from '../../base/ledger/audit';
import type { OutboxEntry } from '../../base/ledger/record';
import { readOrThrow } from '../../base/shared/parse';
import type { ApprovalEvent, HistoryEntry, HistoryPage } from '../core/event';
import { keyOfEarlierComment, remarksOfPastRounds } from '../core/steps/remarks';
import { approvalEvent } from '../schema/record-schema';
import { parseApprovedContent } from './approved';
import type { StoredApproval } from './store';

type ReadAudit = (record: string, sequences: readonly number[]) => Promise<ReadonlyMap<number, AuditEntry>>;

const PAGE = 50;

/**
 * Reads a page of an approval's events by key, oldest first. Events that are not in the audit log yet are read from the
 * record.
 */
export async function readHistory(stored: StoredApproval, readAudit: ReadAudit, from = 1): Promise<HistoryPage> {
  const last = Math.min(stored.sequence, from + PAGE - 1);
  const sequences = Array.from({ length: Math.max(0, last - from + 1) }, (_, n) => from + n);
  const audit = await readAudit(stored.id, sequences);
  const unrelayed = new Map(stored.outbox.map((each) => [each.sequence, toAuditEntry(stored, each)]));
  const entries = sequences.flatMap((sequence): readonly HistoryEntry[] => {
    const entry = audit.get(sequence) ?? unrelayed.get(sequence);
    if (entry === undefined) return [];
    const { at, correlation } = entry;
    const event = readOrThrow(approvalEvent, entry.event, 'event of the audit log');
    return [{ sequence, at, correlation, event, approved: parseApprovedContent(entry.context) }];
  });
  return { entries, next: last < stored.sequence ? last + 1 : undefined };
}

/** Reads one event, which is in the record until it is relayed. */
export async function readEvent(
  { id, outbox }: StoredApproval,
  readAudit: ReadAudit,
  sequence: number,
): Promise<ApprovalEvent | undefined> {
  const own = outbox.find((each) => each.sequence === sequence);
  if (own !== undefined) return own.event;
  const entry = (await readAudit(id, [sequence])).get(sequence);
  return entry && readOrThrow(approvalEvent, entry.event, 'event of the audit log');
}

export function toAuditEntry({ id, state }: StoredApproval, outboxEntry: OutboxEntry<ApprovalEvent>): AuditEntry {
  const { definition, subject } = state;
  const context = { definition: definition.id, definitionVersion: definition.version, subject: subject.id };
  const entry = toEntry(id, outboxEntry, actorOf(outboxEntry.event));
  const notRenewed =
    outboxEntry.event.type === 'approval.renewing' && state.status !== 'pending' ? state.notRenewed : undefined;
  return { ...entry, event: { ...entry.event, ...context, notRenewed, submission: undefined } };
}

function actorOf(event: ApprovalEvent): string {
  if (!('by' in event)) return 'system';
  if (typeof event.by === 'string') return event.by;
  return event.by.type === 'account' ? event.by.accountId : 'system';
}

/**
 * Reads the comments on decisions, and the questions, answers and notes, keyed by sequence. A comment comes from the
 * record until its event is relayed, and from the audit log after that.
 */
export async function readComments(stored: StoredApproval, readAudit: ReadAudit): Promise<ReadonlyMap<number, string>> {
  const [own, earlier] = await Promise.all([readOwnComments(stored, readAudit), readEarlierReasons(stored, readAudit)]);
  return new Map([...own, ...earlier]);
}

/** Why the request before this one was rejected. The reasons stay in its audit entries, where erasure finds them. */
async function readEarlierReasons(
  { state }: StoredApproval,
  readAudit: ReadAudit,
): Promise<readonly [number, string][]> {
  const rejected = state.status === 'pending' ? state.listing?.rejected : undefined;
  if (!rejected?.decisions.length) return [];
  const entries = await readAudit(
    rejected.id,
    rejected.decisions.map(({ sequence }) => sequence),
  );
  return [...entries].flatMap(([sequence, { event }]): [number, string][] =>
    'comment' in event && typeof event.comment === 'string' ? [[keyOfEarlierComment(sequence), event.comment]] : [],
  );
}

async function readOwnComments(stored: StoredApproval, readAudit: ReadAudit): Promise<ReadonlyMap<number, string>> {
  const decisions = stored.state.steps
    .flatMap(({ approvers }) => approvers)
    .flatMap(({ decision }) => (decision?.commented ? [decision.sequence] : []));
  const questions = (stored.state.questions ?? []).flatMap(({ sequence, answer }) =>
    answer ? [sequence, answer.sequence] : [sequence],
  );
  const sequences = [...decisions, ...questions, ...remarksOfPastRounds(stored.state).map(({ sequence }) => sequence)];
  if (sequences.length === 0) return new Map();

  const audit = await readAudit(stored.id, sequences);
  const unrelayed = new Map(stored.outbox.map((each) => [each.sequence, each.event]));
  return new Map(
    sequences.flatMap((sequence) => {
      const event = unrelayed.get(sequence) ?? audit.get(sequence)?.event;
      const comment = event !== undefined && 'comment' in event ? event.comment : undefined;
      return typeof comment === 'string' ? [[sequence, comment] as const] : [];
    }),
  );
}
