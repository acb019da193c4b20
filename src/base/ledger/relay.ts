import type { Log } from '../ports';
import { type AuditEntry, toAuditWrite } from './audit';
import type { OutboxEntry, Records, StoredRecord } from './record';
import { causedBy } from './tracing';

/** A commit is limited to 25 writes, and needs one for the record plus one audit entry per event. */
const EVENTS_PER_COMMIT = 20;

/**
 * Dispatches a record's outbox events, then removes them and writes their audit entries. A run can safely be repeated,
 * overlap with another or be interrupted, because dispatching is idempotent and unfinished events are relayed again.
 */
export function createRelay<S, E, C = never>({
  records,
  dispatchEvents,
  onOvertaken,
  explain,
  log,
}: {
  records: Pick<Records<S, E, C>, 'load' | 'markRelayed' | 'logFieldsOf'>;
  /** Must not return until the work is done or stored as a separate task. */
  dispatchEvents: (stored: StoredRecord<S, E, C>, events: readonly OutboxEntry<E>[]) => Promise<void>;
  /**
   * Called if new events were added to the record during this run. Those events may have been relayed too early to
   * update the messages that this run sent.
   */
  onOvertaken?: (
    stored: StoredRecord<S, E, C>,
    events: readonly OutboxEntry<E>[],
    latest: StoredRecord<S, E, C>,
  ) => Promise<void>;
  explain: (stored: StoredRecord<S, E, C>, entry: OutboxEntry<E>) => AuditEntry;
  log: Log;
}) {
  /** Announces all events in the outbox. Pass the record as `current` if it has already been read. */
  async function run(id: string, current?: StoredRecord<S, E, C>): Promise<void> {
    let stored = current ?? (await records.load(id));
    while (stored !== undefined && (await announce(stored)) === 'more') stored = await records.load(id);
  }

  /** Announces as many outbox entries as fit into one commit. */
  async function announce(stored: StoredRecord<S, E, C>): Promise<'done' | 'more'> {
    if (stored.outbox.length > 0) await relayBatch(stored, stored.outbox.slice(0, EVENTS_PER_COMMIT));
    return stored.outbox.length > EVENTS_PER_COMMIT ? 'more' : 'done';
  }

  async function relayBatch(stored: StoredRecord<S, E, C>, events: readonly OutboxEntry<E>[]): Promise<void> {
    await causedBy(events[0]?.correlation, () => dispatchEvents(stored, events));
    const latest = await records.markRelayed(
      stored,
      new Set(events.map((each) => each.sequence)),
      events.map((each) => toAuditWrite(explain(stored, each))),
    );
    log.info('events-relayed', {
      ...records.logFieldsOf(stored),
      events: events.length,
      correlation: events.at(-1)?.correlation,
    });
    if (latest !== undefined && latest.sequence > stored.sequence) await onOvertaken?.(stored, events, latest);
  }

  return { run, announce };
}
