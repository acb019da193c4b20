import type { AccountId } from '../base/shared/brand';
import type { Engine, EngineRecordType } from '../features/engine';
import type { Module, Services } from '../features/module';
import type { SubjectKey } from '../site/subjects/core/model';
import { approvalButtons } from './notify/slack/actions';
import { REFUSAL_PREFIX, RUN_PREFIX } from './notify/starts/ids';
import { subjectShownBy } from './store/shown-subject';
import { APPROVAL_SCOPES, UNNAMED_SCOPES } from './web-api/scopes';

const own = async (services: Services) => services.once((await import('./services')).createApprovalServices);
const openCalls = async (services: Services) => (await import('./calls')).createApprovalCalls(await own(services));
const loadApprovalStates = async (services: Services, subject: SubjectKey) =>
  (await (await own(services)).loadApprovals(subject)).map(({ state }) => state);

/**
 * The external approver's page, the automation actions and the workflow rule, which run as separate Forge functions.
 */
export const openIntegrations = async (services: Services) =>
  (await import('./integrations')).createIntegrations(await own(services));

/** The sign-off macro in exports, and for guests and anonymous readers. */
export const openMacro = async (services: Services) =>
  (await import('./macro/outside')).createOutsideSignOffs(await own(services));

/** The macro's call is a module of its own, so that a view of a page doesn't load the engine's other calls. */
export const signOffs = {
  callPrefixes: ['approvals/sign-offs'],
  calls: async (services) => [(await import('./macro/calls')).createSignOffCalls(await own(services))],
} satisfies Module;

/** A module of its own too, so that the panel doesn't load these calls. */
export const existingPages = {
  callPrefixes: ['existing/'],
  calls: async (services) => [(await import('./settings/existing-pages')).createExistingPageCalls(await own(services))],
} satisfies Module;

/** The lozenge that Jira shows beside the approvals of a work item. Undefined if there are no approvals. */
export const loadIssueLozenge = async (services: Services, subject: SubjectKey, reader?: AccountId) =>
  (await import('./panel/lozenge')).loadLozenge(await own(services), subject, reader);

export const loadPageByline = async (services: Services, pageId: string, reader?: AccountId) =>
  (await import('./panel/lozenge')).loadByline(await own(services), pageId, reader);

/** What a visitor of the portal can do on the request with this key. */
export async function openPortal(services: Services, key: string, viewer: AccountId) {
  const [{ readPortalStatus, replyInPortal }, deps] = await Promise.all([import('./panel/portal'), own(services)]);
  return {
    status: () => readPortalStatus(deps, { key, viewer }),
    reply: (payload: unknown) => replyInPortal(deps, { key, viewer }, payload),
  };
}

/** The `/baton request` form. */
export const openRequestForm = async (services: Services) =>
  (await import('./slack/request/form')).createRequestForm(await own(services));

const approval: EngineRecordType = {
  prefix: approvalButtons.prefix,
  entity: 'approval',
  slack: {
    buttons: approvalButtons,
    async clicks(services) {
      const [{ createApprovalClicks }, deps] = await Promise.all([import('./slack/engine'), own(services)]);
      return createApprovalClicks({
        ...deps,
        commentsOf: deps.remarks.loadComments,
        retryAction: async (...retry) => (await import('./slack/retry-action')).retryAction(deps, ...retry),
        requestAgain: async (...click) => (await import('./slack/request-again')).requestAgain(deps, ...click),
      });
    },
  },
  notifier: async (services) => (await import('./notifier')).createApprovalNotifier(await own(services), services),
  history: async (services) => (await import('./history/notifications')).openApprovalHistory(await own(services)),
  auditWords: async (services) => (await import('./history/audit')).approvalAuditWords(await own(services)),
  closedAt: async (services, record) => (await import('./notifier')).loadClosingTime(await own(services), record),
  onStaleMessage: null,
};

const UNSTORED = { entity: null, slack: null, auditWords: null, closedAt: async () => 0, onStaleMessage: null };

/** An automatic start that Baton refused. */
const refusedStart: EngineRecordType = {
  ...UNSTORED,
  prefix: REFUSAL_PREFIX,
  notifier: async (services) => (await own(services)).refusedStarts,
  history: async (services) => (await import('./notify/starts/refusals')).refusedStartHistory(await own(services)),
};

/** The end of a run over a space's existing pages. */
const runEnd: EngineRecordType = {
  ...UNSTORED,
  prefix: RUN_PREFIX,
  notifier: async (services) => (await import('./existing/report')).createRunNotifier(await own(services)),
  history: async (services) => (await import('./existing/report')).runHistory(await own(services)),
};

export const approvals = {
  records: [approval, refusedStart, runEnd],
  usageCause: 'approvals',
  callPrefixes: [
    'all/',
    'approvals/',
    'choices/',
    'definitions/',
    'delegations/',
    'direct/',
    'people/find',
    'person/approvals',
    'person/reassign',
    'space/',
    'space-definitions/',
    'space-policy/',
    'trial/',
  ],
  calls: async (services) => Object.values(await services.once(openCalls)),
  firstViews: async (services) =>
    (await import('./panel/first-views')).firstViewsOf(await own(services), () => services.once(openCalls)),
  subjectShownBy,
  webApi: {
    scopes: APPROVAL_SCOPES,
    routes: async (services) => (await (await services.once(openIntegrations)).webApi()).routes,
    unversioned: {
      scopes: UNNAMED_SCOPES,
      handler: async (services) => (await (await services.once(openIntegrations)).webApi()).unversioned,
    },
  },

  tasks: async (services) => (await import('./background')).handleTasks(await own(services)),
  jobs: [
    { name: 'relist-definitions', when: 'daily', run: async (services) => (await own(services)).definitions.relist() },
    { name: 'portal-section', when: 'hourly', run: async (services) => (await own(services)).portalSection.publish() },
    { name: 'approval-backfill', when: 'hourly', run: async (services) => (await own(services)).backfill.resume() },
    {
      name: 'follow-spaces',
      when: 'daily',
      run: async (services) => (await import('./definition/space/sync-spaces')).syncSpaces(await own(services)),
    },
    {
      name: 'missed-events',
      when: 'hourly',
      run: async (services) => (await import('./background')).recoverLostEvents(await own(services)),
    },
    {
      name: 'missed-copies',
      when: 'daily',
      run: async (services) => (await (await import('./background')).openPageSearch(await own(services))).daily(),
    },
    {
      name: 'missed-page-events',
      when: 'hourly',
      run: async (services) => (await import('./background')).startDuePages(await own(services)),
    },
  ],
  productEvents: async (services) => (await import('./background')).listenToProducts(await own(services)),
  approvalFacts: async (services) => (await import('./workflow/facts')).createApprovalFacts(await own(services)),
  approvalChanges: null,
  onDelegationsChanged: async (services, whose) =>
    (await import('./process/delegation-change')).createDelegationChange(await own(services))(whose),

  async inbox(services, account) {
    const { inboxItems } = await import('./slack/inbox');
    const { inboxOf, outsiders } = await own(services);
    return inboxItems(await inboxOf(account), account, outsiders);
  },
  templates: async () => ({ Approvals: (await import('./notify/catalog')).approvalCatalog }),
  slackExamples: async ({ clock }) => (await import('./slack/examples')).approvalExamples(clock.now()),
  webhookEvents: async () => (await import('./notify/webhook-events')).APPROVAL_EVENTS,

  audit: async (services) => (await import('./history/audit')).createApprovalAudit(await own(services)),
  // Changes to a definition are already stored as readable text.
  changeWords: async () => [],
  loadTrail: async (services, subject, person) =>
    (await import('./history/trail')).approvalTrail(subject, await loadApprovalStates(services, subject), person),

  listLaterRequests: async (services, search) =>
    (await import('./history/later-requests')).findLaterRequests(await own(services), search),
  async sections(services) {
    const { definitionSection, directSection, spacePolicySection } = await import('./settings/site-file');
    const calls = await services.once(openCalls);
    return [
      spacePolicySection(calls.spaceDefinitions),
      definitionSection((await own(services)).definitions, calls.definitions),
      directSection(calls.direct),
    ];
  },
  replacers: async (services) => [
    (await import('./people/approvals')).createApprovalReplacer(await own(services)),
    (await import('./people/definitions')).createDefinitionReplacer(await own(services)),
  ],
  // The owner of a space's definition may not be a Jira admin, and so may be unable to repair a connection.
  owners: async (services) =>
    (await (await own(services)).definitions.list()).flatMap(({ owner, space }) => (space ? [] : [owner])),
  channels: async (services, connection) =>
    (await import('./definition/usage')).listUsedChannels(await own(services), connection),
  personReferences: async (services) => (await import('./people/person-page')).createPersonPage(await own(services)),
  countWaitingForShare: async (services, most) => ({
    starts: await (await own(services)).waitingRows.countStarts(most),
  }),
  listDelayedWork: async (services) => (await import('./store/delayed')).listDelayedDecisions(services),
  listNeedingMail: async (services) =>
    (await import('./definition/usage')).listDefinitionsNeedingMail(await own(services)),
  unmatchedNames: async (services) => (await import('./definition/usage')).findUnmatchedNames(await own(services)),
} satisfies Engine;

export const deferredSignOffs = async () => [(await import('./macro/view')).DEFERRED];
