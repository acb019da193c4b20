import { lazily, lazilyFor } from '../../base/shared/lazily';
import { approvalsTestedBy, compileTable, type RulesInForce, type Table } from '../core/choose/match';
import { fieldsTestedBy } from '../core/choose/tested-fields';
import { applySwitches, positionOf } from '../core/switches';
import { compileNotYet } from '../core/waiting/not-yet';
import type { Pools } from '../definition/pools';
import type { Tables } from '../definition/tables';
import { fieldsFor } from '../events/item';
import type { RoutingRule } from '../schema/table-schema';

export type RulesDeps = { tables: Pick<Tables, 'loadSpace' | 'loadRules'>; pools: Pick<Pools, 'list'> };

/** Looks up each space's rules and the switches once. */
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
      const toTable = (some: readonly RoutingRule[]): Table => ({
        rules: some,
        match: compileTable(some, space.priorities),
        notYet: compileNotYet(some, space.priorities),
      });
      const [published, switched] = [toTable(rules), toTable(applySwitches(rules, switches))];
      return {
        version: space.tableVersion,
        since: space.since,
        published,
        switched,
        pools: switches.pools,
        testedFields: fieldsTestedBy(rules),
        testsApprovals: approvals.length > 0,
      };
    });
    return { space, fields: fieldsFor(space, rules), approvals, loadRulesInForce };
  });

  return { listPools, loadTable };
}
