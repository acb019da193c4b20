import type { ReactElement, ReactNode } from 'react';
import { AppLink } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { stepTimesTexts as texts } from '../../texts/step-times';
import { formatNumber } from '../../ui/locale';
import { Table } from '../../ui/table';
import { formatWait } from '../duration';
import { type StepRow, stepNameOf } from './rows';
import styles from './times.module.css';

type Props = { rows: readonly StepRow[]; space: string | undefined; isOpenCut: boolean };

const { columns: titles } = texts;

export function StepTable({ rows, ...links }: Props): ReactElement {
  const longestMs = Math.max(1, ...rows.map(({ mostMs, medianMs }) => mostMs ?? medianMs ?? 0));
  return (
    <div className={styles.steps}>
      <Table
        rows={rows}
        keyOf={({ definition, index, name }) => `${definition.id}:${index}:${name}`}
        columns={[
          {
            title: titles.definition,
            cell: ({ definition, isFirst, isLast }) => (
              <strong className={isFirst ? undefined : styles.repeated} data-last={isLast}>
                {definition.name}
              </strong>
            ),
          },
          { title: titles.step, cell: (row) => <StepName row={row} /> },
          {
            title: titles.chart,
            short: '',
            header: <Legend />,
            cell: (row) => <Bar row={row} longestMs={longestMs} />,
          },
          {
            title: titles.median,
            cell: ({ medianMs }) => (medianMs === undefined ? texts.noValue : formatWait(medianMs)),
          },
          { title: titles.most, cell: (row) => <Most row={row} /> },
          { title: titles.decided, cell: ({ decided }) => <span className="secondary">{formatNumber(decided)}</span> },
          { title: titles.open, cell: (row) => <OpenNow row={row} {...links} /> },
        ]}
      />
    </div>
  );
}

const StepName = ({ row }: { row: StepRow }): ReactElement => (
  <>
    <span>{stepNameOf(row)}</span>
    {row.isFormer ? <p className="subtle">{texts.former}</p> : null}
  </>
);

const Legend = (): ReactElement => (
  <span className={styles.legend}>
    <i className={styles.median} />
    <span>{texts.legend.median}</span>
    <i className={styles.most} />
    <span>{texts.legend.most}</span>
  </span>
);

/** Decorative, because the next cells have the same figures. */
function Bar({ row: { medianMs, mostMs }, longestMs }: { row: StepRow; longestMs: number }): ReactNode {
  if (medianMs === undefined) return null;
  const lengthMs = mostMs ?? medianMs;
  return (
    <span className={`${styles.bar} ${styles.most}`} style={{ width: `${(100 * lengthMs) / longestMs}%` }}>
      <i className={styles.median} style={{ width: `${lengthMs === 0 ? 100 : (100 * medianMs) / lengthMs}%` }} />
    </span>
  );
}

const Most = ({ row: { mostMs } }: { row: StepRow }): ReactElement => (
  <span className="secondary" title={mostMs === undefined ? texts.tooFew : undefined}>
    {mostMs === undefined ? texts.noValue : formatWait(mostMs)}
  </span>
);

function OpenNow({ row, space, isOpenCut }: Omit<Props, 'rows'> & { row: StepRow }): ReactElement {
  if (row.open === 0 && !isOpenCut) return <span className="secondary">{texts.noneOpen}</span>;
  const open = texts.open(row.open, isOpenCut);
  const step = row.isDirect ? undefined : String(row.index);
  const stepName = step && row.sharesNumber ? row.name : undefined;
  return (
    <AppLink
      to={to.allApprovals({ space, definition: row.definition.id, step, stepName })}
      aria-label={texts.openIn(open, row.definition.name, stepNameOf(row))}
    >
      {open}
    </AppLink>
  );
}
