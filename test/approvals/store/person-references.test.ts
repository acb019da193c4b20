import { expect, it } from 'vitest';
import { createApprovalReferences } from '../../../src/approvals/store/person-references';
import { approvalCodec, type StoredApproval } from '../../../src/approvals/store/store';
import type { EntityQuery } from '../../../src/base/ports';
import { type AccountId, toApprovalId } from '../../../src/base/shared/brand';
import { ADA, BEN, userStep } from '../../support/builders';
import { played } from '../../support/running-approvals';

function storedFor(person: AccountId, name: string): StoredApproval {
  const id = toApprovalId(name);
  return { id, version: 1, sequence: 1, outbox: [], commands: [], state: { ...played([userStep([person])]).next, id } };
}

it('searches a bounded number of pages, continues where it stopped, and rereads what it finds', async () => {
  const pages: Record<string, readonly StoredApproval[]> = {
    stuck: [storedFor(ADA, 'apr-stuck'), storedFor(ADA, 'apr-reassigned')],
    open: [...Array.from({ length: 12 }, (_, n) => storedFor(BEN, `apr-${n}`)), storedFor(ADA, 'apr-last')],
  };
  // Each page has one row.
  async function query({ partition = [], cursor = '0' }: EntityQuery) {
    const [list, at] = [pages[String(partition[0])] ?? [], Number(cursor)];
    const rows = list
      .slice(at, at + 1)
      .map((each) => ({ key: each.id, value: { version: 1, ...approvalCodec.write(each) } }));
    return { rows, cursor: at + 1 < list.length ? String(at + 1) : undefined };
  }
  const places = createApprovalReferences({
    store: { query },
    queries: { loadListed: async (ids) => ids.map((id) => storedFor(id === 'apr-reassigned' ? BEN : ADA, id)) },
    definitions: { list: async () => [] },
  });

  const first = await places.findOpenApprovals(ADA);
  const second = await places.findOpenApprovals(ADA, first.cursor);

  expect([first, second].map(({ approvals }) => approvals.map(({ id }) => id))).toEqual([['apr-stuck'], ['apr-last']]);
  expect(second.cursor).toBeUndefined();
});
