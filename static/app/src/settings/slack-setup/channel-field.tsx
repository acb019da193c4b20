import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { ConnectionView } from '../../../../../src/app/contract';
import { MUST_BE_CONFIRMED } from '../../../../../src/base/shared/known-states';
import { useAnswer, useChange, useSlackChange, whenAccepted } from '../../api';
import { ChannelPicker, type ChannelPickerProps, ConfirmChannel, type PickedChannel } from '../../form/channel-picker';
import { focusPath } from '../../form/fields';
import { type FormLocation, isWithin, problemAt } from '../../form/part';
import { formTexts } from '../../texts/form';
import { slackTexts } from '../../texts/slack';
import { Outcome } from '../../ui/feedback';
import { refusalAt } from '../../ui/refusals';

/** A channel picker that asks the admin to confirm a channel the first time it is chosen. */
function ChannelField({ teamId, onChange, hint, ...picker }: ChannelPickerProps): ReactElement {
  const [unconfirmed, setUnconfirmed] = useState<PickedChannel>();
  const { data: inUse } = useAnswer('slack/channels-in-use');
  const findInUse = (channel: PickedChannel | undefined) =>
    inUse?.ok ? inUse.value.find((each) => each.teamId === teamId && each.id === channel?.id) : undefined;
  const shadowNote = findInUse(picker.chosen)?.isShadow ? slackTexts.workspaces.inShadow : undefined;

  function choose(channel: PickedChannel | undefined): void {
    const known = findInUse(channel);
    if (channel === undefined || ((known?.isConfirmed || known?.isShadow) && !channel.isShared))
      onChange(channel && { id: channel.id, name: channel.name });
    else setUnconfirmed(channel);
  }

  return (
    <>
      <ChannelPicker {...picker} teamId={teamId} hint={shadowNote ?? hint} onChange={choose} />
      {unconfirmed === undefined ? null : (
        <ConfirmChannel
          teamId={teamId}
          channel={unconfirmed}
          choose={onChange}
          close={() => setUnconfirmed(undefined)}
        />
      )}
    </>
  );
}

type FormChannelProps = Omit<ChannelPickerProps, 'id' | 'error'> & { at: FormLocation };

/**
 * A channel field in a form. An imported channel, or one that was turned off, is chosen but not confirmed. Its fault
 * says who could read titles there, so one click confirms it.
 */
export function FormChannelField({ at, onChange, ...field }: FormChannelProps): ReactElement {
  const { path, faults, dropProblem } = at;
  const { teamId, chosen } = field;
  const unconfirmed = faults.find(
    (fault) => isWithin(fault.field, path) && fault.problem.startsWith(MUST_BE_CONFIRMED),
  );
  const confirm = useChange('slack/confirm-channel', {
    done: chosen && formTexts.channel.confirmed(chosen.name),
    outdates: ['slack/get', 'slack/channels-in-use'],
  });

  /** Every step that uses the channel has the same problem. */
  function dropFault(): void {
    if (unconfirmed === undefined) return;
    dropProblem?.(unconfirmed.problem);
    focusPath(path);
  }

  function choose(channel: PickedChannel | undefined): void {
    onChange(channel);
    if (channel?.id === chosen?.id) dropFault();
  }

  return (
    <>
      <ChannelField {...field} id={path} error={problemAt(faults, path, { deep: true })} onChange={choose} />
      {unconfirmed && chosen && (
        <div className="actions">
          <Button
            isLoading={confirm.isPending}
            onClick={() => confirm.mutate({ teamId, channel: chosen.id }, whenAccepted(dropFault))}
          >
            {formTexts.channel.confirmNamed(chosen.name)}
          </Button>
        </div>
      )}
      <Outcome change={confirm} what={formTexts.channel.notConfirmed} />
    </>
  );
}

/** Selects a workspace's default channel, and saves the selection immediately. */
export function DefaultChannel({
  connection: { teamId, name, defaultChannel },
  isOnly,
  onChosen,
}: {
  connection: ConnectionView;
  isOnly: boolean;
  onChosen: () => void;
}): ReactElement {
  const texts = slackTexts.workspaces;
  const change = useSlackChange('slack/set-channel', texts.channelSaved);
  return (
    <div>
      <ChannelField
        teamId={teamId}
        label={isOnly ? texts.channel : texts.channelIn(name)}
        hint={texts.channelHint}
        error={refusalAt(change.data, 'channel')}
        isBusy={change.isPending}
        chosen={defaultChannel}
        onChange={(channel) =>
          change.mutate({ teamId, channel: channel?.id ?? null }, whenAccepted(channel && onChosen))
        }
      />
      <Outcome change={change} what={texts.notChanged} inputs={['channel']} />
    </div>
  );
}
