import type { AccountId } from '../base/shared/brand';
import type { Engine, EngineRecordType } from '../features/engine';
import type { Module, Services } from '../features/module';
import type { SubjectKey } from '../site/subjects/core/model';
import { COPY_PREFIX } from './notify/copies/ids';
import { approvalButtons } from './notify/slack/actions';
import { REFUSAL_PREFIX, RUN_PREFIX } from './notify/starts/ids';
import { subjectShownBy } from './store/shown-subject';
import { APPROVAL_SCOPES } from './web-api/scopes';

/**
 * What the approval engine adds to the app. `features/module.ts` and `features/engine.ts` describe the members. Each
 * member imports its code only when it is called, which keeps cold starts short.
 */

const openApprovals = async (services: Services) => services.once((await import('./services')).createApprovalServices);
const openNotifier = async (services: Services) =>
  (await import('./notifier')).createApprovalNotifier(await openApprovals(services), services);
const openCalls = async (services: Services) =>
  (await import('./calls')).createApprovalCalls(await openApprovals(services));

/**
 * The external approver's page, the automation actions and the workflow rule, which run as separate Forge functions.
 */
export const openIntegrations = async (services: Services) =>
  (await import('./integrations')).createIntegrations(await openApprovals(services));

/** The sign-off macro in exports, and for guests and anonymous readers. */
export const openMacro = async (services: Services) =>
  (await import('./macro/outside')).createOutsideSignOffs(await openApprovals(services));

/** The macro's call is a module of its own, so that a view of a page doesn't load the engine's other calls. */
export const signOffs = {
  callPrefixes: ['approvals/sign-offs'],
  calls: async (services) => [(await import('./macro/calls')).createSignOffCalls(await openApprovals(services))],
} satisfies Module;

/** A module of its own too, so that the panel doesn't load these calls. */
export const existingPages = {
  callPrefixes: ['existing/'],
  calls: async (services) => [
    (await import('./settings/existing-pages')).createExistingPageCalls(await openApprovals(services)),
  ],
} satisfies Module;

/** The lozenge that Jira shows beside the approvals of a work item. Undefined if there are no approvals. */
export const loadIssueLozenge = async (services: Services, subject: SubjectKey, reader?: AccountId) =>
  (await import('./panel/lozenge')).loadLozenge(await openApprovals(services), subject, reader);

export const loadPageByline = async (services: Services, pageId: string, reader?: AccountId) =>
  (await import('./panel/lozenge')).loadByline(await openApprovals(services), pageId, reader);

/** What a visitor of the portal can do on the request with this key. */
export async function openPortal(services: Services, key: string, viewer: AccountId) {
  const [{ readPortalStatus, replyInPortal }, deps] = await Promise.all([
    import('./panel/portal'),
    openApprovals(services),
  ]);
  return {
    status: () => readPortalStatus(deps, { key, viewer }),
    reply: (payload: unknown) => replyInPortal(deps, { key, viewer }, payload),
  };
}

/** The `/baton request` form. */
export const openRequestForm = async (services: Services) =>
  (await import('./slack/request/form')).createRequestForm(await openApprovals(services));

const approval: EngineRecordType = {
  prefix: approvalButtons.prefix,
  entity: 'approval',
  slack: {
    buttons: approvalButtons,
    async clicks(services) {
      const [{ createApprovalClicks }, deps] = await Promise.all([import('./slack/engine'), openApprovals(services)]);
      return createApprovalClicks({
        ...deps,
        loadComments: deps.remarks.loadComments,
        retryAction: async (...retry) => (await import('./slack/retry-action')).retryAction(deps, ...retry),
        requestAgain: async (...click) => (await import('./slack/request-again')).requestAgain(deps, ...click),
      });
    },
  },
  notifier: openNotifier,
  history: async (services) =>
    (await import('./history/notifications')).openApprovalHistory(await openApprovals(services)),
  auditWords: async (services) => (await import('./history/audit')).approvalAuditWords(await openApprovals(services)),
  closedAt: async (services, record) =>
    (await import('./notifier')).loadClosingTime(await openApprovals(services), record),
  onStaleMessage: null,
};

/** For notifications that have no stored record behind them, and so no buttons or audit entries of their own. */
const UNSTORED = { entity: null, slack: null, auditWords: null, closedAt: async () => 0, onStaleMessage: null };

/** An automatic start that Baton refused. */
const refusedStart: EngineRecordType = {
  ...UNSTORED,
  prefix: REFUSAL_PREFIX,
  notifier: async (services) => (await openApprovals(services)).refusedStarts,
  history: async (services) =>
    (await import('./notify/starts/refusals')).refusedStartHistory(await openApprovals(services)),
};

/** The end of a run over a space's existing pages. */
const runEnd: EngineRecordType = {
  ...UNSTORED,
  prefix: RUN_PREFIX,
  notifier: async (services) => (await import('./existing/report')).createRunNotifier(await openApprovals(services)),
  history: async (services) => (await import('./existing/report')).runHistory(await openApprovals(services)),
};

/** The refused correction of a copied work item or page. */
const copyCorrection: EngineRecordType = {
  ...UNSTORED,
  prefix: COPY_PREFIX,
  notifier: async (services) =>
    (await import('./notify/copies/notifier')).createCopyNotifier(await openApprovals(services)),
  history: async () => (await import('./notify/copies/notifier')).copyHistory,
};

export const approvals = {
  records: [approval, refusedStart, runEnd, copyCorrection],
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
    (await import('./panel/first-views')).firstViewsOf(await openApprovals(services), () => services.once(openCalls)),
  subjectShownBy,
  webApi: {
    scopes: APPROVAL_SCOPES,
    routes: async (services) => (await services.once(openIntegrations)).webApi(),
  },

  tasks: async (services) =>
    (await import('./background')).handleTasks(await openApprovals(services), () => openNotifier(services)),
  jobs: [
    {
      name: 'relist-definitions',
      when: 'daily',
      run: async (services) => (await openApprovals(services)).definitions.relist(),
    },
    {
      name: 'portal-section',
      when: 'hourly',
      run: async (services) => (await openApprovals(services)).portalSection.publish(),
    },
    {
      name: 'approval-backfill',
      when: 'hourly',
      run: async (services) => (await openApprovals(services)).backfill.resume(),
    },
    {
      name: 'follow-spaces',
      when: 'daily',
      async run(services) {
        await (await import('./definition/space/sync-spaces')).syncSpaces(await openApprovals(services));
        await (await import('../site/subjects/reading/recheck-archives')).recheckArchivedSpaces(services);
      },
    },
    {
      name: 'missed-events',
      when: 'hourly',
      run: async (services) => (await import('./background')).recoverLostEvents(await openApprovals(services)),
    },
    {
      name: 'missed-copies',
      when: 'daily',
      async run(services) {
        const { openPageSearch } = await import('./background');
        const search = await openPageSearch(await openApprovals(services));
        return search.daily();
      },
    },
    {
      name: 'missed-page-events',
      when: 'hourly',
      run: async (services) => (await import('./background')).startDuePages(await openApprovals(services)),
    },
  ],
  productEvents: async (services) => (await import('./background')).listenToProducts(await openApprovals(services)),
  approvalFacts: async (services) =>
    (await import('./workflow/facts')).createApprovalFacts(await openApprovals(services)),
  approvalChanges: null,
  onSpaceArchiveChanged: async (services, space) =>
    (await import('./events/archived-space')).queueSpaceSync(await openApprovals(services), space),
  onDelegationsChanged: async (services, whose) =>
    (await import('./process/delegation-change')).createDelegationChange(await openApprovals(services))(whose),

  onAddressErased: async ({ queue }, rows, afterSeconds) =>
    (await import('./process/delegation-change')).queueLookupsAfterErasure(queue, rows, afterSeconds),

  async inbox(services, account) {
    const { inboxItems } = await import('./slack/inbox');
    const { loadInbox, outsiders } = await openApprovals(services);
    const [inbox, { settings }] = await Promise.all([loadInbox(account), services.connections.all()]);
    return inboxItems(inbox, account, outsiders, settings);
  },
  templates: async () => ({ Approvals: (await import('./notify/catalog')).approvalCatalog }),
  slackExamples: async ({ clock }) => (await import('./slack/examples')).approvalExamples(clock.now()),
  webhookEvents: async () => (await import('./notify/webhook-events')).APPROVAL_EVENTS,

  audit: async (services) => (await import('./history/audit')).createApprovalAudit(await openApprovals(services)),
  changeWords: async () => [],
  versionComparer: async (services) =>
    (await import('./definition/compare/changes')).createDefinitionComparer(services),
  async loadTrail(services, subject, person) {
    const { approvalTrail } = await import('./history/trail');
    const { loadApprovals } = await openApprovals(services);
    const states = (await loadApprovals(subject)).map(({ state }) => state);
    return approvalTrail(subject, states, person);
  },

  listLaterRequests: async (services, search) =>
    (await import('./history/later-requests')).findLaterRequests(await openApprovals(services), search),
  async sections(services) {
    const { definitionSection, directSection, spacePolicySection } = await import('./settings/site-file');
    const { createEditing } = await import('./settings/editing');
    const deps = (await import('./calls')).createCallDeps(await openApprovals(services));
    const calls = await services.once(openCalls);
    return [
      spacePolicySection(calls.spaceDefinitions),
      definitionSection(deps.definitions, createEditing(deps)),
      directSection(calls.direct),
    ];
  },
  replacers: async (services) => [
    (await import('./people/approvals')).createApprovalReplacer(await openApprovals(services)),
    (await import('./people/definitions')).createDefinitionReplacer(await openApprovals(services)),
  ],
  // The owner of a space's definition may not be a Jira admin, and so may be unable to repair a connection.
  async owners(services) {
    const { definitions } = await openApprovals(services);
    return (await definitions.list()).flatMap(({ owner, space }) => (space ? [] : [owner]));
  },
  channels: async (services, connection) =>
    (await import('./definition/usage')).listUsedChannels(await openApprovals(services), connection),
  personReferences: async (services) =>
    (await import('./people/person-page')).createPersonPage(await openApprovals(services)),
  async countWaitingForShare(services, most) {
    const { waitingRows } = await openApprovals(services);
    return { starts: await waitingRows.countStarts(most) };
  },
  listDelayedWork: async (services) => (await import('./store/delayed')).listDelayedDecisions(services),
  listNeedingMail: async (services) =>
    (await import('./definition/usage')).listDefinitionsNeedingMail(await openApprovals(services)),
  unmatchedNames: async (services) =>
    (await import('./definition/usage')).findUnmatchedNames(await openApprovals(services)),
  listNameRefreshes: async (services) =>
    (await import('./definition/usage')).listNameRefreshes(await openApprovals(services)),
} satisfies Engine;

/** What the macro shows in place of the sign-offs while too many people are reading the page. */
export const deferredSignOffs = async () => [(await import('./macro/view')).DEFERRED];
