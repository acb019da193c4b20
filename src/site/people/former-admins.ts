import { observeRefusal, type RefusedCallDeps } from '../../base/ledger/observations';
import type { AccountId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';

/** An API token or a webhook. Both act with an admin's rights without the admin being present. */
export type Grant = {
  readonly owner: AccountId;
  readonly isStopped: boolean;
  setStopped(isStopped: boolean): Promise<void>;
};

type Deps = RefusedCallDeps & { jira: Pick<Jira, 'isOtherAdmin'> };

const MAX_CONCURRENT = 4;

export type OwnerCheck = ReturnType<typeof createOwnerCheck>;

export function createOwnerCheck(deps: Deps, sources: readonly (() => Promise<readonly Grant[]>)[]) {
  const { log, jira } = deps;
  /** A failure here must not keep an admin from opening the settings or revoking tokens. */
  const skip = (error: unknown): undefined => void log.warn('owner-not-checked', describeError(error));

  const isStillAdmin = (owner: AccountId): Promise<boolean | undefined> =>
    jira.isOtherAdmin(owner).catch(async (error: unknown) => {
      await observeRefusal(deps, 'owner-check', error);
      return skip(error);
    });

  const listAll = async (): Promise<readonly Grant[]> =>
    (await Promise.all(sources.map((list) => list().catch(skip)))).flatMap((each) => each ?? []);

  /**
   * Suspends grants owned by former admins, resumes grants owned by current admins, and returns the former admins. Jira
   * lets only an admin check other people. A web trigger or a queued task can't check anyone.
   */
  async function checkOwners(): Promise<readonly AccountId[]> {
    const grants = await listAll();
    const owners = [...new Set(grants.map(({ owner }) => owner))];
    const isAdmin = new Map(
      await inParallel(MAX_CONCURRENT, owners, async (owner) => [owner, await isStillAdmin(owner)] as const),
    );
    const toSwitch = grants.filter(({ owner, isStopped }) => isAdmin.get(owner) === isStopped);
    for (const grant of toSwitch) await grant.setStopped(!grant.isStopped).catch(skip);
    return owners.filter((owner) => isAdmin.get(owner) === false);
  }

  /** For a person of whom Jira has just said that they are no admin. */
  async function stopGrantsOf(person: AccountId): Promise<void> {
    const running = (await listAll()).filter(({ owner, isStopped }) => owner === person && !isStopped);
    for (const grant of running) await grant.setStopped(true).catch(skip);
  }

  return { checkOwners, stopGrantsOf };
}
