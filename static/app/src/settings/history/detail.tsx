import Button from '@atlaskit/button/new';
import Modal, { ModalBody, ModalFooter, ModalHeader, ModalTitle, ModalTransition } from '@atlaskit/modal-dialog';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { NotificationDetail } from '../../../../../src/app/contract';
import { useAnswer, useChange } from '../../api';
import { History } from '../../approval/history';
import { usePeople } from '../../people/people';
import { historyTexts } from '../../texts/history';
import { Answered, Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { Instant } from '../../ui/time';
import styles from './history.module.css';
import { headingOf, subjectOf } from './labels';
import { SendAnyway, useReplay } from './replay';

const texts = historyTexts.detail;

type Props = { rowKey: string; showSubject: (subject: string) => void };
type RowProps = { row: NotificationDetail };

/** Shows a notification's text, its delivery history, and the actions that an admin can take. */
export function Detail({ rowKey, showSubject }: Props): ReactElement {
  const replay = useReplay('failed');
  const toSlack = useReplay('emailed');
  return (
    <Answered query={useAnswer('notifications/get', { key: rowKey })} what={texts.what}>
      {(row) => (
        <section className={styles.detail} aria-label={texts.title}>
          <div>
            <Heading row={row} />
            <SentText row={row} />
            <p>{[row.obstacle, row.advice].join(' ').trim()}</p>
            <div className="actions">
              {row.canResend ? (
                <Button appearance="primary" isLoading={replay.isPending} onClick={() => replay.mutate([row.key])}>
                  {texts.resend}
                </Button>
              ) : null}
              {row.canSendToSlack ? (
                <Button appearance="primary" isLoading={toSlack.isPending} onClick={() => toSlack.mutate([row.key])}>
                  {historyTexts.replay.emailed.open}
                </Button>
              ) : null}
              {row.canRetry ? <TryAgain rowKey={row.key} /> : null}
              {row.isUnconfirmed && <SendAnyway rowKey={row.key} />}
              {row.canDismiss && <Dismiss row={row} />}
              {row.subjectFilter === undefined ? null : (
                <Button onClick={() => showSubject(row.subjectFilter ?? '')}>{texts.related}</Button>
              )}
              {row.label === undefined ? <ApprovalHistory approvalId={row.approvalId} name={subjectOf(row)} /> : null}
            </div>
            <Outcome change={replay} what={texts.notResent} />
            <Outcome change={toSlack} what={texts.notResent} />
          </div>
          <Trace row={row} />
        </section>
      )}
    </Answered>
  );
}

function TryAgain({ rowKey: key }: Pick<Props, 'rowKey'>): ReactElement {
  const retry = useChange('notifications/retry-action', {
    done: ({ queued }) => (queued > 0 ? texts.retrying : texts.alreadyRetried),
    outdates: ['notifications/search', 'notifications/get', 'notifications/list'],
  });
  return (
    <>
      <Button appearance="primary" isLoading={retry.isPending} onClick={() => retry.mutate({ key })}>
        {texts.tryAgain}
      </Button>
      <Outcome change={retry} what={texts.notRetried} />
    </>
  );
}

function Dismiss({ row: { key } }: RowProps): ReactElement {
  const resolve = useChange('notifications/resolve', {
    outdates: ['notifications/search', 'notifications/get', 'notifications/list', 'health/services'],
  });
  return (
    <>
      <Button isDisabled={resolve.isPending} onClick={() => resolve.mutate({ key, choice: 'dismiss' })}>
        {texts.dismiss}
      </Button>
      <Outcome change={resolve} what={texts.notResolved} />
    </>
  );
}

function Heading({ row }: RowProps): ReactElement {
  const { nameOf } = usePeople([row.recipient]);
  return <h2>{headingOf(row, row.recipient && nameOf(row.recipient))}</h2>;
}

const NO_TEXT_REASONS: Partial<Record<NotificationDetail['status'], string>> = {
  suppressed: texts.leftOut,
  pending: texts.waiting,
  sending: texts.sending,
};

function SentText({ row: { shadow, sent: message, status, obstacle, advice, canRetry } }: RowProps): ReactNode {
  const sent = message ?? shadow;
  const { nameOf } = usePeople(sent?.text?.map((part) => (typeof part === 'string' ? undefined : part.person)) ?? []);
  if (canRetry) return <p>{texts.actionFailed}</p>;
  if (sent === undefined) {
    if (status === 'dead') return obstacle === undefined && <p>{texts.missed}</p>;
    return advice === undefined && <p>{NO_TEXT_REASONS[status] ?? texts.noText}</p>;
  }
  if (sent.text === undefined) return <p>{texts.hidden}</p>;
  return (
    <>
      <blockquote>
        {sent.text.map((part) => (typeof part === 'string' ? part : nameOf(part.person))).join('')}
      </blockquote>
      {sent.isCut ? <p className="subtle">{texts.cut}</p> : null}
    </>
  );
}

function Trace({
  row: { key, correlation, createdAt, replayed, sent, updatedAt, retryAt, attempts, firstReason },
}: RowProps): ReactElement {
  const { nameOf } = usePeople([replayed?.by]);
  const moments: readonly [number | undefined, string][] = [
    [createdAt, texts.created],
    [replayed?.at, texts.resentBy(replayed && nameOf(replayed.by))],
    [sent?.at, texts.sent],
    [updatedAt, texts.updated],
    [retryAt, texts.nextAttempt],
  ];
  return (
    <div>
      <h2>{texts.whatHappened}</h2>
      <ol>
        {moments
          .toSorted(([one = 0], [other = 0]) => one - other)
          .map(([at, what]) =>
            at === undefined ? null : (
              <li key={what}>
                <Instant at={at} /> {what}
              </li>
            ),
          )}
      </ol>
      {firstReason === undefined ? null : <p>{texts.triedEmail(firstReason)}</p>}
      {attempts === 0 ? null : <p>{texts.attempts(attempts)}</p>}
      <Fold title={texts.logIds}>
        {correlation === undefined ? null : <p>{texts.correlationId(correlation)}</p>}
        <p>{texts.notificationId(key)}</p>
      </Fold>
    </div>
  );
}

/** Also works for a deleted approval. */
function ApprovalHistory({ approvalId, name }: { approvalId: string; name: string }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{texts.approvalHistory}</Button>
      <ModalTransition>
        {isOpen ? (
          <Modal onClose={close} width="large">
            <ModalHeader hasCloseButton>
              <ModalTitle>{texts.historyOf(name)}</ModalTitle>
            </ModalHeader>
            <ModalBody>
              <History approvalId={approvalId} />
            </ModalBody>
            <ModalFooter>
              <Button onClick={close}>{texts.close}</Button>
            </ModalFooter>
          </Modal>
        ) : null}
      </ModalTransition>
    </>
  );
}
