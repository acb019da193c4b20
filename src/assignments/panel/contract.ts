import type { Phrase } from '../../messaging/templates/phrase';
import type { State } from '../core/assignment';
import type { QuotedReason } from '../notify/card';

export type AssignmentAction =
  | { type: 'accept' }
  /** Without `to` and `pool`, the next person in the pool is asked. */
  | { type: 'reassign'; to?: string; pool?: string; reason?: string }
  /** Without `to`, the action confirms the suggestion. */
  | { type: 'assign'; to?: string; reason?: string }
  | { type: 'take-over'; reason?: string }
  /** Passes the work item on to the pool that it now belongs to. */
  | { type: 'hand-over' }
  /** Confirms that work whose assignee was removed in Jira needs no new one. */
  | { type: 'leave-unassigned' }
  | { type: 'route-again' };

export type { Phrase, QuotedReason };

/** Explains the latest choice of assignee, without details that the viewer may not see. */
export type Explanation = {
  /** Omitted if no member could take the work item. */
  chosen?: string;
  /** The choice was only recorded, so nothing is offered, and nothing waits. */
  isShadow?: true;
  summary: Phrase;
  /**
   * Sorted best first. `note` is a text such as "3 of 10 open" or "Not available". For work that waits, the notes are
   * today's, and each has the name of its `pool`.
   */
  candidates: readonly { person: string; note: string; isEligible: boolean; pool?: string }[];
  /** A text such as "Rule 1, version 14. Rules 2 and 3 match too, but come later." */
  source: string;
  /** Set if `assignments/view` may have more: the reasons that an admin sees, or today's for work that waits. */
  isUnchecked?: boolean;
};

export type AssignmentView = {
  state: State;
  holder?: string;
  offeredTo?: string;
  suggested?: string;
  /** The round of the open offer or suggestion. */
  round?: number;
  headline: Phrase;
  details: readonly Phrase[];
  /** Why people passed the work on, oldest first. */
  reasons?: readonly QuotedReason[];
  /** The headline and the details say nothing that Jira's own fields don't. */
  repeatsJira?: boolean;
  /** Describes what went wrong and how to fix it. */
  problem?: Phrase;
  /** What to know before choosing an assignee: the state of the approvals that hold the work back. */
  warning?: string;
  /** Only in the answer to an action: why it asked no one. */
  notice?: string;
  /** Jira refused the assignee, and `assignments/retry-write` asks it again. */
  canRetry?: boolean;
  /** Baton is looking for a person or updating Jira, so the view will change within seconds. */
  isBusy: boolean;
  /** The work item is offered, suggested, or waiting for an assignee. */
  isSearching?: boolean;
  /** Baton has no record of the work item yet, so the view describes it as Jira had it when the view was loaded. */
  isUntracked?: boolean;
  /**
   * Set if Jira permissions could allow more actions, but the viewer's haven't been checked. `assignments/view` checks
   * them.
   */
  isUnchecked?: boolean;
  /** The actions that the viewer can take, the most likely one first. */
  actions: readonly { type: AssignmentAction['type']; needsReason: boolean }[];
  explanation?: Explanation;
};

/** A person who can be assigned. `backAt` and its `timeZone` are set only for a viewer who may see their absence. */
export type CandidateView = { id: string; isAvailable: boolean; backAt?: number; timeZone?: string };

export type OfferView = {
  workItemId: string;
  key: string;
  title: string;
  url: string;
  pool: string;
  round: number;
  until: number;
  /** The work item's priority and SLA, and a reassignment that is waiting. */
  details: readonly Phrase[];
  reasons?: readonly QuotedReason[];
};

/** Work for which the viewer, as a lead, has to choose or confirm an assignee. `details` ends with the cause. */
export type LeadTaskView = Omit<OfferView, 'until'> & {
  /** When Baton began to look for an assignee, or the last one was removed. */
  since?: number;
  suggested?: string;
  needsReason?: boolean;
  canLeaveUnassigned?: boolean;
  /** The viewer can't open the work item, so the task doesn't name it, and has no actions. */
  isHidden?: boolean;
};

/** `more` counts the offers and tasks that are not listed. */
export type OpenWorkView = { offers: readonly OfferView[]; leadTasks?: readonly LeadTaskView[]; more: number };

export type AcceptedWork = Omit<OfferView, 'round' | 'until' | 'details' | 'reasons'> & { at: number };
