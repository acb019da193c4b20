import { compareFieldWithLozenge } from '../promises/state-field';
import { isPropertyAwaitingRetry, recordsIn } from '../records';
import { canOpen } from './access';
import { approvalsOn } from './judge';
import type { Site } from './site';
import { count } from './tally';

/** Checks the field "Baton approval" once more. Few work items are approved on a troubled day, but many in its ending. */
export async function judgeFields(site: Site): Promise<readonly string[]> {
  const { sandbox, colleagues } = site;
  const refusedWrites = recordsIn(sandbox).rows.filter(isPropertyAwaitingRetry);
  const onWorkItems = approvalsOn(site).filter(({ subject }) => subject.kind === 'work-item');
  const broken: string[] = [];
  for (const [id, approvals] of Map.groupBy(onWorkItems, ({ subject }) => subject.id)) {
    const item = sandbox.jira.workItem(id);
    const reader = colleagues.find(({ accountId }) => canOpen(site, accountId, { kind: 'work-item', id }));
    const awaitsRetry = refusedWrites.some(({ approvalId }) => approvals.some((each) => each.id === approvalId));
    if (item === undefined || reader === undefined || awaitsRetry) continue;

    const field = item.appFields['Baton approval'] ?? undefined;
    const lozenge = await sandbox.issueStatus(item.key, reader.accountId);
    count(site, `field that reads: ${field}`);
    broken.push(...compareFieldWithLozenge(field, lozenge?.label).map((text) => `ending: on ${item.key}, ${text}`));
  }
  return broken;
}
