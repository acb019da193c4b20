import Mustache, { type TemplateSpans } from 'mustache';
import {
  BLANK,
  decodeEntities,
  type MarkupFormatting,
  OWN_URL,
  PLACEHOLDER,
  parseMarkup,
  runsOf,
  type TextRun,
} from './markup';
import type { Phrase, PhrasePart } from './phrase';
import type { VariableValue } from './variables';

/**
 * Fills a template, which is Slack's mrkdwn with Mustache tags, in three steps: resolve the optional sections and put a
 * placeholder for each variable, parse the markup, and replace the placeholders with the values. Values are never
 * parsed, so a title such as `*urgent* @here` can't format or mention anything.
 */

export type TextSpan = MarkupFormatting & { readonly part: PhrasePart };
/** A line without spans is a blank line between paragraphs. */
export type Line = readonly TextSpan[];

type Values = ReadonlyMap<string, VariableValue>;

/**
 * Throws if a tag or section is not closed. Uses a new writer, because the default one would cache every site's texts.
 */
export const tokensOf = (source: string): TemplateSpans => new Mustache.Writer().parse(source);

/** The template's own text as strings, and the values of its variables as phrases. */
function expand(tokens: TemplateSpans, values: Values): readonly (string | Phrase)[] {
  return tokens.flatMap((token) => expandToken(token, values));
}

function expandToken(
  [type, textOrName, , , children]: TemplateSpans[number],
  values: Values,
): readonly (string | Phrase)[] {
  if (type === 'text') return [textOrName.replaceAll(PLACEHOLDER, '').replaceAll(OWN_URL, '')];
  const value = values.get(textOrName) ?? [];
  const isVariable = type === 'name' || type === '&';
  // `{{url}}` has a placeholder of its own, because it alone may be the address of a link.
  if (isVariable) return [textOrName === 'url' ? OWN_URL : value];
  // `{{#due}}…{{/due}}` is shown if `due` has a value, and `{{^due}}…{{/due}}` if it has none.
  const shownSectionType = value.length > 0 ? '#' : '^';
  return type === shownSectionType && Array.isArray(children) ? expand(children, values) : [];
}

type Outline = {
  /** The text with its optional parts resolved, and with a placeholder for each variable. */
  readonly markup: string;
  /** Replaces the placeholders. Must be called with every run of the markup, in order. */
  fill(run: TextRun): Line;
};

export function outlineOf(source: string, values: Values): Outline {
  const lines = source.split(/\r\n|[\r\n\u2028\u2029]/).map((line) => (line.trim() === '' ? BLANK : line));
  const pieces = expand(tokensOf(lines.join('\n')), values);
  const remainingValues = pieces.filter((piece) => typeof piece !== 'string').values();
  const takeNextValue = (): Phrase => remainingValues.next().value ?? [];
  const subjectUrl = (values.get('url') ?? []).filter((part) => typeof part === 'string').join('');
  const toFinalText = (text: string): string => decodeEntities(text).split(OWN_URL).join(subjectUrl);
  return {
    markup: pieces.map((piece) => (typeof piece === 'string' ? piece : PLACEHOLDER)).join(''),
    fill({ text, url = '', ...formatting }) {
      const lacksSubjectUrl = url === OWN_URL && !/^https?:\/\/\S+$/.test(subjectUrl);
      const address = lacksSubjectUrl ? '' : toFinalText(url);
      const [opening = '', ...afterPlaceholders] = text.split(PLACEHOLDER);
      const parts = [
        toFinalText(opening),
        ...afterPlaceholders.flatMap((literal) => [...takeNextValue(), toFinalText(literal)]),
      ];
      return parts.map((part) => ({ ...formatting, url: address || undefined, part }));
    },
  };
}

/** A title is plain text everywhere, so its markup is reduced to the words and emoji. */
export function fillLabel(source: string, values: Values): Phrase {
  const { markup, fill } = outlineOf(source, values);
  return partsOf(runsOf(markup.replaceAll(BLANK, '')).flatMap(fill)).filter((part) => part !== '');
}

/**
 * Leaves out lines that turn out empty, and keeps one blank line between paragraphs. `typed` are the values that keep
 * their lines.
 */
export function fillBody(source: string, values: Values, typed: Phrase): readonly Line[] {
  const { markup, fill } = outlineOf(source, values);
  const lines = parseMarkup(markup).flatMap((runs) => {
    const line = runs.flatMap(fill);
    const isBlank = runs.every(({ text }) => text === '');
    if (isBlank) return [line];
    return splitAtNewlines(line)
      .flatMap((each) => quoteTypedLines(each, typed))
      .filter(hasText)
      .map(tidyLine);
  });
  const trimmed = lines.slice(lines.findIndex(hasText), lines.findLastIndex(hasText) + 1);
  return trimmed.filter((line, index) => {
    const isRepeatedBlank = line.length === 0 && trimmed[index - 1]?.length === 0;
    return !isRepeatedBlank;
  });
}

/** Splits a line wherever an engine put a newline as a separate part. Line breaks typed by people don't split it. */
function splitAtNewlines(line: Line): readonly Line[] {
  const at = line.findIndex(({ part }) => part === '\n');
  return at < 0 ? [line] : [line.slice(0, at), ...splitAtNewlines(line.slice(at + 1))];
}

const OPENING_MARK = /["“„«»‘「]\s*$/;
const CLOSING_MARK = /^\s*["”“»«’」][.,。]?/;

/**
 * Sets typed words of several lines apart as a quote, so that none of them passes for a line that Baton wrote. The quote
 * replaces the quotation marks around them. A link's label can't have several lines.
 */
export function quoteTypedLines(line: Line, typed: Phrase = partsOf(line)): readonly Line[] {
  const at = line.findIndex(
    ({ part, url }) => typeof part === 'string' && part.includes('\n') && url === undefined && typed.includes(part),
  );
  const span = line[at];
  if (typeof span?.part !== 'string') return [line];
  const quote = span.part.split('\n').map((part): Line => [{ ...span, part, block: span.block ?? 'quote' }]);
  const [before, after] = [line.slice(0, at), line.slice(at + 1)];
  const opening = withoutMark(before, before.findLastIndex(isVisible), OPENING_MARK);
  const closing = withoutMark(after, after.findIndex(isVisible), CLOSING_MARK);
  return [opening, ...quote, ...quoteTypedLines(closing, typed)].filter(hasText);
}

const withoutMark = (line: Line, at: number, mark: RegExp): Line =>
  line.map((span, index) =>
    index === at && typeof span.part === 'string' ? { ...span, part: span.part.replace(mark, '') } : span,
  );

const isVisible = ({ part }: TextSpan): boolean => typeof part !== 'string' || part.trim() !== '';
const hasText = (line: Line): boolean => line.some(isVisible);

/** Removes line breaks from values, and the spaces around the line. Code and list items keep their indentation. */
function tidyLine(line: Line): Line {
  const isCode = line[0]?.block === 'code';
  const kept = line
    .slice(isCode ? 0 : line.findIndex(isVisible), line.findLastIndex(isVisible) + 1)
    .filter(({ part }) => part !== '');
  return kept.map(({ part, ...formatting }, index) => {
    if (typeof part !== 'string') return { ...formatting, part };
    const flat = part.replace(/[\r\n\u2028\u2029]+/g, ' ');
    const text = index === 0 && !isCode ? flat.replace(/^[ \t]+/, '') : flat;
    return { ...formatting, part: index === kept.length - 1 ? text.trimEnd() : text };
  });
}

export const partsOf = (line: Line): Phrase => line.map(({ part }) => part);

export type Paragraph = { readonly block: MarkupFormatting['block']; readonly lines: readonly Line[] };

/** Groups lines into paragraphs, quotes and code blocks. */
export function paragraphsOf(lines: readonly Line[]): readonly Paragraph[] {
  const paragraphs: { block: MarkupFormatting['block']; lines: Line[] }[] = [];
  for (const [index, line] of lines.entries()) {
    const [first] = line;
    const firstOfPreviousLine = lines[index - 1]?.[0];
    if (first === undefined) continue;
    const startsParagraph = firstOfPreviousLine === undefined || firstOfPreviousLine.block !== first.block;
    if (startsParagraph) paragraphs.push({ block: first.block, lines: [] });
    paragraphs.at(-1)?.lines.push(line);
  }
  return paragraphs.filter((paragraph) => paragraph.lines.some(hasText));
}
