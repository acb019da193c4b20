import type { ReactElement } from 'react';
import { KeysField, useFields } from '../../form/choice-fields';
import { ConditionField, useNewCondition } from '../../form/condition-field';
import { describeCondition } from '../../form/describe-condition';
import { TypeField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { type EditorSource, useSource } from '../../form/source';
import { Sentence } from '../../sentence/sentence';
import type { SentenceSetting } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { spaceDefinitionTexts } from '../../texts/space-definitions';
import { SegmentedField } from '../../ui/segmented-field';
import type { Form, ScopeForm } from './form';
import { listerFor } from './words';

const texts = definitionTexts.start;

export function StartSentence({ part }: { part: FormPart<Form> }): ReactElement {
  const fields = useFields().list;
  const when = member(part, 'startWhen');
  const start: SentenceSetting = {
    path: when.path,
    label: texts.starts,
    words:
      when.value === undefined ? texts.byHand : describeCondition(when.value, fields, { isWhole: part.isReadOnly }),
    form: <StartFields part={when} />,
  };
  const scope = scopeSetting(member(part, 'scope'), useSource());
  return <Sentence faults={part.faults} parts={texts.sentence(scope, start)} />;
}

function scopeSetting(part: FormPart<ScopeForm>, { api, space }: EditorSource): SentenceSetting {
  const { path, value } = part;
  const label = texts.scope;
  if (space !== undefined) {
    const { scope, becomesOwner, keepsOwner } = spaceDefinitionTexts;
    return {
      path,
      label,
      words: space.name,
      form: `${scope(space)} ${api === 'definitions' ? keepsOwner : becomesOwner}`,
    };
  }
  return {
    path,
    label,
    words:
      value.type === 'global'
        ? texts.anywhere
        : listerFor(part)([...value.projects, ...value.spaces], 'or') || texts.nowhere,
    form: (
      <>
        <TypeField
          part={part}
          label={label}
          options={optionsOf(texts.scopes)}
          create={(type) => (type === 'global' ? { type } : { type, projects: [], spaces: [] })}
        />
        {value.type === 'chosen' ? (
          <>
            <KeysField part={member({ ...part, value }, 'projects')} label={texts.projects} search="choices/projects" />
            <KeysField part={member({ ...part, value }, 'spaces')} label={texts.spaces} search="choices/spaces" />
          </>
        ) : null}
      </>
    ),
  };
}

const STARTS = [
  { value: false, label: texts.onRequest },
  { value: true, label: texts.automatic },
];

function StartFields({ part }: { part: FormPart<Form['startWhen']> }): ReactElement {
  const { value } = part;
  const newCondition = useNewCondition();
  return (
    <>
      <SegmentedField
        label={texts.starts}
        options={STARTS}
        value={value !== undefined}
        onChange={(isAutomatic) => part.onChange(isAutomatic ? newCondition() : undefined)}
      />
      {value && <ConditionField part={{ ...part, value }} label={texts.condition} />}
    </>
  );
}
