import * as z from 'zod/mini';
import { keyPart } from '../../base/ledger/document';
import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';

const answer = z.tuple([z.boolean(), z.number()]);
const byAccount = z.record(z.string(), answer);
/** `answers` says who can be assigned, and `readers` who can browse the space. */
const row = z.object({ v: z.literal(1), answers: byAccount, readers: z.optional(byAccount) });

/** For each account, Jira's answer and when it was given. */
type Answers = Map<string, z.output<typeof answer>>;
type Question = 'answers' | 'readers';
type Ask = (account: AccountId) => Promise<boolean>;

export type AssignabilityCheck = {
  /** Answers older than `maxAgeMs` are looked up again. */
  filterAssignable(
    spaceKey: string,
    accounts: readonly AccountId[],
    maxAgeMs?: number,
  ): Promise<ReadonlySet<AccountId>>;
  /** Like `filterAssignable`, for whether people can browse the space. `ask` looks that up. */
  filterReaders(
    spaceKey: string,
    accounts: readonly AccountId[],
    maxAgeMs: number,
    ask: Ask,
  ): Promise<ReadonlySet<AccountId>>;
};

type Deps = Pick<Ports, 'store' | 'clock'> & { jira: Pick<Jira, 'isAssignable'> };

const YES_MS = 7 * 86_400_000;
const NO_MS = 86_400_000;
const MAX_CONCURRENT = 8;
/** The maximum number of answers that fit in one row. */
const MAX_CACHED: Readonly<Record<Question, number>> = { answers: 2_500, readers: 500 };

const keyOf = (spaceKey: string): string => `assignable:${keyPart(spaceKey)}`;

/**
 * Finds out who can be assigned in a space. Answers are cached, because Jira checks one person per call, at 3 points
 * each.
 */
export function createAssignabilityCheck({ store, clock, jira }: Deps): AssignabilityCheck {
  async function load(spaceKey: string): Promise<Record<Question, Answers>> {
    const key = keyOf(spaceKey);
    const { data } = row.safeParse((await store.getMany([{ key }])).get(key));
    const unexpired = (all: z.output<typeof byAccount> = {}): Answers =>
      new Map(Object.entries(all).filter(([, [isYes, at]]) => clock.now() - at < (isYes ? YES_MS : NO_MS)));
    return { answers: unexpired(data?.answers), readers: unexpired(data?.readers) };
  }

  async function add(spaceKey: string, question: Question, added: Answers): Promise<void> {
    if (added.size === 0) return;
    const known = await load(spaceKey);
    const kept = (each: Question) =>
      Object.fromEntries([...known[each], ...(each === question ? added : [])].slice(-MAX_CACHED[each]));
    const value = { v: 1, answers: kept('answers'), readers: kept('readers') };
    await store.setMany([{ key: keyOf(spaceKey), value }], YES_MS / 1_000);
  }

  async function lookUp(
    spaceKey: string,
    question: Question,
    accounts: readonly AccountId[],
    maxAgeMs: number,
    ask: Ask,
  ): Promise<ReadonlySet<AccountId>> {
    const oldest = clock.now() - maxAgeMs;
    const known = new Map([...(await load(spaceKey))[question]].filter(([, [, at]]) => at > oldest));
    const missing = [...new Set(accounts)].filter((id) => !known.has(id));
    const asked: Answers = new Map();
    try {
      await inParallel(MAX_CONCURRENT, missing, async (id) => asked.set(id, [await ask(id), clock.now()]));
    } finally {
      // Save progress, so that the next attempt can resume here if Jira throttles the remaining calls.
      await add(spaceKey, question, asked);
    }
    return new Set(accounts.filter((id) => (asked.get(id) ?? known.get(id))?.[0]));
  }

  return {
    filterAssignable: (spaceKey, accounts, maxAgeMs = YES_MS) =>
      lookUp(spaceKey, 'answers', accounts, maxAgeMs, (id) => jira.isAssignable(spaceKey, id)),
    filterReaders: (spaceKey, accounts, maxAgeMs, ask) => lookUp(spaceKey, 'readers', accounts, maxAgeMs, ask),
  };
}
