import type { Kind, Status } from '../../messaging/core/model';

export type NotificationStatus = Status | 'sending';

export type NotificationView = {
  key: string;
  createdAt: number;
  kind: Kind;
  /** Describes a notification that is not about an approval. */
  label?: string;
  topic?: string;
  surface: 'slack-message' | 'slack-channel' | 'email' | 'comment' | 'property' | 'change' | 'webhook';
  status: NotificationStatus;
  /** A readable explanation of why the notification wasn't delivered the usual way. */
  reason?: string;
  /** A rule kept the request out of the channel, so its fallback is not a failure. */
  isBypassed?: boolean;
  /** A mention in a comment on the page took the place of the email. */
  isMention?: boolean;
  /** The email copy of a message that has reached its reader in Slack. */
  isCopy?: boolean;
  /** An admin has marked the failure as handled. */
  isDismissed?: boolean;
  /** Only in Health's list: the reader missed the message, but no longer needs it. */
  isOutdated?: boolean;
  /** The marker that still shows the subject as "approved" because of this failure. */
  wrongMark?: string;
  attempts: number;
  /** Omitted for channel messages and for changes to the subject. */
  recipient?: string;
  channel?: string;
  /** The name of the destination webhook. */
  webhook?: string;
  /** The key of the work item, or the title of the page if the approval still exists. */
  subject: string;
  /** Omitted if the approval no longer exists. */
  definitionName?: string;
  approvalId: string;
};

/** The delivery state of a request sent to one person. A shortened form of a notification history row. */
export type NoticeView = {
  surface: 'slack-message' | 'slack-channel' | 'email';
  status: NotificationStatus;
  reason?: string;
};

export type NotificationFilter = {
  /** A work item's key, a page's id, or a link to either. */
  subject?: string;
  person?: string;
  /** The name of a Slack channel, with or without `#`. */
  channel?: string;
  status?: Status;
  /**
   * `failed` and `suppressed` are statuses that History shows, and each also covers some of the rows that fell back.
   * `delivered` covers the messages that were sent or updated.
   */
  result?: 'failed' | 'suppressed' | 'delivered';
  /** Whether Send to Slack also lists the posts that may have arrived. */
  withUnconfirmed?: boolean;
  from?: number;
  to?: number;
  type?: 'request' | 'reminder' | 'notice' | 'comment' | 'change' | 'webhook' | 'digest';
  product?: 'jira' | 'confluence';
  workspace?: string;
  /** Whether to include Baton's writes of search properties. Failed writes are always included. */
  technical?: boolean;
  order?: 'newest' | 'oldest';
};

export type NotificationRow = NotificationView & {
  /** The value to use as `subject` in a filter. Omitted if there is no single subject, or the viewer can't open it. */
  subjectFilter?: string;
  /** Set if the call asked for no titles. The subject reads as hidden until the page has looked it up as the viewer. */
  lookUp?: { kind: 'work-item' | 'page'; id: string };
  /** The name of the channel whose post asked this person, so that they needed no message of their own. */
  askedIn?: string;
  /** The service whose outage holds up the message, or its update. */
  waitsFor?: 'jira' | 'confluence' | 'store';
  /** When the message's wait for its reader's quiet hours or working hours ends or ended. */
  heldUntil?: number;
  /** The product of the work item or page. It is `unknown` for a notice that names only a definition. */
  product?: 'jira' | 'confluence' | 'unknown';
  /** The correlation ID of the event that caused the notification. */
  correlation?: string;
};

export type NotificationPage<Row = NotificationRow> = {
  rows: readonly Row[];
  cursor?: string;
  /** The time that the search had reached when it stopped without filling the page. */
  searchedTo?: number;
  /**
   * When filtering by person and subject, explains where and why that person wasn't asked. When filtering by person and
   * digests, describes their digest schedule.
   */
  notes: readonly string[];
};

export type LaterRequestView = {
  /** Set if the search wasn't for one work item or page. */
  subject?: string;
  /** Empty if the approvers are looked up when the step opens. */
  people: readonly string[];
  /** True if one of them was asked in another step or an earlier round. */
  wasAsked: boolean;
  /** A sentence that says when the step opens. */
  when: string;
};

/** `isCut` means that there may be more than `value`. */
export type RowCount = { value: number; isCut: boolean };

/** How many rows the result `delivered` and the statuses `fallen-back` and `dead` list. */
export type MessageCounts = { delivered: RowCount; fallenBack: RowCount; dead: RowCount };

/** Only the first page has the additional members. */
export type MessagesPage = NotificationPage & {
  /** For the whole site since `countsFrom`, whatever the filter. */
  counts?: MessageCounts;
  /** Also true if there were too many failed messages to check them all. */
  canResend?: boolean;
  later?: { requests: readonly LaterRequestView[]; isCut: boolean };
  /** In a search for a person or a subject, the first message that wasn't delivered the usual way. */
  unsent?: NotificationDetail;
};

/** `obstacle` explains why a failed notification can't be resent. */
export type ReplayableRow = NotificationRow & {
  obstacle?: string;
  /** The message may have arrived, so an admin can send it anyway. */
  isUnconfirmed?: boolean;
};

/** `text` is set only if the viewer can open every subject that the message mentions. */
export type TranscriptView = { text?: readonly (string | { person: string })[]; isCut?: boolean };

/** `user` is omitted for a channel, and their `name` if Slack doesn't give it. A removed `workspace` has no name. */
export type SlackTargetView = { workspace?: string; user?: { id: string; name?: string } };

export type NotificationDetail = ReplayableRow & {
  canResend: boolean;
  /** An admin can remove the failure from Health. */
  canDismiss?: boolean;
  /** True for a failed action on a work item or page that the viewer can open. */
  canRetry?: boolean;
  /** True for an open request or offer that was emailed because Slack was down or refused it. */
  canSendToSlack: boolean;
  /** The advice is to link the recipient to Slack. */
  needsLink?: boolean;
  advice?: string;
  /** For an email that was sent: what to do if its reader says that it never came. */
  lostEmailAdvice?: string;
  /** The reason why Slack wasn't used, if the fallback email also failed. */
  firstReason?: string;
  /** Where in Slack the message went, or was to go. */
  slack?: SlackTargetView;
  /** The link to the message, or to the list that it is a line of. Omitted if Slack doesn't give one. */
  slackUrl?: string;
  sent?: TranscriptView & { at: number };
  /** The message that a channel in shadow mode would have received. */
  shadow?: TranscriptView;
  updatedAt?: number;
  retryAt?: number;
  replayed?: { at: number; by: string };
};
