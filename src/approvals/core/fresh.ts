import type { AccountId, Instant, PersonId, SlackUserId } from '../../base/shared/brand';
import type { Result } from '../../base/shared/result';
import type { Fingerprint, SubjectState } from '../../site/subjects/core/model';
import type { ActorRights } from '../../site/subjects/core/rights';
import type { ApprovalCommand, ApprovalRefusal, TimerFacts } from './command';
import type { Workday } from './deadlines/overdue';
import type { Readers } from './deadlines/time-to-object';
import type { StepDefinition } from './definition';
import type { AdminRole, Approval, PageEditor, StartObstacle } from './model';
import type { FoundTable } from './table/coverage';

/** Exists only as a type, so that other code can't build `FreshApprovalFacts` by accident. */
declare const fresh: unique symbol;

/** The result of looking up a step's approvers. */
export type StaffCommand = Extract<ApprovalCommand, { type: 'staff' }>;

/** The latest author comes last. `isComplete` is false if the list may lack someone. */
export type PageAuthors = {
  readonly people: readonly PageEditor[];
  readonly isComplete: boolean;
  /** Set if a comparison has shown that none of the new versions changed anything. */
  readonly isUnchanged?: boolean;
  /** For a work item, the time up to which its changelog was searched. */
  readonly knownTo?: Instant;
};

/** The subject as the app has just read it. */
export type SubjectReading = {
  readonly state: SubjectState;
  readonly content: Fingerprint;
  /** The comparisons with `content`, if it is about to become the approval's. */
  readonly baselines?: Approval['baselines'];
  /** Set if the page has a version that is new to the approval, and deleted versions have been dealt with. */
  readonly checkedVersion?: Approval['checkedVersion'];
  /** The fields whose new values are no edit, and the IDs of the new files that are none. */
  readonly harmless?: { readonly fields: readonly string[]; readonly files: readonly number[] };
  /** Whether every edit since the last read was minor. */
  readonly isMinor: boolean;
  /** Who made the edits, or uploaded the files, that are new to the approval. */
  readonly authors?: PageAuthors;
  /** Today's definition, if the approval is suspended or its page was edited. `renews` asks again by itself. */
  readonly definition?: 'renews' | 'active' | 'archived';
  /** The steps of today's definition, if that `renews`. */
  readonly renewalSteps?: readonly StepDefinition[];
  /** Why the subject's next request would be refused, if it may need one. */
  readonly startObstacle?: StartObstacle;
  /** For each step, the key of the address in its field. Only if the approval has outsiders. */
  readonly addressKeys?: readonly string[];
  /** Only in format 1 and earlier: the current definition's steps, for left-out steps that lack their conditions. */
  readonly definedSteps?: readonly StepDefinition[];
  /** The definition's tables, if one of their fields has a value for which no one is asked yet. */
  readonly tables?: readonly FoundTable[];
  /** Notes the values that left-out steps or the rule name but Jira doesn't have. Only for an open approval. */
  readonly goneFacts?: SubjectState['facts'];
  /** The fields that have only lost values that an admin deleted. Only for an approved approval. */
  readonly fieldsWithDeletedValues?: readonly string[];
};

/** The facts that an outcome may be based on, read after the record was loaded. Only `readFresh` creates them. */
export type FreshApprovalFacts = {
  readonly [fresh]: true;
  /** The time just before the first read. Work that becomes due later waits for the next run. */
  readonly at: Instant;
  /** Undefined if Baton can't read the subject. */
  readonly reading: SubjectReading | undefined;
  readonly lookups: readonly StaffCommand[];
  /** The people that unopened steps would ask now. Looked up only for commands with `asksFirst`. */
  readonly ahead?: readonly StaffCommand[];
  /** The rights of everyone who issued a command, the approvers they can act for, and successors. */
  readonly rights: ReadonlyMap<PersonId, ActorRights>;
  /** The rights as outsiders of those who issued a command and have no access of their own. */
  readonly outsiders?: ReadonlyMap<PersonId, ActorRights>;
  /** The caller's admin role, if it is relevant. A click in Slack never has a role. */
  readonly role?: AdminRole;
  /** The accounts of the people who were chosen in a Slack form. */
  readonly chosen: ReadonlyMap<SlackUserId, Result<AccountId, ApprovalRefusal>>;
  /** When the request arrived and who was away, for each step that is past an auto-approving deadline. */
  readonly readers: ReadonlyMap<number, Readers>;
  readonly timers?: ReadonlyMap<number, TimerFacts>;
  /** The subject's approvals, if a step is past such a deadline, or a late value meets the rule. */
  readonly series?: readonly Approval[];
  /** The current day, for each step whose overdue reminder is due. */
  readonly workdays?: ReadonlyMap<number, Workday>;
};
