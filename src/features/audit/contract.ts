import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { NotificationRow } from '../history/contract';

/** `query` is the search text for tracing this subject. Omitted if the viewer can't open the subject. */
export type AuditSubject = { name: string; query?: string };

/** `query` is the key or ID that the other calls take. Only a page that was found by its title has `spaceKey`. */
export type SubjectMatch = { kind: 'work-item' | 'page'; name: string; query: string; spaceKey?: string };
export type SubjectMatches = { matches: readonly SubjectMatch[]; isCut: boolean };

/** An audit log entry in human-readable form. */
export type AuditLine = {
  id: string;
  at: number;
  /** When the event actually happened. Set only if Baton learned of it later. */
  happenedAt?: number;
  type: string;
  /** `write` means that Baton wrote to Jira, or was denied permission to write. */
  kind: 'event' | 'write' | 'repair' | 'setting' | 'export' | 'replay' | 'message';
  correlation: string;
  subject?: AuditSubject;
  text: TextWithPeople;
  /** Text that a person wrote, such as a comment or a reason. */
  remark?: string;
  /** The facts that a choice was based on. */
  grounds?: readonly TextWithPeople[];
  /** Omitted if the actor was Baton, or if Jira didn't identify the actor. */
  actor?: string;
  /** Where the action was taken. */
  source?: string;
  /** The previous and the new holder in a hand-over. */
  from?: string;
  to?: string;
  before?: string;
  after?: string;
  pool?: string;
  /** A routing rule or a definition. */
  rule?: { name?: string; version: number };
  /** The content that was decided on. Only pages have a version. */
  content?: { fingerprint: string; version?: number };
  /** The approved values of a work item, or the approved version of a page, with one line for each. */
  approved?: readonly TextWithPeople[];
  /** Set only for messages. `to` is omitted for channel posts. */
  delivery?: { to?: string; result: string; sentAt?: number };
};

/** A period in which a subject was assigned to one person, or was unassigned. The last period has no end. */
export type Holding = {
  person?: string;
  from: number;
  until?: number;
  isClosed?: boolean;
  reasons: readonly TextWithPeople[];
};

export type TracePage = {
  lines: readonly AuditLine[];
  messages: readonly NotificationRow[];
  /** Set if the whole trace is about one subject. */
  subject?: AuditSubject;
  holdings?: readonly Holding[];
  /** The current time on the server. */
  at: number;
  /** True if the subject has older steps that aren't listed on any page. */
  isCut?: boolean;
  cursor?: string;
  /** The trace is complete from this time on. Later pages can add earlier steps, and may repeat some. */
  completeFrom?: number;
};

/** `text` is a work item's key, a page's id, a link to either, or a correlation id. */
export type TraceQuery = { text: string } | { person: string };

export type ExportFormat = 'csv' | 'json' | 'html';

export type ExportRequest = {
  format: ExportFormat;
  subject?: string;
  pool?: string;
  /** Keeps only the entries that name this person. */
  person?: string;
  from?: number;
  to?: number;
  /** The time zone of the printable page. */
  timeZone?: string;
  separator?: ',' | ';';
};

export type ExportView = {
  id: string;
  at: number;
  by: string;
  /** The name of the subject or the pool. */
  about?: string;
  /** Set if the file has only the entries that name this person. */
  person?: string;
  from?: number;
  to: number;
  format: ExportFormat;
  entries: number;
  sha256: string;
  /** Set if the export reached a limit. The file has no entries after this time. */
  cutAt?: number;
  /** Events from this time on may be missing, because Baton was still processing some of them. */
  missingFrom?: number;
  /** Set if the subject may have had more approvals than it lists. The export of a period has the earlier ones. */
  lacksEarlierApprovals?: boolean;
};

/** What a file lacks. A complete file has none of these. */
export type ExportGaps = Pick<ExportView, 'cutAt' | 'missingFrom' | 'lacksEarlierApprovals'>;

/**
 * The file is the `text` of all parts, joined and encoded as UTF-8. `share` is the fraction of the period done so far.
 * A part with `waitsUntil` is empty and reports no progress, because the export waits for the hourly quota.
 */
export type ExportPart = { text: string } & (
  | { ticket: string; entries: number; share: number; pauseMs: number; waitsUntil?: number }
  | { done: ExportView }
);

/** A change to the settings. It never includes a secret. `by` is omitted if Baton made the change. */
export type SettingChangeView = {
  /** Whether `before` and `after` are account IDs. */
  arePeople?: boolean;
  at: number;
  by?: string;
  what: string;
  /** The person affected by the change. */
  person?: string;
  before?: string | TextWithPeople;
  after?: string | TextWithPeople;
};
