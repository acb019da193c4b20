import { isLinkAddress, readCode, readEmoji, type SlackCode } from './slack-codes';

/**
 * Parses the mrkdwn of a template, so that the same text can be rendered for Slack, email, and comments. Each line
 * becomes a list of runs, which are pieces of text with one formatting: `Please *decide*` has a plain run and a bold
 * one. No package does this job, because none knows variables or reports broken markup.
 */

export type Style = 'bold' | 'italic' | 'strike' | 'code';

export type MarkupFormatting = {
  readonly styles?: readonly Style[];
  readonly url?: string;
  /** Slack shows this element instead of the text. */
  readonly slack?: SlackCode;
  /** Set if the style stands for a change. */
  readonly mark?: 'removed' | 'added';
  /** The same for all runs of a line. */
  readonly block?: 'quote' | 'code';
};

/** The text still has its entities and placeholders. */
export type TextRun = MarkupFormatting & { readonly text: string };

/** Replaces a variable while markup is parsed, so that its value can't open, close or complete any markup. */
export const PLACEHOLDER = '\uFFFC';
/** Replaces `{{url}}`, the only variable that can be a link, because its value comes from Baton. */
export const OWN_URL = '\uFFFB';
/** Marks a line that the admin left blank, as opposed to one that is empty because an optional part is left out. */
export const BLANK = '\u2029';
/** Indents an item of a list. Unlike a space, it survives in HTML. */
export const INDENT = '\u00A0';

const QUOTE = /^\s*(?:>|&gt;)/;
/** `>>>` quotes everything after it, not only its own line. */
const LONG_QUOTE = /^\s*(?:>>>|&gt;&gt;&gt;)/;
const LIST_INDENTATION = /^[ \t]+(?=(?:[-*•◦▪]|\d+[.)]) )/;

/** Parses Slack's mrkdwn into lines, in linear time. A blank line has no runs. Malformed markup stays plain text. */
export function parseMarkup(source: string): readonly (readonly TextRun[])[] {
  let isRestQuoted = false;

  function textLine(line: string): readonly TextRun[] {
    const marker = LONG_QUOTE.test(line) ? LONG_QUOTE : QUOTE;
    isRestQuoted ||= marker === LONG_QUOTE;
    const text = line.replace(marker, '').replace(LIST_INDENTATION, (spaces) => INDENT.repeat(spaces.length));
    const runs = text.trim() === '' ? [] : runsOf(text);
    return isRestQuoted || marker.test(line) ? runs.map((run) => ({ ...run, block: 'quote' })) : runs;
  }

  const codeLine = (line: string): readonly TextRun[] => [{ text: line.replaceAll(BLANK, ''), block: 'code' }];

  // The pieces alternate between ordinary text and the inside of a code block.
  return source.split(/```(.+?)```/s).flatMap((piece, index) =>
    piece
      .split('\n')
      .filter((line) => line === BLANK || line.trim() !== '')
      .map(index % 2 === 0 ? textLine : codeLine),
  );
}

/** One character of a bare URL. `\x60` is a backtick. */
const IN_URL = String.raw`[^\s\p{C}<>|()"“”«»、。，（）\x60\uFFFC]`;

/**
 * Matches one piece of inline markup. `\uFFFC` is `PLACEHOLDER`, and `\uFFFB` is `OWN_URL`. No pattern scans past the
 * start of its own next match, which keeps the cost linear.
 */
const TOKEN = new RegExp(
  [
    // `code`
    /(?<![\p{L}\p{N}`])`(?<code>[^`]+)`(?![\p{L}\p{N}])/u.source,
    // <https://example.com|label>, <@U0123>, <#C0123>, or <!here>
    /<(?<target>(?:[Hh]ttps?:|mailto:|tel:|slack:|[@#!\uFFFB])[^<>|]*)(?:\|(?<label>[^<>]*))?>/u.source,
    // {{url}}, or a bare URL with balanced parentheses and without trailing punctuation
    String.raw`(?<web>\uFFFB|(?:[Hh]ttps?://|(?<![\p{L}\p{N}.@\uFFFC])www\.)(?:${IN_URL}|\(${IN_URL}*\))*(?:[\p{L}\p{N}/=]|\(${IN_URL}*\)))`,
    // ben@example.com
    /(?<![\p{L}\p{N}.+'\uFFFC-])(?<mail>[A-Za-z\d][\w.+'-]{0,63}@(?:[A-Za-z\d-]{1,63}\.){1,8}[A-Za-z]{2,24})/u.source,
    // @here
    /(?<![\p{L}\p{N}\uFFFC])@(?<range>here|channel|everyone)(?![._-]?[\p{L}\p{N}]|\uFFFC)/u.source,
    // :tada:
    /(?<![A-Za-z\d]):(?<emoji>[a-z\d_+-]{1,100}(?:::skin-tone-[2-6])?):/u.source,
    // *, _, or ~. Repeated marks, such as **, match as one token and stay plain text.
    /(?<marks>\*+|_+|~+)/u.source,
  ].join('|'),
  'gu',
);

const STYLES: Readonly<Record<string, Style>> = { '*': 'bold', _: 'italic', '~': 'strike' };
const WORD = /[\p{L}\p{N}]/u;

/** A `*`, `_` or `~`. It is ordinary text unless it has a partner. */
type Mark = { readonly text: string; readonly style: Style; readonly canOpen: boolean; readonly canClose: boolean };

/** Parses the styles, links, mentions and emoji of one line. */
export function runsOf(line: string): readonly TextRun[] {
  const tokens: (TextRun | Mark)[] = [];
  let end = 0;
  for (const { 0: text, index, groups = {} } of line.matchAll(TOKEN)) {
    tokens.push({ text: line.slice(end, index) });
    end = index + text.length;
    const style = groups.marks === undefined ? undefined : STYLES[text];
    if (style) tokens.push({ text, style, ...rolesBetween(line[index - 1], line[end]) });
    else tokens.push(...(runsOfToken(groups) ?? [{ text }]));
  }
  return mergeTexts(applyStyles([...tokens, { text: line.slice(end) }].filter(({ text }) => text !== '')));
}

/** As in Slack, a mark inside a word or between spaces is an ordinary character. */
const rolesBetween = (before = ' ', after = ' '): Pick<Mark, 'canOpen' | 'canClose'> => ({
  canOpen: !WORD.test(before) && after.trim() !== '',
  canClose: !WORD.test(after) && before.trim() !== '',
});

/** Converts a match of `TOKEN`. Returns undefined if it is not valid markup, and so stays plain text. */
function runsOfToken(groups: Partial<Record<string, string>>): readonly TextRun[] | undefined {
  const { code, target, label, web, mail, range, emoji } = groups;
  if (code) return [{ text: code, styles: ['code'] }];
  if (web) return linkTo(web.replace(/^www\./, 'https://www.'), [{ text: web }]);
  if (mail) return linkTo(`mailto:${mail}`, [{ text: mail }]);
  const isLink = target && !/^[@#!]/.test(target);
  if (isLink) return linkTo(target, label?.trim() ? runsOf(label) : [{ text: target.replace(/^(?:mailto|tel):/, '') }]);
  const hasVariable = /[\uFFFB\uFFFC]/.test(`${target}${label}`);
  if (hasVariable) return undefined;
  const coded = emoji ? readEmoji(emoji) : readCode(target ?? `!${range}`, label);
  return coded && [coded];
}

/** A label keeps its styles, but can't hold a mention or another link. */
function linkTo(url: string, label: readonly TextRun[]): readonly TextRun[] | undefined {
  return isLinkAddress(url) || url === OWN_URL ? label.map(({ text, styles }) => ({ text, styles, url })) : undefined;
}

/** The marks that open or close a style. If two styles overlap, the one that closes first wins. */
function pairedMarks(tokens: readonly (TextRun | Mark)[]): ReadonlySet<TextRun | Mark> {
  const paired = new Set<Mark>();
  const open: Mark[] = [];
  for (const mark of tokens.filter((token) => 'style' in token)) {
    const opener = open.find(({ style }) => style === mark.style);
    if (opener === undefined) {
      if (mark.canOpen) open.push(mark);
    } else if (mark.canClose) {
      paired.add(opener).add(mark);
      // Marks that were opened inside this pair can't be closed any more.
      open.splice(open.indexOf(opener));
    }
  }
  return paired;
}

function applyStyles(tokens: readonly (TextRun | Mark)[]): readonly TextRun[] {
  const paired = pairedMarks(tokens);
  const active = new Set<Style>();
  return tokens.flatMap((token) => {
    if (!('style' in token)) return [withStyles(token, active)];
    if (!paired.has(token)) return [withStyles({ text: token.text }, active)];
    if (active.has(token.style)) active.delete(token.style);
    else active.add(token.style);
    return [];
  });
}

/** Code takes no other style, because comments can't combine them. */
const withStyles = ({ styles = [], ...run }: TextRun, outer: ReadonlySet<Style>): TextRun => ({
  ...run,
  styles: styles.includes('code') ? styles : [...new Set([...outer, ...styles])],
});

function mergeTexts(unmerged: readonly TextRun[]): readonly TextRun[] {
  const runs: TextRun[] = [];
  for (const run of unmerged) {
    const last = runs.at(-1);
    if (last && isText(last) && isText(run) && String(last.styles) === String(run.styles))
      runs[runs.length - 1] = { ...last, text: `${last.text}${run.text}` };
    else runs.push(run);
  }
  return runs;
}

const isText = ({ url, slack }: TextRun): boolean => url === undefined && slack === undefined;

/** Whether a link's text is its address. */
export const isBareLink = (text: string, url: string): boolean =>
  ['', 'https://', 'mailto:', 'tel:'].some((scheme) => url === `${scheme}${text}`);

/** Slack has only these three entities. */
export const decodeEntities = (text: string): string =>
  text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
