import type { Subject } from '../../site/subjects/core/model';
import { isInSpace } from '../../site/subjects/core/spaces';
import type { Approval } from '../core/model';
import { locationOf } from '../core/owning-space';
import type { RulesView } from '../views/history-contract';
import { toRulesView } from '../views/rules-view';
import type { PanelDeps } from './deps';

/** Says which version of its definition an approval has, and where the viewer can read it, if they may. */
export async function fetchRulesView(
  { roles, definitions }: Pick<PanelDeps, 'roles' | 'definitions'>,
  approval: Approval,
  present: Subject,
): Promise<RulesView | undefined> {
  const rules = toRulesView(approval);
  if (rules === undefined) return undefined;
  // Most readers of a page aren't admins, and may have no Jira.
  const role = await (present.kind === 'page'
    ? roles.fetchViewerRole(approval, present)
    : roles.fetchRole(approval, { present }));
  if (role === undefined) return rules;
  const space = (await definitions.find(approval.definition.id))?.definition.space;
  const opensInSpace = space !== undefined && isInSpace(locationOf(space), present);
  // An admin of Confluence may have no Jira, so the space's own settings come first there.
  if (role.type === 'jira-admin' && !(opensInSpace && present.kind === 'page'))
    return { ...rules, opensIn: 'settings' };
  return opensInSpace ? { ...rules, opensIn: { product: space.product, key: present.container } } : rules;
}
