import { inParallel } from '../../base/shared/parallel';
import type { ApprovalFacts } from '../../features/approval-facts';
import type { UnmatchedNamesView } from '../../features/health/contract';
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
  pools: Pick<Pools, 'loadAll'>;
  tables: Pick<Tables, 'loadSpaces' | 'loadVersion'>;
  approvalFacts: Pick<ApprovalFacts, 'find'>;
  fieldList: FieldList;
  vocabulary: Pick<Vocabulary, 'findUnmatched'>;
};

const MAX_CONCURRENT = 4;

export const listChannels = async ({ pools }: Deps, { team }: Connection): Promise<readonly ChannelUse[]> =>
  (await pools.loadAll()).flatMap(({ channel, name }) =>
    channel?.workspace === team ? [{ id: channel.id, name: channel.name, usedBy: name, isByLead: true }] : [],
  );

/** For each routed space, finds the values, fields, and approvals that its rules name but can no longer use. */
export async function findUnmatchedNames({
  tables,
  vocabulary,
  fieldList,
  approvalFacts,
}: Deps): Promise<readonly UnmatchedNamesView[]> {
  const routed = (await tables.loadSpaces()).filter(({ isOn }) => isOn);
  return inParallel(MAX_CONCURRENT, routed, async ({ id, key, tableVersion, savedBy }) => {
    const rules = (await tables.loadVersion(id, tableVersion)).table.rules.filter(({ mode }) => mode !== 'off');
    const unmatched = await vocabulary.findUnmatched(rules, mapRuleIds, savedBy);
    return {
      kind: 'routing',
      id,
      name: key,
      unmatched,
      fields: await listFieldWarnings(fieldList, fieldUsageOf({ id, key }, rules)),
      lostApprovals: await findLostApprovals(approvalFacts, { id, key }, rules),
    };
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
