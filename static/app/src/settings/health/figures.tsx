import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { FiguresView, PeriodView } from '../../../../../src/app/contract';
import { Fold } from '../../ui/fold';
import { Table } from '../../ui/table';
import { formatDay, formatInstant, Instant } from '../../ui/time';
import styles from './health.module.css';

type Bar = PeriodView['bars'][number];

const SERIES = [
  { key: 'sent', title: 'Sent' },
  { key: 'fallenBack', title: 'Fell back' },
  { key: 'failed', title: 'Failed' },
] as const;
const COUNTS = [...SERIES, { key: 'retries', title: 'Retries' }, { key: 'rateLimits', title: 'Rate limits' }] as const;
const PERIODS = [
  { key: 'day', title: '24 hours', format: new Intl.DateTimeFormat(undefined, { hour: 'numeric' }).format },
  { key: 'week', title: '7 days', format: formatDay },
] as const;
const BARS_PER_LABEL = 4;

const messagesIn = ({ sent, fallenBack, failed }: Bar): number => sent + fallenBack + failed;

export function Figures({ figures }: { figures: FiguresView }): ReactElement {
  const [period, setPeriod] = useState<(typeof PERIODS)[number]>(PERIODS[0]);
  const view = figures[period.key];
  const busy = view.bars.filter((bar) => COUNTS.some(({ key }) => bar[key] > 0));
  return (
    <section className="card">
      <div className="card-title">
        <h2>Messages</h2>
        <div className={styles.periods}>
          {PERIODS.map((each) => (
            <Button key={each.key} spacing="compact" isSelected={each === period} aria-pressed={each === period} onClick={() => setPeriod(each)}>
              {each.title}
            </Button>
          ))}
        </div>
      </div>
      {busy.length === 0 ? (
        <p className="subtle">No messages in the last {period.title}.</p>
      ) : (
        <>
          <Totals {...view} />
          <Chart bars={view.bars} format={period.format} />
          <Fold title="Show as a table">
            <Table
              rows={busy}
              keyOf={({ at }) => at}
              columns={[
                { title: 'From', cell: ({ at }) => <Instant at={at} /> },
                ...COUNTS.map(({ key, title }) => ({ title, cell: (bar: Bar) => bar[key] })),
              ]}
            />
          </Fold>
        </>
      )}
    </section>
  );
}

const Totals = ({ total, medianMs, p90Ms, isCut }: PeriodView): ReactElement => (
  <>
    <dl className={styles.totals}>
      {COUNTS.map(({ key, title }, nth) => (
        <div key={key}>
          <dt>
            {nth < SERIES.length ? <span className={styles[key]} /> : null}
            {title}
          </dt>
          <dd>{total[key].toLocaleString()}</dd>
        </div>
      ))}
    </dl>
    {medianMs === undefined || p90Ms === undefined ? null : (
      <p className="subtle">
        From event to message: half within {durationText(medianMs)}, 90% within {durationText(p90Ms)}.
      </p>
    )}
    {isCut ? <p className="subtle">There were too many messages to count them all, so some figures are too low.</p> : null}
  </>
);

function durationText(ms: number): string {
  const seconds = Math.max(1, Math.round(ms / 1_000));
  return seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
}

function Chart({ bars, format }: { bars: readonly Bar[]; format: (at: number) => string }): ReactElement {
  const most = Math.max(1, ...bars.map(messagesIn));
  return (
    <div className={styles.chart} role="img" aria-label="Messages over time. The table below has the same figures.">
      {most.toLocaleString()}
      <div className={styles.bars}>
        {bars.map((bar) => (
          <div key={bar.at} title={[formatInstant(bar.at), ...SERIES.map(({ key, title }) => `${title}: ${bar[key]}`)].join('\n')}>
            {SERIES.filter(({ key }) => bar[key] > 0).map(({ key }) => (
              <span key={key} className={styles[key]} style={{ height: `${(100 * bar[key]) / most}%` }} />
            ))}
          </div>
        ))}
      </div>
      <div className={styles.axis}>
        {bars.map(({ at }, nth) => (nth % BARS_PER_LABEL === 0 ? <span key={at}>{format(at)}</span> : null))}
      </div>
    </div>
  );
}
