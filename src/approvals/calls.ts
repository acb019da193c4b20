import { createAudit } from '../base/runtime/audit';
import type { AccountId } from '../base/shared/brand';
import { onDemand } from '../base/shared/lazily';
import { REASONS } from '../features/history/reasons';
import { isEmailSite, mechanismFor } from '../messaging/core/mechanism';
import { createPreferences } from '../messaging/delivery/preferences';
import { createExternalLookup } from '../messaging/delivery/sending/external-readers';
import { createTemplateStore } from '../messaging/templates/store';
import { createDeliveryTargets } from '../messaging/workspaces/delivery-targets';
import { createMissingSubjectAccessCheck } from '../site/subjects/access/jira-from-confluence';
import { createPolledAccess } from '../site/subjects/access/polled-access';
import { createViewerNames } from '../site/subjects/access/viewer-names';
import type { Viewer } from '../site/subjects/viewer';
import { createMessageHistoryLoader } from './history/messages';
import { retryFailedAction } from './history/retry-action';
import { createListCalls } from './overview/all/calls';
import { createVisibility } from './overview/search/visibility';
import { createSpaceCalls } from './overview/space/calls';
import { createTimesCalls } from './overview/times/calls';
import { createActionCalls } from './panel/actions';
import { createDelegationCalls } from './panel/delegations';
import { createInboxCalls } from './panel/inbox';
import { createOwnListCalls } from './panel/own-lists';
import { createPanelContext } from './panel/present';
import { createSubjectCalls } from './panel/subject';
import { createPersonApprovalCalls } from './people/calls';
import type { ApprovalServices } from './services';
import { createActivityCalls } from './settings/activity';
import { createAttentionCalls } from './settings/attention';
import { createChoiceCalls } from './settings/choices';
import { createClosedSpaceCalls } from './settings/closed-spaces';
import { createCorrectedCalls } from './settings/corrected';
import { createDefinitionCalls } from './settings/definitions';
import { createDirectCalls } from './settings/direct';
import { createFindApproverCalls } from './settings/find-approvers';
import { createSpaceDefinitionCalls } from './settings/space-definitions';
import { createTrialCalls } from './settings/trial/trial';
import { createWithoutAccessCalls } from './settings/without-access';
import { createDeliveryPreview } from './views/delivery-preview';
import { createGateCalls } from './workflow/calls';

export function createCallDeps(services: ApprovalServices) {
  const { connections, directory, mail } = services;
  const deliveryTargets = createDeliveryTargets({ connections, clientOf: services.plainClientOf });
  return {
    ...services,
    deliveryTargets,
    words: REASONS,
    dryRun: onDemand(async () => (await import('./panel/timed-dry-run')).createTimedDryRun(services)),
    audit: createAudit(services),
    messagesOf: createMessageHistoryLoader(services),
    retryAction: retryFailedAction.bind(undefined, services),
    names: createViewerNames(services),
    accessToUnread: createMissingSubjectAccessCheck(services.access),
    polledAccess: createPolledAccess(services),
    visibilityFor: (viewer: Viewer) => createVisibility(services, viewer),
    templates: createTemplateStore(services),
    previewDelivery: createDeliveryPreview({
      siteMode: async () => (await connections.all()).settings.delivery,
      isEmailSite: async () => isEmailSite((await connections.all()).mechanism),
      findEmailReaders: (accounts) => findEmailReaders(services, accounts),
      targetOf: deliveryTargets.describe,
      isKnownAsClosed: services.channelReaders.isKnownAsClosed,
      find: directory.find,
      findExternal: createExternalLookup(services, 'ask'),
      reachesExternals: mail.isConfigured,
    }),
  };
}

/** The calls for the panel, the byline, "My work" and the approval settings. */
export function createApprovalCalls(services: ApprovalServices) {
  const deps = createCallDeps(services);
  const panel = createPanelContext(deps);

  return {
    subject: createSubjectCalls(panel),
    actions: createActionCalls(panel),
    inbox: createInboxCalls(panel),
    delegations: createDelegationCalls(panel),
    ownLists: createOwnListCalls(deps),
    space: createSpaceCalls(services),
    all: createListCalls(deps),
    times: createTimesCalls(deps),
    choices: createChoiceCalls(deps),
    definitions: createDefinitionCalls(deps),
    spaceDefinitions: createSpaceDefinitionCalls(deps),
    findApprovers: createFindApproverCalls(deps),
    direct: createDirectCalls(deps),
    activity: createActivityCalls(deps),
    attention: createAttentionCalls(deps),
    closedSpaces: createClosedSpaceCalls(deps),
    corrected: createCorrectedCalls(deps),
    withoutAccess: createWithoutAccessCalls(deps),
    person: createPersonApprovalCalls(deps),
    gate: createGateCalls(services),
    trial: createTrialCalls(deps),
  };
}

/** The people who get email instead of Slack messages, because of their own preference or the site's setting. */
async function findEmailReaders(
  services: ApprovalServices,
  accounts: readonly AccountId[],
): Promise<readonly AccountId[]> {
  const preferences = createPreferences(services);
  const [{ mechanism }, values] = await Promise.all([
    services.connections.all(),
    services.store.getMany(preferences.refs([...new Set(accounts)])),
  ]);
  return accounts.filter((account) => mechanismFor(preferences.of(account, values)?.mechanism, mechanism) === 'email');
}
