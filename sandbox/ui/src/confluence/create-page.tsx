import { type FormEvent, type ReactElement, useState } from 'react';
import { z } from 'zod';
import { cleanText, cleanTitle, type PageDraft, problemWith } from '../../../confluence/draft';
import { call, type ShownWorld, useAction, usePages } from '../api';
import { Failure } from '../parts';
import { hrefOfPage } from '../places';

type Props = { spaces: ShownWorld['spaces']; viewerId: string };

export function CreatePage({ spaces, viewerId }: Props): ReactElement {
  const [spaceId, setSpaceId] = useState(spaces[0]?.id ?? '');
  const [title, setTitle] = useState('');
  const [text, setText] = useState('');
  const check = useDraftCheck(spaceId);
  const create = useAction(async (draft: PageDraft) => {
    check(draft);
    return await call('/sandbox/confluence/create', z.object({ id: z.string() }), { ...draft, spaceId, by: viewerId });
  });

  function publish(event: FormEvent): void {
    event.preventDefault();
    const draft = { title: cleanTitle(title), text: cleanText(text) };
    create.mutate(draft, { onSuccess: ({ id }) => location.assign(hrefOfPage(id)) });
  }

  return (
    <div className="page-content">
      <h2>Create page</h2>
      <form className="edit-page" aria-label="Create page" onSubmit={publish}>
        <label>
          Space
          <select value={spaceId} onChange={(event) => setSpaceId(event.target.value)}>
            {spaces.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <label>
          Title
          <input value={title} onChange={(event) => setTitle(event.target.value)} />
        </label>
        <label>
          Text
          <textarea rows={8} value={text} onChange={(event) => setText(event.target.value)} />
        </label>
        <footer>
          <Failure errors={[create.error]} />
          <button type="submit" disabled={create.isPending}>
            Publish
          </button>
        </footer>
      </form>
    </div>
  );
}

/** The check throws what the visitor has to change. A page that exists can always keep its `ownTitle`. */
export function useDraftCheck(spaceId: string, ownTitle = ''): (draft: PageDraft) => void {
  const takenTitles = (usePages().data ?? [])
    .filter((page) => page.spaceId === spaceId && page.status === 'current' && page.title !== ownTitle)
    .map(({ title }) => title);
  return (draft) => {
    const problem = problemWith(draft, takenTitles);
    if (problem !== undefined) throw new Error(problem);
  };
}
