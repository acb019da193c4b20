/** These codes are stored, and are translated into text only for display. */

export const STRATEGIES = ['round-robin', 'least-loaded', 'on-call'] as const;
export type Strategy = (typeof STRATEGIES)[number];

/** The progress of a work item, derived from its status and flag in Jira. `waiting` is for a customer or supplier. */
export const PROGRESSES = ['to-do', 'in-progress', 'blocked', 'waiting', 'closed'] as const;
export type WorkProgress = (typeof PROGRESSES)[number];

/**
 * Why a person was chosen. `before`: they held the work item until it was closed. `named`: someone chose them by name.
 */
export const CHOICE_REASONS = [
  ...STRATEGIES,
  'parent',
  'component',
  'reporter',
  'before',
  'named',
  'assignee',
] as const;
export type ChoiceReason = (typeof CHOICE_REASONS)[number];

/**
 * What led to a choice, apart from the rule. `cover`: the first pool couldn't take the work in time. `fallback`: no one
 * in the first pool accepted. `sent`: a person chose the pool.
 */
export const OCCASIONS = ['shift-end', 'new-round', 'cover', 'fallback', 'sent'] as const;
export type SearchOccasion = (typeof OCCASIONS)[number];

/** Why a candidate was skipped. The first reason that applies is recorded. */
export const EXCLUSIONS = [
  'inactive',
  'not-assignable',
  'cannot-see',
  'reporter',
  'asked',
  'lacks-skill',
  'away',
  /** Recorded instead of `away` for a member whom the lead added. */
  'not-available',
  'off-shift',
  'at-capacity',
] as const;
export type CandidateExclusion = (typeof EXCLUSIONS)[number];

/** Why a person cannot keep a work item. */
export const DEPARTURES = ['left-pool', 'inactive', 'cannot-see', 'not-assignable'] as const;
export type Departure = (typeof DEPARTURES)[number];

/** Why a work item is waiting. Only `unavailable` resolves itself; the others need a person to act. */
export const OBSTACLES = [
  'unavailable',
  'not-accepted',
  'lacks-skill',
  'cannot-see',
  'not-assignable',
  'no-members',
] as const;
export type RoutingObstacle = (typeof OBSTACLES)[number];

/** What changed when Baton matched a work item again. `other` is any other fact about the work item. */
export const CHANGES = [
  'priority',
  'status',
  'type',
  'labels',
  'components',
  'approval',
  'rules',
  'restored',
  'other',
] as const;

/** Why Baton, Jira and Slack disagreed. */
export const DRIFTS = ['missed-event', 'late-write', 'property-changed', 'stale-message'] as const;
export type Drift = (typeof DRIFTS)[number];

/** The positions of the routing switch of a space or a pool. */
export const POSITIONS = ['off', 'shadow', 'on'] as const;
export type SwitchPosition = (typeof POSITIONS)[number];

/**
 * Long reviews of one kind take turns. `prompt` and `bulk` follow a change, and `bulk` waits for the site's share.
 * `waiting` is the hourly look at waiting work, and `check` the daily comparison with Jira.
 */
export const LANES = ['prompt', 'bulk', 'waiting', 'check'] as const;
export type LaneName = (typeof LANES)[number];

/** What keeps Baton from changing an assignee. `site/subjects/core/writes/obstacles.ts` explains them. */
export const ASSIGN_OBSTACLES = ['may-not-assign', 'status-denies-assign', 'status-locked'] as const;
export type AssignObstacle = (typeof ASSIGN_OBSTACLES)[number];
