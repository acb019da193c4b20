import { createAudit } from '../base/runtime/audit';
import type { AccountId, PersonId } from '../base/shared/brand';
import { createPersonFinder } from '../features/web-api/people';
import { createVisibility } from '../features/web-api/visibility';
import type { Approval } from './core/model';
import { createExternalPage } from './external/handle';
import type { ApprovalServices } from './services';
import { readComments } from './store/entries';
import type { StoredApproval } from './store/store';
import { createActions } from './web-api/actions';
import { createOperations } from './web-api/operations';
import { createGate } from './workflow/gate';

/**
 * Access to approvals from outside Baton's UI: external approvers, the web API, automation actions and the workflow
 * rule.
 */
export function createIntegrations(services: ApprovalServices) {
  const { clock, correlation, log, jira, profiles, subjects, rights } = services;
  const { approvals, definitions, loadApprovals, refreshApprovals, upkeep, linkKey } = services;

  /** Bypasses the cache, because the account may have changed. */
  const isActive = async (id: AccountId): Promise<boolean> =>
    (await jira.fetchProfiles([id])).some(({ accountId, active }) => accountId === id && active);
  const fetchNames = async (ids: readonly AccountId[]) =>
    new Map([...(await profiles.fetchByIds(ids))].map(([id, { name }]) => [id, name]));

  const findPerson = createPersonFinder(services);
  const loadComments = (stored: StoredApproval) => readComments(stored, createAudit(services).read);

  /**
   * Whether the external page must hide the subject. An outsider (an approver who is asked without access to the work
   * item) is checked in person. For an external approver, a space's definition must still be allowed on the subject.
   */
  async function isWithheld(approval: Approval, outsider?: PersonId): Promise<boolean> {
    if (outsider !== undefined) {
      const access = await services.outsiders.fetchAccess(approval, outsider);
      return access !== 'yes' && access !== 'outside';
    }
    const refusal = await services.confinement.findRefusal(approval.definition, approval.subject);
    return refusal !== undefined;
  }

  const operations = createOperations({
    clock,
    access: services.access,
    profiles,
    directSettings: services.directSettings,
    definitions,
    approvals,
    upkeep,
    loadApprovals,
    refreshApprovals,
    subjects,
    isActive,
    findPerson,
    hasConfluence: () => services.confluence.isConnected(),
    confluence: services.confluence,
    log,
    correlation,
  });

  return {
    externalPage: createExternalPage({
      key: linkKey.load,
      approvals,
      upkeep,
      subjects,
      reading: services.reading,
      shown: services.shown,
      names: fetchNames,
      fetchSiteTitle: jira.fetchSiteTitle,
      mayOpen: async ({ subject }, person) => (await rights.checkRights(subject, person)).ok,
      isWithheld,
      loadComments,
      now: clock.now,
      correlation,
      log,
    }),
    async webApi() {
      const [{ createApprovalsApi }, { createManagement }, { createApprovalLister }] = await Promise.all([
        import('./web-api/api'),
        import('./web-api/management'),
        import('./web-api/listing'),
      ]);
      const visibility = createVisibility(services);
      const shared = { ...services, operations, isActive, findPerson };
      return createApprovalsApi({
        operations,
        management: createManagement(shared),
        listAcross: createApprovalLister(shared),
        definitions,
        loadComments,
        visibility,
        read: subjects.read,
      });
    },
    automation: createActions({
      operations,
      read: (subject) => subjects.readIfVisible(subject),
      isAdmin: jira.isAdmin,
      correlation,
    }),
    gate: createGate({
      now: clock.now,
      readWorkItem: (key, edits) => subjects.read({ kind: 'work-item', id: key, edits }),
      loadApprovals,
      refreshApprovals,
      loadDefinition: (id) => definitions.load(id),
      markMissing: services.markMissing,
    }),
  };
}
