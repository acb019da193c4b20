import type { AccountId, Instant, PersonId } from '../../base/shared/brand';
import type { AbsenceEnd } from '../../site/people/core/absence';
import type { Delegate } from '../../site/people/core/delegation';
import type { Archive } from '../../site/subjects/core/archives';
import type { Fingerprint, InvolvedPeople, Subject, SubjectState } from '../../site/subjects/core/model';
import type { Workday } from './deadlines/overdue';
import type { StepDefinition } from './definition';
import type { FieldSource } from './fields/fields';
import type {
  Approval,
  CancelReason,
  CommandCaller,
  DecisionKind,
  DecisionSurface,
  EditRenewalFault,
  ExcludedPerson,
  RenewalFault,
  Step,
  StepClock,
} from './model';
import type { LOOKUP_PROBLEMS } from './steps/naming-problems';
import type { FoundTable } from './table/coverage';
import type { CheckedPerson } from './turns/passing-on';

/** The result of looking up a step's approvers. */
export type Staffing = {
  readonly people: readonly {
    readonly id: PersonId;
    readonly delegates: readonly Delegate[];
    readonly addressIgnored?: true;
  }[];
  readonly excluded: readonly ExcludedPerson[];
  /** When the next known delegation or absence starts, or the next absence ends. */
  readonly delegatingFrom?: Instant;
  /** The approvers, delegates and moderator who are away. */
  readonly away?: readonly (AbsenceEnd & { readonly id: PersonId })[];
  /** See the step's `withoutAccess`. If undefined, the last result stands. */
  readonly withoutAccess?: readonly PersonId[];
  /** One working day from now. Set only if someone is away. */
  readonly workdayEnd?: Instant;
  /** Everyone who may not decide. `excluded` has only those whom the step would otherwise ask. */
  readonly ineligible?: readonly ExcludedPerson[];
  /** The people who are outsiders if they can't open the work item. */
  readonly outside?: readonly PersonId[];
  readonly named?: Step['named'];
  /**
   * Set if the lookup has included the step's `instead`. `people` are those whom only that names, and `ownProblem` is
   * the `problem` without them.
   */
  readonly instead?: { readonly people: readonly PersonId[]; readonly ownProblem?: Staffing['problem'] };
  readonly problem?: (typeof LOOKUP_PROBLEMS)[number];
};

/** The fraction of the round (0 to 1) that each approver had to object. Covers only approvers who got the request. */
export type TimeToObject = ReadonlyMap<PersonId, number>;

/** What the timers of a step that approves at its deadline need to know. The last two are read only at the deadline. */
export type TimerFacts = {
  /** The deadline that a late timer would give. Omitted if the step counts all hours. */
  readonly extendedDueAt?: Instant;
  readonly isSlackDown?: boolean;
  /** When the last call had gone out to all the silent people. Infinity if it still hasn't. */
  readonly lastCallSentAt?: Instant;
};

/** A request to change an approval, from a person or from Baton itself. */
export type ApprovalCommand =
  | {
      readonly type: 'decide';
      readonly by: PersonId;
      readonly kind: DecisionKind;
      readonly via: DecisionSurface;
      /** Defaults to the open step in which the person may decide. */
      readonly step?: number;
      /** The round being answered. Defaults to the person's current round. */
      readonly round?: number;
      /** The people whose access is confirmed. A delegate for several approvers decides for one of these people. */
      readonly verified?: readonly PersonId[];
      /** What the dialog or a link's page showed. It is newer than the record after an edit that the approval ignores. */
      readonly served?: Pick<Fingerprint, 'digest' | 'version'>;
      readonly comment?: string;
      /** Whether the form said that the request's customer can read the comment. */
      readonly isPublic?: boolean;
      readonly options?: readonly number[];
    }
  | { readonly type: 'withdraw'; readonly by: PersonId; readonly step?: number }
  /** `seen` is the new content that approvers decide on, and `comment` is a note to them. */
  | {
      readonly type: 'resubmit';
      readonly by: CommandCaller;
      readonly step: number;
      readonly seen: Fingerprint;
      readonly baselines?: Approval['baselines'];
      readonly comment?: string;
      /** The edits that the person had in view, for which a requester vouches. */
      readonly editMark?: string;
      /** Set if the form said that the person who requested the changes reads the comment, even from outside. */
      readonly isShared?: true;
      /** Set if the reporter replies in the portal, to the request for changes with this sequence. */
      readonly portalAsk?: number;
    }
  | {
      readonly type: 'cancel';
      readonly by: CommandCaller;
      readonly reason?: 'restarted' | 'subject-deleted';
      readonly comment?: string;
    }
  | {
      readonly type: 'cancel';
      readonly by: { readonly type: 'system' };
      readonly reason: CancelReason;
      readonly comment?: never;
    }
  | {
      readonly type: 'reassign';
      readonly by: CommandCaller;
      readonly step: number;
      readonly from: PersonId;
      readonly to: PersonId;
      /** Whether the new approver's account is active, according to the product. */
      readonly active: boolean;
      readonly reason: string;
    }
  | {
      readonly type: 'add-approver';
      readonly by: CommandCaller;
      readonly step: number;
      readonly who: PersonId;
      readonly active: boolean;
      readonly reason: string;
    }
  | {
      readonly type: 'remove-approver';
      readonly by: CommandCaller;
      readonly step: number;
      readonly who: PersonId;
      readonly reason?: string;
    }
  /** `remindAt` is for a direct request. A definition's reminders move along with its deadline. */
  | {
      readonly type: 'move-due-date';
      readonly by: CommandCaller;
      readonly due: Approval['due'];
      readonly remindAt?: readonly Instant[];
    }
  /** `to` is active and can open the subject. `involved` are the people whom a step may exclude. */
  | {
      readonly type: 'replace';
      readonly by: CommandCaller;
      readonly from: AccountId;
      readonly to: AccountId;
      readonly reason: string;
      readonly involved: InvolvedPeople;
    }
  | {
      readonly type: 'ask';
      /** Set on the page behind a personal link, which is the only place where an outsider can ask. */
      readonly viaLink?: true;
      readonly by: PersonId;
      readonly step: number;
      readonly comment: string;
      readonly isPublic?: boolean;
    }
  /** `question` is the sequence of the event that asked the question. */
  | {
      readonly type: 'answer';
      readonly by: PersonId;
      readonly role?: CommandCaller['role'];
      readonly question: number;
      readonly comment: string;
      /** Set to `question` if the reporter replies in the portal. */
      readonly portalAsk?: number;
    }
  | { readonly type: 'remind'; readonly by: CommandCaller; readonly step: number }
  /** `votes` has the count for each option that the caller was shown. `option` is their choice in a tie. */
  | {
      readonly type: 'close-vote';
      readonly by: CommandCaller;
      readonly step: number;
      readonly option?: number;
      readonly votes?: readonly number[];
    }
  | { readonly type: 'shelve'; readonly by: CommandCaller; readonly as: 'archived' | 'deleted' | 'none' }
  /** Baton looked up a step's approvers. `clock` is missing if the step has no deadline. */
  | { readonly type: 'staff'; readonly step: number; readonly staffing: Staffing; readonly clock?: StepClock }
  /** Baton compared the content. `minor` is whether the editor marked the change as minor. */
  | {
      readonly type: 'observe';
      readonly seen: Fingerprint;
      readonly baselines?: Approval['baselines'];
      readonly minor: boolean;
      /** The fields whose change is no edit: the approval's own action set the value, or an admin deleted it. */
      readonly written?: readonly string[];
    }
  /** Baton read the subject's current key, title and space. */
  | { readonly type: 'sync-subject'; readonly subject: Subject }
  | ({ readonly type: 'sync-reporter' } & Pick<SubjectState, 'involved' | 'content'>)
  /** Baton read the facts that decide whether outsiders may see the work item. */
  | ({ readonly type: 'sync-sharing' } & Pick<SubjectState, 'subject' | 'facts'>)
  /** Baton read the facts that conditions and tables test. A new value that is without its table makes its step stuck. */
  | ({ readonly type: 'sync-conditions'; readonly tables?: readonly FoundTable[] } & FieldSource)
  /** The same facts, once the content has been compared. Steps that were asked for an empty field may leave. */
  | ({ readonly type: 'drop-steps' } & FieldSource)
  /** `steps` holds the current definition's steps, and is empty if the definition is gone. */
  | { readonly type: 'adopt-conditions'; readonly steps: readonly StepDefinition[] }
  /** Records whether Baton can read the subject. */
  | { readonly type: 'note-access'; readonly isReadable: boolean }
  /** When to remind the requester of a returned step, or of a `question`. Baton computes it with the calendar. */
  | {
      readonly type: 'plan-prompts';
      readonly step: number;
      readonly at: readonly Instant[];
      readonly question?: number;
    }
  /** Baton looked up the people whose turn it is. Stored command IDs contain the type, so it keeps its name. */
  | {
      readonly type: 'note-requester';
      readonly requester: AccountId;
      /** Set if the definition's owner acts for a portal requester. `isGone` and `away` are then about the owner. */
      readonly ownerStandsIn?: true;
      /** Whether the approval can't go on, because the requester is deactivated. */
      readonly isGone: boolean;
      readonly people?: readonly CheckedPerson[];
      readonly standIns?: readonly AccountId[];
      readonly away: NonNullable<Staffing['away']>;
    }
  /** Records why a renewal didn't start. Without `because`, it clears a temporary reason, such as an archived page. */
  | { readonly type: 'note-renewal-attempt'; readonly because?: RenewalFault }
  /** The renewal that was planned for `renewAt` has started or isn't needed, unless `because` says why it failed. */
  | { readonly type: 'end-edit-renewal'; readonly renewAt?: Instant; readonly because?: EditRenewalFault }
  /** Ends the turns about edits and lost access, because the definition was archived. */
  | { readonly type: 'suspend' }
  /** Records that an automatic start was skipped, because Baton's own changes would restart the approval endlessly. */
  | { readonly type: 'stop-loop' }
  /** Records whether the subject is done or archived, and since when if the product reports it. */
  | {
      readonly type: 'note-closed';
      readonly isClosed: boolean;
      readonly closedSince?: Instant;
      readonly archive?: undefined;
    }
  /** While the subject is archived, it doesn't matter whether it is done. */
  | { readonly type: 'note-closed'; readonly archive: Archive }
  | {
      readonly type: 'tick';
      /** For each step whose deadline approves, how long its silent approvers could have objected. */
      readonly reached?: ReadonlyMap<number, TimeToObject>;
      /** For each step whose deadline approves, if a reminder or that deadline is due. */
      readonly timers?: ReadonlyMap<number, TimerFacts>;
      /** Set if the read before this tick found changed content. No step is then approved at its deadline. */
      readonly hasChanged?: boolean;
      /** The subject's approvals as they are now, if a deadline that approves has passed. */
      readonly series?: readonly Approval[];
      /** The current day, for each step whose overdue reminder is due. Without it, the reminder stays due. */
      readonly workdays?: ReadonlyMap<number, Workday>;
    };

export type { ApprovalRefusal } from './refusal';

export type ApprovalCommandOf<T extends ApprovalCommand['type']> = Extract<ApprovalCommand, { type: T }>;
