import type { Notification, SlackMessage } from '../../core/model';
import type { RenderContext, Snapshot } from '../../core/notifier';

/**
 * A surface is where a notification ends up: Slack, email, or the work item or page itself. Each has a file beside this
 * one, and only renders and sends. Access checks, retries, and storing the outcome are up to `deliver-row.ts` and
 * `send-once.ts`.
 */

/** A row to deliver, with the snapshot of its record. */
export type DeliveryContext = RenderContext & { readonly snapshot: Snapshot };

/** One function for each kind of delivery. All throw errors that `runtime/judge` understands. */
export type Surfaces = {
  /** Returns the location of the posted message. */
  post(context: DeliveryContext): Promise<SlackMessage>;
  /** Renders the message for the history without sending it. */
  draft(context: DeliveryContext): Promise<void>;
  update(context: DeliveryContext): Promise<void>;
  /** Replaces a message that went to the wrong reader with a note that has no buttons. */
  retract(context: DeliveryContext): Promise<void>;
  email(context: DeliveryContext): Promise<void>;
  comment(context: DeliveryContext): Promise<void>;
  /** Edits the mention that stood in for an email. */
  reword(context: DeliveryContext): Promise<void>;
  /** Writes the entity properties that make the subject searchable. */
  property(context: DeliveryContext): Promise<void>;
  /** Runs an action on the subject, such as a transition or a label. */
  effect(context: DeliveryContext): Promise<void>;
};

export function requirePart<T>(part: T | undefined): T {
  if (part === undefined) throw new TypeError('the snapshot lacks the subject or text of a planned notification');
  return part;
}

/** Identifies a comment that an earlier, unconfirmed attempt may already have written. */
export const markerOf = ({ key, attempts, replayed, wasInterrupted }: Notification) => ({
  marker: key,
  mayExist: attempts > 1 || replayed !== undefined || wasInterrupted === true,
});
