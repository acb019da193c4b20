import Lozenge from '@atlaskit/lozenge';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { PortalStatus } from '../../../../src/app/contract';
import { askPortal, replaceAnswer } from '../api';
import { portalTexts as texts } from '../texts/portal';
import styles from './portal.module.css';
import { type Asks, ReplyForm } from './reply-form';

type Entry = PortalStatus['approvals'][number];

const STATUS = ['portal/status'];

const WAITING_FOR_TEAM = <Lozenge appearance="moved">{texts.waitingForTeam}</Lozenge>;
const LOZENGES: Record<Entry['state'], ReactElement> = {
  pending: <Lozenge appearance="inprogress">{texts.waiting}</Lozenge>,
  provisional: <Lozenge appearance="inprogress">{texts.waiting}</Lozenge>,
  approved: <Lozenge appearance="success">{texts.approved}</Lozenge>,
  rejected: <Lozenge appearance="removed">{texts.rejected}</Lozenge>,
  outdated: WAITING_FOR_TEAM,
  lapsed: WAITING_FOR_TEAM,
  expired: <Lozenge appearance="default">{texts.closed}</Lozenge>,
  cancelled: <Lozenge appearance="default">{texts.closed}</Lozenge>,
};

function lozengeOf({ state, isStuck, isRequestClosed, isPassedByVote, isByRule, asks }: Entry): ReactElement {
  if (isRequestClosed) return <Lozenge>{texts.requestClosed}</Lozenge>;
  if (state === 'approved' && isByRule) return <Lozenge appearance="success">{texts.approvedByRule}</Lozenge>;
  if (state === 'approved' && isPassedByVote) return <Lozenge>{texts.voteClosed}</Lozenge>;
  if (asks !== undefined) return <Lozenge appearance="new">{texts.waitingForYou}</Lozenge>;
  return isStuck ? WAITING_FOR_TEAM : LOZENGES[state];
}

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
          {LOZENGES.pending}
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
      {lozengeOf(entry)}
      {sent && (
        <p key={`sent-${sent.id}`} ref={takeFocus} className={styles.reply} role="status" tabIndex={-1}>
          {texts[sent.type].sent}
        </p>
      )}
      {asks && <ReplyForm key={asks.id} asks={asks} onSent={showSent} />}
    </li>
  );
}
