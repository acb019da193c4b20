import type { UsageCause } from '../../clients/atlassian/usage';
import type { UnmatchedName } from '../../site/subjects/core/naming';

/** The title is worded so that "since" and a time can follow it. */
export type OutageView = { title: string; since: number; remedy: string };

/** Slack refuses a workspace's messages with `code`. `quote` is what else it said. */
export type SlackRefusalView = OutageView & { team: string; code: string; quote?: string };

/** `unsure` means that the last call failed, but the failure doesn't count as an outage yet. */
export type ServiceView = {
  service: 'slack' | 'mail';
  state: 'working' | 'unsure' | 'down' | 'not-set-up';
  outage?: OutageView;
  /** How many people still have to act but weren't reached by this service. If there are any, the state is `unsure`. */
  unreached?: number;
  /** Omitted if there are none. Otherwise the state is never `working`. */
  refusals?: readonly SlackRefusalView[];
  /** The products that messages wait for, if any. It is the same for both services, and says nothing about them. */
  waitsFor?: readonly ProductHealth['product'][];
};

/** Work that Baton has stored, and that waits after a failed attempt. `since` is when the oldest began to wait. */
export type DelayedView = { kind: 'decision' | 'routing' | 'message'; count: number; since: number; isCut: boolean };

export type ProductHealth = {
  product: 'jira' | 'confluence';
  state: 'working' | 'unsure' | 'down' | 'not-set-up';
  delayed: readonly DelayedView[];
};

export type Counts = { sent: number; fallenBack: number; failed: number; retries: number; rateLimits: number };

/**
 * The first four fields describe writes to Jira. The times are Jira's response times for a sample of writes.
 */
export type CallsView = {
  /** Includes the writes that hit a rate limit. */
  retries: number;
  rateLimits: number;
  medianMs?: number;
  p90Ms?: number;
  /** Requests to the web API whose idempotency key had been used before. */
  apiRepeats: number;
  /** The minutes in which Forge's store refused calls for its rate. Omitted if there were none. */
  storeLimitMinutes?: number;
};

export type PeriodView = {
  bars: readonly (Counts & { at: number })[];
  total: Counts;
  /** The median time from event to message, including quiet hours. */
  medianMs?: number;
  p90Ms?: number;
  /** True if there were too many messages to read them all. */
  isCut: boolean;
  calls: CallsView;
};

/** An estimate of this site's REST points `since` the top of the UTC hour. All sites share `quota` points an hour. */
export type UsageView = { since: number; points: number; causes: Record<UsageCause, number>; quota: number };

export type FiguresView = { day: PeriodView; week: PeriodView };

/** What waits for the site's share of the hourly quota. `isCut` means that there is more than was counted. */
export type ShareView = {
  starts: number;
  routing: number;
  isCut: boolean;
  /** An estimate for the starts and the routing, if there are any. */
  doneBy?: number;
  /** Set while jobs, such as comparisons and exports, wait. */
  jobsWaitUntil?: number;
};

/** `name` is a definition's name or, for routing rules, the key of their space. */
export type UnmatchedNamesView = {
  kind: 'definition' | 'routing';
  id: string;
  name: string;
  unmatched: readonly UnmatchedName[];
  /** A sentence about each Jira field that doesn't work where it is used. */
  fields?: readonly string[];
  /** Why a space's definition can't start. */
  problem?: string;
  /** Approvals that routing rules test but that can't start in the rules' space. Deleted approvals have no name. */
  lostApprovals?: readonly { name?: string }[];
  /** Set if Baton ran out of time before it could check the names. */
  isUnchecked?: boolean;
};
