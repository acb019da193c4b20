import Button from '@atlaskit/button/new';
import type { ReactElement } from 'react';
import { useAnswer } from '../../api';
import { PartProblem, PeopleField } from '../../form/fields';
import { type FormPart, member, problemAt } from '../../form/part';
import { useSource } from '../../form/source';
import { type OptionalSetting, optional } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { spaceDefinitionTexts } from '../../texts/space-definitions';
import { tellTexts as texts } from '../../texts/tell-others';
import { Answered } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import { FormChannelField } from '../slack-setup/channel-field';
import { ChannelStatus } from './delivery';
import type { TermsForm } from './form';
import { listerFor } from './words';

type TellForm = NonNullable<TermsForm['tell']>;
/** `teamId` is the definition's workspace. Undefined means the site's default one. */
type ChannelProps = { part: FormPart<TellForm['channel']>; teamId?: string };

/** The people and the channel that hear of an approval without taking part in it. */
export const tellOption = (terms: FormPart<TermsForm>): OptionalSetting =>
  optional(member(terms, 'tell'), {
    label: texts.label,
    create: () => ({}),
    words({ people = [], channel }) {
      // The channel comes first, because a long list is cut at its end.
      const channels = channel === undefined ? [] : [spaceDefinitionTexts.channel(channel.name)];
      return texts.words(listerFor(terms)([...channels, ...people.map(terms.people.nameOf)]));
    },
    form: (tell) => <TellFields part={tell} teamId={terms.value.delivery?.workspace} />,
  });

function TellFields({ part, teamId }: { part: FormPart<TellForm>; teamId?: string }): ReactElement {
  const people = member(part, 'people');
  const ToldChannel = useSource().api === 'definitions' ? SiteToldChannel : SpaceToldChannel;
  return (
    <div>
      <PeopleField part={{ ...people, value: people.value ?? [] }} label={texts.people} hint={texts.peopleHint} />
      <ToldChannel part={member(part, 'channel')} teamId={teamId} />
    </div>
  );
}

const SiteToldChannel = ({ part, teamId }: ChannelProps): ReactElement => (
  <Answered query={useAnswer('slack/get')} what={definitionTexts.delivery.what}>
    {({ connections }) => {
      const workspace = findWorkspace(connections, teamId);
      if (workspace === undefined) return <WithoutWorkspace part={part} />;
      return (
        <>
          <FormChannelField
            at={part}
            teamId={workspace.teamId}
            label={connections.length > 1 ? texts.channelIn(workspace.name) : texts.channel}
            hint={texts.channelHint}
            chosen={part.value}
            onChange={part.onChange}
          />
          {part.value && <ChannelStatus teamId={workspace.teamId} channel={part.value.id} />}
        </>
      );
    }}
  </Answered>
);

/** Space admins can't search for or confirm channels, so they choose from the confirmed ones. */
const SpaceToldChannel = ({ part, teamId }: ChannelProps): ReactElement => (
  <Answered query={useAnswer('space-definitions/channels')} what={definitionTexts.delivery.what}>
    {(workspaces) => {
      const workspace = findWorkspace(workspaces, teamId);
      if (workspace === undefined) return <WithoutWorkspace part={part} />;
      const { channels } = workspace;
      return (
        <SelectField
          id={part.path}
          label={workspaces.length > 1 ? texts.channelIn(workspace.name) : texts.channel}
          hint={spaceDefinitionTexts.channelHint}
          error={problemAt(part.faults, part.path, { deep: true })}
          options={[
            { value: undefined, label: texts.noChannel },
            ...channels.map(({ id, name }) => ({ value: id, label: spaceDefinitionTexts.channel(name) })),
          ]}
          value={part.value?.id}
          unlisted={part.value && spaceDefinitionTexts.channel(part.value.name)}
          onChange={(chosenId) => part.onChange(channels.find(({ id }) => id === chosenId))}
        />
      );
    }}
  </Answered>
);

const WithoutWorkspace = ({ part }: Pick<ChannelProps, 'part'>): ReactElement => (
  <div id={part.path} className="field" tabIndex={-1}>
    <p className="secondary">{texts.notConnected}</p>
    <PartProblem part={part} deep />
    {part.value && (
      <div className="actions">
        <Button onClick={() => part.onChange(undefined)}>{texts.removeChannel(part.value.name)}</Button>
      </div>
    )}
  </div>
);

const findWorkspace = <Workspace extends { teamId: string; isDefault: boolean }>(
  workspaces: readonly Workspace[],
  teamId: string | undefined,
): Workspace | undefined => workspaces.find((each) => (teamId === undefined ? each.isDefault : each.teamId === teamId));
