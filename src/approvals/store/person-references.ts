import type { Store } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { StaleCursorError } from '../../base/shared/errors';
import { isTrial } from '../core/approval';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import { heldRolesIn, rolesInDefinition } from '../core/steps/person-references';
import type { Definitions } from '../definition/definitions';
import { type ApprovalQueries, approvalCodec } from './store';

type Deps = {
  store: Pick<Store, 'query'>;
  queries: Pick<ApprovalQueries, 'loadMany'>;
  definitions: Pick<Definitions, 'list'>;
};

/** With a cursor, more open approvals remain to be searched, even if this page is empty. */
type ApprovalPage = { readonly approvals: readonly Approval[]; readonly cursor?: string };
type ApprovalPredicate = (approval: Approval) => boolean;
type Position = { readonly list: 'stuck' | 'open'; readonly cursor?: string };

const PAGE_SIZE = 100;
const MAX_PAGES = 10;
/** Once a search has found this many, it stops at the end of the current page. */
const ENOUGH = 50;
const OPEN_PREFIX = 'open ';
const STUCK_PREFIX = 'stuck ';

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
export function createApprovalReferences({ store, queries, definitions }: Deps) {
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
      const listed = page.rows.map(({ value }) => approvalCodec.parse(value).state);
      for (const approval of listed.filter((candidate) => !isTrial(candidate) && isMatch(candidate)))
        found.set(approval.id, approval);
      cursor = cursorAfter(position, page.cursor);
      if (cursor === undefined) break;
    }
    return { approvals: [...found.values()], cursor };
  }

  return {
    /**
     * Each approval is reread by key, because the index lags. An approval that changes during a search may appear on
     * two pages.
     */
    async findOpenApprovals(
      person: AccountId,
      from?: string,
      isMatch: ApprovalPredicate = (approval) => heldRolesIn(approval, person).length > 0,
    ): Promise<ApprovalPage> {
      const { approvals, cursor } = await search(isMatch, from, ENOUGH);
      const reloaded = (await queries.loadMany(approvals.map(({ id }) => id))).map(({ state }) => state);
      return { approvals: reloaded.filter((approval) => approval.status === 'pending' && isMatch(approval)), cursor };
    },

    /** Open approvals straight from the index, up to the limit of one search. */
    listOpen: (): Promise<ApprovalPage> => search(() => true, undefined, Number.POSITIVE_INFINITY),

    /** The active site and space definitions, sorted by name. */
    findDefinitions: async (person: AccountId): Promise<readonly Definition[]> =>
      (await definitions.list()).filter((definition) => rolesInDefinition(definition, person).length > 0),
  };
}
