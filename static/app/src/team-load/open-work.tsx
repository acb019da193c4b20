import type { ReactElement } from 'react';
import type { LoadView } from '../../../../src/assignments/team-load/contract';
import { usePeople } from '../people/people';
import { openWorkOf } from '../routing/pools/load-bars';
import { Members } from '../routing/pools/members';
import { teamLoadTexts } from '../texts/team-load';
import { Legend } from '../ui/column-chart';
import styles from './team-load.module.css';

const texts = teamLoadTexts.open;

export function OpenWork({
  pool,
  openCount,
  progress,
  isJiraAdmin,
}: LoadView & { isJiraAdmin: boolean }): ReactElement {
  const { rows, series } = openWorkOf(pool.members, progress);
  const people = usePeople(rows.map(({ id }) => id));
  const busy = rows.filter(({ open, capacity }) => open > 0 && open >= capacity).map(({ id }) => people.nameOf(id));
  return (
    <section className={`card ${styles.card} ${styles.wide}`} aria-label={texts.title}>
      <header>
        <h2>{texts.answer(openCount, busy)}</h2>
        {openCount === 0 ? null : <Legend series={series} />}
      </header>
      {rows.length === 0 ? <p className="secondary">{texts.noMembers}</p> : null}
      <Members pool={pool} progress={progress} isJiraAdmin={isJiraAdmin} />
    </section>
  );
}
