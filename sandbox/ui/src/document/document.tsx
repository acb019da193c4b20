import { createElement, Fragment, type MouseEvent, type ReactNode, useRef, useState } from 'react';
import { useWorld } from '../api';
import { numbered } from '../parts';
import { toSafeHref } from '../places';
import { parseAdf } from './adf';
import { type Edits, type Parsed, type Part, partsIn, type TextRun, type Tree, textOf } from './tree';

/** `macro` is shown in place of Baton's macro. With `onEdit`, people can type in the text. */
type Props = { tree: Tree; macro?: ReactNode; onEdit?: (edits: Edits) => void };

/** Draws a page, description, or comment. It loads and runs nothing that the content names. */
export function Document({ tree, macro, onEdit }: Props): ReactNode {
  const people = useWorld().data?.people ?? [];

  const draw = (nodes: Tree): ReactNode =>
    numbered(nodes).map(({ number, item }) => (
      <Fragment key={number}>{'text' in item ? drawRun(item) : drawPart(item)}</Fragment>
    ));

  const drawRun = ({ text, at }: TextRun): ReactNode =>
    onEdit === undefined || at === undefined ? (
      text
    ) : (
      <span
        contentEditable="plaintext-only"
        suppressContentEditableWarning
        onInput={({ currentTarget }) => onEdit({ [at]: currentTarget.textContent ?? '' })}
      >
        {text}
      </span>
    );

  function drawPart({ tag, props, children }: Part): ReactNode {
    switch (tag) {
      case 'macro':
        return macro;
      case 'toc':
        return <Contents tree={tree} />;
      case 'mention': {
        const person = people.find(({ accountId }) => accountId === textOf(children));
        return <span className="mention">@{person?.name ?? 'Unknown user'}</span>;
      }
      case 'a':
        return <a href={onEdit ? undefined : toSafeHref(props?.href ?? '')}>{draw(children)}</a>;
      case 'details': {
        const isChanged = partsIn(children).some((each) => each.tag === 'ins' || each.tag === 'del');
        return <details open={isChanged || onEdit !== undefined}>{draw(children)}</details>;
      }
      case 'br':
      case 'hr':
        return [createElement(tag, { key: tag }), draw(children)];
      default:
        return createElement(tag, props, draw(children));
    }
  }

  return <div className="document">{draw(tree)}</div>;
}

export const AdfDocument = ({ adf }: { adf: unknown }): ReactNode => (
  <Document tree={parseAdf(JSON.stringify(adf)).tree} />
);

function Contents({ tree }: { tree: Tree }): ReactNode {
  const show = ({ currentTarget }: MouseEvent, index: number): void =>
    currentTarget.closest('.document')?.querySelectorAll('h1, h2, h3')[index]?.scrollIntoView();
  return (
    <ul className="contents" aria-label="Table of contents">
      {numbered(partsIn(tree).filter(({ tag }) => /^h[1-3]$/.test(tag))).map(({ number, item }) => (
        <li key={number} className={item.tag}>
          <button type="button" onClick={(event) => show(event, number - 1)}>
            {textOf(item.children)}
          </button>
        </li>
      ))}
    </ul>
  );
}

type EditorProps = { source: string; parse: (source: string) => Parsed; onChange: (source: string) => void };

/** People change words where they stand, which keeps the structure. To change that too, they edit the source. */
export function DocumentEditor({ source, parse, onChange }: EditorProps): ReactNode {
  // The browser owns the typed text, so the tree must stay as it was.
  const [{ tree, write }] = useState(() => parse(source));
  const [showsSource, setShowsSource] = useState(false);
  const edits = useRef<Edits>({});

  function edit(more: Edits): void {
    edits.current = { ...edits.current, ...more };
    onChange(write(edits.current));
  }

  return showsSource ? (
    <label>
      Source
      <textarea rows={20} value={source} onChange={(event) => onChange(event.target.value)} />
    </label>
  ) : (
    <div className="document-editor">
      <p className="quiet">
        Select any text to change it.{' '}
        <button type="button" onClick={() => setShowsSource(true)}>
          Edit the source
        </button>
      </p>
      <Document tree={tree} onEdit={edit} />
    </div>
  );
}
