import ArrowDownIcon from '@atlaskit/icon/core/arrow-down';
import ArrowUpIcon from '@atlaskit/icon/core/arrow-up';
import { type ReactElement, useState } from 'react';
import { flushSync } from 'react-dom';
import type { NotificationRow } from '../../../../../src/app/contract';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import { historyTexts } from '../../texts/history';
import layout from '../../ui/layout.module.css';
import { Status } from '../../ui/status';
import { Table } from '../../ui/table';
import { Instant } from '../../ui/time';
import type { Tone } from '../../ui/tone';
import { Detail } from './detail';
import styles from './history.module.css';
import { fallbackOf, recipientLabel, resultOf, subjectOf, surfaceLabel, typeOf } from './labels';

const texts = historyTexts.table;

const TONES: Record<ReturnType<typeof resultOf>, Tone> = {
  failed: 'bad',
  suppressed: 'quiet',
  pending: 'waiting',
  sent: 'good',
  updated: 'good',
};

type Props = {
  rows: readonly NotificationRow[];
  /** Initially expands the first row that wasn't delivered normally. */
  opensUnsent: boolean;
  isOldestFirst: boolean;
  reverse: () => void;
};

const firstUnsent = (rows: readonly NotificationRow[]): NotificationRow | undefined =>
  rows.find(({ kind, status }) => kind !== 'digest' && ['dead', 'suppressed', 'pending'].includes(status)) ??
  rows.find(({ status }) => status === 'fallen-back');

export function NotificationTable({ rows, opensUnsent, isOldestFirst, reverse }: Props): ReactElement {
  const { goTo } = useNavigation();
  const { nameOf } = usePeople(rows.map(({ recipient }) => recipient));
  const [open, setOpen] = useState(opensUnsent ? firstUnsent(rows)?.key : undefined);

  /**
   * Opening the details narrows the table and makes rows taller, so scroll by the difference to keep the selected row
   * in place.
   */
  function toggle(key: string, button: HTMLElement): void {
    const { top } = button.getBoundingClientRect();
    flushSync(() => setOpen(key === open ? undefined : key));
    window.scrollBy(0, button.getBoundingClientRect().top - top);
  }

  const OrderIcon = isOldestFirst ? ArrowUpIcon : ArrowDownIcon;
  const message = (row: NotificationRow): ReactElement => (
    <button
      type="button"
      className="link"
      aria-expanded={row.key === open}
      onClick={({ currentTarget }) => toggle(row.key, currentTarget)}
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
          { title: texts.message, cell: message },
          {
            title: texts.to,
            cell: (row) => (
              <>
                {recipientLabel(row, nameOf)}
                <p className="subtle">{surfaceLabel(row)}</p>
              </>
            ),
          },
          {
            title: texts.time,
            order: isOldestFirst ? 'ascending' : 'descending',
            header: (
              <button type="button" className={`link ${styles.order}`} onClick={reverse}>
                {texts.time}
                <OrderIcon label="" size="small" />
              </button>
            ),
            cell: ({ createdAt }) => <Instant at={createdAt} />,
          },
          { title: texts.result, cell: (row) => <Result row={row} /> },
        ]}
        below={({ key }) =>
          key === open && <Detail rowKey={key} showSubject={(q) => goTo(to.history('messages', { q }).route)} />
        }
      />
    </div>
  );
}

const Result = ({ row }: { row: NotificationRow }): ReactElement => (
  <>
    <Status tone={TONES[resultOf(row)]} label={historyTexts.row.results[resultOf(row)]} />
    {row.status === 'fallen-back' ? <p>{fallbackOf(row)}</p> : null}
    {row.reason === undefined ? null : <p className={layout.note}>{row.reason}</p>}
    {row.isDismissed ? <p className="subtle">{texts.dismissed}</p> : null}
    {row.attempts > 1 ? <p className="subtle">{texts.attempts(row.attempts)}</p> : null}
  </>
);
