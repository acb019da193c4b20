import { type ReactElement, useState } from 'react';
import type { Counts, FiguresView, PeriodView } from '../../../../../src/app/contract';
import { formatDuration } from '../../../../../src/base/shared/format';
import { healthTexts } from '../../texts/health';
import { ColumnChart, describeRow, Legend, type Series } from '../../ui/column-chart';
import { formatInstant } from '../../ui/dates';
import { Fold } from '../../ui/fold';
import { formatNumber } from '../../ui/locale';
import { SearchResult } from '../../ui/search-result';
import { SegmentedField } from '../../ui/segmented-field';
import { Table } from '../../ui/table';
import { Instant } from '../../ui/time';
import styles from './health.module.css';

const texts = healthTexts.figures;

const SERIES: readonly Series<Counts>[] = [
  { title: texts.counts.sent, color: 'var(--ds-chart-brand)', value: ({ sent }) => sent },
  { title: texts.counts.fallenBack, color: 'var(--ds-chart-warning)', value: ({ fallenBack }) => fallenBack },
  { title: texts.counts.failed, color: 'var(--ds-chart-danger-bold)', value: ({ failed }) => failed },
];
const COUNTS = ['sent', 'fallenBack', 'failed', 'retries', 'rateLimits'] as const;
const PERIODS = ['day', 'week'] as const;

export function Figures({ figures }: { figures: FiguresView }): ReactElement {
  const [period, setPeriod] = useState<keyof FiguresView>('day');
  const view = figures[period];
  const busy = view.bars.filter((bar) => COUNTS.some((key) => bar[key] > 0));
  return (
    <section className={`card ${styles.figures}`}>
      <div className="card-title">
        <h2>{texts.title}</h2>
        <SegmentedField
          label={texts.period}
          isLabelHidden
          options={PERIODS.map((value) => ({ value, label: texts.periods[value] }))}
          value={period}
          onChange={setPeriod}
        />
      </div>
      <SearchResult search={period} text={describeRow(SERIES, view.total).join(', ')} />
      {busy.length === 0 ? (
        <p className="subtle">{texts.none[period]}</p>
      ) : (
        <>
          <Legend series={SERIES} total={view.total} />
          <ColumnChart
            label={texts.chart}
            rows={view.bars}
            nameOf={({ at }: PeriodView['bars'][number]) => formatInstant(at)}
            series={SERIES}
          />
          <Delays {...view} />
          <Fold title={texts.table}>
            <Table
              rows={busy}
              keyOf={({ at }) => at}
              columns={[
                { title: texts.from, cell: ({ at }) => <Instant at={at} /> },
                ...COUNTS.map((key) => ({ title: texts.counts[key], cell: (bar: Counts) => formatNumber(bar[key]) })),
              ]}
            />
          </Fold>
        </>
      )}
    </section>
  );
}

const Delays = ({ total, medianMs, p90Ms, isCut }: PeriodView): ReactElement => (
  <div className="subtle">
    {medianMs === undefined || p90Ms === undefined ? null : (
      <p>{texts.latency(formatDuration(medianMs), formatDuration(p90Ms))}</p>
    )}
    <p>{texts.setbacks(total.retries, total.rateLimits)}</p>
    {isCut ? <p>{texts.cut}</p> : null}
  </div>
);
