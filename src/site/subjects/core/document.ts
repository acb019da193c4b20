/** Content as a person reads it, and its changes. A fingerprint decides whether content changed; these only show it. */

/** A file, page, or space in Confluence. Without a page or space, it is in the current one. `day` dates a blog post. */
export type LinkTarget = Partial<Readonly<Record<'file' | 'title' | 'space' | 'id' | 'day' | 'anchor', string>>>;

/**
 * A stretch of text with the same link, or one special item, such as a person or the placeholder "[Picture: a.png]".
 */
export type Run = {
  /** A person is a `personToken`. */
  readonly text: string;
  /** Set if the run counts as one word, and is never split. */
  readonly is?: 'person' | 'date' | 'status' | 'file' | 'macro' | 'strike';
  /** As the author wrote it, so it may not be a web address. */
  readonly href?: string;
  /** Never compared. It becomes an address only for a reader with an account. */
  readonly target?: LinkTarget;
  /** Stands for what a placeholder doesn't show, such as a file's version or a macro's settings. */
  readonly ref?: string;
};

export type Cell = {
  readonly runs: readonly Run[];
  /** The name of the cell's column. */
  readonly column?: string;
  readonly isHeader?: boolean;
  readonly colspan?: number;
  readonly rowspan?: number;
};

/** A heading, paragraph, list item, line of code, or table row. A row can have several cells, and any other has one. */
export type Block = {
  readonly kind: 'heading' | 'text' | 'item' | 'code' | 'row';
  readonly cells: readonly Cell[];
  /** The level of a heading or list item, or the number of a row's table. */
  readonly level?: number;
  /** A list item's bullet or number. */
  readonly marker?: string;
  /** "quote", or the type of a panel. */
  readonly box?: string;
  /** The nearest heading above. */
  readonly under?: string;
  /** The text that has formatting that Baton doesn't draw, by format. For example, `{ underline: 'by Friday' }`. */
  readonly formats?: Readonly<Record<string, string>>;
  /** Set if a comparison has cut it from a longer paragraph. */
  readonly isPart?: boolean;
};

export type Document = readonly Block[];

/** A run in a comparison. Without a mark, it is in both versions. */
export type Piece = Run & { readonly mark?: 'removed' | 'added' };

/** A changed block or cell, or neighbors that were added, removed, or moved together. Its pieces are ready to draw. */
export type Passage = {
  /** "Daily rates › Japan › Meals". It may be empty, and may contain a `personToken`. */
  readonly where: string;
  /** Such as "Removed" or "Moved here". */
  readonly label?: string;
  readonly pieces: readonly Piece[];
  /** Set if some of the changed words are left out. */
  readonly isCut?: boolean;
};

/** One change with a few words around it, for a message. */
export type ChangedLine = Passage & {
  /** The kind of change, as one of `RANKS`. */
  readonly rank: number;
  /** The checksum that a stored line had when it was whole. Only in format 2 and earlier, an approval lacks it. */
  readonly sum?: string;
  /** Set if it was added in place of the line before it. */
  readonly isReplacement?: boolean;
};

const UNSPACED = '[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Thai}]';

/** Finds words roughly but quickly. In a script without spaces, each character counts as one. */
export const WORD = new RegExp(`${UNSPACED}|(?:(?!${UNSPACED})[\\p{L}\\p{M}\\p{N}]|(?<=\\d)[.,](?=\\d)){1,100}`, 'gu');

export const textOfRuns = (runs: readonly Run[]): string => runs.map(({ text }) => text).join('');

export const CELL_GAP = ' · ';

export const textOfBlock = ({ cells }: Block): string => cells.map(({ runs }) => textOfRuns(runs)).join(CELL_GAP);

export const captionOf = ({ where, label, isCut }: Passage): string =>
  [where, label, isCut && 'Shown in part'].filter(Boolean).join(' · ');

/** Slack refuses a longer address. */
const MAX_LINK_CHARS = 3_000;

/** Only these targets become links, on any surface. */
export const isWebLink = (href: string): boolean =>
  /^(?:https?:\/\/|mailto:)\S+$/i.test(href) && href.length <= MAX_LINK_CHARS && URL.canParse(href);
