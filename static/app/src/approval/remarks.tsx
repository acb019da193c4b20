import type { ReactElement } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import { LinkedText } from '../ui/linked-text';
import styles from './approval.module.css';
import { remarkTexts } from './turn-text';

type Props = { approval: ApprovalView; nameOf: (id: string) => string };

/** Leaves out the notes from Submit again that `Conditions` shows, and the requester's own restart without a reason. */
export function Remarks({ approval, nameOf }: Props): ReactElement {
  const { remarks = [], replies = [], state, may, requester } = approval;
  const isOnlooker = state === 'pending' && may.decide === undefined;
  const shown = remarks
    .filter(({ text }) => !replies.some((each) => each.text === text))
    .filter(({ text, by = requester }) => !(isOnlooker && text === '' && by === requester));
  return (
    <>
      {remarkTexts(shown, nameOf).map((text) => (
        <blockquote key={text} className={styles.note}>
          <LinkedText text={text} />
        </blockquote>
      ))}
    </>
  );
}
