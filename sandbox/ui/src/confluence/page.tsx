import { type FormEvent, useId, useState } from 'react';
import { z } from 'zod';
import { cleanText, cleanTitle } from '../../../confluence/draft';
import { MACRO_LINE, MACRO_STORAGE, textToStorage } from '../../../confluence/macro';
import { type ConfluencePage, call, type ShownWorld, useAction, useByline } from '../api';
import { Attachments } from '../attachments';
import { TestControls } from '../controls';
import { Document, DocumentEditor } from '../document/document';
import { part } from '../document/tree';
import { Frame } from '../jira/frame';
import { Comments, Failure, Properties, toDay } from '../parts';
import { hrefOfPage, pageVersionsOf, usePlace } from '../places';
import { useDraftCheck } from './create-page';
import { type ExportType, Macro, PARSERS, PageExport, PageHistory, treeOf } from './page-text';
import { addLabel, removeLabel, savePage, trashPage } from './requests';
import { Restrictions } from './restrictions';

type Props = {
  page: ConfluencePage;
  surfaces: ShownWorld['surfaces'];
  viewerId: string;
  nameOf: (accountId: string | undefined) => string;
};

export function PageView({ page, surfaces, viewerId, nameOf }: Props) {
  const [isEditing, setEditing] = useState(false);
  const trash = useAction(trashPage);
  const versions = pageVersionsOf(usePlace());
  function closeEditor(): void {
    setEditing(false);
    scrollTo(0, 0);
  }
  if (versions.length > 0)
    return (
      <div className="page-content">
        <PageHistory page={page} viewerId={viewerId} versions={versions} />
      </div>
    );
  return (
    <div className="page-content">
      {isEditing ? (
        <EditPage page={page} viewerId={viewerId} onClose={closeEditor} />
      ) : (
        <>
          <header>
            <h2>{page.title}</h2>
            {page.kind === 'blogpost' ? null : (
              <>
                <button type="button" onClick={() => setEditing(true)}>
                  Edit
                </button>
                <TestControls>
                  <button
                    type="button"
                    disabled={trash.isPending}
                    onClick={() => trash.mutate({ viewerId, pageId: page.id })}
                  >
                    Move to trash
                  </button>
                </TestControls>
              </>
            )}
          </header>
          <div className="byline">
            <span className="quiet">
              {KINDS[page.kind]} by {nameOf(page.author)} · version {page.version} by {nameOf(page.history[0]?.by)}
            </span>
            <Byline page={page} surfaces={surfaces} viewerId={viewerId} />
          </div>
          <Failure errors={[trash.error]} />
          <Document tree={treeOf(page.body)} macro={<Macro page={page} viewerId={viewerId} />} />
        </>
      )}
      <Attachments product="confluence" names={page.attachments} owner={{ id: page.id, by: viewerId }} />
      <Labels page={page} viewerId={viewerId} />
      <Comments comments={page.comments} nameOf={nameOf}>
        {({ text }) => <Document tree={[part('p', [{ text }])]} />}
      </Comments>
      <TestControls>
        <Restrictions page={page} />
        <PageTools page={page} viewerId={viewerId} />
        <details>
          <summary>Versions ({page.history.length})</summary>
          <ul>
            {page.history.map(({ number, by, at, minorEdit, message }) => (
              <li key={number}>
                <a href={`${hrefOfPage(page.id)}/${number}`}>{number}</a>: {nameOf(by)}, {toDay(at)}
                {minorEdit ? ' (minor edit)' : ''} {message}
              </li>
            ))}
          </ul>
        </details>
        <Properties title="Content properties" properties={page.properties} />
      </TestControls>
    </div>
  );
}

const KINDS = { page: 'Page', live: 'Live doc', blogpost: 'Blog post' } as const;

function PageTools({ page, viewerId }: EditProps) {
  const [exportType, setExportType] = useState<ExportType>();
  const copy = useAction(() =>
    call('/sandbox/confluence/copy', z.object({ id: z.string() }), { id: page.id, by: viewerId }),
  );
  return (
    <details onToggle={() => setExportType(undefined)}>
      <summary>Export or copy</summary>
      <p className="labels">
        <button type="button" onClick={() => setExportType('pdf')}>
          Export to PDF
        </button>
        <button type="button" onClick={() => setExportType('word')}>
          Export to Word
        </button>
        <button
          type="button"
          onClick={() => copy.mutate(undefined, { onSuccess: ({ id }) => location.assign(hrefOfPage(id)) })}
        >
          Copy page
        </button>
      </p>
      <Failure errors={[copy.error]} />
      {exportType && (
        <PageExport key={`${exportType} ${page.version}`} page={page} viewerId={viewerId} exportType={exportType} />
      )}
    </details>
  );
}

/** Confluence shows the byline under the title and opens its frame in a popup. */
function Byline({ page, surfaces, viewerId }: Omit<Props, 'nameOf'>) {
  const [isOpen, setOpen] = useState(false);
  const popupId = useId();
  const { title = 'Approvals', tooltip } = useByline(page.id, viewerId).data ?? {};
  const surface = surfaces.find(({ type }) => type === 'confluence:contentBylineItem');
  if (surface === undefined) return null;
  return (
    <>
      <button
        type="button"
        aria-expanded={isOpen}
        aria-controls={popupId}
        title={tooltip}
        onClick={() => setOpen(!isOpen)}
      >
        <img src="./icon.svg" alt="" /> {title}
      </button>
      <div id={popupId} className="popup" hidden={!isOpen}>
        {isOpen ? (
          <Frame title="Approvals" surface={surface.key} query={{ accountId: viewerId, contentId: page.id }} />
        ) : null}
      </div>
    </>
  );
}

type EditProps = Pick<Props, 'page' | 'viewerId'>;

function EditPage({ page, viewerId, onClose }: EditProps & { onClose: () => void }) {
  // Keep the version that editing started from, because someone else may publish a newer one in the meantime.
  const [{ version, body, text }] = useState(page);
  const [title, setTitle] = useState(page.title);
  const isPlain = textToStorage(text) === body.value;
  const [draft, setDraft] = useState(isPlain ? text : body.value);
  const cleaned = { title: cleanTitle(title), text: isPlain ? cleanText(draft) : undefined };
  const value = cleaned.text === undefined ? draft : textToStorage(cleaned.text);
  const hasMacro = value.includes(MACRO_STORAGE);
  const [insertions, setInsertions] = useState(0);
  const [minorEdit, setMinorEdit] = useState(false);
  const check = useDraftCheck(page.spaceId, page.title);
  const save = useAction(async () => {
    check(cleaned);
    await savePage({ viewerId, pageId: page.id, title: cleaned.title, body: { ...body, value }, version, minorEdit });
  });

  function insertMacro(): void {
    setDraft(isPlain ? `${MACRO_LINE}\n${draft}` : MACRO_STORAGE + draft);
    setInsertions(insertions + 1);
  }

  function publish(event: FormEvent) {
    event.preventDefault();
    save.mutate(undefined, { onSuccess: onClose });
  }

  return (
    <form className="edit-page" aria-label="Edit page" data-edited={value !== body.value} onSubmit={publish}>
      <label>
        Title
        <input value={title} required onChange={(event) => setTitle(event.target.value)} />
      </label>
      {isPlain ? (
        <label>
          Text
          <textarea rows={8} value={draft} onChange={(event) => setDraft(event.target.value)} />
        </label>
      ) : (
        <DocumentEditor key={insertions} source={draft} parse={PARSERS[body.representation]} onChange={setDraft} />
      )}
      {hasMacro ? (
        <Macro page={page} viewerId={viewerId} isEditing />
      ) : (
        <div>
          <button type="button" disabled={body.representation !== 'storage'} onClick={insertMacro}>
            Insert Baton’s macro
          </button>
        </div>
      )}
      <label className="tick">
        <input type="checkbox" checked={minorEdit} onChange={(event) => setMinorEdit(event.target.checked)} />
        Minor edit: nobody is notified
      </label>
      <footer>
        <Failure errors={[save.error]} />
        <button type="submit" disabled={save.isPending}>
          Publish
        </button>{' '}
        <button type="button" onClick={onClose}>
          Cancel
        </button>
      </footer>
    </form>
  );
}

function Labels({ page: { id: pageId, labels }, viewerId }: EditProps) {
  const [label, setLabel] = useState('');
  const add = useAction(addLabel);
  const remove = useAction(removeLabel);

  function submit(event: FormEvent) {
    event.preventDefault();
    add.mutate({ viewerId, pageId, label }, { onSuccess: () => setLabel('') });
  }

  return (
    <>
      <form className="labels" aria-label="Labels" onSubmit={submit}>
        {labels.length > 0 && <span className="quiet">Labels</span>}
        {labels.map((each) => (
          <span key={each} className="label">
            {each}
            <TestControls>
              <button
                type="button"
                aria-label={`Remove label ${each}`}
                onClick={() => remove.mutate({ viewerId, pageId, label: each })}
              >
                ×
              </button>
            </TestControls>
          </span>
        ))}
        <TestControls>
          <input
            aria-label="New label"
            placeholder="Add a label"
            required
            value={label}
            onChange={(event) => setLabel(event.target.value)}
          />
          <button type="submit" disabled={add.isPending}>
            Add
          </button>
        </TestControls>
      </form>
      <Failure errors={[add.error, remove.error]} />
    </>
  );
}
