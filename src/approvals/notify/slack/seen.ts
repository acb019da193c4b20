import type { UserAction } from '../../../messaging/bridge/engine';
import { digestIn } from '../../core/content/baselines';
import { SEEN_EARLIER, seenOf } from '../../core/content/seen';
import { editMarkOf, toEditMark } from '../../core/editors/vouching';
import type { Approval } from '../../core/model';
import { hasChangedSinceShown } from '../hidden';

/**
 * A decision must say which content the person saw. That mark, `seen`, travels to Slack and back in these forms:
 *
 * - The block ID in a message: `actions-<sequence>|<seen>`
 * - The block ID in the "Read and decide" dialog: `dialog:<row of buttons>:<side>:<part>:<digest>|<seen>`
 * - A form's metadata, which arrives as `action.seen`: `<seen>` or the dialog's block ID, optionally after `public|`
 */

/** A button block's ID also encodes which content the message shows, because menu values are too short to hold that. */
export const blockIdOf = (name: string, seen: string): string => `${name}|${seen}`;

/**
 * Identifies the content that the person saw. Buttons from an earlier app version lack this information, so the person
 * is assumed to have seen the stored content if the message was rendered after the last change.
 */
export function seenIn(approval: Approval, action: Pick<UserAction, 'seen' | 'block' | 'message'>): string {
  const [blockName = '', seenInBlock] = (action.block ?? '').split('|');
  const seen = action.seen?.split('|').at(-1) ?? seenInBlock;
  if (seen !== undefined) return seen;
  const drawnSequence = Number(/^(?:actions|reminder)-(\d+)$/.exec(blockName)?.[1] ?? action.message?.shown ?? 0);
  return drawnSequence >= (approval.changedFrom ?? 0) ? seenOf(approval) : SEEN_EARLIER;
}

const PUBLIC = 'public|';

/** A form's metadata: what it showed, and whether it said that the customer can read its comment. */
export const formMetadata = (seen: string, isPublic: boolean): string => `${isPublic ? PUBLIC : ''}${seen}`;

export const isPublicForm = (metadata: string | undefined): boolean => metadata?.startsWith(PUBLIC) === true;

/**
 * Where the reader is in the dialog: on the changes or the text, and on which part, counted from 0. `digest` identifies
 * the text shown. Unlike `seen`, it also changes with edits that the approval ignores.
 */
export type Bookmark = {
  readonly side: 'changes' | 'text';
  readonly part: number;
  readonly digest: string;
  readonly seen: string;
};

/** The `digest` of a dialog that shows no text. */
export const NO_TEXT = '';

export const dialogBlockId = (row: string, { side, part, digest, seen }: Bookmark): string =>
  blockIdOf(`dialog:${row}:${side}:${part}:${digest}`, seen);

/** Undefined outside the dialog. A form that was opened there has its button's block ID as `seen`. */
export function bookmarkIn(action: Pick<UserAction, 'seen' | 'block'>): Bookmark | undefined {
  const [, side, part, digest = '', seen = ''] =
    /^(?:public\|)?dialog:\w+:(\w+):(\d+):(.*)\|(.*)$/.exec(action.seen ?? action.block ?? '') ?? [];
  return side === 'changes' || side === 'text' ? { side, part: Number(part), digest, seen } : undefined;
}

const LIST_BLOCK = 'to-do:';

/** A notice's button in App Home counts for the edits that App Home showed, and not for those in the notice. */
export const listBlockId = (token: string, editMark = SEEN_EARLIER): string => blockIdOf(LIST_BLOCK + token, editMark);

/** Identifies the edits that the person had in view when they selected Request again. */
export function editMarkIn(approval: Approval, { block, message }: Pick<UserAction, 'block' | 'message'>): string {
  if (block?.startsWith(LIST_BLOCK)) return block.slice(block.indexOf('|') + 1);
  // Without its row, Baton doesn't know which edits the message shows.
  if (message === undefined || message.hidden) return SEEN_EARLIER;
  if (!hasChangedSinceShown(approval, message)) return editMarkOf(approval);
  // A move is a change too, but is no edit and redraws no message. So the content that the buttons name decides.
  return toEditMark(digestIn(seenIn(approval, { block, message })));
}

/** The metadata of an answer's form names its question, because a message can be about several. */
export const answerFormMetadata = (question: number): string => `question:${question}`;

export function questionInForm(metadata: string | undefined): number | undefined {
  const [, sequence] = /^question:(\d+)$/.exec(metadata ?? '') ?? [];
  return sequence === undefined ? undefined : Number(sequence);
}
