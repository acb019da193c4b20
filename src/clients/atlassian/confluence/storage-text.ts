import { CELL, ITEM, type MeaningfulFormatting, withFormatting } from '../formatting';

/** Inline elements. All others end the line. */
const INLINE =
  /^(?:a|abbr|b|cite|code|del|em|i|ins|kbd|mark|q|s|small|span|strong|sub|sup|time|u|ac:link|ac:link-body|ac:plain-text-link-body|ac:emoticon|ac:inline-comment-marker|ri:[\w-]+)$/;
/** Task ids, which readers never see. */
const TASK_IDS = /<ac:task-(id|uuid)>[^<]*<\/ac:task-\1>/g;
const PARTS = /<!--[\s\S]*?-->|<!\[CDATA\[([\s\S]*?)\]\]>|<\/?([\w:-]+)((?:"[^"]*"|'[^']*'|[^"'>])*)>|([^<]+)|</g;
/** A private-use character that marks line breaks until the text is assembled. */
const BREAK = '\uE000';
const ATTRIBUTE = /([\w:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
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
 * changes the meaning. The output must never change, even where it is incomplete: the text schemes hash it, so a fix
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
    .replace(JOINED, ' ')
    .replace(EMPTY, '');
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

const plainText = (part: Part): string =>
  part.type === 'text' ? part.text : `${INLINE.test(part.element) ? '' : BREAK}${describeAttributes(part.attributes)}`;

const FORMATTED = /^(?:del|s|strike|sup|sub|span)$/;
const LIST = /^[ou]l$/;
/**
 * A private-use character that marks the start of a list item or cell, so that its first block stays on the same line.
 */
const JOIN = '\uE001';
const JOINED = new RegExp(`${JOIN}\\n(?![–| ]*${JOIN})`, 'g');
const EMPTY = new RegExp(JOIN, 'g');

/** Collects the text inside an open element. The formatting is applied when the element closes. */
type Frame = {
  readonly element: string;
  readonly formatting?: MeaningfulFormatting | undefined;
  readonly text: string;
  readonly outer?: Frame;
};
type ParserState = { readonly frame: Frame; readonly depth: number };

function formattedText(parts: Iterable<Part>): string {
  let state: ParserState = { frame: { element: '', text: '' }, depth: 0 };
  for (const part of parts) state = withPart(state, part);
  let { frame } = state;
  while (frame.outer !== undefined) frame = closeFrame(frame, frame.element);
  return frame.text;
}

function withPart({ frame, depth }: ParserState, part: Part): ParserState {
  const text = plainText(part);
  if (part.type === 'text' || part.type === 'empty') return { frame: write(frame, text), depth };
  const { type, element, attributes } = part;
  const change = LIST.test(element) ? 1 : 0;
  if (type === 'end') return { frame: write(closeFrame(frame, element), text), depth: depth - change };
  const outer = write(frame, text + startOf(element, depth));
  const inner = { element, text: '', formatting: formattingOf(element, attributes), outer };
  return { frame: FORMATTED.test(element) ? inner : outer, depth: depth + change };
}

const write = (frame: Frame, text: string): Frame => ({ ...frame, text: frame.text + text });

function closeFrame(frame: Frame, element: string): Frame {
  const { outer, formatting, text } = frame;
  if (outer === undefined || frame.element !== element) return frame;
  return write(outer, formatting === undefined ? text : withFormatting(text, formatting));
}

function startOf(element: string, depth: number): string {
  if (element === 'li') return `${ITEM.repeat(Math.max(1, depth)).trimEnd()}${JOIN}`;
  return element === 'td' || element === 'th' ? `${CELL.trimEnd()}${JOIN}` : '';
}

function formattingOf(element: string, attributes: string): MeaningfulFormatting | undefined {
  if (element === 'sup') return 'raised';
  if (element === 'sub') return 'lowered';
  return element !== 'span' || attributes.includes('line-through') ? 'struck-out' : undefined;
}

function describeAttributes(attributes: string): string {
  const told = [...attributes.matchAll(ATTRIBUTE)].filter(([, name = '']) => MEANINGFUL_ATTRIBUTES.test(name));
  return told.map(([, , double, single]) => `[${decodeEntities(double ?? single ?? '')}] `).join('');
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
