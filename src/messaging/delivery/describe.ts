import type { AccountId, PersonId } from '../../base/shared/brand';
import type { Result } from '../../base/shared/result';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Notification, PlannedNotification } from '../core/model';

/** Details of a notification that only its engine knows. */
export type NotificationDetails = {
  /** The subject's current name. Defaults to its name when the notification was created. */
  readonly subject?: string;
  /** Shown instead of the name of the notification's kind. Set for every notification that is not about an approval. */
  readonly label?: string;
  readonly definitionName?: string;
  /** A description of what the notice says or the effect changes. */
  readonly topic?: string;
  /** The work item or page that a viewer must be able to open. */
  readonly on?: SubjectKey;
  /** For a notice that names only a definition: the kinds of subject that the definition applies to. */
  readonly subjectKinds?: readonly SubjectKey['kind'][];
  /** The name of a notice's channel, which its row lacks if no workspace was connected. */
  readonly channel?: string;
  /** A more specific reason code than the stored one. */
  readonly reason?: string;
};

/** The fields of a notification that the audit log still has after the row is deleted. */
export type DescribedRow = PlannedNotification &
  Pick<Notification, 'key' | 'record' | 'subjectKey'> &
  Partial<Pick<Notification, 'progress'>>;

/** `done` and `running` mean that there was nothing to retry. */
export type RetryOutcome = Result<'queued' | 'running' | 'done', { readonly code: string; readonly text: string }>;

/** How the history shows the notifications of one record type. */
export type RecordHistory = {
  /** Returns the details by notification key. */
  describe(notifications: readonly DescribedRow[]): Promise<ReadonlyMap<string, NotificationDetails>>;
  /** Defaults to Jira. `unknown` means that the row doesn't tell, and `subjectKinds` in its details decides. */
  productOf?(row: Notification): 'jira' | 'confluence' | 'unknown';
  /** Retries a failed action. Omitted if the record type has no actions. */
  retryAction?(row: Notification, by: AccountId): Promise<RetryOutcome>;
};

/** The records about one subject, oldest first, and notes that explain why a person wasn't asked. */
export type Trail = { readonly records: readonly string[]; readonly notes: readonly string[] };

export type EngineHistory = Required<Omit<RecordHistory, 'retryAction'>> & {
  loadTrail(subject: SubjectKey, person: PersonId | undefined): Promise<Trail>;
};
