import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import { observeRefusal } from '../../base/runtime/observations';
import { type AccountId, type ExternalId, emailOf, toFormerId } from '../../base/shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS } from '../../base/shared/durations';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { forgetAddressOwner } from '../../site/people/address-owners';
import { accountsIn } from '../../site/people/core/erasure';
import { noteErased } from '../../site/people/erased';
import { forgetMatches } from '../../site/people/person-cache';
import type { Secret } from '../module';
import type { PersonalDataView } from './contract';
import { mentionsErasedPerson } from './core/accounts';
import { addressOf } from './core/addresses';
import { eraseCachedTexts, eraseClickSenders, eraseFromSecrets, eraseRow } from './erase';
import { ACCOUNTS_PER_REPORT, reportInBatches } from './report-accounts';
import { personalDataTask } from './tasks';
import { position, type WalkedRow, type WalkPosition, walkRowsAfter } from './walk';

/**
 * Once a week, Baton reports all stored accounts to Atlassian, and erases those that were closed.
 * https://developer.atlassian.com/platform/forge/user-privacy-guidelines/
 *
 * Such a cycle walks through the whole store in each phase: `report`, and then `erase` and `erase-again` if there is
 * anyone to erase. Each queued step handles some rows, stores where it stopped, and queues the next step.
 */

const counts = z.object({ reported: z.number(), refused: z.number(), closed: z.number() });
const NO_COUNTS = { reported: 0, refused: 0, closed: 0 };

const cycle = z.object({
  v: z.literal(1),
  startedAt: z.number(),
  /** The second erasure pass catches rows that were written during the first. */
  phase: z.enum(['report', 'erase', 'erase-again', 'done']),
  /** The last row that this phase has handled. Undefined at the start of a phase. */
  after: z.optional(position),
  /** Set if an admin began this cycle to erase an address. It reports nothing, and keeps the last report's `startedAt`. */
  erasingSince: z.optional(z.number()),
  /**
   * Maps each person to erase to the random code that replaces their ID. Emptied at the end of the cycle, so that a
   * code can no longer be traced to its account.
   */
  codes: z.record(z.string(), z.string()),
  counts: z.optional(counts),
  /** The last cycle that finished. */
  last: z.optional(z.object({ finishedAt: z.number(), ...z.partial(counts).shape })),
});
type Cycle = z.output<typeof cycle>;

/** Only in format 1 and earlier (no longer written), a finished cycle lacks `last`. Its start stands in for its end. */
function withLastReport(stored: Cycle): Cycle {
  const { last, phase, startedAt } = stored;
  const lacksReport = last === undefined && phase === 'done' && startedAt > 0;
  return lacksReport ? { ...stored, last: { finishedAt: startedAt } } : stored;
}

const storedCycle = defineDocument({
  entity: 'lease',
  key: 'personal-data',
  schema: z.pipe(cycle, z.transform(withLastReport)),
  initial: { v: 1, startedAt: 0, phase: 'done', codes: {} },
});

type Deps = {
  secrets: readonly Secret[];
  /** Lets open approvals notice that they can no longer ask the address. */
  addressErased(rows: readonly WalkedRow[], afterSeconds: number): Promise<void>;
} & Pick<Ports, 'store' | 'clock' | 'ids' | 'log' | 'queue' | 'reportAccounts'>;

export type PersonalData = {
  /** Starts the weekly cycle, or resumes one whose task was lost. */
  startOrResume(): Promise<void>;
  /** Runs one step, unless the cycle is already past `version`. */
  runStep(version: number): Promise<void>;
  view(): Promise<PersonalDataView>;
  /** Adds the address to the running cycle, or begins one. Returns false if it is being erased already. */
  eraseAddress(person: ExternalId): Promise<boolean>;
};

/** Slightly under a week, so that every seventh daily run starts a cycle even if it comes a little early. */
const CYCLE_MS = 6.5 * DAY_MS;
/** A cycle takes hours at most, and the daily job resumes one that was interrupted. */
const OVERDUE_MS = 2 * DAY_MS;
/** The maximum number of closed accounts that fit in the stored cycle. The rest are erased a week later. */
const MAX_CLOSED = 1_500;
/** A step ends at any of these limits. With the pause, this leaves most of the store's capacity for users. */
const STEP_LIMITS = { ms: 15_000, chars: 1_000_000, accounts: 5 * ACCOUNTS_PER_REPORT, erasures: 100 };
const PAUSE_SECONDS = 30;
const MARK_TTL_SECONDS = DAY_MS / 1_000;

export function createPersonalData(deps: Deps): PersonalData {
  const { store, clock, ids, log, queue, secrets } = deps;

  const queueStep = (version: number, seconds = PAUSE_SECONDS): Promise<void> =>
    queue.push(
      'commands',
      personalDataTask.of({ type: 'personal-data', version }),
      Math.min(seconds, MAX_DELAY_SECONDS),
    );

  /** Saves the cycle and queues its next step. Returns false if another invocation completed this step first. */
  async function saveAndContinue(version: number, data: Cycle): Promise<boolean> {
    const endsWeeklyCycle = data.phase === 'done' && data.erasingSince === undefined;
    const last = endsWeeklyCycle ? { finishedAt: clock.now(), ...data.counts } : data.last;
    if (!(await storedCycle.save(store, { version, data: { ...data, last } }))) return false;
    if (data.phase !== 'done') await queueStep(version + 1);
    return true;
  }

  async function startOrResume(): Promise<void> {
    const { version, data } = await storedCycle.load(store);
    if (data.phase !== 'done') return queueStep(version);
    const hasRunBefore = version > 0;
    if (hasRunBefore && clock.now() - data.startedAt < CYCLE_MS) return;
    await saveAndContinue(version, {
      v: 1,
      startedAt: clock.now(),
      phase: 'report',
      codes: {},
      last: data.last,
    });
  }

  async function runStep(version: number): Promise<void> {
    const current = await storedCycle.load(store);
    if (current.version !== version) return;
    const step = current.data.phase === 'report' ? runReportStep : runEraseStep;
    await step(version, current.data).catch((error: unknown) => postpone(version, error));
  }

  async function postpone(version: number, error: unknown): Promise<void> {
    await observeRefusal(deps, 'personal-data', error);
    // A retry would be refused too, so the next daily job resumes the cycle.
    if (error instanceof PermanentError) return log.error('personal-data-stopped', describeError(error));
    if (!(error instanceof TransientError) || error.retryAfterMs === undefined) throw error;
    await queueStep(version, Math.ceil(error.retryAfterMs / 1_000));
  }

  /**
   * Visits rows until a limit is reached or `visit` returns true. Returns the position, or undefined after the last
   * row. Every phase also converts click IDs, because the report may find no one to erase.
   */
  async function walk(
    from: WalkPosition | undefined,
    visit: (row: WalkedRow) => Promise<boolean>,
  ): Promise<WalkPosition | undefined> {
    const until = clock.now() + STEP_LIMITS.ms;
    let chars = 0;
    for await (const row of walkRowsAfter(store, from)) {
      const { entity, key } = row;
      // Skip the cycle's own row, which lists the very accounts that are being erased.
      if (entity === storedCycle.ref.entity && key === storedCycle.ref.key) continue;
      chars += JSON.stringify(row).length;
      await eraseClickSenders(store, row);
      if ((await visit(row)) || chars >= STEP_LIMITS.chars || clock.now() >= until) return { entity, key };
    }
    return undefined;
  }

  async function runReportStep(version: number, current: Cycle): Promise<void> {
    const { unreported, after } = await findUnreportedAccounts(current);
    const { closed, refused } = await reportInBatches(deps, unreported);
    const earlier = current.counts ?? NO_COUNTS;
    const totals = {
      reported: earlier.reported + unreported.length - refused,
      refused: earlier.refused + refused,
      closed: earlier.closed + closed.length,
    };

    const newCodes = closed.map((account) => [account, toFormerId(ids.next('user'))] as const);
    const codes = [...Object.entries(current.codes), ...newCodes].slice(0, MAX_CLOSED);
    const isLastStep = after === undefined;
    const nextPhase = codes.length === 0 ? 'done' : 'erase';
    const phase = isLastStep ? nextPhase : 'report';
    const next: Cycle = { ...current, phase, after, codes: Object.fromEntries(codes), counts: totals };
    if (!(await saveAndContinue(version, next))) return;

    if (refused > 0) log.warn('personal-data-refused', { accounts: refused });
    log.info('personal-data-reported', { accounts: unreported.length, closed: closed.length });
    // This comes last, because reporting an account twice is better than missing its closure.
    if (!isLastStep) await markAsReported(unreported, current);
  }

  /** Collects the accounts in the secrets and in the next rows, except those that this cycle has already reported. */
  async function findUnreportedAccounts(
    current: Cycle,
  ): Promise<{ unreported: readonly AccountId[]; after: WalkPosition | undefined }> {
    const accounts = new Set(accountsIn(await Promise.all(secrets.map(({ key }) => store.getSecret(key)))));
    const after = await walk(current.after, async (row) => {
      for (const account of accountsIn(row)) accounts.add(account);
      return accounts.size >= STEP_LIMITS.accounts;
    });
    const marks = await store.getMany([...accounts].map((account) => ({ key: reportedKeyOf(account) })));
    const unreported = [...accounts].filter((account) => marks.get(reportedKeyOf(account)) !== current.startedAt);
    return { unreported, after };
  }

  /** Keeps later steps from reporting the accounts again. A mark identifies its cycle by `startedAt`. */
  function markAsReported(accounts: readonly AccountId[], { startedAt }: Cycle): Promise<void> {
    const marks = accounts.map((account) => ({ key: reportedKeyOf(account), value: startedAt }));
    return store.setMany(marks, MARK_TTL_SECONDS);
  }

  async function runEraseStep(version: number, current: Cycle): Promise<void> {
    const { codes, phase } = current;
    if (current.after === undefined) await beginErasePhase(codes);
    const hasAddresses = Object.keys(codes).some((person) => addressOf(person) !== undefined);
    const erasedRows: WalkedRow[] = [];
    const after = await walk(current.after, async (row) => {
      if (hasAddresses && phase === 'erase') await eraseCachedTexts(store, row, codes);
      if (!mentionsErasedPerson(row, codes)) return false;
      await eraseRow(store, row.entity, row.key, codes);
      erasedRows.push(row);
      return erasedRows.length >= STEP_LIMITS.erasures;
    });
    log.info('personal-data-erased', { rows: erasedRows.length });
    // The wait lets the next steps erase the approvals' messages first.
    if (hasAddresses) await deps.addressErased(erasedRows, 4 * PAUSE_SECONDS);

    const isLastStep = after === undefined;
    const nextPhase: Partial<Cycle> = phase === 'erase' ? { phase: 'erase-again' } : { phase: 'done', codes: {} };
    await saveAndContinue(version, { ...current, after, ...(isLastStep && nextPhase) });
  }

  async function beginErasePhase(codes: Cycle['codes']): Promise<void> {
    const people = Object.keys(codes);
    // Jira keeps returning closed accounts, so later reads must recognize them. Addresses aren't noted, because
    // someone may enter one again to ask its owner for a new approval.
    const accounts = people.filter((person) => addressOf(person) === undefined);
    await noteErased(store, accounts);
    await eraseFromSecrets(store, secrets, codes);
    await forgetMatches(store, people);
  }

  async function view(): Promise<PersonalDataView> {
    const { data } = await storedCycle.load(store);
    const since = data.erasingSince ?? data.startedAt;
    return { last: data.last, isOverdue: data.phase !== 'done' && clock.now() - since > OVERDUE_MS };
  }

  async function eraseAddress(person: ExternalId): Promise<boolean> {
    await forgetAddressOwner(store, emailOf(person));
    const { isNew } = await retryOnConflict('personal data', async () => {
      const { version, data } = await storedCycle.load(store);
      if (Object.hasOwn(data.codes, person)) return queueStep(version).then(() => ({ isNew: false }));
      // The address goes first, because a report step keeps only the first `MAX_CLOSED` codes.
      const codes = { [person]: toFormerId(ids.next('user')), ...data.codes };
      const isSaved = await saveAndContinue(version, { ...withErasureAhead(data), codes });
      return isSaved ? { isNew: true } : undefined;
    });
    return isNew;
  }

  /** Makes sure that a whole erasure is still to come. One follows a report anyway, and a running one starts over. */
  function withErasureAhead(current: Cycle): Cycle {
    if (current.phase === 'report') return current;
    const fromFirstRow = { phase: 'erase', after: undefined } as const;
    if (current.phase !== 'done') return { ...current, ...fromFirstRow };
    return { ...current, erasingSince: clock.now(), ...fromFirstRow };
  }

  return { startOrResume, runStep, view, eraseAddress };
}

const reportedKeyOf = (account: AccountId): string => `reported:${createHash('sha256').update(account).digest('hex')}`;
