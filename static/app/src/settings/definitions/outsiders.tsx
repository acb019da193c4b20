import { type ReactElement, useContext } from 'react';
import { list } from '../../../../../src/base/shared/format';
import { useFields } from '../../form/choice-fields';
import { PartProblem, TextsField } from '../../form/fields';
import { type FormPart, isWithin, member } from '../../form/part';
import { useSource } from '../../form/source';
import { OpeningContext, type OptionalSetting } from '../../sentence/setting';
import { outsiderTexts as texts } from '../../texts/outsiders';
import { Switch } from '../../ui/switch';
import styles from './definitions.module.css';
import { namesOf } from './details';
import type { Form, StepForm } from './form';
import { isOffered } from './offered';
import { fieldsForOutsiders, watchedIn } from './watching';
import { listerFor } from './words';

type Props = { part: FormPart<StepForm['outsiders']>; form: Form };

export function OutsiderFields({ part, form }: Props): ReactElement {
  const { value, onChange } = part;
  const source = { ...useSource(), onlyIn: 'jira' } as const;
  const watched = watchedIn(form.terms.changes).filter((each) => isOffered(each, source));
  // The summary is in every message.
  const names = namesOf(['summary', ...watched, ...fieldsForOutsiders(form)], useFields().list);
  return (
    <div className={styles.outsiders}>
      <div className="field">
        <Switch
          label={texts.label}
          isOn={value !== undefined}
          onChange={(isOn) => onChange(isOn ? { domains: [] } : undefined)}
        />
        {value && <p className="secondary">{texts.shown(list(names))}</p>}
        <PartProblem part={part} />
      </div>
      {value && (
        <TextsField part={member({ ...part, value }, 'domains')} label={texts.domains} placeholder={texts.example} />
      )}
    </div>
  );
}

/** The switch is in the approvers' form, and reads as an option once that form is closed. */
export function useOutsidersOption(step: FormPart<StepForm>, form: Form): OptionalSetting {
  const part = member(step, 'outsiders');
  const open = useContext(OpeningContext)?.target?.path ?? '';
  return {
    path: part.path,
    label: texts.name,
    applies: false,
    isSet: part.value !== undefined && !isWithin(open, member(step, 'asks').path),
    words: part.value ? texts.words(listerFor(part)(part.value.domains, 'or')) : texts.name,
    form: <OutsiderFields part={part} form={form} />,
    remove: () => part.onChange(undefined),
  };
}
