import type * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { type OptionalCall, observeRefusal } from '../../base/runtime/observations';
import { describeError, PermanentError } from '../../base/shared/errors';
import { inChunks, inSequence } from '../../base/shared/parallel';
import type { Quota } from '../../clients/atlassian/quota';
import {
  type SearchPage,
  type SearchPart,
  type SearchWindow,
  searchNextPage,
} from '../../site/subjects/events/lost-event-search';
import { type Jql, join } from '../core/content/condition-jql';
import type { Definition } from '../core/definition';
import { searchTask } from '../store/tasks';

export type SearchDeps = Pick<Ports, 'store' | 'clock' | 'log' | 'queue'> & { quota: Pick<Quota, 'admitBulk'> };
export type SearchTask = z.output<typeof searchTask.schema>;

/** One operand of a query's OR: the subjects that one definition may apply to, or those that have an approval. */
export type Clause = SearchPart & {
  readonly definition?: Definition;
  /** What the site check reports if the clause is refused. The default is the hourly search. */
  readonly call?: OptionalCall;
  /** If the product refuses one form, the next is tried. */
  readonly forms: readonly ((window: SearchWindow) => Jql)[];
};

type Search = {
  readonly kind: SearchTask['kind'];
  readonly perQuery: number;
  /** What a full page of results costs, if that can exceed the rest of a small share. */
  readonly pagePoints?: number;
  /** Reads one page of results, and leaves the next to the next hourly job. */
  readonly isSlow?: boolean;
  readPage(wanted: Jql, automatic: readonly Definition[], window: SearchWindow): Promise<SearchPage | undefined>;
};

/** The pause between two pages, so that long lists don't delay people who are waiting. */
const PAUSE_SECONDS = 10;
const INVALID_QUERY = ['jira-400', 'confluence-400'];

/**
 * Searches for many clauses with few queries, and queues a task for each further page. Each clause has its own mark, so
 * one that the product refuses holds up no other, and catches up once it is accepted.
 */
export function createClauseSearch(deps: SearchDeps, { kind, perQuery, pagePoints, isSlow, readPage }: Search) {
  const { log, queue, quota } = deps;

  /** Halves an invalid query until the clause at fault is alone. */
  async function searchOrSplit(clauses: readonly Clause[], readAt?: number): Promise<void> {
    const error = await searchOnce(clauses, readAt).catch((thrown: unknown) => {
      if (thrown instanceof PermanentError) return thrown;
      throw thrown;
    });
    if (error === undefined) return;
    if (!INVALID_QUERY.includes(error.code)) return giveUp(clauses, error);
    const retries = retriesOf(clauses);
    if (retries.length === 0) return giveUp(clauses, error, clauses[0]?.definition);
    await inSequence(retries, (batch) => searchOrSplit(batch, readAt));
  }

  /** Notes the refusal for the site check. `suspect` is the definition whose condition made the query invalid. */
  async function giveUp([first]: readonly Clause[], error: PermanentError, suspect?: Definition): Promise<void> {
    log.warn('missed-events-not-searched', { definition: suspect?.id, ...describeError(error) });
    if (suspect !== undefined) await observeRefusal(deps, 'start-search', error, suspect.name);
    else await observeRefusal(deps, first?.call ?? `${kind}-search`, error);
  }

  /** Reads one page of results. A task identifies the search that it continues by the time of its previous read. */
  async function searchOnce(parts: readonly Clause[], previousReadAt?: number): Promise<void> {
    const readAt = await searchNextPage(deps, { parts, readAt: previousReadAt, isSlow }, async (window) => {
      // Throwing has the search retried. The next job is no substitute: it runs at the same minute of each hour, when
      // the quota may always be low.
      const quotaError = await quota.admitBulk({ needed: pagePoints });
      if (quotaError !== undefined) throw quotaError;
      const wanted = parts.flatMap(({ forms: [first] }) => first?.(window) ?? []);
      const automatic = parts.flatMap(({ definition }) => definition ?? []);
      return readPage(join('OR', wanted), automatic, window);
    });
    if (readAt === undefined || isSlow) return;
    const keys = parts.map(({ key }) => key);
    await queue.push('commands', searchTask.of({ type: 'search-events', kind, keys, readAt }), PAUSE_SECONDS);
  }

  /** With a task, continues only the clauses that it names. */
  return async function search(clauses: readonly Clause[], task?: SearchTask): Promise<void> {
    const wanted = clauses.filter(({ key }) => task?.keys.includes(key) ?? true);
    await inSequence(inChunks(perQuery, wanted), (batch) => searchOrSplit(batch, task?.readAt));
  };
}

/** The halves of a refused query, or the next form of its only clause. */
const retriesOf = (clauses: readonly Clause[]): readonly (readonly Clause[])[] =>
  clauses.length > 1
    ? inChunks(Math.ceil(clauses.length / 2), clauses)
    : clauses.filter(({ forms }) => forms.length > 1).map((clause) => [{ ...clause, forms: clause.forms.slice(1) }]);
