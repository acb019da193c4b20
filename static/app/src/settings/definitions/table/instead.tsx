import type { ReactElement } from 'react';
import { bind } from '../../../form/fields';
import { type FormPart, member } from '../../../form/part';
import { type OptionalSetting, optional } from '../../../sentence/setting';
import { definitionTexts } from '../../../texts/definitions';
import { NOBODY, type StepForm } from '../form';
import { approverWords } from '../words';
import { ApproverPicker } from './approver-picker';
import { useRecentNames } from './named-approvers';

const texts = definitionTexts.step.instead;

export const insteadOption = (step: FormPart<StepForm>): OptionalSetting =>
  optional(member(step, 'instead'), {
    label: texts.label,
    create: () => NOBODY,
    words: (instead) => texts.words(approverWords(instead, step.people.nameOf)),
    form: (instead) => <InsteadField part={instead} />,
  });

function InsteadField({ part }: { part: FormPart<NonNullable<StepForm['instead']>> }): ReactElement {
  const { nameOf, remember } = useRecentNames(part.people);
  return (
    <ApproverPicker
      {...bind(part, { deep: true })}
      label={texts.field}
      hint={texts.hint}
      nameOf={nameOf}
      onChange={(asks, chosen) => {
        remember(chosen);
        if (asks.type !== 'role') part.onChange(asks);
      }}
    />
  );
}
