import type { ReactElement, ReactNode } from 'react';
import styles from './frame.module.css';

export const PageHeading = ({ title, children }: { title: string; children?: ReactNode }): ReactElement => (
  <header className={styles.heading}>
    <h1>{title}</h1>
    {children}
  </header>
);
