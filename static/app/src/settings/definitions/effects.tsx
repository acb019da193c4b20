import { bind, CheckField, ChoiceField, ListField, TypeField, useFields } from '../../form/fields';
import { member, type Part } from '../../form/part';
import { TextAreaField } from '../../ui/text-area-field';
import { TextField } from '../../ui/text-field';
import { type Effect, newEffect } from './form';

const TYPES: readonly { value: Effect['type']; label: string }[] = [
  { value: 'transition', label: 'Move the work item to a status' },
  { value: 'set-field', label: 'Set a field of the work item' },
  { value: 'add-label', label: 'Add a label' },
  { value: 'comment', label: 'Add a comment' },
];

/** What Baton does after a decision. */
export const EffectsField = ({ part, label }: { part: Part<readonly Effect[]>; label: string }) => (
  <ListField part={part} label={label} item="effect" isOrdered create={() => newEffect('add-label')}>
    {(effect) => (
      <>
        <TypeField part={effect} label="Do" options={TYPES} create={newEffect} />
        <Details part={effect} />
      </>
    )}
  </ListField>
);

function Details({ part }: { part: Part<Effect> }) {
  const { value } = part;
  switch (value.type) {
    case 'transition':
      return <TextField {...bind(member({ ...part, value }, 'to'))} label="Status" hint="As Jira shows its name." />;
    case 'set-field':
      return (
        <>
          <FieldToSet part={member({ ...part, value }, 'field')} />
          <TextField {...bind(member({ ...part, value }, 'value'))} label="Value" />
        </>
      );
    case 'add-label':
      return <TextField {...bind(member({ ...part, value }, 'label'))} label="Label" hint="Without spaces." />;
    case 'comment':
      return (
        <>
          <TextAreaField
            {...bind(member({ ...part, value }, 'text'))}
            label="Comment"
            minimumRows={2}
            maxLength={2000}
          />
          <CheckField
            part={{ ...member({ ...part, value }, 'public'), value: value.public ?? false }}
            label="Customers can read it (Jira Service Management)"
          />
        </>
      );
  }
}

/** The form contains only the id of the field. */
function FieldToSet({ part }: { part: Part<string> }) {
  const fields = useFields();
  const value = fields.list.find(({ id }) => id === part.value) ?? { id: part.value, name: part.value };
  return (
    <ChoiceField
      part={{ ...part, value, onChange: ({ id }) => part.onChange(id) }}
      label="Field"
      choices={fields}
      emptyHint="Jira shows you no fields"
    />
  );
}
