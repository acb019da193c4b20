import { CELL, ITEM, type MeaningfulFormatting, withFormatting } from '../formatting';

/** Inline elements. All others end the line. */
const INLINE =
  /^(?:a|abbr|b|cite|code|del|em|i|ins|kbd|mark|q|s|small|span|strong|sub|sup|time|u|ac:link|ac:link-body|ac:plain-text-link-body|ac:emoticon|ac:inline-comment-marker|ri:[\w-]+)$/;
/** Task ids, which readers never see. */
const TASK_IDS = /<ac:task-(id|uuid)>[^<]*<\/ac:task-\1>/g;
/**
 * Matches a comment, CDATA (group 1), a tag (name and attributes in groups 2 and 3), text (group 4), or a stray `<`.
 * Confluence stores well-formed XML, so each of them ends, and no text is scanned twice.
 */
const PARTS = /<!--[\s\S]*?-->|<!\[CDATA\[([\s\S]*?)\]\]>|<\/?([\w:-]+)((?:"[^"]*"|'[^']*'|[^"'>])*)>|([^<]+)|</g;
/** A private-use character that marks line breaks until the text is assembled. */
const BREAK = '\uE000';
const ATTRIBUTE = /(?<![\w:-])([\w:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
/** Attributes that identify a link, file, person, macro or date. */
const MEANINGFUL_ATTRIBUTES =
  /^(?:href|src|datetime|ac:name|ac:alt|ac:anchor|ac:emoji-fallback|ri:(?:account-id|content-title|space-key|filename|value|posting-day|content-id))$/;

const ENTITIES: Readonly<Record<string, string>> = {
  ...{ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ', ndash: '–', mdash: '—', hellip: '…' },
  ...{ lsquo: '‘', rsquo: '’', ldquo: '“', rdquo: '”', bull: '•', middot: '·', times: '×', euro: '€', copy: '©' },
  ...{ auml: 'ä', ouml: 'ö', uuml: 'ü', Auml: 'Ä', Ouml: 'Ö', Uuml: 'Ü', szlig: 'ß', eacute: 'é', egrave: 'è' },
  ...{ rarr: '→', larr: '←', reg: '®', trade: '™', deg: '°', sect: '§', agrave: 'à', ccedil: 'ç', ntilde: 'ñ' },
};

/**
 * Returns the text of a page in Confluence's storage format, one line per block. Link targets, mentions, files and
 * macros are added in brackets, so that a change to one of them changes the text. `formatted` adds formatting that
 * changes the meaning. The output must never change, even where it is incomplete: approvals store its hash, so a fix
 * would mark running approvals as outdated.
 */
export function storageText(storage: string, { formatted = false } = {}): string {
  const parts = partsOf(storage);
  const text = formatted ? formattedText(parts) : Array.from(parts, plainText).join('');
  return text
    .split(BREAK)
    .map((block) => block.trim())
    .filter((block) => block !== '')
    .join('\n')
    .replace(BREAK_AFTER_JOIN, ' ')
    .replace(LEFTOVER_JOIN, '');
}

type Part =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'start' | 'end' | 'empty'; readonly element: string; readonly attributes: string };

function* partsOf(storage: string): Generator<Part> {
  for (const match of storage.replace(TASK_IDS, '').matchAll(PARTS)) yield toPart(match);
}

function toPart([tag, cdata, element, attributes = '', words = '']: RegExpMatchArray): Part {
  if (element === undefined) return { type: 'text', text: cdata ?? decodeEntities(words) };
  if (tag.startsWith('</')) return { type: 'end', element, attributes };
  return { type: tag.endsWith('/>') ? 'empty' : 'start', element, attributes };
}

function plainText(part: Part): string {
  if (part.type === 'text') return part.text;
  const lineBreak = INLINE.test(part.element) ? '' : BREAK;
  return `${lineBreak}${describeAttributes(part.attributes)}`;
}

const FORMATTING_ELEMENT = /^(?:del|s|strike|sup|sub|span)$/;
const LIST = /^[ou]l$/;
/**
 * A private-use character that marks the start of a list item or cell, so that its first block stays on the same line.
 */
const JOIN = '\uE001';
/** The line break after the prefix of an item or cell, as in `<li><p>`, unless the next line begins another one. */
const BREAK_AFTER_JOIN = new RegExp(`${JOIN}\\n(?![–| ]*${JOIN})`, 'g');
const LEFTOVER_JOIN = new RegExp(JOIN, 'g');

/**
 * Collects the text inside an open formatting element, such as `<sup>`. Frames form a stack through `outer`. When the
 * element closes, its text is formatted and appended to the outer frame.
 */
type Frame = {
  readonly element: string;
  readonly formatting?: MeaningfulFormatting | undefined;
  readonly text: string;
  readonly outer?: Frame;
};
type ParserState = { readonly frame: Frame; readonly listDepth: number };

function formattedText(parts: Iterable<Part>): string {
  let state: ParserState = { frame: { element: '', text: '' }, listDepth: 0 };
  for (const part of parts) state = withPart(state, part);
  let { frame } = state;
  // Elements that were never closed must not lose their text.
  while (frame.outer !== undefined) frame = closeFrame(frame, frame.element);
  return frame.text;
}

function withPart({ frame, listDepth }: ParserState, part: Part): ParserState {
  const text = plainText(part);
  if (part.type === 'text' || part.type === 'empty') return { frame: append(frame, text), listDepth };
  const { type, element, attributes } = part;
  const depthChange = LIST.test(element) ? 1 : 0;
  if (type === 'end') return { frame: append(closeFrame(frame, element), text), listDepth: listDepth - depthChange };
  const outer = append(frame, text + prefixOf(element, listDepth));
  if (!FORMATTING_ELEMENT.test(element)) return { frame: outer, listDepth: listDepth + depthChange };
  const inner = { element, text: '', formatting: formattingOf(element, attributes), outer };
  return { frame: inner, listDepth: listDepth + depthChange };
}

const append = (frame: Frame, text: string): Frame => ({ ...frame, text: frame.text + text });

/** Ignores an end tag that doesn't match the innermost frame. */
function closeFrame(frame: Frame, element: string): Frame {
  const { outer, formatting, text } = frame;
  if (outer === undefined || frame.element !== element) return frame;
  return append(outer, formatting === undefined ? text : withFormatting(text, formatting));
}

function prefixOf(element: string, listDepth: number): string {
  if (element === 'li') return `${ITEM.repeat(Math.max(1, listDepth)).trimEnd()}${JOIN}`;
  return element === 'td' || element === 'th' ? `${CELL.trimEnd()}${JOIN}` : '';
}

function formattingOf(element: string, attributes: string): MeaningfulFormatting | undefined {
  if (element === 'sup') return 'raised';
  if (element === 'sub') return 'lowered';
  if (element === 'span') return attributes.includes('line-through') ? 'struck-out' : undefined;
  // The remaining formatting elements are `del`, `s` and `strike`.
  return 'struck-out';
}

function describeAttributes(attributes: string): string {
  const meaningful = [...attributes.matchAll(ATTRIBUTE)].filter(([, name = '']) => MEANINGFUL_ATTRIBUTES.test(name));
  return meaningful
    .map(([, , doubleQuoted, singleQuoted]) => `[${decodeEntities(doubleQuoted ?? singleQuoted ?? '')}] `)
    .join('');
}

const decodeEntities = (text: string): string =>
  text.replace(
    /&(?:#(\d{1,7})|#x([\da-fA-F]{1,6})|(\w+));/g,
    (whole, decimal?: string, hex?: string, name?: string) => {
      if (name !== undefined) return Object.hasOwn(ENTITIES, name) ? (ENTITIES[name] ?? whole) : whole;
      const code = decimal === undefined ? Number.parseInt(hex ?? '', 16) : Number(decimal);
      return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
    },
  );
