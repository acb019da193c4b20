import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { RetentionView } from '../../../../../src/app/contract';
import { useChange, whenAccepted } from '../../api';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from '../../ui/layout.module.css';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { formatDay } from '../../ui/time';

export function Retention({ retention: { days, startsAt } }: { retention: RetentionView }): ReactElement {
  const [isEditing, setEditing] = useState(false);
  return (
    <section className="card">
      <div className="card-title">
        <h2>Retention</h2>
        <Button spacing="compact" onClick={() => setEditing(true)}>
          Edit retention
        </Button>
      </div>
      <p className="subtle">
        Baton deletes a notification from the history {days} days after its approval or assignment has closed.
        Decisions, the audit log, and messages in Slack stay.
      </p>
      {startsAt === undefined ? null : (
        <p className={styles.note}>
          <strong>Deleting starts on {formatDay(startsAt)}.</strong> To keep older notifications, choose a longer time
          before then.
        </p>
      )}
      {isEditing ? <EditRetention saved={days} close={() => setEditing(false)} /> : null}
    </section>
  );
}

function EditRetention({ saved, close }: { saved: number; close: () => void }): ReactElement {
  const [days, setDays] = useState(String(saved));
  const change = useChange('retention/save', { done: 'Retention is saved', updates: 'retention/get' });
  return (
    <FormDialog
      title="Edit retention"
      confirm="Save"
      isSending={change.isPending}
      send={() => change.mutate({ days: Number(days) }, whenAccepted(close))}
      close={close}
    >
      <TextField
        label="Days to keep notifications"
        hint="At least 7. Deleted notifications can’t be restored."
        inputMode="numeric"
        value={days}
        error={refusalAt(change.data, 'days')}
        onChange={setDays}
      />
      <Outcome change={change} what="Retention was not saved" inputs={['days']} />
    </FormDialog>
  );
}
