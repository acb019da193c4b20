import type { ReactNode } from 'react';
import { idsIn } from '../../../jira/fields/values';
import { CATEGORY, DEPARTMENT } from '../../../world/purchases';
import { type ShownWorkItem, useWorld } from '../api';

type Option = { id: string; name: string };
type SelectField = Option & { options: readonly Option[] };

/** Department and Category. Only the whole company has them. */
export function usePurchaseFields(): readonly SelectField[] {
  const { fieldValues = {} } = useWorld().data ?? {};
  return [DEPARTMENT, CATEGORY].flatMap((field) => {
    const options = fieldValues[field.id];
    return options === undefined ? [] : [{ ...field, options }];
  });
}

/** The option as Jira's API gives it, or null for none. The stand-in returns the value of Category unchanged. */
export function optionValue({ options }: SelectField, id: unknown): object | null {
  const option = options.find((each) => each.id === id);
  return option === undefined
    ? null
    : { self: `/rest/api/3/customFieldOption/${option.id}`, id: option.id, value: option.name };
}

export const amountValue = (typed: unknown): number | null => (typed ? Number(typed) : null);

type Props = { field: SelectField; item?: ShownWorkItem; save?: (value: object | null) => void };

/** Without a work item, it belongs to a form, under the field's ID. */
export const OptionSelect = ({ field, item, save }: Props): ReactNode => (
  <label>
    {field.name}
    <select
      name={field.id}
      value={item && (idsIn(item.fields[field.id])[0] ?? '')}
      onChange={(event) => save?.(optionValue(field, event.target.value))}
    >
      <option value="">None</option>
      {field.options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  </label>
);
