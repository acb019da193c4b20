import { type ReactElement, useState } from 'react';
import type { NamedChoice } from '../../../../../src/app/contract';
import { PERMISSION_LABELS } from '../../../../../src/base/shared/steps/approver-words';
import { kindOf } from '../../../../../src/base/shared/steps/source-kinds';
import { ChoiceField, ChoiceSearchField, KeysField, useFields, useRoles } from '../../form/choice-fields';
import { OptionField, PeopleField, TextsField, TypeField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { useSource } from '../../form/source';
import type { SentenceSetting } from '../../sentence/setting';
import { tableTexts } from '../../texts/approver-table';
import { definitionTexts } from '../../texts/definitions';
import { type Approvers, type ApproverTableForm, asksAddress, type Form, newApprovers, type StepForm } from './form';
import { ManagerField } from './manager';
import { isOffered, isSourceOffered } from './offered';
import { OutsiderFields } from './outsiders';
import { TableField } from './table/table-field';
import { TableView } from './table/table-view';
import { addressWords, approverWords, listerFor } from './words';

const texts = definitionTexts.approvers;

/** “An email address in a field” is stored as `field`. */
type Choice = Approvers['type'] | 'address';

const TYPES = optionsOf<Choice>(texts.types);

const typeOf = (choice: Choice): Approvers['type'] => (choice === 'address' ? 'field' : choice);

const PERMISSIONS = optionsOf(PERMISSION_LABELS);

type Props = { part: FormPart<Approvers>; project: string; isAddress: boolean };

export function useApproverSetting(step: FormPart<StepForm>, form: Form): SentenceSetting {
  const part = member(step, 'asks');
  const { path, value, people } = part;
  const words = approverWords(value, people.nameOf, useFields().list, listerFor(part));
  const { relation } = kindOf(value);
  return {
    path,
    label: texts.label,
    words: relation !== undefined && form.terms.portal ? texts.ofReporter(relation) : words,
    form: <ApproverFields step={step} form={form} />,
    below: value.type === 'table' && <TableView part={{ ...part, value }} />,
  };
}

function ApproverFields({ step, form }: { step: FormPart<StepForm>; form: Form }): ReactElement {
  const [part, outsiders, source] = [member(step, 'asks'), member(step, 'outsiders'), useSource()];
  // Until a field is chosen, only this form knows that it should hold an address.
  const [chosen, setChosen] = useState<Choice>();
  const isAddress = asksAddress(part.value, useFields().list) || chosen === 'address';
  const type = isAddress ? 'address' : part.value.type;

  const { found, isExternal } = kindOf(part.value);
  const [dropped, setDropped] = useState<ApproverTableForm>();

  function choose(next: { type: Choice }): void {
    setChosen(next.type);
    if (part.value.type === 'table' && part.value.rows.length > 0) setDropped(part.value);
    if (next.type === 'table') setDropped(undefined);
    part.onChange((next.type === 'table' && dropped) || newApprovers(typeOf(next.type)));
  }

  return (
    <>
      <TypeField<{ type: Choice }>
        part={{ ...part, value: { type }, onChange: choose }}
        label={texts.type}
        hint={dropped && tableTexts.dropped(dropped.rows.length, texts.types.table)}
        options={TYPES.filter(
          ({ value }) => value === type || isSourceOffered(kindOf({ type: typeOf(value) }), source),
        )}
        create={(next) => ({ type: next })}
      />
      <Details
        part={part}
        project={(form.scope.type === 'chosen' && form.scope.projects[0]) || ''}
        isAddress={isAddress}
      />
      {outsiders.value || (!isExternal && found !== 'rows' && isOffered('outsiders', source)) ? (
        <OutsiderFields part={outsiders} form={form} />
      ) : null}
    </>
  );
}

function Details({ part, project, isAddress }: Props): ReactElement {
  const { value } = part;
  const { api } = useSource();
  switch (value.type) {
    case 'user':
      return <PeopleField part={member({ ...part, value }, 'people')} label={texts.people} />;
    case 'group':
      return (
        <ChoiceSearchField
          part={member({ ...part, value }, 'groups')}
          label={texts.groups}
          hint={texts.groupsHint}
          search={api === 'definitions' ? 'choices/groups' : 'space-definitions/groups'}
        />
      );
    case 'field':
      return <WorkItemField part={member({ ...part, value }, 'field')} isAddress={isAddress} />;
    case 'manager':
      return <ManagerField part={member({ ...part, value }, 'field')} />;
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
          labelOf={addressWords}
        />
      );
    case 'table':
      return <TableField part={{ ...part, value }} />;
    case 'chosen':
    case 'page-owner':
      return <p className="subtle">{texts.explanations[value.type]}</p>;
  }
}

function WorkItemField({ part, isAddress }: { part: FormPart<NamedChoice>; isAddress: boolean }): ReactElement {
  const fields = useFields('test');
  return (
    <ChoiceField
      part={part}
      label={texts.field}
      hint={isAddress ? undefined : texts.fieldHint}
      choices={{ ...fields, list: fields.list.filter(({ people, isOneLine }) => (isAddress ? isOneLine : people)) }}
      emptyHint={isAddress ? texts.noTextFields : texts.noFields}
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
