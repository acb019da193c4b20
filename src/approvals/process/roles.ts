import type { Store } from '../../base/ports';
import type { CommandId } from '../../base/runtime/record';
import { lazily, lazilyFor } from '../../base/shared/lazily';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Subject } from '../../site/subjects/core/model';
import { JIRA_ADMIN } from '../core/authority';
import type { AdminRole, Approval } from '../core/model';
import { isStuck, spaceRef } from '../core/verdict/listing';
import type { Definitions } from '../definition/definitions';
import { allowsExternal } from '../definition/space/policy';

type Deps = {
  store: Pick<Store, 'getEntity'>;
  jira: Pick<Jira, 'isAdmin' | 'isProjectAdmin'>;
  confluence: Pick<Confluence, 'isSpaceAdmin' | 'isAdmin'>;
  definitions: Pick<Definitions, 'find'>;
};

/** How a command reached Baton. */
export type Origin = Pick<CommandId, 'token'> & {
  /**
   * The subject, set only if the caller is present in Jira or Confluence and it was read for them. The products report
   * only the current user's rights, so a click in Slack has no role.
   */
  readonly present?: Subject;
};

export type Roles = ReturnType<typeof createRoles>;

/** Asks the products what the caller administers. The answers are cached for one invocation. */
export function createRoles({ store, jira, confluence, definitions }: Deps) {
  const isJiraAdmin = lazily(() => jira.isAdmin());
  const isConfluenceAdmin = lazily(() => confluence.isAdmin());
  const isExternalAllowed = lazily(() => allowsExternal(store));
  const administers = lazilyFor(
    ({ kind, container, containerId }: Pick<Subject, 'kind' | 'container' | 'containerId'>) =>
      kind === 'page' ? confluence.isSpaceAdmin(container, containerId) : jira.isProjectAdmin(container),
    (space) => `${spaceRef(space)}:${space.containerId}`,
  );

  async function fetchRole(approval: Approval, { token, present }: Origin): Promise<AdminRole | undefined> {
    if (token !== undefined) return { type: 'token' };
    if (present === undefined) return undefined;
    if (await isJiraAdmin()) return JIRA_ADMIN;
    if (!(await administers(present))) return undefined;
    // Baton never calls Jira from Confluence, so there it recognizes site admins only by their Confluence admin rights.
    if (present.kind === 'page' && (await isConfluenceAdmin())) return JIRA_ADMIN;
    const [stored, allowed] = await Promise.all([definitions.find(approval.definition.id), isExternalAllowed()]);
    // A definition that isn't stored, such as the one for direct requests, applies everywhere.
    const scope = stored?.definition.scope ?? { type: 'global' };
    return { type: 'space-admin', subject: present, scope, allowsExternal: allowed };
  }

  /**
   * For menus. Most viewers aren't admins, so they need one lookup instead of two. A stuck approval is worth both, because
   * the Jira admin who has to repair it may not administer its space.
   */
  async function fetchViewerRole(approval: Approval, present: Subject): Promise<AdminRole | undefined> {
    const needsRepair = approval.status === 'pending' && isStuck(approval);
    return needsRepair || (await administers(present)) ? fetchRole(approval, { present }) : undefined;
  }

  return { administers, fetchRole, fetchViewerRole };
}
