import type { ComponentProps, ReactElement } from 'react';
import styles from './plain-button.module.css';

type Props = Omit<ComponentProps<'button'>, 'className'> & {
  appearance?: 'default' | 'primary' | 'subtle' | 'warning' | 'danger';
  isCompact?: boolean;
  /** Ignores presses but, unlike `disabled`, keeps the focus. */
  isBusy?: boolean;
};

/** Looks like Atlaskit's Button, whose 40 KB don't fit the panel's budget. */
export const PlainButton = ({ appearance, isCompact, isBusy, onClick, ...button }: Props): ReactElement => (
  <button
    type="button"
    {...button}
    className={styles.button}
    data-appearance={appearance}
    data-compact={isCompact}
    aria-disabled={isBusy || undefined}
    onClick={isBusy ? (event) => event.preventDefault() : onClick}
  />
);
