import type { DefinitionSummary } from '../../../../src/app/contract';
import { sharedTexts as texts } from '../texts/shared';
import { type FieldProps, SelectField } from './field';

type Choice = Pick<DefinitionSummary, 'id' | 'name' | 'description'>;

type Props<T> = Partial<FieldProps> & {
  definitions: readonly T[];
  chosen: T | undefined;
  onChange: (definition: T | undefined) => void;
};

export const DefinitionField = <T extends Choice>({ definitions, chosen, hint, onChange, ...field }: Props<T>) => (
  <SelectField
    label={texts.definition.label}
    {...field}
    hint={chosen?.description ?? hint}
    placeholder={texts.definition.placeholder}
    options={definitions.map(({ id, name }) => ({ value: id, label: name }))}
    value={chosen?.id}
    unlisted={chosen?.name}
    onChange={(id) => onChange(definitions.find((definition) => definition.id === id))}
  />
);
