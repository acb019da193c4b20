import type { ReactElement } from 'react';
import styles from './column-chart.module.css';
import { formatNumber } from './locale';

/** `color` is a design token, such as `var(--ds-chart-brand)`. */
export type Series<Row> = { title: string; color: string; value: (row: Row) => number | undefined };

type Props<Row> = {
  label: string;
  rows: readonly Row[];
  /** Must return a unique name for each row. */
  nameOf: (row: Row) => string;
  series: readonly Series<Row>[];
  /** Labels the top of the scale. */
  formatPeak?: (value: number) => string;
};

const MAX_AXIS_LABELS = 7;

/** A stacked column chart. Always offer a table or a file as well, for keyboard and screen reader users. */
export function ColumnChart<Row>({ label, rows, nameOf, series, formatPeak = formatNumber }: Props<Row>): ReactElement {
  const partsOf = (row: Row): { color: string; size: number }[] =>
    series.map(({ color, value }) => ({ color, size: value(row) ?? 0 }));
  const most = Math.max(1, ...rows.map((row) => partsOf(row).reduce((sum, { size }) => sum + size, 0)));
  const named =
    rows.length <= MAX_AXIS_LABELS ? rows : rows.filter((_, n) => [0, rows.length >> 1, rows.length - 1].includes(n));
  return (
    <div className={styles.chart} role="img" aria-label={label}>
      {formatPeak(most)}
      <div className={styles.columns}>
        {rows.map((row) => (
          <div key={nameOf(row)} title={[nameOf(row), ...describeRow(series, row)].join('\n')}>
            {partsOf(row).map(({ color, size }) =>
              size > 0 ? (
                <span key={color} className="swatch" style={{ background: color, height: `${(100 * size) / most}%` }} />
              ) : null,
            )}
          </div>
        ))}
      </div>
      <div className={styles.axis} data-complete={named === rows}>
        {named.map((row) => (
          <span key={nameOf(row)}>{nameOf(row)}</span>
        ))}
      </div>
    </div>
  );
}

export const describeRow = <Row,>(series: readonly Series<Row>[], row: Row): readonly string[] =>
  series.flatMap(({ title, value }) => {
    const number = value(row);
    return number === undefined ? [] : [`${title}: ${formatNumber(number)}`];
  });

export const Legend = <Row,>({ series, total }: { series: readonly Series<Row>[]; total?: Row }): ReactElement => (
  <ul className={styles.legend}>
    {series.map(({ title, color, value }) => (
      <li key={title}>
        <span className="swatch" style={{ background: color }} />
        {title} {total === undefined ? null : <strong>{formatNumber(value(total) ?? 0)}</strong>}
      </li>
    ))}
  </ul>
);
