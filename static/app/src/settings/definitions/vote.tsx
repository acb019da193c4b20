import type { ReactElement } from 'react';
import { bind, CheckField, ListField, OptionField, PersonField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { type OptionalSetting, optional } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { TextField } from '../../ui/text-field';
import { newVote, type StepForm, type VoteForm, withModerator, withVote } from './form';
import { listerFor, type NameLister } from './words';

const texts = definitionTexts.vote;

const CHOICES = optionsOf(texts.choices);

const TIES = optionsOf(texts.ties);

export const voteOption = (step: FormPart<StepForm>): OptionalSetting =>
  optional<VoteForm>(
    { ...member(step, 'vote'), onChange: (vote) => step.onChange(withVote(step.value, vote)) },
    {
      label: texts.label,
      create: newVote,
      words: ({ options }) =>
        texts.words(
          namesOf(options, listerFor(step)),
          namesOf(
            options.filter(({ rejects }) => rejects),
            listerFor(step),
          ),
        ),
      form: (vote) => <VoteFields part={vote} />,
    },
  );

const namesOf = (options: VoteForm['options'], listOf: NameLister): string =>
  listOf(
    options.flatMap(({ name }) => (name.trim() === '' ? [] : `“${name.trim()}”`)),
    'or',
  );

function VoteFields({ part }: { part: FormPart<VoteForm> }): ReactElement {
  const moderator = member(part, 'moderator');
  return (
    <>
      <ListField
        part={member(part, 'options')}
        label={texts.options}
        item={texts.item}
        isOrdered
        create={() => ({ name: '', rejects: false })}
      >
        {(option, index) => (
          <>
            <TextField {...bind(member(option, 'name'))} label={texts.numbered(index + 1)} maxLength={100} />
            <CheckField part={member(option, 'rejects')} label={texts.rejects} />
          </>
        )}
      </ListField>
      <OptionField part={member(part, 'choice')} label={texts.choice} options={CHOICES} />
      <OptionField part={member(part, 'tie')} label={texts.tie} options={TIES} />
      <PersonField
        part={{
          ...moderator,
          value: moderator.value ?? '',
          onChange: (person) => part.onChange(withModerator(part.value, person || undefined)),
        }}
        label={texts.moderator}
        hint={texts.moderatorHint}
      />
    </>
  );
}
