import type { Clock, EntityName, EntityWrite, LogFields, Store } from '../ports';
import type { Instant } from '../shared/brand';
import { ConflictError } from '../shared/errors';
import { asRecord } from '../shared/parse';
import { ok, type Result } from '../shared/result';
import { retryOnConflict } from './document';
import type { TokenUse } from './outbox';
import type { Submission } from './submission';

/**
 * Loads and writes records, such as approvals and assignments. A change stores the new state together with its events,
 * which wait in the record's outbox until `relay.ts` has passed them on.
 *
 * Throughout, `S` is a record's state, `E` its event, `C` the command of a stored click, and `R` a refusal.
 */

/** An event that has not been relayed yet. `sequence` numbers the events of a record, starting at 1. */
export type OutboxEntry<E> = {
  readonly sequence: number;
  readonly at: Instant;
  readonly correlation: string;
  readonly token?: TokenUse;
  readonly isBulk?: boolean;
  readonly event: E;
  /** From `Codec.contextsOf`. */
  readonly context?: unknown;
};

/**
 * The state and the outbox are stored in one write, so they can't get out of sync. `version` counts writes and detects
 * conflicts; `sequence` counts events.
 */
export type StoredRecord<S, E, C = never> = {
  readonly id: string;
  readonly version: number;
  readonly sequence: number;
  readonly state: S;
  readonly outbox: readonly OutboxEntry<E>[];
  /** Clicks that are waiting for their access check, oldest first. */
  readonly submitted?: readonly Submission<C>[];
  /** The product has asked Baton to pause its reads until this time, so submissions and deadlines wait. */
  readonly pausedUntil?: Instant;
  /** IDs of the most recent commands, newest last, so that a repeated command is applied only once. */
  readonly commands: readonly string[];
};

/** Converts records to and from their stored form. */
export type Codec<S, E, C = never> = {
  readonly entity: EntityName;
  /** Throws `UnreadableError` if this version of Baton cannot read the value. */
  parse(value: unknown): StoredRecord<S, E, C>;
  /** Returns all stored fields except `version`, which the caller adds. */
  write(stored: StoredRecord<S, E, C>): { readonly data: unknown } & Readonly<Record<string, unknown>>;
  /** Returns, for each event, the details from the old and new state to include in its audit entry. */
  contextsOf?(before: S | undefined, decided: Transition<S, E>, via?: string): readonly unknown[];
  /** The fields to log for a record, in addition to its ID. */
  logFieldsOf?(state: S): LogFields;
};

/**
 * Returns the function that converts a stored row to the present format, before its schema parses it. That runs on
 * every read, and the next write stores the result. A row that is present, newer, or damaged is returned as it is.
 * `earlier` parses what the conversions read. Each of them applies to the rows from before its `format`.
 */
export function defineUpgrade<Data>(
  earlier: { safeParse(data: unknown): { readonly data?: Data } },
  conversions: readonly { readonly format: number; convert(data: Data): Data }[],
): (row: unknown) => unknown {
  return (row) => {
    const { data } = asRecord(row);
    const due = conversions.filter(({ format }) => format > Number(asRecord(data).v));
    const parsed = due.length === 0 ? undefined : earlier.safeParse(data).data;
    if (parsed === undefined) return row;
    return { ...asRecord(row), data: due.reduce<Data>((converted, { convert }) => convert(converted), parsed) };
  };
}

/** `via` is the channel through which a person or a script sent the command. */
export type CommandId = {
  readonly id: string;
  readonly correlation: string;
  readonly via?: 'slack' | 'jira' | 'confluence' | 'api';
  /** Set if the command is part of one action on many records. */
  readonly isBulk?: boolean;
  readonly token?: TokenUse;
};

/** `id` is optional, because a change that is safe to repeat doesn't need one. */
export type Cause = Omit<CommandId, 'id'> & { readonly id?: string };

type Transition<S, E> = { readonly next: S; readonly events: readonly E[] };

/** Pure. `sequence` is the number of the first new event. */
type Decider<S, E, R> = (state: S, now: { at: Instant; sequence: number }) => Result<Transition<S, E>, R>;

/** `repeated` means that the command had already been applied, so nothing changed. */
type ApplyResult<S, E, C> = { readonly stored: StoredRecord<S, E, C>; readonly repeated: boolean };

export type ChangeOptions<S, E, C = never> = {
  readonly attempts?: number;
  /** The record, if it has already been read. */
  readonly current?: StoredRecord<S, E, C> | undefined;
};

/** A repeated command is recognized by its ID. It would count twice if this many others came in between. */
const REMEMBERED_COMMANDS = 20;
const ATTEMPTS = 6;

export type Records<S, E, C = never> = ReturnType<typeof createRecords<S, E, C>>;

/**
 * Manages the versioned records of one entity. Every change is one conditional write; after a conflict, the command is
 * evaluated again on the new state.
 */
export function createRecords<S, E, C = never>({
  store,
  clock,
  codec,
}: {
  store: Store;
  clock: Clock;
  codec: Codec<S, E, C>;
}) {
  const { entity } = codec;
  const toWrite = (stored: StoredRecord<S, E, C>): EntityWrite => ({
    entity,
    key: stored.id,
    value: { ...codec.write(stored), version: stored.version },
  });

  async function load(id: string): Promise<StoredRecord<S, E, C> | undefined> {
    const value = await store.getEntity(entity, id);
    return value === undefined ? undefined : codec.parse(value);
  }

  /** Returns the existing record if the id is taken. */
  async function create(id: string, command: Cause, decided: Transition<S, E>): Promise<ApplyResult<S, E, C>> {
    const blank = { id, version: 0, sequence: 0, outbox: [], commands: [], state: decided.next };
    const stored = applyTransition<S, E, C>(codec, blank, decided, command, clock.now());
    if ((await store.createEntity(entity, id, toWrite(stored).value)) === 'created') return { stored, repeated: false };

    const existing = await load(id);
    if (existing === undefined) throw new ConflictError(`${entity} ${id} exists and cannot be read`);
    return { stored: existing, repeated: true };
  }

  /**
   * Decides on one command and stores the result, unless it is refused or a repeat. Returns undefined for a missing
   * record.
   */
  async function change<R>(
    id: string,
    command: CommandId,
    decide: Decider<S, E, R>,
    { attempts = ATTEMPTS, current }: ChangeOptions<S, E, C> = {},
  ): Promise<Result<ApplyResult<S, E, C>, R> | undefined> {
    for (let attempt = 0; attempt < attempts; attempt += 1) {
      const stored = attempt === 0 && current !== undefined ? current : await load(id);
      if (stored === undefined) return undefined;
      const outcome = await tryOnce(stored, command, decide);
      if (outcome !== 'conflict') return outcome;
    }
    throw new ConflictError(`${entity} ${id} changed ${attempts} times while it was being decided`);
  }

  async function tryOnce<R>(
    stored: StoredRecord<S, E, C>,
    command: CommandId,
    decide: Decider<S, E, R>,
  ): Promise<Result<ApplyResult<S, E, C>, R> | 'conflict'> {
    if (stored.commands.includes(command.id)) return ok({ stored, repeated: true });

    const at = clock.now();
    const decided = decide(stored.state, { at, sequence: stored.sequence + 1 });
    if (!decided.ok) return decided;

    const next = applyTransition(codec, stored, decided.value, command, at);
    const outcome = await store.commit([{ ...toWrite(next), ifVersion: stored.version }]);
    return outcome === 'committed' ? ok({ stored: next, repeated: false }) : 'conflict';
  }

  /** Builds a conditional write that can be committed together with others, for a change that no command caused. */
  function stage(stored: StoredRecord<S, E, C>, decided: Transition<S, E>, correlation: string): EntityWrite {
    return {
      ...toWrite(applyTransition(codec, stored, decided, { correlation }, clock.now())),
      ifVersion: stored.version,
    };
  }

  /**
   * Stores the changes from several commands in one write. The caller may have changed the submissions in `stored`
   * since reading it. Returns undefined if another write came first.
   */
  async function save(
    stored: StoredRecord<S, E, C>,
    changes: readonly (Transition<S, E> & { readonly cause: Cause })[],
    at: Instant,
  ): Promise<StoredRecord<S, E, C> | undefined> {
    const changed = changes.reduce(
      (record, transition) => applyTransition(codec, record, transition, transition.cause, at),
      stored,
    );
    // One write is one version, however many transitions it stores.
    const next = { ...changed, version: stored.version + 1 };
    return (await store.commit([{ ...toWrite(next), ifVersion: stored.version }])) === 'committed' ? next : undefined;
  }

  /**
   * Retries `attempt` on the latest record until it returns a value. `attempt` returns undefined if another write came
   * first.
   */
  function retryUntilSaved<T>(
    loaded: StoredRecord<S, E, C>,
    attempt: (stored: StoredRecord<S, E, C>) => Promise<T | undefined>,
    attempts?: number,
  ): Promise<T> {
    let stored = loaded;
    const reload = async () => {
      stored = (await load(loaded.id)) ?? loaded;
    };
    return retryOnConflict(`${entity} ${loaded.id}`, () => attempt(stored), { attempts, pause: reload });
  }

  /**
   * Removes relayed events from the record and writes their audit entries in the same commit. Returns the record as it
   * was last read.
   */
  async function markRelayed(
    relayed: StoredRecord<S, E, C>,
    sequences: ReadonlySet<number>,
    auditWrites: readonly EntityWrite[],
  ) {
    for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
      const stored = attempt === 0 ? relayed : await load(relayed.id);
      // Another run may have removed the events already.
      if (stored === undefined || !stored.outbox.some((entry) => sequences.has(entry.sequence))) return stored;

      const outbox = stored.outbox.filter((entry) => !sequences.has(entry.sequence));
      const next = { ...stored, outbox, version: stored.version + 1 };
      const outcome = await store.commit([{ ...toWrite(next), ifVersion: stored.version }, ...auditWrites]);
      if (outcome === 'committed') return stored;
    }
    throw new ConflictError(`${entity} ${relayed.id} changed ${ATTEMPTS} times while its events were struck off`);
  }

  const logFieldsOf = ({ id, state }: StoredRecord<S, E, C>): LogFields => ({
    record: id,
    ...codec.logFieldsOf?.(state),
  });

  return { load, create, change, save, retryUntilSaved, stage, markRelayed, logFieldsOf, parse: codec.parse };
}

/** Work caused by an event reuses that event's correlation id, so that one id traces the whole chain. */
export const correlationAfter = ({ outbox }: StoredRecord<unknown, unknown, unknown>, fallback: string): string =>
  outbox.at(-1)?.correlation ?? fallback;

/** Returns when the record's oldest outbox entry or submission was added, or 0 if there is none. */
export const oldestPendingAt = ({
  outbox,
  submitted,
}: Pick<StoredRecord<unknown, unknown, unknown>, 'outbox' | 'submitted'>): Instant =>
  outbox[0]?.at ?? submitted?.[0]?.receivedAt ?? 0;

/** Returns the record's next version, with the new state and with the events added to its outbox. */
function applyTransition<S, E, C>(
  codec: Codec<S, E, C>,
  stored: StoredRecord<S, E, C>,
  { next, events }: Transition<S, E>,
  command: Cause,
  at: Instant,
): StoredRecord<S, E, C> {
  const isNewRecord = stored.version === 0;
  const stateBefore = isNewRecord ? undefined : stored.state;
  const contexts = codec.contextsOf?.(stateBefore, { next, events }, command.via);
  const newEntries = events.map((event, index) => ({
    sequence: stored.sequence + 1 + index,
    at,
    correlation: command.correlation,
    token: command.token,
    isBulk: command.isBulk || undefined,
    event,
    context: contexts?.[index],
  }));
  return {
    ...stored,
    version: stored.version + 1,
    sequence: stored.sequence + events.length,
    state: next,
    outbox: [...stored.outbox, ...newEntries],
    commands: command.id === undefined ? stored.commands : [...stored.commands, command.id].slice(-REMEMBERED_COMMANDS),
  };
}
