import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { useState } from 'react';
import type { GalleryItem } from '../../../../../src/app/contract';
import { announce, useChange } from '../../api';
import { focusPath } from '../../form/fields';
import { type Faults, isBlank, isSame, remainingFaults } from '../../form/part';
import { LeaveDialog } from '../../frame/leave-dialog';
import { useUnsaved } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import { Outcome } from '../../ui/feedback';
import layout from '../../ui/layout.module.css';
import { TabList } from '../../ui/tab-list';
import { TextAreaField } from '../../ui/text-area-field';
import { DefinitionForm } from './definition-form';
import styles from './definitions.module.css';
import { type Draft, openDraft, withForm } from './draft';
import { DryRunPanel } from './dry-run';
import { type Form, peopleIn } from './form';
import { labelOf } from './labels';
import { readJson } from './read-json';

/** A saved definition, in the version that was opened. */
type Saved = { id: string; version: number };

type Props = {
  /** Missing for a new definition. */
  saved?: Saved;
  initial: Form;
  blanks?: GalleryItem['blanks'];
  close: () => void;
};

const VIEWS = [
  { id: 'form', label: 'Form' },
  { id: 'json', label: 'As JSON' },
  { id: 'dry-run', label: 'Dry run' },
];

export function Editor({ saved, initial, blanks = [], close }: Props) {
  const editor = useEditor(initial);
  useUnsaved(editor.isUnsaved);
  const [view, setView] = useState('form');
  const [isLeaving, setLeaving] = useState(false);
  const { form, faults, isBroken } = editor;
  const shown = isBroken ? 'json' : view;
  const open = blanks.filter(({ field }) => isBlank(form, field) && !faults.some((fault) => fault.field === field));

  function goTo(field: string) {
    if (isBroken) return void focusPath(JSON_FIELD);
    setView('form');
    // The form may not be on the page yet.
    setTimeout(() => focusPath(field));
  }

  return (
    <div className={styles.editor}>
      <header className={layout.header}>
        <h2>{saved === undefined ? 'New definition' : `Edit “${initial.name}”`}</h2>
        <Button appearance="subtle" onClick={() => (editor.isUnsaved ? setLeaving(true) : close())}>
          Back to all definitions
        </Button>
      </header>
      <TabList label="Views of the definition" tabs={VIEWS} open={shown} onOpen={setView} />
      <PlaceList
        title="Mend these places"
        appearance="error"
        places={faults.map(({ field, problem }) => ({ field, text: problem }))}
        showsPaths={shown === 'json'}
        goTo={goTo}
      />
      <PlaceList
        title="Left to fill in"
        appearance="information"
        places={open.map(({ field, choose }) => ({ field, text: choose }))}
        showsPaths={shown === 'json'}
        goTo={goTo}
      />
      <div id={`panel-${shown}`} role="tabpanel" aria-labelledby={`tab-${shown}`}>
        <View shown={shown} editor={editor} />
      </div>
      <Actions saved={saved} editor={editor} close={close} goTo={goTo} />
      {isLeaving ? <LeaveDialog stay={() => setLeaving(false)} leave={close} /> : null}
    </div>
  );
}

type State = {
  draft: Draft;
  faults: Faults;
  /** The text in the JSON view, with its faults when it cannot be read. */
  text?: { json: string; broken?: Faults };
};

type EditorState = ReturnType<typeof useEditor>;

/** One draft that the form and the JSON view share. */
function useEditor(initial: Form) {
  const [state, setState] = useState<State>({ draft: openDraft(initial), faults: [] });
  const { draft, faults, text } = state;

  const setDraft = (next: Draft, json?: string) =>
    setState({
      draft: next,
      faults: remainingFaults(faults, draft.form, next.form),
      text: json === undefined ? undefined : { json },
    });

  return {
    draft,
    form: draft.form,
    faults: text?.broken ?? faults,
    isBroken: text?.broken !== undefined,
    isUnsaved: text?.broken !== undefined || !isSame(initial, draft.form),
    json: text?.json ?? JSON.stringify(draft.form, null, 2),
    setFaults: (found: Faults) => setState((present) => ({ ...present, faults: found })),
    setDraft: (next: Draft) => setDraft(next),
    setForm: (form: Form) => setDraft(withForm(draft, form)),
    setJson(json: string) {
      const result = readJson(json);
      if (result.ok) setDraft(withForm(draft, result.value), json);
      else setState({ ...state, text: { json, broken: result.faults } });
    },
    discardText: () => setState({ draft, faults }),
  };
}

function View({ shown, editor }: { shown: string; editor: EditorState }) {
  const { draft, form, faults, setForm, setDraft } = editor;
  const people = usePeople(peopleIn(form));
  if (shown === 'json') return <JsonView editor={editor} />;
  if (shown === 'dry-run') return <DryRunPanel form={form} setFaults={editor.setFaults} />;
  return (
    <DefinitionForm
      draft={draft}
      part={{ path: '', value: form, faults, people, onChange: setForm }}
      setDraft={setDraft}
    />
  );
}

const JSON_FIELD = 'definition-as-json';

/** Text that cannot be read leaves the form as it was. */
const JsonView = ({ editor: { json, isBroken, setJson, discardText } }: { editor: EditorState }) => (
  <>
    <TextAreaField
      id={JSON_FIELD}
      label="Definition as JSON"
      hint="The same definition as in the form: what you change here changes there."
      error={isBroken ? 'Mend what is listed above, or go back to the last text that could be read.' : undefined}
      isMonospaced
      minimumRows={20}
      maxHeight="60vh"
      spellCheck={false}
      value={json}
      onChange={setJson}
    />
    {isBroken ? (
      <div className="actions">
        <Button onClick={discardText}>Back to the last text that could be read</Button>
      </div>
    ) : null}
  </>
);

type PlaceListProps = {
  title: string;
  appearance: 'error' | 'information';
  places: readonly { field: string; text: string }[];
  /** Shows paths, as in the JSON view, instead of labels. */
  showsPaths: boolean;
  goTo: (field: string) => void;
};

/** Fields that need attention, each with a button that focuses it. */
const PlaceList = ({ title, appearance, places, showsPaths, goTo }: PlaceListProps) =>
  places.length === 0 ? null : (
    <div role={appearance === 'error' ? 'alert' : 'status'}>
      <SectionMessage appearance={appearance} title={title}>
        <ul className={styles.places}>
          {places.map(({ field, text }) => (
            <li key={`${field} ${text}`}>
              {field === '' ? null : (
                <button type="button" onClick={() => goTo(field)}>
                  {showsPaths ? <code>{field}</code> : labelOf(field)}
                </button>
              )}{' '}
              {text}
            </li>
          ))}
        </ul>
      </SectionMessage>
    </div>
  );

type ActionsProps = { saved?: Saved; editor: EditorState; close: () => void; goTo: (field: string) => void };

function Actions({ saved, editor, close, goTo }: ActionsProps) {
  const save = useChange('definitions/save', {
    done: ({ form }) => `“${form.name}” is saved`,
    outdates: ['definitions/list'],
  });
  const check = useChange('definitions/check', { isRead: true });
  const { form, faults, isBroken, isUnsaved } = editor;
  const refusal = save.data?.ok === false ? save.data : undefined;
  const isConflict = refusal?.field === 'version';

  /** Without a version, this replaces what someone else has saved. */
  function send(target: Partial<Saved> = {}) {
    if (isBroken) return void focusPath(JSON_FIELD);
    save.mutate(
      { ...target, definition: form, confirmsChannels: false },
      { onSuccess: (answer) => (answer.ok ? close() : show(answer.faults)) },
    );
  }

  const runCheck = () =>
    check.mutate(
      { definition: form },
      {
        onSuccess: (answer) => {
          if (!answer.ok) return;
          show(answer.value.faults);
          if (answer.value.faults.length === 0) announce('Nothing is wrong with this definition');
        },
      },
    );

  /** Focuses the first fault, because the form is longer than the window. */
  function show(found: Faults = []) {
    editor.setFaults(found);
    if (found[0] !== undefined) goTo(found[0].field);
  }

  return (
    <footer>
      {isConflict ? (
        <SectionMessage appearance="warning" title="Someone else has saved this definition since you opened it">
          <p>Open it in another tab to see what they changed. Yours is not saved yet.</p>
          <Button onClick={() => send({ id: saved?.id })}>Replace theirs with mine</Button>
        </SectionMessage>
      ) : null}
      {isConflict || refusal?.faults !== undefined ? null : (
        <Outcome change={save} what="The definition was not saved" />
      )}
      <Outcome change={check} what="The definition could not be checked" />
      <div className="actions">
        <Button appearance="primary" isLoading={save.isPending} onClick={() => send(saved)}>
          Save
        </Button>
        <Button isDisabled={isBroken} isLoading={check.isPending} onClick={runCheck}>
          Check
        </Button>
        <span className="subtle" role="status">
          {statusOf(faults.length, isUnsaved)}
        </span>
      </div>
    </footer>
  );
}

function statusOf(faults: number, isUnsaved: boolean): string {
  if (faults > 0) return `Not saved: ${faults === 1 ? 'one place' : `${faults} places`} to mend`;
  return isUnsaved ? 'Not saved yet' : '';
}
