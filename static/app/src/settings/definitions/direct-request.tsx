import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { DirectView } from '../../../../../src/app/contract';
import { MAX_DETAILS } from '../../../../../src/base/shared/fields';
import { useAnswer, useChange, whenAccepted } from '../../api';
import { changedMembers } from '../../form/changed';
import { fieldOptions, useFields } from '../../form/choice-fields';
import { TextsField } from '../../form/fields';
import { type FormPart, member, remainingFaults } from '../../form/part';
import { usePeople } from '../../people/people';
import { directTexts as texts } from '../../texts/direct-request';
import { Facts } from '../../ui/facts';
import { Answered, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { Status } from '../../ui/status';
import { isDetail, namesOf } from './details';
import styles from './direct-request.module.css';
import { isOptionalPart } from './watching';

type Fields = Omit<DirectView, 'isOn'>;

/** The built-in definition, which a Jira admin can turn on and off but can't edit like the others. */
export const DirectRequest = (): ReactElement => (
  <Answered query={useAnswer('direct/get')} what={texts.what}>
    {(settings) => <Summary {...settings} />}
  </Answered>
);

function Summary({ isOn, ...fields }: DirectView): ReactElement {
  const [isEditing, setEditing] = useState(false);
  const toggle = useChange('direct/save', { done: (saved) => texts.toggled(saved.isOn), updates: 'direct/get' });
  const state = isOn ? 'on' : 'off';
  return (
    <section className={`card ${styles.direct}`} aria-label={texts.name}>
      <div>
        <div className={styles.title}>
          <h2>{texts.name}</h2>
          <Status tone={isOn ? 'good' : 'quiet'} label={texts.state[state]} />
        </div>
        <p>{texts.about[state]}</p>
        <p className="subtle">{texts.limits}</p>
        {fields.details.length + fields.watched.length === 0 ? null : <FieldNames {...fields} />}
        <Outcome change={toggle} what={texts.notSaved} />
      </div>
      <div className={styles.buttons}>
        <Button appearance="subtle" onClick={() => setEditing(true)}>
          {texts.edit}
        </Button>
        <Button
          aria-label={texts.toggleLabel[state]}
          isLoading={toggle.isPending}
          onClick={({ detail: clicks }) => clicks < 2 && toggle.mutate({ isOn: !isOn })}
        >
          {texts.toggle[state]}
        </Button>
      </div>
      {isEditing ? <EditFields saved={fields} close={() => setEditing(false)} /> : null}
    </section>
  );
}

function FieldNames({ details, watched }: Fields): ReactElement {
  const { list } = useFields();
  const [shown, watching] = [details, watched].map((ids) => namesOf(ids, list).join(', '));
  return <Facts items={[shown && texts.shows(shown), watching && texts.watches(watching)]} />;
}

function EditFields({ saved, close }: { saved: Fields; close: () => void }): ReactElement {
  const [value, onChange] = useState(saved);
  const [opened] = useState(saved);
  const { list, failure } = useFields();
  const save = useChange('direct/save', { done: texts.saved, updates: 'direct/get' });
  const faults = remainingFaults(
    (save.data?.ok === false && save.data.faults) || [],
    { ...opened, ...save.variables },
    value,
  );
  const part: FormPart<Fields> = { path: '', value, onChange, faults, people: usePeople([]) };
  const send = (): void => save.mutate(changedMembers(opened, value), whenAccepted(close));
  return (
    <FormDialog
      title={texts.title}
      confirm={texts.save}
      width="medium"
      isSending={save.isPending}
      send={send}
      close={close}
    >
      <p>{texts.onlyNew}</p>
      <TextsField
        part={member(part, 'details')}
        label={texts.details}
        hint={failure ?? texts.detailsHint(MAX_DETAILS)}
        placeholder={texts.placeholder}
        options={fieldOptions(list, 'show', value.details).filter((each) => isDetail(each.value))}
      />
      <TextsField
        part={member(part, 'watched')}
        label={texts.watched}
        hint={texts.watchedHint}
        placeholder={texts.placeholder}
        options={fieldOptions(list, 'watch', value.watched).filter((each) => isOptionalPart(each.value))}
      />
      <Outcome change={save} what={texts.notSaved} inputs={['details', 'watched']} />
    </FormDialog>
  );
}
