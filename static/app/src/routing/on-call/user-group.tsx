import { type ReactElement, type ReactNode, useState } from 'react';
import { whenAccepted } from '../../api';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { type DialogProps, type ScheduleProps, useScheduleChange } from './schedule';

export function UserGroupNote({ view: { userGroup } }: ScheduleProps): ReactNode {
  if (userGroup === undefined) return null;
  const { handle, problem } = userGroup;
  return problem === undefined ? (
    <p className="secondary">In Slack, @{handle} reaches the person on call.</p>
  ) : (
    <p className="warning">
      @{handle} may not reach the person on call. {problem}.
    </p>
  );
}

export function UserGroupDialog({ view, close }: DialogProps): ReactElement {
  const [handle, setHandle] = useState(view.userGroup?.handle ?? '');
  const save = useScheduleChange('schedule/set-user-group', 'User group saved');
  const send = (): void => save.mutate({ poolId: view.poolId, handle }, whenAccepted(close));
  const hint =
    view.userGroup && 'If you change or clear it, Baton stops updating the old group. Deactivate that one in Slack.';
  return (
    <FormDialog title="Slack user group" confirm="Save" isSending={save.isPending} send={send} close={close}>
      <p>
        Baton creates a group and keeps the person on call in it. While nobody is on call, it holds the pool’s lead.
      </p>
      <TextField
        label="Handle"
        placeholder="@team-oncall"
        hint={hint}
        error={refusalAt(save.data, 'handle')}
        value={handle}
        onChange={setHandle}
      />
      <Outcome change={save} what="Couldn’t save the user group" inputs={['handle']} />
    </FormDialog>
  );
}
