import CheckIcon from '@atlaskit/icon/core/check-circle';
import ClockIcon from '@atlaskit/icon/core/clock';
import MinusIcon from '@atlaskit/icon/core/minus';
import ErrorIcon from '@atlaskit/icon/core/status-error';
import WarningIcon from '@atlaskit/icon/core/status-warning';
import type { ReactElement, ReactNode } from 'react';
import styles from './status.module.css';
import type { Badge } from './tone';

const ICONS = { good: CheckIcon, bad: ErrorIcon, warning: WarningIcon, waiting: ClockIcon, quiet: MinusIcon };

/** Shows an icon and a label, so that a state is never conveyed by color alone. */
export function Status({ tone, label, iconLabel = '' }: Badge): ReactElement {
  const Icon = ICONS[tone];
  return (
    <span className={styles.status} data-tone={tone}>
      <Icon label={iconLabel} size="small" />
      {label}
    </span>
  );
}

type MessageProps = { tone: 'bad' | 'warning'; title?: string; children: ReactNode };

/** A lookalike of Atlaskit's SectionMessage. The real one would exceed the panel's size budget. */
export function Message({ tone, title, children }: MessageProps): ReactElement {
  const Icon = ICONS[tone];
  return (
    <div className={styles.message} data-tone={tone} role="alert">
      <Icon label="" />
      <div>
        {title === undefined ? null : <strong>{title}</strong>}
        {children}
      </div>
    </div>
  );
}
