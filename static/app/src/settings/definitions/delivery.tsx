import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import type { ConnectionView, SlackView } from '../../../../../src/app/contract';
import { query, useAnswer } from '../../api';
import { bind, PartProblem } from '../../form/fields';
import { member, type Part, problemAt } from '../../form/part';
import { useNavigation } from '../../frame/navigation';
import { Answered } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import { DeliveryModeField } from '../slack/behavior';
import { ChannelField } from '../slack/channel-field';
import { type Delivery, withChannel, withMode, withWorkspace } from './form';

/** Where people are asked in Slack. */
export const DeliveryFields = ({ part }: { part: Part<Delivery> }) => (
  <Answered query={useAnswer('slack/get')} what="the Slack workspaces">
    {({ connections }) => (
      <div id={part.path} tabIndex={-1}>
        <Fields part={part} connections={connections} />
      </div>
    )}
  </Answered>
);

function Fields({ part, connections }: { part: Part<Delivery>; connections: SlackView['connections'] }) {
  const { value, onChange } = part;
  const defaultWorkspace = connections.find(({ isDefault }) => isDefault) ?? connections[0];
  if (defaultWorkspace === undefined) return <NotConnected part={part} />;

  const chosen = connections.find(({ teamId }) => teamId === value.workspace);
  const isUnknown = value.workspace !== undefined && chosen === undefined;
  const connection = value.workspace === undefined ? defaultWorkspace : chosen;
  return (
    <>
      <DeliveryModeField {...bind(member(part, 'mode'))} onChange={(mode) => onChange(withMode(value, mode))} />
      {connections.length > 1 || isUnknown ? (
        <SelectField
          {...bind(member(part, 'workspace'))}
          label="Workspace"
          hint="People who are not in it are asked where they are."
          isSearchable={false}
          options={[
            { value: undefined, label: `The default workspace (now ${defaultWorkspace.name})` },
            ...connections.map(({ teamId, name }) => ({ value: teamId, label: name })),
          ]}
          unlisted={`Not connected here (${value.workspace})`}
          onChange={(workspace) => onChange(withWorkspace(value, workspace))}
        />
      ) : null}
      {value.mode === 'direct' || connection === undefined ? null : (
        <Channel key={connection.teamId} part={part} connection={connection} />
      )}
      <PartProblem part={part} />
    </>
  );
}

function NotConnected({ part }: { part: Part<Delivery> }) {
  const { goTo } = useNavigation();
  return (
    <>
      <p>Slack is not connected, so everybody gets an e-mail.</p>
      <PartProblem part={part} deep />
      <div className="actions">
        <Button onClick={() => goTo('slack')}>Connect Slack</Button>
      </div>
    </>
  );
}

type ChannelProps = { part: Part<Delivery>; connection: ConnectionView };

function Channel({ part, connection: { teamId, name, defaultChannel } }: ChannelProps) {
  const { value, path, faults, onChange } = part;
  const { channel } = value;
  const defaultHint =
    defaultChannel === undefined
      ? `${name} has no default channel, so choose one here.`
      : `Without one people are asked in #${defaultChannel.name}, the default channel of ${name}.`;
  return (
    <>
      <ChannelField
        id={`${path}.channel`}
        teamId={teamId}
        label="Channel"
        hint={channel === undefined ? defaultHint : ''}
        error={problemAt(faults, `${path}.channel`, { deep: true })}
        chosen={channel}
        onChange={(next) => onChange(withChannel(value, teamId, next))}
      />
      {channel === undefined ? null : <ChannelStatus teamId={teamId} channel={channel.id} />}
    </>
  );
}

/** Whether Baton can write to the channel; saving the definition lets it join. */
function ChannelStatus({ teamId, channel }: { teamId: string; channel: string }) {
  const { status, data } = useQuery(query('slack/check-channel', { teamId, channel }));
  const hasFailed = status === 'error' || data?.ok === false;
  return (
    <p className={hasFailed ? 'error' : 'subtle'} role="status">
      {status === 'pending' ? 'Asking Slack…' : null}
      {status === 'error' ? 'Slack could not be asked about this channel now. It is checked when you save.' : null}
      {data?.ok === false ? data.error : null}
      {data?.ok ? describeChannel(data.value) : null}
    </p>
  );
}

const describeChannel = ({ name, joins }: { name: string; joins: boolean }) =>
  joins ? `Baton joins #${name} by itself when you save.` : `Baton is in #${name}.`;
