import ChevronIcon from '@atlaskit/icon/core/chevron-right';
import { type ReactElement, type ReactNode, useState } from 'react';
import styles from './fold.module.css';

type Props = {
  title: string;
  /** Says what is inside. */
  note?: string;
  /** The content loads data, so it is left out until the fold opens. */
  isLazy?: boolean;
  startsOpen?: boolean;
  children: ReactNode;
};

export function Fold({ title, note, isLazy = false, startsOpen = false, children }: Props): ReactElement {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details open={isOpen} className={styles.fold} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <ChevronIcon label="" size="small" />
        <span className={styles.line}>
          <strong>{title}</strong> <span className="secondary">{note}</span>
        </span>
      </summary>
      {isOpen || !isLazy ? children : null}
    </details>
  );
}
