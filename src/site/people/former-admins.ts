import { observeRefusal, type RefusedCallDeps } from '../../base/runtime/observations';
import type { AccountId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';

/** What rests on an admin's rights without the admin being present: an API token, a webhook, or being a contact. */
export type Grant = {
  readonly owner: AccountId;
  readonly isStopped: boolean;
  /** A contact gets alerts, but no access, so it isn't checked at every opportunity. */
  readonly isContact?: true;
  setStopped(isStopped: boolean): Promise<void>;
};

type Deps = RefusedCallDeps & { caller?: AccountId; jira: Pick<Jira, 'isOtherAdmin'> };

export type OwnerCheck = ReturnType<typeof createOwnerCheck>;

/** Stops the grants of people who are no longer Jira admins. Each of the `sources` lists one kind of grant. */
export function createOwnerCheck(deps: Deps, sources: readonly (() => Promise<readonly Grant[]>)[]) {
  const { log, jira } = deps;
  /** A failure here must not keep an admin from opening the settings or revoking tokens. */
  const logFailure = (error: unknown): undefined => void log.warn('owner-not-checked', describeError(error));

  const isStillAdmin = (owner: AccountId): Promise<boolean | undefined> =>
    jira.isOtherAdmin(owner).catch(async (error: unknown) => {
      await observeRefusal(deps, 'owner-check', error);
      return logFailure(error);
    });

  const listGrants = async (): Promise<readonly Grant[]> =>
    (await Promise.all(sources.map((list) => list().catch(logFailure)))).flatMap((grants) => grants ?? []);

  /**
   * Suspends grants owned by former admins, resumes grants owned by current admins, and returns the former admins. Jira
   * lets only an admin check other people. A web trigger or a queued task can't check anyone.
   */
  async function checkOwners({ withContacts = false } = {}): Promise<readonly AccountId[]> {
    const isDue = ({ isContact, owner }: Grant): boolean => !isContact || (withContacts && owner !== deps.caller);
    const grants = (await listGrants()).filter(isDue);
    const owners = [...new Set(grants.map(({ owner }) => owner))];
    const isAdmin = new Map(await inParallel(owners, async (owner) => [owner, await isStillAdmin(owner)] as const));
    const toSwitch = grants.filter(({ owner, isStopped }) => {
      const isOwnerAdmin = isAdmin.get(owner);
      if (isOwnerAdmin === undefined) return false;
      const shouldBeStopped = !isOwnerAdmin;
      return isStopped !== shouldBeStopped;
    });
    for (const grant of toSwitch) await grant.setStopped(!grant.isStopped).catch(logFailure);
    return owners.filter((owner) => isAdmin.get(owner) === false);
  }

  /** Stops a person's grants without a check. Call it when Jira has just said that they aren't an admin. */
  async function stopGrantsOf(person: AccountId): Promise<void> {
    const running = (await listGrants()).filter(({ owner, isStopped }) => owner === person && !isStopped);
    for (const grant of running) await grant.setStopped(true).catch(logFailure);
  }

  return { checkOwners, stopGrantsOf };
}
