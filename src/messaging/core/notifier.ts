import type { Button } from '@slack/types';
import type { LogFields } from '../../base/ports';
import type { Submission } from '../../base/runtime/submission';
import type { AccountId, Instant, PersonId } from '../../base/shared/brand';
import type { Calendar } from '../../base/time/calendar';
import type { AdfDocument } from '../../clients/atlassian/adf';
import type { Mail } from '../../clients/mail/mail-api';
import type { Message } from '../../clients/slack/client';
import type { People, SlackPair } from '../../site/people/core/model';
import type { Access, ReaderAccess } from '../../site/subjects/core/access';
import type { Start } from '../../site/subjects/core/closure';
import type { Effect, Subject } from '../../site/subjects/core/model';
import type { Delivery, SlackBehavior } from './delivery';
import type { ActionReview } from './failures/failed-writes';
import type { ListRef, Notification, NotificationCause, PlannedNotification, Reason } from './model';
import type { Phrase } from './phrase';
import type { Urgency } from './waiting';
import type { Wording } from './wording';

/**
 * What delivery needs from an engine. Delivery knows nothing of approvals or assignments: it gets a `Snapshot` from the
 * record's `Notifier`, and asks that whom to notify, whether it is still needed, and what to say.
 * `approvals/notify/snapshot.ts` is an example.
 *
 * A stored notification is a "row". Four hooks can stop a new one, in this order:
 * - `obsoleteReason`: the record no longer needs it. The row is suppressed, and an undo can revive it.
 * - `findRestriction`: a rule forbids it. The row fails, or a channel request becomes direct messages. It is called
 *   only for channels, people without an account, and actions on the subject.
 * - `findReasonToWithhold`: fresh facts speak against it. The row is suppressed for good.
 * - `findReasonToDrop`: it is of no use to this reader. The row is suppressed, and `planForwarding` may tell others.
 */

/** A record's state at one point in time, with everything needed to deliver its notifications. */
export type Snapshot = SnapshotRecord &
  SnapshotReaders &
  SnapshotRelevance &
  SnapshotTiming &
  SnapshotAccess &
  SnapshotContent &
  SnapshotClosing &
  SnapshotFailures;

type SnapshotRecord = {
  readonly record: string;
  /** Extra fields to log along with the record's ID. */
  readonly logFields?: LogFields;
  /** Increases with every event of the record. A row's `shown` is the `sequence` that its message was drawn from. */
  readonly sequence: number;
  /** Set while events are relayed. */
  readonly cause?: NotificationCause;
  /** The clicks that wait for their check. Each is shown in the message that was clicked. */
  readonly submitted?: readonly WaitingClick[];
  /** Undefined unless the record is about a single work item or page. */
  readonly subject?: Subject;
  /** When work on the subject started. No transition runs if the subject has been closed since then. */
  readonly start?: Start;
  /** The outcome that the record's actions follow. No transition is chosen whose name contradicts it. */
  readonly actionOutcome?: 'approved' | 'rejected';
};

type SnapshotReaders = {
  /** The people of a step; undefined for a step that does not exist. */
  groupOf(step: number): ReaderGroup | undefined;
  /** The readers of these notifications and the accounts that their texts name. */
  accountsIn(all: readonly PlannedNotification[]): readonly AccountId[];
  /** The ID of the setting that says where people are asked, such as a definition. */
  readonly setting?: string;
  /** Where the notices without a recipient go. */
  readonly noticeChannel?: Omit<Delivery, 'mode'>;
  /** Called just before a new message or line of a list goes out. `row` has the result of its access check. */
  findReasonToWithhold?(row: Notification): Promise<Reason | undefined>;
  /** Why the reader gets nothing, such as a deactivated account. Not called if they are known to see the subject. */
  findReasonToDrop?(planned: PlannedNotification): Promise<Reason | undefined>;
  /** The notices that forward a dropped row to other people. Each is sent once. */
  planForwarding?(dropped: PlannedNotification): Promise<readonly PlannedNotification[]>;
};

/** Whether a notification is still needed. */
type SnapshotRelevance = {
  /** Why an unsent notification is no longer needed, or undefined if it still is. */
  obsoleteReason(planned: PlannedNotification): Reason | undefined;
  /** Whether the reader can respond right now, which keeps the row in their inbox. False if it only informs. */
  isAwaited(planned: PlannedNotification): boolean;
  /** Whether a failed notification is too old to replay, even though it is not obsolete. */
  isStale?(planned: PlannedNotification): boolean;
  /** Undefined unless the notification is a notice about a state that can end, such as a stuck approval. */
  endCheckOf?(planned: PlannedNotification): EndCheck | undefined;
};

/** Whether a notification may wait for quiet hours or working hours, for a list, or for Slack. */
type SnapshotTiming = {
  /**
   * The working hours that a scheduled message waits for, or undefined if it goes at any hour. Their time zone is only
   * for readers whose own is unknown.
   */
  workingHoursFor(planned: PlannedNotification): Calendar | undefined;
  /** Whether the notification is sent even during the reader's quiet hours. */
  isUrgent?(planned: PlannedNotification): boolean;
  /** The time by which the reader has to act. No message waits if that would leave less than an hour. */
  deadlineOf?(planned: PlannedNotification): Instant | undefined;
  /** The time zone of the deadline, for readers whose own zone is unknown. */
  timeZoneOf?(planned: PlannedNotification): string | undefined;
  /**
   * Limits how long a post waits for Slack before it falls back, and defaults to `deadlineOf`. Use it for a time that
   * doesn't cut quiet hours short, such as the end of an offer.
   */
  respondBy?(planned: PlannedNotification): Instant | undefined;
  /** The writes on the subject that this action waits for, in their order. Those without a row hold nothing up. */
  writesBefore?(action: PlannedNotification): readonly PlannedNotification[];
  /** Undefined unless the notification may join a list, or stay an open line of one. */
  listEntryOf?(planned: PlannedNotification): ListEntry | undefined;
  /**
   * Until when the row waits for similar ones, or undefined to send it now. If ten of Ann's approvals lapse in one day,
   * the first notices wait for the last, and she gets one list. Called only for rows that the engine planned with
   * `isDaily`.
   */
  findRestOfDayWait?(row: Notification): Promise<Instant | undefined>;
};

export const urgencyOf = (snapshot: Snapshot, planned: PlannedNotification): Urgency => ({
  isUrgent: snapshot.isUrgent?.(planned),
  respondBy: (snapshot.respondBy ?? snapshot.deadlineOf)?.(planned),
});

/** Who may be shown the subject. */
type SnapshotAccess = {
  /** The subject has left the project or space for which the record's channels were chosen. */
  readonly isMoved?: boolean;
  /** Why the record may not act on its subject now, or show it to a channel or to a person without an account. */
  findRestriction?(planned: Pick<PlannedNotification, 'topic' | 'recipient'>): Promise<Reason | undefined>;
  /** When the engine last confirmed with the product that the reader, or the channel, may see the subject. */
  accessSeenAt?(planned: PlannedNotification): Instant | undefined;
  /** Whether the readers' access to the subject must be checked again before the message is updated. */
  isAccessInDoubt?(row: Pick<Notification, 'kind' | 'topic' | 'step' | 'recipient' | 'shown'>): boolean;
  /** The people on whose behalf the reader acts. The reader sees the subject only if one of them may see it too. */
  principalsOf?(planned: Pick<PlannedNotification, 'kind' | 'step' | 'recipient'>): readonly PersonId[];
  /**
   * Undefined unless the reader may be an outsider, who is asked without access to the subject. The check replaces the
   * usual one, before every message and update.
   */
  outsiderCheckOf?(
    planned: Pick<PlannedNotification, 'kind' | 'topic' | 'step' | 'recipient'>,
  ): (() => Promise<ReaderAccess>) | undefined;
  /** The Slack user through whom a reader without an account can respond. Throws if Slack doesn't answer. */
  findSlackUserByEmail?(email: string, isMemberNeeded: boolean): Promise<SlackPair | undefined>;
  /** Whether outsiders may not see the subject now, so that the links in their emails don't work. */
  readonly isSharingStopped?: boolean;
  /** The requests of the people who are awaited, and a fresh check of whether such a reader can still respond. */
  readonly awaitedAccess?: {
    requests(): readonly PlannedNotification[];
    /** The engine deals with a `deactivated` reader, so delivery reports nothing about them. */
    fetchAccess(request: PlannedNotification): Promise<Access | 'deactivated'>;
  };
  /** The notice to send, once, if the reader of this request cannot open the subject. */
  accessNoticeFor?(request: PlannedNotification): PlannedNotification | undefined;
};

type SnapshotContent = {
  readonly texts: Texts;
  /** Whether the record has closed. Even a request that a reminder has replaced then shows how. */
  readonly hasOutcome?: boolean;
  /**
   * A short hash of a message's content. If the engine provides it, events that don't change the message cause no
   * update.
   */
  contentHash?(planned: PlannedNotification): string | undefined;
  /** When the message will change with time alone. It is redrawn then, and whenever this value changes. */
  redrawAtOf?(row: Notification): Instant | undefined;
  /** A mention in a comment is reworded whenever this value changes. Undefined leaves the comment as it is. */
  mentionStateOf?(row: Notification): string | undefined;
  /** Names what a reminder repeats. Such reminders share one comment, which mentions each reader once. */
  reminderGroupOf?(row: Notification): string | undefined;
  /** Whether the subject has changed since the message was drawn, even without an event. */
  hasUnshownContent?(row: Pick<Notification, 'recipient' | 'shown'>): boolean;
};

/** How channels and readers of emails learn that a request has ended. */
type SnapshotClosing = {
  /** The replies that announce a final outcome in channels. Empty while there is none to announce. */
  outcomeReplies?(): readonly PlannedNotification[];
  /** Whether this reply to a decision also gives the outcome, so that its channel needs no other. */
  isClosingReply?(reply: PlannedNotification): boolean;
  /**
   * Whether a person who was asked by email is due a closing email. An email can't be taken back, so this can come
   * later than the end of `isAwaited`: after Ann approves, Bob can't respond, but her undo could still bring him back.
   */
  isOverFor?(person: PersonId, request: PlannedNotification): boolean;
  /** The closing email for a notice whose request has ended. Sent only if the notice went by email. */
  closingEmailFor?(notice: PlannedNotification): PlannedNotification | undefined;
};

type SnapshotFailures = {
  /**
   * Describes anything misleading that this failure left on the subject, such as a label that should have been removed.
   */
  describeWrongMark?(failed: Notification): Promise<string | undefined>;
  /**
   * Comes back to a failed action. It must not repeat the action, unless that adds a mark. Throws a `PermanentError` if
   * that mark is refused again.
   */
  reviewAction?(failed: Notification): Promise<ActionReview>;
  /**
   * The notices for the people who can act on this row's failure. Each is sent once. It is also called after each
   * further try of a failed write.
   */
  planFailureNotices?(
    failed: Notification,
    mark?: string,
  ): readonly PlannedNotification[] | Promise<readonly PlannedNotification[]>;
};

/** One line of a list. The last four members are shown only if all lines agree. */
export type ListEntry = ListRef & {
  readonly subject: Subject;
  /**
   * The line without the subject's name. Set if Baton can't open it, and so can't confirm anyone's access. Only such a
   * line is listed without that.
   */
  readonly unnamed?: Pick<ListEntry, 'subject' | 'facts'>;
  readonly dueAt?: Instant;
  /** `YYYY-MM-DD`. Set if the due date has no time. */
  readonly dueOn?: string;
  /** What else the reader needs to choose among the lines. */
  readonly facts?: readonly ListFact[];
  /** The parts that were compared with the last approval, such as "text". Set only if none of them has changed. */
  readonly sameParts?: string;
  /** Set if the subject has changed since it was approved. Such lines come first, so that a long list names them. */
  readonly isChanged?: boolean;
  /** The name of the definition. */
  readonly purpose?: string;
  readonly sender?: PersonId;
  readonly reason?: string;
  /** Set for the news or the renewal of a vote, so that its list doesn't say "approved". */
  readonly isVote?: true;
  readonly inPlaceOf?: PersonId;
};

/** If all lines have the same `text`, it stands above them instead, in the words of `forAll` if that is set. */
export type ListFact = { readonly text: Phrase; readonly forAll?: Phrase };

/** `state` is what the row's own message would say. It is left out while the line is open. */
export type ListLine = {
  readonly subject: Subject;
  readonly state?: { readonly title: Phrase; readonly lines: readonly Phrase[] };
  readonly button?: Button;
};

export type WaitingClick = Pick<Submission<{ readonly type: string }>, 'command' | 'answerTo' | 'isDelayed'>;

export const clicksOn = ({ submitted = [] }: Snapshot, { key }: Notification): readonly WaitingClick[] =>
  submitted.filter(({ answerTo }) => answerTo?.row === key);

/** Whether the state that a notice reports has ended. `load` reads other rows of the record, and omits missing ones. */
export type EndCheck = (
  notice: Notification,
  load: (all: readonly PlannedNotification[]) => Promise<readonly Notification[]>,
) => boolean | Promise<boolean>;

/** People who are asked the same thing at the same time: each directly, or all of them in a channel. */
export type ReaderGroup = {
  /** Maps each person who gets an individual message to that message's round. */
  readonly readers: ReadonlyMap<PersonId, number>;
  readonly round: number;
  /** Where to ask them. Undefined means the site's default. */
  readonly delivery: Delivery | undefined;
};

export type RenderContext = {
  readonly row: Notification;
  readonly people: People;
  readonly wording?: Wording;
  readonly timeZone?: string;
  /** Only for email: the path of Baton's page, in a product that the reader has. */
  readonly pagePath?: string;
  /** Must be called with any additional people named in the text, so that they can be erased from the stored copy. */
  readonly onNamed?: (people: People) => void;
  /** Takes a sentence about what an action did, for History. */
  readonly onApplied?: (text: string) => void;
  /** Takes work to do only if this very text reaches its reader. The work must not throw. */
  readonly afterArrival?: (work: () => Promise<void>) => void;
};

/**
 * Texts and effects reflect the record as of the snapshot. The same row always produces the same email. An engine omits
 * the optional members for kinds that it never plans.
 */
export type Texts = {
  slack(context: RenderContext, behavior: SlackBehavior): Promise<Message>;
  /**
   * If the record has no subject, the email needs either an email service or a `workItem`: the ID of a work item that
   * Jira can send a notification for.
   */
  email(context: RenderContext): Promise<Mail & { readonly workItem?: string }>;
  /** How a row that was sent in a list reads there now. */
  line?(context: RenderContext, behavior: SlackBehavior): Promise<ListLine>;
  /** One line for a comment that mentions the reader. Everyone who can see the page can read it. */
  mention?(context: RenderContext): string;
  comment?(context: RenderContext): AdfDocument;
  /** Replaces `comment`, which is internal, for a row that a service space's customers may read. */
  publicComment?(context: RenderContext): Promise<AdfDocument | undefined>;
  /**
   * The properties that make the subject searchable, by key. Delivery calls this again after writing them, and writes
   * again if they differ, in case it has overwritten another invocation's newer values.
   */
  properties?(): Promise<Readonly<Record<string, unknown>>>;
  effect?(context: { readonly row: PlannedNotification }): Effect | undefined;
};

/** The notifications that result from a record's events. */
export type NotificationPlan = {
  /** Rows to create if they don't exist yet. */
  readonly created: readonly PlannedNotification[];
  /** Rows to update if they exist. */
  readonly updated: readonly PlannedNotification[];
  /** Checks the record's notices about a state even if there is nothing else to deliver. */
  readonly mayEndNotices?: boolean;
};

/** Resolves once every row of the plan is either up to date, or stored with a task queued to deliver it. */
export type Notify = (snapshot: Snapshot, plan: NotificationPlan) => Promise<void>;

/** Produces the notifications for one type of record. */
export type Notifier = {
  snapshot(record: string): Promise<Snapshot | undefined>;
  /** Loads the data for all records of a task at once, and returns a function that relays the events of one record. */
  prepareRelay(records: readonly string[]): Promise<(record: string) => Promise<void>>;
};
