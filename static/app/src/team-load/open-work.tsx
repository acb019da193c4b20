import type { ReactElement } from 'react';
import type { MemberView } from '../../../../src/assignments/settings/contract';
import type { LoadView } from '../../../../src/assignments/team-load/contract';
import { usePeople } from '../people/people';
import { PersonLine } from '../people/person-line';
import { memberNotes } from '../routing/pools/load-bars';
import { teamLoadTexts } from '../texts/team-load';
import { describeRow, Legend, type Series } from '../ui/column-chart';
import { formatNumber } from '../ui/locale';
import styles from './team-load.module.css';

type Row = MemberView & { inProgress: number; blocked: number };

const texts = teamLoadTexts.open;
const OPEN: Series<Row> = { title: texts.open, color: 'var(--ds-chart-brand)', value: ({ open }) => open };
const BY_PROGRESS: readonly Series<Row>[] = [
  { title: texts.inProgress, color: 'var(--ds-chart-brand)', value: ({ inProgress }) => inProgress },
  {
    title: texts.notStarted,
    color: 'var(--ds-background-accent-blue-subtler-pressed)',
    value: ({ open, inProgress, blocked }) => Math.max(0, open - inProgress - blocked),
  },
  { title: texts.blocked, color: 'var(--ds-chart-danger)', value: ({ blocked }) => blocked },
];

const lengthOf = ({ open, capacity }: Row): number => Math.max(1, open, capacity);

/** The members, busiest first, and the parts of their open work that are known. */
export const openWorkOf = ({ pool, progress }: LoadView): { rows: readonly Row[]; series: readonly Series<Row>[] } => ({
  rows: pool.members
    .map((member) => ({ ...member, inProgress: 0, blocked: 0, ...progress?.[member.id] }))
    .sort((a, b) => b.open * a.capacity - a.open * b.capacity),
  series: progress === undefined ? [OPEN] : BY_PROGRESS,
});

export function OpenWork(view: LoadView): ReactElement {
  const { rows, series } = openWorkOf(view);
  const people = usePeople(rows.map(({ id }) => id));
  const total = rows.reduce((sum, { open }) => sum + open, 0);
  const busy = rows.filter(({ open, capacity }) => open > 0 && open >= capacity).map(({ id }) => people.nameOf(id));
  const longest = Math.max(...rows.map(lengthOf));
  return (
    <section className={`card ${styles.card} ${styles.wide}`} aria-label={texts.title}>
      <header>
        <h2>{texts.answer(total, busy)}</h2>
        {total === 0 ? null : <Legend series={series} />}
      </header>
      {rows.length === 0 ? <p className="secondary">{texts.noMembers}</p> : null}
      <ul className={styles.loads}>
        {rows.map((row) => (
          <li key={row.id}>
            <PersonLine id={row.id} people={people} notes={memberNotes(row)} />
            <Bar row={row} series={series} longest={longest} />
            <span className={row.open > row.capacity ? 'warning' : undefined}>
              <strong>{formatNumber(row.open)}</strong> {texts.ofCapacity(row.capacity)}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Bar({ row, series, longest }: { row: Row; series: readonly Series<Row>[]; longest: number }): ReactElement {
  const label = describeRow(series, row).join(', ');
  return (
    <span
      className={styles.bar}
      role="img"
      aria-label={label}
      title={label}
      style={{ width: `${(100 * lengthOf(row)) / longest}%` }}
    >
      {series.map(({ color, value }) => (
        <span key={color} style={{ background: color, width: `${(100 * (value(row) ?? 0)) / lengthOf(row)}%` }} />
      ))}
    </span>
  );
}
