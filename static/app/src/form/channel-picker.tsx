import { AsyncSelect } from '@atlaskit/select';
import { useRef, useState } from 'react';
import type { SlackChannelView } from '../../../../src/app/contract';
import { ask, load, useChange, whenAccepted } from '../api';
import { Outcome } from '../ui/feedback';
import { Field, type FieldProps } from '../ui/field';
import { FormDialog } from '../ui/form-dialog';

/** The calls for pools also work outside the admin pages. */
type Api = 'slack' | 'pools';
export type Channel = Pick<SlackChannelView, 'id' | 'name' | 'isShared'>;
type Option = { value: string; label: string; channel: Channel };
export type ChannelPickerProps = FieldProps & {
  api?: Api;
  teamId: string;
  isBusy?: boolean;
  chosen: Channel | undefined;
  onChange: (channel: Channel | undefined) => void;
};

/** Slack limits searches per minute, so a search waits until typing pauses. */
const PAUSE_MS = 500;

/** Finds a channel of one workspace by name, id or link. */
export function ChannelPicker({
  api = 'slack',
  teamId,
  isBusy,
  chosen,
  onChange,
  hint,
  error,
  ...field
}: ChannelPickerProps) {
  const [failure, setFailure] = useState<string>();
  const [isCut, setCut] = useState(false);
  const timer = useRef<number>(undefined);

  async function search(query: string): Promise<Option[]> {
    const answer = await load([`${api}/channels`, teamId, query], () => ask(`${api}/channels`, { teamId, query }));
    setFailure(answer.ok ? undefined : answer.error);
    if (!answer.ok) throw new Error(answer.error);
    setCut(!answer.value.complete);
    return answer.value.channels.map(({ id, name, kind, isShared }) => toOption({ id, name, isShared }, kind));
  }

  const searchLater = (query: string) =>
    new Promise<Option[]>((resolve, reject) => {
      window.clearTimeout(timer.current);
      timer.current = window.setTimeout(() => search(query).then(resolve, reject), PAUSE_MS);
    });

  const cutHint = 'There are more channels than can be shown: type more of the name, or paste the link of the channel.';
  return (
    <Field {...field} hint={isCut ? cutHint : hint} error={error ?? failure}>
      {({ id, 'aria-describedby': noteId }) => (
        <AsyncSelect<Option>
          inputId={id}
          aria-describedby={noteId}
          cacheOptions
          isClearable
          isLoading={isBusy}
          isInvalid={error !== undefined}
          placeholder="Type a name, or paste the link of the channel"
          noOptionsMessage={({ inputValue }) => (inputValue === '' ? 'Type a name' : 'No channel found')}
          loadOptions={searchLater}
          value={chosen === undefined ? null : toOption(chosen)}
          onChange={(option) => onChange(option?.channel)}
          menuPosition="fixed"
        />
      )}
    </Field>
  );
}

/** Asks before the members of a channel can read titles there. */
export function ConfirmChannel({ api = 'slack', teamId, channel, choose, close }: ConfirmProps) {
  const change = useChange(`${api}/confirm-channel`, {
    done: `#${channel.name} is confirmed`,
    outdates: ['slack/get', 'slack/channels-in-use'],
  });
  const { id, name } = channel;
  return (
    <FormDialog
      title={`Use #${name}?`}
      confirm="Use this channel"
      appearance={channel.isShared ? 'warning' : undefined}
      isSending={change.isPending}
      send={() =>
        change.mutate(
          { teamId, channel: id },
          whenAccepted(() => {
            close();
            choose?.({ id, name });
          }),
        )
      }
      close={close}
    >
      {channel.isShared ? <p>People from other companies are in this channel.</p> : null}
      <p>
        Everyone in #{name} will be able to read the titles of work items and pages there, even without access to Jira
        or Confluence.
      </p>
      <Outcome change={change} what="The channel was not confirmed" />
    </FormDialog>
  );
}

type ConfirmProps = {
  api?: Api;
  teamId: string;
  channel: Channel;
  choose?: (channel: Channel) => void;
  close: () => void;
};

const toOption = (channel: Channel, kind?: SlackChannelView['kind']): Option => ({
  value: channel.id,
  label: `${kind === 'private' ? `${channel.name} (private)` : `#${channel.name}`}${channel.isShared ? ' (with other companies)' : ''}`,
  channel,
});
