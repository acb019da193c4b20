import type { PersonId } from '../../base/shared/brand';
import type { Notification, PlannedNotification } from '../../messaging/core/model';
import type { EndCheck } from '../../messaging/core/notifier';
import { type Phrase, phrase } from '../../messaging/templates/phrase';
import type { Approval, Step } from '../core/model';
import { actingRequester, isPortalRequest } from '../core/steps/stand-in';
import type { TurnTask } from '../core/turns/turn';
import type { ApprovalMessage, MessageSource } from './messages/message';
import { standInNote } from './messages/notice';
import { HOW_TO_REPLACE } from './words/passed-on';

export type NoticePredicate = (approval: Approval, notice: PlannedNotification) => boolean;
export type AskedPeopleSelector = (approval: Approval, notice: PlannedNotification) => readonly PersonId[];
/** Says when a notice is resolved. Returns undefined if the notice reports no state of this approval. */
export type NoticeEnd = (approval: Approval) => EndCheck | undefined;
export type NoticeRenderer = (source: MessageSource, step: Step) => ApprovalMessage;

/**
 * A notice informs one person without asking for a decision. It stands for a turn (`planning/turn-notices.ts`), reports an
 * event (`planning/event-rules.ts`), or reports a fault of delivery.
 */
export type NoticeType = {
  /** Stands beside the notice's own status in the history, so it must not read as if the notice itself had failed. */
  readonly label: string;
  /** Whether an unsent notice is no longer needed. */
  readonly isObsolete: NoticePredicate;
  readonly content: NoticeRenderer;
  /**
   * What keeps a sent notice true:
   * - A `NoticeEnd`, if it names a state or asks for something. It says "No action needed" once that has ended.
   * - `own-words`, if it is redrawn as the approval changes, and then says itself how things ended.
   * - `never`, if it only reports what happened. It then has no sentence that can become untrue.
   */
  readonly end: NoticeEnd | 'own-words' | 'never';
  /** Whether resending the notice after a failure would mislead the reader. */
  readonly isStale?: NoticePredicate;
  /** Whether Baton itself can't open the subject, in which case "a page you can't open" would be misleading. */
  readonly isOutOfReach?: NoticePredicate;
  /** Set if the notice stands for a turn. */
  readonly task?: TurnTask;
  /** Set instead if that turn has passed to the reader from someone else. */
  readonly passedTask?: TurnTask;
  /** Whether My work lists the notice until it is obsolete. */
  readonly isAwaited?: (approval: Approval, notice: PlannedNotification & Pick<Notification, 'isResolved'>) => boolean;
  /** The people who need to act on the notice. A fault's notice to a deactivated one goes to their stand-ins. */
  readonly asks?: AskedPeopleSelector;
  /** Set if the reader has to act before the step's deadline. */
  readonly hasDeadline?: true;
  /** The kind of comments that the notice quotes while the approval is pending. */
  readonly quotes?: 'decisions' | 'questions' | 'open-questions';
  /** Set for a fault that holds up an open step. Its notice passes on even if its reader leaves after they were told. */
  readonly holdsUpStep?: true;
};

export const theRequester: AskedPeopleSelector = (approval) => [actingRequester(approval)];

/** Undefined unless the notice can change to "No action needed". */
export const endCheckOf = (type: Pick<NoticeType, 'end'> | undefined, approval: Approval): EndCheck | undefined =>
  typeof type?.end === 'function' ? type.end(approval) : undefined;

/**
 * The person for whom a forwarded notice was meant. If it asks both the requester and the definition's owner, this is
 * the owner, who is listed last: such a notice is only forwarded if the owner is deactivated.
 */
const originalReaderOf = (
  { asks }: Pick<NoticeType, 'asks'>,
  approval: Approval,
  notice: PlannedNotification,
): PersonId => asks?.(approval, notice).at(-1) ?? approval.requester;

/**
 * Derives the type of a fault's notice that goes to a stand-in, because its reader is deactivated or has only the portal. The
 * stand-in gets the same message with an explanation, and without the buttons that only that reader could use.
 */
export function forwarded({
  label,
  isObsolete,
  content,
  end,
  asks,
  isAwaited,
  isStale,
  isOutOfReach,
  hasDeadline,
  quotes,
}: NoticeType): NoticeType {
  // The original rules look at the recipient, so give them the first person whom the notice asks.
  const asOriginal = (approval: Approval, notice: PlannedNotification): PlannedNotification => ({
    ...notice,
    recipient: asks?.(approval, notice)[0],
  });
  return {
    label: `${label}, meant for someone else`,
    isObsolete: (approval, notice) => isObsolete(approval, asOriginal(approval, notice)),
    end(approval) {
      const hasEnded = endCheckOf({ end }, approval);
      if (hasEnded === undefined) return undefined;
      return (row, load) => hasEnded({ ...row, ...asOriginal(approval, row) }, load);
    },
    isAwaited,
    isStale,
    isOutOfReach,
    hasDeadline,
    quotes,
    content(source, step) {
      const { approval, row } = source;
      const message = content({ ...source, row: { ...row, ...asOriginal(approval, row) } }, step);
      const note = forwardingNote(approval, originalReaderOf({ asks }, approval, row), row);
      return { ...message, notes: [...(message.notes ?? []), note], offers: { retry: message.offers?.retry } };
    },
  };
}

function forwardingNote(approval: Approval, originalReader: PersonId, { recipient }: PlannedNotification): Phrase {
  // An owner who acts for the requester is the person whom the notice asks, and so counts as its original reader.
  const isForRequester = originalReader === approval.requester || originalReader === recipient;
  if (isPortalRequest(approval) && isForRequester) return standInNote(approval);

  const remedy = approval.status === 'pending' ? ` ${HOW_TO_REPLACE}` : '';
  return phrase`This was meant for ${{ person: originalReader }}, who is deactivated.${remedy}`;
}

/** For a notice about a failed message or write. It is resolved once `end` says so, or its reader is replaced. */
export const faultNoticeRules = (asks: AskedPeopleSelector, end: NoticeEnd): Pick<NoticeType, 'asks' | 'end'> => ({
  asks,
  end: (approval) => async (row, load) => {
    const isStillAsked = asks(approval, row).some((person) => person === row.recipient);
    if (!isStillAsked) return true;
    const hasEnded = end(approval);
    return (await hasEnded?.(row, load)) === true;
  },
});
