import Lozenge from '@atlaskit/lozenge';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { PortalStatus } from '../../../../src/app/contract';
import { askPortal } from '../api';
import { portalTexts as texts } from '../texts/portal';
import { Loading } from '../ui/feedback';
import styles from './portal.module.css';

const LOZENGES: Record<PortalStatus['approvals'][number]['state'], ReactElement> = {
  pending: <Lozenge appearance="inprogress">{texts.waiting}</Lozenge>,
  provisional: <Lozenge appearance="inprogress">{texts.waiting}</Lozenge>,
  approved: <Lozenge appearance="success">{texts.approved}</Lozenge>,
  rejected: <Lozenge appearance="removed">{texts.rejected}</Lozenge>,
  outdated: <Lozenge appearance="moved">{texts.needsNew}</Lozenge>,
  lapsed: <Lozenge appearance="moved">{texts.needsNew}</Lozenge>,
  expired: <Lozenge appearance="default">{texts.closed}</Lozenge>,
  cancelled: <Lozenge appearance="default">{texts.closed}</Lozenge>,
};

/** Loads once, because each view costs REST points. The reasons for a failure are meant for admins, not customers. */
export function PortalPage(): ReactElement {
  const { data, isPending } = useQuery({
    queryKey: ['portal/status'],
    queryFn: askPortal,
    staleTime: Number.POSITIVE_INFINITY,
    refetchInterval: false,
  });
  if (isPending) return <Loading what={texts.what} />;
  if (!data?.ok) return <p role="alert">{texts.failed}</p>;
  const { approvals, isStartWaiting } = data.value;
  if (approvals.length === 0 && !isStartWaiting) return <p className="subtle">{texts.empty}</p>;
  return (
    <ul>
      {isStartWaiting ? <li className="card">{texts.startWaits}</li> : null}
      {approvals.map(({ name, state }) => (
        <li key={name} className={`card ${styles.row}`}>
          <strong>{name}</strong>
          {LOZENGES[state]}
        </li>
      ))}
    </ul>
  );
}
