import { useState } from 'react';
import { isSame, type PartFaults, remainingFaults } from '../../form/part';
import type { Opening } from '../../sentence/setting';
import { type BlankView, type PlacedBlank, placeBlanks, withCopies } from './blanks';
import { type EditorDraft, openDraft, withForm } from './draft';
import type { Form } from './form';
import { readJson, writeJson } from './read-json';

type State = {
  draft: EditorDraft;
  faults: PartFaults;
  /** The text in the JSON view. `broken` holds the faults if it can't be parsed. */
  text?: { json: string; broken?: PartFaults };
};

export type EditorState = Opening & {
  draft: EditorDraft;
  form: Form;
  blanks: readonly PlacedBlank[];
  faults: PartFaults;
  json: string;
  /** True if the JSON text can't be parsed. */
  isBroken: boolean;
  isUnsaved: boolean;
  setFaults(faults: PartFaults): void;
  dropProblem(problem: string): void;
  setDraft(draft: EditorDraft): void;
  setForm(form: Form): void;
  setJson(json: string): void;
  discardText(): void;
};

/** Holds the draft that the form and the JSON view share. It is unsaved while it differs from `base`. */
export function useEditor(base: Form, isNew: boolean, blanksOfBase: readonly BlankView[] = []): EditorState {
  const [state, setState] = useState<State>({ draft: openDraft(base), faults: [] });
  const [target, setTarget] = useState(isNew ? { path: 'name' } : undefined);
  const { draft, faults, text } = state;
  const blanks = placeBlanks(blanksOfBase, draft.keys);

  function setDraft(next: EditorDraft, json?: string): void {
    setState({
      draft: next,
      faults: remainingFaults(faults, draft.form, next.form),
      text: json === undefined ? undefined : { json },
    });
  }

  return {
    target,
    open: (path) => setTarget(path === undefined ? undefined : { path }),
    draft,
    form: draft.form,
    blanks,
    faults: text?.broken ?? faults,
    isBroken: text?.broken !== undefined,
    isUnsaved: text?.broken !== undefined || !isSame(base, draft.form),
    json: text?.json ?? writeJson(draft.form),
    setFaults: (found: PartFaults) => setState((present) => ({ ...present, faults: found })),
    dropProblem: (fixed: string) =>
      setState((present) => ({ ...present, faults: present.faults.filter(({ problem }) => problem !== fixed) })),
    setDraft: (next: EditorDraft) => setDraft(next),
    setForm: (form: Form) => setDraft(withForm(draft, withCopies(draft.form, form, blanks))),
    setJson(json: string) {
      const result = readJson(json);
      if (result.ok) setDraft(withForm(draft, result.value), json);
      else setState({ ...state, text: { json, broken: result.faults } });
    },
    discardText: () => setState({ draft, faults }),
  };
}
