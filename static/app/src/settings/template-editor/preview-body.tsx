import type { ReactElement } from 'react';
import type { MessagePreview } from '../../../../../src/app/contract';
import { numbered } from '../../approval/steps';
import styles from './preview-body.module.css';

type Lines = MessagePreview['body'];

/** The text of a message, with its paragraphs, quotes and code blocks. */
export const Body = ({ lines, isSlack }: { lines: Lines; isSlack: boolean }): ReactElement => (
  <div className={styles.body}>
    {numbered(lines).map(({ number, item: runs }) => (
      <p key={number} className={styles[`${runs[0]?.block ?? 'text'}Line`]}>
        {numbered(runs).map(({ number: position, item: run }) => (
          <span key={position} title={run.url} className={classesOf(run, isSlack)}>
            {run.text}
          </span>
        ))}
      </p>
    ))}
  </div>
);

function classesOf({ url, slack, styles: marks = [] }: Lines[number][number], isSlack: boolean): string | undefined {
  const isMention = isSlack && slack !== undefined && slack.type !== 'emoji' && slack.type !== 'date';
  return isMention ? styles.mention : [...marks.map((mark) => styles[mark]), url && styles.link].join(' ');
}
