import { shiftedTo } from '../../support/local-time';

/** The members of Slack's blocks and elements that carry words. */
type Part = {
  readonly type?: string;
  readonly text?: string | Part;
  readonly fields?: readonly Part[];
  readonly elements?: readonly Part[];
  readonly accessory?: Part;
  readonly style?: { readonly strike?: boolean };
  readonly user_id?: string;
  readonly timestamp?: number;
  readonly format?: string;
  readonly name?: string;
};

export type Content = { readonly text?: string; readonly blocks: readonly unknown[] };

const GAPS: Readonly<Record<string, string>> = {
  rich_text: '\n',
  rich_text_list: '\n',
  rich_text_section: '',
  rich_text_quote: '',
};

/** Like "Mon 12 Oct", in UTC and in no machine's language. */
const formatDay = (at: number): string => new Date(at).toUTCString().slice(0, 11).replace(',', '');
const formatHour = (at: number): string => new Date(at).toISOString().slice(11, 16);
export const formatTime = (at: number, timeZone = 'UTC'): string =>
  `${formatDay(shiftedTo(timeZone, at))} ${formatHour(shiftedTo(timeZone, at))}`;

/** A Slack message or view as its reader sees it. Buttons are in [brackets], and ~this~ is struck through. */
export const toPlainText = (content: Content, names: Readonly<Record<string, string>>, timeZone = 'UTC'): string =>
  toMarkup(content)
    .replace(/<@(\w+)[^>]*>/g, (_, id: string) => `@${names[id] ?? id}`)
    .replace(/<!date\^(\d+)\^([^|>]*)[^>]*>/g, (_, seconds: string, format: string) =>
      format
        .replace(/\{date\w*\}/, formatDay(shiftedTo(timeZone, Number(seconds) * 1000)))
        .replace('{time}', formatHour(shiftedTo(timeZone, Number(seconds) * 1000))),
    )
    .replace(/<[^|>]+\|([^>]*)>/g, '$1')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');

export const toMarkup = ({ text = '', blocks }: Content): string =>
  blocks.length === 0 ? text : (blocks as readonly Part[]).map(flatten).filter(Boolean).join('\n');

function flatten(part: Part): string {
  const { type = '', text, fields = [], elements = [], accessory } = part;
  if (type === 'overflow') return '[⋯]';
  if (type === 'user') return `<@${part.user_id}>`;
  if (type === 'emoji') return `:${part.name}:`;
  if (type === 'date') return `<!date^${part.timestamp}^${part.format}>`;
  if (typeof text === 'string') return part.style?.strike ? `~${text}~` : text;

  const children = [text, ...fields, ...elements, accessory].filter((each) => each !== undefined);
  const words = children.map(flatten).join(fields.length > 0 ? '\n' : (GAPS[type] ?? ' '));
  if (type === 'button') return `[${words}]`;
  return type === 'rich_text_quote' ? words.replace(/^/gm, '> ') : words;
}
