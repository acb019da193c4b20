import { type ReactElement, type ReactNode, useState } from 'react';
import { isWithin, valueAt } from '../../form/part';
import { definitionTexts } from '../../texts/definitions';
import { emptyPlaceOf } from './blanks';
import styles from './definitions.module.css';
import type { EditorState } from './editor-state';
import type { Form } from './form';

const texts = definitionTexts.editor;

type GoTo = (path: string) => void;
type Props = { example: Form; editor: EditorState; goTo: GoTo };
type Question = { path: string; text: string };

/** Lists what an example still needs, and then the values that it proposes, until each was opened or changed. */
export function BlankList({ example, editor: { form, blanks, faults }, goTo }: Props): ReactElement {
  const [checked, setChecked] = useState<readonly string[]>([]);
  const empty = blanks.flatMap((blank): readonly Question[] => {
    const path = emptyPlaceOf(form, blank);
    return path === undefined || faults.some(({ field }) => isWithin(path, field))
      ? []
      : [{ path, text: blank.choose }];
  });
  const proposed = blanks
    .filter(({ origin, isProposed }) => isProposed && !checked.includes(origin))
    .filter(({ field, origin }) => valueAt(form, field) === valueAt(example, origin))
    .map(({ field, choose }): Question => ({ path: field, text: choose }));

  function check(path: string): void {
    setChecked([...checked, ...blanks.filter(({ field }) => field === path).map(({ origin }) => origin)]);
    goTo(path);
  }

  return (
    <>
      <Questions title={texts.blanks} questions={empty} goTo={goTo} />
      <Questions title={texts.proposals} questions={proposed} goTo={check} />
    </>
  );
}

const Questions = ({
  title,
  questions,
  goTo,
}: {
  title: string;
  questions: readonly Question[];
  goTo: GoTo;
}): ReactNode =>
  questions.length === 0 ? null : (
    <p className={styles.blanks}>
      <strong>{title}</strong>
      {questions.map(({ path, text }) => (
        <button key={path} type="button" className="link" onClick={() => goTo(path)}>
          {text}
        </button>
      ))}
    </p>
  );
