import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import SectionMessage from '@atlaskit/section-message';
import { useMutation, useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect, useRef, useState } from 'react';
import type { EventGroup, WebhookView } from '../../../../../src/app/contract';
import { outdate, useChange, whenAccepted } from '../../api';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import { webhooksTexts as texts } from '../../texts/webhooks';
import { formatInstant } from '../../ui/dates';
import { Outcome } from '../../ui/feedback';
import { Menu } from '../../ui/menu';
import { CopyField } from '../copy-field';
import { DeleteWebhook, ReplaceSecret } from './confirmations';
import { allowHost, EGRESS_QUERY, isAllowed } from './hosts';
import { WebhookDialog } from './webhook-dialog';
import styles from './webhooks.module.css';

type State = keyof typeof texts.states;
const APPEARANCES = {
  blocked: 'removed',
  paused: 'moved',
  failing: 'removed',
  missed: 'removed',
  working: 'success',
  unused: 'default',
} as const;

function stateOf({ isPaused, failure, missed, sentAt }: WebhookView): State {
  if (isPaused) return 'paused';
  if (failure !== undefined) return 'failing';
  if (missed !== undefined) return 'missed';
  return sentAt === undefined ? 'unused' : 'working';
}

type Props = {
  webhook: WebhookView;
  groups: readonly EventGroup[];
  /** A newly created secret, shown until the admin confirms that they have copied it. */
  secret: string | undefined;
  showSecret: (secret: string | undefined) => void;
  deleted: () => void;
};

export function WebhookCard({ webhook, groups, secret, showSecret, deleted }: Props): ReactElement {
  const { id, name, url, isPaused } = webhook;
  const { goTo } = useNavigation();
  const [dialog, setDialog] = useState<'edit' | 'replace' | 'delete'>();
  const button = useRef<HTMLButtonElement>(null);
  const hosts = useQuery(EGRESS_QUERY);
  const allow = useMutation({ mutationFn: allowHost });
  const test = useChange('webhooks/test', { done: texts.tested(name) });
  const pause = useChange('webhooks/pause', { outdates: ['webhooks/list'] });

  const sendTest = (): void => test.mutate({ id }, { onSuccess: () => outdate(['webhooks/list']) });
  const state = hosts.data && !isAllowed(hosts.data, url) ? 'blocked' : stateOf(webhook);
  const action =
    state === 'blocked'
      ? { label: texts.allow, run: () => allow.mutate(webhook, whenAccepted(sendTest)) }
      : { label: texts.test, run: sendTest };
  const close = (): void => {
    test.reset();
    setDialog(undefined);
  };
  const hideSecret = (): void => {
    showSecret(undefined);
    button.current?.focus();
  };

  return (
    <li className={`card ${styles.webhook}`}>
      <div className={styles.line}>
        <h2>{name}</h2>
        <Lozenge appearance={APPEARANCES[state]}>{texts.states[state]}</Lozenge>
        <div className={styles.line}>
          <Button ref={button} isLoading={test.isPending} onClick={action.run}>
            {action.label}
          </Button>
          <Menu
            name={name}
            items={[
              { label: texts.edit, choose: () => setDialog('edit') },
              { label: isPaused ? texts.resume : texts.pause, choose: () => pause.mutate({ id, isPaused: !isPaused }) },
              { label: texts.history, choose: () => goTo(to.history('messages', { type: 'webhook' }).route) },
              { label: texts.replace.action, choose: () => setDialog('replace') },
              { label: texts.remove.action, choose: () => setDialog('delete') },
            ]}
          />
        </div>
      </div>
      <Facts webhook={webhook} state={state} />
      <Outcome change={test} what={texts.testFailed} />
      <Outcome change={allow} retry={() => allow.mutate(webhook, whenAccepted(sendTest))} what={texts.changeFailed} />
      <Outcome change={pause} what={texts.changeFailed} />
      {secret === undefined ? null : <Secret name={name} secret={secret} hide={hideSecret} />}
      {dialog === 'edit' ? <WebhookDialog webhook={webhook} groups={groups} close={close} /> : null}
      {dialog === 'replace' ? <ReplaceSecret webhook={webhook} close={close} show={showSecret} /> : null}
      {dialog === 'delete' ? <DeleteWebhook webhook={webhook} close={close} deleted={deleted} /> : null}
    </li>
  );
}

function Facts({
  webhook: { url, events, owner, sentAt, withheldAt, failure, missed, waiting },
  state,
}: {
  webhook: WebhookView;
  state: State;
}): ReactElement {
  const { goTo } = useNavigation();
  const people = usePeople([owner]);
  const note =
    state === 'blocked' || state === 'paused'
      ? texts[state]
      : failure && texts.failure(formatInstant(failure.since), failure.reason);
  return (
    <>
      <ul className="facts secondary">
        <li>{new URL(url).host}</li>
        <li>{texts.events(events.length)}</li>
        <li>{texts.owner(people.nameOf(owner))}</li>
        {sentAt === undefined ? null : <li>{texts.lastSent(formatInstant(sentAt))}</li>}
        {waiting.count === 0 ? null : (
          <li>
            <strong>{texts.waiting(waiting)}</strong>
          </li>
        )}
      </ul>
      {note === undefined ? null : <p>{note}</p>}
      {missed === undefined ? null : (
        <p>
          {texts.missed(missed)} {note === undefined && missed.reason} {texts.resendOrDismiss}{' '}
          <button
            type="button"
            className="link"
            onClick={() => goTo(to.history('messages', { type: 'webhook', status: 'dead' }).route)}
          >
            {texts.showMissed}
          </button>
        </p>
      )}
      {withheldAt === undefined ? null : (
        <p>
          {texts.withheld(formatInstant(withheldAt))}{' '}
          <button
            type="button"
            className="link"
            onClick={() => goTo(to.history('messages', { type: 'webhook', status: 'suppressed' }).route)}
          >
            {texts.showWithheld}
          </button>
        </p>
      )}
    </>
  );
}

/** How long a closing dialog takes to restore the focus. */
const DIALOG_CLOSE_MS = 100;

function Secret({ name, secret, hide }: { name: string; secret: string; hide: () => void }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const timer = setTimeout(() => box.current?.querySelector('input')?.focus(), DIALOG_CLOSE_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div ref={box}>
      <SectionMessage title={texts.secret.title(name)} headingLevel="h3">
        <p>{texts.secret.hint}</p>
        <CopyField label={texts.secret.label} value={secret} />
        <div className="actions">
          <Button onClick={hide}>{texts.secret.done}</Button>
        </div>
      </SectionMessage>
    </div>
  );
}
