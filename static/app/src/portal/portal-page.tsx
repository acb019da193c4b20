import Lozenge from '@atlaskit/lozenge';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { PortalStatus } from '../../../../src/app/contract';
import { askPortal, replaceAnswer } from '../api';
import { portalTexts as texts } from '../texts/portal';
import { type Entry, type EntryBadge, entryBadgeOf, WAITING } from './entry-badge';
import styles from './portal.module.css';
import { type Asks, ReplyForm } from './reply-form';

const STATUS = ['portal/status'];

const APPEARANCES = {
  good: 'success',
  bad: 'removed',
  warning: 'moved',
  waiting: 'inprogress',
  quiet: 'default',
  'own-turn': 'new',
} as const;

const toLozenge = ({ tone, label }: EntryBadge): ReactElement => (
  <Lozenge appearance={APPEARANCES[tone]}>{label}</Lozenge>
);

/**
 * Loads once, because each view costs REST points. Most requests have no approval, so it draws nothing while it loads.
 * The reasons for a failure are meant for admins, not customers.
 */
export function PortalPage(): ReactNode {
  const { data, isPending } = useQuery({
    queryKey: STATUS,
    queryFn: askPortal,
    staleTime: Number.POSITIVE_INFINITY,
    refetchInterval: false,
  });
  if (isPending) return null;
  if (!data?.ok) return <p role="alert">{texts.failed}</p>;
  const { approvals, isStartWaiting } = data.value;
  if (approvals.length === 0 && !isStartWaiting) return null;
  return (
    <ul>
      {isStartWaiting ? (
        <li className={`card ${styles.row}`}>
          {texts.startWaits}
          {toLozenge(WAITING)}
        </li>
      ) : null}
      {approvals.map((entry) => (
        <Row key={entry.name} entry={entry} />
      ))}
    </ul>
  );
}

/** The form is gone after a reply, so the focus moves to the words that replace it. */
const takeFocus = (element: HTMLElement | null): void => element?.focus();

function Row({ entry }: { entry: Entry }): ReactElement {
  const [sent, setSent] = useState<Asks>();
  const { name, asks } = entry;

  function showSent(value: PortalStatus): void {
    setSent(asks);
    replaceAnswer(STATUS, { ok: true, value });
  }

  return (
    <li className={`card ${styles.row}`}>
      <strong>{name}</strong>
      {toLozenge(entryBadgeOf(entry))}
      {sent && (
        <p key={`sent-${sent.id}`} ref={takeFocus} className={styles.reply} role="status" tabIndex={-1}>
          {texts[sent.type].sent}
        </p>
      )}
      {asks && <ReplyForm key={asks.id} asks={asks} onSent={showSent} />}
    </li>
  );
}
