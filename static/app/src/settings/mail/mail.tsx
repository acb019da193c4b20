import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import { useState } from 'react';
import type { MailProvider, MailView } from '../../../../../src/app/contract';
import { useAnswer, useChange, whenAccepted } from '../../api';
import { Answered, Outcome } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import styles from '../../ui/layout.module.css';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { Instant } from '../../ui/time';
import { SecretField, TextForm } from '../text-form';

const PROVIDERS: Record<MailProvider, { label: string; keyHint: string }> = {
  postmark: { label: 'Postmark', keyHint: 'Servers → your server → API Tokens: the server token.' },
  sendgrid: { label: 'SendGrid', keyHint: 'Settings → API Keys: one that may send mail. It starts with SG.' },
  resend: { label: 'Resend', keyHint: 'API Keys: one with sending access. It starts with re_.' },
};

const OPTIONS = (Object.keys(PROVIDERS) as MailProvider[]).map((value) => ({ value, label: PROVIDERS[value].label }));

export const Mail = () => (
  <Answered query={useAnswer('mail/get')} what="the mail settings">
    {(mail) => (
      <div className={styles.columns}>
        <MailSettings mail={mail} />
        <section aria-labelledby="mail-without">
          <h2 id="mail-without">What works without it</h2>
          <ul className={styles.bullets}>
            <li>People with an account get mails about work items through Jira itself.</li>
            <li>On pages, people with an account are mentioned in a comment, and Confluence tells them.</li>
            <li>Slack needs no mail at all.</li>
          </ul>
          <h2>What needs it</h2>
          <ul className={styles.bullets}>
            <li>Approvers without an account: they decide through a link in a mail.</li>
            <li>Mails about pages, instead of a comment.</li>
          </ul>
        </section>
      </div>
    )}
  </Answered>
);

function MailSettings({ mail }: { mail: MailView }) {
  const [isChanging, setChanging] = useState(false);
  const test = useChange('mail/test');
  if (!mail.configured || isChanging) return <MailForm mail={mail} close={() => setChanging(false)} />;
  return (
    <article className="card">
      <div className="card-title">
        <h2>{PROVIDERS[mail.provider].label}</h2>
        <Lozenge appearance="success">Set up</Lozenge>
      </div>
      <p className="subtle">
        Mails come from {mail.from}. Last changed <Instant at={mail.changedAt} />. The key is kept as a secret and never
        shown again.
      </p>
      <div className="actions">
        <Button onClick={() => setChanging(true)}>Change</Button>
      </div>
      <div className="actions">
        <Button isLoading={test.isPending} onClick={() => test.mutate()}>
          Send me a test mail
        </Button>
      </div>
      <p role="status">{test.data?.ok ? `Sent to ${test.data.value.sentTo}. Look into your mailbox.` : ''}</p>
      <Outcome change={test} what="The test mail was not sent" />
    </article>
  );
}

function MailForm({ mail, close }: { mail: MailView; close: () => void }) {
  const save = useChange('mail/save', { done: 'The mail settings are saved', updates: 'mail/get' });
  const [provider, setProvider] = useState(mail.configured ? mail.provider : 'postmark');

  return (
    <TextForm
      label="Mail of your own"
      submit="Save"
      isSending={save.isPending}
      send={(textOf) => save.mutate({ provider, apiKey: textOf('apiKey'), from: textOf('from') }, whenAccepted(close))}
      cancel={mail.configured ? { label: 'Keep the present settings', close } : undefined}
    >
      <h2>Mail of your own</h2>
      <p className="subtle">Baton sends through a mail service that you have an account with.</p>
      <SelectField
        label="Service"
        error={refusalAt(save.data, 'provider')}
        isSearchable={false}
        options={OPTIONS}
        value={provider}
        onChange={setProvider}
      />
      <SecretField
        name="apiKey"
        label="API key"
        hint={`${PROVIDERS[provider].keyHint} It is never shown again.`}
        error={refusalAt(save.data, 'apiKey')}
        isRequired
      />
      <TextField
        name="from"
        label="From"
        hint="An address that the service may send from."
        error={refusalAt(save.data, 'from')}
        type="email"
        isRequired
        defaultValue={mail.configured ? mail.from : ''}
      />
      <Outcome change={save} what="The mail settings were not saved" inputs={['provider', 'apiKey', 'from']} />
    </TextForm>
  );
}
