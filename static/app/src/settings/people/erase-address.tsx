import Button from '@atlaskit/button/new';
import { useMutation } from '@tanstack/react-query';
import { type FormEvent, type ReactElement, useState } from 'react';
import type { Answer } from '../../../../../src/app/contract';
import { ask, type CallValue, useChange, whenAccepted } from '../../api';
import { usePeople } from '../../people/people';
import { erasureTexts as texts } from '../../texts/erasure';
import { Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { FormDialog } from '../../ui/form-dialog';
import { Message } from '../../ui/status';
import { TextField } from '../../ui/text-field';

type Uses = CallValue<'privacy/find-address'>;

const APPROVALS_PER_CALL = 500;

export function EraseAddress(): ReactElement {
  const [typed, setTyped] = useState('');
  const [searched, setSearched] = useState(0);
  const search = useMutation({ mutationFn: (address: string) => findUses(address, setSearched) });
  const uses = search.data?.ok ? search.data.value : undefined;
  const isUnused = uses !== undefined && !uses.isMatched && uses.open + uses.closed + uses.definitions.length === 0;

  function submit(event: FormEvent): void {
    event.preventDefault();
    setSearched(0);
    search.mutate(typed);
  }

  return (
    <Fold title={texts.title}>
      <form onSubmit={submit}>
        <TextField label={texts.address} value={typed} onChange={setTyped} autoComplete="off" />
        <div className="actions">
          <Button type="submit" isLoading={search.isPending}>
            {texts.find}
          </Button>
        </div>
      </form>
      {search.isPending && searched > 0 && <p role="status">{texts.searching(searched)}</p>}
      <Outcome change={search} what={texts.notFound} />
      {isUnused && <p role="status">{texts.nothing(uses.address)}</p>}
      {isUnused && <Remains stays={uses.stays} />}
      {uses && !isUnused && <Confirmation uses={uses} close={search.reset} />}
    </Fold>
  );
}

function Confirmation({ uses, close }: { uses: Uses; close: () => void }): ReactElement {
  const { address, account, open, closed, definitions } = uses;
  const { nameOf } = usePeople([account]);
  const erase = useChange('privacy/erase-address', { done: texts.begun });
  return (
    <FormDialog
      title={texts.question(address)}
      confirm={texts.confirm}
      appearance="danger"
      width="medium"
      isSending={erase.isPending}
      send={() => erase.mutate({ address }, whenAccepted(close))}
      close={close}
    >
      {account === undefined ? null : (
        <Message tone="warning" title={texts.hasAccount(nameOf(account))}>
          <p>{texts.accountStays}</p>
        </Message>
      )}
      <p className={account === undefined ? undefined : 'field'}>
        {open + closed > 0 ? texts.effect : texts.onlyAddress}
      </p>
      <ul className="field">
        {closed > 0 && <li>{texts.closed(closed)}</li>}
        {open > 0 && <li>{texts.open(open)}</li>}
        {definitions.length > 0 && <li>{texts.definitions(definitions)}</li>}
        {uses.isMatched && <li>{texts.matched}</li>}
      </ul>
      <Remains stays={uses.stays} />
      <p className="field secondary">{texts.remains}</p>
      <Outcome change={erase} what={texts.notErased} />
    </FormDialog>
  );
}

function Remains({ stays: { definitions, spaces, approvals } }: Pick<Uses, 'stays'>): ReactElement {
  return (
    <>
      {definitions.length > 0 && <p className="field">{texts.staysInDefinitions(definitions)}</p>}
      {spaces.length > 0 && <p className="field">{texts.staysInRules(spaces)}</p>}
      {approvals > 0 && <p className="field">{texts.staysInApprovals(approvals)}</p>}
    </>
  );
}

async function findUses(address: string, onProgress: (searched: number) => void): Promise<Answer<Uses>> {
  let found = await ask('privacy/find-address', { address });
  for (let calls = 1; found.ok && found.value.cursor !== undefined; calls += 1) {
    onProgress(calls * APPROVALS_PER_CALL);
    const { value } = found;
    await new Promise((resolve) => setTimeout(resolve, value.pauseMs));
    const next = await ask('privacy/find-address', { address, cursor: value.cursor });
    if (!next.ok) return next;
    const { open, closed, cursor, pauseMs } = next.value;
    const stays = { ...value.stays, approvals: value.stays.approvals + next.value.stays.approvals };
    found = {
      ok: true,
      value: { ...value, open: value.open + open, closed: value.closed + closed, stays, cursor, pauseMs },
    };
  }
  return found;
}
