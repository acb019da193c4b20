import type { Clock, EntityName, EntityWrite, Store } from '../ports';
import type { Instant } from '../shared/brand';
import { ConflictError } from '../shared/errors';
import { ok, type Result } from '../shared/result';
import type { TokenUse } from './owed';

/** An event that has not been relayed yet. `sequence` numbers the events of a record, starting at 1. */
export type Owed<E> = {
  readonly sequence: number;
  readonly at: Instant;
  readonly correlation: string;
  readonly token?: TokenUse;
  readonly event: E;
  /** From `Codec.contextsOf`. */
  readonly context?: unknown;
};

/**
 * Stores state and pending events in one write, so that they cannot disagree. `version` counts writes and guards them;
 * `sequence` counts events.
 */
export type Stored<S, E> = {
  readonly id: string;
  readonly version: number;
  readonly sequence: number;
  readonly state: S;
  readonly owed: readonly Owed<E>[];
  /** Ids of the latest commands, newest last. */
  readonly commands: readonly string[];
};

/** Converts records to and from their stored form. */
export type Codec<S, E> = {
  readonly entity: EntityName;
  /** Throws `UnreadableError` if this version of Baton cannot read the value. */
  parse(value: unknown): Stored<S, E>;
  /** Everything but `version`, which the record adds. */
  write(stored: Stored<S, E>): { readonly data: unknown } & Readonly<Record<string, unknown>>;
  /** For each event, what its audit entry keeps of the states before and after it. */
  contextsOf?(before: S | undefined, decided: Decided<S, E>, via?: string): readonly unknown[];
};

/** `via` is where a person or a script gave the command. */
export type CommandId = {
  readonly id: string;
  readonly correlation: string;
  readonly via?: 'slack' | 'jira' | 'api';
  readonly token?: TokenUse;
};

/** A change that can be repeated safely needs no id. */
type Cause = Omit<CommandId, 'id'> & { readonly id?: string };

type Decided<S, E> = { readonly next: S; readonly events: readonly E[] };

/** Pure. `sequence` is the number of the first new event. */
type Decide<S, E, R> = (state: S, now: { at: Instant; sequence: number }) => Result<Decided<S, E>, R>;

/** `repeated` means that the command had been applied before and nothing was done. */
type Applied<S, E> = { readonly stored: Stored<S, E>; readonly repeated: boolean };

export type ChangeOptions<S, E> = {
  readonly attempts?: number;
  /** The record, if it has already been read. */
  readonly current?: Stored<S, E> | undefined;
};

const REMEMBERED_COMMANDS = 20;
const ATTEMPTS = 6;

export type Records<S, E> = ReturnType<typeof createRecords<S, E>>;

/**
 * Versioned records of one entity. Every change is one conditional write; after a conflict, the command is decided
 * again.
 */
export function createRecords<S, E>({ store, clock, codec }: { store: Store; clock: Clock; codec: Codec<S, E> }) {
  const { entity } = codec;
  const toWrite = (stored: Stored<S, E>): EntityWrite => ({
    entity,
    key: stored.id,
    value: { ...codec.write(stored), version: stored.version },
  });

  async function load(id: string): Promise<Stored<S, E> | undefined> {
    const value = await store.getEntity(entity, id);
    return value === undefined ? undefined : codec.parse(value);
  }

  /** Returns the existing record if the id is taken. */
  async function create(id: string, command: Cause, decided: Decided<S, E>): Promise<Applied<S, E>> {
    const blank = { id, version: 0, sequence: 0, owed: [], commands: [], state: decided.next };
    const stored = advance<S, E>(codec, blank, decided, command, clock.now());
    if ((await store.createEntity(entity, id, toWrite(stored).value)) === 'created') return { stored, repeated: false };

    const present = await load(id);
    if (present === undefined) throw new ConflictError(`${entity} ${id} exists and cannot be read`);
    return { stored: present, repeated: true };
  }

  async function change<R>(
    id: string,
    command: CommandId,
    decide: Decide<S, E, R>,
    { attempts = ATTEMPTS, current }: ChangeOptions<S, E> = {},
  ): Promise<Result<Applied<S, E>, R> | undefined> {
    for (let attempt = 0; attempt < attempts; attempt += 1) {
      const stored = attempt === 0 && current !== undefined ? current : await load(id);
      if (stored === undefined) return undefined;
      const outcome = await tryOnce(stored, command, decide);
      if (outcome !== 'conflict') return outcome;
    }
    throw new ConflictError(`${entity} ${id} changed ${attempts} times while it was being decided`);
  }

  async function tryOnce<R>(
    stored: Stored<S, E>,
    command: CommandId,
    decide: Decide<S, E, R>,
  ): Promise<Result<Applied<S, E>, R> | 'conflict'> {
    if (stored.commands.includes(command.id)) return ok({ stored, repeated: true });

    const at = clock.now();
    const decided = decide(stored.state, { at, sequence: stored.sequence + 1 });
    if (!decided.ok) return decided;

    const next = advance(codec, stored, decided.value, command, at);
    const outcome = await store.commit([{ ...toWrite(next), ifVersion: stored.version }]);
    return outcome === 'committed' ? ok({ stored: next, repeated: false }) : 'conflict';
  }

  /** A change that no command asked for, as a conditional write that can be committed together with others. */
  function stage(stored: Stored<S, E>, decided: Decided<S, E>, correlation: string): EntityWrite {
    return { ...toWrite(advance(codec, stored, decided, { correlation }, clock.now())), ifVersion: stored.version };
  }

  /** Removes relayed events from the record and writes their audit entries in the same commit. */
  async function strike(paid: Stored<S, E>, sequences: ReadonlySet<number>, proof: readonly EntityWrite[]) {
    for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
      const stored = attempt === 0 ? paid : await load(paid.id);
      if (stored === undefined || !stored.owed.some((each) => sequences.has(each.sequence))) return;

      const owed = stored.owed.filter((each) => !sequences.has(each.sequence));
      const next = { ...stored, owed, version: stored.version + 1 };
      const outcome = await store.commit([{ ...toWrite(next), ifVersion: stored.version }, ...proof]);
      if (outcome === 'committed') return;
    }
    throw new ConflictError(`${entity} ${paid.id} changed ${ATTEMPTS} times while its events were struck off`);
  }

  return { load, create, change, stage, strike, parse: codec.parse };
}

/** What Baton does in answer to an event carries that event's correlation id, so that one id names the whole path. */
export const correlationAfter = ({ owed }: Stored<unknown, unknown>, own: string): string =>
  owed.at(-1)?.correlation ?? own;

function advance<S, E>(
  codec: Codec<S, E>,
  stored: Stored<S, E>,
  { next, events }: Decided<S, E>,
  command: Cause,
  at: Instant,
): Stored<S, E> {
  const contexts = codec.contextsOf?.(stored.version === 0 ? undefined : stored.state, { next, events }, command.via);
  const added = events.map((event, index) => ({
    sequence: stored.sequence + 1 + index,
    at,
    correlation: command.correlation,
    token: command.token,
    event,
    context: contexts?.[index],
  }));
  return {
    id: stored.id,
    version: stored.version + 1,
    sequence: stored.sequence + events.length,
    state: next,
    owed: [...stored.owed, ...added],
    commands: command.id === undefined ? stored.commands : [...stored.commands, command.id].slice(-REMEMBERED_COMMANDS),
  };
}
