import Select, { type SelectProps } from '@atlaskit/select';
import { type ReactNode, useId } from 'react';
import { sharedTexts as texts } from '../texts/shared';
import { Status } from './status';
import { useUnchosenText } from './use-unchosen-text';

type Ids = { id: string; 'aria-describedby': string };
export type FieldProps = {
  label: string;
  hint?: string;
  error?: string;
  /** Set this if other code needs to find the input. */
  id?: string;
};

/** A labeled input with a hint. A warning replaces the hint, and an error replaces both. */
export function Field({
  label,
  hint,
  warning,
  error,
  id: customId,
  children,
}: FieldProps & { warning?: string; children: (ids: Ids) => ReactNode }) {
  const generated = useId();
  const id = customId ?? generated;
  const noteId = `${id}-note`;
  return (
    <div className="field">
      <label className="label" htmlFor={id}>
        {label}
      </label>
      {children({ id, 'aria-describedby': noteId })}
      <p
        id={noteId}
        className={error === undefined ? 'subtle' : 'error'}
        role={error === undefined ? warning && 'status' : 'alert'}
      >
        {error ?? (warning ? <Status tone="warning" label={warning} /> : hint)}
      </p>
    </div>
  );
}

export type Option<T = string> = { value: T; label: string };

export const toOption = (text: string): Option => ({ value: text, label: text });

type SelectOptions =
  | 'options'
  | 'placeholder'
  | 'noOptionsMessage'
  | 'getOptionValue'
  | 'onMenuOpen'
  | 'isSearchable'
  | 'isLoading'
  | 'isInvalid'
  | 'isDisabled';

type SelectFieldProps<T> = FieldProps &
  Pick<SelectProps<Option<T>>, SelectOptions> & {
    value: T | undefined;
    /** The label to show for a value that is not among the options. */
    unlisted?: string;
    onChange: (value: T) => void;
  };

export function SelectField<T>({
  label,
  hint,
  error,
  id: customId,
  value,
  unlisted,
  onChange,
  ...select
}: SelectFieldProps<T>) {
  const listed = select.options?.find((option): option is Option<T> => 'value' in option && option.value === value);
  const other = !unlisted || value === undefined ? null : { value, label: unlisted };
  const { frameProps, selectProps, problem } = useUnchosenText();
  return (
    <Field label={label} hint={hint} error={error} id={customId}>
      {({ id, 'aria-describedby': noteId }) => (
        <div {...frameProps}>
          <Select<Option<T>>
            inputId={id}
            aria-describedby={noteId}
            isInvalid={error !== undefined || problem !== undefined}
            menuPosition="fixed"
            {...selectProps}
            {...select}
            value={listed ?? other}
            onChange={(option) => (option === null ? undefined : onChange(option.value))}
          />
          {problem}
        </div>
      )}
    </Field>
  );
}

const toZoneOption = (zone: string): Option => ({ value: zone, label: zone.replaceAll('_', ' ') });

export const TimeZoneField = (
  field: Omit<FieldProps, 'label'> & Pick<SelectFieldProps<string>, 'value' | 'onChange'>,
) => (
  <SelectField
    {...field}
    label={texts.timeZone}
    options={Intl.supportedValuesOf('timeZone').map(toZoneOption)}
    unlisted={toZoneOption(field.value ?? '').label}
  />
);
