import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { ContactsView } from '../../../../../src/app/contract';
import { useChange, whenAccepted } from '../../api';
import { usePeople } from '../../people/people';
import { PeopleField } from '../../people/people-picker';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from '../../ui/layout.module.css';

export function Contacts({ contacts: { accounts, isChosen } }: { contacts: ContactsView }): ReactElement {
  const [isEditing, setEditing] = useState(false);
  const { nameOf } = usePeople(accounts);
  return (
    <section className="card">
      <div className="card-title">
        <h2>Contacts</h2>
        <Button spacing="compact" onClick={() => setEditing(true)}>
          Edit contacts
        </Button>
      </div>
      <p className="subtle">
        If Slack or your mail service stops working, Baton tells these people once a day through the other one.
        {isChosen ? null : ' Until you choose, they are the admins who have saved settings.'}
      </p>
      <p className={styles.note}>{accounts.length === 0 ? 'No contacts yet' : accounts.map(nameOf).join(', ')}</p>
      {isEditing ? <EditContacts saved={accounts} close={() => setEditing(false)} /> : null}
    </section>
  );
}

function EditContacts({ saved, close }: { saved: readonly string[]; close: () => void }): ReactElement {
  const [accounts, setAccounts] = useState(saved);
  const { nameOf } = usePeople(accounts);
  const change = useChange('slack/save-contacts', { done: 'The contacts are saved', updates: 'slack/contacts' });
  return (
    <FormDialog
      title="Edit contacts"
      confirm="Save"
      isSending={change.isPending}
      send={() => change.mutate({ accounts }, whenAccepted(close))}
      close={close}
    >
      <PeopleField
        label="Contacts"
        hint="Up to 10 Jira admins. Leave it empty to tell the admins who have saved settings."
        chosen={accounts.map((accountId) => ({ accountId, name: nameOf(accountId) }))}
        onChange={(people) => setAccounts(people.map(({ accountId }) => accountId))}
      />
      <Outcome change={change} what="The contacts were not saved" />
    </FormDialog>
  );
}
