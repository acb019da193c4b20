import type { Instant } from '../../base/shared/brand';
import { oneLine } from '../../clients/mail/text';
import type { ChangeSection } from '../../site/subjects/core/comparison/change-section';
import { type Line, quoteTypedLines, type TextSpan } from './fill';
import { type Phrase, phrase } from './phrase';
import { shortComment, wholeWords } from './variables';

type Labeled<T> = { readonly label: Phrase; readonly value: T };

/** The facts that a reader needs for a decision. Channels, comments and people without an account never get them. */
export type Review = {
  /** The requester's note. */
  readonly note?: string;
  /** Set if the note is about earlier content. */
  readonly noteLabel?: string;
  /** Set if the note came with an earlier request, so that words such as "before noon" need their date. */
  readonly noteAt?: Instant;
  /** Mostly comments of earlier steps and rounds. */
  readonly remarks: readonly {
    /** Without a value, this is a sentence. */
    readonly label: Phrase;
    readonly value?: string;
    /** The value isn't shortened, and keeps its lines. */
    readonly isWhole?: boolean;
    /** The value is no one's words, and so gets no quotation marks. */
    readonly isFact?: boolean;
  }[];
  readonly fields: readonly Labeled<Phrase>[];
};

/** Reports a change to the subject. Every reader sees the heading; the rest has the same restrictions as a review. */
export type SubjectChangeNote = {
  readonly sections: readonly ChangeSection[];
  /** Set if the change is why the message was sent or updated. Otherwise it follows the body. */
  readonly isFirst: boolean;
  /** Set if the review's remarks stand directly above the changes, instead of below them. */
  readonly followsRemarks?: boolean;
};

const toLine = (parts: Phrase, formatting: Omit<TextSpan, 'part'> = {}): Line =>
  parts.map((part) => ({ ...formatting, part }));

const labeledLine = (label: Phrase, text: string): Line => [
  ...toLine(phrase`${label}:`, { styles: ['bold'] }),
  ...toLine([` ${text}`]),
];

function shortened(comment: string): string {
  const short = shortComment(comment);
  return short.endsWith('…') && short !== oneLine(comment) ? `“${short}” (shortened)` : `“${short}”`;
}

export const datedNoteLabel = ({ noteLabel = 'Note', noteAt: at }: Pick<Review, 'noteLabel' | 'noteAt'>): Phrase =>
  at === undefined ? [noteLabel] : phrase`${noteLabel} (${{ at, slackFormat: '{date_short}' }})`;

/** Leaves out the fields, which each surface lays out in its own way. */
export function reviewLines(review: Review): readonly Line[] {
  const { note = '', remarks } = review;
  const noteLines = note
    .split(/\r\n?|\n/)
    .filter((line) => line.trim() !== '')
    .map((line, index) => (index === 0 ? labeledLine(datedNoteLabel(review), line) : toLine([line])));
  return [...noteLines, ...remarks.flatMap(remarkLines)];
}

export function remarkLines({ label, value, isWhole, isFact }: Review['remarks'][number]): readonly Line[] {
  if (value === undefined) return [toLine(label)];
  if (isFact) return [labeledLine(label, oneLine(value))];
  if (!isWhole) return [labeledLine(label, shortened(value))];
  const words = wholeWords(value);
  if (!words.includes('\n')) return [labeledLine(label, `“${words}”`)];
  return quoteTypedLines([...labeledLine(label, ''), { part: words }]);
}
