import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { GalleryItem } from '../../../../../src/app/contract';
import { query, useAnswer, useChange } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { PeoplePicker } from '../../people/people-picker';
import type { ShownPerson } from '../../people/person';
import { polledEvery } from '../../polling/polled';
import { setupTexts } from '../../texts/get-started';
import { Answered, Outcome } from '../../ui/feedback';
import { refusalAt } from '../../ui/refusals';
import { withLocalZones } from '../definitions/deadline-form';
import { TextForm } from '../text-form';
import styles from './get-started.module.css';

const texts = setupTexts.definition;

/** Whether approvers are all that an example needs. Other examples require the full editor and aren't offered here. */
const needsOnlyPeople = ({ blanks, form }: GalleryItem): boolean =>
  blanks.every(({ field }) => field.endsWith('.asks.people')) && form.steps.every(({ vote }) => vote === undefined);

export function FirstDefinition(): ReactElement {
  const { goTo } = useNavigation();
  const gallery = useAnswer('definitions/gallery');
  const [example, setExample] = useState<GalleryItem>();
  if (example !== undefined) return <Approvers example={example} back={() => setExample(undefined)} />;
  return (
    <Answered query={gallery} what={texts.what}>
      {(all) => (
        <ul className={styles.examples}>
          {all.filter(needsOnlyPeople).map((each) => (
            <li key={each.key} className="card">
              <h3>{each.title}</h3>
              <p className="secondary">{each.about}</p>
              <Button
                aria-label={texts.pick(each.title)}
                onClick={() => setExample({ ...each, form: withLocalZones(each.form) })}
              >
                {texts.use}
              </Button>
            </li>
          ))}
          <li className="card">
            <h3>{texts.fromFile}</h3>
            <p className="secondary">{texts.fromFileText}</p>
            <Button onClick={() => goTo('changes/general')}>{texts.import}</Button>
          </li>
        </ul>
      )}
    </Answered>
  );
}

const focusInput = (place: HTMLElement | null): void => place?.querySelector('input')?.focus();

function Approvers({
  example: { title, blanks, form },
  back,
}: {
  example: GalleryItem;
  back: () => void;
}): ReactElement {
  const [chosen, setChosen] = useState<Record<string, readonly ShownPerson[]>>({});
  const save = useChange('definitions/save', { outdates: ['definitions/list'] });
  // Poll after saving: this step is complete only once the definition is listed, and the list takes a moment to update.
  const isSaved = save.data?.ok === true;
  useQuery({ ...query('definitions/list', {}), enabled: isSaved, ...polledEvery(1_000) });

  function send(): void {
    const steps = form.steps.map((step, index) => {
      const people = chosen[`steps[${index}].asks.people`]?.map(({ accountId }) => accountId);
      return people === undefined ? step : { ...step, asks: { type: 'user', people } };
    });
    save.mutate({ definition: { ...form, steps } });
  }

  function errorAt(field: string): string | undefined {
    const refusal = refusalAt(save.data, field);
    return refusal && !chosen[field]?.length ? texts.addPerson : refusal;
  }

  function choose(field: string, people: readonly ShownPerson[]): void {
    setChosen({ ...chosen, [field]: people });
    save.reset();
  }

  return (
    <TextForm label={title} submit={texts.create} isSending={save.isPending || isSaved} send={send} cancel={back}>
      <p>{texts.scope(title)}</p>
      <div className={styles.fields} ref={focusInput}>
        {blanks.map(({ field, choose: question }) => (
          <PeoplePicker
            key={field}
            label={question}
            error={errorAt(field)}
            chosen={chosen[field] ?? []}
            onChange={(people) => choose(field, people)}
          />
        ))}
      </div>
      <Outcome change={save} what={setupTexts.notSaved} inputs={blanks.map(({ field }) => field)} />
    </TextForm>
  );
}
