import { type ReactElement, useState } from 'react';
import { useAnswer } from '../../api';
import { type Channel, ChannelPicker, type ChannelPickerProps, ConfirmChannel } from '../../form/channel-picker';

/** An admin confirms each channel the first time they choose it. */
export function ChannelField({ teamId, onChange, ...picker }: ChannelPickerProps): ReactElement {
  const [unconfirmed, setUnconfirmed] = useState<Channel>();
  const { data: inUse } = useAnswer('slack/channels-in-use');

  function choose(channel: Channel | undefined): void {
    const known = inUse?.ok ? inUse.value.find((each) => each.teamId === teamId && each.id === channel?.id) : undefined;
    if (channel === undefined || (known?.isConfirmed && !channel.isShared)) onChange(channel);
    else setUnconfirmed(channel);
  }

  return (
    <>
      <ChannelPicker {...picker} teamId={teamId} onChange={choose} />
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
