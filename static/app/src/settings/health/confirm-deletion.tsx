import Button from '@atlaskit/button/new';
import { Checkbox } from '@atlaskit/checkbox';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Answer, AttentionEntry } from '../../../../../src/app/contract';
import { announce, ask, outdate, whenAccepted } from '../../api';
import { healthTexts } from '../../texts/health';
import { formatInstant } from '../../ui/dates';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from './health.module.css';

const texts = healthTexts.deletion;

type Props = { entries: readonly AttentionEntry[] };

/** Lets an admin end approvals whose work item or page was deleted without Baton hearing of it. */
export function ConfirmDeletion({ entries }: Props): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button appearance="subtle" onClick={() => setOpen(true)}>
        {texts.open}
      </Button>
      {isOpen && <DeletionDialog entries={entries} close={() => setOpen(false)} />}
    </>
  );
}

function DeletionDialog({ entries, close }: Props & { close: () => void }): ReactElement {
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const confirm = useMutation({ mutationFn: confirmAll, onSettled: () => outdate(['approvals/stuck']) });
  return (
    <FormDialog
      title={texts.title}
      confirm={texts.confirm(chosen.length)}
      cancel={texts.keep}
      appearance="danger"
      width="medium"
      isReady={chosen.length > 0}
      isSending={confirm.isPending}
      send={() => confirm.mutate(chosen, whenAccepted(close))}
      close={close}
    >
      <p>{texts.lead}</p>
      <div className={styles.rows}>
        {entries.map(({ approvalId: id, subject, since }) => (
          <Checkbox
            key={id}
            label={texts.entry(subject.url.split('/').at(-1) ?? '', formatInstant(since))}
            isChecked={chosen.includes(id)}
            onChange={() => setChosen(chosen.includes(id) ? chosen.filter((each) => each !== id) : [...chosen, id])}
          />
        ))}
      </div>
      <Outcome change={confirm} what={texts.failed} />
    </FormDialog>
  );
}

async function confirmAll(ids: readonly string[]): Promise<Answer<undefined>> {
  for (const approvalId of ids) {
    const answer = await ask('approvals/confirm-deletion', { approvalId });
    if (!answer.ok) return answer;
  }
  announce(texts.done(ids.length));
  return { ok: true, value: undefined };
}
