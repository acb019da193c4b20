import type { ReactNode } from 'react';
import { capitalize } from '../../../../../src/base/shared/format';
import { approverCountOf, kindOf } from '../../../../../src/base/shared/steps/source-kinds';
import { ListField, NumberField, PeopleField, TypeField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { type OptionalSetting, optional, type SentenceSetting } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import {
  type Approvers,
  asksAddress,
  type FieldKinds,
  newRule,
  type QuorumRuleForm,
  type StepForm,
  withQuorumType,
} from './form';
import { listerFor, quorumWords } from './words';

const texts = definitionTexts.quorum;

const RULES = optionsOf(texts.rules);
const QUORUMS = optionsOf({ ...texts.rules, 'any-of': texts.anyOf });
/** A vote only counts voters, so quorums that depend on specific people aren't offered. */
const VOTE_QUORUMS = QUORUMS.filter(({ value }) => value !== 'named' && value !== 'any-of');

/** With a single approver, “all of them” and “one of them” say nothing. */
export function isQuorumShown({ asks, quorum }: StepForm, fields: FieldKinds): boolean {
  if (quorum.type !== 'all' && quorum.type !== 'any') return true;
  if (asks.type === 'table') return [...asks.rows.map((row) => row.asks), asks.otherwise].some(canBeSeveral);
  return canBeSeveral(asks) && !asksAddress(asks, fields);
}

/** Forgets “one of them” when an edit hides it. Otherwise, a person who is added later could approve alone. */
export function withoutHiddenQuorum(before: StepForm, after: StepForm, fields: FieldKinds): StepForm {
  const isHiddenNow = isQuorumShown(before, fields) && !isQuorumShown(after, fields);
  return isHiddenNow ? { ...after, quorum: withQuorumType(after.quorum, 'all') } : after;
}

const canBeSeveral = (asks: Approvers): boolean => (approverCountOf(asks) ?? Number.POSITIVE_INFINITY) > 1;

export function quorumSetting(step: FormPart<StepForm>): SentenceSetting {
  const part = member(step, 'quorum');
  const isVote = step.value.vote !== undefined;
  const label = isVote ? texts.mustVote : texts.mustApprove;
  const { value } = part;
  // No one is an approver in every row of a table.
  const rules = value.type === 'any-of' ? value.rules : [value];
  const offersNamed = kindOf(step.value.asks).found !== 'rows' || rules.some(({ type }) => type === 'named');
  const isPossible = (option: { value: string }): boolean => option.value !== 'named' || offersNamed;
  return {
    path: part.path,
    label,
    words: capitalize(quorumWords(value, part.people.nameOf, isVote, listerFor(part))),
    form: (
      <>
        <TypeField
          part={part}
          label={label}
          options={(isVote ? VOTE_QUORUMS : QUORUMS).filter(isPossible)}
          create={(type) => withQuorumType(value, type)}
        />
        {value.type === 'any-of' ? (
          <ListField
            part={member({ ...part, value }, 'rules')}
            label={texts.alternatives}
            item={texts.item}
            create={() => newRule('any')}
          >
            {(rule) => (
              <>
                <TypeField part={rule} label={texts.rule} options={RULES.filter(isPossible)} create={newRule} />
                <RuleDetails part={rule} />
              </>
            )}
          </ListField>
        ) : (
          <RuleDetails part={{ ...part, value }} />
        )}
      </>
    ),
  };
}

export const rejectionsOption = (step: FormPart<StepForm>): OptionalSetting =>
  optional(member(member(step, 'quorum'), 'fail'), {
    label: texts.fails,
    applies: step.value.vote === undefined,
    create: () => 1,
    words: texts.failsAfter,
    form: (fail) => <NumberField part={fail} label={texts.rejections} hint={texts.rejectionsHint} min={1} />,
  });

function RuleDetails({ part }: { part: FormPart<QuorumRuleForm> }): ReactNode {
  const { value } = part;
  switch (value.type) {
    case 'all':
    case 'any':
    case 'all-responded':
      return null;
    case 'number':
      return <NumberField part={member({ ...part, value }, 'pass')} label={texts.number} min={1} />;
    case 'percent':
      return (
        <NumberField
          part={member({ ...part, value }, 'percent')}
          label={texts.percent}
          hint={texts.percentHint}
          min={1}
          unit="%"
        />
      );
    case 'named':
      return <PeopleField part={member({ ...part, value }, 'people')} label={texts.named} hint={texts.namedHint} />;
  }
}
