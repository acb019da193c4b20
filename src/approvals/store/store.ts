import type { EntityPage, Store } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import { type Codec, oldestPendingAt } from '../../base/runtime/record';
import { type AccountId, type ApprovalId, toApprovalId } from '../../base/shared/brand';
import { withoutNewer } from '../../base/shared/newer-rows';
import { readOrThrow } from '../../base/shared/parse';
import { NEVER } from '../../base/time/instant';
import { approvedContentOf } from '../core/content/approved';
import { nextUpkeepAt } from '../core/deadlines/clock';
import type { ApprovalEvent } from '../core/event';
import type { Approval } from '../core/model';
import { actingRequester } from '../core/steps/stand-in';
import { isStuck, listAttributesOf } from '../core/verdict/listing';
import { newestFirst } from '../core/verdict/order';
import { approvalRecord, type StoredApproval } from '../schema/record-schema';
import type { SlackCommand } from '../schema/submission-schema';
import { upgrade } from './upgrade';

export type { StoredApproval };

/**
 * Converts between an approval's record and its row. The members beside `data` are attributes for the indexes in
 * `manifest.yml`. For example, the sweep finds deadlines by `dueAt`, and waiting clicks and events by `owedSince`.
 */
export const approvalCodec: Codec<Approval, ApprovalEvent, SlackCommand> = {
  entity: 'approval',

  parse(value) {
    const { version, data } = readOrThrow(approvalRecord, upgrade(value), 'stored approval');
    const { v: _format, approval: state, owed: outbox, ...rest } = data;
    return { ...rest, id: state.id, version, state, outbox };
  },

  write(stored) {
    const { state, sequence, outbox, pausedUntil, commands } = stored;
    const submitted = stored.submitted?.length ? stored.submitted : undefined;
    return {
      state: listNameOf(state),
      requester: actingRequester(state),
      startedAt: state.startedAt,
      dueAt: Math.max(nextUpkeepAt(state) ?? NEVER, pausedUntil ?? 0),
      owedSince: oldestPendingAt(stored),
      ...listAttributesOf(state),
      data: { v: 6, sequence, approval: state, owed: outbox, submitted, pausedUntil, commands },
    };
  },

  // Gives the audit entry the approved values. They are captured at closing, because the record may pick up more edits
  // before the event is relayed.
  contextsOf: (_before, { next, events }) =>
    events.map((event) =>
      event.type === 'approval.closed' && event.outcome === 'approved'
        ? { approved: approvedContentOf(next) }
        : undefined,
    ),
};

/** The partition in which an approval is listed. */
export type ApprovalListName = 'open' | 'stuck' | 'closed' | 'archived' | 'deleted';

function listNameOf(approval: Approval): ApprovalListName {
  if (approval.status !== 'pending') return approval.shelved?.as ?? 'closed';
  return isStuck(approval) ? 'stuck' : 'open';
}

/** The maximum number of a person's open approvals that are read from each list. */
const MAX_LISTED = 1_000;

export const PENDING_LISTS = ['open', 'stuck'] as const satisfies readonly ApprovalListName[];

export function createApprovalQueries(store: Store) {
  /** Reads by key, in the order of the IDs. Missing approvals are left out. */
  async function loadMany(ids: readonly ApprovalId[]): Promise<readonly StoredApproval[]> {
    return (await loadRows(ids)).map(approvalCodec.parse);
  }

  /** Like `loadMany`, for a list. Also leaves out approvals in a newer format, so no verdict may rest on it. */
  async function loadListed(ids: readonly ApprovalId[]): Promise<readonly StoredApproval[]> {
    return withoutNewer(await loadRows(ids), approvalCodec.parse);
  }

  async function loadRows(ids: readonly ApprovalId[]): Promise<readonly unknown[]> {
    const values = await store.getMany(ids.map((key) => ({ entity: 'approval', key })));
    return ids.filter((id) => values.has(id)).map((id) => values.get(id));
  }

  const reloadByKey = async (rows: EntityPage['rows']) => loadListed(rows.map(({ key }) => toApprovalId(key)));

  /** Newest first. */
  async function listByRequester(list: ApprovalListName, requester: AccountId): Promise<readonly Approval[]> {
    const found: Approval[] = [];
    const query = {
      entity: 'approval',
      index: 'by-requester',
      partition: [requester, list],
      descending: true,
    } as const;
    for await (const rows of queryPages(store, query)) {
      found.push(...(await reloadByKey(rows)).map(({ state }) => state).filter(({ status }) => status === 'pending'));
      if (found.length >= MAX_LISTED) break;
    }
    return found;
  }

  return {
    loadMany,
    loadListed,

    /**
     * A person's open approvals, newest first. Each is reread by key, because the index lags and may list an approval
     * twice or after it has closed.
     */
    async listOpenRequests(requester: AccountId): Promise<readonly Approval[]> {
      const lists = await Promise.all(PENDING_LISTS.map((list) => listByRequester(list, requester)));
      return [...new Map(lists.flat().map((approval) => [approval.id, approval])).values()].sort(newestFirst);
    },

    /** Whether any approval is pending or closed. The index can lag. */
    async hasAny(): Promise<boolean> {
      for (const list of ['closed', ...PENDING_LISTS] satisfies readonly ApprovalListName[]) {
        const { rows } = await store.query({ entity: 'approval', index: 'by-state', partition: [list], limit: 1 });
        if (rows.length > 0) return true;
      }
      return false;
    },

    /** All pending approvals, page by page. */
    async *scanPending(): AsyncGenerator<readonly Approval[]> {
      for (const list of PENDING_LISTS) {
        for await (const rows of queryPages(store, { entity: 'approval', index: 'by-state', partition: [list] })) {
          yield (await reloadByKey(rows)).map(({ state }) => state);
        }
      }
    },

    /** One page of approvals, newest first. Each is reread by key, because the index lags. */
    async loadListPage(list: ApprovalListName, cursor?: string) {
      const page = await store.query({
        entity: 'approval',
        index: 'by-state',
        partition: [list],
        descending: true,
        limit: 50,
        cursor,
      });
      const found = await reloadByKey(page.rows);
      return { approvals: found.filter(({ state }) => listNameOf(state) === list), cursor: page.cursor };
    },
  };
}

export type ApprovalQueries = ReturnType<typeof createApprovalQueries>;
