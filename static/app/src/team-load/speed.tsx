import type { ReactElement } from 'react';
import type { PeriodFigures, RoutingFigures } from '../../../../src/assignments/team-load/contract';
import { countedOffers } from '../../../../src/base/shared/counted-offers';
import { teamLoadTexts } from '../texts/team-load';
import { ColumnChart, describeRow, Legend, type Series } from '../ui/column-chart';
import { formatInstant } from '../ui/dates';
import { SearchResult } from '../ui/search-result';
import { formatChartDate, formatSeconds } from './format';
import styles from './team-load.module.css';

const { speed: texts, counts, period } = teamLoadTexts;
const SERIES: readonly Series<RoutingFigures>[] = [
  { title: texts.inTime, color: 'var(--ds-chart-brand)', value: ({ accepted }) => accepted },
  { title: counts.missed, color: 'var(--ds-chart-danger)', value: ({ missed }) => missed },
];

function answerOf(figures: RoutingFigures): string {
  if (countedOffers(figures) > 0) return texts.answer(figures.accepted, countedOffers(figures));
  return figures.offers === 0 ? texts.noOffers : texts.undecided;
}

/** Whether the team accepts its offers in time. */
export const Speed = ({ total, days, countedUntil }: PeriodFigures): ReactElement => (
  <section className={`card ${styles.card} ${styles.speed}`} aria-label={texts.title}>
    <SearchResult search={days.length} text={describeRow(SERIES, total).join(', ')} />
    <header>
      <h2>{answerOf(total)}</h2>
      {total.toAccept && <p className="secondary">{texts.half(formatSeconds(total.toAccept.medianSeconds, 'long'))}</p>}
      {countedUntil === undefined ? null : <p className="subtle">{period.countedUntil(formatInstant(countedUntil))}</p>}
    </header>
    {countedOffers(total) === 0 ? null : (
      <>
        <ColumnChart<PeriodFigures['days'][number]>
          label={texts.chart}
          rows={days}
          nameOf={(day) => (day === days.at(-1) ? texts.today : formatChartDate(day.date))}
          series={SERIES}
          formatPeak={texts.peak}
        />
        <Legend series={SERIES} />
      </>
    )}
  </section>
);
