import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { type Answer, answered } from '../../base/shared/answer';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { SHARED_QUOTA } from '../../clients/atlassian/points';
import { readUsage } from '../../clients/atlassian/usage';
import type { WorkspaceMaintenance } from '../../messaging/bridge/workspace-maintenance';
import type { OwnerCheck } from '../../site/people/former-admins';
import { call } from '../call';
import type { FiguresView, ProductHealth, ServiceView, ShareView, UnmatchedNamesView, UsageView } from './contract';
import type { DeliveryHealth } from './delivery-health';

type Deps = Pick<Ports, 'clock' | 'store' | 'isLicensed'> & {
  health: DeliveryHealth;
  ownerCheck: Pick<OwnerCheck, 'checkOwners'>;
  workspaceMaintenance: Pick<WorkspaceMaintenance, 'noteVisit'>;
  share: () => Promise<ShareView | undefined>;
  products: () => Promise<readonly ProductHealth[]>;
  jira: Pick<Jira, 'mayBrowseUsers'>;
  unmatchedNames: () => Promise<readonly UnmatchedNamesView[]>;
};

export const createHealthCalls = ({
  clock,
  store,
  isLicensed,
  health,
  ownerCheck,
  workspaceMaintenance,
  jira,
  unmatchedNames,
  share,
  products,
}: Deps) => ({
  /**
   * Also checks that owners and contacts are still admins: every settings page makes this call, and only an admin's
   * call can ask Jira about other admins.
   */
  'health/services': call({
    access: 'admin',
    async run(_input, { accountId }): Promise<Answer<readonly ServiceView[]>> {
      // The visit comes first, because it lists the contacts for the check.
      const withContacts = await workspaceMaintenance.noteVisit(accountId);
      const [services] = await Promise.all([health.check(), ownerCheck.checkOwners({ withContacts })]);
      return answered(services);
    },
  }),

  'health/products': call({ access: 'admin', run: async () => answered(await products()) }),

  /** Removes a refusal by Slack from Health, until it happens again. */
  'health/dismiss-refusal': call({
    access: 'admin',
    input: z.object({ team: z.string(), code: z.string() }),
    async run(id): Promise<Answer<readonly ServiceView[]>> {
      await health.dismissRefusal(id);
      return answered(await health.check());
    },
  }),

  /** The names of the global permissions that Baton lacks in Jira. */
  'health/permissions': call({
    access: 'admin',
    run: async (): Promise<Answer<{ missing: readonly 'Browse users and groups'[] }>> =>
      answered({ missing: (await jira.mayBrowseUsers()) ? [] : ['Browse users and groups' as const] }),
  }),

  /** A copy of Baton that needs no license counts as active. */
  'health/license': call({ access: 'admin', run: async () => answered({ isActive: await isLicensed() }) }),

  'health/figures': call({
    access: 'admin',
    run: async (): Promise<Answer<FiguresView & { share?: ShareView }>> =>
      answered({ ...(await health.view()), share: await share() }),
  }),

  'site/usage': call({
    access: 'admin',
    run: async (): Promise<Answer<UsageView>> =>
      answered({ ...(await readUsage({ clock, store })), quota: SHARED_QUOTA }),
  }),

  /** The definitions and routing rules that can't work, for example because they name a status that Jira lacks. */
  'health/names': call({
    access: 'admin',
    run: async (): Promise<Answer<readonly UnmatchedNamesView[]>> =>
      answered((await unmatchedNames()).filter(hasFindings)),
  }),
});

const hasFindings = ({ unmatched, lostApprovals, problem, fields, isUnchecked }: UnmatchedNamesView): boolean =>
  unmatched.length > 0 || (lostApprovals ?? problem ?? fields ?? isUnchecked) !== undefined;
