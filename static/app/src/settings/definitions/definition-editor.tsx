import Button, { IconButton } from '@atlaskit/button/new';
import EditIcon from '@atlaskit/icon/core/edit';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, type ReactNode, useEffect, useRef, useState } from 'react';
import type { DefinitionView, GalleryItem, MissingReference } from '../../../../../src/app/contract';
import { announce, useChange, whenAccepted } from '../../api';
import type { Back } from '../../editor/back-link';
import { useBase } from '../../editor/base';
import { EditorFrame } from '../../editor/editor-frame';
import { focusPath } from '../../form/fields';
import type { PartFaults } from '../../form/part';
import { useSource } from '../../form/source';
import { scrollToTop } from '../../frame/visible-part';
import { firstFaultPath } from '../../sentence/first-fault';
import { wordsId } from '../../sentence/sentence';
import { definitionTexts } from '../../texts/definitions';
import { problemText } from '../../texts/faults';
import { Outcome } from '../../ui/feedback';
import { Menu } from '../../ui/menu';
import { TextAreaField } from '../../ui/text-area-field';
import { unlessUnfinished } from '../../ui/unfinished';
import { BlankList } from './blank-list';
import { DefinitionForm } from './definition-form';
import styles from './definitions.module.css';
import { type EditorState, useEditor } from './editor-state';
import { FieldWarnings, namesFieldValues, useWarnings, warningsIn } from './field-warnings';
import type { Form } from './form';
import { missingText } from './import-file';
import { labelOf } from './labels';
import { TestRun } from './test-run';

type Props = {
  /** The definition and the version that the editor opened. Undefined for a new definition. */
  saved?: { id: string; version: number; reopen: () => void };
  initial: Form;
  blanks?: GalleryItem['blanks'];
  isImport?: boolean;
  /** What an imported file names that this site lacks. The form has only blanks for it. */
  missing?: readonly MissingReference[];
  back: Back;
  onSaved: (id: string) => void;
};

const texts = definitionTexts.editor;
const JSON_FIELD = 'definition-as-json';
const FAULT_LIST = 'definition-faults';
const READING_ORDER = [
  ...['name', 'description', 'scope', 'startWhen', 'steps', 'terms'],
  ...[
    'together',
    'fact',
    'rows',
    'values',
    'asks',
    'otherwise',
    'quorum',
    'when',
    'deadline',
    'exclude',
    'instead',
    'vote',
  ],
  ...['details', 'changes', 'approveWhen', 'onApproved', 'onRejected', 'tell', 'undoMinutes', 'validity', 'calendar'],
];

const hasSentence = (path: string): boolean => /^(name|description|scope|startWhen|steps\[|terms)/.test(path);

export function DefinitionEditor(props: Props): ReactElement {
  const { saved, initial, blanks = [], isImport, missing = [], back, onSaved } = props;
  const [base, rebase] = useBase(initial, ({ id }: DefinitionView) => onSaved(id));
  const stored = base.stored ?? saved;
  const editor = useEditor(base.draft, stored === undefined, blanks);
  const { api } = useSource();
  const save = useChange(`${api}/save`, {
    done: ({ form: { name } }) => texts.saved(name),
    outdates: [`${api}/list`, `${api}/activity`],
  });
  // It outlasts edits, so that a save after a lost answer finds the definition that was created.
  const [requestId] = useState(() => crypto.randomUUID());
  const check = useChange(`${api}/check`, { isRead: true });
  const rename = useRef<HTMLButtonElement>(null);
  const isSaved = saved !== undefined;
  // A new definition opens with the form for its name.
  useEffect(() => (isSaved ? rename.current?.focus() : undefined), [isSaved]);
  const [isJson, setJson] = useState(false);
  const [isTesting, setTesting] = useState(false);
  const { form, faults, isBroken } = editor;
  const warnings = useWarnings(
    form,
    { saved: stored && base.draft, imported: isImport ? initial : undefined },
    check.data,
  );

  /** Focuses a field. If the JSON can't be parsed, focuses the JSON instead, because it has to be fixed first. */
  function goTo(field: string): void {
    const target = isBroken ? JSON_FIELD : field;
    setJson(target === JSON_FIELD);
    editor.open(hasSentence(target) ? target : undefined);
    // Defer the focus, because its place may not be rendered yet.
    if (!hasSentence(target)) setTimeout(() => focusPath(target) || focusPath(FAULT_LIST));
  }

  function send(version = stored?.version): void {
    if (isBroken) goTo(JSON_FIELD);
    else if (namesFieldValues(form)) saveUnlessWarned(version);
    else saveNow(version);
  }

  /** Stops once for each warning about a value, because a mistyped one changes who is asked. */
  function saveUnlessWarned(version: number | undefined): void {
    const isNew = ({ text }: { text: string }): boolean => !warnings.some((shown) => shown.text === text);
    check.mutate(
      { id: stored?.id, definition: form, isImport },
      {
        onSuccess(answer) {
          if (warningsIn(answer).some((warning) => warning.isAboutValue && isNew(warning))) scrollToTop();
          else saveNow(version);
        },
        onError: () => saveNow(version),
      },
    );
  }

  const saveNow = (version: number | undefined): void =>
    save.mutate(
      { id: stored?.id, version, requestId, definition: form, confirmsChannels: false, isImport },
      { onSuccess: (answer) => (answer.ok ? rebase(form, answer.value) : showFaults(answer.faults)) },
    );

  const runCheck = (): void =>
    check.mutate(
      { id: stored?.id, definition: form, isImport },
      whenAccepted(({ faults: found, warnings: warned }) => {
        showFaults(found);
        if (found.length === 0 && warned === undefined) announce(texts.noFaults);
      }),
    );

  function showFaults(found: PartFaults = []): void {
    editor.setFaults(found);
    const first = firstFaultPath(found, READING_ORDER);
    if (first !== undefined) goTo(first);
  }

  const title = form.name.trim() || (stored ? base.draft.name : texts.newTitle);
  const isRenaming = editor.target?.path === 'name';
  const more = [
    !isBroken && { label: texts.check, choose: runCheck },
    { label: texts.editJson, choose: unlessUnfinished(() => goTo(JSON_FIELD)) },
  ];
  return (
    <EditorFrame
      title={title}
      back={back}
      beside={
        <IconButton
          ref={rename}
          id={wordsId('name')}
          aria-expanded={isRenaming}
          icon={EditIcon}
          appearance="subtle"
          label={texts.rename}
          onClick={unlessUnfinished(() => (isRenaming ? editor.open(undefined) : goTo('name')))}
        />
      }
      tools={
        <Button isSelected={isTesting} aria-expanded={isTesting} onClick={() => setTesting(!isTesting)}>
          {texts.test}
        </Button>
      }
      menu={<Menu name={title} items={more} />}
      isUnsaved={editor.isUnsaved}
      save={{
        change: { ...save, isPending: save.isPending || check.isPending },
        send,
        failed: texts.notSaved,
        showsFaults: true,
      }}
      afterSave={base.close}
      discard={() => (saved?.reopen ?? base.close)?.()}
    >
      <Outcome change={check} retry={runCheck} what={texts.notChecked} />
      <FaultList faults={faults} showsPaths={isJson} goTo={goTo} />
      <FieldWarnings warnings={[...missing.map((each) => ({ id: each.kind, text: missingText(each) })), ...warnings]} />
      <BlankList example={initial} editor={editor} goTo={goTo} />
      <div className={styles.panes}>
        {isTesting ? <TestRun editor={editor} /> : null}
        <div className={styles.form}>
          {isJson ? <JsonView editor={editor} back={() => goTo('name')} /> : <DefinitionForm editor={editor} />}
        </div>
      </div>
    </EditorFrame>
  );
}

/** JSON that can't be parsed leaves the form unchanged. */
const JsonView = ({
  editor: { json, isBroken, setJson, discardText },
  back,
}: {
  editor: EditorState;
  back: () => void;
}): ReactElement => (
  <>
    <TextAreaField
      id={JSON_FIELD}
      label={texts.json}
      error={isBroken ? texts.brokenJson : undefined}
      isMonospaced
      minimumRows={20}
      maxHeight="32rem"
      spellCheck={false}
      value={json}
      onChange={setJson}
    />
    <div className="actions">
      <Button onClick={isBroken ? discardText : back}>{isBroken ? texts.discardJson : texts.backToForm}</Button>
    </div>
  </>
);

type FaultListProps = { faults: PartFaults; showsPaths: boolean; goTo: (field: string) => void };

/** Counts the faults, and lists those that no sentence on the page names. */
const FaultList = ({ faults, showsPaths, goTo }: FaultListProps): ReactNode =>
  faults.length === 0 ? null : (
    <div id={FAULT_LIST} className={styles.faults} tabIndex={-1} role="alert">
      <SectionMessage appearance="error" title={texts.faults(faults.length)}>
        <ul className={styles.places}>
          {faults
            .filter(({ field }) => showsPaths || !hasSentence(field))
            .map(({ field, problem }) => (
              <li key={`${field} ${problem}`}>
                {field === '' ? null : (
                  <button type="button" onClick={() => goTo(field)}>
                    {showsPaths ? field : labelOf(field)}
                  </button>
                )}{' '}
                {problemText(problem)}
              </li>
            ))}
        </ul>
      </SectionMessage>
    </div>
  );
