import { type Answer, type RefusedAnswer, refused } from '../../base/shared/answer';
import { err, ok, type Result } from '../../base/shared/result';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Viewer } from '../../site/subjects/viewer';
import type { SpaceAdmin } from '../definition/space/rules';
import type { Spaces } from '../definition/space/spaces';
import type { Author } from './editing';

export type SpaceAdminDeps = {
  jira: Pick<Jira, 'fetchProjectPermissions'>;
  confluence: Pick<Confluence, 'administers'>;
  spaces: Pick<Spaces, 'fetchById'>;
};

export type SpaceAuthor = Author & { readonly admin: SpaceAdmin };

const NOT_ADMIN = refused('Only an admin of this space can do this. Ask one of them.', 'admin');
const HIDDEN = refused('Baton can’t open this space. Give Baton access in the space’s permissions, then try again.');

/**
 * Wraps a call so that it runs only for an admin of the space in the platform's context. Checks with the product every
 * time, and never calls Jira on behalf of a person in Confluence.
 */
export function createSpaceAdminGuard({ jira, confluence, spaces }: SpaceAdminDeps) {
  async function verify({ product = 'jira', space, projectId }: Viewer): Promise<Result<SpaceAdmin, RefusedAnswer>> {
    const id = product === 'jira' ? projectId : space?.id;
    if (id === undefined) return err(NOT_ADMIN);
    const permissions = product === 'jira' ? await jira.fetchProjectPermissions(id) : undefined;
    const isAdmin =
      permissions === undefined
        ? await confluence.administers(id)
        : permissions.some((permission) => permission.startsWith('ADMINISTER'));
    if (!isAdmin) return err(NOT_ADMIN);
    const found = await spaces.fetchById({ product, id });
    return found === undefined ? err(HIDDEN) : ok({ space: found, permissions });
  }

  return <Input, Value>(run: (input: Input, author: SpaceAuthor) => Promise<Answer<Value>>) =>
    async (input: Input, viewer: Viewer): Promise<Answer<Value>> => {
      const admin = await verify(viewer);
      const { accountId, siteUrl } = viewer;
      return admin.ok ? run(input, { accountId, siteUrl, admin: admin.value }) : admin.error;
    };
}
