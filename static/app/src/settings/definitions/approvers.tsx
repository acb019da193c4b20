import { type ReactElement, useState } from 'react';
import type { NamedChoice } from '../../../../../src/app/contract';
import {
  ChoiceField,
  KeysField,
  OptionField,
  PeopleField,
  SearchField,
  TextsField,
  TypeField,
  useFields,
  useRoles,
} from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { useSource } from '../../form/source';
import type { SentenceSetting } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { type Approvers, newApprovers, type ScopeForm } from './form';
import { offeredAmong } from './offered';
import { approverWords } from './words';

const texts = definitionTexts.approvers;

const TYPES = optionsOf(texts.types);

const PERMISSIONS = optionsOf(texts.permissions);

type Props = { part: FormPart<Approvers>; project: string };

export const approverSetting = (part: FormPart<Approvers>, scope: ScopeForm): SentenceSetting => ({
  path: part.path,
  label: texts.label,
  words: approverWords(part.value, part.people.nameOf),
  form: <ApproverFields part={part} project={(scope.type === 'chosen' && scope.projects[0]) || ''} />,
});

const ApproverFields = ({ part, project }: Props): ReactElement => (
  <>
    <TypeField
      part={part}
      label={texts.type}
      options={offeredAmong(TYPES, useSource(), [part.value.type])}
      create={newApprovers}
    />
    <Details part={part} project={project} />
  </>
);

function Details({ part, project }: Props): ReactElement {
  const { value } = part;
  const { api } = useSource();
  switch (value.type) {
    case 'user':
      return <PeopleField part={member({ ...part, value }, 'people')} label={texts.people} />;
    case 'group':
      return (
        <SearchField
          part={member({ ...part, value }, 'groups')}
          label={texts.groups}
          hint={texts.groupsHint}
          search={api === 'definitions' ? 'choices/groups' : 'space-definitions/groups'}
        />
      );
    case 'field':
      return <WorkItemField part={member({ ...part, value }, 'field')} />;
    case 'role':
      return <RoleField part={member({ ...part, value }, 'role')} initialProject={project} />;
    case 'space-permission':
      return (
        <OptionField
          part={member({ ...part, value }, 'permission')}
          label={texts.permission}
          hint={texts.permissionHint}
          options={PERMISSIONS}
        />
      );
    case 'external':
      return (
        <TextsField
          part={member({ ...part, value }, 'emails')}
          label={texts.emails}
          placeholder={texts.emailExample}
          hint={texts.emailsHint}
        />
      );
    case 'chosen':
    case 'page-owner':
      return <p className="subtle">{texts.explanations[value.type]}</p>;
  }
}

function WorkItemField({ part }: { part: FormPart<NamedChoice> }): ReactElement {
  const fields = useFields();
  return (
    <ChoiceField
      part={part}
      label={texts.field}
      hint={texts.fieldHint}
      choices={{ ...fields, list: fields.list.filter(({ people }) => people) }}
      emptyHint={texts.noFields}
    />
  );
}

/** Roles have the same names in every project, so they can be loaded from any project. */
function RoleField({ part, initialProject }: { part: FormPart<NamedChoice>; initialProject: string }): ReactElement {
  const [project, setProject] = useState(initialProject);
  const hasOneSpace = useSource().space !== undefined;
  return (
    <>
      {hasOneSpace ? null : (
        <KeysField
          part={{
            ...part,
            path: `${part.path}#project`,
            value: project === '' ? [] : [project],
            onChange: (keys) => setProject(keys.at(-1) ?? ''),
          }}
          label={texts.project}
          hint={texts.projectHint}
          search="choices/projects"
        />
      )}
      <ChoiceField
        part={part}
        label={texts.role}
        hint={texts.roleHint}
        choices={useRoles(project)}
        emptyHint={project === '' ? texts.noProject : texts.noRoles}
      />
    </>
  );
}
