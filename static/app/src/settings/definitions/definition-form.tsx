import type { ReactElement } from 'react';
import { namedPeople } from '../../../../../src/base/shared/steps/named-people';
import { useFields } from '../../form/choice-fields';
import { FACTS } from '../../form/condition';
import { VocabularyContext } from '../../form/condition-field';
import { bind } from '../../form/fields';
import { type FormPart, member, type PartFaults } from '../../form/part';
import { SourceContext, useIsForPages, useSource } from '../../form/source';
import { type PeopleNames, usePeople } from '../../people/people';
import { Sentence } from '../../sentence/sentence';
import { OpeningContext, type SentenceSetting } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { spaceDefinitionTexts } from '../../texts/space-definitions';
import { Loading } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { useSettled } from '../../ui/settled';
import { TextAreaField } from '../../ui/text-area-field';
import { TextField } from '../../ui/text-field';
import type { EditorState } from './editor-state';
import { type Form, peopleIn } from './form';
import { offeredAmong, onlyProductIn } from './offered';
import { StartSentence } from './start-sentence';
import { StepList } from './step-list';
import { TermsSentence } from './terms-sentence';
import { useWorkspaces } from './workspaces';

const texts = definitionTexts.editor;
const TEXT_FIELD_STYLE = { minHeight: 40, paddingTop: 9 };

export function DefinitionForm({ editor }: { editor: EditorState }): ReactElement {
  const { scope } = editor.form;
  const projects = scope.type === 'chosen' ? scope.projects : undefined;
  const source = { ...useSource(), onlyIn: onlyProductIn(scope), projects };
  return (
    <SourceContext.Provider value={source}>
      <VocabularyContext.Provider value={{ facts: offeredAmong(FACTS, source), values: {} }}>
        <OpeningContext.Provider value={editor}>
          <Sentences editor={editor} />
        </OpeningContext.Provider>
      </VocabularyContext.Provider>
    </SourceContext.Provider>
  );
}

function Sentences({ editor }: { editor: EditorState }): ReactElement {
  const { form, setForm, dropProblem } = editor;
  const people = usePeople(peopleIn(form));
  const isForPages = useIsForPages();
  const { deactivated = [] } = useSource();
  const isLoading = [useFields(), people, useWorkspaces(form)].some((read) => read.isLoading);
  // An open form, such as for a new definition's name, doesn't wait.
  const isReady = useSettled(true, isLoading && editor.target === undefined);
  if (!isReady) return <Loading what={texts.what} />;

  const faults = [...editor.faults, ...deactivatedFaults(form, deactivated, people)];
  const part: FormPart<Form> = { path: '', value: form, faults, people, dropProblem, onChange: setForm };
  return (
    <>
      <Sentence faults={faults} parts={[]} others={[nameSetting(part)]} />
      <StartSentence part={part} />
      <StepList editor={editor} part={part} />
      <TermsSentence part={part} />
      {isForPages ? null : (
        <Fold title={texts.blocking.title}>
          <p>{texts.blocking.text}</p>
        </Fold>
      )}
    </>
  );
}

/** These only mark their places. The app decides whether the definition can be saved. */
const deactivatedFaults = (form: Form, deactivated: readonly string[], { nameOf }: PeopleNames): PartFaults =>
  namedPeople(form)
    .filter(({ accountId }) => deactivated.includes(accountId))
    .map(({ field, accountId }) => ({ field, problem: spaceDefinitionTexts.deactivated([nameOf(accountId)]) }));

const nameSetting = (part: FormPart<Form>): SentenceSetting => ({
  path: 'name',
  alsoOwns: ['description'],
  label: texts.name,
  words: part.value.name,
  form: (
    <>
      <TextField {...bind(member(part, 'name'))} label={texts.name} placeholder={texts.nameExample} maxLength={100} />
      <TextAreaField
        {...bind(member(part, 'description'))}
        label={texts.description}
        placeholder={texts.descriptionHint}
        minimumRows={1}
        style={TEXT_FIELD_STYLE}
        maxLength={1000}
      />
    </>
  ),
});
