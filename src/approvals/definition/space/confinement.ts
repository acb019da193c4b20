import type { Store } from '../../../base/ports';
import { isExternal } from '../../../base/shared/brand';
import { CLOSING_EMAIL, type PlannedNotification } from '../../../messaging/core/model';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import type { Subject } from '../../../site/subjects/core/model';
import type { Definition } from '../../core/definition';
import type { Approval } from '../../core/model';
import { hasExternalApprovers, type SpaceRefusal, subjectKindOf } from '../../core/owning-space';
import { allowsExternal } from './policy';
import type { Spaces } from './spaces';

type Deps = {
  store: Pick<Store, 'getEntity'>;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  spaces: Pick<Spaces, 'fetchCurrentSpaceId'>;
};

type DefinitionOwnership = Pick<Definition, 'owner' | 'space'>;

export type Confinement = ReturnType<typeof createConfinement>;

/**
 * Baton can see and change more than a space admin. These checks limit a space's definition to subjects in that space
 * that its owner can open. They are never cached, and cost nothing for a site definition.
 */
export function createConfinement({ store, access, spaces }: Deps) {
  async function findRefusal(
    { owner, space }: DefinitionOwnership,
    subject: Subject,
  ): Promise<SpaceRefusal | undefined> {
    if (space === undefined) return undefined;
    if (subject.kind !== subjectKindOf(space)) return 'outside-space';
    const currentSpaceId = await spaces.fetchCurrentSpaceId(subject);
    if (currentSpaceId === undefined) return 'owner-without-access';
    if (currentSpaceId !== space.id) return 'outside-space';
    return (await access.fetchAccess(subject, owner)) === 'yes' ? undefined : 'owner-without-access';
  }

  const bansExternal = async ({ space }: DefinitionOwnership): Promise<boolean> =>
    space !== undefined && !(await allowsExternal(store));

  return {
    findRefusal,
    bansExternal,

    async findStartRefusal(definition: Definition, subject: Subject): Promise<SpaceRefusal | undefined> {
      const refusal = await findRefusal(definition, subject);
      if (refusal !== undefined) return refusal;
      return hasExternalApprovers(definition) && (await bansExternal(definition)) ? 'external-not-allowed' : undefined;
    },

    /**
     * For an action, or a message to a channel or an external approver. Every email to such an approver carries their
     * link, except the closing one.
     */
    async findDeliveryRefusal(
      { definition, subject }: Approval,
      { topic, recipient }: Pick<PlannedNotification, 'topic' | 'recipient'>,
    ): Promise<SpaceRefusal | undefined> {
      const sendsLink = recipient !== undefined && isExternal(recipient) && topic !== CLOSING_EMAIL;
      if (sendsLink && (await bansExternal(definition))) return 'external-not-allowed';
      return findRefusal(definition, subject);
    },
  };
}
