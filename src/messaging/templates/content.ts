import type { ShownFiles } from '../../base/shared/attachments/shown-files';
import type { PersonId } from '../../base/shared/brand';
import type { ReaderZones } from '../../base/shared/steps/deadline-words';
import { oneLine } from '../../clients/mail/text';
import type { People } from '../../site/people/core/model';
import { headingOnly } from '../../site/subjects/core/comparison/change-section';
import type { Subject } from '../../site/subjects/core/model';
import { hiddenSubject } from '../../site/subjects/core/view';
import { withDeadlinesWorded } from '../blocks/deadline';
import type { Notification } from '../core/model';
import { accessIn } from '../core/stored-access';
import { type CustomText, customTextIn, type Wording } from '../core/wording';
import { fileLines } from './attachments';
import { hasLabel, type Statement } from './catalog';
import { changePhrases } from './changes';
import { fillBody, fillLabel, type Line, partsOf, quoteTypedLines } from './fill';
import { listIn, partIn, replacePersonPlaceholders, UNNAMED } from './language';
import { type Phrase, type PhrasePart, phrase } from './phrase';
import { type Review, remarkLines, reviewLines, type SubjectChangeNote } from './review';
import { type FieldValues, fieldEntries, SUBJECT_VARIABLES } from './subject-variables';
import { fullNameOf, shortComment, type VariableValue, wholeWords } from './variables';
import { type MessageSurface, type MessageVisibility, visibilityFor } from './visibility';

/**
 * An engine describes a message as `MessageContent`. `compose` picks the site's text or the default, fills in its
 * variables, and removes what the reader may not see. `slack.ts`, `mail.ts`, and `comment.ts` then lay out the result.
 */

/** A fact without a value is left out. `comment` is quoted, but only to readers who may see comments. */
export type LabeledFact = {
  readonly label: Phrase;
  readonly value: Phrase;
  /** `source` stands below the quote, as in "Cleo Dale rejected". */
  readonly comment?: { readonly text: string; readonly source: Phrase; readonly isWhole?: boolean };
  /** Set if the default text has this fact, so that only a site's own text needs it. */
  readonly isInDefaultText?: boolean;
};

/** The content of a message, before it is rendered for Slack, email or a comment. All strings are plain text. */
export type MessageContent = Statement & {
  /** A word that begins the title, whatever the site's text says. */
  readonly titlePrefix?: string;
  /** Shown after the label: the subject, or another name such as that of a schedule. */
  readonly about?: Subject | string;
  /** Set for a list of nothing but pages, which gets Confluence's text. */
  readonly isAboutPages?: boolean;
  /** The values of the variables for the subject's fields. */
  readonly fieldValues?: FieldValues;
  /** Names the subject by its title alone. */
  readonly isKeyOmitted?: boolean;
  /** The table of facts in an email. */
  readonly labeled?: readonly LabeledFact[];
  /** What changed in the subject. Sites can't customize it. */
  readonly changed?: SubjectChangeNote;
  /** Shorter values for the default text, where it would repeat the details. A site's own text gets the full ones. */
  readonly briefValues?: Statement['values'];
  /** A second text after the body, which has a template of its own. */
  readonly followedBy?: MessageContent;
  /** Fixed lines after the body, which sites can't customize. */
  readonly notes?: readonly Phrase[];
  /** Further lines that quote the subject. Channels, comments and people without an account never get them. */
  readonly quotes?: readonly Phrase[];
  /** The first lines of the subject. */
  readonly excerpt?: string;
  readonly attachments?: ShownFiles;
  readonly review?: Review;
  /** The web addresses that colleagues wrote, which become links in Slack. */
  readonly addresses?: readonly string[];
  readonly list?: readonly { readonly subject: Subject; readonly note: Phrase }[];
  /** Shown as small print in Slack, as separate lines in email, and as bullets in a comment. */
  readonly facts?: readonly (string | Phrase)[];
  /** Shown after the facts, one per line. `comment` is shown only to readers who may see comments. */
  readonly details?: readonly {
    readonly text: Phrase;
    /** Replaces `text` below the default heading, which it would repeat. */
    readonly briefText?: Phrase;
    readonly comment?: string;
    /** The comment isn't shortened, and keeps its lines. */
    readonly isWhole?: boolean;
  }[];
};

/** The reader of a message, and the site's custom texts. */
export type ReaderContext = {
  /** The notification that is being rendered. `hidden` means that its reader may not see the subject. */
  readonly row: Pick<Notification, 'recipient' | 'hidden' | 'isAccessUnknown' | 'outside'> &
    Partial<Pick<Notification, 'createdAt' | 'progress'>>;
  readonly people: People;
  readonly wording?: Wording;
  /** The time zone for due dates, and for times that Slack doesn't format. Those default to UTC. */
  readonly timeZone?: string;
  /** Set if an admin lets channels see the comments on decisions. */
  readonly commentsInChannels?: boolean;
  /** The path of Baton's page in Jira, for the link to the reader's settings. */
  readonly pagePath?: string;
};

/** The site's template filled with the content, without the parts that the readers may not see. */
export type ComposedMessage = {
  /** The title, followed by the name. */
  readonly headline: Phrase;
  readonly title: Phrase;
  readonly name: string;
  readonly labeled: readonly LabeledFact[];
  /** Shown directly above `changed`. */
  readonly leadingRemarks: readonly Line[];
  readonly changed: SubjectChangeNote;
  readonly body: readonly Line[];
  readonly excerpt: string;
  readonly files: readonly Line[];
  /** Shown before the excerpt. */
  readonly review: readonly Line[];
  /** The subject's details. An email has them in `labeled` too. */
  readonly fields: Review['fields'];
  readonly list: NonNullable<MessageContent['list']>;
  readonly facts: readonly Phrase[];
  /** A comment can have several lines, which `quoteTypedLines` sets apart. */
  readonly details: readonly Phrase[];
};

type ComposeContext = Omit<ReaderContext, 'people'> & Partial<Pick<ReaderContext, 'people'>>;

/** The site's own text for a message, if it has one. */
export const customTextFor = (
  { template, about, isAboutPages = typeof about === 'object' && about.kind === 'page' }: MessageContent,
  wording: Wording | undefined,
): CustomText | undefined => customTextIn(wording, template, isAboutPages);

/** `isCompact` is for a place that can't show a quote. There, a person's words have one line, and a comment is short. */
export function compose(
  content: MessageContent,
  reading: ComposeContext,
  surface: MessageSurface,
  { isCompact = false } = {},
): ComposedMessage {
  const { row, wording, commentsInChannels } = reading;
  const { template, notes = [], quotes = [], excerpt = '', list = [], facts = [], details = [] } = content;
  const custom = customTextFor(content, wording);
  const language = custom?.language;
  const visibility = visibilityFor(row, surface, commentsInChannels);
  const { maskAddresses } = visibility;
  const zones = readerZonesOf(reading, surface);
  const forReader = (parts: Phrase): Phrase => withDeadlinesWorded(maskAddresses(parts), zones);
  const about = visibleAbout(content, visibility, row);
  const emailText = surface === 'email' ? custom?.email : undefined;
  const { label, body } = emailText ?? custom ?? template;

  function valuesForReader(values: MessageContent['values'], { isRichText }: { isRichText: boolean }): Values {
    const visible = visibleValues({ ...content, about, values }, visibility, language, row.recipient);
    const worded = [...visible].map(
      ([name, value = []]) => [name, withDeadlinesWorded(value, zones, language)] as const,
    );
    return translateValues(new Map(worded), reading, language, isRichText);
  }

  const bodyLines = bodyOf(content, body, (values) =>
    valuesForReader(isCompact ? compactValues(template, values) : values, { isRichText: surface === 'slack' }),
  );
  const hasCustomBody = body !== template.body;
  const labeled = (content.labeled ?? []).filter(({ isInDefaultText }) => !isInDefaultText || hasCustomBody);
  const filledLabel = hasLabel(template)
    ? fillLabel(label, valuesForReader(compactValues(template, content.values), { isRichText: false }))
    : [];
  const title = withPrefix(content.titlePrefix, filledLabel);
  const name = nameOf({ ...content, about: omitsSubjectName(about, visibility, language) ? '' : about });
  const { leadingRemarks, review, fields } = reviewOf(content, visibility);
  const shownExcerpt = visibility.content ? excerpt.trim() : '';
  const isExcerptBelowRemark = shownExcerpt !== '' && review.length > 0 && content.review?.remarks.length !== 0;
  return {
    headline: headlineOf(title, name),
    title,
    name,
    labeled: visibleLabeledFacts([...fields, ...labeled], visibility, forReader),
    leadingRemarks,
    changed: visibleChanges(content, visibility),
    body: [
      ...bodyLines,
      ...(content.followedBy ? compose(content.followedBy, reading, surface, { isCompact }).body : []),
      ...notes.flatMap((note) => quoteTypedLines(forReader(note).map((part) => ({ part })))),
      ...(visibility.quotes ? quotes : []).map(
        (quote): Line => maskAddresses(quote).map((part) => ({ part, block: 'quote' })),
      ),
    ],
    excerpt: shownExcerpt,
    files: visibility.content ? fileLines(content.attachments) : [],
    review: isExcerptBelowRemark ? [...review, excerptLabel(about)] : review,
    fields,
    list,
    facts: facts.map((fact) => forReader(phrase`${fact}`)).filter((fact) => fact.length > 0),
    details: details.map(({ text, briefText = text, comment, isWhole }) => {
      const line = label === template.label ? briefText : text;
      if (!comment || !visibility.comment) return maskAddresses(line);
      return maskAddresses(phrase`${line}: “${commentText(comment, isWhole && !isCompact)}”`);
    }),
  };
}

/** A channel has many readers. Baton knows the zones of those whom its message names. */
function readerZonesOf({ row, people, timeZone }: ComposeContext, surface: MessageSurface): ReaderZones {
  const isChannel = surface === 'slack' && row.recipient === undefined;
  return isChannel ? [...(people?.values() ?? [])].map((person) => person.timeZone) : timeZone;
}

const commentText = (comment: string, isWhole = false): string =>
  isWhole ? wholeWords(comment) : shortComment(comment);

function compactValues({ variables }: Statement['template'], values: Statement['values']): Statement['values'] {
  const entries = Object.entries(values).map(([name, value]): [string, VariableValue] => {
    if (!variables[name]?.isTyped) return [name, value];
    const compact = variables[name].reveals === 'comment' ? shortComment : oneLine;
    return [name, value?.map((part) => (typeof part === 'string' ? compact(part) : part))];
  });
  return Object.fromEntries(entries);
}

/** Without a label, the excerpt would read as part of the comment or answer above it. */
function excerptLabel(about: MessageContent['about']): Line {
  const isPage = typeof about === 'object' && about.kind === 'page';
  return [{ part: isPage ? 'From the page:' : 'From the work item:', styles: ['bold'] }];
}

/** Replaces a subject that the reader may not see with a placeholder. */
function visibleAbout(
  { about }: MessageContent,
  visibility: MessageVisibility,
  row: ReaderContext['row'],
): MessageContent['about'] {
  const isHiddenSubject = typeof about === 'object' && !visibility.content;
  return isHiddenSubject ? hiddenSubject(about, accessIn(row)) : about;
}

/** `body` is the site's text, or else the default. `forReader` hides and translates values. */
function bodyOf(
  { template, values, briefValues }: MessageContent,
  body: string,
  forReader: (values: MessageContent['values']) => Values,
): readonly Line[] {
  const typed = Object.entries(values).flatMap(([name, value = []]) =>
    template.variables[name]?.isTyped ? value : [],
  );
  const fillDefault = () => fillBody(template.body, forReader({ ...values, ...briefValues }), typed);
  if (body === template.body) return fillDefault();
  const lines = fillBody(body, forReader(values), typed);
  // Fall back to the default if a reply or comment turns out empty, because products reject an empty body.
  return lines.length > 0 || hasLabel(template) ? lines : fillDefault();
}

type Values = ReadonlyMap<string, VariableValue>;

/** The placeholder for a hidden subject's name is in English, so texts in other languages omit it. */
const omitsSubjectName = (
  about: MessageContent['about'],
  visibility: MessageVisibility,
  language: string | undefined,
): boolean => typeof about === 'object' && !visibility.content && language !== undefined;

function subjectValues(subject: Subject, visibility: MessageVisibility, language: string | undefined): Values {
  const values = new Map<string, VariableValue>();
  for (const [name, { of, reveals }] of Object.entries(SUBJECT_VARIABLES)) {
    const text = reveals === 'name' && omitsSubjectName(subject, visibility, language) ? UNNAMED : of(subject);
    const isAllowed = reveals !== 'place' || visibility.place;
    if (text !== undefined && isAllowed) values.set(name, [text]);
  }
  return values;
}

/** The values of the subject's, the fields', and the template's variables. `language` is undefined for English. */
function visibleValues(
  content: MessageContent,
  visibility: MessageVisibility,
  language: string | undefined,
  reader: PersonId | undefined,
): Values {
  const { template, values, about, fieldValues = {} } = content;
  const templateValues = Object.entries(template.variables).map(
    ([name, { reveals, isList, isPerson }]): [string, VariableValue] => {
      const isAllowed = reveals === undefined || visibility[reveals];
      const value = isAllowed ? (values[name] ?? []) : [];
      if (language === undefined) return [name, visibility.maskAddresses(value)];
      const named = isPerson ? replacePersonPlaceholders(value, reader) : value;
      return [name, visibility.maskAddresses(isList ? listIn(language, named) : named, UNNAMED)];
    },
  );
  return new Map([
    ...(typeof about === 'object' ? subjectValues(about, visibility, language) : []),
    ...(visibility.quotes ? fieldEntries(fieldValues) : []),
    ...templateValues,
  ]);
}

function translateValues(
  values: Values,
  reading: ComposeContext,
  language: string | undefined,
  isRichText: boolean,
): Values {
  if (language === undefined) return values;
  const translate = (part: PhrasePart): PhrasePart => partIn({ ...reading, language, isRichText }, part);
  return new Map([...values].map(([name, value]) => [name, value?.map(translate)]));
}

function visibleChanges({ changed }: MessageContent, { quotes }: MessageVisibility): SubjectChangeNote {
  const { sections = [], isFirst = false } = changed ?? {};
  if (quotes) return { isFirst, sections };
  // Other readers get only the first heading, and only if the change is the reason for the message.
  return { isFirst, sections: isFirst ? sections.slice(0, 1).map(headingOnly) : [] };
}

function reviewOf(
  { review, changed }: MessageContent,
  { quotes }: MessageVisibility,
): Pick<ComposedMessage, 'leadingRemarks' | 'review' | 'fields'> {
  if (!quotes || review === undefined) return { leadingRemarks: [], review: [], fields: [] };
  const { remarks, fields } = review;
  if (!changed?.followsRemarks) return { leadingRemarks: [], review: reviewLines(review), fields };
  return { leadingRemarks: remarks.flatMap(remarkLines), review: reviewLines({ ...review, remarks: [] }), fields };
}

/** Leaves a title alone that already begins with the prefix. */
export function withPrefix(prefix: string | undefined, title: Phrase): Phrase {
  const [first] = title;
  if (prefix === undefined || (typeof first === 'string' && first.startsWith(prefix))) return title;
  return first === undefined ? [prefix] : phrase`${prefix} · ${title}`;
}

const headlineOf = (title: Phrase, name: string): Phrase =>
  phrase`${title}${title.length > 0 && name !== '' ? ': ' : ''}${name}`;

function nameOf({ template, about = '', isKeyOmitted }: MessageContent): string {
  if (!hasLabel(template)) return '';
  if (typeof about === 'string') return about;
  return isKeyOmitted ? about.title : fullNameOf(about);
}

const visibleLabeledFacts = (
  labeled: readonly LabeledFact[],
  { maskAddresses, comment: showsComments }: MessageVisibility,
  forReader: (parts: Phrase) => Phrase,
): readonly LabeledFact[] =>
  labeled
    .filter(({ value }) => value.length > 0)
    .map(({ label, value, comment }) => ({
      label: maskAddresses(label),
      value: forReader(value),
      comment:
        comment && showsComments
          ? { text: commentText(comment.text, comment.isWhole), source: maskAddresses(comment.source) }
          : undefined,
    }));

/** All parts that the content can show, regardless of which variables its template uses. */
export const partsIn = ({
  values,
  labeled = [],
  changed,
  followedBy,
  notes = [],
  quotes = [],
  review,
  list = [],
  facts = [],
  details = [],
}: MessageContent): Phrase =>
  [
    ...Object.values(values),
    followedBy && partsIn(followedBy),
    ...changePhrases(changed?.sections ?? []),
    ...notes,
    ...quotes,
    ...(review ? reviewLines(review).map(partsOf) : []),
    ...list.map(({ note }) => note),
    ...facts,
    ...[...(review?.fields ?? []), ...labeled].flatMap(({ label, value }) => [label, value]),
    ...details.map(({ text }) => text),
  ].flatMap((parts) => parts ?? []);
