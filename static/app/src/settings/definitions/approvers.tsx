import { useState } from 'react';
import type { Choice } from '../../../../../src/app/contract';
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
import { member, type Part } from '../../form/part';
import { type Approvers, newApprovers } from './form';

const TYPES: readonly { value: Approvers['type']; label: string; hint: string }[] = [
  { value: 'user', label: 'People', hint: 'Chosen by name.' },
  { value: 'group', label: 'Groups', hint: 'Whoever is in one of them while the step runs.' },
  { value: 'field', label: 'A field of the work item', hint: 'The people or groups in it, read again while it runs.' },
  { value: 'role', label: 'A role in the project', hint: 'Whoever has it in the project of the work item.' },
  { value: 'space-permission', label: 'A permission in the space', hint: 'Whoever has it in the space of the page.' },
  { value: 'external', label: 'E-mail addresses', hint: 'People without an account: they get a link by e-mail.' },
];

const PERMISSIONS = [
  { value: 'administer-space', label: 'Administer the space' },
  { value: 'create-page', label: 'Create pages' },
  { value: 'delete-page', label: 'Delete pages' },
] as const;

type Props = { part: Part<Approvers>; project: string };

/** Who decides in a step. */
export const ApproverFields = ({ part, project }: Props) => (
  <>
    <TypeField
      part={part}
      label="Who is asked"
      hint={TYPES.find(({ value }) => value === part.value.type)?.hint}
      options={TYPES}
      create={newApprovers}
    />
    <Details part={part} project={project} />
  </>
);

function Details({ part, project }: Props) {
  const { value } = part;
  switch (value.type) {
    case 'user':
      return <PeopleField part={member({ ...part, value }, 'people')} label="People" />;
    case 'group':
      return <SearchField part={member({ ...part, value }, 'groups')} label="Groups" search="choices/groups" />;
    case 'field':
      return <WorkItemField part={member({ ...part, value }, 'field')} />;
    case 'role':
      return <RoleField part={member({ ...part, value }, 'role')} initialProject={project} />;
    case 'space-permission':
      return <OptionField part={member({ ...part, value }, 'permission')} label="Permission" options={PERMISSIONS} />;
    case 'external':
      return (
        <TextsField
          part={member({ ...part, value }, 'emails')}
          label="E-mail addresses"
          placeholder="name@example.com"
          hint="Several can be pasted at once, with commas between."
        />
      );
  }
}

function WorkItemField({ part }: { part: Part<Choice> }) {
  const fields = useFields();
  return (
    <ChoiceField
      part={part}
      label="Field"
      choices={{ ...fields, list: fields.list.filter(({ people }) => people) }}
      emptyHint="No field of this site holds people. Create a user picker field in Jira first."
    />
  );
}

/** Roles have the same names in every project, so any project can list them. */
function RoleField({ part, initialProject }: { part: Part<Choice>; initialProject: string }) {
  const [project, setProject] = useState(initialProject);
  return (
    <>
      <KeysField
        part={{
          ...part,
          path: `${part.path}#project`,
          value: project === '' ? [] : [project],
          onChange: (keys) => setProject(keys.at(-1) ?? ''),
        }}
        label="Show the roles of project"
        hint="Only to find the role; it is not saved."
        search="choices/projects"
      />
      <ChoiceField
        part={part}
        label="Role"
        choices={useRoles(project)}
        emptyHint={project === '' ? 'Choose a project above first' : 'Jira shows you no roles of this project'}
      />
    </>
  );
}
