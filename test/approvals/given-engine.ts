import type { ApprovalCommand } from '../../src/approvals/core/command';
import { seenOf } from '../../src/approvals/core/content/seen';
import type { Definition } from '../../src/approvals/core/definition';
import type { ApprovalEvent } from '../../src/approvals/core/event';
import { createSubjectChanges } from '../../src/approvals/events/subject-changes';
import { plan } from '../../src/approvals/notify/planning/plan';
import { createClickAnswers } from '../../src/approvals/notify/slack/click-answers';
import { createApproverLookup } from '../../src/approvals/process/approver-lookup';
import { relayApproval } from '../../src/approvals/relay';
import { slackCommand } from '../../src/approvals/schema/submission-schema';
import { createApprovals } from '../../src/approvals/store/approvals';
import { createMarks } from '../../src/approvals/store/marks';
import { createApprovalQueries, type StoredApproval } from '../../src/approvals/store/store';
import { createSubjectIndex } from '../../src/approvals/store/subject-index';
import { toEntry } from '../../src/base/runtime/audit';
import { createRelay } from '../../src/base/runtime/relay';
import { type AccountId, type ApprovalId, toAccountId } from '../../src/base/shared/brand';
import { TransientError } from '../../src/base/shared/errors';
import type { Notification } from '../../src/messaging/core/model';
import { notificationKey } from '../../src/messaging/delivery/store';
import { DEFAULT_SETTINGS } from '../../src/messaging/workspaces/settings';
import type { DelegationRule } from '../../src/site/people/core/delegation';
import { createRights } from '../../src/site/subjects/access/rights';
import type { Access } from '../../src/site/subjects/core/access';
import type { PastState, SubjectKey, SubjectState } from '../../src/site/subjects/core/model';
import { delegations as rulesBy } from '../site/people/given-delegations';
import { ADA, BEN, decision, definition, notification, RITA, receipt, subjectState } from '../support/builders';
import { fakeClock, fakeLog, fakeQueue, NO_CONFINEMENT, noWait } from '../support/fake-ports';
import { createMemoryStore, type StoreInterceptor } from '../support/memory-store';
import { ALL_REQUESTABLE } from '../support/requestable';
import { sweptKeys } from '../support/swept';
import { arrange, NO_BASELINES, upkeepWith } from '../support/upkeep';

/** The state of the products and settings, which a test can change at any time. */
export type World = {
  subject?: SubjectState | undefined;
  /** Newest first. */
  past: readonly PastState[];
  owners: readonly AccountId[];
  groups: Record<string, readonly AccountId[]>;
  gone: readonly AccountId[];
  /** Who may see the subject; by default, all active people. */
  access: Readonly<Record<string, Access>>;
  rules: readonly DelegationRule[];
  definitions: readonly Definition[];
  licensed: boolean;
  /** Makes all product calls fail. */
  down: boolean | Error;
  /** Makes the read of a subject's approvals fail. */
  isSeriesUnreadable?: boolean;
};

/** Baton's own account. */
export const BATON = toAccountId('baton');

export const down = () => new TransientError('jira-503');

/** The engine as the app assembles it, over a memory store. `calls` lists the product calls. */
export function givenEngine(first: Partial<World> = {}, around: StoreInterceptor = async (_call, effect) => effect()) {
  const world: World = {
    subject: subjectState(),
    past: [],
    owners: [RITA],
    groups: { 'g-1': [ADA, BEN] },
    gone: [],
    access: {},
    rules: [],
    definitions: [definition()],
    licensed: true,
    down: false,
    ...first,
  };
  const clock = fakeClock();
  const log = fakeLog();
  const queue = fakeQueue();
  const memory = createMemoryStore({ clock });
  const store = memory.through(around);
  const calls: string[] = [];
  const correlation = 'c-1';

  async function ask<T>(call: string, answer: () => T): Promise<T> {
    calls.push(call);
    if (world.down) throw world.down === true ? down() : world.down;
    return answer();
  }

  const subjectIndex = createSubjectIndex({ store, wait: noWait });
  const approvals = createApprovals({
    baselines: NO_BASELINES,
    linkKey: { load: async () => 'a-key-for-links' },
    markMissing: async (state) => state,
    confinement: NO_CONFINEMENT,
    correlation: 'c-1',
    store,
    clock,
    queue,
    log,
    subjectIndex,
    isLicensed: async () => world.licensed,
  });
  const queries = createApprovalQueries(store);
  const readSubject = () => ask('subject', () => world.subject);
  const definitions = {
    load: async (id: Definition['id']) => world.definitions.find((each) => each.id === id),
    loadAll: async (ids: readonly Definition['id'][]) => world.definitions.filter(({ id }) => ids.includes(id)),
  };
  const automatic = async () => world.definitions.filter(({ startWhen }) => startWhen !== undefined);
  /** Lookups are cached per invocation, so each use gets a new instance. */
  const profiles = {
    findCustomers: async () => [],
    fetchActiveStatus: async (ids: readonly AccountId[]) => new Map(ids.map((id) => [id, !world.gone.includes(id)])),
  };
  async function fetchAccess(_subject: SubjectKey, id: AccountId): Promise<Access> {
    if (world.subject === undefined) return 'unknown';
    return world.gone.includes(id) ? 'no' : (world.access[id] ?? 'yes');
  }
  const delivered: Notification[] = [];
  const told: string[] = [];
  const answers = createClickAnswers({
    clock,
    connections: { all: async () => ({ settings: DEFAULT_SETTINGS }) },
    bridge: {
      answers: {
        showDelay: async () => void told.push('(shows the delay)'),
        confirm: async (_click, text) => void told.push(text(String, String)),
        refuse: async (_click, { text, written }) =>
          void told.push([text(String, String), written ?? []].flat().join('\n')),
      },
    },
  });
  const upkeep = (more: Partial<Parameters<typeof upkeepWith>[0]> = {}) => {
    const approverLookup = createApproverLookup({
      access: { fetchAccess },
      jira: { fetchEmails: async () => undefined, hasGroup: async () => true },
      clock,
      profiles,
      lists: {
        fetchMembers: (group) => ask(`group ${group}`, () => world.groups[group] ?? []),
        fetchRoleActors: () => ask('role', () => ({ users: [ADA], groups: [] })),
        fetchSpaceHolders: () => ask('space', () => ({ users: [ADA], groups: [] })),
      },
      delegations: { loadRules: async () => rulesBy(world.rules) },
    });
    const loadApprovals = async (subject: SubjectKey) => {
      if (world.isSeriesUnreadable) throw down();
      return queries.loadMany((await subjectIndex.load(subject)).approvals);
    };
    return upkeepWith({
      clock,
      log,
      correlation,
      approvals,
      definitions,
      approverLookup,
      rights: createRights({ access: { fetchAccess }, profiles }),
      answers,
      // Treats every request as delivered.
      notifications: { loadAll: async (keys) => delivered.filter(({ key }) => keys.includes(key)) },
      loadApprovals,
      subjects: {
        read: readSubject,
        areEditsMinor: async ({ content }) => content.minor === true,
        confirmArchive: async (state) => state,
      },
      ...more,
    });
  };
  const changes = () =>
    createSubjectChanges({
      baselines: NO_BASELINES,
      quota: { loadRoom: async () => ({ free: 1, shared: 0 }), spend: async () => {} },
      waitingStarts: { add: async () => {}, has: async () => false },
      store,
      log,
      correlation,
      subjectIndex,
      approvals,
      definitions: { ...definitions, listByStartMode: automatic },
      upkeep: upkeep(),
      marks: createMarks({ store, subjectIndex, definitions: ALL_REQUESTABLE.definitions }),
      queries,
      queue,
      clock,
      profiles: {
        fetchActiveStatus: async (ids) => new Map(ids.map((id) => [id, id !== BATON && !world.gone.includes(id)])),
      },
      jira: { fetchOwnAccount: async () => BATON },
      putProperty: () => Promise.reject(new Error('no work item is copied')),
      markMissing: async (state) => state,
      refusedStarts: { report: async () => {} },
      subjects: {
        readWithHistory: () =>
          ask('subject', () => world.subject && { state: world.subject, past: world.past, owners: world.owners }),
      },
    });
  const relayed: ApprovalEvent[] = [];
  const newRelay = () =>
    createRelay({
      records: approvals.records,
      async dispatchEvents({ state }, events) {
        const sent = { progress: { status: 'sent' }, sent: { text: [], at: clock.now(), attempts: 1 } } as const;
        const requests = plan(state, events).created.filter(({ kind }) => kind === 'request');
        delivered.unshift(
          ...requests.map((each) => notification({ ...each, ...sent, key: notificationKey(state.id, each) })),
        );
        await answers.sendRefusals(state, events);
        relayed.push(...events.map(({ event }) => event));
      },
      explain: ({ id }, entry) => toEntry(id, entry, 'system'),
      log,
    });

  async function start(what: Definition = definition(), requestId = 'request-1'): Promise<ApprovalId> {
    const state = world.subject ?? subjectState();
    const result = await approvals.begin(what, { state, requester: RITA, requestId }, correlation);
    if (!result.ok) throw new Error(`not started: ${result.error}`);
    return result.value.state.id;
  }

  async function load(id: ApprovalId): Promise<StoredApproval> {
    const stored = await approvals.load(id);
    if (stored === undefined) throw new Error(`${id} is not stored`);
    return stored;
  }

  let clicks = 0;
  /** Stores a click on a current message, by default on Approve. */
  async function click(id: ApprovalId, by: AccountId, more: object = {}, clickId?: string) {
    clicks += 1;
    const stored = await load(id);
    const command = slackCommand.parse({ ...decision(by), step: 0, seen: seenOf(stored.state), ...more });
    const result = await approvals.submit(stored, {
      id: clickId ?? `click-${clicks}`,
      correlation,
      by,
      command,
      ...receipt(clock.now()),
    });
    if (result.refusal === undefined) await approvals.queueCheck(id);
    return result;
  }

  return {
    click,
    profiles,
    world,
    clock,
    log,
    queue,
    store,
    memory,
    calls,
    relayed,
    /** The answers to stored clicks. */
    told,
    subjectIndex,
    approvals,
    queries,
    upkeep,
    changes,
    start,
    load,
    relay: (id: ApprovalId) =>
      relayApproval({ load: approvals.load, process: upkeep().processWaiting, announce: newRelay().announce }, id),
    do: (id: ApprovalId, what: ApprovalCommand, name = JSON.stringify(what)) =>
      arrange(approvals, id, what, { id: name, correlation }),
    stateOf: async (id: ApprovalId) => (await load(id)).state,
    statusesOf: async (id: ApprovalId) => (await load(id)).state.steps.map(({ status }) => status),
    all: () => [...memory.all('approval').keys()],
    /** The keys of the approvals that the next sweep would handle. */
    due: () => sweptKeys(store, 'due-approvals', clock.now()),
  };
}

export type Engine = ReturnType<typeof givenEngine>;
