import Button, { IconButton } from '@atlaskit/button/new';
import CrossIcon from '@atlaskit/icon/core/cross';
import Modal, { ModalBody, ModalFooter, ModalHeader, ModalTitle, ModalTransition } from '@atlaskit/modal-dialog';
import { useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, type ReactElement, type ReactNode, useState } from 'react';
import type { NotificationDetail } from '../../../../../src/app/contract';
import { query, useChange } from '../../api';
import { History } from '../../approval/history';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { firstNameOf } from '../../people/account';
import { type PeopleNames, usePeople } from '../../people/people';
import { historyTexts } from '../../texts/history';
import { formatInstant, formatTime, isToday } from '../../ui/dates';
import { Answered, Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { OutsideLink } from '../../ui/outside-link';
import { Instant } from '../../ui/time';
import styles from './history.module.css';
import { destinationOf, headingOf, subjectOf, surfaceLabel, typeOf, wasAskedInChannel } from './labels';
import { SendAnyway, useReplay } from './replay';

const texts = historyTexts.detail;

/** `loaded` are the details, and `people` the recipient's name, if the list already has them. */
type Props = { rowKey: string; loaded?: NotificationDetail; people?: PeopleNames; close?: () => void };
type RowProps = { row: NotificationDetail };

/** Shows what became of a notification and why, then the fix, and then its history and its text. */
export function Detail({ rowKey, loaded, people, close }: Props): ReactElement {
  const detail = useQuery({ ...query('notifications/get', { key: rowKey }), enabled: loaded === undefined });

  function closeOnEscape({ key, target, currentTarget }: KeyboardEvent): void {
    // The keys of a dialog arrive here too.
    if (key === 'Escape' && currentTarget.contains(target as Node)) close?.();
  }

  return (
    <section className={styles.detail} aria-label={texts.title} onKeyDown={closeOnEscape}>
      {close && (
        <div className={styles.close}>
          <IconButton
            appearance="subtle"
            spacing="compact"
            icon={(icon) => <CrossIcon {...icon} size="small" />}
            label={texts.closeDetails}
            onClick={close}
          />
        </div>
      )}
      {loaded ? (
        <Content row={loaded} people={people} />
      ) : (
        <Answered query={detail} what={texts.what}>
          {(row) => <Content row={row} people={people} />}
        </Answered>
      )}
    </section>
  );
}

function Content({ row, people }: RowProps & Pick<Props, 'people'>): ReactElement {
  const { recipient } = row;
  const fetched = usePeople(people === undefined ? [recipient] : []);
  const { nameOf, personOf } = people ?? fetched;
  const name = recipient && firstNameOf({ accountId: recipient, name: nameOf(recipient) });
  const advice = adviceOf(row);
  const destination = destinationOf(row, recipient === undefined ? undefined : personOf(recipient));
  return (
    <>
      <h2>{headingOf(row, name)}</h2>
      {row.reason && !wasAskedInChannel(row) && <p>{row.reason}</p>}
      {destination && <p>{destination}</p>}
      {row.slackUrl && (
        <p>
          <OutsideLink label={texts.openInSlack} url={row.slackUrl} />{' '}
          {name && <span className="subtle">{texts.onlyFor(name)}</span>}
        </p>
      )}
      {advice && <p>{advice}</p>}
      {row.lostEmailAdvice && <p>{row.lostEmailAdvice}</p>}
      <Fixes row={row} name={name} />
      <div>
        <Trace row={row} />
        <SentText row={row} />
      </div>
    </>
  );
}

function adviceOf(row: NotificationDetail): string | undefined {
  const { canRetry, canResend, kind, obstacle, advice, needsLink, status, reason } = row;
  if (canRetry || (canResend && kind === 'outcome-comment')) return texts.actionFailed;
  const given = [obstacle, !needsLink && advice].filter(Boolean).join(' ');
  if (given !== '') return given;
  if (status === 'suppressed') return reason === undefined ? texts.leftOut : undefined;
  return NEXT_STEPS[status];
}

const NEXT_STEPS: Partial<Record<NotificationDetail['status'], string>> = {
  dead: texts.missed,
  pending: texts.waiting,
  sending: texts.sending,
};

function Fixes({ row, name }: RowProps & { name?: string }): ReactElement {
  const { goTo } = useNavigation();
  const replay = useReplay('failed');
  const toSlack = useReplay('emailed');
  const unlinked = row.needsLink ? row.recipient : undefined;
  const appearance = unlinked ? 'default' : 'primary';
  return (
    <>
      <div className="actions">
        {unlinked && (
          <Button appearance="primary" onClick={() => goTo(`${to.person(unlinked).route}/slack`)}>
            {texts.link(name)}
          </Button>
        )}
        {row.canResend && (
          <Button appearance={appearance} isLoading={replay.isPending} onClick={() => replay.mutate([row.key])}>
            {row.kind === 'outcome-comment' ? texts.tryAgain : texts.resend}
          </Button>
        )}
        {row.canSendToSlack && (
          <Button appearance={appearance} isLoading={toSlack.isPending} onClick={() => toSlack.mutate([row.key])}>
            {historyTexts.replay.emailed.open}
          </Button>
        )}
        {row.canRetry && <TryAgain rowKey={row.key} />}
        {row.isUnconfirmed && <SendAnyway rowKey={row.key} />}
        {row.canDismiss && <Dismiss row={row} />}
      </div>
      <Outcome change={replay} what={texts.notResent} />
      <Outcome change={toSlack} what={texts.notResent} />
    </>
  );
}

function TryAgain({ rowKey: key }: Pick<Props, 'rowKey'>): ReactElement {
  const retry = useChange('notifications/retry-action', {
    done: ({ queued }) => (queued > 0 ? texts.retrying : texts.alreadyRetried),
    outdates: ['notifications/view', 'notifications/get', 'notifications/list'],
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
    outdates: ['notifications/view', 'notifications/get', 'notifications/list', 'health/services', 'webhooks/list'],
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

const PREVIEW_WORDS = 3;

/** The text is open at first if nothing went wrong, because it is then what the viewer came for. */
function SentText({ row: { shadow, sent: message, status } }: RowProps): ReactNode {
  const sent = message ?? shadow;
  const { nameOf } = usePeople(sent?.text?.map((part) => (typeof part === 'string' ? undefined : part.person)) ?? []);
  if (sent === undefined) return null;
  const text = sent.text?.map((part) => (typeof part === 'string' ? part : nameOf(part.person))).join('');
  return (
    <Fold
      title={texts.text}
      note={text && `${text.split(/[:\n]/, 1).join().split(' ', PREVIEW_WORDS).join(' ')}…`}
      startsOpen={shadow !== undefined || status === 'sent' || status === 'updated'}
    >
      {text === undefined ? <p>{texts.hidden}</p> : <blockquote>{text}</blockquote>}
      {text !== undefined && sent.isCut && <p className="subtle">{texts.cut}</p>}
    </Fold>
  );
}

function summaryOf({ sent, createdAt, surface, isMention }: NotificationDetail): string {
  const at = sent?.at ?? createdAt;
  const how = surface === 'email' && !isMention ? texts.emailed : texts.sent;
  return `${sent ? how : texts.created} ${isToday(at) ? texts.today(formatTime(at)) : formatInstant(at)}`;
}

function Trace({ row }: RowProps): ReactElement {
  const { key, correlation, createdAt, replayed, sent, updatedAt, retryAt, attempts, firstReason, subjectFilter } = row;
  const { goTo } = useNavigation();
  const { nameOf } = usePeople([replayed?.by]);
  const moments: readonly [number | undefined, string][] = [
    [createdAt, texts.created],
    [replayed?.at, texts.resentBy(replayed && nameOf(replayed.by))],
    [sent?.at, texts.sent],
    [updatedAt, texts.updated],
    [retryAt, texts.nextAttempt],
  ];
  return (
    <Fold title={texts.whatHappened} note={summaryOf(row)}>
      <p>{[typeOf(row), surfaceLabel(row)].filter(Boolean).join(' · ')}</p>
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
      {correlation === undefined ? null : <p className="subtle">{texts.correlationId(correlation)}</p>}
      <p className="subtle">{texts.notificationId(key)}</p>
      <div className="actions">
        {subjectFilter && (
          <Button spacing="compact" onClick={() => goTo(to.history('messages', { q: subjectFilter }).route)}>
            {texts.related}
          </Button>
        )}
        {row.label === undefined && <ApprovalHistory approvalId={row.approvalId} name={subjectOf(row)} />}
      </div>
    </Fold>
  );
}

/** Also works for a deleted approval. */
function ApprovalHistory({ approvalId, name }: { approvalId: string; name: string }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button spacing="compact" onClick={() => setOpen(true)}>
        {texts.approvalHistory}
      </Button>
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
