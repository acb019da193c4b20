import { emojiNamed } from './emoji';
import { isBareLink, OWN_URL, parseMarkup, runsOf, type TextRun } from './markup';

/**
 * Finds mistakes in an admin's markup. The parser leaves malformed markup as plain text, so whatever still looks like
 * markup after parsing is a mistake.
 */

/**
 * Patterns for markup that remains in the text because it could not be parsed. `\uFFFC` is a variable,
 * and `\uFFFB` is `{{url}}`.
 */
const BROKEN: readonly (readonly [RegExp, (found: string) => string])[] = [
  [
    /(?:https?:\/\/|mailto:|<tel:|<slack:|<\uFFFB)[^\s|>]*\uFFFC|<\uFFFC\|/,
    () => 'can’t have a variable in the address of a link',
  ],
  [/<\uFFFB|\uFFFB[/?#][\w\uFFFC]/, () => 'can’t add anything to {{url}} in a link'],
  [/<[@#!][^<>]*\uFFFC/, () => 'can’t have a variable in a mention. A variable for a person is already a mention'],
  [/<#\w/, () => 'has a channel link that Slack can’t read. Use the channel’s ID, as in <#C0123ABCD|releases>'],
  [/<!date/, () => 'has a date that Slack can’t read. Write it as <!date^1798761600^{date}|January 1>'],
  [
    /<[@!]\w/,
    () => 'has a mention that Slack can’t read. Write @here, <@U0123ABCD|Ben> or <!subteam^S0123ABCD|support>',
  ],
  [/\]\((?:https?|mailto|tel|slack):/, () => 'has a Markdown link. Write links as <https://example.com|text>'],
  [
    /<(?:https?:|mailto:|tel:|slack:|[^\s<>|]*\|)/i,
    () => 'has a broken link. Write links as <https://example.com|text>',
  ],
  [/<\/?[a-z]/i, () => 'has HTML, which Slack can’t show. Write *bold* or _italic_, and &lt; for a < sign'],
  [/&(?!amp;|lt;|gt;)(?:[a-z]{2,8}|#x?[\da-f]+);/, (code) => `has ${code}, which Slack can’t show. Type the character`],
  [/```/, () => 'has ``` without a second ``` to end the code block'],
  [/^#{2,6} /m, () => 'has a Markdown heading. Write it as *Heading*'],
  [
    /(?<![\p{L}\p{N}*_~])(?:\*\*|__|~~)(?=[\p{L}\p{N}\uFFFC].*(?:\*\*|__|~~))/u,
    ([mark]) => `has a double ${mark}${mark}. Write ${mark}text${mark} with one ${mark} on each side`,
  ],
  [
    /(?<![\p{L}\p{N}\uFFFC*_])[*_`](?=[\p{L}\p{N}\uFFFC])/u,
    (mark) => `has a ${mark} without a matching one. Write ${mark}text${mark} within one line`,
  ],
];

/** Stands for parsed markup. A digit counts as a word for the patterns above, but can't begin an HTML tag. */
const VALID_MARKUP = '0';

/** Masks what was parsed. A bare URL keeps a scheme, so that a variable right after it is detected. */
function maskParsed({ text, url, slack, styles, block }: TextRun): string {
  if (block === 'code' || styles?.includes('code') || slack) return VALID_MARKUP;
  if (url === undefined || text === OWN_URL) return text;
  return url.startsWith('http') && isBareLink(text, url) ? 'https://' : VALID_MARKUP;
}

/** Returns the first problem that would keep the text from rendering as intended. */
export function markupProblem(markup: string): string | undefined {
  const unparsedText = parseMarkup(markup)
    .map((runs) => runs.map(maskParsed).join(''))
    .join('\n');
  for (const [pattern, describe] of BROKEN) {
    const match = pattern.exec(unparsedText);
    if (match) return describe(match[0]);
  }
  return undefined;
}

/** Titles are plain text, both in Slack headers and in email subjects. */
export const labelMarkupProblem = (markup: string): string | undefined =>
  runsOf(markup)
    .map(({ text, url, slack }) => {
      if (slack?.type === 'emoji')
        return emojiNamed(slack.name) ? undefined : `can’t show ${text}. Paste the emoji itself`;
      const isLink = url !== undefined && !isBareLink(text, url);
      return slack || isLink ? 'can’t have links or mentions. Put them in the message' : undefined;
    })
    .find(Boolean);
