import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { useState } from 'react';
import type { ApiView } from '../../../../../src/app/contract';
import { useAnswer, useChange } from '../../api';
import { usePeople } from '../../people/people';
import { Answered, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from '../../ui/layout.module.css';
import { Table } from '../../ui/table';
import { Instant } from '../../ui/time';
import { CopyField } from '../copy-field';
import { ERRORS, EXAMPLES, FIELDS, type Terms, toCurl } from './api-reference';

export const WebApi = () => (
  <Answered query={useAnswer('api/get')} what="the web API">
    {({ url, token }) => (
      <div className={styles.stack}>
        <section aria-labelledby="automation-rules">
          <h2 id="automation-rules">In Automation rules</h2>
          <p>
            Add an action to a rule of Jira or Confluence and look for “Baton”: start an approval, cancel one, read one.
            They need no token.
          </p>
        </section>
        <section className={styles.stack} aria-labelledby="automation-api">
          <h2 id="automation-api">From scripts and other tools</h2>
          <p>
            One address takes all requests, with a token. Whoever has the token can start, read and cancel approvals as
            the administrator who made it.
          </p>
          <CopyField label="Address" value={url} />
          <Token token={token} />
          <h3>Examples</h3>
          <p className="subtle">Every request is a POST with a JSON object. Put the token into BATON_TOKEN first.</p>
          {EXAMPLES.map(({ title, request }) => (
            <CopyField key={title} label={title} value={toCurl(url, request)} isMultiline />
          ))}
          <Reference />
        </section>
      </div>
    )}
  </Answered>
);

const WARNINGS = {
  replace: { title: 'Replace the token?', confirm: 'Replace token' },
  revoke: { title: 'Revoke the token?', confirm: 'Revoke token' },
};

function Token({ token }: { token: ApiView['token'] }) {
  // With the default `gcTime`, the secret would stay in memory after the page has closed.
  const create = useChange('api/create-token', { outdates: ['api/get'], gcTime: 0 });
  const revoke = useChange('api/revoke-token', { done: 'The token no longer works', updates: 'api/get' });
  const [warning, setWarning] = useState<keyof typeof WARNINGS>();
  const people = usePeople([token?.createdBy]);

  function confirm() {
    setWarning(undefined);
    if (warning === 'replace') create.mutate();
    if (warning === 'revoke') revoke.mutate(undefined, { onSuccess: ({ ok }) => (ok ? create.reset() : undefined) });
  }

  return (
    <div className="card">
      <h3>Token</h3>
      <p className="subtle">
        {token === undefined ? (
          'There is none, so nothing answers at the address yet.'
        ) : (
          <>
            Made by {people.nameOf(token.createdBy)}, <Instant at={token.createdAt} />
          </>
        )}
      </p>
      {create.data?.ok && token !== undefined ? (
        <div className="field">
          <SectionMessage appearance="warning" title="Copy it now">
            <p>It is shown this once and stored nowhere in a form that can be read.</p>
            <CopyField label="Token" value={create.data.value.secret} />
          </SectionMessage>
        </div>
      ) : null}
      <Outcome change={create} what="The token was not made" />
      <Outcome change={revoke} what="The token was not revoked" />
      <div className="actions">
        {token === undefined ? (
          <Button appearance="primary" isLoading={create.isPending} onClick={() => create.mutate()}>
            Create token
          </Button>
        ) : (
          <>
            <Button isLoading={create.isPending} onClick={() => setWarning('replace')}>
              Replace token
            </Button>
            <Button appearance="subtle" isLoading={revoke.isPending} onClick={() => setWarning('revoke')}>
              Revoke token
            </Button>
          </>
        )}
      </div>
      {warning === undefined ? null : (
        <FormDialog
          {...WARNINGS[warning]}
          appearance="warning"
          cancel="Keep the token"
          send={confirm}
          close={() => setWarning(undefined)}
        >
          <p>The present token stops working at once, and so does every script that uses it.</p>
        </FormDialog>
      )}
    </div>
  );
}

const Reference = () => (
  <>
    <h3>What to send</h3>
    <TermTable terms={FIELDS} term="Field" meaning="Meaning" />
    <h3>What comes back</h3>
    <p>
      Starting and cancelling answer <code>{'{"ok":true,"approval":{…}}'}</code>, reading answers{' '}
      <code>{'{"ok":true,"approvals":[…]}'}</code>. The <code>state</code> of an approval is pending, approved,
      rejected, expired or cancelled; <code>waitingFor</code> lists who is asked now.
    </p>
    <p>
      An error answers <code>{'{"ok":false,"error":{…}}'}</code> with a <code>code</code>, a <code>message</code> and
      the <code>field</code> that is wrong.
    </p>
    <details>
      <summary>Codes of errors</summary>
      <TermTable terms={ERRORS} term="Code" meaning="What to do" />
    </details>
  </>
);

const TermTable = ({ terms, term, meaning }: { terms: Terms; term: string; meaning: string }) => (
  <Table
    rows={terms}
    keyOf={([name]) => name}
    columns={[
      { title: term, cell: ([name]) => <code>{name}</code> },
      { title: meaning, cell: ([, text]) => text },
    ]}
  />
);
