import { type ReactElement, useState } from 'react';
import type { NamedChoice } from '../../../../../../src/app/contract';
import { hasWords } from '../../../../../../src/base/shared/names';
import { ask, load } from '../../../api';
import { SearchSelect } from '../../../form/search-select';
import { useSource } from '../../../form/source';
import { searchPeople } from '../../../people/people';
import { toOption } from '../../../people/people-picker';
import { AppError, reasonOf } from '../../../retries';
import { tableTexts } from '../../../texts/approver-table';
import { Field, type FieldProps, type Option } from '../../../ui/field';
import type { RowApprovers } from '../form';
import { approversOf, type NamedApprover, namedApprovers } from './named-approvers';

const texts = tableTexts.picker;

type ApproverOption = Option & { approver: NamedApprover };

type Props = FieldProps & {
  value: RowApprovers;
  nameOf: (accountId: string) => string;
  /** Without them, only people and groups can be chosen. */
  roles?: readonly NamedChoice[];
  onChange: (value: RowApprovers, chosen: readonly NamedApprover[]) => void;
};

/** One picker for people, groups, and roles. After the first choice, it offers only more of that kind. */
export function ApproverPicker({ value, nameOf, roles, onChange, ...field }: Props): ReactElement {
  const [failure, setFailure] = useState<string>();
  const groupSearch = useSource().api === 'definitions' ? 'choices/groups' : 'space-definitions/groups';
  const chosen = namedApprovers(value, nameOf);
  const kind = chosen[0]?.type;

  async function searchGroups(text: string): Promise<readonly NamedChoice[]> {
    const answer = await load([groupSearch, text], () => ask(groupSearch, { query: text }));
    if (!answer.ok) throw new AppError(answer.error);
    return answer.value;
  }

  async function search(text: string): Promise<ApproverOption[]> {
    const [people, groups] = await Promise.all([searchPeople(text), searchGroups(text)]).catch((error: unknown) => {
      setFailure(reasonOf(error, texts.failed));
      throw error;
    });
    setFailure(undefined);
    const hasNamesake = (name: string): boolean => people.filter((each) => each.name === name).length > 1;
    return [
      ...people.map((person) => ({
        ...toOption(person),
        ...optionOf({ type: 'user', id: person.accountId, name: person.name }),
        label: hasNamesake(person.name) ? texts.withAddress(person.name, person.email) : person.name,
      })),
      ...groups.map((group) => optionOf({ type: 'group', ...group })),
    ];
  }

  function toOffered(found: readonly ApproverOption[], text: string): readonly ApproverOption[] {
    const fitting = (roles ?? []).filter(({ name }) => text !== '' && hasWords(name, text));
    const all = [...found, ...fitting.map((role) => optionOf({ type: 'role', ...role }))];
    return all.filter(({ approver }) => kind === undefined || approver.type === kind);
  }

  function choose(options: readonly ApproverOption[]): void {
    const approvers = options.map(({ approver }) => approver);
    onChange(approversOf(approvers), approvers);
  }

  const placeholder = roles === undefined ? texts.withoutRoles : texts.withRoles;
  const noMatch = kind === undefined ? texts.noMatch : texts.onlyOneKind[kind];
  return (
    <Field {...field}>
      {({ id, 'aria-describedby': noteId }) => (
        <SearchSelect<ApproverOption, true>
          inputId={id}
          aria-describedby={noteId}
          isMulti
          isClearable={false}
          isInvalid={field.error !== undefined}
          search={search}
          suggested={[]}
          toOffered={toOffered}
          value={chosen.map(optionOf)}
          onChange={choose}
          placeholder={placeholder}
          noOptionsMessage={({ inputValue }) => failure ?? (inputValue === '' ? placeholder : noMatch)}
        />
      )}
    </Field>
  );
}

const optionOf = (approver: NamedApprover): ApproverOption => ({
  value: `${approver.type}:${approver.id}`,
  label: tableTexts.withKind(approver.name, approver.type),
  approver,
});
