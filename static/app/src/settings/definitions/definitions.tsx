import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useMemo, useState } from 'react';
import type { DefinitionSummary, GalleryItem } from '../../../../../src/app/contract';
import { query, useAnswer, useChange } from '../../api';
import { fold, type Numbered, numbered } from '../../approval/steps';
import formStyles from '../../form/form.module.css';
import { count } from '../../ui/duration';
import { Answered, Empty, Outcome } from '../../ui/feedback';
import { useInPlace } from '../../ui/in-place';
import layout from '../../ui/layout.module.css';
import { saveFile } from '../../ui/save-file';
import styles from './definitions.module.css';
import { Editor } from './editor';
import type { Form } from './form';
import { Gallery } from './gallery';

type View =
  | { type: 'list' }
  | { type: 'gallery' }
  | { type: 'new'; form: Form; blanks?: GalleryItem['blanks'] }
  | { type: 'edit'; id: string };

export function Definitions() {
  const [view, setView] = useState<View>({ type: 'list' });
  const close = () => setView({ type: 'list' });

  switch (view.type) {
    case 'list':
      return <Overview create={() => setView({ type: 'gallery' })} edit={(id) => setView({ type: 'edit', id })} />;
    case 'gallery':
      return <Gallery begin={(form, blanks) => setView({ type: 'new', form, blanks })} back={close} />;
    case 'new':
      return <Editor initial={view.form} blanks={view.blanks} close={close} />;
    case 'edit':
      return <SavedDefinition id={view.id} close={close} />;
  }
}

function SavedDefinition({ id, close }: { id: string; close: () => void }) {
  // Loaded each time the editor opens, and not again while it is open.
  const definition = useQuery({ ...query('definitions/get', { id }), gcTime: 0, staleTime: Number.POSITIVE_INFINITY });
  return (
    <Answered query={definition} what="the definition">
      {({ version, form }) => <Editor saved={{ id, version }} initial={form} close={close} />}
    </Answered>
  );
}

function Overview({ create, edit }: { create: () => void; edit: (id: string) => void }) {
  const [showsArchived, setShowsArchived] = useState(false);
  return (
    <Answered query={useAnswer('definitions/list', { archived: false })} what="the definitions">
      {(listed) => (
        <>
          <div className={layout.header}>
            <p className="subtle">A definition says who has to approve, in which order, and by when.</p>
            <Button appearance="primary" onClick={create}>
              New definition
            </Button>
          </div>
          <DefinitionList listed={listed} edit={edit}>
            <Empty title="No definitions yet">
              Start with a ready one from the gallery; it appears in the panel of every work item and page in its scope.
            </Empty>
          </DefinitionList>
          <details className={styles.archived} onToggle={() => setShowsArchived(true)}>
            <summary>Archived definitions</summary>
            {showsArchived ? <Archived /> : null}
          </details>
        </>
      )}
    </Answered>
  );
}

const Archived = () => (
  <Answered query={useAnswer('definitions/list', { archived: true })} what="the archived definitions">
    {(listed) => (
      <DefinitionList listed={listed} isArchive>
        <p className="subtle">None. What you archive can be brought back from here.</p>
      </DefinitionList>
    )}
  </Answered>
);

type ListProps = {
  listed: readonly DefinitionSummary[];
  isArchive?: boolean;
  edit?: (id: string) => void;
  /** Shown when there is nothing to list. */
  children: ReactNode;
};

/** A definition that was just archived or brought back stays in its place, with a way to undo it. */
function DefinitionList({ listed, isArchive = false, edit, children }: ListProps) {
  // The index behind the list lags.
  const present = useMemo(() => listed.filter(({ archived }) => archived === isArchive), [listed, isArchive]);
  const { rows } = useInPlace(present, ({ id }) => id);
  if (rows.length === 0) return children;
  return (
    <ul className={layout.stack}>
      {rows.map(({ item, isListed }) => (
        <Definition
          key={item.id}
          definition={{ ...item, archived: isArchive === isListed }}
          isMoved={!isListed}
          edit={edit && (() => edit(item.id))}
        />
      ))}
    </ul>
  );
}

type DefinitionProps = {
  definition: DefinitionSummary;
  /** Archived or brought back since the list was opened. */
  isMoved: boolean;
  edit: (() => void) | undefined;
};

function Definition({ definition, isMoved, edit }: DefinitionProps) {
  const { id, name, description, scope, automatic, version, archived, steps } = definition;
  const archive = useChange('definitions/archive', {
    done: (changed) => `“${changed.name}” is ${changed.archived ? 'archived' : 'back'}`,
    outdates: ['definitions/list'],
  });
  const download = useChange('definitions/export', { isRead: true });
  const moveLabel = archived ? 'Bring back' : 'Archive';

  const save = () =>
    download.mutate(
      { id },
      {
        onSuccess: (answer) => {
          if (answer.ok)
            saveFile({ fileName: answer.value.fileName, text: answer.value.json, type: 'application/json' });
        },
      },
    );

  return (
    <li className="card">
      <div className="card-title">
        <h3>
          {name} {automatic ? <Lozenge appearance="inprogress">Automatic</Lozenge> : null}
          {isMoved ? <Lozenge>{archived ? 'Archived' : 'Brought back'}</Lozenge> : null}
        </h3>
        <div className={formStyles.tools}>
          {edit && !archived ? (
            <Button spacing="compact" aria-label={`Edit ${name}`} onClick={edit}>
              Edit
            </Button>
          ) : null}
          <Button
            appearance="subtle"
            spacing="compact"
            isLoading={download.isPending}
            aria-label={`Export ${name}`}
            onClick={save}
          >
            Export
          </Button>
          <Button
            // Another button, so that a double-click does not undo it.
            key={moveLabel}
            appearance={isMoved ? 'default' : 'subtle'}
            spacing="compact"
            isLoading={archive.isPending}
            aria-label={isMoved ? `Undo for ${name}` : `${moveLabel} ${name}`}
            onClick={() => archive.mutate({ id, archived: !archived })}
          >
            {isMoved ? 'Undo' : moveLabel}
          </Button>
        </div>
      </div>
      {description === '' ? null : <p>{description}</p>}
      <p className="subtle">
        {scope} · version {version}
      </p>
      <Steps steps={steps} />
      <Outcome change={archive} what={archived ? 'It was not brought back' : 'It was not archived'} />
      <Outcome change={download} what="It was not exported" />
    </li>
  );
}

type Step = DefinitionSummary['steps'][number];

function Steps({ steps }: { steps: readonly Step[] }) {
  const { shown, after } = fold(numbered(steps));
  return (
    <>
      <StepRows rows={shown} />
      {after.length === 0 ? null : (
        <details>
          <summary>{count(after.length, 'step')} after these</summary>
          <StepRows rows={after} />
        </details>
      )}
    </>
  );
}

const StepRows = ({ rows }: { rows: readonly Numbered<Step>[] }) => (
  <ol className={styles.summary} style={{ counterReset: `step ${(rows[0]?.number ?? 1) - 1}` }}>
    {rows.map(({ number, item: { name, asks, quorum, together } }) => (
      <li key={number}>
        <strong>{name}</strong>
        <span>
          {asks} · {quorum}
          {together ? ` · at the same time as step ${number - 1}` : ''}
        </span>
      </li>
    ))}
  </ol>
);
