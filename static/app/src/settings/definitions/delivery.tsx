import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { ConnectionView, SlackView } from '../../../../../src/app/contract';
import { query, useAnswer } from '../../api';
import { bind, PartProblem } from '../../form/fields';
import { type FormPart, member } from '../../form/part';
import { useSource } from '../../form/source';
import { useNavigation } from '../../frame/navigation';
import { type OptionalSetting, optional } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { spaceDefinitionTexts } from '../../texts/space-definitions';
import { Answered } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import { DeliveryModeField } from '../slack-setup/behavior';
import { FormChannelField } from '../slack-setup/channel-field';
import { type DeliveryForm, type Form, newDelivery, withChannel, withMode, withWorkspace } from './form';
import { SpaceDeliveryFields } from './space-delivery';
import { deliveryWords } from './words';
import { useWorkspaces } from './workspaces';

const texts = definitionTexts.delivery;

/** Where approvers are asked in Slack. */
export function useDeliveryOption(
  part: FormPart<DeliveryForm | undefined>,
  label: string,
  form: Form,
): OptionalSetting {
  const workspaces = useWorkspaces(form).list;
  return optional(part, {
    label,
    create: newDelivery,
    words: (delivery) => deliveryWords(delivery, workspaces),
    form: (delivery) => <DeliveryFields part={delivery} />,
  });
}

function DeliveryFields({ part }: { part: FormPart<DeliveryForm> }): ReactElement {
  const isSite = useSource().api === 'definitions';
  return (
    <>
      <p className="field secondary">{isSite ? texts.hint : spaceDefinitionTexts.deliveryHint}</p>
      {isSite ? <SiteDeliveryFields part={part} /> : <SpaceDeliveryFields part={part} />}
    </>
  );
}

const SiteDeliveryFields = ({ part }: { part: FormPart<DeliveryForm> }): ReactElement => (
  <Answered query={useAnswer('slack/get')} what={texts.what}>
    {({ connections }) => (
      <div id={part.path} tabIndex={-1}>
        <Fields part={part} connections={connections} />
      </div>
    )}
  </Answered>
);

function Fields({
  part,
  connections,
}: {
  part: FormPart<DeliveryForm>;
  connections: SlackView['connections'];
}): ReactElement {
  const { value, onChange } = part;
  const defaultWorkspace = connections.find(({ isDefault }) => isDefault) ?? connections[0];
  if (defaultWorkspace === undefined) return <NotConnected part={part} />;

  const chosen = connections.find(({ teamId }) => teamId === value.workspace);
  const connection = value.workspace === undefined ? defaultWorkspace : chosen;
  return (
    <>
      <DeliveryModeField {...bind(member(part, 'mode'))} onChange={(mode) => onChange(withMode(value, mode))} />
      <SelectField
        {...bind(member(part, 'workspace'))}
        label={texts.workspace}
        hint={texts.workspaceHint}
        isSearchable={false}
        options={[
          { value: undefined, label: texts.defaultWorkspace(defaultWorkspace.name) },
          ...connections.map(({ teamId, name }) => ({ value: teamId, label: name })),
        ]}
        unlisted={value.workspace && texts.unknownWorkspace(value.workspace)}
        onChange={(workspace) => onChange(withWorkspace(value, workspace))}
      />
      {value.mode === 'direct' || connection === undefined ? null : (
        <Channel key={connection.teamId} part={part} connection={connection} />
      )}
      <PartProblem part={part} />
    </>
  );
}

function NotConnected({ part }: { part: FormPart<DeliveryForm> }): ReactElement {
  const { goTo } = useNavigation();
  return (
    <>
      <p>{texts.notConnected}</p>
      <PartProblem part={part} deep />
      <div className="actions">
        <Button onClick={() => goTo('get-started')}>{texts.connect}</Button>
      </div>
    </>
  );
}

type ChannelProps = { part: FormPart<DeliveryForm>; connection: ConnectionView };

function Channel({ part, connection: { teamId, name, defaultChannel } }: ChannelProps): ReactElement {
  const { value, onChange } = part;
  const { channel } = value;
  const defaultHint =
    defaultChannel === undefined
      ? `${texts.noDefaultChannel(name)} ${texts.readers}`
      : texts.defaultChannel(defaultChannel.name, name);
  return (
    <>
      <FormChannelField
        at={member(part, 'channel')}
        teamId={teamId}
        label={texts.channel}
        hint={channel === undefined ? defaultHint : texts.readers}
        chosen={channel}
        onChange={(next) => onChange(withChannel(value, teamId, next))}
      />
      {channel === undefined ? null : <ChannelStatus teamId={teamId} channel={channel.id} />}
    </>
  );
}

/** Shows whether Baton can post to the channel. Baton joins the channel when the definition is saved. */
export function ChannelStatus({ teamId, channel }: { teamId: string; channel: string }): ReactElement {
  const { status, data } = useQuery(query('slack/check-channel', { teamId, channel }));
  const hasFailed = status === 'error' || data?.ok === false;
  return (
    <p className={hasFailed ? 'error' : 'subtle'} role="status">
      {status === 'pending' ? texts.checking : null}
      {status === 'error' ? texts.notChecked : null}
      {data?.ok === false ? data.error : null}
      {data?.ok ? (data.value.joins ? texts.joins : texts.isMember)(data.value.name) : null}
    </p>
  );
}
