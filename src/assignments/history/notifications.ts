import type { DescribedRow, NotificationDetails, RecordHistory } from '../../messaging/delivery/describe';
import { ASSIGNMENT_PREFIX } from '../core/assignment';
import type { Pools } from '../definition/pools';
import { ASK_LABEL } from '../notify/messages/asks';
import { noticeTypeOf } from '../notify/notices';
import { summaryId } from '../team-load/summaries/id';

/** Labels for all notifications except notices, keyed by topic or, if a row has no topic, by kind. */
const LABELS: Readonly<Record<string, string>> = {
  ...ASK_LABEL,
  request: ASK_LABEL.offer,
  'channel-request': ASK_LABEL.offer,
  'outcome-comment': 'Why this assignee',
  'state-property': 'Assignment for searches',
};

const labelOf = (row: DescribedRow): string | undefined => noticeTypeOf(row)?.label ?? LABELS[row.topic ?? row.kind];

const describeEach = (rows: readonly DescribedRow[], describe: (row: DescribedRow) => NotificationDetails) =>
  new Map(rows.map((row) => [row.key, describe(row)]));

export const assignmentHistory: RecordHistory = {
  describe: async (rows) =>
    describeEach(rows, (row) => ({
      label: labelOf(row),
      on: { kind: 'work-item', id: row.record.slice(ASSIGNMENT_PREFIX.length) },
    })),
};

export const bundleHistory: RecordHistory = {
  describe: async (rows) => describeEach(rows, (row) => ({ label: labelOf(row), subject: 'Several work items' })),
};

export const createSummaryHistory = ({ pools }: { pools: Pick<Pools, 'list'> }): RecordHistory => ({
  async describe(rows) {
    const listed = await pools.list();
    return describeEach(rows, ({ record }) => ({
      label: 'Team summary',
      subject: listed.find(({ id }) => summaryId(id) === record)?.name,
    }));
  },
});
