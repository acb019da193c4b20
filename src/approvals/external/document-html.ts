import type { AccountId } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
import { shownPieces } from '../../site/subjects/core/comparison/changed-lines';
import {
  type Block,
  type Cell,
  captionOf,
  type Document,
  isWebLink,
  type Passage,
  type Piece,
  textOfRuns,
} from '../../site/subjects/core/document';
import { withNames } from '../../site/subjects/core/person-token';

/** Consecutive blocks that are rendered together, such as the rows of a table. */
type Group = readonly [Block, ...Block[]];

/** The colors of panels, by their type in either format. Any other panel is blue. */
const TONES = new Map(
  Object.entries({ note: 'yellow', warning: 'yellow', error: 'red', tip: 'green', success: 'green' }),
);
/** A longer cell gets a wider column. */
const SHORT_CELL_CHARS = 30;

export const isPlaceholder = ({ is }: Piece): boolean => is === 'file' || is === 'macro';

/** Writes documents and changes as HTML. After about `maxBytes` of JSON, it only closes what is open. */
export function createHtmlWriter(nameOf: (id: AccountId) => string, maxBytes: number) {
  let writtenBytes = 0;
  let isCut = false;

  function renderWithinLimit<T>(items: readonly T[], render: (item: T) => Html): Html {
    const parts: Html[] = [];
    for (const item of items) {
      isCut ||= writtenBytes > maxBytes;
      if (isCut) break;
      const bytesBefore = writtenBytes;
      const part = render(item);
      // Not `+=`: nested calls have already counted the part's children, which its own size includes.
      writtenBytes = bytesBefore + Buffer.byteLength(JSON.stringify(part.markup));
      parts.push(part);
    }
    return html`${parts}`;
  }

  /** Writes in chunks, so that the limit can also cut a single run of text that is as long as the page. */
  const renderText = (text: string): Html =>
    renderWithinLimit(withNames(text, nameOf).match(/.{1,10000}/gsu) ?? [], (chunk) => html`${chunk}`);

  function renderPiece(piece: Piece): Html {
    const { text, href = '', mark } = piece;
    const plain = isPlaceholder(piece) ? html`<span class="absent">${renderText(text)}</span>` : renderText(text);
    const linked = href === '' ? plain : withTarget(plain, href);
    if (mark === undefined) return linked;
    return mark === 'added' ? html`<ins>${linked}</ins>` : html`<del>${linked}</del>`;
  }

  const renderLine = ({ cells }: Block): Html => renderWithinLimit(cells[0]?.runs ?? [], renderPiece);

  function renderCell({ runs, isHeader, colspan = 1, rowspan = 1 }: Cell): Html {
    const tag = isHeader ? 'th' : 'td';
    const spans = colspan * rowspan > 1 ? html` colspan="${colspan}" rowspan="${rowspan}"` : NOTHING;
    const width = textOfRuns(runs).length > SHORT_CELL_CHARS ? html` class="long"` : NOTHING;
    return html`<${tag}${spans}${width}>${renderWithinLimit(runs, renderPiece)}</${tag}>`;
  }

  /** Rebuilds nested lists from flat blocks: an item owns the deeper blocks that follow it. */
  function renderLists(blocks: readonly Block[], depth: number): Html {
    const items = groupsOf(blocks, (_, { level = 1 }) => level > depth);
    const lists = groupsOf(items, ([first], [next]) => isNumbered(first) === isNumbered(next));
    return renderWithinLimit(lists, (group) => {
      const tag = isNumbered(group[0][0]) ? 'ol' : 'ul';
      return html`<${tag} dir="auto">${renderWithinLimit(group, (item) => renderListItem(item, depth))}</${tag}>`;
    });
  }

  function renderListItem(group: Group, depth: number): Html {
    const [first, ...nested] = group;
    // A nested list that continues after a picture or a paragraph has no parent item, so it gets an empty one.
    if ((first.level ?? 1) > depth) return html`<li class="indent">${renderLists(group, depth + 1)}</li>`;
    const value = isNumbered(first) ? html` value="${Number.parseInt(first.marker ?? '', 10)}"` : NOTHING;
    return html`<li${value}>${renderLine(first)}${renderLists(nested, depth + 1)}</li>`;
  }

  function renderSameKind(group: Group): Html {
    switch (group[0].kind) {
      case 'heading':
        return renderWithinLimit(group, (block) => {
          // The page's own headings take the first two levels.
          const level = Math.min((block.level ?? 1) + 2, 6);
          return html`<h${level} dir="auto">${renderLine(block)}</h${level}>`;
        });
      case 'text':
        return renderWithinLimit(group, (block) => html`<p dir="auto">${renderLine(block)}</p>`);
      case 'item':
        return renderLists(group, 1);
      case 'code':
        return html`<pre>${renderWithinLimit(group, (block) => html`${renderLine(block)}\n`)}</pre>`;
      case 'row':
        return html`<div class="table" tabindex="0" dir="auto"><table>${renderWithinLimit(group, ({ cells }) => html`<tr>${renderWithinLimit(cells, renderCell)}</tr>`)}</table></div>`;
    }
  }

  /** A box is a quote or a colored panel around blocks. */
  function renderBox(group: Group): Html {
    const [{ box }] = group;
    const inner = renderWithinLimit(groupsOf(group, isSameKind), renderSameKind);
    if (box === undefined) return inner;
    return box === 'quote'
      ? html`<blockquote>${inner}</blockquote>`
      : html`<div class="panel ${TONES.get(box) ?? 'blue'}">${inner}</div>`;
  }

  function renderPassage(change: Passage): Html {
    const caption = captionOf(change) && html`<p class="hint" dir="auto">${renderText(captionOf(change))}</p>`;
    return html`<div class="change">${caption}<p dir="auto">${renderWithinLimit(shownPieces(change), renderPiece)}</p></div>`;
  }

  return {
    text: (document: Document): Html => renderWithinLimit(groupsOf(document, isSameBox), renderBox),
    passages: (passages: readonly Passage[]): Html => renderWithinLimit(passages, renderPassage),
    isCut: (): boolean => isCut,
  };
}

const MAX_TOOLTIP_CHARS = 3_000;

/**
 * A web link opens in a new tab, which keeps what the reader has typed. Any other target is shown as a tooltip, because
 * a later change may quote it.
 */
const withTarget = (words: Html, href: string): Html =>
  isWebLink(href)
    ? html`<a href="${href}" rel="noreferrer" target="_blank">${words}</a>`
    : html`<span title="${href.slice(0, MAX_TOOLTIP_CHARS)}">${words}</span>`;

const isNumbered = ({ marker = '' }: Block): boolean => /^\d/.test(marker);

const isSameBox = (first: Block, next: Block): boolean => first.box === next.box;

const isSameKind = (first: Block, next: Block): boolean =>
  first.kind === next.kind && (first.kind !== 'row' || first.level === next.level);

/** Groups neighbors for as long as they belong to the first of their group. */
function groupsOf<T>(items: readonly T[], belongs: (first: T, next: T) => boolean): readonly (readonly [T, ...T[]])[] {
  const groups: [T, ...T[]][] = [];
  for (const next of items) {
    const last = groups.at(-1);
    if (last && belongs(last[0], next)) last.push(next);
    else groups.push([next]);
  }
  return groups;
}
