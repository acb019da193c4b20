import type { ComponentProps, ReactElement } from 'react';
import styles from './plain-button.module.css';

type Props = Omit<ComponentProps<'button'>, 'className'> & {
  appearance?: 'default' | 'primary' | 'subtle' | 'warning' | 'danger';
  isCompact?: boolean;
  /** Ignores presses but, unlike `disabled`, keeps the focus. */
  isBusy?: boolean;
  /** The same for a button that has nothing to do, often because it was just pressed. */
  isUnavailable?: boolean;
};

/** Looks like Atlaskit's Button, whose 40 KB don't fit the panel's budget. */
export const PlainButton = ({
  appearance,
  isCompact,
  isBusy,
  isUnavailable,
  onClick,
  ...button
}: Props): ReactElement => (
  <button
    type="button"
    {...button}
    className={styles.button}
    data-appearance={appearance}
    data-compact={isCompact}
    data-busy={isBusy}
    aria-disabled={isBusy || isUnavailable || undefined}
    onClick={isBusy || isUnavailable ? (event) => event.preventDefault() : onClick}
  />
);
