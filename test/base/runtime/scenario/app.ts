import { SWEEP_SOURCES } from '../../../../src/app/sweep';
import { plan } from '../../../../src/approvals/notify/planning/plan';
import { createApproverLookup } from '../../../../src/approvals/process/approver-lookup';
import { relayApproval } from '../../../../src/approvals/relay';
import { createApprovals } from '../../../../src/approvals/store/approvals';
import { toAuditEntry } from '../../../../src/approvals/store/entries';
import { createSubjectIndex } from '../../../../src/approvals/store/subject-index';
import type { Clock, Log, Store, TaskQueue } from '../../../../src/base/ports';
import { createRelay } from '../../../../src/base/runtime/relay';
import { createSweep } from '../../../../src/base/runtime/sweep';
import { type AccountId, toApprovalId } from '../../../../src/base/shared/brand';
import { createPreferences } from '../../../../src/messaging/delivery/preferences';
import { createDelivery } from '../../../../src/messaging/delivery/sending/deliver';
import type { Surfaces } from '../../../../src/messaging/delivery/sending/surfaces';
import { createNotificationStore } from '../../../../src/messaging/delivery/store';
import type { Person } from '../../../../src/site/people/core/model';
import type { SubjectState } from '../../../../src/site/subjects/core/model';
import { inDelivery } from '../../../messaging/delivery/messenger';
import { delegations } from '../../../site/people/given-delegations';
import { DIRECT_SITE } from '../../../support/builders';
import { EVERYONE_SEES, licensed, NO_CONFINEMENT, noWait } from '../../../support/fake-ports';
import { NO_STALLS } from '../../../support/no-stalls';
import { NO_BASELINES, upkeepWith } from '../../../support/upkeep';
import { DELEGATIONS, MEMBERS } from './outside';

type Ports = {
  clock: Clock;
  log: Log;
  store: Store;
  queue: TaskQueue;
  surfaces: Surfaces;
  personOf: (id: AccountId) => Person;
  /** Simulates a response from the product, which may get lost. */
  ask: <T>(answer: T) => Promise<T>;
  subject: SubjectState;
};

/** The parts of one invocation, wired as in the app. */
export function createParts({ clock, log, store, queue, surfaces, personOf, ask, subject }: Ports) {
  const subjectIndex = createSubjectIndex({ store, wait: noWait });
  const approvals = createApprovals({
    linkKey: { load: async () => 'a-key-for-links' },
    baselines: NO_BASELINES,
    markMissing: async (state) => state,
    confinement: NO_CONFINEMENT,
    correlation: 'c-1',
    isLicensed: licensed,
    hasLicensing: async () => false,
    store,
    clock,
    queue,
    log,
    subjectIndex,
  });
  const notifications = createNotificationStore(store);
  const delivery = createDelivery({
    mail: { isConfigured: async () => true },
    linkTo: async ({ key }) => `https://slack.example/${key}`,
    clock,
    log,
    store,
    queue,
    notifications,
    surfaces,
    preferences: createPreferences({ store }),
    pauses: { refs: () => [], learn: () => {}, until: () => 0, stalls: NO_STALLS },
    wait: noWait,
    access: EVERYONE_SEES,
    site: async () => DIRECT_SITE,
    fetchChannelMembers: async (_place, users) => new Set(users),
    directory: { refs: () => [], complete: async (ids) => new Map(ids.map((id) => [id, personOf(id)])) },
    async loadSnapshot(record) {
      const stored = await approvals.load(toApprovalId(record));
      return stored && inDelivery({ approval: stored.state, sequence: stored.sequence });
    },
  });
  const profiles = {
    findCustomers: async () => [],
    fetchActiveStatus: async (ids: readonly AccountId[]) => ask(new Map(ids.map((id) => [id, true]))),
  };
  const approverLookup = createApproverLookup({
    access: { fetchAccess: async () => 'yes' },
    jira: { fetchEmails: async () => undefined, hasGroup: async () => true },
    clock,
    profiles,
    lists: {
      fetchMembers: () => ask(MEMBERS),
      fetchRoleActors: () => ask({ users: [], groups: [] }),
      fetchSpaceHolders: () => ask({ users: [], groups: [] }),
    },
    delegations: { loadRules: async () => delegations(DELEGATIONS) },
  });
  const subjects = { read: () => ask(subject), areEditsMinor: async () => false };
  const upkeep = upkeepWith({ clock, log, approvals, approverLookup, subjects, notifications });
  const { announce } = createRelay({
    records: approvals.records,
    explain: toAuditEntry,
    log,
    dispatchEvents: ({ state, sequence }, outbox) =>
      delivery.notify(inDelivery({ approval: state, sequence }), plan(state, outbox)),
  });
  const relay = (id: string) => relayApproval({ load: approvals.load, process: upkeep.processWaiting, announce }, id);
  const sweepUp = createSweep({ store, clock, log, queue });
  const sweep = () => sweepUp(SWEEP_SOURCES);

  return { approvals, delivery, queue, relay, notifications, sweep, upkeep };
}

export type Parts = ReturnType<typeof createParts>;
