import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { defineDocument } from '../../base/ledger/define-document';
import { retryOnConflict } from '../../base/ledger/document';
import { observeRefusal } from '../../base/ledger/observations';
import type { Ports } from '../../base/ports';
import { type AccountId, type ExternalId, emailOf, toFormerId } from '../../base/shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS } from '../../base/shared/durations';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { inChunks } from '../../base/shared/parallel';
import { forgetAddressOwner } from '../../site/people/address-owners';
import { accountsIn } from '../../site/people/core/erasure';
import { noteErased } from '../../site/people/erased';
import { forgetMatches } from '../../site/people/person-cache';
import type { Secret } from '../module';
import type { PersonalDataView } from './contract';
import { mentionsErasedPerson } from './core/accounts';
import { addressOf } from './core/addresses';
import { eraseCachedTexts, eraseFromSecrets, eraseRow } from './erase';
import { personalDataTask } from './tasks';
import { position, type WalkedRow, type WalkPosition, walkRowsAfter } from './walk';

const counts = z.object({ reported: z.number(), refused: z.number(), closed: z.number() });
const NO_COUNTS = { reported: 0, refused: 0, closed: 0 };

const cycle = z.object({
  v: z.literal(1),
  startedAt: z.number(),
  /** The second erasure pass catches rows that were written during the first. */
  phase: z.enum(['report', 'erase', 'erase-again', 'done']),
  after: z.optional(position),
  /** Set if an admin began this cycle to erase an address. It reports nothing, and keeps the last report's `startedAt`. */
  erasingSince: z.optional(z.number()),
  /** Emptied at the end of the cycle, so that a code can no longer be traced to its account. */
  codes: z.record(z.string(), z.string()),
  counts: z.optional(counts),
  /** The last cycle that finished. */
  last: z.optional(z.object({ finishedAt: z.number(), ...z.partial(counts).shape })),
});
type Cycle = z.output<typeof cycle>;

const storedCycle = defineDocument({
  entity: 'lease',
  key: 'personal-data',
  schema: cycle,
  initial: { v: 1, startedAt: 0, phase: 'done', codes: {} },
});

type Deps = { secrets: readonly Secret[] } & Pick<
  Ports,
  'store' | 'clock' | 'ids' | 'log' | 'queue' | 'reportAccounts'
>;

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
/**
 * A step ends when it reaches any of these limits. With the pause, this leaves most of the store's capacity for users.
 */
/** Atlassian's limit on accounts per report. */
const PER_REPORT = 90;
const STEP = { ms: 15_000, chars: 1_000_000, accounts: 5 * PER_REPORT, erasures: 100 };
const PAUSE_SECONDS = 30;

/** If Atlassian refuses every account, splitting must still end within the task's time limit. */
const SPLIT_MS = 20_000;

/**
 * Reports all stored accounts to Atlassian once a week, and erases those that were closed.
 * https://developer.atlassian.com/platform/forge/user-privacy-guidelines/
 */
export function createPersonalData(deps: Deps): PersonalData {
  const { store, clock, ids, log, queue, secrets } = deps;

  const queueStep = (version: number, seconds = PAUSE_SECONDS): Promise<void> =>
    queue.push(
      'commands',
      personalDataTask.of({ type: 'personal-data', version }),
      Math.min(seconds, MAX_DELAY_SECONDS),
    );

  /** Saves the cycle and queues its next step. Returns false if another invocation completed this step first. */
  async function advance(version: number, data: Cycle): Promise<boolean> {
    const last =
      data.phase === 'done' && data.erasingSince === undefined
        ? { finishedAt: clock.now(), ...data.counts }
        : data.last;
    if (!(await storedCycle.save(store, { version, data: { ...data, last } }))) return false;
    if (data.phase !== 'done') await queueStep(version + 1);
    return true;
  }

  async function startOrResume(): Promise<void> {
    const { version, data } = await storedCycle.load(store);
    if (data.phase !== 'done') return queueStep(version);
    if (version > 0 && clock.now() - data.startedAt < CYCLE_MS) return;
    await advance(version, { v: 1, startedAt: clock.now(), phase: 'report', codes: {}, last: lastOf(data) });
  }

  async function runStep(version: number): Promise<void> {
    const current = await storedCycle.load(store);
    if (current.version !== version) return;
    const step = current.data.phase === 'report' ? report : erase;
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
   * row.
   */
  async function walk(
    from: WalkPosition | undefined,
    visit: (row: WalkedRow) => Promise<boolean>,
  ): Promise<WalkPosition | undefined> {
    const until = clock.now() + STEP.ms;
    let chars = 0;
    for await (const row of walkRowsAfter(store, from)) {
      const { entity, key } = row;
      if (entity === storedCycle.ref.entity && key === storedCycle.ref.key) continue;
      chars += JSON.stringify(row).length;
      if ((await visit(row)) || chars >= STEP.chars || clock.now() >= until) return { entity, key };
    }
    return undefined;
  }

  async function report(version: number, current: Cycle): Promise<void> {
    const found = new Set(accountsIn(await Promise.all(secrets.map(({ key }) => store.getSecret(key)))));
    const after = await walk(current.after, async (row) => {
      for (const account of accountsIn(row)) found.add(account);
      return found.size >= STEP.accounts;
    });

    const marks = await store.getMany([...found].map((account) => ({ key: reportedKeyOf(account) })));
    const unreported = [...found].filter((account) => marks.get(reportedKeyOf(account)) !== current.startedAt);
    const { closed, refused } = await reportInBatches(deps, unreported);
    const before = current.counts ?? NO_COUNTS;
    const counted = {
      reported: before.reported + unreported.length - refused,
      refused: before.refused + refused,
      closed: before.closed + closed.length,
    };

    const added = closed.map((account) => [account, toFormerId(ids.next('user'))] as const);
    const codes = [...Object.entries(current.codes), ...added].slice(0, MAX_CLOSED);
    const next = codes.length === 0 ? 'done' : 'erase';
    const phase = after === undefined ? next : 'report';
    if (!(await advance(version, { ...current, phase, after, codes: Object.fromEntries(codes), counts: counted })))
      return;
    if (refused > 0) log.warn('personal-data-refused', { accounts: refused });
    log.info('personal-data-reported', { accounts: unreported.length, closed: closed.length });
    if (after === undefined) return;
    // Mark the accounts as reported last: reporting an account twice is better than missing its closure.
    await store.setMany(
      unreported.map((account) => ({ key: reportedKeyOf(account), value: current.startedAt })),
      DAY_MS / 1_000,
    );
  }

  async function erase(version: number, current: Cycle): Promise<void> {
    const { codes, phase } = current;
    if (current.after === undefined) {
      // Someone can type an address again, which then asks its owner anew.
      await noteErased(
        store,
        Object.keys(codes).filter((each) => addressOf(each) === undefined),
      );
      await eraseFromSecrets(store, secrets, codes);
      await forgetMatches(store, Object.keys(codes));
    }
    const hasAddresses = Object.keys(codes).some((each) => addressOf(each) !== undefined);
    let rows = 0;
    const after = await walk(current.after, async (row) => {
      if (hasAddresses && phase === 'erase') await eraseCachedTexts(store, row, codes);
      if (!mentionsErasedPerson(row, codes)) return false;
      await eraseRow(store, row.entity, row.key, codes);
      rows += 1;
      return rows >= STEP.erasures;
    });
    log.info('personal-data-erased', { rows });

    const next: Partial<Cycle> = phase === 'erase' ? { phase: 'erase-again' } : { phase: 'done', codes: {} };
    await advance(version, { ...current, after, ...(after === undefined && next) });
  }

  async function view(): Promise<PersonalDataView> {
    const { data } = await storedCycle.load(store);
    const since = data.erasingSince ?? data.startedAt;
    return { last: lastOf(data), isOverdue: data.phase !== 'done' && clock.now() - since > OVERDUE_MS };
  }

  async function eraseAddress(person: ExternalId): Promise<boolean> {
    await forgetAddressOwner(store, emailOf(person));
    const { isNew } = await retryOnConflict('personal data', async () => {
      const { version, data } = await storedCycle.load(store);
      if (Object.hasOwn(data.codes, person)) return queueStep(version).then(() => ({ isNew: false }));
      // It comes first, because a report cuts the codes off at their limit.
      const codes = { [person]: toFormerId(ids.next('user')), ...data.codes };
      const begun = data.phase === 'done' ? { erasingSince: clock.now(), last: lastOf(data) } : {};
      const restart = data.phase === 'report' ? {} : ({ phase: 'erase', after: undefined } as const);
      return (await advance(version, { ...data, ...begun, ...restart, codes })) ? { isNew: true } : undefined;
    });
    return isNew;
  }

  return { startOrResume, runStep, view, eraseAddress };
}

/** Earlier versions stored only when a cycle started. */
const lastOf = ({ last, phase, startedAt }: Cycle): Cycle['last'] =>
  last ?? (phase === 'done' && startedAt > 0 ? { finishedAt: startedAt } : undefined);

const reportedKeyOf = (account: AccountId): string => `reported:${createHash('sha256').update(account).digest('hex')}`;

/**
 * Atlassian refuses a whole batch if one ID is unreadable, so a refused batch is bisected to isolate that ID. Returns
 * the closed accounts, and how many accounts weren't accepted.
 */
async function reportInBatches(
  { clock, reportAccounts }: Pick<Ports, 'clock' | 'reportAccounts'>,
  accounts: readonly AccountId[],
): Promise<{ readonly closed: readonly AccountId[]; readonly refused: number }> {
  const splitUntil = clock.now() + SPLIT_MS;
  const batches = [...inChunks(PER_REPORT, accounts)];
  const wholeBatches = batches.length;
  const closed: AccountId[] = [];
  let accepted = 0;
  for (const [index, batch] of batches.entries()) {
    if (index >= wholeBatches && clock.now() >= splitUntil) break;
    // Names are cached for a day, so report that Baton's data about these accounts is at most a day old.
    const answer = await reportAccounts(batch, clock.now() - DAY_MS).catch(ignoreBadRequest);
    if (answer !== undefined) {
      closed.push(...answer);
      accepted += batch.length;
    } else if (batch.length > 1) batches.push(...inChunks(Math.ceil(batch.length / 2), batch));
  }
  return { closed, refused: accounts.length - accepted };
}

function ignoreBadRequest(error: unknown): undefined {
  if (!(error instanceof PermanentError && error.code === 'report-accounts-400')) throw error;
}
