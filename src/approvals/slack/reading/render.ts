import type { ActionsBlock, KnownBlock, ModalView } from '@slack/types';
import type { PersonId } from '../../../base/shared/brand';
import { dayAndTime } from '../../../base/time/instant';
import {
  actions,
  context,
  escapeUrl,
  header,
  label,
  mrkdwn,
  nameOfSubject,
  peopleInWorkspace,
  plain,
  productOf,
  sentenceIn,
} from '../../../messaging/blocks/elements';
import {
  documentParagraphs,
  type ModalParagraph,
  type Part,
  paragraphBlocks,
  partAt,
} from '../../../messaging/blocks/parts';
import { title } from '../../../messaging/bridge/views';
import { namedIn, type Sentence } from '../../../messaging/core/inbox';
import type { ComposedMessage } from '../../../messaging/templates/content';
import {
  accountsNamed,
  formatPhrase,
  joinPhrases,
  nameIn,
  type Phrase,
  plainFormat,
} from '../../../messaging/templates/phrase';
import type { People } from '../../../site/people/core/model';
import { listsChanges } from '../../../site/subjects/core/comparison/change-section';
import type { Subject } from '../../../site/subjects/core/model';
import { peopleIn } from '../../../site/subjects/core/person-token';
import { type ApprovalCard, pageFactsOf } from '../../notify/card';
import { READING_FORMS } from '../../notify/slack/actions';
import { button, decisionButtons, messageButtons } from '../../notify/slack/buttons';
import { type Bookmark, dialogBlockId } from '../../notify/slack/seen';
import { itemOf } from '../../notify/words/status';
import type { Reading } from '../../process/reading';
import { bold, cardParagraphs, paragraph, sectionParagraphs } from './paragraphs';

/**
 * Draws the "Read and decide" dialog. It has two sides, the changes and the whole text. Each side is split into parts
 * that fit a modal, and one part is shown at a time.
 */

/** What one reader, whose access is confirmed, can read about one approval. */
export type DialogContent = {
  readonly subject: Subject;
  readonly version?: number;
  readonly isTooLarge?: boolean;
  /** Set if the site keeps the text out of Slack. `reading` then only says which parts changed. */
  readonly isTitlesOnly?: boolean;
  readonly reading: Reading;
  readonly card: ApprovalCard;
  /** Set if the request is only a line of a list, so that the dialog has to say all that it would. */
  readonly request?: ComposedMessage;
  /** The small print below the title. */
  readonly facts?: readonly Phrase[];
  readonly token: string;
  readonly seen: string;
  readonly timeZone?: string;
  /** Why the reader can't decide. */
  readonly refusal?: Sentence;
};

export type DialogPosition = Pick<Bookmark, 'side' | 'part'> & {
  readonly hasChanged?: boolean;
  readonly isUnsaved?: boolean;
};

type DialogPart = Part & Omit<DialogPosition, 'part'>;

/** Separates Baton's words from the subject's. */
const DIVIDER: ModalParagraph = { type: 'divider', spans: [] };
const SMALL_PRINT_CHARS = 2_000;

/** Sections that list no changes, such as "Same text as approved", have no side of their own. */
const hasChangesSide = ({ reading, isTitlesOnly }: DialogContent): boolean =>
  !isTitlesOnly && listsChanges(reading.sections);

/** Falls back to the start of the text if there are no changes. */
export function dialogPart(content: DialogContent, { part, ...wanted }: DialogPosition): DialogPart {
  const side = hasChangesSide(content) ? wanted.side : 'text';
  return { ...wanted, side, ...partAt(paragraphsOf(content, side), side === wanted.side ? part : 0) };
}

/** Both sides begin with the card, because a decision also covers the field values in it. */
function* paragraphsOf(content: DialogContent, side: Bookmark['side']): Generator<ModalParagraph> {
  const { card, request, reading, timeZone } = content;
  yield* cardParagraphs(card, request, timeZone, reading.included);
  if (side === 'changes') {
    yield DIVIDER;
    yield* changeParagraphs(content);
    return;
  }
  if (!hasChangesSide(content)) yield* changeParagraphs(content);
  yield DIVIDER;
  yield* textParagraphs(content);
}

function* changeParagraphs({ reading, timeZone }: DialogContent): Generator<ModalParagraph> {
  for (const section of reading.sections) yield* sectionParagraphs(section, timeZone);
}

function textParagraphs({ subject, reading, isTooLarge, isTitlesOnly }: DialogContent): Iterable<ModalParagraph> {
  if (isTitlesOnly) {
    const link = { text: `Read the ${itemOf(subject)} in ${productOf(subject)}`, href: subject.url };
    return [paragraph({ text: 'An admin keeps the content out of Slack. ' }, link, { text: '.' })];
  }
  if (isTooLarge) return [paragraph({ text: 'This page is too large to show here. Read it in Confluence.' })];
  if (reading.text.length === 0)
    return [paragraph({ text: `This ${itemOf(subject)} has no text to approve.`, mark: 'caption' })];
  return documentParagraphs(reading.text);
}

export const namedInDialog = (
  { refusal, facts = [] }: DialogContent,
  { paragraphs }: DialogPart,
): readonly PersonId[] => [
  ...namedIn(refusal ? [refusal] : []),
  ...accountsNamed(facts.flat()),
  ...paragraphs.flatMap(({ spans }) => spans.flatMap(({ text }) => peopleIn(text))),
];

export function renderDialog(content: DialogContent, part: DialogPart, people: People): ModalView {
  const { subject, reading, card, request, token, seen, timeZone, refusal } = content;
  const { side, index, count } = part;
  // A request in a list has no message of its own, so the dialog offers all of its actions.
  const buildButtons = request ? buttonsWithoutLink : decisionButtons;
  const bookmark = { side, part: index, digest: reading.digest, seen };
  const row = (name: string, elements: ActionsBlock['elements']): KnownBlock[] =>
    elements.length === 0 ? [] : [{ ...actions(elements), block_id: dialogBlockId(name, bookmark) }];
  const draw = (paragraphs: readonly ModalParagraph[]): KnownBlock[] =>
    paragraphBlocks(paragraphs, (id) => nameIn(people, id));
  return {
    type: 'modal',
    callback_id: 'read',
    title: title(READING_FORMS.read.title),
    close: label('Close'),
    blocks: [
      header(nameOfSubject(subject) || 'Untitled'),
      ...smallPrint(content, part, people),
      ...row('sides', sideButtons(content, side)),
      ...draw([
        noticeOf(subject, part),
        ...(index > 0 && part.paragraphs[0]?.type !== 'divider' ? [DIVIDER] : []),
        ...part.paragraphs,
      ]),
      ...row('parts', [
        ...(index > 0 ? [button('read-previous', token)] : []),
        ...(index + 1 < count ? [button('read-next', token)] : []),
      ]),
      { type: 'divider' },
      ...(refusal === undefined
        ? row('decisions', buildButtons(subject, token, { ...card.offers, timeZone }))
        : [{ type: 'section', text: mrkdwn(sentenceIn(peopleInWorkspace(undefined, people), refusal)) } as const]),
    ],
  };
}

/** The link to the subject stands at the top already. */
const buttonsWithoutLink: typeof decisionButtons = (subject, token, offers) =>
  messageButtons(subject, token, offers).filter((element) => !('url' in element));

/** The facts are plain text, because they have names that people chose. */
function smallPrint(
  { subject, version, facts = [], timeZone }: DialogContent,
  { index, count }: Part,
  people: People,
): KnownBlock[] {
  const all = count > 1 ? [...facts, [`Part ${index + 1} of ${count}`]] : facts;
  const format = plainFormat(people, (at) => dayAndTime(at, timeZone));
  const text = formatPhrase(joinPhrases(all, ' · '), format);
  const [linkText = `Open in ${productOf(subject)}`] = pageFactsOf({ version });
  const link = mrkdwn(`<${escapeUrl(subject.url)}|${linkText}>`);
  return context(text === '' ? [link] : [plain(`${text} ·`, SMALL_PRINT_CHARS), link]);
}

function sideButtons(content: DialogContent, side: Bookmark['side']): ActionsBlock['elements'] {
  const { reading, token } = content;
  if (side === 'changes') return [button('read-text', token)];
  if (!hasChangesSide(content)) return [];
  const changes = button('read-changes', token);
  return [reading.count === 0 ? changes : { ...changes, text: label(`${changes.text.text} (${reading.count})`) }];
}

/** Says why the dialog has started over. Usually empty. */
function noticeOf(subject: Subject, { hasChanged, isUnsaved }: DialogPart): ModalParagraph {
  const changed = hasChanged ? `This ${itemOf(subject)} changed while you were reading.` : '';
  const separator = hasChanged ? ' ' : '';
  const unsaved = isUnsaved ? `${separator}Your decision wasn’t saved.` : '';
  return paragraph(bold(changed), { text: unsaved });
}
