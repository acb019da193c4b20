import type { ApprovalList } from '../../src/app/contract';
import { pauseMsAfterPage } from '../../static/app/src/lists/export';
import { accepted, type Story } from './story';

/** Reads a period as an admin's export does, at its pace. `between` runs after each call. */
export async function readPeriod(
  story: Story,
  filters: object,
  between: (call: number) => Promise<unknown>,
): Promise<{ ids: readonly string[]; hiddenCount: number }> {
  const pages: ApprovalList[] = [];
  do {
    const input = { state: 'all', withHidden: true, isExport: true, ...filters, cursor: pages.at(-1)?.cursor };
    const page = accepted(await story.own<ApprovalList>('all/approvals', 'ada', input));
    pages.push(page);
    await between(pages.length);
    await story.sandbox.travel(pauseMsAfterPage(page.rows.length + (page.hidden?.length ?? 0), page.isCut));
  } while (pages.at(-1)?.cursor !== undefined);
  return {
    ids: pages.flatMap(({ rows, hidden = [] }) => [...rows, ...hidden]).map(({ approvalId }) => approvalId),
    hiddenCount: pages.flatMap(({ hidden = [] }) => hidden).length,
  };
}
