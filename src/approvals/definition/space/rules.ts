import type { Store } from '../../../base/ports';
import type { DefinitionFaults } from '../../../base/shared/faults';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { ProjectPermission } from '../../../clients/atlassian/jira/people';
import type { DeliveryTargets } from '../../../messaging/workspaces/delivery-targets';
import type { DefinitionDraft } from '../../core/definition';
import type { OwningSpace } from '../../core/owning-space';
import { deliveriesOf } from '../deliveries';
import { checkSpaceRights, withoutPrivateChannels } from './check-rights';
import { allowsExternal } from './policy';

export type SpaceRuleDeps = {
  store: Pick<Store, 'getEntity'>;
  jira: Pick<Jira, 'fetchFields'>;
  deliveryTargets: Pick<DeliveryTargets, 'listConfirmed'>;
};

/** Proof that the caller administers a space. In a Jira space, `permissions` holds the caller's own permissions. */
export type SpaceAdmin = { readonly space: OwningSpace; readonly permissions?: readonly ProjectPermission[] };

type Parts = Omit<DefinitionDraft, 'id'>;

/** `admin` is undefined in Jira's settings. `stored` is the version that the draft would replace. */
type Context = { readonly space: OwningSpace; readonly admin?: SpaceAdmin; readonly stored?: Parts };

/** Reads the facts that `checkSpaceRights` needs for this draft. Makes no call to Jira for a Confluence space. */
export async function checkInSpace(
  deps: SpaceRuleDeps,
  draft: Parts,
  { space, admin, stored }: Context,
): Promise<DefinitionFaults> {
  const { store, jira, deliveryTargets } = deps;
  const choosesChannel = admin !== undefined && deliveriesOf(draft).some(({ mode }) => mode !== 'direct');
  const [isExternalAllowed, fields, workspaces] = await Promise.all([
    allowsExternal(store),
    space.product === 'jira' ? jira.fetchFields() : undefined,
    choosesChannel ? deliveryTargets.listConfirmed() : undefined,
  ]);
  return checkSpaceRights(draft, {
    allowsExternal: isExternalAllowed,
    fieldTypes: fields && new Map(fields.map(({ id, type }) => [id, type])),
    permissions: admin?.permissions,
    workspaces: workspaces && withoutPrivateChannels(workspaces, stored),
  });
}
