import type { AccountId } from '../../base/shared/brand';

export const MAX_REASON_CHARS = 300;

/**
 * The person who issues a command. Their rights come from Jira and the pool, but buttons and forms rely on the pool
 * data copied into the assignment.
 */
export type AssignmentActor = {
  readonly by: AccountId;
  /** Whether the actor administers Jira or the space. */
  readonly isAdmin?: boolean;
  /** Whether Jira allows the actor to change the assignee. */
  readonly mayAssign?: boolean;
  readonly isLead?: boolean;
  /** Whether the actor got the offer or the work item as a member of a pool that they have since left. */
  readonly hasLeftPool?: boolean;
};

/** A person's command. `round` identifies the message they answered, so that an outdated message changes nothing. */
export type AssignmentCommand = AssignmentActor & { readonly round?: number } & (
    | { readonly type: 'accept' }
    /** Declines an offer, or starts a hand-over. Without `to` and `pool`, the next person in the pool is asked. */
    | { readonly type: 'reassign'; readonly to?: AccountId; readonly pool?: string; readonly reason?: string }
    /**
     * A lead or an admin chooses the assignee or, without `to`, confirms the suggestion. The assignee may be notified
     * in a bundle.
     */
    | { readonly type: 'assign'; readonly to?: AccountId; readonly reason?: string; readonly assigneeBundle?: string }
    | { readonly type: 'take-over'; readonly reason?: string }
    /** Passes misplaced work on to the pool that it now belongs to. */
    | { readonly type: 'hand-over' }
    | { readonly type: 'route-again' }
    /** Requests routing. Applies only if the work item has no holder and no search in progress. */
    | { readonly type: 'request' }
    | { readonly type: 'decline'; readonly reason?: string }
    /** Releases work whose assignee was removed in Jira. Unlike `release`, it never takes work from anyone. */
    | { readonly type: 'leave-unassigned' }
    /** Leaves the work item unassigned until a person asks for routing. */
    | { readonly type: 'release'; readonly reason?: string }
  );

export const REFUSALS = [
  'closed',
  /** The offer or question has ended. */
  'too-late',
  /** The deadline to accept had passed, although the offer had not yet gone to the next person. */
  'offer-expired',
  /** The offer is for another person. */
  'not-asked',
  'not-allowed',
  /** Only the holder, the lead or an admin can reassign work in progress. */
  'in-progress',
  'reason-required',
  'reason-too-long',
  /** The chosen person is already the holder. */
  'same-person',
  /** The chosen Slack user has no known account. */
  'person-unknown',
  'inactive',
  'no-access',
  'access-unknown',
  'left-pool',
  /** The chosen pool is off or in shadow mode. */
  'pool-off',
] as const;
export type AssignmentRefusal = (typeof REFUSALS)[number];
