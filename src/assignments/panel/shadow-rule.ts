import type { Jira } from '../../clients/atlassian/jira/jira';
import type { ApprovalFacts } from '../../features/approval-facts';
import { spaceKeyOf } from '../core/assignment';
import { withAppliedRule } from '../core/choose/match';
import { toItemFacts } from '../events/item';
import { openRules, type RulesDeps } from '../router/rules';
import type { Assignment } from '../schema/assignment-schema';

export type ShadowRuleDeps = RulesDeps & {
  jira: Pick<Jira, 'fetchWorkItems'>;
  approvalFacts: Pick<ApprovalFacts, 'on'>;
};

/** `notice` tells a person who wants an assignee why no one is asked. */
type ShadowRule = { readonly name: string; readonly notice: string };

/** The rule that matches the work item now, if it only records its choice. Without shadow mode, Jira isn't asked. */
export async function fetchShadowRule(deps: ShadowRuleDeps, assignment: Assignment): Promise<ShadowRule | undefined> {
  const { item } = assignment;
  const table = await openRules(deps).loadTable(item.space);
  const rules = await table.loadRulesInForce();
  if (!rules?.switched.rules.some(({ mode }) => mode === 'shadow')) return undefined;

  const [[workItem], approvals] = await Promise.all([
    deps.jira.fetchWorkItems([item.id], table.fields),
    rules.testsApprovals ? deps.approvalFacts.on(item.id, table.approvals) : undefined,
  ]);
  const match = workItem && rules.switched.match(withAppliedRule(toItemFacts({ ...workItem, approvals }), assignment));
  if (match?.rule.mode !== 'shadow') return undefined;

  const { name } = match.rule;
  const because = (cause: string, admin: string): ShadowRule => ({
    name,
    notice: `Baton made no offer, because ${cause} is in shadow mode. ${admin} can turn it on.`,
  });
  const pool = rules.pools.find(({ id }) => id === match.rule.pool);
  if (table.space?.isShadow) return because(`routing in ${spaceKeyOf(item)}`, 'An admin of the space');
  if (pool?.position === 'shadow') return because(`the pool ${pool.name}`, 'A Jira admin');
  return because(`the rule “${name}”`, 'An admin of the space');
}
