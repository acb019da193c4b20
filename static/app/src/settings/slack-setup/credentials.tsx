import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { SlackView } from '../../../../../src/app/contract';
import { useChange, useSlackChange, whenAccepted } from '../../api';
import { slackTexts } from '../../texts/slack';
import { formatInstant } from '../../ui/dates';
import { Outcome } from '../../ui/feedback';
import { refusalAt } from '../../ui/refusals';
import { SecretField, TextForm } from '../text-form';
import { CredentialsForm } from './credentials-form';

const texts = slackTexts.credentials;

/** Shows the age of the Slack app's secrets, and forms to replace them. */
export function Credentials({ slack }: { slack: SlackView }): ReactElement {
  const { client, signingSecrets } = slack;
  const [open, setOpen] = useState<'all' | 'signing'>();
  const expire = useSlackChange('slack/end-overlap', texts.expired);
  const close = (): void => setOpen(undefined);
  const form = <CredentialsForm slack={slack} submit={slackTexts.save} close={close} />;
  if (open === 'signing') return <SigningSecretForm close={close} />;
  if (open === 'all') return form;
  return (
    <>
      {client === undefined ? form : <p>{texts.clientSince(formatInstant(client.changedAt))}</p>}
      {signingSecrets.map(({ since, validUntil }) => (
        <p key={since} className="field">
          {validUntil === undefined
            ? texts.signingSince(formatInstant(since))
            : texts.oldUntil(formatInstant(validUntil))}
        </p>
      ))}
      <Outcome change={expire} what={texts.notExpired} />
      <div className="actions">
        {client && <Button onClick={() => setOpen('all')}>{texts.change}</Button>}
        {signingSecrets.length > 0 && <Button onClick={() => setOpen('signing')}>{texts.replace}</Button>}
        {signingSecrets.length > 1 && (
          <Button isLoading={expire.isPending} onClick={() => expire.mutate()}>
            {texts.expire}
          </Button>
        )}
      </div>
    </>
  );
}

/** With `wasWrong`, the old secret expires immediately, because it may be a value that other people know. */
export function SigningSecretForm({ close, wasWrong }: { close?: () => void; wasWrong?: boolean }): ReactElement {
  const replace = useSlackChange('slack/replace-signing-secret', texts.saved);
  return (
    <TextForm
      label={texts.replace}
      submit={texts.replace}
      isSending={replace.isPending}
      send={(textOf) => replace.mutate({ signingSecret: textOf('signingSecret'), wasWrong }, whenAccepted(close))}
      cancel={close}
    >
      <SecretField
        name="signingSecret"
        label={texts.newSecret}
        hint={wasWrong ? undefined : texts.overlap}
        error={refusalAt(replace.data, 'signingSecret')}
        isRequired
      />
      <Outcome change={replace} what={texts.notSaved} inputs={['signingSecret']} />
    </TextForm>
  );
}

/** Connects the workspace where the app was created, without Slack's consent page. */
export function TokenForm({ close }: { close?: () => void }): ReactElement {
  const { token } = slackTexts;
  const connect = useChange('slack/connect', {
    done: token.done,
    updates: 'slack/get',
    outdates: ['health/services', 'mechanism/get'],
  });
  return (
    <TextForm
      label={token.title}
      submit={token.submit}
      isSubtle
      isSending={connect.isPending}
      send={(textOf, form) =>
        connect.mutate(
          { botToken: textOf('botToken'), signingSecret: textOf('signingSecret') },
          whenAccepted(close ?? (() => form.reset())),
        )
      }
      cancel={close}
    >
      <SecretField
        name="botToken"
        label={token.label}
        hint={token.hint}
        error={refusalAt(connect.data, 'botToken')}
        isRequired
      />
      <SecretField
        name="signingSecret"
        label={texts.labels.signingSecret}
        hint={token.secretHint}
        error={refusalAt(connect.data, 'signingSecret')}
        isRequired
      />
      <Outcome change={connect} what={slackTexts.connect.failed} inputs={['botToken', 'signingSecret']} />
    </TextForm>
  );
}
