import type { ReactElement } from 'react';
import { useFields } from '../../form/choice-fields';
import { ConditionField, useNewCondition } from '../../form/condition-field';
import { describeCondition } from '../../form/describe-condition';
import { EmptyFieldHint } from '../../form/empty-field-hint';
import { bind, ChecksField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { type EditorSource, useSource } from '../../form/source';
import { Sentence } from '../../sentence/sentence';
import { flag, type OptionalSetting, optional, type SentenceSetting } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { RadioField } from '../../ui/radio-field';
import { SegmentedField } from '../../ui/segmented-field';
import { TextField } from '../../ui/text-field';
import { useApproverSetting } from './approvers';
import { deadlineOptions } from './deadline';
import { useDeliveryOption } from './delivery';
import type { Form, StepForm } from './form';
import { useManagerFaults } from './manager';
import { offeredAmong } from './offered';
import { useOutsidersOption } from './outsiders';
import { isQuorumShown, quorumSetting, rejectionsOption, withoutHiddenQuorum } from './quorum';
import type { StepDefaults } from './step-defaults';
import { insteadOption } from './table/instead';
import { withRowFaultsCounted } from './table/rows';
import { voteOption } from './vote';

type StepPart = FormPart<StepForm>;

const texts = definitionTexts.step;

type Props = { part: StepPart; index: number; form: Form; defaults: StepDefaults };

export function StepSentence({ part, index, form, defaults }: Props): ReactElement {
  const fields = useFields().list;
  const isVote = part.value.vote !== undefined;
  const allow = member(part, 'allow');
  const quorum = quorumSetting(part);
  const delivery = useDeliveryOption(member(part, 'delivery'), texts.delivery, form);
  const parts = texts.sentence({
    // An imported first step can be wrongly set to run with another one.
    order: index > 0 || part.value.together ? orderSetting(member(part, 'together')) : undefined,
    approvers: useApproverSetting(
      { ...part, onChange: (step) => part.onChange(withoutHiddenQuorum(part.value, step, fields)) },
      form,
    ),
    quorum: isQuorumShown(part.value, fields) ? quorum : undefined,
    isVote,
  });
  const condition = optional(member(part, 'when'), {
    label: texts.conditional,
    create: useNewCondition(),
    words: (when) => texts.onlyIf(describeCondition(when, fields, { isWhole: part.isReadOnly })),
    form: (when) => (
      <>
        <ConditionField part={when} label={texts.condition(index + 1)} />
        <EmptyFieldHint part={when} />
      </>
    ),
  });
  const options = [
    [
      useOutsidersOption(part, form),
      condition,
      ...deadlineOptions(member(part, 'deadline'), form.terms, part.value.asks),
    ],
    [
      exclusionOption(member(part, 'exclude'), defaults, useSource()),
      insteadOption(part),
      commentOption(member(part, 'comment'), defaults),
      changesOption(member(allow, 'requestChanges'), defaults.requestChanges && !isVote),
      flag(member(allow, 'abstain'), texts.abstain),
    ],
    [voteOption(part), rejectionsOption(part), delivery],
  ];
  // The quorum's form stays open when a choice takes its words out of the sentence.
  const others = [nameSetting(member(part, 'name')), quorum];
  const asks = member(part, 'asks');
  const faults = [...withRowFaultsCounted(part.faults, asks.path), ...useManagerFaults(asks)];
  return <Sentence path={part.path} faults={faults} parts={parts} options={options} others={others} />;
}

const nameSetting = (name: FormPart<string>): SentenceSetting => ({
  path: name.path,
  label: texts.name,
  words: name.value,
  form: <TextField {...bind(name)} label={texts.name} maxLength={100} />,
});

const ORDERS = [
  { value: false, label: texts.afterPrevious },
  { value: true, label: texts.meanwhile },
];

const orderSetting = (together: FormPart<boolean>): SentenceSetting => ({
  path: together.path,
  label: texts.order,
  words: together.value ? texts.meanwhile : texts.next,
  form: <SegmentedField {...bind(together)} label={texts.order} options={ORDERS} />,
});

const exclusionOption = (
  exclude: FormPart<StepForm['exclude']>,
  defaults: StepDefaults,
  source: EditorSource,
): OptionalSetting => ({
  path: exclude.path,
  label: texts.exclude,
  isSet: exclude.value.join() !== defaults.exclude.join(),
  words: texts.excluded(
    exclude.value.map((each) => texts.exclusions[each]),
    defaults.exclude.length > 0 && !exclude.value.includes('requester'),
  ),
  form: (
    <ChecksField
      part={exclude}
      label={texts.exclude}
      options={offeredAmong(optionsOf(texts.exclusions), source, exclude.value)}
    />
  ),
  remove: () => exclude.onChange(defaults.exclude),
});

const commentOption = (comment: FormPart<StepForm['comment']>, defaults: StepDefaults): OptionalSetting => ({
  path: comment.path,
  label: texts.comment,
  isSet: comment.value !== defaults.comment,
  words: texts.commentWords[comment.value],
  form: <RadioField {...bind(comment)} label={texts.comment} options={optionsOf(texts.comments)} />,
  add: () => comment.onChange('on-reject'),
  remove: () => comment.onChange(defaults.comment),
});

const changesOption = (part: FormPart<boolean>, isDefault: boolean): OptionalSetting =>
  isDefault
    ? flag({ ...part, value: !part.value, onChange: (isOff) => part.onChange(!isOff) }, texts.noChanges)
    : flag(part, texts.requestChanges);
