import ChevronIcon from '@atlaskit/icon/core/chevron-right';
import { type ReactElement, type ReactNode, useState } from 'react';
import styles from './fold.module.css';

type Props = {
  title: string;
  /** A summary of the content, shown next to the title. */
  note?: string;
  /** Renders the content only once it is expanded. Use this for content that loads data. */
  isLazy?: boolean;
  startsOpen?: boolean;
  /** Opens the fold, so that an error inside can be seen. */
  hasError?: boolean;
  children: ReactNode;
};

export function Fold({ title, note, isLazy, startsOpen = false, hasError, children }: Props): ReactElement {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details
      open={isOpen || hasError}
      className={styles.fold}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>
        <FoldTitle title={title} note={note} />
      </summary>
      {isOpen || !isLazy ? children : null}
    </details>
  );
}

type TitleProps = Pick<Props, 'title' | 'note'>;
type ButtonProps = TitleProps & { isOpen: boolean; onToggle: (isOpen: boolean) => void };

/** For a fold whose line has other controls too. The caller shows the content below that line. */
export const FoldButton = ({ isOpen, onToggle, ...title }: ButtonProps): ReactElement => (
  <button type="button" className={styles.button} aria-expanded={isOpen} onClick={() => onToggle(!isOpen)}>
    <FoldTitle {...title} />
  </button>
);

const FoldTitle = ({ title, note }: TitleProps): ReactElement => (
  <>
    <ChevronIcon label="" size="small" />
    <span className={styles.line}>
      <strong>{title}</strong> <span className="secondary">{note}</span>
    </span>
  </>
);
