import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { ApprovalFacts } from '../../features/approval-facts';
import type { SlackCalls } from '../../features/slack-setup/calls';
import type { ReaderZoneDeps } from '../../messaging/delivery/reader-zone';
import type { Connections } from '../../messaging/workspaces/connections';
import type { DeliveryTargets } from '../../messaging/workspaces/delivery-targets';
import type { Delegations } from '../../site/people/delegations';
import type { Profiles } from '../../site/people/profiles';
import type { RightsCheck } from '../../site/subjects/access/rights';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import type { FieldList } from '../../site/subjects/fields/field-list';
import type { AssignabilityCheck } from '../definition/assignable';
import type { RoutingWarnings } from '../definition/check/warnings';
import type { Pools } from '../definition/pools';
import type { RoutingRights } from '../definition/rights';
import type { Tables } from '../definition/tables';
import type { ScheduleChanges } from '../on-call/schedule-changes';
import type { Assignments } from '../store/assignments';
import type { Schedules } from '../store/schedules';
import type { AssignmentQueries } from '../store/store';
import type { RuleCounts } from './contract';

export type SettingsCaller = { readonly accountId: AccountId };

/** The services that the editors of pools and routing rules share. */
export type SettingsDeps = ReaderZoneDeps &
  Pick<Ports, 'store' | 'clock' | 'ids' | 'correlation' | 'isLicensed'> & {
    jira: Pick<
      Jira,
      | 'fetchProject'
      | 'fetchProjectsById'
      | 'fetchStatuses'
      | 'fetchFields'
      | 'fetchQueryErrors'
      | 'searchWorkItems'
      | 'mayBrowse'
      | 'isBrowsedAsWhole'
      | 'fetchProjectPermissions'
      | 'fetchPriorities'
    >;
    approvalFacts: ApprovalFacts;
    profiles: Profiles;
    delegations: Pick<Delegations, 'loadAbsences' | 'loadRules' | 'setAway' | 'setBack'>;
    connections: Pick<Connections, 'all'>;
    slack: Pick<SlackCalls, 'slack/channels' | 'slack/confirm-channel'>;
    deliveryTargets: Pick<DeliveryTargets, 'inspect' | 'inspectAndJoin' | 'describe'>;
    fieldList: FieldList;
    vocabulary: Pick<Vocabulary, 'resolveDraft' | 'resolveDraftValues' | 'resolveValues'>;
    routingRights: RoutingRights;
    rights: Pick<RightsCheck, 'checkAccountRights'>;
    pools: Pools;
    tables: Tables;
    assignable: AssignabilityCheck;
    schedules: Schedules;
    /** Changes on-call schedules. */
    changes: Pick<ScheduleChanges, 'stage' | 'handle' | 'refresh'>;
    metrics: { loadRuleCounts(space: string): Promise<RuleCounts> };
    warnings: RoutingWarnings;
    assignments: Pick<Assignments, 'queueReview' | 'records'>;
    queries: AssignmentQueries;
    poolChanged(id: string): Promise<void>;
    /** `until` is omitted when the member is back. */
    absenceChanged(pool: string, absence: { who: AccountId; by: AccountId; until?: Instant }): Promise<void>;
  };
