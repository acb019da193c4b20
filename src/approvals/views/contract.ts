import type { ShownFiles } from '../../base/shared/attachments/shown-files';
import type { ClosedState, DecidedBy } from '../../base/shared/text/closed-states';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { NoticeView } from '../../features/history/contract';
import type { DelegationView } from '../../site/people/core/delegation-view';
import type { UnknownAccessReason } from '../../site/subjects/core/access';
import type { ApprovalOutcome, DecisionKind, DecisionSurface, Step } from '../core/model';
import type { Fix } from '../core/offers/fixes';
import type { TurnTask } from '../core/turns/turn';
import type { AwaitedTask, HoldUp } from '../core/turns/wait-state';
import type { DecidingApproval } from '../core/verdict/verdict';

/**
 * What the front end receives about approvals. People are IDs, times are epoch milliseconds, and a numeric `step` is an
 * index.
 */

export type DefinitionSummary = {
  id: string;
  name: string;
  description: string;
  version: number;
  archived: boolean;
  /** Such as `all spaces` or `Jira spaces SHOP, OPS`. */
  scope: string;
  /** Set if the scope lists its spaces. */
  namesSpaces?: true;
  /** `isChosen` is set if the requester chooses the step's approvers. */
  steps: readonly { name: string; isChosen?: true }[];
};

export type DecisionView = {
  kind: DecisionKind;
  at: number;
  via: DecisionSurface;
  /** The delegate who decided for the approver. */
  by?: string;
  /** Names of the options voted for. */
  options?: readonly string[];
  comment?: string;
  /** Describes the version that was decided on, if the decision still counts after a change. */
  about?: string;
};

/** A question from an approver to the requester. */
export type QuestionView = {
  id: number;
  by: string;
  at: number;
  text?: string;
  /** Set if a colleague asked, and not an external approver or an outsider. */
  isInternal?: boolean;
  answer?: { by: string; at: number; text?: string };
  /** Set if it has no answer, and no one is asked for one, such as after its asker has decided. */
  isDropped?: true;
};

/** The person is unavailable and has no stand-in. `until`, a day in `timeZone`, is omitted if they gave none. */
export type AwayView = { until?: number; timeZone?: string };

export type ApproverView = {
  id: string;
  away?: AwayView;
  decision?: DecisionView;
  notice?: NoticeView;
  delegates: readonly { id: string; until: number; timeZone?: string }[];
  /** Why this person is no longer asked or cannot answer. */
  left?: string;
  /** Why the step has never asked this person, or won't when it opens. Follows their name. */
  notAsked?: string;
  /** Why a step that hasn't opened will ask this person only if their colleagues can't decide. Follows their name. */
  reserveReason?: string;
  /** The Jira admin who removed this approver, and the reason. */
  removal?: { by: string; reason?: string };
  added?: 'by-hand' | 'escalation';
  /** Set if this person's approval is required in addition to the quorum. */
  onTop?: true;
  /** Set if this person edited the page, so that their consent isn't enough without a colleague's. */
  hasEdited?: true;
  /** Set if this person is asked because too few of the step's own approvers are left. */
  isInstead?: true;
  /** The person who added this approver, and the reason. */
  called?: { by: string; reason: string };
  /** The person who had this seat before. `hasLeft` is true if they were replaced for being deactivated. */
  predecessor?: { id: string; hasLeft: boolean };
};

export type StepView = {
  name: string;
  /** Whether it runs in parallel with the previous step. */
  together: boolean;
  state: Step['status'];
  /** Set if the step is left out because the value that it was asked for has gone. */
  isRetired?: true;
  /** Such as `group Finance` or `field Approvers`. */
  asks: string;
  /** Such as `2 of 3 must approve`. */
  quorum: string;
  approved: number;
  /** How many approvals or votes are needed to close the step. */
  needed: number;
  /** Set if one more approval passes the step, whoever gives it. */
  needsAnyOne?: true;
  approvers: readonly ApproverView[];
  /** The only person whom a step will ask, if its definition names them and it hasn't opened yet. */
  planned?: string;
  excluded: readonly { id: string; because: string }[];
  vote?: {
    /** `rejects`: the approval is rejected if this option wins. */
    options: readonly { name: string; votes: number; won: boolean; rejects: boolean }[];
    /** The number of people who may vote. */
    voters: number;
    choice: 'single' | 'multiple';
    moderator?: string;
    moderatorAway?: ApproverView['away'];
    /** Describes what happens after a tie. */
    tie: string;
    /** Says which votes the counts leave out. */
    uncounted?: string;
  };
  /** When the step opened. Set only while it is open. */
  openedAt?: number;
  dueAt?: number;
  /** `YYYY-MM-DD`. Set if the due date has no time. */
  dueOn?: string;
  /** Why the step is stuck, and what to do. */
  deadlock?: string;
  /** The control that gets a stuck step moving, if the viewer may use it. Otherwise, `advice` says whom to ask. */
  fix?: Fix;
  advice?: TextWithPeople;
  /** Names the leavers or editors without whom the step is stuck, without a period. */
  missing?: TextWithPeople;
  /** Why the step closed. Not set if it closed by reaching its quorum. */
  closedBy?: string;
};

/** The approvals that a rejection would overrule, and the newest of them. */
type EndedView = { count: number; id: string; startedAt: number };

/** The actions that the viewer may take now. */
export type AllowedActionsView = {
  decide?: {
    step: number;
    /** The hash of the current content. */
    content?: string;
    kinds: readonly DecisionKind[];
    /** The kinds of decision that need a comment. */
    explain: readonly DecisionKind[];
    customer?: CustomerView;
    /** The approver on whose behalf the viewer decides as a delegate. */
    inPlaceOf?: string;
    /** Set if the delegate is also the requester. */
    isOwnRequest?: boolean;
    /** What the viewer's answer, or their silence, counts for. */
    answerNotes?: readonly TimedText[];
    change?: ShownChangeView;
    ends?: EndedView;
  };
  withdraw?: { step: number; until?: number };
  resubmit?: { step: number };
  /** With `isPublic`, the form has to say that the request's customer can read the question. */
  ask?: { step: number; isPublic?: boolean };
  /** The IDs of the questions that the viewer may answer. */
  answer?: readonly number[];
  /** `inPlace` is true if the viewer is an administrator standing in for the moderator. */
  closeVote?: { step: number; tied: readonly TiedOption[]; inPlace: boolean; content?: string };
  remind: readonly number[];
  reassign: readonly { step: number; from: string }[];
  addTo: readonly number[];
  /** For each vote among `addTo` in which a person whom the viewer adds gets no full vote, a sentence that says so. */
  addedVoteNotes?: readonly { step: number; text: string }[];
  /** Removing and moving the due date are only for Jira admins, and for the requester of a direct request. */
  remove?: readonly { step: number; from: string }[];
  /** Set if the viewer would remove as a Jira admin. */
  removalNeedsReason?: true;
  moveDueDate?: true;
  /** Whether a person without an account can be added. */
  askByAddress: boolean;
  cancel: boolean;
  restart: boolean;
  archive: boolean;
  unarchive: boolean;
  delete: boolean;
};

/** What changed since one baseline. */
export type ChangeSectionView = {
  heading: string;
  approved?: { by: TextWithPeople; at: number };
  rejectedAt?: number;
  /** Such as "Last edited by Eva Stone, and earlier by Dev Ellis". */
  editedBy?: TextWithPeople;
  url?: string;
  sentences: readonly TextWithPeople[];
  passages: readonly {
    caption: TextWithPeople;
    pieces: readonly { text: TextWithPeople; mark?: 'removed' | 'added' }[];
  }[];
  notes: readonly string[];
  isUnchanged?: boolean;
};

/** What the viewer must be shown before they decide. `heading` and `sentences` are `sections` without styles. */
export type ShownChangeView = {
  heading: string;
  sentences: readonly TextWithPeople[];
  /** Confluence's comparison of the two versions of a page. */
  url?: string;
  version?: number;
  /** Set if the content differs from what the viewer was asked about. Approving then needs a confirmation. */
  isSinceAsked: boolean;
  sections: readonly ChangeSectionView[];
};

/** What the approval waits for, and from whom. For `renew`, it waits for Baton, and `who` are the editors. */
export type TurnView = { task: TurnTask; who: readonly string[]; step: number; since: number };

/** Where an open approval stands. */
export type WaitView = {
  holdUp: HoldUp;
  /** Why it is on hold or stuck, as a sentence without a period. */
  cause?: TextWithPeople;
  /** Whom it waits for. In a list, each approver is followed by their delegates. */
  waitingFor: readonly string[];
  dueAt?: number;
  /** `YYYY-MM-DD`. Set if the due date has no time. */
  dueOn?: string;
};

export type ApprovalView = {
  id: string;
  definitionId: string;
  definitionName: string;
  subjectTitle?: string;
  isDirect?: true;
  isPage?: true;
  /** Set for the test request of Get started. */
  isTrial?: true;
  /** The requester's note. */
  note?: string;
  /** Set if the note is about earlier content. */
  noteLabel?: string;
  /** The web addresses that colleagues wrote in notes and comments. Only these are shown as links. */
  addresses?: readonly string[];
  /** Such as "Approved by rule: Amount is below 500". No one decided, so there are no `steps` then. */
  byRule?: TextWithPeople;
  /** The files for a viewer who has to decide, or those that an approved approval doesn't cover. */
  attachments?: ShownFiles;
  /** Names the other number fields that got their first value after the approval. Only the panel has it. */
  lateNumbers?: string;
  /** Tells a viewer who has to decide which included pages Baton doesn't check. */
  includedNote?: string;
  /** The due date that the requester chose, as `YYYY-MM-DD`. */
  dueOn?: string;
  /** How it ended, whatever has happened since. */
  state: 'pending' | ApprovalOutcome;
  /** Where it stands now, unless it is pending. */
  closed?: ClosedState;
  turns: readonly TurnView[];
  /** Set while the approval is pending. */
  wait?: Pick<WaitView, 'holdUp' | 'cause' | 'waitingFor'> & {
    /** What the people in `waitingFor` have to do. */
    task: AwaitedTask;
    /** Set if it is outdated, also if something else holds it up first. */
    isOutdated?: true;
    /** Set if another approval was rejected. Once that is final, Baton cancels this one. */
    isOverruled?: true;
  };
  /** When Baton asks the approvers about an edit. */
  renewsAt?: number;
  /** Set on a renewal or restart that leaves the verdict to the approval before it. */
  isRenewal?: true;
  /** Set on that earlier approval while its renewal is open. */
  hasOpenRenewal?: true;
  /** Set on a closed direct request if the subject's state comes from a definition. */
  isBesideDefinition?: true;
  /** Says why Baton didn't ask the approvers about an edit, or what prevents a new request. */
  notRenewed?: string;
  /** Set while Baton can't read the subject. Says how to give it access. */
  unreadable?: string;
  /** Set if the next step is to request approval again, and no one has yet. */
  awaitsRestart?: true;
  /** Identifies the edits that this view shows. A person who asks again with it vouches for those only. */
  editMark?: string;
  /** Set if an earlier approval counts while this one is open. A restart ends that. */
  keepsEarlier?: true;
  /** The missed deadline of an open step that keeps waiting. */
  overdueSince?: number;
  /** The detail fields and the fields used by conditions, each with its name and value. */
  fields?: readonly TextWithPeople[];
  /** Names the steps that have become required since the request was approved. */
  missing?: string;
  /** The changes since the approval was started or decided. A viewer who can decide has theirs in `may.decide`. */
  sections?: readonly ChangeSectionView[];
  /**
   * Why the approval was restarted or cancelled, who had objected before its outcome, and, for a viewer who is asked,
   * the comments of earlier steps and rounds.
   * `by` is omitted for the viewer's own. If `text` is empty, `label` is a sentence. `at` follows the label.
   */
  remarks?: readonly { by?: string; label: TextWithPeople; at?: number; text: string }[];
  /** The notes entered with "Submit again", for the open steps. */
  replies?: readonly { step: number; by: string; text: string }[];
  /** The version of the page that is up for approval. */
  version?: number;
  /** The approved page version, with its URL. */
  approvedVersion?: { version: number; url: string };
  /** For any other approval of a page: the version that was approved before it. */
  lastApprovedVersion?: { version: number; url: string; isVote?: true };
  /** Compares the page with the version that was approved, or that the approvers were asked about before. */
  changesUrl?: string;
  requester: string;
  /** The definition's owner, while they act for a requester who has only the portal. */
  standIn?: string;
  /** Why reminders and escalation are paused. */
  paused?: string;
  /** Whether an event or a rule started the approval. If so, `requester` is the person responsible for it. */
  automatic: boolean;
  startedAt: number;
  closedAt?: number;
  validUntil?: number;
  archived: boolean;
  steps: readonly StepView[];
  questions?: readonly QuestionView[];
  /** The outcome's actions that Baton couldn't run. `index` is the input of `approvals/retry-action`. */
  failedActions?: readonly { index: number; text: string; canRetry: boolean }[];
  may: AllowedActionsView;
  /**
   * Set if the viewer's permissions weren't checked and an admin would have more actions than `may` lists.
   * `approvals/get` runs the check.
   */
  isUnchecked?: true;
};

export type SubjectView = {
  kind: 'work-item' | 'page';
  /** As of when the view was loaded. Only a page has a `version`, and only a work item has a `key`. */
  subject?: { key: string; title: string; version?: number };
  approvals: readonly ApprovalView[];
  /** The IDs of the approvals that are archived, or that are closed and determine no verdict. */
  earlier?: readonly string[];
  definitions: readonly DefinitionSummary[];
  /** Set in a brief panel if anything can be requested. `definitions` is then empty, and `approvals/list` has them. */
  omitsDefinitions?: true;
  /** Whether people can make a direct request, which `definitions` doesn't list. */
  allowsDirect: boolean;
  slackConnected: boolean;
  /** An automatic start waits for the site's share of the hourly quota. */
  isStartWaiting?: boolean;
  /** Says that Baton can't open the subject, and what to do. Set only if that keeps automatic approvals from starting. */
  accessWarning?: string;
};

/** The customer of a portal request. `reads` are the decisions whose comments they can read, if the form says so. */
type CustomerView = { id?: string; reads: readonly DecisionKind[] };

export type TiedOption = { option: number; name: string };

/** An action on an approval other than a decision. */
export type ApprovalAction =
  | { type: 'cancel'; reason?: string }
  | { type: 'restart'; reason?: string; editMark?: string }
  | { type: 'resubmit'; step: number; comment?: string; editMark?: string }
  /** With `asksFirst`, giving someone a say in a second step is refused with an error on that field. */
  | { type: 'reassign'; step: number; from: string; to: string; reason: string; asksFirst?: boolean }
  | { type: 'add-approver'; step: number; who: string; reason: string }
  | { type: 'remove-approver'; step: number; who: string; reason?: string }
  /** Without `dueOn`, the request has no due date. */
  | { type: 'move-due-date'; dueOn?: string; timeZone?: string }
  | { type: 'remind'; step: number }
  /** `isPublic` is set if the form said that the request's customer can read the question. */
  | { type: 'ask'; step: number; comment: string; isPublic?: boolean }
  | { type: 'answer'; question: number; comment: string }
  | { type: 'close-vote'; step: number; option?: number; votes?: readonly number[]; seen?: string }
  | { type: 'archive' }
  | { type: 'unarchive' }
  | { type: 'delete' };

export type { DelegationView };

type TimedText = readonly (TextWithPeople[number] | { readonly at: number })[];

export type AttentionEntry = {
  approvalId: string;
  definitionName: string;
  subject: { key: string; title: string; url: string };
  /** Set if the call asked for no titles. The subject reads as hidden until the page has looked it up as the viewer. */
  lookUp?: { kind: 'work-item' | 'page'; id: string };
  step: string;
  problem: string;
  since: number;
  /** Neither Baton nor the admin can open the subject. */
  mayBeDeleted?: boolean;
  /** The approvers who can't open the subject. */
  withoutAccess?: readonly string[];
  /** The approvers whose access Baton can't confirm, for each cause. */
  unconfirmed?: readonly { people: readonly string[]; cause: UnknownAccessReason; remedy: string }[];
};

/** All that a request's reporter sees in the portal. */
export type PortalStatus = {
  approvals: readonly PortalEntry[];
  isStartWaiting?: boolean;
};

export type PortalEntry = {
  name: string;
  state: DecidingApproval['state'];
  /** Set while only the service team can move the approval on. */
  isStuck?: boolean;
  /** Set if the approval has no result that counts, and the request was resolved without one. */
  isRequestClosed?: true;
  /** Omitted if that is `people`. */
  by?: DecidedBy;
  /** What the reporter can reply to. */
  asks?: { id: string; type: 'question' | 'changes'; text: string };
};
