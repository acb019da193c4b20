import { type ReactElement, useState } from 'react';
import type { ApiScope, TokenView } from '../../../../../src/app/contract';
import { type CallValue, useChange, useChangeOnce, whenAccepted } from '../../api';
import { automationTexts as texts } from '../../texts/automation';
import { Outcome } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import { FormDialog } from '../../ui/form-dialog';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { ScopeField } from './scope-field';

export type NewToken = CallValue<'api/add-token'>;

const LIFETIMES = [7, 30, 90, 365];

export function CreateDialog({ done, close }: { done: (token: NewToken) => void; close: () => void }): ReactElement {
  // With the default `gcTime`, the secret would stay in memory after the page has closed.
  const add = useChangeOnce('api/add-token', { outdates: ['api/get'], gcTime: 0 });
  const [name, setName] = useState('');
  const [scopes, setScopes] = useState<readonly ApiScope[]>(['approvals:read', 'assignments:read']);
  const [days, setDays] = useState(90);

  const send = (): void =>
    add.mutate(
      { name, scopes, days },
      whenAccepted((token: NewToken) => {
        close();
        done(token);
      }),
    );
  const scopesError = scopes.length === 0 ? refusalAt(add.data, 'scopes') : undefined;

  return (
    <FormDialog
      title={texts.create.title}
      confirm={texts.create.confirm}
      width="medium"
      isSending={add.isPending}
      send={send}
      close={close}
    >
      <TextField
        label={texts.create.name}
        hint={texts.create.nameHint}
        error={add.variables?.name === name ? refusalAt(add.data, 'name') : undefined}
        value={name}
        onChange={setName}
      />
      <ScopeField scopes={scopes} error={scopesError} onChange={setScopes} />
      <SelectField
        label={texts.create.lifetime}
        options={LIFETIMES.map((value) => ({ value, label: texts.create.days(value) }))}
        isSearchable={false}
        value={days}
        onChange={setDays}
      />
      <Outcome change={add} what={texts.create.failed} inputs={['name', 'scopes']} />
    </FormDialog>
  );
}

type RevokeProps = { token: TokenView; now: number; done: () => void; close: () => void };

export function RevokeDialog({ token: { id, name, expiresAt }, now, done, close }: RevokeProps): ReactElement {
  const remove = useChange('api/remove-token', { done: texts.revoke.done, updates: 'api/get' });
  const send = (): void =>
    remove.mutate(
      { id },
      whenAccepted(() => {
        close();
        done();
      }),
    );
  return (
    <FormDialog
      title={texts.revoke.title(name)}
      confirm={texts.revoke.confirm}
      appearance="danger"
      isSending={remove.isPending}
      send={send}
      close={close}
    >
      <p>{expiresAt <= now ? texts.revoke.expired : texts.revoke.warning}</p>
      <Outcome change={remove} what={texts.revoke.failed} />
    </FormDialog>
  );
}
