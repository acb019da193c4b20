import type { ReactElement } from 'react';
import { bind } from '../../../form/fields';
import { type FormPart, member } from '../../../form/part';
import { type OptionalSetting, optional } from '../../../sentence/setting';
import { definitionTexts } from '../../../texts/definitions';
import { NOBODY, type StepForm } from '../form';
import { approverWords, listerFor } from '../words';
import { ApproverPicker } from './approver-picker';
import { namedApprovers, useRecentNames } from './named-approvers';

type Instead = NonNullable<StepForm['instead']>;

const texts = definitionTexts.step.instead;

export const insteadOption = (step: FormPart<StepForm>): OptionalSetting =>
  optional(member(step, 'instead'), {
    label: texts.label,
    create: () => NOBODY,
    words: (instead) =>
      texts.words(isChosen(instead) ? approverWords(instead, step.people.nameOf, [], listerFor(step)) : '…'),
    form: (instead) => <InsteadField part={instead} />,
  });

const isChosen = (instead: Instead): boolean => namedApprovers(instead, String).length > 0;

function InsteadField({ part }: { part: FormPart<Instead> }): ReactElement {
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
