import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { ContactsView } from '../../../../../src/app/contract';
import { useChange, whenAccepted } from '../../api';
import { usePeople } from '../../people/people';
import { PeoplePicker } from '../../people/people-picker';
import { siteSettingsTexts } from '../../texts/site-settings';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from '../../ui/layout.module.css';

const texts = siteSettingsTexts.contacts;

/** `hasOnlyJira` is true if the site has neither Slack nor an email service. */
type Props = { contacts: ContactsView; hasOnlyJira: boolean };

export function Contacts({ contacts: { accounts, isChosen }, hasOnlyJira }: Props): ReactElement {
  const [isEditing, setEditing] = useState(false);
  const { nameOf } = usePeople(accounts);
  return (
    <section className="card">
      <div className="card-title">
        <h2>{texts.title}</h2>
        <Button spacing="compact" onClick={() => setEditing(true)}>
          {texts.edit}
        </Button>
      </div>
      <p className="subtle">
        {texts.lead} {isChosen ? null : texts.byDefault}
      </p>
      <p className={styles.note}>{accounts.length === 0 ? texts.none : accounts.map(nameOf).join(', ')}</p>
      {hasOnlyJira ? <p className={styles.note}>{texts.onlyJira}</p> : null}
      {isEditing ? <EditContacts saved={accounts} close={() => setEditing(false)} /> : null}
    </section>
  );
}

function EditContacts({ saved, close }: { saved: readonly string[]; close: () => void }): ReactElement {
  const [accounts, setAccounts] = useState(saved);
  const { nameOf } = usePeople(accounts);
  const change = useChange('slack/save-contacts', { done: texts.saved, updates: 'slack/contacts' });
  return (
    <FormDialog
      title={texts.edit}
      confirm={texts.save}
      isSending={change.isPending}
      send={() => change.mutate({ accounts }, whenAccepted(close))}
      close={close}
    >
      <PeoplePicker
        label={texts.title}
        hint={texts.hint}
        chosen={accounts.map((accountId) => ({ accountId, name: nameOf(accountId) }))}
        onChange={(people) => setAccounts(people.map(({ accountId }) => accountId))}
      />
      <Outcome change={change} what={texts.notSaved} />
    </FormDialog>
  );
}
