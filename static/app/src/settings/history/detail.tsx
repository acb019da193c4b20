import Button from '@atlaskit/button/new';
import Modal, { ModalBody, ModalFooter, ModalHeader, ModalTitle, ModalTransition } from '@atlaskit/modal-dialog';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { NotificationDetail } from '../../../../../src/app/contract';
import { useAnswer } from '../../api';
import { History } from '../../approval/history';
import { usePeople } from '../../people/people';
import { Answered, Outcome } from '../../ui/feedback';
import { Instant } from '../../ui/time';
import styles from './history.module.css';
import { useReplay } from './replay';
import { subjectOf } from './words';

type Props = { rowKey: string; showSubject: (subject: string) => void };
type Shown = { row: NotificationDetail };

/** What one notification said, what happened to it, and what an admin can do about it. */
export function Detail({ rowKey, showSubject }: Props): ReactElement {
  const replay = useReplay();
  return (
    <Answered query={useAnswer('notifications/get', { key: rowKey })} what="the notification">
      {(row) => (
        <section className={styles.detail} aria-label="Details">
          <div>
            <h2>{row.sent === undefined ? 'What to do' : 'What was sent'}</h2>
            <SentText row={row} />
            <p>{[row.obstacle, row.advice].join(' ').trim()}</p>
            <div className="actions">
              {row.status === 'dead' && row.obstacle === undefined ? (
                <Button appearance="primary" isLoading={replay.isPending} onClick={() => replay.mutate([row.key])}>
                  Resend
                </Button>
              ) : null}
              {row.subjectFilter === undefined ? null : (
                <Button onClick={() => showSubject(row.subjectFilter ?? '')}>Related messages</Button>
              )}
              {row.label === undefined ? <ApprovalHistory approvalId={row.approvalId} name={subjectOf(row)} /> : null}
            </div>
            <Outcome change={replay} what="Couldn’t resend the message" />
          </div>
          <Trace row={row} />
        </section>
      )}
    </Answered>
  );
}

const WITHOUT_TEXT: Partial<Record<NotificationDetail['status'], string>> = {
  suppressed: 'Nothing. Baton left this message out on purpose.',
  pending: 'Nothing. Baton will send this message by itself.',
  sending: 'Nothing. Baton is sending this message now.',
};

function SentText({ row: { sent, status, obstacle, advice } }: Shown): ReactNode {
  const { nameOf } = usePeople(sent?.text?.map((part) => (typeof part === 'string' ? undefined : part.person)) ?? []);
  if (sent === undefined) {
    if (status === 'dead') return obstacle === undefined && <p>Nothing arrived. Fix the cause, then select Resend.</p>;
    return (
      advice === undefined && <p>{WITHOUT_TEXT[status] ?? 'Nothing. It was delivered, but Baton kept no text.'}</p>
    );
  }
  if (sent.text === undefined) return <p>The text is hidden, because you can’t open everything it’s about.</p>;
  return (
    <>
      <blockquote>
        {sent.text.map((part) => (typeof part === 'string' ? part : nameOf(part.person))).join('')}
      </blockquote>
      {sent.isCut ? <p className="subtle">The message was longer. Baton kept only the beginning.</p> : null}
    </>
  );
}

function Trace({
  row: { key, createdAt, replayed, sent, updatedAt, retryAt, attempts, firstReason },
}: Shown): ReactElement {
  const { nameOf } = usePeople([replayed?.by]);
  const moments: readonly [number | undefined, string][] = [
    [createdAt, 'Created'],
    [replayed?.at, `Resent by ${replayed && nameOf(replayed.by)}`],
    [sent?.at, 'Sent'],
    [updatedAt, 'Last updated in Slack'],
    [retryAt, 'Next attempt'],
  ];
  return (
    <div>
      <h2>What happened</h2>
      <ol>
        {moments.map(([at, what]) =>
          at === undefined ? null : (
            <li key={what}>
              <Instant at={at} /> {what}
            </li>
          ),
        )}
      </ol>
      {firstReason === undefined ? null : <p>Baton tried email because Slack didn’t work. {firstReason}</p>}
      {attempts === 0 ? null : <p>Attempts: {attempts}</p>}
      <details className="subtle">
        <summary>ID in the logs</summary>
        {key}
      </details>
    </div>
  );
}

/** Available for a deleted approval as well. */
function ApprovalHistory({ approvalId, name }: { approvalId: string; name: string }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>Approval history</Button>
      <ModalTransition>
        {isOpen ? (
          <Modal onClose={close} width="large">
            <ModalHeader hasCloseButton>
              <ModalTitle>History of {name}</ModalTitle>
            </ModalHeader>
            <ModalBody>
              <History approvalId={approvalId} />
            </ModalBody>
            <ModalFooter>
              <Button onClick={close}>Close</Button>
            </ModalFooter>
          </Modal>
        ) : null}
      </ModalTransition>
    </>
  );
}
