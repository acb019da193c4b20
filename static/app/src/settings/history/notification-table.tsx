import Lozenge, { type ThemeAppearance } from '@atlaskit/lozenge';
import { type ReactElement, useState } from 'react';
import type { NotificationRow, NotificationStatus } from '../../../../../src/app/contract';
import { useNavigation } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import layout from '../../ui/layout.module.css';
import { Table } from '../../ui/table';
import { Instant } from '../../ui/time';
import { routeTo } from './address';
import { Detail } from './detail';
import styles from './history.module.css';
import { readerOf, resultOf, subjectOf, typeOf, wayOf } from './words';

const APPEARANCES: Record<NotificationStatus, ThemeAppearance> = {
  dead: 'removed',
  'fallen-back': 'moved',
  suppressed: 'default',
  pending: 'default',
  sending: 'inprogress',
  sent: 'success',
  updated: 'success',
};

type Props = {
  rows: readonly NotificationRow[];
  /** Starts with the first row open that didn't arrive as usual. */
  opensUnsent: boolean;
};

export function NotificationTable({ rows, opensUnsent }: Props): ReactElement {
  const { goTo } = useNavigation();
  const { nameOf } = usePeople(rows.map(({ recipient }) => recipient));
  const [open, setOpen] = useState(
    rows.find(({ status }) => opensUnsent && status !== 'sent' && status !== 'updated')?.key,
  );

  const message = (row: NotificationRow): ReactElement => (
    <button
      type="button"
      className="link"
      aria-expanded={row.key === open}
      onClick={() => setOpen(row.key === open ? undefined : row.key)}
    >
      {subjectOf(row)} <span className="subtle">{typeOf(row)}</span>
    </button>
  );
  return (
    <div className={styles.list}>
      <Table
        rows={rows}
        keyOf={({ key }) => key}
        columns={[
          { title: 'Message', cell: message },
          {
            title: 'To',
            cell: (row) => (
              <>
                {readerOf(row, nameOf)}
                <p className="subtle">{wayOf(row)}</p>
              </>
            ),
          },
          { title: 'Time', cell: ({ createdAt }) => <Instant at={createdAt} /> },
          { title: 'Result', cell: (row) => <Result row={row} /> },
        ]}
        below={({ key }) =>
          key === open && <Detail rowKey={key} showSubject={(subject) => goTo(routeTo({ subject }))} />
        }
      />
    </div>
  );
}

const Result = ({ row }: { row: NotificationRow }): ReactElement => (
  <>
    <Lozenge appearance={APPEARANCES[row.status]}>{resultOf(row)}</Lozenge>
    {row.reason === undefined ? null : <p className={layout.note}>{row.reason}</p>}
    {row.attempts > 1 ? <p className="subtle">{row.attempts} attempts</p> : null}
  </>
);
