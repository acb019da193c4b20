import type { Clock } from '../../base/ports';
import { inParallelUpTo, inSequence, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { ApprovalFacts } from '../../features/approval-facts';
import { checkNamesInTime } from '../../features/health/check-names';
import type { UnmatchedNamesView } from '../../features/health/contract';
import type { NameRefresh, SettingWithNames } from '../../features/health/engine';
import type { ChannelUse } from '../../messaging/workspaces/channels-in-use';
import type { Connection } from '../../messaging/workspaces/connections';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import type { FoundSpace } from '../../site/subjects/core/spaces';
import type { FieldList } from '../../site/subjects/fields/field-list';
import { listFieldWarnings } from '../../site/subjects/fields/field-problems';
import { approvalsTestedBy, mapRuleIds } from '../core/choose/match';
import type { RoutingRule } from '../schema/table-schema';
import { canStartIn, fieldUsageOf } from './check/references';
import type { Pools } from './pools';
import type { Tables } from './tables';

/** The channels and names that pools and routing rules depend on, for Health and the settings. */

type Deps = {
  clock: Clock;
  pools: Pick<Pools, 'loadAll'>;
  tables: Pick<Tables, 'loadSpaces' | 'loadVersion' | 'refreshValues'>;
  approvalFacts: Pick<ApprovalFacts, 'find'>;
  fieldList: FieldList;
  vocabulary: Pick<Vocabulary, 'findUnmatched' | 'findDeletedFields' | 'prefetchNames'>;
};

export const listChannels = async ({ pools }: Deps, { team }: Connection): Promise<readonly ChannelUse[]> =>
  (await pools.loadAll()).flatMap(({ channel, name }) =>
    channel?.workspace === team ? [{ id: channel.id, name: channel.name, usedBy: name, isByLead: true }] : [],
  );

/** For each space: brings its rules' list values up to date, and returns the names in each that match nothing. */
export async function listNameRefreshes({ tables, pools, vocabulary }: Deps): Promise<readonly NameRefresh[]> {
  const spaces = await tables.loadSpaces();
  const leads = new Map((spaces.length === 0 ? [] : await pools.loadAll()).map(({ id, lead }) => [id, lead]));

  async function refresh(space: (typeof spaces)[number]): Promise<readonly SettingWithNames[]> {
    const { id, key, isOn, savedBy } = space;
    const rules = (await tables.refreshValues(space)).filter(({ mode }) => isOn && mode !== 'off');
    const findIn = (some: readonly RoutingRule[]) =>
      vocabulary.findUnmatched(some, mapRuleIds, savedBy, { isDailyCheck: true });
    // One question for all rules costs least, and usually finds nothing.
    const hasUnmatched = (await findIn(rules)).length > 0;
    return inSequence(rules, async (rule) => ({
      id: `${id}:${rule.name}`,
      label: `The routing rule “${rule.name}” in ${key}`,
      responsible: (rule.pool === undefined ? undefined : leads.get(rule.pool)) ?? savedBy,
      unmatched: hasUnmatched ? await findIn([rule]) : [],
      deletedFields: await vocabulary.findDeletedFields(rule.when),
    }));
  }

  return spaces.map((space) => ({ id: space.id, run: () => refresh(space) }));
}

/** For each routed space, finds the values, fields, and approvals that its rules name but can no longer use. */
export async function findUnmatchedNames({
  clock,
  tables,
  vocabulary,
  fieldList,
  approvalFacts,
}: Deps): Promise<readonly UnmatchedNamesView[]> {
  const routed = (await tables.loadSpaces()).filter(({ isOn }) => isOn);
  const loadRules = async ({ id, tableVersion }: (typeof routed)[number]): Promise<readonly RoutingRule[]> =>
    (await tables.loadVersion(id, tableVersion)).table.rules.filter(({ mode }) => mode !== 'off');

  return checkNamesInTime(clock, routed, {
    headingOf: ({ id, key }) => ({ kind: 'routing', id, name: key }),
    prefetch: async (some) => vocabulary.prefetchNames(await inParallelUpTo(MANY_AT_ONCE, some, loadRules), mapRuleIds),
    async check(space) {
      const { id, key, savedBy } = space;
      const rules = await loadRules(space);
      return {
        unmatched: await vocabulary.findUnmatched(rules, mapRuleIds, savedBy),
        fields: await listFieldWarnings(fieldList, fieldUsageOf({ id, key }, rules)),
        lostApprovals: await findLostApprovals(approvalFacts, { id, key }, rules),
      };
    },
  });
}

/** Finds the approvals that rules test, but whose definition is missing, archived, or doesn't apply in the space. */
async function findLostApprovals(
  approvalFacts: Deps['approvalFacts'],
  space: FoundSpace,
  rules: readonly RoutingRule[],
): Promise<UnmatchedNamesView['lostApprovals']> {
  const tested = approvalsTestedBy(rules);
  const found = tested.length === 0 ? [] : await approvalFacts.find(tested);
  const lost = tested.flatMap((id) => {
    const definition = found.find((each) => each.id === id);
    return definition !== undefined && canStartIn(space, definition) ? [] : [{ name: definition?.name }];
  });
  return lost.length === 0 ? undefined : lost;
}
