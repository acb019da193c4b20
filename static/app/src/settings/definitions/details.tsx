import type { ReactElement } from 'react';
import type { NamedChoice } from '../../../../../src/app/contract';
import { MAX_DETAILS } from '../../../../../src/base/shared/fields';
import { fieldOptions, useFields } from '../../form/choice-fields';
import { nameOfField } from '../../form/condition';
import { TextsField } from '../../form/fields';
import { type FormPart, member } from '../../form/part';
import type { EditorSource } from '../../form/source';
import type { SentenceSetting } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import type { Form } from './form';
import { conditionFields, hasOnlyPages, showsNumbers } from './watching';
import { listerFor } from './words';

const texts = definitionTexts.details;

/** Requests already show these elsewhere. */
const CONTENT = ['summary', 'description'];

/** The only detail that a page has. */
const LABELS = { id: 'labels', name: texts.labels };

/** These have a name without Jira. */
const BUILT_IN_NAMES = new Map([...Object.entries(definitionTexts.terms.defaultParts), [LABELS.id, LABELS.name]]);

export const isDetail = (id: string): boolean => !CONTENT.includes(id);

export const namesOf = (ids: readonly string[], fields: readonly NamedChoice[]): readonly string[] =>
  [...new Set(ids)].map((id) => BUILT_IN_NAMES.get(id) ?? nameOfField(id, fields));

export const detailsSetting = (
  part: FormPart<Form>,
  fields: readonly NamedChoice[],
  source: EditorSource,
): SentenceSetting => ({
  path: 'terms.details',
  label: texts.label,
  words:
    listerFor(part)(namesOf([...(part.value.terms.details ?? []), ...conditionFields(part.value)], fields)) ||
    (showsNumbers(part.value, source) ? texts.onlyNumbers : texts.none),
  form: <DetailsField part={part} />,
});

/** The fields shown in requests. Fields used by conditions are always shown, so the hint lists them. */
function DetailsField({ part }: { part: FormPart<Form> }): ReactElement {
  const { list, failure } = useFields();
  const details = member(member(part, 'terms'), 'details');
  const offered = hasOnlyPages(part.value)
    ? [{ value: LABELS.id, label: LABELS.name }]
    : fieldOptions(list, 'show', details.value ?? []);
  const tested = namesOf(conditionFields(part.value), list);
  return (
    <>
      <TextsField
        part={{
          ...details,
          value: details.value ?? [],
          onChange: (ids) => details.onChange(ids.length === 0 ? undefined : ids),
        }}
        label={texts.label}
        placeholder={texts.placeholder}
        hint={failure ?? texts.hint(MAX_DETAILS)}
        options={offered.filter(({ value }) => isDetail(value))}
      />
      {tested.length === 0 ? null : <p className="subtle">{texts.alwaysShown(tested)}</p>}
    </>
  );
}
