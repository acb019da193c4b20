import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { BackTestView, TableInput } from '../../../../../src/assignments/settings/contract';
import { arrowFor } from '../../../../../src/base/shared/text/arrow';
import { openTab, query } from '../../api';
import { type PeopleNames, usePeople } from '../../people/people';
import { PersonLine } from '../../people/person-line';
import { backTestTexts as texts } from '../../texts/back-test';
import { Answered, Empty } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import styles from './back-test.module.css';

type Props = { space: string; table: TableInput; isDraft: boolean; showRules: () => void };

/** Shows who would have received a space's most recent work items under these rules. */
export function BackTest({ space, table, isDraft, showRules }: Props): ReactElement {
  const test = useQuery({
    ...query('routing/test', { space, table }),
    staleTime: 60_000,
    refetchOnWindowFocus: false,
  });
  if (test.data?.ok === false && test.data.faults !== undefined) {
    return (
      <Empty title={texts.faulty} action={<Button onClick={showRules}>{texts.editRules}</Button>}>
        {texts.about(space)}
      </Empty>
    );
  }
  return (
    <Answered query={test} what={texts.what}>
      {(result) => <TestResult result={result} table={table} rules={isDraft ? 'draft' : 'published'} />}
    </Answered>
  );
}

type ResultProps = { result: BackTestView; table: TableInput; rules: 'draft' | 'published' };

function TestResult({ result, table, rules }: ResultProps): ReactElement {
  const { tested, changes, people: loads, matches } = result;
  const people = usePeople([...loads.map(({ id }) => id), ...changes.flatMap(({ before, after }) => [before, after])]);
  if (tested === 0) return <Empty title={texts.noItems}>{texts.noItemsHint}</Empty>;
  const held = matches.reduce((sum, count, index) => sum + (table.rules[index]?.notYet ? count : 0), 0);
  const longest = Math.max(1, ...loads.flatMap(({ before, after }) => [before, after]));
  const widthOf = (number: number): { width: string } => ({ width: `${(100 * number) / longest}%` });
  return (
    <>
      <h2 className={styles.headline}>
        {changes.length === 0 && held > 0 ? texts.held(held, tested) : headlineOf(result)}
      </h2>
      {changes.length > 0 && held > 0 ? <p>{texts.held(held, tested)}.</p> : null}
      <p className="secondary">{texts.harmless[rules]}</p>
      {result.isIncomplete ? <p className="secondary">{texts.unchecked}</p> : null}
      {result.unknownAbsences.map((cause) => (
        <p key={cause} className="secondary">
          {texts.unknownAbsences[cause]}
        </p>
      ))}
      <div className={styles.columns}>
        <section aria-label={texts.perPerson}>
          <h3>{texts.perPerson}</h3>
          <ul className={styles.loads}>
            {loads.map(({ id, before, after }) => (
              <li key={id}>
                <PersonLine id={id} people={people} />
                <span className={styles.bars}>
                  <span className={styles.before} style={widthOf(before)} />
                  <span className={styles.after} style={widthOf(after)} />
                </span>
                <span>
                  {before} → <strong>{after}</strong>
                </span>
              </li>
            ))}
          </ul>
          <p className={styles.legend}>
            <span className={styles.before} /> {texts.before} <span className={styles.after} /> {texts.after[rules]}
          </p>
          <Fold title={texts.perRule}>
            <ol>
              {matches
                .map((number, index) => texts.matches(index + 1, number))
                .map((text) => (
                  <li key={text}>{text}</li>
                ))}
            </ol>
          </Fold>
        </section>
        {changes.length === 0 ? null : <ChangedItems changes={changes} people={people} />}
      </div>
    </>
  );
}

function headlineOf({ tested, changes }: BackTestView): string {
  const waiting = changes.filter(({ obstacle }) => obstacle !== undefined).length;
  if (changes.length === 0) return texts.unchanged;
  if (waiting === changes.length) return texts.allWait(waiting, tested);
  return waiting === 0
    ? texts.allMove(changes.length, tested)
    : texts.someMove(changes.length - waiting, waiting, tested);
}

const INITIAL_ROWS = 6;

function ChangedItems({ changes, people }: Pick<BackTestView, 'changes'> & { people: PeopleNames }): ReactElement {
  const [shown, setShown] = useState(INITIAL_ROWS);
  const nameOf = (id: string | undefined): string => (id === undefined ? texts.unassigned : people.nameOf(id));
  return (
    <section aria-label={texts.changes}>
      <h3>{texts.changes}</h3>
      <ul className={styles.changes}>
        {changes.slice(0, shown).map(({ key, title, url, before, after, rule, obstacle }) => (
          <li key={key}>
            <p>
              <button type="button" className="link" onClick={() => openTab(url)}>
                {key}
              </button>{' '}
              {title}
            </p>
            <span className="secondary">
              {nameOf(before)}
              {arrowFor(nameOf(before))}
              {obstacle === undefined ? nameOf(after) : <span className="warning">{obstacle}</span>}
            </span>
            <span className="secondary">{rule === undefined ? texts.noRule : texts.rule(rule + 1)}</span>
          </li>
        ))}
      </ul>
      {changes.length > shown ? (
        <Button appearance="subtle" onClick={() => setShown(changes.length)}>
          {texts.showAll(changes.length)}
        </Button>
      ) : null}
    </section>
  );
}
