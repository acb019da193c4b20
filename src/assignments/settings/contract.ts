import type { Fault, Plain } from '../../base/shared/answer';
import type { PoolDraft } from '../schema/pool-schema';
import type { RoutingRule, RoutingWarning, TableDraft } from '../schema/table-schema';

export type PoolInput = Plain<PoolDraft>;
export type RuleInput = Plain<RoutingRule>;
export type TableInput = Plain<TableDraft>;

/** Faults prevent saving; warnings do not. */
export type RoutingCheck = { faults: readonly Fault[]; warnings: readonly RoutingWarning[] };

export type PoolSummary = {
  id: string;
  name: string;
  lead: string;
  /** The ID of the space that owns the pool. */
  space?: string;
  /** Only in lists: no published rule uses the pool. */
  isUnused?: true;
  size: number;
  /** Only in a space's list, and only with `maySee`: the first few members. */
  firstMembers?: readonly string[];
  /** All skills that at least one member has. */
  skills: readonly string[];
  /** Whether the viewer may call `pools/get` for this pool. */
  maySee: boolean;
  mayEdit: boolean;
  /** Set if the pool has a channel: says who can read the titles of its work. */
  channelNote?: string;
};

export type MemberView = {
  id: string;
  skills: readonly string[];
  sharePercent: number;
  /** The number of open work items, across all pools. */
  open: number;
  capacity: number;
  isOnCall: boolean;
  /** Admins and the member see `away` and `off-shift`, as does the lead if an admin added the member. */
  status: 'available' | 'not-available' | 'away' | 'off-shift' | 'inactive';
  /** With `away`, the end of the absence. With `off-shift`, when the member next works. */
  backAt?: number;
  /** With `away`, the zone in which the first day back is shown. */
  timeZone?: string;
  /** Set if the member is away, and an editor of the pool can end that absence. */
  mayEndAbsence?: true;
};

export type PoolView = PoolSummary & {
  version: number;
  /** Set only if the viewer may edit the pool. */
  draft?: PoolInput;
  members: readonly MemberView[];
};

export type SpaceSummary = {
  id: string;
  key: string;
  name: string;
  isOn: boolean;
  isShadow?: boolean;
  version: number;
};

export type TableVersionView = { version: number; savedAt: number; savedBy: string };

export type TableView = {
  /** The space's `version` is the latest one, or 0 before the first save. */
  space: SpaceSummary;
  table: TableInput;
  saved?: TableVersionView;
  statuses: readonly { id: string; name: string; category: 'new' | 'indeterminate' | 'done' }[];
  /** In a service space, the entries that Baton proposes for the table's status map. */
  proposedStatusMap?: TableInput['statusMap'];
};

export type BackTestItem = {
  key: string;
  title: string;
  url: string;
  /** The assignee in Jira. */
  before?: string;
  after?: string;
  /** The index of the rule that matches. */
  rule?: number;
  /** The reason why no member could take the work item. */
  obstacle?: string;
};

export type BackTestView = {
  /** The number of work items tested: at most 200, all visible to the viewer. */
  tested: number;
  /** Work items per person, the busiest first. */
  people: readonly { id: string; before: number; after: number }[];
  /** Work items with an obstacle come first, then the others, newest first. */
  changes: readonly BackTestItem[];
  /** Work items per rule, by index. */
  matches: readonly number[];
  /** Why the test may name a person who was away: the viewer may not see that, or it was too long ago. */
  unknownAbsences: readonly ('private' | 'forgotten')[];
  /** The time ran out, so the result may name people who can't be assigned in the space. */
  isIncomplete?: true;
};

/** `since` is the earliest day in the last 30 when a rule applied, as `YYYY-MM-DD` in UTC. */
export type RuleCounts = { since?: string; rules: readonly { name: string; count: number }[] };
