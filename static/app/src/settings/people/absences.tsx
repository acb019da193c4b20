import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { DelegationView, PersonPageView } from '../../../../../src/app/contract';
import { list } from '../../../../../src/base/shared/format';
import { useChange, whenAccepted } from '../../api';
import {
  absenceRefusalAt,
  type DelegationInput,
  emptyDraft,
  missingInputErrors,
  periodOf,
  toDraft,
  toInput,
} from '../../my-settings/delegation';
import { firstNameOf, fullNameOf } from '../../people/account';
import { type PeopleNames, usePeople } from '../../people/people';
import { PeoplePicker } from '../../people/people-picker';
import { delegationTexts } from '../../texts/my-settings';
import { personTexts } from '../../texts/person';
import { DateField } from '../../ui/date-field';
import { Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { FormDialog } from '../../ui/form-dialog';
import styles from './people.module.css';
import { PlaceRow } from './place-list';
import { PERSON_READS } from './reads';

const texts = personTexts.absences;

const namesOf = ({ to }: DelegationView, { nameOf }: PeopleNames): string => list(to.map(nameOf));

function noteOn({ absences }: PersonPageView, people: PeopleNames): string {
  const [first] = absences;
  if (first === undefined) return texts.none;
  return first.to.length === 0 ? texts.away(periodOf(first)) : texts.delegates(namesOf(first, people), periodOf(first));
}

function factsOf({ definitions, enteredBy }: DelegationView, { nameOf }: PeopleNames): string {
  const scope = definitions === 'all' ? [] : [texts.only(definitions.length)];
  return [...scope, ...(enteredBy ? [delegationTexts.enteredBy(nameOf(enteredBy))] : [])].join(' · ');
}

export function Absences({
  person,
  edit,
}: {
  person: PersonPageView;
  edit: (draft: DelegationInput) => void;
}): ReactElement {
  const { accountId, status, absences } = person;
  const people = usePeople(absences.flatMap(({ to, enteredBy }) => [...to, enteredBy]));
  const remove = useChange('person/remove-absence', { done: delegationTexts.removed, outdates: PERSON_READS });
  const isActive = status === 'active';
  return (
    <Fold title={texts.title} note={noteOn(person, people)}>
      <section className={styles.unfolded} aria-label={texts.title}>
        <p className="secondary">{isActive ? texts.intro(firstNameOf(person)) : texts.inactive}</p>
        {absences.length === 0 ? null : (
          <ul className={styles.rows}>
            {absences.map((each) => (
              <PlaceRow
                key={each.id}
                name={each.to.length === 0 ? texts.noDelegate : texts.canDecide(namesOf(each, people))}
                part={periodOf(each)}
                effect={factsOf(each, people)}
              >
                {isActive ? (
                  <Button
                    spacing="compact"
                    aria-label={texts.editOf(periodOf(each))}
                    onClick={() => edit(toDraft({ ...each, timeZone: each.timeZone ?? person.timeZone }, people, []))}
                  >
                    {texts.edit}
                  </Button>
                ) : null}
                <Button
                  spacing="compact"
                  appearance="subtle"
                  aria-label={texts.removeOf(periodOf(each))}
                  onClick={() => remove.isPending || remove.mutate({ accountId, id: each.id })}
                >
                  {texts.remove}
                </Button>
              </PlaceRow>
            ))}
          </ul>
        )}
        <Outcome change={remove} what={delegationTexts.removeFailed} />
        {isActive ? (
          <div>
            <Button onClick={() => edit(emptyDraft(new Date(), person.timeZone))}>{texts.add}</Button>
          </div>
        ) : null}
      </section>
    </Fold>
  );
}

const INPUTS = ['from', 'until', 'to'] as const;

type DialogProps = { person: PersonPageView; initial: DelegationInput; close: () => void };

export function AbsenceDialog({ person, initial, close }: DialogProps): ReactElement {
  const [draft, setDraft] = useState(initial);
  const [wasSent, setSent] = useState(false);
  const save = useChange('person/save-absence', { done: delegationTexts.saved, outdates: PERSON_READS });
  const missing = missingInputErrors(draft);
  const errorAt = (input: (typeof INPUTS)[number]): string | undefined =>
    (wasSent ? missing[input] : undefined) ?? absenceRefusalAt(save.data, input);

  function send(): void {
    setSent(true);
    const input = toInput(draft, initial);
    if (input === undefined || missing.to !== undefined) return;
    save.mutate({ ...input, accountId: person.accountId }, whenAccepted(close));
  }

  return (
    <FormDialog
      title={texts.dialog(fullNameOf(person))}
      confirm={delegationTexts.save}
      isSending={save.isPending}
      send={send}
      close={close}
    >
      <DateField
        label={delegationTexts.firstDay}
        error={errorAt('from')}
        isRequired
        value={draft.firstDay}
        onChange={(day) => setDraft({ ...draft, firstDay: day ?? '' })}
      />
      <DateField
        label={delegationTexts.lastDay}
        error={errorAt('until')}
        hint={person.timeZone && texts.zone(firstNameOf(person))}
        min={draft.firstDay}
        isRequired
        value={draft.lastDay}
        onChange={(day) => setDraft({ ...draft, lastDay: day ?? '' })}
      />
      <PeoplePicker
        label={draft.definitions === 'all' ? delegationTexts.optionalDelegate : delegationTexts.delegate}
        hint={texts.hint(firstNameOf(person))}
        error={errorAt('to')}
        chosen={draft.to}
        onChange={(to) => setDraft({ ...draft, to })}
      />
      <Outcome change={save} what={delegationTexts.saveFailed} inputs={INPUTS} />
    </FormDialog>
  );
}
