import type { ReactElement } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import styles from './approval.module.css';
import { remarkTexts } from './turns';

type Props = { approval: ApprovalView; nameOf: (id: string) => string };

/** Leaves out the notes from Submit again that `Conditions` shows. */
export function Remarks({ approval: { remarks = [], replies = [] }, nameOf }: Props): ReactElement {
  const shown = remarks.filter(({ text }) => !replies.some((each) => each.text === text));
  return (
    <>
      {remarkTexts(shown, nameOf).map((text) => (
        <blockquote key={text} className={styles.note}>
          {text}
        </blockquote>
      ))}
    </>
  );
}
