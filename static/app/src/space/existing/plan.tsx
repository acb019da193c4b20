import type { ReactElement } from 'react';
import type { ExistingPage, FirstStepView } from '../../../../../src/app/contract';
import { usePeople } from '../../people/people';
import { PersonLine } from '../../people/person-line';
import { existingTexts } from '../../texts/existing';
import { formatDate } from '../../ui/dates';
import { weekdaysAfter } from '../../ui/days';
import { formatNumber } from '../../ui/locale';
import styles from './existing.module.css';

const texts = existingTexts.dialog;
const MAX_PEOPLE = 5;

type Props = { pages: readonly ExistingPage[]; step: FirstStepView; perDay: number | undefined };

/** Says who gets how many requests in the first step, and when the last one starts. */
export function Plan({ pages, step, perDay }: Props): ReactElement {
  const counts = new Map<string, number>();
  for (const id of pages.flatMap(({ owner }) => (step.asksOwner ? (owner ?? []) : step.people)))
    counts.set(id, (counts.get(id) ?? 0) + 1);
  const shown = [...counts].sort(([, one], [, other]) => other - one).slice(0, MAX_PEOPLE);
  const most = shown[0]?.[1] ?? 1;
  const people = usePeople(shown.map(([id]) => id));
  const days = perDay === undefined ? 0 : Math.ceil(pages.length / perDay);
  const to = counts.size === 0 ? step.asks : texts.people(counts.size);
  return (
    <>
      <div aria-live="polite">
        <h2>{pages.length === 0 ? texts.noneSelected : texts.answer(pages.length, to, days)}</h2>
        <p className="secondary">
          {days === 1 && texts.allNow(pages.length)}
          {days > 1 && perDay && texts.schedule(perDay, formatDate(weekdaysAfter(Date.now(), days - 1)))}
        </p>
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
      {counts.size > MAX_PEOPLE && <p className="secondary">{texts.others(counts.size - MAX_PEOPLE)}</p>}
    </>
  );
}
