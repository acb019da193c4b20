import type { AccountId } from '../../base/shared/brand';
import type { Subject } from '../../site/subjects/core/model';
import type { Approval } from '../schema/approval-schema';
import type { Scope } from './definition';

export type { Approval, ApprovalActor, CancelReason } from '../schema/approval-schema';
export type { DeadlockReason } from '../schema/step-schema';

/**
 * An approval is `pending` until it closes with an outcome. If a decision closed it, an undo can reopen it until
 * `finalAt`. After that, it is `settled`, and the outcome's actions are due.
 */
export type PendingApproval = Extract<Approval, { status: 'pending' }>;
export type ClosedApproval = Exclude<Approval, PendingApproval>;
export type ApprovalOutcome = ClosedApproval['status'];
export type RenewalFault = NonNullable<ClosedApproval['notRenewed']>;
export type PageEditor = NonNullable<Approval['editors']>[number];
export type PageEdits = NonNullable<Approval['edited']>;
export type EditRenewalFault = NonNullable<PageEdits['notRenewed']>['because'];
export type StartObstacle = NonNullable<Approval['startObstacle']>;
export type FieldValue = NonNullable<Approval['fields']>['atStart'][number];

/**
 * A step is `waiting` for earlier steps, then `resolving` if its approvers have to be looked up, and then `open`. A
 * request for changes makes it `returned` until the requester submits again. It ends as `approved`, `rejected`, or
 * `expired`, or as `skipped` if the approval closes first. A step whose condition is false is `left-out`.
 */
export type Step = Approval['steps'][number];
/** The fields that a step has in every status. */
export type StepTerms = Omit<Extract<Step, { status: 'waiting' }>, 'status'>;
export type ResolvingStep = Extract<Step, { status: 'resolving' }>;
export type OpenStep = Extract<Step, { status: 'open' }>;
export type ReturnedStep = Extract<Step, { status: 'returned' }>;
export type ClosedStep = Extract<Step, { closedAt: number }>;
export type ClosedStepStatus = ClosedStep['status'];
export type StepCloseReason = NonNullable<ClosedStep['because']>;
export type NoConsentReason = NonNullable<ClosedStep['noConsent']>;
export type StepClock = NonNullable<OpenStep['clock']>;
export type AppliedRow = NonNullable<Step['row']>;
export type RowValue = AppliedRow['values'][number];
export type ExcludedPerson = Step['excluded'][number];

export type Approver = Step['approvers'][number];
export type Decision = NonNullable<Approver['decision']>;
export type DecisionKind = Decision['kind'];
export type DecisionSurface = Decision['via'];

/** What a person administers, according to the products. `authority.ts` says what that allows in an approval. */
export type AdminRole =
  | { readonly type: 'jira-admin' }
  /** A script with the token of a Jira admin. */
  | { readonly type: 'token' }
  /** An admin of the space that `subject` is in now. `scope` is the scope of the approval's definition. */
  | {
      readonly type: 'space-admin';
      readonly subject: Subject;
      readonly scope: Scope;
      /** Whether a Jira admin has allowed external approvers for spaces. */
      readonly allowsExternal: boolean;
    };

/** The person who issues a command. */
export type CommandCaller = { readonly id: AccountId; readonly role?: AdminRole };

export const MAX_COMMENT_CHARS = 2_000;
export const MAX_REASON_CHARS = 500;
/** Minimum time between reminders sent by hand. */
export const REMINDER_INTERVAL_MS = 3_600_000;
/** How often open steps look up their approvers. The right to decide is also checked with each decision. */
export const APPROVER_LOOKUP_INTERVAL_MS = 24 * 3_600_000;
