import { isDeepStrictEqual } from 'node:util';
import { retryAt } from '../base/ledger/judge';
import type { ChangeOptions, Records, Stored } from '../base/ledger/record';
import { fitsInRecord, type Submission } from '../base/ledger/submission';
import type { Ports } from '../base/ports';
import type { Instant } from '../base/shared/brand';
import { ConflictError, describeError } from '../base/shared/errors';
import { err, ok, type Result } from '../base/shared/result';
import type { Done, Outcome, Refused } from '../messaging/bridge/engine';
import { refusedBy } from '../messaging/bridge/words';

export const SAVING = 'Saving your decision…';
export const DELAYED = 'Jira isn’t responding. Baton has your decision, and checks it as soon as Jira is back.';

const SAVED: Done = { text: () => SAVING, isShown: true };
const REPLACED: Done = { text: () => 'Saving this decision instead of your earlier one…', isShown: false };
const ALREADY_SAVING: Refused = {
  code: 'already-saving',
  text: () => 'Baton is already saving your decision.',
  forEveryone: false,
};
const NO_ROOM: Refused = {
  code: 'too-many-waiting',
  text: () => 'Baton is still saving other decisions. Try again in a moment.',
  forEveryone: false,
  isTemporary: true,
};

const ATTEMPTS = 6;
const LONGEST_PAUSE_MS = 5 * 60_000;

type Rules<S, C> = {
  /** Refuses a click only for reasons that fresh facts could not change. */
  refusalOf(state: S, click: Submission<C>): Refused | undefined;
  /** Whether a person's later command replaces their earlier one. */
  replaces(later: C, earlier: C): boolean;
};

export const hasSubmissions = ({ submitted = [] }: Stored<unknown, unknown, unknown>): boolean => submitted.length > 0;

export const isCheckDue = (stored: Stored<unknown, unknown, unknown>, at: Instant): boolean =>
  hasSubmissions(stored) && (stored.pausedUntil ?? at) <= at;

export const withoutSubmissions = <S, E, C>(stored: Stored<S, E, C>): Stored<S, E, C> => ({
  ...stored,
  submitted: undefined,
  pausedUntil: undefined,
});

/** Stores clicks with their assignment or schedule, where they change nothing until they are checked. */
export function createSubmit<S, E, C>(records: Records<S, E, C>, rules: Rules<S, C>) {
  function add(
    { state, submitted: waiting = [] }: Stored<S, E, C>,
    click: Submission<C>,
  ): Result<{ submitted: readonly Submission<C>[]; done: Done }, Refused> {
    const earlier = waiting.find(({ by, command }) => by === click.by && rules.replaces(click.command, command));
    if (isDeepStrictEqual(earlier?.command, JSON.parse(JSON.stringify(click.command)))) return err(ALREADY_SAVING);
    const refusal = rules.refusalOf(state, click);
    if (refusal !== undefined) return err(refusal);
    const submitted = [...waiting.filter((each) => each !== earlier), click];
    return fitsInRecord(submitted) ? ok({ submitted, done: earlier === undefined ? SAVED : REPLACED }) : err(NO_ROOM);
  }

  async function tryOnce(stored: Stored<S, E, C> | undefined, click: Submission<C>): Promise<Outcome | undefined> {
    if (stored === undefined) return err(refusedBy('message-unknown'));
    if (stored.commands.includes(click.id)) return ok(SAVED);
    const added = add(stored, click);
    if (!added.ok) return added;
    const { submitted, done } = added.value;
    const remembered = { next: stored.state, events: [], cause: click };
    return (await records.save({ ...stored, submitted }, [remembered], click.receivedAt)) && ok(done);
  }

  return async function submit(
    id: string,
    click: Submission<C>,
    { attempts = ATTEMPTS, current }: ChangeOptions<S, E, C> = {},
  ): Promise<Outcome> {
    for (let attempt = 0; attempt < attempts; attempt += 1) {
      const outcome = await tryOnce((attempt === 0 ? current : undefined) ?? (await records.load(id)), click);
      if (outcome !== undefined) return outcome;
    }
    throw new ConflictError(`${id} changed ${attempts} times while a click was being stored`);
  };
}

type DelayDeps<S, E, C> = Pick<Ports, 'clock'> & { records: Records<S, E, C> };
/** `delayed` are the clicks that are postponed for the first time. */
type Delayed<S, E, C> = { stored: Stored<S, E, C>; delayed: readonly Submission<C>[] };

/**
 * Postpones checking a record's clicks, which also postpones the record's deadlines. Returns undefined if another write
 * came first.
 */
export async function pauseCheck<S, E, C>(
  { records, clock, log }: DelayDeps<S, E, C> & Pick<Ports, 'log'>,
  before: Stored<S, E, C>,
  error: unknown,
): Promise<(Delayed<S, E, C> & { until: Instant }) | undefined> {
  log.warn('clicks-postponed', { record: before.id, ...describeError(error) });
  const [at, waiting] = [clock.now(), before.submitted ?? []];
  const until = retryAt(waiting[0]?.receivedAt ?? at, at, { error, longestMs: LONGEST_PAUSE_MS });
  const saved = await saveDelayed({ records, clock }, { ...before, pausedUntil: until });
  return saved && { ...saved, until };
}

/** Marks the clicks that arrived after the check was postponed. Returns undefined if it stored nothing. */
export const markDelayed = async <S, E, C>(
  deps: DelayDeps<S, E, C>,
  before: Stored<S, E, C>,
): Promise<Delayed<S, E, C> | undefined> =>
  before.submitted?.some(({ isDelayed }) => !isDelayed) ? saveDelayed(deps, before) : undefined;

async function saveDelayed<S, E, C>(
  { records, clock }: DelayDeps<S, E, C>,
  before: Stored<S, E, C>,
): Promise<Delayed<S, E, C> | undefined> {
  const { submitted: waiting = [] } = before;
  const submitted = waiting.map((each) => ({ ...each, isDelayed: true as const }));
  const stored = await records.save({ ...before, submitted }, [], clock.now());
  return stored && { stored, delayed: waiting.filter(({ isDelayed }) => !isDelayed) };
}
