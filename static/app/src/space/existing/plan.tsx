import type { ReactElement, ReactNode } from 'react';
import type { ExistingForecast, ExistingPage } from '../../../../../src/app/contract';
import { usePeople } from '../../people/people';
import { PersonLine } from '../../people/person-line';
import { existingTexts } from '../../texts/existing';
import { formatDate } from '../../ui/dates';
import { weekdaysAfter } from '../../ui/days';
import { formatNumber } from '../../ui/locale';
import styles from './existing.module.css';

const texts = existingTexts.dialog;
const MAX_PEOPLE = 5;

export type PreviewedPage = ExistingPage & Omit<ExistingForecast, 'ids'>;

type Props = { pages: readonly PreviewedPage[]; perDay: number | undefined };

/** Says who gets how many requests in the first step, and when the last one starts. */
export function Plan({ pages, perDay }: Props): ReactElement {
  const counts = tally(pages.flatMap(({ approvers }) => approvers));
  const byRule = pages.filter(({ isByRule }) => isByRule).length;
  const shown = counts.slice(0, MAX_PEOPLE);
  const most = shown[0]?.[1] ?? 1;
  const people = usePeople(shown.map(([id]) => id));
  const days = perDay === undefined ? 0 : Math.ceil(pages.length / perDay);
  return (
    <>
      <div aria-live="polite">
        <h2>{pages.length === 0 ? texts.noneSelected : texts.answer(pages.length, counts.length, days)}</h2>
        <p className="secondary">
          {days === 1 && texts.allNow(pages.length)}
          {days > 1 && perDay && texts.schedule(perDay, formatDate(weekdaysAfter(Date.now(), days - 1)))}
        </p>
        {byRule > 0 && <p className="secondary">{texts.byRule(byRule)}</p>}
      </div>
      <ul className={styles.shares}>
        {shown.map(([id, count]) => (
          <li key={id}>
            <PersonLine id={id} people={people} />
            <div className={styles.bar} style={{ width: `${(100 * count) / most}%` }} />
            <b>{formatNumber(count)}</b>
          </li>
        ))}
      </ul>
      {counts.length > MAX_PEOPLE && <p className="secondary">{texts.others(counts.length - MAX_PEOPLE)}</p>}
    </>
  );
}

/** Says why these pages can't be approved, once for each reason. */
export function Problems({
  title,
  pages,
}: {
  title: (count: number) => string;
  pages: readonly PreviewedPage[];
}): ReactNode {
  const counts = tally(pages.flatMap(({ problem }) => problem ?? []));
  const total = counts.reduce((sum, [, count]) => sum + count, 0);
  return (
    total > 0 && (
      <section className={styles.problems}>
        <h3>{title(total)}</h3>
        {counts.map(([problem, count]) => (
          <p key={problem}>{counts.length > 1 ? texts.problem(count, problem) : problem}</p>
        ))}
      </section>
    )
  );
}

/** The most frequent first. */
function tally(values: readonly string[]): readonly (readonly [value: string, count: number])[] {
  const counts = new Map<string, number>();
  for (const each of values) counts.set(each, (counts.get(each) ?? 0) + 1);
  return [...counts].sort(([, one], [, other]) => other - one);
}
