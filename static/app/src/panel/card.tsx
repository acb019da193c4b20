import type { ReactElement, ReactNode } from 'react';
import { type Fact, Facts } from '../ui/facts';
import { Status } from '../ui/status';
import type { Badge } from '../ui/tone';
import styles from './panel.module.css';

type Props = {
  id: string;
  /** Names the card for screen readers. Unlike the heading, it stays the same. */
  name: string;
  heading: Badge & { facts: readonly Fact[] };
  menu: ReactNode;
  children: ReactNode;
};

/** An approval or an assignment in the panel. Its heading says where it stands. */
export const Card = ({ id, name, heading: { tone, label, facts }, menu, children }: Props): ReactElement => (
  <article id={id} className={styles.card} aria-label={name} tabIndex={-1}>
    <header>
      <h2 aria-live="polite">
        <Status tone={tone} label={label} />
      </h2>
      {menu}
    </header>
    <Facts items={facts} />
    {children}
  </article>
);
