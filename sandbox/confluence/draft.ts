/** What a visitor has entered for a page. `text` is missing if the page is formatted. */
export type PageDraft = { title: string; text?: string };

const MAX_TITLE_CHARS = 255;
/** Baton can show the changes of a text this long, in any script. */
const MAX_TEXT_CHARS = 100_000;

const LINE_BREAKS = /\r\n|[\r\v\f\u0085\u2028\u2029]/g;
/** Byte order marks, and the characters that XML can't hold. */
const UNPRINTABLE = /(?![\n\t])[\p{Cc}\p{Cs}\uFEFF\uFFFE\uFFFF]/gu;

export const cleanText = (pasted: string): string => pasted.replace(LINE_BREAKS, '\n').replace(UNPRINTABLE, '');
export const cleanTitle = (pasted: string): string => cleanText(pasted).replace(/\s+/g, ' ').trim();

/** Says what to change before a cleaned draft can be published. `takenTitles` are those of the space's other pages. */
export function problemWith({ title, text }: PageDraft, takenTitles: readonly string[]): string | undefined {
  if (isBlank(title)) return 'Enter a title.';
  if (title.length > MAX_TITLE_CHARS) return tooLong('title', title, MAX_TITLE_CHARS);
  if (takenTitles.some((taken) => taken.toLowerCase() === title.toLowerCase()))
    return `This space already has a page called “${title}”. Choose another title.`;
  if (text === undefined) return undefined;
  if (isBlank(text)) return 'Enter or paste the text of the page.';
  return text.length > MAX_TEXT_CHARS ? tooLong('text', text, MAX_TEXT_CHARS) : undefined;
}

const isBlank = (text: string): boolean => !/[^\s\p{Cf}]/u.test(text);

const tooLong = (field: string, { length }: string, maxChars: number): string =>
  `The ${field} has ${length.toLocaleString('en-US')} characters. Shorten it to ${maxChars.toLocaleString('en-US')} or fewer.`;
