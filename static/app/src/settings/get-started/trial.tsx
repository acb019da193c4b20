import Button from '@atlaskit/button/new';
import ExternalIcon from '@atlaskit/icon/core/link-external';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { TrialView } from '../../../../../src/app/contract';
import { openTab, query, useAnswer, useChange, whenAccepted } from '../../api';
import { polled } from '../../polling/polled';
import { setupTexts } from '../../texts/get-started';
import { Outcome, Refusal } from '../../ui/feedback';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { SigningSecretForm } from '../slack-setup/credentials';
import { TextForm } from '../text-form';
import styles from './get-started.module.css';
import { type Setup, type StepProps, usesSlack, workspaceUrlOf } from './progress';

const texts = setupTexts.trial;

/** An end-to-end test: starts an approval, sends its message, and shows the decision once the admin clicks in Slack. */
export function Trial({ setup, close }: StepProps): ReactElement {
  const { trial } = setup;
  const start = useChange('trial/start', { updates: 'trial/get' });
  const { data: suggested } = useAnswer('trial/suggest');
  const [typed, setTyped] = useState<string>();
  const key = typed ?? (suggested?.ok ? suggested.value.key : undefined) ?? '';
  const send = (to: string): void => start.mutate({ key: to, requestId: crypto.randomUUID() }, whenAccepted(close));

  if (trial.state === 'waiting') {
    return (
      <>
        <Waiting setup={setup} trial={trial}>
          <Button appearance="subtle" isLoading={start.isPending} onClick={() => send(trial.key)}>
            {texts.again}
          </Button>
        </Waiting>
        <Outcome change={start} what={texts.notSent} />
      </>
    );
  }
  return (
    <TextForm label={texts.send} submit={texts.send} isSending={start.isPending} send={() => send(key)}>
      <p>
        {trial.state === 'decided' && trial.via !== 'slack' && usesSlack(setup) && texts.notInSlack} {texts.intro}
      </p>
      <div className={styles.fields}>
        <TextField label={texts.key} error={refusalAt(start.data, 'key')} isRequired value={key} onChange={setTyped} />
      </div>
      <Outcome change={start} what={texts.notSent} inputs={['key']} />
    </TextForm>
  );
}

type OpenTrial = Extract<TrialView, { state: 'waiting' }>;

const FAST_POLL_COUNT = 60;

/** Each call costs REST points, so a page that is left open polls less often. */
const POLLED = polled<unknown>(({ dataUpdateCount }) => (dataUpdateCount < FAST_POLL_COUNT ? 2_000 : 30_000));

function Waiting({ setup, trial, children }: { setup: Setup; trial: OpenTrial; children: ReactElement }): ReactElement {
  useQuery({ ...query('trial/get'), ...POLLED });
  useQuery({ ...query('slack/get'), ...POLLED });
  const way = deliveryStateOf(trial);
  if (way === 'inSlack' && setup.slack.warnings.some(({ isAboutClicks }) => isAboutClicks)) {
    return (
      <>
        <Refusal reason={texts.wrongSecret} />
        <div className={styles.fields}>
          <SigningSecretForm wasWrong />
        </div>
      </>
    );
  }
  const [label, url] =
    way === 'byEmail' || !usesSlack(setup)
      ? [texts.open(trial.key), trial.url]
      : [texts.openSlack, workspaceUrlOf(setup.slack)];
  const reason = usesSlack(setup) || way === 'notDelivered' ? trial.notice?.reason : undefined;
  return (
    <>
      <p role="status">{texts[way](trial.key)}</p>
      {reason ? <Refusal reason={reason} /> : <p className="field secondary">{texts.waiting}</p>}
      <div className="actions">
        <Button appearance="primary" iconAfter={ExternalIcon} onClick={() => openTab(url)}>
          {label}
        </Button>
        {children}
      </div>
    </>
  );
}

function deliveryStateOf({ notice }: OpenTrial): 'sending' | 'inSlack' | 'byEmail' | 'notDelivered' {
  if (notice === undefined || notice.status === 'pending' || notice.status === 'sending') return 'sending';
  if (notice.status === 'fallen-back') return 'byEmail';
  if (notice.status !== 'sent' && notice.status !== 'updated') return 'notDelivered';
  return notice.surface === 'email' ? 'byEmail' : 'inSlack';
}
