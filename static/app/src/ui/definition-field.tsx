import type { DefinitionSummary } from '../../../../src/app/contract';
import { sharedTexts as texts } from '../texts/shared';
import { type FieldProps, SelectField } from './field';

type Props = Omit<FieldProps, 'label'> & {
  definitions: readonly DefinitionSummary[];
  chosen: DefinitionSummary | undefined;
  onChange: (definition: DefinitionSummary | undefined) => void;
};

export const DefinitionField = ({ definitions, chosen, hint, error, onChange }: Props) => (
  <SelectField
    label={texts.definition.label}
    hint={chosen?.description ?? hint}
    error={error}
    placeholder={texts.definition.placeholder}
    options={definitions.map(({ id, name }) => ({ value: id, label: name }))}
    value={chosen?.id}
    unlisted={chosen?.name}
    onChange={(id) => onChange(definitions.find((definition) => definition.id === id))}
  />
);
