import { type AccountId, isExternal, type PersonId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import { unlessRefused } from '../../../base/shared/errors';
import { err, ok } from '../../../base/shared/result';
import type { AccountKinds } from '../../../clients/atlassian/jira/people';
import type { Profiles } from '../../people/profiles';
import type { Subject } from '../core/model';
import type { ActorRights, VerifiedActor } from '../core/rights';
import type { SubjectAccess } from './access';

/** Proof of a person's access that the caller already has. Without it, Baton checks with the product. */
export type AccessProof =
  /** This invocation has read the subject as the person. Jira and Confluence allow that only for active accounts. */
  | 'read-as-person'
  /** This invocation has found that the portal's visitor is the reporter, who needs no other access to reply. */
  | 'reporter-in-portal';

type Deps = { access: Pick<SubjectAccess, 'fetchAccess'>; profiles: Pick<Profiles, 'fetchActiveStatus'> };

const verified = <Id extends PersonId>(id: Id): ActorRights<Id> => ok({ id } as VerifiedActor<Id>);

/** Checks a person's rights before each command, in both engines. Throws if the product doesn't respond. */
export function createRights({ access, profiles }: Deps) {
  /**
   * `subject` is undefined if Baton itself can't read it. An external person has no account to check, so only the
   * record determines whether they may act.
   */
  async function checkRights<Id extends PersonId>(
    subject: Subject | undefined,
    id: Id,
    proof?: AccessProof,
  ): Promise<ActorRights<Id>> {
    const person: PersonId = id;
    if (proof !== undefined || isExternal(person)) return verified(id);
    const answer = subject === undefined ? 'unknown' : await access.fetchAccess(subject, person);
    if (answer === 'yes') return verified(id);
    if ((await isActive(person)) === false) return err('inactive');
    return err(answer === 'no' ? 'no-access' : 'access-unknown');
  }

  /** Checks only the account, for commands that need no access, such as declining an offer. */
  async function checkAccountRights(id: AccountId, kinds?: AccountKinds): Promise<ActorRights<AccountId>> {
    const active = await isActive(id, kinds);
    if (active === undefined) return err('access-unknown');
    return active ? verified(id) : err('inactive');
  }

  /** Returns undefined if Jira refuses to answer. */
  async function isActive(id: AccountId, kinds?: AccountKinds): Promise<boolean | undefined> {
    const statuses = await unlessRefused(profiles.fetchActiveStatus([id], SKIP_CACHE, kinds));
    return statuses === undefined ? undefined : statuses.get(id) === true;
  }

  /** An outsider is an approver who may decide without access to the subject, and can be a portal customer. */
  const checkOutsiderRights = async (id: PersonId): Promise<ActorRights> =>
    isExternal(id) ? verified(id) : checkAccountRights(id, { withCustomers: true });

  return { checkRights, checkAccountRights, checkOutsiderRights };
}

export type RightsCheck = ReturnType<typeof createRights>;
