import type { Product } from '../../../base/ports';
import type { ClosedState } from '../../../base/shared/text/closed-states';
import type { TextWithPeople } from '../../../base/shared/text/with-people';
import type { StepDeciders } from '../../core/content/approved-text';
import type { ApprovalOutcome, Step } from '../../core/model';
import type { WaitView } from '../../views/contract';
import type { ListState } from '../search/filter';
import type { BackfillView, Count, RowState } from '../space/contract';

export type { ListState } from '../search/filter';

/** `ref` names the product too, as in `jira:FIN`. */
export type ListedSpace = { ref: string; product: Product; key: string; name: string };

/** The current key and title, as the viewer reads them. A page has an empty key. */
export type RowSubject = { kind: 'work-item' | 'page'; id: string; key: string; title: string; url: string };

/**
 * `needsAdmin` means that the viewer may do this only if they administer the row's space. Use `all/rights` to check.
 */
export type RowAction = { needsAdmin: boolean };

export type OpenProgress = WaitView & {
  /** What the people in `waitingFor` are expected to do. */
  task: 'decide' | 'close-vote' | 'restart' | 'resubmit' | 'answer' | 'unblock' | 'lift-hold' | 'cancel-needless';
  /** The steps that are running, by their index. */
  steps: readonly { index: number; name: Step['name'] }[];
  stepCount: number;
  overdueSince?: number;
};

export type RowEvidence = {
  /** Omitted for a direct request. */
  definitionVersion?: number;
  /** Who made the request, even if someone has replaced them. Omitted until its start is in the audit log. */
  originalRequester?: string;
  /** The version of the page that was approved or rejected, if that is known. */
  pageVersion?: number;
  /** The fields that the request showed, as they were when it closed. */
  shownValues: readonly TextWithPeople[];
};

export type ApprovalRow = RowState & {
  approvalId: string;
  subject: RowSubject;
  /** The `ref` of its space. */
  space: string;
  definition: { id: string; name: string };
  requester: string;
  startedAt: number;
  /** Set while the approval is pending. */
  open?: OpenProgress;
  /** Why the approval is stuck: deactivated people, or else a sentence without a period. */
  stuck?: { deactivated: readonly string[]; text: string };
  /** Why an outdated or approved approval doesn't cover the current content, such as "The description changed". */
  change?: string;
  /** `by` are the people whose decisions led to the outcome, and `steps` has them by their steps. */
  closed?: {
    outcome: ApprovalOutcome;
    at: number;
    by: readonly string[];
    steps: readonly StepDeciders[];
    /** How each vote ended, without a period. Omitted if there was none. */
    votes?: readonly TextWithPeople[];
    validUntil?: number;
    isArchived: boolean;
  };
  /** Set in a list, but not in the result of a bulk action. */
  evidence?: RowEvidence;
  /** Omitted if there is no one to remind. */
  remind?: RowAction;
  /** The seats that can be given to someone else, including those that deactivated people have left. */
  reassign: readonly (RowAction & { from: string })[];
};

/** An approval of a work item or page that was deleted, or that the viewer can't open. */
export type HiddenApprovalRow = Pick<ApprovalRow, 'approvalId' | 'definition' | 'startedAt'> & {
  /** How it ended, whatever has happened since. */
  outcome?: ClosedState<ApprovalOutcome | 'provisional'>;
  closedAt?: number;
  definitionVersion?: number;
};

export type ListCounts = Record<ListState, Count>;

export type ApprovalList = {
  rows: readonly ApprovalRow[];
  /** Set only if the call has `withHidden`, is made in Jira, and the viewer is a Jira admin now. */
  hidden?: readonly HiddenApprovalRow[];
  cursor?: string;
  /** The search stopped at a limit. More rows may match even if none are listed, and the next page may be empty. */
  isCut: boolean;
  counts?: ListCounts;
  /** The space in the filter. If the filter names a space but this is omitted, the viewer can't open that space. */
  space?: ListedSpace;
  /** Display names by account ID. The page looks up any that are missing. */
  names: Readonly<Record<string, string>>;
  /** Whether the viewer may replace the deactivated people in these rows everywhere. */
  mayReplace: boolean;
  /** The products that couldn't tell Baton what the viewer can open. Their approvals are left out. */
  unchecked: readonly Product[];
  backfill?: BackfillView;
};

export type DefinitionOption = { id: string; name: string; isArchived: boolean };

export type SkipReason =
  /** The approval doesn't exist, or the viewer can't open its subject. */
  | 'not-found'
  | 'closed'
  | 'not-allowed'
  | 'reminded-recently'
  /** The approval isn't waiting for any approver, or isn't waiting for the approver being replaced. */
  | 'not-waiting'
  /** The chosen person can't take the seat. */
  | 'other-person'
  /** The chosen person would have a say in two steps, and the call asked to confirm that first. */
  | 'second-step';

/** What a bulk action did to one approval. An action that has `failed` can be repeated with the same request ID. */
export type BulkResult = {
  approvalId: string;
  outcome: 'done' | 'skipped' | 'failed';
  /** With `done`, the action succeeded in some steps but was skipped in another. */
  because?: SkipReason;
  /** Whole sentences that say why the action was skipped or failed. */
  text?: string;
  /** When the last reminder was sent, if that is why the approval was skipped. */
  remindedAt?: number;
  /** The approval as it is now. Lists can show its earlier state for a few more seconds. */
  row?: ApprovalRow;
};
