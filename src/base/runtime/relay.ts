import type { Log } from '../ports';
import { type AuditEntry, toAuditWrite } from './audit';
import type { OutboxEntry, Records, StoredRecord } from './record';
import { causedBy } from './tracing';

/**
 * The relay empties a record's outbox: it dispatches the events, and then replaces them with audit entries in one
 * commit. A run can safely be repeated, overlap with another, or be interrupted, because dispatching is idempotent and
 * unfinished events are relayed again.
 */

/** A commit is limited to 25 writes, and needs one for the record plus one audit entry per event. */
const EVENTS_PER_COMMIT = 20;

/** `S`, `E`, and `C` are the record's state, event, and command. */
type Deps<S, E, C> = {
  records: Pick<Records<S, E, C>, 'load' | 'markRelayed' | 'logFieldsOf'>;
  /** Must not return until the work is done or stored as a separate task. */
  dispatchEvents: (stored: StoredRecord<S, E, C>, events: readonly OutboxEntry<E>[]) => Promise<void>;
  /**
   * Called if the record got new events during this run. Another run may have relayed those before this run's messages
   * existed, so these messages may be out of date.
   */
  onOvertaken?: (
    stored: StoredRecord<S, E, C>,
    events: readonly OutboxEntry<E>[],
    latest: StoredRecord<S, E, C>,
  ) => Promise<void>;
  /** Builds the audit entry of an event. */
  explain: (stored: StoredRecord<S, E, C>, entry: OutboxEntry<E>) => AuditEntry;
  log: Log;
};

export function createRelay<S, E, C = never>({ records, dispatchEvents, onOvertaken, explain, log }: Deps<S, E, C>) {
  /** Announces all events in the outbox. Pass the record as `current` if it has already been read. */
  async function run(id: string, current?: StoredRecord<S, E, C>): Promise<void> {
    let stored = current ?? (await records.load(id));
    while (stored !== undefined) {
      if ((await announce(stored)) === 'done') return;
      stored = await records.load(id);
    }
  }

  /** Announces as many outbox entries as fit into one commit. */
  async function announce(stored: StoredRecord<S, E, C>): Promise<'done' | 'more'> {
    if (stored.outbox.length > 0) await relayBatch(stored, stored.outbox.slice(0, EVENTS_PER_COMMIT));
    return stored.outbox.length > EVENTS_PER_COMMIT ? 'more' : 'done';
  }

  async function relayBatch(stored: StoredRecord<S, E, C>, events: readonly OutboxEntry<E>[]): Promise<void> {
    await causedBy(events[0]?.correlation, () => dispatchEvents(stored, events));
    const sequences = new Set(events.map((entry) => entry.sequence));
    const auditWrites = events.map((entry) => toAuditWrite(explain(stored, entry)));
    const latest = await records.markRelayed(stored, sequences, auditWrites);
    log.info('events-relayed', {
      ...records.logFieldsOf(stored),
      events: events.length,
      correlation: events.at(-1)?.correlation,
    });
    const hasNewEvents = latest !== undefined && latest.sequence > stored.sequence;
    if (hasNewEvents) await onOvertaken?.(stored, events, latest);
  }

  return { run, announce };
}
