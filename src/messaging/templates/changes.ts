import type { KnownBlock } from '@slack/types';
import type { ShownFiles } from '../../base/shared/attachments/shown-files';
import { toPersonId } from '../../base/shared/brand';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { People } from '../../site/people/core/model';
import type { ChangeSection, NamedEditor } from '../../site/subjects/core/comparison/change-section';
import { plainPassage, shownPieces } from '../../site/subjects/core/comparison/changed-lines';
import { captionOf, isWebLink, type Passage } from '../../site/subjects/core/document';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import { fileLines } from './attachments';
import type { Line, TextSpan } from './fill';
import { nameIn, type Phrase, phrase } from './phrase';
import { richTextOf } from './rich-text';

/**
 * Renders what changed in a subject, for messages and Slack views. Each section has a heading, who approved and who
 * edited, and quoted passages with removed words struck out and added words in bold.
 */

export const COMPARE_LABEL = 'Compare in Confluence';

export const MAX_CHANGE_CHARS = 5_000;

const STYLES = { removed: 'strike', added: 'bold' } as const;

const BLANK_LINE: Line = [];

type Approved = NonNullable<ChangeSection['approved']>;

const toName = (person: NamedEditor): TextWithPeople[number] => (person === 'you' ? person : { person });

/** " by Ben, Cleo and 2 others" */
function byPeople(people: readonly NamedEditor[], others: number, hasReader = false): TextWithPeople {
  const othersText = others === 1 ? '1 other' : `${others} others`;
  const names = [...(hasReader ? ['you'] : []), ...people.map(toName), ...(others === 0 ? [] : [othersText])];
  function separatorBefore(index: number): string {
    if (index === 0) return ' by ';
    return index === names.length - 1 ? ' and ' : ', ';
  }
  return names.flatMap((name, index) => [separatorBefore(index), name]);
}

export const approvedBy = ({ by, others = 0, isByReader }: Approved): TextWithPeople =>
  isByReader && by.length + others === 0 ? ['You approved it'] : ['Approved', ...byPeople(by, others, isByReader)];

const MAX_EARLIER_EDITORS = 4;

/** "Last edited by Eva, and earlier by Dev". Empty without editors. */
export function editedByPhrase([last, ...earlier]: readonly NamedEditor[]): TextWithPeople {
  if (last === undefined) return [];
  const rest = byPeople(earlier.slice(0, MAX_EARLIER_EDITORS), earlier.slice(MAX_EARLIER_EDITORS).length);
  return ['Last edited by ', toName(last), ...(rest.length === 0 ? [] : [', and earlier', ...rest])];
}

/**
 * The heading, and who approved. The date of the approval follows the approvers, or the heading if nothing has changed
 * since.
 */
export function openingOf({
  heading,
  approved,
  rejectedAt,
  isUnchanged,
}: Pick<ChangeSection, 'heading' | 'approved' | 'rejectedAt' | 'isUnchanged'>): readonly [Phrase, ...Phrase[]] {
  const onDate = (at: number) => phrase` on ${{ at, slackFormat: '{date_short}' }}`;
  if (rejectedAt !== undefined && isUnchanged) return [phrase`${heading}${onDate(rejectedAt)}`];
  if (approved === undefined) return [[heading]];
  const date = onDate(approved.at);
  if (!isUnchanged) return [[heading], phrase`${approvedBy(approved)}${date}`];
  const isByPeople = approved.isByReader || approved.by.length > 0;
  return [phrase`${heading}${date}`, ...(isByPeople ? [approvedBy(approved)] : [])];
}

/** For places without styles or links. */
export const changePhrases = (sections: readonly ChangeSection[]): readonly Phrase[] =>
  sections.flatMap(({ editedBy, sentences, passages, notes, ...section }) => [
    ...openingOf(section),
    ...(editedBy ? [editedByPhrase(editedBy)] : []),
    ...[...sentences, ...passages.map(plainPassage), ...notes].map(splitAtPeople),
  ]);

/**
 * The sections as formatted lines. Only their sentences can mention people. Elsewhere people become plain names,
 * because a mention can't be struck out. `isStyled` is false for the plain-text part of an email.
 */
export function changeLines(sections: readonly ChangeSection[], people: People, isStyled = true): readonly Line[] {
  const toLine = (text: string | Phrase, formatting: Omit<TextSpan, 'part'> = {}): Line =>
    (typeof text === 'string' ? splitAtPeople(text) : text).map((part) => ({
      ...formatting,
      part: typeof part === 'object' && 'person' in part ? nameIn(people, toPersonId(part.person)) : part,
    }));

  function quote(passage: Passage): readonly Line[] {
    if (!isStyled) return [toLine(plainPassage(passage))];
    const caption = captionOf(passage);
    return [
      ...(caption === '' ? [] : [toLine(caption, { block: 'quote', styles: ['italic'] })]),
      shownPieces(passage).flatMap(({ text, mark, href = '' }) =>
        toLine(text, { block: 'quote', mark, styles: mark && [STYLES[mark]], url: isWebLink(href) ? href : undefined }),
      ),
      BLANK_LINE,
    ];
  }

  return sections.flatMap(({ editedBy, url, sentences, passages, notes, ...section }, index) => [
    ...(index === 0 ? [] : [BLANK_LINE]),
    ...openingOf(section).map((text, line) => toLine(text, line === 0 ? { styles: ['bold'] } : {})),
    ...(editedBy ? [toLine(editedByPhrase(editedBy))] : []),
    ...(url ? [toLine(COMPARE_LABEL, { url })] : []),
    ...sentences.map((sentence) => splitAtPeople(sentence).map((part) => ({ part }))),
    ...passages.flatMap(quote),
    ...notes.map((note) => toLine(note)),
  ]);
}

/** The changes, the excerpt, and the files as one block of a view, or none. */
export function changeBlocks(
  sections: readonly ChangeSection[],
  people: People,
  excerpt = '',
  files?: ShownFiles,
): KnownBlock[] {
  const lines: Line[] = [
    ...changeLines(sections, people),
    BLANK_LINE,
    [{ part: excerpt, block: 'quote' }],
    BLANK_LINE,
    ...fileLines(files),
  ];
  const elements = richTextOf(lines, people, MAX_CHANGE_CHARS);
  return elements.length === 0 ? [] : [{ type: 'rich_text', elements }];
}
