import { type AuditEntry, toEntry } from '../../base/runtime/audit';
import type { OutboxEntry } from '../../base/runtime/record';
import { readOrThrow } from '../../base/shared/parse';
import type { ApprovalEvent, HistoryEntry, HistoryPage } from '../core/event';
import { keyOfEarlierComment, remarksOfPastRounds } from '../core/steps/remarks';
import { approvalEvent } from '../schema/record-schema';
import { parseApprovedContent } from './approved';
import type { StoredApproval } from './store';

/**
 * Reads an approval's events, and the comments in them. Events are numbered by `sequence`, from 1. Each is in the
 * record's outbox until it is relayed, and in the audit log after that, so readers look in both.
 */

type ReadAudit = (record: string, sequences: readonly number[]) => Promise<ReadonlyMap<number, AuditEntry>>;

const PAGE_SIZE = 50;

/** Reads a page of events, oldest first. */
export async function readHistory(stored: StoredApproval, readAudit: ReadAudit, from = 1): Promise<HistoryPage> {
  const last = Math.min(stored.sequence, from + PAGE_SIZE - 1);
  const sequences = Array.from({ length: Math.max(0, last - from + 1) }, (_, offset) => from + offset);
  const audit = await readAudit(stored.id, sequences);
  const unrelayed = new Map(stored.outbox.map((waiting) => [waiting.sequence, toAuditEntry(stored, waiting)]));
  const entries = sequences.flatMap((sequence): readonly HistoryEntry[] => {
    const entry = audit.get(sequence) ?? unrelayed.get(sequence);
    if (entry === undefined) return [];
    const { at, correlation } = entry;
    const event = readOrThrow(approvalEvent, entry.event, 'event of the audit log');
    return [{ sequence, at, correlation, event, approved: parseApprovedContent(entry.context) }];
  });
  return { entries, next: last < stored.sequence ? last + 1 : undefined };
}

export async function readEvent(
  { id, outbox }: StoredApproval,
  readAudit: ReadAudit,
  sequence: number,
): Promise<ApprovalEvent | undefined> {
  const unrelayed = outbox.find((waiting) => waiting.sequence === sequence);
  if (unrelayed !== undefined) return unrelayed.event;
  const entry = (await readAudit(id, [sequence])).get(sequence);
  return entry && readOrThrow(approvalEvent, entry.event, 'event of the audit log');
}

/** Adds the definition and the subject to the event, and leaves out the stored click that a refusal carries. */
export function toAuditEntry({ id, state }: StoredApproval, outboxEntry: OutboxEntry<ApprovalEvent>): AuditEntry {
  const { definition, subject } = state;
  const context = { definition: definition.id, definitionVersion: definition.version, subject: subject.id };
  const entry = toEntry(id, outboxEntry, actorOf(outboxEntry.event));
  const notRenewed =
    outboxEntry.event.type === 'approval.renewing' && state.status !== 'pending' ? state.notRenewed : undefined;
  return { ...entry, event: { ...entry.event, ...context, notRenewed, submission: undefined } };
}

function actorOf(event: ApprovalEvent): string {
  if (!('by' in event) || event.by === undefined) return 'system';
  if (typeof event.by === 'string') return event.by;
  return event.by.type === 'account' ? event.by.accountId : 'system';
}

/** Reads the comments on decisions, and the questions, answers and notes, keyed by sequence. */
export async function readComments(stored: StoredApproval, readAudit: ReadAudit): Promise<ReadonlyMap<number, string>> {
  const [comments, earlierReasons] = await Promise.all([
    readOwnComments(stored, readAudit),
    readEarlierReasons(stored, readAudit),
  ]);
  return new Map([...comments, ...earlierReasons]);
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
  const unrelayed = new Map(stored.outbox.map((entry) => [entry.sequence, entry.event]));
  return new Map(
    sequences.flatMap((sequence) => {
      const event = unrelayed.get(sequence) ?? audit.get(sequence)?.event;
      const comment = event !== undefined && 'comment' in event ? event.comment : undefined;
      return typeof comment === 'string' ? [[sequence, comment] as const] : [];
    }),
  );
}
