import type { Claim } from '../../base/runtime/claim';
import type { AccountId, Instant, PersonId, SlackTeamId, SlackUserId } from '../../base/shared/brand';
import type { Subject } from '../../site/subjects/core/model';
import type { DeliveryRoute } from './mechanism';

/** The kinds of notification. */
export const KINDS = [
  'request',
  /** Asks everyone in a step with a single channel message. */
  'channel-request',
  /** A reply to the channel request that reports the outcome or, if it has a topic, the progress. */
  'channel-outcome',
  'reminder',
  /** A one-time message to one person or, without a recipient, to a channel. */
  'notice',
  /** The property on the subject that makes its state searchable. */
  'state-property',
  /** A comment on the subject: about a final outcome, about a new holder, or with news for customers. */
  'outcome-comment',
  /** An action on the subject, such as a transition, once the outcome is final. */
  'effect',
  /** One event for one webhook. The topic is the webhook's ID, and `webhooks/` sends it. */
  'webhook',
  /** Records how one digest ended. `digest/` sends the digest itself. */
  'digest',
  /** The Slack message that stands for many requests, reminders or notices. Their own rows say what was sent. */
  'list',
] as const;
export type Kind = (typeof KINDS)[number];

/** A reader who would get more messages of one kind at once gets one list instead. */
export const MAX_SINGLE_MESSAGES = 3;
export const LIST_KINDS = ['request', 'reminder', 'notice'] as const satisfies Kind[];
/** Notices of different topics get separate lists. Overdue notices have none. */
export const LIST_TOPICS = [
  'deadlock',
  'renewing',
  'lapsed',
  'edit-waiting',
  'outdated',
  'content-changed',
  'not-approved',
  'cannot-check',
  'handover',
  'news',
] as const;
export type ListRef = {
  readonly reader: AccountId;
  readonly kind: (typeof LIST_KINDS)[number];
  readonly topic?: (typeof LIST_TOPICS)[number];
};

/** The prefix of the record IDs of lists. A list has no record apart from its row. */
export const LIST_PREFIX = 'lst-';

/** What a list stands for. Each member is a row's key, and whether its line is still open. The most urgent come first. */
export type ListLines = Omit<ListRef, 'reader'> & {
  readonly appId: string;
  readonly members: readonly (readonly [key: string, isOpen: boolean])[];
};

/**
 * The operations that a row can be claimed for. If a claim expires, the operation determines whether a retry is safe.
 * `retract` takes back a message to the wrong user. `direct` replaces a failed channel request or list with direct
 * messages. `reword` edits a mention in a page's comment.
 */
export const OPERATIONS = [
  'post',
  'update',
  'retract',
  'email',
  'direct',
  'comment',
  'property',
  'effect',
  'reword',
] as const;
export type Operation = (typeof OPERATIONS)[number];

/** `posted` is set once Slack has confirmed the post, or a click has revealed the message's location. */
type SlackPost = { readonly team: SlackTeamId; readonly posted?: { readonly channel: string; readonly ts: string } };

export type DirectMessage = SlackPost & { readonly user: SlackUserId; readonly channel?: undefined };

export type ChannelMessage = SlackPost & {
  readonly channel: { readonly id: string; readonly name: string };
  readonly user?: undefined;
  /** The timestamp of the message that this one replies to. */
  readonly thread?: string;
};

export type SlackMessage = DirectMessage | ChannelMessage;

/**
 * Splits the people asked by whether they were channel members when the message was posted. An account that Slack did
 * not list is treated as a non-member, because a duplicate message is better than none.
 */
export type Audience = { readonly members: readonly AccountId[]; readonly others: readonly AccountId[] };

/** A code for why a notification was not delivered by its first route. It is converted to text for display. */
export type Reason = string;

/**
 * A row starts as `pending`, becomes `sent` on its first route, and `updated` once its message is edited. If that route
 * fails, it stays `pending`, and becomes `fallen-back` on the next route, or `dead` if none is left. An update that
 * fails for good can make it `dead` too. A row can become `pending` again, as after an undo or an admin's replay.
 * Going from email to Slack is an exception: that row becomes `sent`, with the reason in `mailRefused`.
 */
export type DeliveryProgress =
  /** Not delivered yet. If `fallback` is set, it says why the first route failed, and the next route is used. */
  | { readonly status: 'pending'; readonly fallback?: Reason }
  | { readonly status: 'sent' | 'updated' }
  /** Delivered by the next route, such as email. `reason` says why the first one failed. */
  | { readonly status: 'fallen-back'; readonly reason: Reason }
  | { readonly status: 'dead'; readonly reason: Reason; readonly fallback?: Reason }
  /** Deliberately not sent. Keeps `fallback`, so that delivery resumes on the same route if it is needed after all. */
  | { readonly status: 'suppressed'; readonly reason: Reason; readonly fallback?: Reason };

export type Status = DeliveryProgress['status'];
export const STATUSES = ['pending', 'sent', 'updated', 'fallen-back', 'suppressed', 'dead'] as const satisfies Status[];

/** The text of a message as it was sent. */
export type Transcript = {
  readonly text: readonly (string | { readonly person: string })[];
  readonly isCut?: true;
  /** The reader was mentioned in a comment on the page, because the site has no email service. */
  readonly isMention?: true;
  /** Only if the record has no single subject: the keys of the work items that the message links to. */
  readonly listed?: readonly string[];
  /** The people mentioned in a channel request. See `peopleMentionedIn` for a row without them. */
  readonly mentioned?: readonly AccountId[];
};

/** Identifies one notification to one reader. The same values always refer to the same row. */
export type PlannedNotification = {
  readonly kind: Kind;
  /** The index of the step that the notification belongs to. */
  readonly step: number;
  /** Undefined for channel messages and for writes on the subject. */
  readonly recipient?: PersonId;
  /**
   * How many times the step has already sent its request. For a one-time notification, a number that distinguishes it
   * from others, which is written and read through a `keys.ts`.
   */
  readonly round: number;
  /** The engine's code for the type of notice. */
  readonly topic?: string;
  /** Set on a notice that is kept up to date, because it asks for something or has had to be redrawn. */
  readonly isKept?: true;
  /** Marks the email copy of a Slack message, for a reader who gets both. */
  readonly isCopy?: true;
  /** It comes from a schedule or a bulk action, so it waits for others of its kind. Not part of the row's key. */
  readonly isOneOfMany?: true;
  /** It is one of a day's renewals or lapses, whose list waits for the rest of them. Not part of the row's key. */
  readonly isDaily?: true;
  /** The notice hands over what another person had to do. Such notices share one list, whatever their topics. */
  readonly isHandover?: true;
  /** The row needs this update only if a list shows it. Not part of the row's key. */
  readonly isOnlyForList?: true;
  /** Only for a notice that reports a failure. It is not part of the row's key. */
  readonly failure?: FailureDetails;
};

export const isChannelNotice = ({ kind, recipient }: Pick<PlannedNotification, 'kind' | 'recipient'>): boolean =>
  kind === 'notice' && recipient === undefined;

/** Details of the failed row, for its notice. They are copied so that the text stays the same across attempts. */
export type FailureDetails = {
  readonly round: number;
  readonly recipient?: PersonId;
  readonly reason: Reason;
  readonly fallback?: Reason;
  readonly explanation?: string;
  readonly mark?: string;
};

/** The topic of the Slack request that a person without an account gets if only the email lets them decide. */
export const SLACK_COPY = 'slack-copy';
/** The topic of the notice telling a person who was asked by email that they no longer need to act. */
export const CLOSING_EMAIL = 'closing-email';
/** The topic prefix for notices forwarded to a deactivated person's stand-in. Like the topics, it is stored. */
export const FORWARDED = 'forwarded-';
/** The topic that a notice had before it was forwarded. */
export const ownTopicOf = ({ topic }: Pick<PlannedNotification, 'topic'>): string | undefined =>
  topic?.replace(FORWARDED, '');
/** The topic of a row that only records why a person wasn't sent a request. */
export const NOT_ASKED = 'not-asked';

/** The reason stored on a webhook event when the webhook's owner can't open the subject. */
export const WITHHELD: Reason = 'webhook-withheld';

/** The reason stored on the email copy of a Slack message if the site has no email service to send it. */
export const NO_EMAIL_COPY: Reason = 'no-email-copy';

/** The reason of a reminder that would repeat an earlier one in a page's comments. */
export const REMINDED_IN_COMMENT: Reason = 'reminded-in-comment';

/** The reason of a notice that reminds, if a newer one came while it waited for its reader. */
export const REMINDED_AGAIN: Reason = 'reminded-again';

/** When an event happened, and in which invocation. */
export type NotificationCause = { readonly at: Instant; readonly correlation: string };

/**
 * A single notification to one reader, from the first attempt to the last update. The code calls it a "row". It is
 * stored as one flat object: the parts below only group its members.
 */
export type Notification = PlannedNotification &
  RowIdentity &
  RowRoute &
  RowAttempts &
  RowAccess &
  RowContent &
  RowSlackMessages &
  RowListing &
  RowFailure &
  RowKindDetails;

/** What the row belongs to, and what caused it. */
type RowIdentity = {
  readonly key: string;
  /** Increases with every write, and is used for conditional writes. */
  readonly version: number;
  /** The ID of the engine's record that the notification is about. */
  readonly record: string;
  readonly subjectKey: string;
  readonly createdAt: Instant;
  readonly cause?: NotificationCause;
  /** The correlation ID of the event behind the latest update. */
  readonly updateCause?: string;
};

/** Which way the notification takes, and how far it has come. */
type RowRoute = {
  readonly progress: DeliveryProgress;
  /** Set if the reader wants email. Undefined means Slack, with email as the fallback. */
  readonly route?: DeliveryRoute;
  /** Why this person got a direct message although the channel should have been enough. */
  readonly directly?: Reason;
  /** Why email failed for a reader who prefers it, so that Slack was used instead. */
  readonly mailRefused?: Reason;
  /**
   * Set if an email was never confirmed. The email may still have arrived, even if it was later retried or followed by
   * a Slack message.
   */
  readonly unanswered?: true;
  /** Whether Jira left the email unconfirmed, which the reason doesn't say. Each failed email sets or clears it. */
  readonly isUnconfirmedByJira?: true;
  /** Set when an admin sends an emailed request to Slack, until that post finishes. The row stays `fallen-back`. */
  readonly isOwedInSlack?: true;
};

type RowAttempts = {
  /** The lease that an invocation takes before it calls a service, so that no other makes the same call. */
  readonly claim?: Claim<Operation>;
  /** Attempts since the last success or change of route. */
  readonly attempts: number;
  /** When the next attempt is due, if one is needed. */
  readonly retryAt: Instant;
  /** Why the row is waiting for `retryAt`. */
  readonly waitsFor?: Reason;
  /** When the row's wait for quiet hours or working hours ends or ended. Only `deferForQuietHours` writes it. */
  readonly deferredUntil?: Instant;
  /** Since when Jira, Confluence or the store has failed every try. Any other result clears it. */
  readonly waitingSince?: Instant;
  /** Set for good by such a try. `attempts` doesn't count it, but it may have written a comment. */
  readonly wasInterrupted?: true;
  /** A write that got no answer may still take effect until then, so no other try begins earlier. */
  readonly mayLandUntil?: Instant;
  /** `retries` and `rateLimits` are totals over the row's lifetime. */
  readonly retries?: number;
  readonly rateLimits?: number;
};

/** Whether the reader may see the subject. */
type RowAccess = {
  /** Set unless the product confirmed that the reader may see the subject. The message then shows nothing about it. */
  readonly hidden?: true;
  /** Set along with `hidden` if the product gave no answer. */
  readonly isAccessUnknown?: true;
  /** Set if the reader was an outsider at the last check: a person who is asked without access to the subject. */
  readonly outside?: true;
  /**
   * Only for a request: a later check found that its reader can't open the subject, whatever the message shows. The next
   * check that finds access clears it. See `delivery/hiding/lost-access.ts`.
   */
  readonly isAccessLost?: true;
  /** When the message first showed a subject that it had been hiding, or worked again after being cut off. */
  readonly revealedAt?: Instant;
};

/** What the reader sees, and whether that is up to date. */
type RowContent = {
  /** Whether the reader can still respond. If so, the notification is in their inbox. */
  readonly asks: boolean;
  /**
   * `shown` is the sequence number of the record state that the reader sees. `wanted` is the sequence number of the
   * latest state, which they should see.
   */
  readonly shown: number;
  readonly wanted: number;
  /** The `contentHash` of what the reader sees, if the engine provides one. Unrelated to the daily digest. */
  readonly digest?: string;
  /**
   * An update that no event of the record calls for, as after a click. `owed`: the message needs an update that begins
   * from now on. `begun`: that update has been claimed. `after-click`: the message shows a waiting click, and needs an
   * update when that ends.
   */
  readonly redraw?: 'owed' | 'begun' | 'after-click';
  /** When the message changes without an event, as when a button comes back. Follows the snapshot's `redrawAtOf`. */
  readonly redrawAt?: Instant;
  readonly sent?: Transcript & { readonly at: Instant; readonly attempts: number };
  /** The text that would have been posted if the channel were not in shadow mode. */
  readonly shadow?: Transcript;
  readonly updatedAt?: Instant;
  /** Only for a mention in a comment: the state that its words show, or will show once `isRewordOwed` is cleared. */
  readonly mentionState?: string;
  readonly isRewordOwed?: true;
};

/** The row's current message in Slack, and those that came before it. */
type RowSlackMessages = {
  readonly slack?: SlackMessage;
  /** The message went to the wrong Slack user and still has to be retracted. */
  readonly misdelivered?: true;
  /** Slack answered a post with an HTTP 5xx, so a stray copy of the message may exist. */
  readonly mayHaveCopy?: true;
  /** The messages that were retracted. */
  readonly former?: readonly DirectMessage[];
  /** Messages that Slack no longer lets Baton update. Clicks on their buttons are refused. */
  readonly lost?: readonly { readonly channel: string; readonly ts: string }[];
  /** The message in a workspace that is gone, until the reader has been asked again. See `cut-off.ts`. */
  readonly stranded?: Pick<RowListing, 'list' | 'listedIn'> & { readonly slack: DirectMessage; readonly shown: number };
  /** Set once a reminder has replaced the message at `ts`. `by` is the link to the reminder. */
  readonly replaced?: { readonly ts: string; readonly by: string };
};

/** For a row that waits for a list, or was sent as a line of one. */
type RowListing = {
  /** How often the row has been held for a list. If set, the row waits for others before it is sent. */
  readonly listTries?: number;
  /** The row no longer waits for a list, on any route. */
  readonly goesAlone?: true;
  /** Set if the row was sent in a list. `posted` is where that list was first posted in Slack. */
  readonly list?: { readonly size: number; readonly posted?: SlackPost['posted'] };
  /** The key of the list whose line follows this row. Only in format 1 and earlier, a Slack list's row lacks it. */
  readonly listedIn?: string;
};

/** What a failure said, and what was done about it. */
type RowFailure = {
  /** The service's error message for the last attempt. Show it only to people who can open the subject. */
  readonly explanation?: string;
  /** The `explanation` of the last failed post, which is kept during the fallback. */
  readonly slackExplanation?: string;
  /** Set once the people who can act on this failure have their notices. */
  readonly reported?: {
    readonly at: Instant;
    /** The row's `asks` at that time. */
    readonly asks: boolean;
    /** The people who hear of it in the next hourly summary instead. */
    readonly held?: readonly AccountId[];
    /** Describes what the failure left wrong on the subject, such as a label that still says "approved". */
    readonly mark?: string;
    /** For a request or a write: the engine named no one to tell. The row's next delivery checks again. */
    readonly concernsNoOne?: true;
  };
  /** An admin has marked the failure as handled, so Health no longer counts it. */
  readonly isDismissed?: true;
  /** When an admin last had the notification sent again. */
  readonly replayed?: { readonly at: Instant; readonly by: string };
};

type RowKindDetails = {
  /** Only for a list. */
  readonly lines?: ListLines;
  /** Only for a reminder: the round of the request that it repeats. */
  readonly asking?: number;
  /** Only for a notice about a state: set if that state has ended. */
  readonly isResolved?: true;
  /** Only for a webhook: its name at the time, and the event. */
  readonly webhook?: {
    readonly name: string;
    readonly type: string;
    readonly subject: Pick<Subject, 'kind' | 'id' | 'container'>;
    readonly data: Readonly<Record<string, unknown>>;
    readonly isDeleted?: true;
  };
  /** Only for a request in a channel. */
  readonly audience?: Audience;
};

/** Whether the row is an event that its webhook has yet to receive. This is not the outbox of a record. */
export const isInOutbox = ({ kind, progress }: Notification): boolean =>
  kind === 'webhook' && progress.status === 'pending';

/** Whether the row is an event that its webhook never got, and that no admin has resent or dismissed. */
export const isMissedEvent = ({ kind, progress, isDismissed }: Notification): boolean =>
  kind === 'webhook' && progress.status === 'dead' && !isDismissed;

const REPORTED_KINDS: readonly Kind[] = [
  'request',
  'reminder',
  'notice',
  'effect',
  'outcome-comment',
  'state-property',
];

/** Whether the row has failed on every route, or is waiting for an admin to upgrade the email plan. */
export function hasFailed(row: Notification): boolean {
  const { kind, progress, waitsFor } = row;
  const isStopped = progress.status === 'dead' || (progress.status === 'pending' && waitsFor === 'mail-plan-used');
  return REPORTED_KINDS.includes(kind) && isStopped && !hasReachedReader(row);
}

/** The members that say whether a message has arrived. */
export type RowArrival = Pick<Notification, 'progress' | 'slack' | 'list' | 'listedIn' | 'misdelivered'>;

export const hasReachedReader = (row: RowArrival): boolean => isShownInSlack(row) && !row.misdelivered;

/** The status for every list and count. A row is also `dead` if only an update failed, but its message has arrived. */
export const arrivalStatusOf = (row: RowArrival): Status =>
  row.progress.status === 'dead' && hasReachedReader(row) ? 'sent' : row.progress.status;

/** Whether the row has a message of its own, or a line in a list that was posted. */
export const isShownInSlack = ({ slack, list, listedIn }: RowArrival): boolean =>
  slack?.posted !== undefined || (listedIn !== undefined && list?.posted !== undefined);

/**
 * Whether people still have to be told of the row's failure: once, and again if its reader has since been asked to
 * respond. Such a row is stored as due, so the sweep sends the notice after a crash.
 */
export const awaitsReport = (row: Notification): boolean =>
  hasFailed(row) && (row.reported === undefined || (row.asks && !row.reported.asks));

/** The placeholder record ID for digest rows, which have no record. */
export const DIGEST_RECORD = 'digest';
