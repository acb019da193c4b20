import { onDemand } from '../base/shared/lazily';
import type { Services } from '../features/module';
import type { SubjectKey } from '../site/subjects/core/model';
import type { Approval } from './core/model';
import type { PortalSection } from './definition/portal-section';
import type { Pass } from './events/backfill/backfill';
import type { WaitingStarts } from './events/waiting-starts';
import type { DryRunner } from './process/dry-run';
import type { Outsiders } from './process/outsiders';
import type { VisitCheck } from './process/version-check';
import { type Approvals, createApprovals } from './store/approvals';
import { createApprovalQueries } from './store/store';

/** The shared services plus the approval services. A click needs only the records, so the rest is loaded on demand. */
export function createApprovalServices(services: Services) {
  const { store, clock, rows, jira, profiles, subjects, vocabulary, lists, access, delegations } = services;
  const subjectIndex = onDemand(async () => (await import('./store/subject-index')).createSubjectIndex(services));
  const queries = createApprovalQueries(store);
  const spaces = onDemand(async () => (await import('./definition/space/spaces')).createSpaces(services));
  const confinement = onDemand(async () =>
    (await import('./definition/space/confinement')).createConfinement({ store, access, spaces }),
  );
  const storedOn = async (subject: SubjectKey) => queries.byIds((await subjectIndex.load(subject)).approvals);

  const baselines = onDemand(async () =>
    (await import('./process/baselines')).createBaselines({ ...services, approvals, storedOn }),
  );
  const checkVersions: VisitCheck = async (stored, read) =>
    read.version === undefined || stored.length === 0
      ? stored
      : (await import('./process/version-check')).checkVersionsAtVisit(
          { ...services, approvals, storedOn },
          stored,
          read,
        );
  const reading = onDemand(async () => (await import('./process/reading')).createReading({ baselines }));
  const approvals: Approvals = createApprovals({ ...services, subjectIndex, confinement, baselines });
  const definitions = onDemand(async () =>
    (await import('./definition/definitions')).createDefinitions(services, vocabulary, portalSection),
  );
  const portalSection: PortalSection = onDemand(async () => {
    const { createScopeLists } = await import('./definition/scope-lists');
    const scopes = createScopeLists({ store, startedBy: definitions.startedBy });
    return (await import('./definition/portal-section')).createPortalSection(services, scopes);
  });
  const directSettings = onDemand(async () =>
    (await import('./definition/direct-settings')).createDirectSettings(services),
  );
  const outsiders: Outsiders = onDemand(async () =>
    (await import('./process/outsiders')).createOutsiders({
      ...services,
      confinement,
      isFormerMember: approverLookup.isFormerMember,
    }),
  );
  const managers = onDemand(async () => (await import('../messaging/workspaces/managers')).createManagers(services));
  const namedPeople = onDemand(async () =>
    (await import('./process/named-person')).createNamedPeople({ ...services, managers, outsiders, storedOn }),
  );
  const approverLookup = onDemand(async () =>
    (await import('./process/approver-lookup')).createApproverLookup({
      clock,
      delegations,
      accounts: profiles,
      jira,
      lists,
      outsiders,
      namedPeople,
    }),
  );
  const answers = onDemand(async () =>
    (await import('./notify/slack/click-answers')).createClickAnswers(services.bridge.answers, services.clock),
  );
  const roles = onDemand(async () => (await import('./process/roles')).createRoles({ ...services, definitions }));
  const upkeep = onDemand(async () => {
    const { createApprovalUpkeep } = await import('./process/upkeep');
    const { accountOf } = services.people.trust;
    return createApprovalUpkeep({
      ...services,
      approvals,
      definitions,
      baselines,
      roles,
      approverLookup,
      outsiders,
      storedOn,
      marks,
      accountOf,
      answers,
    });
  });
  const listed = onDemand(async () => (await import('./store/list-queries')).createListQueries(store));
  const marks = onDemand(async () => (await import('./store/marks')).createMarks({ store, subjectIndex }));
  const pageProperties = onDemand(async () =>
    (await import('./notify/subject/page-properties')).createPageProperties({ ...services, storedOn }),
  );
  const backfill = onDemand(async () => {
    const [{ createBackfill }, { passesOf }] = await Promise.all([
      import('./events/backfill/backfill'),
      import('./events/backfill/passes'),
    ]);
    const followVerdicts: Pass['visit'] = async (approval) =>
      (await import('./events/backfill/follow-verdicts')).followVerdicts(
        { ...services, approvals, definitions, marks, storedOn },
        approval,
      );
    const addSpaceIds = async (approval: Approval) =>
      (await import('./events/backfill/space-ids')).addSpaceIds(services, approval);
    const reindex: Pass['visit'] = async ({ id }) => {
      const { records } = approvals;
      const stored = await records.load(id);
      if (stored) await records.untilSaved(stored, (each) => records.save(each, [], services.clock.now()));
      return undefined;
    };
    return createBackfill(services, passesOf({ marks, pageProperties, followVerdicts, addSpaceIds, reindex }));
  });
  const waitingRows = onDemand(async () => (await import('./events/waiting-rows')).createWaitingRows(services));
  const waitingStarts: WaitingStarts = onDemand(async () =>
    (await import('./events/waiting-starts')).createWaitingStarts({
      ...services,
      waitingRows,
      start: changes.startWaiting,
    }),
  );
  const refusedStarts = onDemand(async () =>
    (await import('./notify/starts/refusals')).createRefusedStarts({ ...services, definitions }),
  );
  const changes = onDemand(async () => {
    const { createSubjectChanges } = await import('./events/subject-changes');
    const { createScopeLists } = await import('./definition/scope-lists');
    return createSubjectChanges({
      ...services,
      approvals,
      definitions,
      subjectIndex,
      scopes: createScopeLists({ store, startedBy: definitions.startedBy }),
      upkeep,
      marks,
      baselines,
      waitingStarts,
      byIds: queries.byIds,
      activeOf: profiles.activeOf,
      ownAccount: jira.ownAccount,
      readStory: subjects.readWithHistory,
      reportRefusedStart: refusedStarts.report,
    });
  });
  const backlog = onDemand(async () =>
    (await import('./events/event-backlog')).createEventBacklog({ ...services, waitingRows, changes }),
  );
  const { currentOn } = onDemand(async () =>
    (await import('./events/current-approvals')).createCurrentApprovals({
      ...services,
      approvals,
      storedOn,
      waitingRows,
      backlog,
      waitingStarts,
    }),
  );
  const dryRun: DryRunner = async (...about) =>
    (await import('./process/dry-run')).createDryRun({ ...services, approverLookup, confinement })(...about);

  const remarks = onDemand(async () => (await import('./store/remarks')).createRemarks(services, approvals));
  const { inboxOf } = onDemand(async () => {
    const { createInbox } = await import('./notify/inbox');
    const { byIds, openOf } = queries;
    return {
      inboxOf: createInbox({
        clock,
        rows,
        byIds,
        openOf,
        changesAsked: remarks.changesAsked,
        commentsIn: remarks.commentsIn,
      }),
    };
  });
  const personReferences = onDemand(async () =>
    (await import('./store/person-references')).createApprovalReferences({ store, queries, definitions }),
  );
  const shown = onDemand(async () => (await import('./external/shown')).createShownContent({ ...services, storedOn }));
  const linkKey = onDemand(async () => (await import('./notify/link')).createLinkKey(services));

  return {
    ...services,
    approvals,
    queries,
    listed,
    marks,
    backfill,
    pageProperties,
    subjectIndex,
    storedOn,
    definitions,
    directSettings,
    portalSection,
    spaces,
    confinement,
    answers,
    approverLookup,
    outsiders,
    managers,
    roles,
    upkeep,
    changes,
    baselines,
    backlog,
    waitingRows,
    waitingStarts,
    currentOn,
    refusedStarts,
    dryRun,
    checkVersions,
    reading,
    remarks,
    inboxOf,
    linkKey,
    shown,
    personReferences,
  };
}

export type ApprovalServices = ReturnType<typeof createApprovalServices>;
