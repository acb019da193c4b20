import { lazily, lazilyFor } from '../../base/shared/lazily';
import type { SubjectFacts } from '../../site/subjects/core/model';
import { approvalsTestedBy, compileTable, type RulesInForce, type Table } from '../core/choose/match';
import { fieldsTestedBy } from '../core/choose/tested-fields';
import { applySwitches, positionOf } from '../core/switches';
import { compileNotYet } from '../core/waiting/not-yet';
import type { Pools } from '../definition/pools';
import type { Tables } from '../definition/tables';
import { fieldsFor } from '../events/item';
import type { RoutingRule } from '../schema/table-schema';

export type RulesDeps = { tables: Pick<Tables, 'loadSpace' | 'loadRules' | 'addShownIds'>; pools: Pick<Pools, 'list'> };

/**
 * Caches each space's routing rules for one run. Every space and pool has a switch (off, shadow, or on), so the rules
 * come in two forms: `published` as they were saved, and `switched` with those switches applied.
 */
export function openRules({ tables, pools }: RulesDeps) {
  const listPools = lazily(pools.list);

  /** `fields` and `approvals` list what must be read to match a work item. */
  const loadTable = lazilyFor(async (spaceId: string) => {
    const space = await tables.loadSpace(spaceId);
    const rules = space?.isOn ? await tables.loadRules(space) : [];
    const approvals = approvalsTestedBy(rules);
    const loadRulesInForce = lazily(async (): Promise<RulesInForce | undefined> => {
      if (!space?.isOn) return undefined;
      const switches = { space: positionOf(space), pools: await listPools() };
      const toTable = (tableRules: readonly RoutingRule[]): Table => ({
        rules: tableRules,
        match: compileTable(tableRules, space),
        notYet: compileNotYet(tableRules, space),
      });
      return {
        version: space.tableVersion,
        savedAt: space.savedAt,
        since: space.since,
        published: toTable(rules),
        switched: toTable(applySwitches(rules, switches)),
        pools: switches.pools,
        testedFields: fieldsTestedBy(rules),
        testedSince: space.testedSince,
        testsApprovals: approvals.length > 0,
      };
    });
    return { space, fields: fieldsFor(space, rules), approvals, loadRulesInForce };
  });

  /** Keeps the IDs of the named values that these work items have, so that the rules survive their rename. */
  async function addShownIds(spaceId: string, items: readonly SubjectFacts[]): Promise<void> {
    const { space } = await loadTable(spaceId);
    if (space?.isOn) await tables.addShownIds(space, items);
  }

  return { listPools, loadTable, addShownIds };
}
