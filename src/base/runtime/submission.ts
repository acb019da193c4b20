import * as z from 'zod/mini';
import type { ClickedCopy, ClickedRow } from '../ports';
import { type Instant, type PersonId, toPersonId, toSlackTeamId, toSlackUserId } from '../shared/brand';

/**
 * The stored form of a Slack click that waits for its check: the command, and where to answer the person afterward. In
 * this file, a `row` is the key of a notification, and a `copy` is the very Slack message that was clicked.
 */

/**
 * An open Slack modal. The hash keeps a late update from overwriting a newer view. It is missing if Slack's response
 * was lost.
 */
export const waitingModal = z.object({ id: z.string(), hash: z.optional(z.string()) });

export const answerTo = z.object({
  team: z.pipe(z.string(), z.transform(toSlackTeamId)),
  user: z.pipe(z.string(), z.transform(toSlackUserId)),
  /** The person's own workspace, if they clicked in a channel of another one. */
  userTeam: z.optional(z.pipe(z.string(), z.transform(toSlackTeamId))),
  /** Omitted if Slack didn't send one, or if the click was in a thread, where a reply is easy to overlook. */
  responseUrl: z.optional(z.string()),
  /** Set for an action in App Home. Baton then republishes App Home to show the reply. */
  atHome: z.optional(z.boolean()),
  /** The token of an action in App Home or a channel, for the Undo beside its reply. */
  token: z.optional(z.string()),
  /** The organization of `team`, which is needed to identify the person again in a channel. */
  enterprise: z.optional(z.string()),
  /** Set if the button was in an ephemeral answer. The reply takes its place, which removes the button. */
  replacesAnswer: z.optional(z.boolean()),
  /** For a form, which has no response URL: the conversation in which it was opened. */
  channel: z.optional(z.string()),
  /** The key of the clicked message's notification, if that message can show the click's progress. */
  row: z.optional(z.string()),
  /** The clicked message, and the row that it shows. Baton may be unable to update it. */
  shownIn: z.optional(z.object({ row: z.string(), ts: z.string() })),
  /** The dialog that had the button, and also shows the reply. */
  dialog: z.optional(
    z.object({
      view: waitingModal,
      form: z.string(),
      token: z.string(),
      block: z.optional(z.string()),
      enterprise: z.optional(z.string()),
    }),
  ),
});

/** Where to reply to a person in Slack. Never log it, because anyone with the response URL can post. */
export type ReplyTarget = Readonly<z.output<typeof answerTo>>;

/** When a click arrived and where to send the reply. */
export type Receipt = { readonly receivedAt: Instant; readonly answerTo: ReplyTarget };

/** A command from Slack that is stored with its record. It has no effect until it has been checked. */
export type Submission<C> = {
  readonly id: string;
  readonly correlation: string;
  /** Deadlines are compared with this time, no matter how late the check runs. */
  readonly receivedAt: Instant;
  readonly by: PersonId;
  readonly command: C;
  /**
   * Without it, a refusal is sent as a notice. Erasing the sender removes it.
   * Only in format 1 and earlier, an approval's click never had it.
   */
  readonly answerTo?: ReplyTarget;
  /** Set once the check has been deferred, which the clicked message then says. */
  readonly isDelayed?: true;
};

/** The fields that a record stores with each submitted command. */
export const submissionShape = {
  id: z.string(),
  correlation: z.string(),
  receivedAt: z.number(),
  by: z.pipe(z.string(), z.transform(toPersonId)),
  answerTo: z.optional(answerTo),
  isDelayed: z.optional(z.literal(true)),
};

export type { ClickedCopy, ClickedRow };

export const clickedCopy = z.object({ row: z.string(), ts: z.string(), responseUrl: z.string() });
export const clickedRow = z.union([z.string(), z.object({ row: z.string(), copy: clickedCopy })]);

export const clickedRowKey = (clicked: ClickedRow): string => (typeof clicked === 'string' ? clicked : clicked.row);

export const clickedCopyOf = (clicked: ClickedRow): ClickedCopy | undefined =>
  typeof clicked === 'string' ? undefined : clicked.copy;

export type ClickedPlace = Pick<ReplyTarget, 'row' | 'shownIn' | 'responseUrl'>;

/** The clicked message, if there is a response URL through which Baton can replace it. */
export const copyIn = ({ shownIn, responseUrl }: ClickedPlace): ClickedCopy | undefined =>
  shownIn && responseUrl ? { ...shownIn, responseUrl } : undefined;

/** What a task must redraw after the click. Undefined if no message can show the click's progress. */
export function clickedIn(place: ClickedPlace = {}): ClickedRow | undefined {
  const copy = copyIn(place);
  return place.row && copy ? { row: place.row, copy } : place.row;
}
