import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { SlackChannelView } from '../../../../src/app/contract';
import { ask, load, useChange, whenAccepted } from '../api';
import { formTexts } from '../texts/form';
import { Outcome } from '../ui/feedback';
import { Field, type FieldProps } from '../ui/field';
import { FormDialog } from '../ui/form-dialog';
import { SearchSelect } from './search-select';

const texts = formTexts.channel;

/** The prefix of the calls that the picker makes. The `pools` calls also work outside the admin pages. */
type Api = 'slack' | 'pools';
export type PickedChannel = Pick<SlackChannelView, 'id' | 'name' | 'isShared' | 'isShadow'>;
type Option = { value: string; label: string; channel: PickedChannel };
export type ChannelPickerProps = FieldProps & {
  api?: Api;
  teamId: string;
  isBusy?: boolean;
  /** Set for someone whose search leaves out private channels. */
  isPublicOnly?: boolean;
  chosen: PickedChannel | undefined;
  onChange: (channel: PickedChannel | undefined) => void;
};

/**
 * Slack limits searches per minute, so a search waits for a longer pause in typing. The same text is searched again,
 * because Baton may have been invited since.
 */
const TIMING = { pauseMs: 500, staleMs: 0 };

/** Finds a channel in one workspace by name, ID or link. */
export function ChannelPicker({
  api = 'slack',
  teamId,
  isBusy,
  isPublicOnly,
  chosen,
  onChange,
  hint,
  error,
  ...field
}: ChannelPickerProps): ReactElement {
  const [failure, setFailure] = useState<string>();
  const [isCut, setCut] = useState(false);
  const noMatch = isPublicOnly ? texts.noPublicMatch : texts.noMatch;

  async function search(query: string): Promise<Option[]> {
    const answer = await load([`${api}/channels`, teamId, query], () => ask(`${api}/channels`, { teamId, query }));
    setFailure(answer.ok ? undefined : answer.error);
    if (!answer.ok) throw new Error(answer.error);
    setCut(!answer.value.complete);
    return answer.value.channels.map(({ kind, ...channel }) => toOption(channel, kind));
  }

  return (
    <Field {...field} hint={isCut ? texts.cut : hint} error={error ?? failure}>
      {({ id, 'aria-describedby': noteId }) => (
        <SearchSelect<Option>
          inputId={id}
          aria-describedby={noteId}
          isClearable
          isLoading={isBusy}
          isInvalid={error !== undefined}
          placeholder={texts.placeholder}
          noOptionsMessage={({ inputValue }) => (inputValue === '' ? texts.typeName : noMatch)}
          search={search}
          suggested={[]}
          timing={TIMING}
          value={chosen === undefined ? null : toOption(chosen)}
          onChange={(option) => onChange(option?.channel)}
        />
      )}
    </Field>
  );
}

/** Asks for confirmation before Baton posts to a channel, because everyone in it will be able to read the titles. */
export function ConfirmChannel({ api = 'slack', teamId, channel, choose, close }: ConfirmProps): ReactElement {
  const change = useChange(`${api}/confirm-channel`, {
    done: texts.confirmed(channel.name),
    outdates: ['slack/get', 'slack/channels-in-use'],
  });
  const shadow = useChange('slack/shadow-channel', {
    done: texts.inShadow(channel.name),
    outdates: ['slack/channels-in-use'],
  });
  const { id, name } = channel;
  function finish(): void {
    close();
    choose?.({ id, name });
  }
  return (
    <FormDialog
      title={texts.question(name)}
      confirm={texts.confirm}
      appearance={channel.isShared ? 'warning' : undefined}
      isSending={change.isPending || shadow.isPending}
      send={() => change.mutate({ teamId, channel: id }, whenAccepted(finish))}
      close={close}
    >
      {channel.isShared ? <p>{texts.shared}</p> : null}
      <p>{texts.warning(name)} </p>
      {channel.isShadow ? <p className="field">{texts.endsShadow(name)}</p> : null}
      {channel.isShadow && !channel.isShared ? (
        <div className="actions">
          <Button onClick={finish}>{texts.keepShadow}</Button>
        </div>
      ) : null}
      {api === 'slack' && !channel.isShared && !channel.isShadow ? (
        <div className="actions">
          <Button onClick={() => shadow.mutate({ teamId, channel: id }, whenAccepted(finish))}>
            {texts.shadowFirst}
          </Button>
          <span className="subtle">{texts.shadowHint}</span>
        </div>
      ) : null}
      <Outcome change={shadow} retry={shadow.repeat} what={texts.notConfirmed} />
      <Outcome change={change} what={texts.notConfirmed} />
    </FormDialog>
  );
}

type ConfirmProps = {
  api?: Api;
  teamId: string;
  channel: PickedChannel;
  choose?: (channel: PickedChannel) => void;
  close: () => void;
};

const toOption = (channel: PickedChannel, kind?: SlackChannelView['kind']): Option => ({
  value: channel.id,
  label: texts.option(channel.name, { isPrivate: kind === 'private', isShared: channel.isShared }),
  channel,
});
