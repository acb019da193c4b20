import type { AccountId } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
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
  let [written, isCut] = [0, false];

  function each<T>(all: readonly T[], render: (one: T) => Html): Html {
    const parts: Html[] = [];
    for (const one of all) {
      isCut ||= written > maxBytes;
      if (isCut) break;
      const before = written;
      const part = render(one);
      written = before + Buffer.byteLength(JSON.stringify(part.markup));
      parts.push(part);
    }
    return html`${parts}`;
  }

  /** A single run can be as long as the page. */
  const words = (text: string): Html =>
    each(withNames(text, nameOf).match(/.{1,10000}/gsu) ?? [], (some) => html`${some}`);

  function piece(given: Piece): Html {
    const { text, href = '', mark } = given;
    const plain = isPlaceholder(given) ? html`<span class="absent">${words(text)}</span>` : words(text);
    const linked = href === '' ? plain : withTarget(plain, href);
    if (mark === undefined) return linked;
    return mark === 'added' ? html`<ins>${linked}</ins>` : html`<del>${linked}</del>`;
  }

  const line = ({ cells }: Block): Html => each(cells[0]?.runs ?? [], piece);

  function cell({ runs, isHeader, colspan = 1, rowspan = 1 }: Cell): Html {
    const tag = isHeader ? 'th' : 'td';
    const spans = colspan * rowspan > 1 ? html` colspan="${colspan}" rowspan="${rowspan}"` : NOTHING;
    const width = textOfRuns(runs).length > SHORT_CELL_CHARS ? html` class="long"` : NOTHING;
    return html`<${tag}${spans}${width}>${each(runs, piece)}</${tag}>`;
  }

  function lists(blocks: readonly Block[], depth: number): Html {
    const items = groupsOf(blocks, (_, { level = 1 }) => level > depth);
    const alike = groupsOf(items, ([first], [next]) => isNumbered(first) === isNumbered(next));
    return each(alike, (group) => {
      const tag = isNumbered(group[0][0]) ? 'ol' : 'ul';
      return html`<${tag} dir="auto">${each(group, (one) => item(one, depth))}</${tag}>`;
    });
  }

  function item(group: Group, depth: number): Html {
    const [first, ...nested] = group;
    // A nested list goes on after a picture or a paragraph.
    if ((first.level ?? 1) > depth) return html`<li class="indent">${lists(group, depth + 1)}</li>`;
    const value = isNumbered(first) ? html` value="${Number.parseInt(first.marker ?? '', 10)}"` : NOTHING;
    return html`<li${value}>${line(first)}${lists(nested, depth + 1)}</li>`;
  }

  function ofOneKind(group: Group): Html {
    switch (group[0].kind) {
      case 'heading':
        return each(group, (block) => {
          // The page's own headings take the first two levels.
          const level = Math.min((block.level ?? 1) + 2, 6);
          return html`<h${level} dir="auto">${line(block)}</h${level}>`;
        });
      case 'text':
        return each(group, (block) => html`<p dir="auto">${line(block)}</p>`);
      case 'item':
        return lists(group, 1);
      case 'code':
        return html`<pre>${each(group, (block) => html`${line(block)}\n`)}</pre>`;
      case 'row':
        return html`<div class="table" tabindex="0" dir="auto"><table>${each(group, ({ cells }) => html`<tr>${each(cells, cell)}</tr>`)}</table></div>`;
    }
  }

  function inOneBox(group: Group): Html {
    const [{ box }] = group;
    const inner = each(groupsOf(group, isSameKind), ofOneKind);
    if (box === undefined) return inner;
    return box === 'quote'
      ? html`<blockquote>${inner}</blockquote>`
      : html`<div class="panel ${TONES.get(box) ?? 'blue'}">${inner}</div>`;
  }

  function passage(change: Passage): Html {
    const caption = captionOf(change) && html`<p class="hint" dir="auto">${words(captionOf(change))}</p>`;
    return html`<div class="change">${caption}<p dir="auto">${each(withArrowsForward(change.pieces), piece)}</p></div>`;
  }

  return {
    text: (document: Document): Html => each(groupsOf(document, isSameBox), inOneBox),
    passages: (all: readonly Passage[]): Html => each(all, passage),
    isCut: (): boolean => isCut,
  };
}

const MAX_TOOLTIP_CHARS = 3_000;

/** A new tab keeps what the reader has typed. Any other target is a tooltip, because a later change may quote it. */
const withTarget = (words: Html, href: string): Html =>
  isWebLink(href)
    ? html`<a href="${href}" rel="noreferrer" target="_blank">${words}</a>`
    : html`<span title="${href.slice(0, MAX_TOOLTIP_CHARS)}">${words}</span>`;

const RIGHT_TO_LEFT = /^\P{L}*[\p{sc=Arabic}\p{sc=Hebrew}]/u;

/** Browsers don't mirror an arrow, so in right-to-left text it would point from the new words to the old. */
const withArrowsForward = (pieces: readonly Piece[]): readonly Piece[] =>
  RIGHT_TO_LEFT.test(textOfRuns(pieces))
    ? pieces.map((each) => (each.text === ' → ' && !each.mark ? { text: ' ← ' } : each))
    : pieces;

const isNumbered = ({ marker = '' }: Block): boolean => /^\d/.test(marker);

const isSameBox = (first: Block, next: Block): boolean => first.box === next.box;

const isSameKind = (first: Block, next: Block): boolean =>
  first.kind === next.kind && (first.kind !== 'row' || first.level === next.level);

/** Groups neighbors for as long as they belong to the first of their group. */
function groupsOf<T>(all: readonly T[], belongs: (first: T, next: T) => boolean): readonly (readonly [T, ...T[]])[] {
  const groups: [T, ...T[]][] = [];
  for (const next of all) {
    const last = groups.at(-1);
    if (last && belongs(last[0], next)) last.push(next);
    else groups.push([next]);
  }
  return groups;
}
