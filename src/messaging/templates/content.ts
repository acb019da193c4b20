import { isExternal, toPersonId } from '../../base/shared/brand';
import type { People } from '../../site/people/core/model';
import type { Subject } from '../../site/subjects/core/model';
import { hiddenSubject } from '../../site/subjects/core/view';
import type { Notification } from '../core/model';
import { accessIn } from '../core/sight';
import { customTextIn, type Wording } from '../core/wording';
import { hasLabel, type Statement } from './catalog';
import { fillBody, fillLabel, type Line } from './fill';
import { type Part, type Phrase, phrase } from './phrase';
import { fullNameOf, SUBJECT_VARIABLES, shortComment, type Value } from './variables';

/** The content of a message, before it is rendered for Slack, email or a comment. All strings are plain text. */
export type Content = Statement & {
  /** Shown after the label: the subject, or another name such as that of a schedule. */
  readonly about?: Subject | string;
  /** Fixed lines after the body, which sites can't customize. */
  readonly notes?: readonly Phrase[];
  /** Further lines that quote the subject. Channels, comments and people without an account never get them. */
  readonly quotes?: readonly Phrase[];
  /** The first lines of the subject. */
  readonly excerpt?: string;
  readonly list?: readonly { readonly subject: Subject; readonly note: Phrase }[];
  /** Shown as small print in Slack, as separate lines in email, and as bullets in a comment. */
  readonly facts?: readonly (string | Phrase)[];
  /** Shown after the facts, one per line. `comment` is shown only to readers who may see comments. */
  readonly details?: readonly { readonly text: Phrase; readonly comment?: string }[];
};

/** The reader of a message, and the site's custom texts. */
export type ReaderContext = {
  readonly row: Pick<Notification, 'recipient' | 'hidden' | 'isAccessUnknown'>;
  readonly people: People;
  readonly wording?: Wording;
  /** The time zone for emails, if the reader has chosen one. */
  readonly timeZone?: string;
  /** Set if an admin lets channels see the comments on decisions. */
  readonly commentsInChannels?: boolean;
};

/** The site's template filled with the content, without the parts that the readers may not see. */
export type Composed = {
  readonly headline: Phrase;
  readonly body: readonly Line[];
  readonly excerpt: string;
  readonly list: NonNullable<Content['list']>;
  readonly facts: readonly Phrase[];
  readonly details: readonly Phrase[];
};

type Surface = 'slack' | 'email' | 'comment';

/** The parts of a message that its readers may see. */
type Visibility = {
  readonly content: boolean;
  readonly comment: boolean;
  readonly quotes: boolean;
  readonly shown: (parts: Phrase) => Phrase;
};

export function compose(
  content: Content,
  { row, wording, commentsInChannels }: Omit<ReaderContext, 'people'>,
  surface: Surface,
): Composed {
  const { template, notes = [], quotes = [], excerpt = '', list = [], facts = [], details = [] } = content;
  const visibility = visibilityFor(row, surface, commentsInChannels);
  const { shown } = visibility;
  const about =
    typeof content.about === 'object' && !visibility.content
      ? hiddenSubject(content.about, accessIn(row))
      : content.about;
  const values = valuesOf({ ...content, about }, visibility);
  const custom = customTextIn(wording, template.id, typeof about === 'object' && about.kind === 'page');
  const { label, body } = (surface === 'email' ? custom?.email : undefined) ?? custom ?? template;
  const lines = fillBody(body, values);
  // Fall back to the default if a reply or comment turns out empty, because products reject an empty body.
  const bodyLines = lines.length > 0 || hasLabel(template) ? lines : fillBody(template.body, values);
  return {
    headline: hasLabel(template) ? headlineOf(fillLabel(label, values), about) : [],
    body: [
      ...bodyLines,
      ...[...notes, ...(visibility.quotes ? quotes : [])].map((note) => shown(note).map((part) => ({ part }))),
    ],
    excerpt: visibility.content ? excerpt.trim() : '',
    list,
    facts: facts.map((fact) => shown(phrase`${fact}`)).filter((fact) => fact.length > 0),
    details: details.map(({ text, comment }) =>
      shown(comment && visibility.comment ? phrase`${text}: “${shortComment(comment)}”` : text),
    ),
  };
}

function visibilityFor(
  { recipient, hidden }: ReaderContext['row'],
  surface: Surface,
  commentsInChannels = false,
): Visibility {
  const isChannel = surface === 'slack' && recipient === undefined;
  return {
    content: !hidden,
    comment: !hidden && (!isChannel || commentsInChannels) && surface !== 'comment',
    quotes: !hidden && surface !== 'comment' && recipient !== undefined && !isExternal(recipient),
    shown: (parts) => (isChannel ? parts.map(withoutAddress) : parts),
  };
}

function valuesOf({ template, values, about }: Content, visibility: Visibility): ReadonlyMap<string, Value> {
  const all = new Map<string, Value>();
  if (typeof about === 'object') {
    for (const [name, { of }] of Object.entries(SUBJECT_VARIABLES)) all.set(name, [of(about)]);
  }
  for (const [name, { reveals }] of Object.entries(template.variables)) {
    if (reveals === undefined || visibility[reveals]) all.set(name, visibility.shown(values[name] ?? []));
  }
  return all;
}

function headlineOf(label: Phrase, about: Content['about'] = ''): Phrase {
  const name = typeof about === 'string' ? about : fullNameOf(about);
  return phrase`${label}${label.length > 0 && name !== '' ? ': ' : ''}${name}`;
}

const withoutAddress = (part: Part): Part =>
  typeof part === 'object' && 'person' in part && isExternal(toPersonId(part.person)) ? 'an external approver' : part;

/** All parts that the content can show, regardless of which variables its template uses. */
export const partsIn = ({ values, notes = [], quotes = [], list = [], facts = [], details = [] }: Content): Phrase =>
  [
    ...Object.values(values),
    ...notes,
    ...quotes,
    ...list.map(({ note }) => note),
    ...facts,
    ...details.map(({ text }) => text),
  ].flatMap((each) => each ?? []);
