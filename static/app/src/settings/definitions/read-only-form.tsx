import type { ReactElement } from 'react';
import { useFields } from '../../form/choice-fields';
import { type FormPart, items, member } from '../../form/part';
import { SourceContext, useSource } from '../../form/source';
import { usePeople } from '../../people/people';
import { SentenceCard, SentenceCards } from '../../sentence/cards';
import { definitionTexts } from '../../texts/definitions';
import { Loading } from '../../ui/feedback';
import { useSettled } from '../../ui/settled';
import { type Form, peopleIn } from './form';
import { onlyProductIn } from './offered';
import { StartSentence } from './start-sentence';
import { DefaultsLine, useStepDefaults } from './step-defaults';
import { StepSentence } from './step-sentence';
import { TermsSentence } from './terms-sentence';
import { useWorkspaces } from './workspaces';

/** A definition in the editor's sentences, without any controls. */
export function ReadOnlyForm({ form }: { form: Form }): ReactElement {
  const source = { ...useSource(), onlyIn: onlyProductIn(form.scope) };
  return (
    <SourceContext.Provider value={source}>
      <ReadOnlySentences form={form} />
    </SourceContext.Provider>
  );
}

function ReadOnlySentences({ form }: { form: Form }): ReactElement {
  const people = usePeople(peopleIn(form));
  const isReady = useSettled(
    true,
    [useFields(), people, useWorkspaces(form)].some(({ isLoading }) => isLoading),
  );
  const defaults = useStepDefaults(form);
  const part: FormPart<Form> = {
    path: '',
    value: form,
    faults: [],
    people,
    isReadOnly: true,
    onChange: () => undefined,
  };
  return (
    <>
      <p className="secondary">{form.description}</p>
      {isReady ? (
        <>
          <StartSentence part={part} />
          <SentenceCards>
            {items(member(part, 'steps')).map((step, index) => (
              <SentenceCard key={step.path} number={index + 1} name={step.value.name}>
                <StepSentence part={step} index={index} defaults={defaults} form={form} />
              </SentenceCard>
            ))}
          </SentenceCards>
          <DefaultsLine {...defaults} steps={part.value.steps} />
          <TermsSentence part={part} />
        </>
      ) : (
        <Loading what={definitionTexts.editor.what} />
      )}
    </>
  );
}
