import Button from '@atlaskit/button/new';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { PoolInput } from '../../../../../src/assignments/settings/contract';
import { type CallValue, useAnswer } from '../../api';
import { CalendarFields } from '../../form/calendar';
import { describeHours, localHours } from '../../form/calendar-hours';
import { ChannelPicker, ConfirmChannel, type PickedChannel } from '../../form/channel-picker';
import { ChoiceSearchField } from '../../form/choice-fields';
import { bind, NumberField, OptionalPart, PartProblem, PeopleField, PersonField, TextsField } from '../../form/fields';
import form from '../../form/form.module.css';
import { type FormPart, items, member } from '../../form/part';
import { poolFormTexts as texts } from '../../texts/pools';
import { Answered } from '../../ui/feedback';
import { SelectField, toOption } from '../../ui/field';
import { Fold } from '../../ui/fold';
import { TextField } from '../../ui/text-field';
import { MissingHolidays } from './missing-holidays';
import { directMemberIds, withDirectMembers } from './pool-draft';

type Props = { part: FormPart<PoolInput> };

export function PoolFields({ part, isOfSpace = false }: Props & { isOfSpace?: boolean }): ReactElement {
  const { hours, channel } = part.value;
  const list = useAnswer('pools/list', {});
  const [savedHolidays] = useState(hours?.holidays ?? []);
  const [savedPeople] = useState(part.value.people);
  const addedHolidays = hours?.holidays.filter((date) => !savedHolidays.includes(date)) ?? [];
  return (
    <>
      <div className={form.columns}>
        <TextField {...bind(member(part, 'name'))} label={texts.name} />
        <PersonField part={member(part, 'lead')} label={texts.lead} hint={texts.leadHint} />
      </div>
      <PeopleField
        label={texts.people}
        part={{
          ...member(part, 'people'),
          value: directMemberIds(part.value),
          onChange: (ids) => part.onChange(withDirectMembers(part.value, ids, savedPeople)),
        }}
      />
      <div className={form.columns}>
        <ChoiceSearchField
          part={member(part, 'groups')}
          label={texts.groups}
          hint={texts.groupsHint}
          search="choices/groups"
        />
        <NumberField
          part={member(part, 'capacity')}
          label={texts.capacity}
          hint={texts.capacityHint}
          unit={texts.capacityUnit}
          min={1}
        />
      </div>
      <Fold title={texts.hours} note={hours === undefined ? texts.anyTime : describeHours(hours)}>
        <OptionalPart part={member(part, 'hours')} label={texts.onlyInHours} create={localHours}>
          {(calendar) => (
            <>
              <CalendarFields part={calendar} />
              <MissingHolidays part={part} added={addedHolidays} />
            </>
          )}
        </OptionalPart>
      </Fold>
      <Fold title={texts.slack} note={channel === undefined ? texts.direct : texts.inChannel(channel.name)}>
        <Answered query={useAnswer('pools/workspaces')} what={texts.whatWorkspaces}>
          {(workspaces) => (
            <Answered query={list} what={texts.whatWorkspaces}>
              {({ mayCreate: isAdmin }) =>
                isAdmin || isOfSpace ? (
                  <PoolChannel part={member(part, 'channel')} workspaces={workspaces} isAdmin={isAdmin} />
                ) : (
                  <AdminsChannel part={member(part, 'channel')} />
                )
              }
            </Answered>
          )}
        </Answered>
      </Fold>
    </>
  );
}

type ChannelProps = {
  part: FormPart<PoolInput['channel']>;
  workspaces: CallValue<'pools/workspaces'>;
  isAdmin: boolean;
};

/** The lead of a pool of the site can only remove its channel. */
const AdminsChannel = ({ part }: Pick<ChannelProps, 'part'>): ReactElement => (
  <div id={part.path} tabIndex={-1}>
    <p className="secondary">{texts.askAdmin}</p>
    <PartProblem part={part} deep />
    {part.value && (
      <div className="actions">
        <Button onClick={() => part.onChange(undefined)}>{texts.removeChannel(part.value.name)}</Button>
      </div>
    )}
  </div>
);

function PoolChannel({ part, workspaces, isAdmin }: ChannelProps): ReactElement {
  const [teamId, setTeamId] = useState(part.value?.workspace ?? workspaces[0]?.teamId);
  const [unconfirmed, setUnconfirmed] = useState<PickedChannel>();
  if (teamId === undefined) return <p>{texts.notConnected}</p>;
  const { id, error } = bind(part, { deep: true });
  const choose = (channel: PickedChannel | undefined): void =>
    part.onChange(channel && { id: channel.id, name: channel.name, workspace: teamId });
  return (
    <>
      {workspaces.every((workspace) => workspace.teamId === teamId) ? null : (
        <SelectField
          label={texts.workspace}
          options={workspaces.map(({ teamId: value, name }) => ({ value, label: name }))}
          value={teamId}
          onChange={(next) => {
            setTeamId(next);
            part.onChange(undefined);
          }}
        />
      )}
      <ChannelPicker
        key={teamId}
        api="pools"
        id={id}
        teamId={teamId}
        isPublicOnly={!isAdmin}
        label={texts.channel}
        hint={isAdmin ? texts.channelHint : texts.unconfirmedHint}
        error={error}
        chosen={part.value}
        onChange={(channel) => (isAdmin && channel !== undefined ? setUnconfirmed : choose)(channel)}
      />
      {unconfirmed === undefined ? null : (
        <ConfirmChannel
          api="pools"
          teamId={teamId}
          channel={unconfirmed}
          choose={choose}
          close={() => setUnconfirmed(undefined)}
        />
      )}
    </>
  );
}

export function MemberFields({ part, id, skills }: Props & { id: string; skills: readonly string[] }): ReactNode {
  const entry = items(member(part, 'people')).find(({ value }) => value.id === id);
  if (entry === undefined) return null;
  const { capacity, hours } = part.value;
  return (
    <>
      <TextsField
        part={member(entry, 'skills')}
        label={texts.skills}
        hint={texts.skillsHint}
        options={skills.map(toOption)}
      />
      <NumberField part={member(entry, 'sharePercent')} label={texts.share} hint={texts.shareHint} unit="%" min={1} />
      <OptionalPart part={member(entry, 'capacity')} label={texts.ownCapacity(capacity)} create={() => capacity}>
        {(own) => <NumberField part={own} label={texts.capacity} unit={texts.capacityUnit} />}
      </OptionalPart>
      <OptionalPart part={member(entry, 'hours')} label={texts.ownHours} create={() => hours ?? localHours()}>
        {(calendar) => <CalendarFields part={calendar} />}
      </OptionalPart>
    </>
  );
}
