import type { ReactElement } from 'react';
import type { NamedChoice } from '../../../../../src/app/contract';
import { CalendarFields } from '../../form/calendar';
import { describeHours, localHours } from '../../form/calendar-hours';
import { fieldOptions, useFields } from '../../form/choice-fields';
import { ConditionField, useNewCondition } from '../../form/condition-field';
import { describeCondition } from '../../form/describe-condition';
import { CheckField, NumberField, OptionField, TextsField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { type EditorSource, useSource } from '../../form/source';
import { Sentence } from '../../sentence/sentence';
import { flag, type OptionalSetting, optional, type SentenceSetting } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import styles from './definitions.module.css';
import { useDeliveryOption } from './delivery';
import { detailsSetting, namesOf } from './details';
import { effectOptions } from './effects';
import { type Form, newForm, type TermsForm } from './form';
import { isOffered, offeredAmong } from './offered';
import { tellOption } from './tell-others';
import {
  impliedFields,
  isOptionalPart,
  NUMBERS,
  offersEditRenewal,
  renewsEdits,
  watchedIn,
  watchesNumbers,
} from './watching';
import { listerFor } from './words';

type ChangesPart = FormPart<TermsForm['changes']>;

const texts = definitionTexts.terms;
const DEFAULT_PARTS = optionsOf(texts.defaultParts);
const RENEW_DAYS_BEFORE = 30;

/** The settings of the whole approval. */
export function TermsSentence({ part }: { part: FormPart<Form> }): ReactElement {
  const fields = useFields().list;
  const terms = member(part, 'terms');
  const changes = member(terms, 'changes');
  const source = useSource();
  const delivery = useDeliveryOption(member(terms, 'delivery'), texts.delivery, part.value);
  const { ignoreMinorEdits, onChange } = changes.value;
  const parts = texts.sentence(
    detailsSetting(part, fields, source),
    watchedSetting(part, fields, source),
    policySetting(changes),
    ignoreMinorEdits && onChange !== 'ignore' && isOffered('ignoreMinorEdits', source),
  );
  const calendar = optional(member(terms, 'calendar'), {
    label: texts.calendar,
    create: localHours,
    words: (hours) => texts.counts(describeHours(hours)),
    form: (hours) => <CalendarFields part={hours} />,
  });
  const portal = member(terms, 'portal');
  const inPortal = flag(
    { ...portal, value: portal.value === true, onChange: (isOn) => portal.onChange(isOn || undefined) },
    { ...texts.portal, applies: isOffered('portal', source) },
  );
  const rule = optional(member(terms, 'approveWhen'), {
    label: texts.approveWhen.label,
    create: useNewCondition(),
    words: (when) => texts.approveWhen.words(describeCondition(when, fields, { isWhole: part.isReadOnly })),
    form: (when) => (
      <>
        <ConditionField part={when} label={texts.approveWhen.condition} />
        <p className="field secondary">{texts.approveWhen.hint}</p>
      </>
    ),
  });
  const options = [
    [rule],
    [...effectOptions(terms, 'onApproved', fields), ...effectOptions(terms, 'onRejected', fields), tellOption(terms)],
    [undoOption(member(terms, 'undoMinutes')), validityOption(member(terms, 'validity')), editRenewalOption(part)],
    [calendar, delivery, inPortal],
  ];
  return (
    <section className={styles.whole} aria-label={texts.title}>
      <Sentence path={terms.path} faults={part.faults} parts={parts} options={options} />
    </section>
  );
}

function watchedSetting(form: FormPart<Form>, fields: readonly NamedChoice[], source: EditorSource): SentenceSetting {
  const part = member(member(form, 'terms'), 'changes');
  const shown = watchedIn(part.value).filter((each) => isOffered(each, source));
  const names = namesOf([...shown, ...impliedFields(form.value)], fields);
  const files = part.value.files && offersFiles(shown, source) ? [texts.files.words] : [];
  const numbers = watchesNumbers(part.value, source) ? [texts.numbers.words] : [];
  return {
    path: part.path,
    label: texts.parts,
    words: listerFor(part)([...names, ...files, ...numbers], 'or') || texts.noParts,
    form: <WatchedFields part={part} shown={shown} />,
  };
}

/** If the field itself is watched, every new file counts. */
const offersFiles = (shown: readonly string[], source: EditorSource): boolean =>
  isOffered('files', source) && !shown.includes('attachment');

function WatchedFields({ part, shown }: { part: ChangesPart; shown: readonly string[] }): ReactElement {
  const { list, failure } = useFields();
  const source = useSource();
  const parts = member(part, 'parts');
  const files = member(part, 'files');
  // The other product's parts stay watched, in case the definition gets one of its spaces later.
  const hidden = watchedIn(part.value).filter((each) => !shown.includes(each));
  const others = fieldOptions(list, 'watch', shown).filter(({ value }) => isOptionalPart(value));
  const offered = offeredAmong([...DEFAULT_PARTS, { value: NUMBERS, label: texts.numbers.label }], source);

  function choose(chosen: readonly string[]): void {
    const ids = chosen.filter((id) => id !== NUMBERS);
    const ignoresNumbers = isOffered(NUMBERS, source) ? !chosen.includes(NUMBERS) : part.value.ignoreNumbers;
    part.onChange({
      ...part.value,
      parts: ids.length === 0 ? [] : [...new Set([...ids, ...hidden])],
      ignoreNumbers: ignoresNumbers || undefined,
    });
  }

  return (
    <>
      <TextsField
        part={{ ...parts, value: watchesNumbers(part.value, source) ? [...shown, NUMBERS] : shown, onChange: choose }}
        label={texts.parts}
        hint={failure ?? texts.partsHint}
        options={[...offered, ...others]}
      />
      <fieldset className="field">
        {offersFiles(shown, source) ? (
          <CheckField
            part={{ ...files, value: files.value === true, onChange: (isOn) => files.onChange(isOn || undefined) }}
            label={texts.files.label}
            hint={texts.files.hint}
          />
        ) : null}
        {isOffered('ignoreMinorEdits', source) ? (
          <CheckField part={member(part, 'ignoreMinorEdits')} label={texts.ignoreMinorEdits} />
        ) : null}
        <CheckField part={member(part, 'ignoreWhitespace')} label={texts.ignoreWhitespace} />
      </fieldset>
    </>
  );
}

function policySetting(part: ChangesPart): SentenceSetting {
  const policy = member(part, 'onChange');
  return {
    path: policy.path,
    label: texts.policy,
    words: texts.policyWords[policy.value],
    form: <OptionField part={policy} label={texts.policy} options={optionsOf(texts.policies)} />,
  };
}

/** Where the option has no effect it isn't shown, even if it is set, because its words wouldn't be true. */
function editRenewalOption(part: FormPart<Form>): OptionalSetting {
  const changes = member(member(part, 'terms'), 'changes');
  const renew = member(changes, 'renew');
  return flag(
    { ...renew, value: renewsEdits(part.value), onChange: (isOn) => renew.onChange(isOn || undefined) },
    { ...texts.renewsEdits, applies: offersEditRenewal(part.value) },
  );
}

const undoOption = (minutes: FormPart<number>): OptionalSetting => ({
  path: minutes.path,
  label: texts.undo,
  isSet: minutes.value !== 0,
  words: texts.undoWords(minutes.value),
  form: <NumberField part={minutes} label={texts.undo} hint={texts.undoHint} unit={texts.minutes} />,
  add: () => minutes.onChange(newForm().terms.undoMinutes),
  remove: () => minutes.onChange(0),
});

const validityOption = (part: FormPart<TermsForm['validity']>): OptionalSetting =>
  optional(part, {
    label: texts.validity,
    create: () => ({ days: 365, renewDaysBefore: RENEW_DAYS_BEFORE }),
    words: ({ days, renewDaysBefore }) => texts.validityWords(days, renewDaysBefore !== undefined),
    form: (validity) => (
      <>
        <NumberField part={member(validity, 'days')} label={texts.validFor} unit={texts.days} min={1} />
        <RenewalFields part={member(validity, 'renewDaysBefore')} />
      </>
    ),
  });

function RenewalFields({ part }: { part: FormPart<number | undefined> }): ReactElement {
  const { path, value, onChange } = part;
  const renews: FormPart<boolean> = {
    ...part,
    path: `${path}.isOn`,
    value: value !== undefined,
    onChange: (isOn) => onChange(isOn ? RENEW_DAYS_BEFORE : undefined),
  };
  return (
    <>
      <fieldset className="field">
        <CheckField part={renews} label={texts.renews} />
      </fieldset>
      {value === undefined ? null : (
        <NumberField part={{ ...part, value }} label={texts.renewal} unit={texts.daysBefore} />
      )}
    </>
  );
}
