import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { keyPart } from '../../base/runtime/document';
import { isTimeUp } from '../../base/runtime/time-left';
import type { AccountId } from '../../base/shared/brand';
import { inParallelUpTo } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';

/** Whether Jira said yes, and when. */
const answer = z.tuple([z.boolean(), z.number()]);
const byAccount = z.record(z.string(), answer);
/** `answers` says who can be assigned, and `readers` who can browse the space. */
const row = z.object({ v: z.literal(1), answers: byAccount, readers: z.optional(byAccount) });

/** For each account, Jira's answer and when it was given. */
type Answers = Map<string, z.output<typeof answer>>;
/** Named after the part of the row that caches it: `answers` for assigning, and `readers` for browsing. */
type Question = 'answers' | 'readers';
type Ask = (account: AccountId) => Promise<boolean>;

/** `isIncomplete` means that the time ran out, so there may be more than `people`. */
export type Unassignable = { readonly people: ReadonlySet<AccountId>; readonly isIncomplete?: true };

export type AssignabilityCheck = {
  /** Answers older than `maxAgeMs` are looked up again. */
  filterAssignable(
    spaceKey: string,
    accounts: readonly AccountId[],
    maxAgeMs?: number,
  ): Promise<ReadonlySet<AccountId>>;
  /** Asks only while there is time. The answers are cached, so another check goes on where this one stopped. */
  findUnassignable(spaceKey: string, accounts: readonly AccountId[], maxAgeMs?: number): Promise<Unassignable>;
  /** Like `filterAssignable`, for whether people can browse the space. `ask` looks that up. */
  filterReaders(
    spaceKey: string,
    accounts: readonly AccountId[],
    maxAgeMs: number,
    ask: Ask,
  ): Promise<ReadonlySet<AccountId>>;
};

type Deps = Pick<Ports, 'store' | 'clock'> & { jira: Pick<Jira, 'isAssignable'> };

const YES_TTL_MS = 7 * 86_400_000;
const NO_TTL_MS = 86_400_000;
/** A whole pool takes 20 calls in a row. */
const MAX_CONCURRENT = 10;
/** The maximum number of answers that fit in one row. */
const MAX_CACHED: Readonly<Record<Question, number>> = { answers: 2_500, readers: 500 };

const keyOf = (spaceKey: string): string => `assignable:${keyPart(spaceKey)}`;

/**
 * Finds out who can be assigned in a space. Answers are cached, because Jira checks one person per call, at 3 points
 * each.
 */
export function createAssignabilityCheck({ store, clock, jira }: Deps): AssignabilityCheck {
  async function loadCache(spaceKey: string): Promise<Record<Question, Answers>> {
    const key = keyOf(spaceKey);
    const { data } = row.safeParse((await store.getMany([{ key }])).get(key));
    const unexpired = (all: z.output<typeof byAccount> = {}): Answers =>
      new Map(Object.entries(all).filter(([, [isYes, at]]) => clock.now() - at < (isYes ? YES_TTL_MS : NO_TTL_MS)));
    return { answers: unexpired(data?.answers), readers: unexpired(data?.readers) };
  }

  async function addToCache(spaceKey: string, question: Question, added: Answers): Promise<void> {
    if (added.size === 0) return;
    const cached = await loadCache(spaceKey);
    const entriesToKeep = (part: Question): z.output<typeof byAccount> => {
      const entries = part === question ? [...cached[part], ...added] : [...cached[part]];
      return Object.fromEntries(entries.slice(-MAX_CACHED[part]));
    };
    const value = { v: 1, answers: entriesToKeep('answers'), readers: entriesToKeep('readers') };
    await store.setMany([{ key: keyOf(spaceKey), value }], YES_TTL_MS / 1_000);
  }

  /** Returns the answers by account. With `mayStop`, those that there was no time for are missing. */
  async function fetchAnswers(
    spaceKey: string,
    question: Question,
    accounts: readonly AccountId[],
    { maxAgeMs, ask, mayStop = false }: { maxAgeMs: number; ask: Ask; mayStop?: boolean },
  ): Promise<ReadonlyMap<AccountId, boolean>> {
    const oldest = clock.now() - maxAgeMs;
    const cache = await loadCache(spaceKey);
    const cached = new Map([...cache[question]].filter(([, [, answeredAt]]) => answeredAt > oldest));
    const missing = [...new Set(accounts)].filter((id) => !cached.has(id));
    const fetched: Answers = new Map();
    try {
      await inParallelUpTo(MAX_CONCURRENT, missing, async (id) => {
        // The first calls are always made, so that every check makes progress.
        if (mayStop && fetched.size > 0 && isTimeUp(clock)) return;
        fetched.set(id, [await ask(id), clock.now()]);
      });
    } finally {
      // Save progress, so that the next attempt can resume here if Jira throttles the remaining calls.
      await addToCache(spaceKey, question, fetched);
    }
    return new Map(
      accounts.flatMap((id) => {
        const [isYes] = fetched.get(id) ?? cached.get(id) ?? [];
        return isYes === undefined ? [] : [[id, isYes]];
      }),
    );
  }

  const askInSpace =
    (spaceKey: string): Ask =>
    (id) =>
      jira.isAssignable(spaceKey, id);

  return {
    filterAssignable: async (spaceKey, accounts, maxAgeMs = YES_TTL_MS) =>
      accountsWith(true, await fetchAnswers(spaceKey, 'answers', accounts, { maxAgeMs, ask: askInSpace(spaceKey) })),

    async findUnassignable(spaceKey, accounts, maxAgeMs = YES_TTL_MS) {
      const options = { maxAgeMs, ask: askInSpace(spaceKey), mayStop: true };
      const answers = await fetchAnswers(spaceKey, 'answers', accounts, options);
      return {
        people: accountsWith(false, answers),
        isIncomplete: accounts.some((id) => !answers.has(id)) || undefined,
      };
    },

    filterReaders: async (spaceKey, accounts, maxAgeMs, ask) =>
      accountsWith(true, await fetchAnswers(spaceKey, 'readers', accounts, { maxAgeMs, ask })),
  };
}

const accountsWith = (wanted: boolean, answers: ReadonlyMap<AccountId, boolean>): ReadonlySet<AccountId> =>
  new Set([...answers].flatMap(([id, isYes]) => (isYes === wanted ? [id] : [])));
