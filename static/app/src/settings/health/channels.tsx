import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import { type ReactElement, useState } from 'react';
import type { ChannelUseView } from '../../../../../src/app/contract';
import { useChange } from '../../api';
import { ConfirmChannel } from '../../form/channel-picker';
import { Outcome } from '../../ui/feedback';
import { Table } from '../../ui/table';

export const Channels = ({ channels }: { channels: readonly ChannelUseView[] }): ReactElement => (
  <section className="card">
    <h2>Slack channels</h2>
    <p className="subtle">
      Everyone in a confirmed channel can read the titles of work items and pages there. Restricted ones never go to a
      channel.
    </p>
    <Table
      rows={channels}
      keyOf={({ teamId, id }) => `${teamId} ${id}`}
      columns={[
        { title: 'Channel', cell: ({ name }) => `#${name}` },
        { title: 'Workspace', cell: ({ workspace }) => workspace },
        {
          title: 'Status',
          cell: ({ isConfirmed }) =>
            isConfirmed ? <Lozenge appearance="success">Confirmed</Lozenge> : <Lozenge>Not confirmed</Lozenge>,
        },
        {
          title: 'Action',
          isTitleHidden: true,
          cell: (channel) => (channel.isConfirmed ? <Stop channel={channel} /> : <Confirm channel={channel} />),
        },
      ]}
    />
  </section>
);

function Stop({ channel: { teamId, id, name } }: { channel: ChannelUseView }): ReactElement {
  const change = useChange('slack/stop-channel', {
    done: `Baton no longer asks in #${name}`,
    outdates: ['slack/channels-in-use'],
  });
  return (
    <>
      <Button
        spacing="compact"
        aria-label={`Stop using #${name}`}
        isLoading={change.isPending}
        onClick={() => change.mutate({ teamId, channel: id })}
      >
        Stop using
      </Button>
      <Outcome change={change} what="The channel is still in use" />
    </>
  );
}

function Confirm({ channel }: { channel: ChannelUseView }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button spacing="compact" aria-label={`Confirm #${channel.name}`} onClick={() => setOpen(true)}>
        Confirm
      </Button>
      {isOpen ? <ConfirmChannel teamId={channel.teamId} channel={channel} close={() => setOpen(false)} /> : null}
    </>
  );
}
