import type { Clock, Store } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { StaleCursorError } from '../../base/shared/errors';
import { withoutNewer } from '../../base/shared/newer-rows';
import { NEVER } from '../../base/time/instant';
import { isTrial } from '../core/approval';
import { nextUpkeepAt } from '../core/deadlines/clock';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import { heldRolesIn, rolesInDefinition } from '../core/steps/person-references';
import { LONGEST_CHECK_INTERVAL_MS } from '../core/turns/check-times';
import type { Definitions } from '../definition/definitions';
import type { ApprovalPage } from './list-queries';
import { type ApprovalQueries, approvalCodec } from './store';

type Deps = {
  clock: Clock;
  store: Pick<Store, 'query'>;
  queries: Pick<ApprovalQueries, 'loadListed'>;
  definitions: Pick<Definitions, 'list'>;
};

type ApprovalPredicate = (approval: Approval) => boolean;
type Position = { readonly list: 'stuck' | 'open'; readonly cursor?: string };

const PAGE_SIZE = 100;
const MAX_PAGES = 10;
/** Once a search has found this many, it stops at the end of the current page. */
const ENOUGH = 50;
const OPEN_PREFIX = 'open ';
const STUCK_PREFIX = 'stuck ';
const CLOSED_PREFIX = 'closed ';

/** A search's cursor is the name of a list, followed by the store's cursor in it. The name alone means its start. */
function toPosition(cursor = STUCK_PREFIX): Position {
  if (cursor.startsWith(OPEN_PREFIX)) return { list: 'open', cursor: cursor.slice(OPEN_PREFIX.length) || undefined };
  if (cursor.startsWith(STUCK_PREFIX)) return { list: 'stuck', cursor: cursor.slice(STUCK_PREFIX.length) || undefined };
  throw new StaleCursorError();
}

function cursorAfter({ list }: Position, next: string | undefined): string | undefined {
  if (next !== undefined) return `${list === 'open' ? OPEN_PREFIX : STUCK_PREFIX}${next}`;
  return list === 'stuck' ? OPEN_PREFIX : undefined;
}

/** Finds the open approvals and the definitions that depend on people. Doesn't check access. */
export function createApprovalReferences({ clock, store, queries, definitions }: Deps) {
  /**
   * Approvers aren't indexed, so this scans the open approvals: stuck approvals first, then the rest from oldest to
   * newest.
   */
  async function search(isMatch: ApprovalPredicate, from: string | undefined, enough: number): Promise<ApprovalPage> {
    const found = new Map<string, Approval>();
    let cursor = from;
    for (let pages = 0; pages < MAX_PAGES && found.size < enough; pages += 1) {
      const position = toPosition(cursor);
      const page = await store.query({
        entity: 'approval',
        index: 'by-state',
        partition: [position.list],
        limit: PAGE_SIZE,
        cursor: position.cursor,
      });
      const listed = withoutNewer(page.rows, ({ value }) => approvalCodec.parse(value).state);
      for (const approval of listed.filter((candidate) => !isTrial(candidate) && isMatch(candidate)))
        found.set(approval.id, approval);
      cursor = cursorAfter(position, page.cursor);
      if (cursor === undefined) break;
    }
    return { approvals: [...found.values()], cursor };
  }

  /** A closed approval with a turn is soon due for a check, so this needn't read the many that have none. */
  async function searchClosed(isMatch: ApprovalPredicate, from: string): Promise<ApprovalPage> {
    const approvals: Approval[] = [];
    const latestDueAt = clock.now() + LONGEST_CHECK_INTERVAL_MS;
    let cursor = from.slice(CLOSED_PREFIX.length) || undefined;
    for (let pages = 0; pages < MAX_PAGES && approvals.length < ENOUGH; pages += 1) {
      const page = await store.query({
        entity: 'approval',
        index: 'by-due',
        range: { from: 0, to: NEVER - 1 },
        limit: PAGE_SIZE,
        cursor,
      });
      const listed = withoutNewer(page.rows, ({ value }) => approvalCodec.parse(value).state);
      approvals.push(...listed.filter((each) => each.status !== 'pending' && !isTrial(each) && isMatch(each)));
      cursor = page.cursor;
      if (cursor === undefined || listed.some((each) => (nextUpkeepAt(each) ?? 0) > latestDueAt)) return { approvals };
    }
    return { approvals, cursor: `${CLOSED_PREFIX}${cursor}` };
  }

  /** The index lags, so each approval is reread by key. One that changes during a search may appear on two pages. */
  async function reload({ approvals, cursor }: ApprovalPage, isMatch: ApprovalPredicate): Promise<ApprovalPage> {
    const reloaded = await queries.loadListed([...new Set(approvals.map(({ id }) => id))]);
    return { approvals: reloaded.map(({ state }) => state).filter(isMatch), cursor };
  }

  return {
    async findOpenApprovals(
      person: AccountId,
      from?: string,
      isMatch: ApprovalPredicate = (approval) => heldRolesIn(approval, person).length > 0,
    ): Promise<ApprovalPage> {
      return reload(
        await search(isMatch, from, ENOUGH),
        (approval) => approval.status === 'pending' && isMatch(approval),
      );
    },

    /** Searches the open approvals, and then the closed ones in which it is still someone's turn. */
    async findUnfinished(from: string | undefined, isMatch: ApprovalPredicate): Promise<ApprovalPage> {
      if (from?.startsWith(CLOSED_PREFIX)) return reload(await searchClosed(isMatch, from), isMatch);
      const open = await search(isMatch, from, ENOUGH);
      if (open.cursor !== undefined) return reload(open, isMatch);
      const closed = await searchClosed(isMatch, CLOSED_PREFIX);
      return reload({ ...closed, approvals: [...open.approvals, ...closed.approvals] }, isMatch);
    },

    /** Open approvals straight from the index, up to the limit of one search. */
    listOpen: (): Promise<ApprovalPage> => search(() => true, undefined, Number.POSITIVE_INFINITY),

    /** The active site and space definitions, sorted by name. */
    findDefinitions: async (person: AccountId): Promise<readonly Definition[]> =>
      (await definitions.list()).filter((definition) => rolesInDefinition(definition, person).length > 0),
  };
}
