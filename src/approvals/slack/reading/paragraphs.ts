import { filesEnding, type ShownFiles } from '../../../base/shared/attachments/shown-files';
import { emailOf, isExternal, type PersonId } from '../../../base/shared/brand';
import { splitAtAddresses } from '../../../base/shared/text/addresses';
import { calendarDay, dayAndTime } from '../../../base/time/instant';
import type { ModalParagraph } from '../../../messaging/blocks/parts';
import { passageSpans, type Span } from '../../../messaging/blocks/passages';
import { editedByPhrase, openingOf } from '../../../messaging/templates/changes';
import type { ComposedMessage } from '../../../messaging/templates/content';
import { partsOf } from '../../../messaging/templates/fill';
import { formatPhrase, joinPhrases, type Phrase, phrase } from '../../../messaging/templates/phrase';
import { datedNoteLabel } from '../../../messaging/templates/review';
import type { ChangeSection } from '../../../site/subjects/core/comparison/change-section';
import { personToken } from '../../../site/subjects/core/person-token';
import type { ApprovalCard } from '../../notify/card';

/**
 * Turns an approval's card (its facts for one reader) and its changes into paragraphs of the "Read and decide" dialog.
 * People are written as placeholder tokens, so that only the names in the part on screen are looked up.
 */

export const paragraph = (...spans: readonly Span[]): ModalParagraph => ({ type: 'section', spans });
export const bold = (text: string): Span => ({ text, mark: 'heading' });

const inOneBlock = (lines: readonly ModalParagraph[]): readonly ModalParagraph[] =>
  lines.map((line, index) => ({ ...line, isTight: index > 0 }));

const person = (id: PersonId): string => (isExternal(id) ? emailOf(id) : personToken(id));

const textOf = (parts: Phrase, timeZone: string | undefined): string =>
  formatPhrase(parts, {
    text: String,
    person,
    time: (at, format) => (format === '{date_short}' ? calendarDay : dayAndTime)(at, timeZone),
  });

const sentencesOf = ({
  renewal,
  principal,
  formerHolder,
  isOwnRequest,
  answerNotes,
}: ApprovalCard): readonly Phrase[] => [
  ...(renewal ? [renewal] : []),
  ...(principal ? [phrase`You decide for ${{ person: principal }}.`] : []),
  ...(formerHolder ? [phrase`You decide in place of ${{ person: formerHolder }}.`] : []),
  ...(isOwnRequest ? [['This is your own request.']] : []),
  ...answerNotes,
];

/**
 * The paragraphs above the subject's text. If there is a `request`, its text is used, which already has the card's
 * sentences. `includedNote` warns of text that the page includes from other pages, and is shown once.
 */
export function cardParagraphs(
  card: ApprovalCard,
  request: ComposedMessage | undefined,
  timeZone: string | undefined,
  includedNote: string | undefined,
): readonly ModalParagraph[] {
  const { note, remarks, fields, attachments } = card;
  const linked = (words: string) =>
    splitAtAddresses(words, card.addresses ?? []).map(({ text, isAddress }) => ({ text, href: isAddress && text }));
  const labeled = (name: string, text: string | undefined): ModalParagraph =>
    text === undefined ? paragraph({ text: name }) : paragraph(bold(`${name}: `), ...linked(text));
  const sentences = request
    ? [...request.body.map(partsOf), joinPhrases(request.facts, ' · '), ...request.details]
    : sentencesOf(card);
  const texts = sentences.map((sentence) => textOf(sentence, timeZone));
  if (includedNote && !texts.includes(includedNote)) texts.push(includedNote);
  return inOneBlock([
    ...texts.map((text) => paragraph({ text })),
    ...fields.map(({ name, text }) => labeled(name, text)),
    ...(attachments ? [filesParagraph(attachments)] : []),
    ...(note ? [labeled(textOf(datedNoteLabel(card), timeZone), note)] : []),
    ...remarks.map(({ label, value }) => labeled(textOf(label, timeZone), value)),
  ]);
}

const filesParagraph = (files: ShownFiles): ModalParagraph =>
  paragraph(
    bold(`${files.label}:`),
    ...files.links.flatMap(({ name, url }, index) => [{ text: index === 0 ? ' ' : ', ' }, { text: name, href: url }]),
    { text: filesEnding(files) },
  );

export function* sectionParagraphs(section: ChangeSection, timeZone: string | undefined): Generator<ModalParagraph> {
  const { editedBy, sentences, passages, notes } = section;
  const [heading = '', ...approvers] = openingOf(section).map((sentence) => textOf(sentence, timeZone));
  const lines = [...approvers, ...(editedBy ? [textOf(editedByPhrase(editedBy), timeZone)] : []), ...sentences];
  yield* inOneBlock([paragraph(bold(heading)), ...lines.map((text) => paragraph({ text }))]);
  for (const passage of passages) yield { type: 'quote', spans: passageSpans(passage) };
  yield* notes.map((text) => paragraph({ text }));
}
