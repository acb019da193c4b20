import { type FormEvent, type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { type MemberRef, useAction } from '../api';
import { Failure } from '../parts';
import { Blocks } from './blocks';
import { actInView, closeView, searchOptions, submitForm } from './calls';
import { type Directory, isMultiple, toInput } from './elements';
import type { View } from './schema';

type Props = { view: View; member: MemberRef; directory: Directory; nameOf: (userId: string) => string };

/** Renders the blocks of a view and sends their actions to the app. */
function ViewBlocks({ view, member: { user }, directory, nameOf }: Props) {
  const act = useAction(actInView);
  const search = useAction(searchOptions);
  const viewId = view.id;
  return (
    <>
      <Blocks
        key={view.type === 'home' ? view.hash : view.id}
        blocks={view.blocks}
        nameOf={nameOf}
        directory={directory}
        isBusy={act.isPending}
        act={(ref, value) => act.mutate({ ...ref, viewId, user, value })}
        view={{ shown: view, search: (ref, value) => search.mutate({ ...ref, viewId, user, value }) }}
      />
      <Failure errors={[act.error, act.data?.error, search.error, search.data?.error]} />
    </>
  );
}

/** The home tab, as the app published it for this person. */
export const Home = ({ view, ...props }: Omit<Props, 'view'> & { view: View | undefined }) =>
  view === undefined ? (
    <p className="quiet home">This app has not shown anything here yet.</p>
  ) : (
    <form className="home" onSubmit={(event) => event.preventDefault()}>
      <ViewBlocks view={view} {...props} />
    </form>
  );

/** Shows the topmost view of the modal stack. */
export function Modal({ view, member, ...props }: Props) {
  const submit = useAction(submitForm);
  const close = useAction(closeView);
  const form = useRef<HTMLFormElement>(null);
  const [missing, setMissing] = useState<Record<string, string>>({});
  const title = view.title?.text ?? '';
  const target = { viewId: view.id, user: member.user };

  function send(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const values = valuesIn(view, new FormData(event.currentTarget));
    const found = missingIn(view, values);
    setMissing(found);
    if (Object.keys(found).length === 0) submit.mutate({ ...target, values });
  }

  function closeWithKey(event: KeyboardEvent) {
    if (event.key === 'Escape') close.mutate(target);
  }

  // biome-ignore lint/correctness/useExhaustiveDependencies: an updated view starts at its top, and may have its first input.
  useEffect(() => {
    if (view.submit === undefined) form.current?.querySelector('.blocks')?.scrollTo(0, 0);
    if (form.current?.contains(document.activeElement) === true) return;
    (form.current?.querySelector<HTMLElement>('textarea, input, select') ?? form.current)?.focus();
  }, [view.hash]);

  return (
    <div className="modal-cover">
      <form
        ref={form}
        className="modal"
        role="dialog"
        aria-label={title}
        tabIndex={-1}
        onSubmit={send}
        onKeyDown={closeWithKey}
      >
        <header>
          <h2>{title}</h2>
          <button type="button" aria-label="Close all" onClick={() => close.mutate({ ...target, whole: true })}>
            ×
          </button>
        </header>
        <ViewBlocks view={{ ...view, errors: { ...missing, ...view.errors } }} member={member} {...props} />
        <Failure errors={[submit.error, submit.data?.error, close.error, close.data?.error]} />
        <footer className="buttons">
          <button type="button" className="slack-button plain" onClick={() => close.mutate(target)}>
            {view.close?.text ?? (view.previousViewId === null ? 'Cancel' : 'Back')}
          </button>
          {view.submit === undefined ? null : (
            <button type="submit" className="slack-button primary" disabled={submit.isPending}>
              {view.submit.text}
            </button>
          )}
        </footer>
      </form>
    </div>
  );
}

/** Slack checks required inputs itself, before the app gets the form. */
function missingIn({ blocks }: View, values: Record<string, unknown>): Record<string, string> {
  const required = blocks.filter(({ type, optional }) => type === 'input' && optional !== true);
  const empty = required.flatMap(({ block_id: id = '' }) => (isEmpty(values[id]) ? [id] : []));
  return Object.fromEntries(empty.map((id) => [id, 'Please complete this required field.']));
}

const isEmpty = (value: unknown): boolean =>
  Array.isArray(value) ? value.length === 0 : typeof value !== 'string' || value.trim() === '';

/** Returns each input's value by block ID. A null value clears the input. */
function valuesIn({ blocks }: View, data: FormData): Record<string, unknown> {
  const inputs = blocks.filter(({ type, block_id: id }) => type === 'input' && id !== undefined);
  return Object.fromEntries(
    inputs.map(({ block_id: id = '', element }) => {
      const values = data.getAll(id).map(String);
      const input = toInput(element);
      return [id, input !== undefined && isMultiple(input) ? values : values[0] || null];
    }),
  );
}
