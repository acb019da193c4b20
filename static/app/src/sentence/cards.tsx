import type { ComponentProps, ReactElement, ReactNode } from 'react';
import styles from './cards.module.css';

/** A numbered list of sentences, such as steps or rules. */
export const SentenceCards = (list: ComponentProps<'ol'>): ReactElement => <ol {...list} className={styles.cards} />;

type Props = ComponentProps<'li'> & {
  number: number;
  name?: string;
  handle?: ReactNode;
  /** A few words that may load later. Their room is fixed, so that they move nothing. */
  note?: ReactNode;
  tools?: ReactNode;
};

export const SentenceCard = ({ number, name, handle, note, tools, children, ...item }: Props): ReactElement => (
  <li {...item}>
    <span className={styles.handle}>{handle}</span>
    <span className={styles.number}>{number}</span>
    {name ? <h2>{name}</h2> : null}
    <div className={styles.body}>{children}</div>
    {note === undefined ? null : <div className={styles.note}>{note}</div>}
    <div className={styles.tools}>{tools}</div>
  </li>
);
