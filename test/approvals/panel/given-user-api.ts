import type { ApprovalRefusal } from '../../../src/approvals/core/command';
import type { StartRefusal } from '../../../src/approvals/core/commands/start';
import { withImpliedWatch } from '../../../src/approvals/core/content/watch-policy';
import type { Definition } from '../../../src/approvals/core/definition';
import type { Approval } from '../../../src/approvals/core/model';
import type { ApprovalPersonCommand } from '../../../src/approvals/core/person-command';
import type { WaitingApproval } from '../../../src/approvals/notify/inbox';
import { createActionCalls } from '../../../src/approvals/panel/actions';
import { createDelegationCalls } from '../../../src/approvals/panel/delegations';
import { createInboxCalls } from '../../../src/approvals/panel/inbox';
import { createPanelContext } from '../../../src/approvals/panel/present';
import { createSubjectCalls } from '../../../src/approvals/panel/subject';
import { createRoles } from '../../../src/approvals/process/roles';
import type { CommandId } from '../../../src/base/runtime/record';
import { type AccountId, type PersonId, toApprovalId } from '../../../src/base/shared/brand';
import type { InputIssue } from '../../../src/base/shared/errors';
import { err, ok } from '../../../src/base/shared/result';
import type { DelegationDraft, DelegationRule } from '../../../src/site/people/core/delegation';
import { type Subject, type SubjectState, subjectRef } from '../../../src/site/subjects/core/model';
import type { Viewer } from '../../../src/site/subjects/viewer';
import { BEN, definition, page, subjectState, userStep, workItem } from '../../support/builders';
import { fakeClock, NO_CONFINEMENT, START } from '../../support/fake-ports';
import { approvalOf, storedOf } from '../../support/running-approvals';

export const viewer = (more: Partial<Viewer> = {}): Viewer => ({
  accountId: BEN,
  siteUrl: 'https://lighthouse.example',
  place: { kind: 'work-item', id: '10001' },
  ...more,
});
export const ON_PAGE: Viewer['place'] = { kind: 'page', id: '20001' };
export const NOWHERE: Viewer['place'] = { kind: 'nowhere' };

export const HERE = approvalOf();
export const ELSEWHERE: Approval = {
  ...approvalOf({ subject: { id: '10002', key: 'OPS-2' } }),
  id: toApprovalId('apr-2'),
};
export const ON_A_PAGE: Approval = { ...approvalOf(), subject: page(), id: toApprovalId('apr-3') };
export const RELEASE = definition({ steps: [userStep([BEN])], name: 'Release' });

export type Begun = { state: SubjectState; requester: AccountId; requestId: string; follows?: string };
export type Handled = { id: string; what: ApprovalPersonCommand; command: CommandId };

type Scenario = {
  readonly approvals?: readonly Approval[];
  readonly definitions?: readonly Definition[];
  /** The subjects that the viewer may see. */
  readonly visible?: readonly Subject[];
  readonly admin?: boolean;
  readonly refusal?: ApprovalRefusal;
  readonly startRefusal?: StartRefusal;
  readonly rules?: readonly DelegationRule[];
  readonly hiddenFromBaton?: boolean;
  readonly delegationFaults?: readonly InputIssue[];
  readonly waiting?: readonly WaitingApproval[];
  /** The accounts behind email addresses. */
  readonly accountOf?: Readonly<Record<string, PersonId>>;
};

/** The user API, backed by fakes that record each write. */
export function given(scenario: Scenario = {}) {
  const { approvals = [HERE, ELSEWHERE, ON_A_PAGE], definitions = [RELEASE], admin = false, rules = [] } = scenario;
  const visible = scenario.visible ?? [workItem(), workItem({ id: '10002', key: 'OPS-2' }), page()];
  const began: Begun[] = [];
  const handled: Handled[] = [];
  const askedAdmin: string[] = [];
  const saved: { whose: string; draft: DelegationDraft; by: string }[] = [];
  const lookedUpAgain: string[] = [];
  const delegationRefusal =
    scenario.delegationFaults === undefined
      ? undefined
      : err({ type: 'faults' as const, faults: scenario.delegationFaults });
  const find = (id: string) => approvals.find((each) => each.id === id);

  async function administers(space: string): Promise<boolean> {
    askedAdmin.push(space);
    return admin;
  }
  const roles = createRoles({
    store: { getEntity: async () => undefined },
    jira: { isAdmin: async () => admin, isProjectAdmin: (space = '') => administers(space) },
    confluence: { isSpaceAdmin: administers, isAdmin: async () => false },
    definitions: { find: async () => undefined },
  });

  const panel = createPanelContext({
    confinement: NO_CONFINEMENT,
    store: { getEntity: async () => undefined },
    messagesOf: async () => ({}),
    clock: fakeClock(),
    correlation: 'correlation-1',
    words: { reason: (code) => code },
    subjects: {
      async readAsViewer(wanted) {
        const subject = visible.find((each) => subjectRef(each) === subjectRef(wanted));
        return subject === undefined ? undefined : { subject, text: '' };
      },
      readIfVisible: async () => subjectState(),
      read: async () => (scenario.hiddenFromBaton ? undefined : subjectState()),
    },
    approvals: {
      noteRefused: async () => {},
      addImpliedWatch: async (definition, state) => withImpliedWatch(definition, state),
      findStartRefusal: async () => scenario.startRefusal,
      load: async (id) => [find(id)].flatMap((each) => (each === undefined ? [] : [storedOf(each)]))[0],
      async begin(_definition, about) {
        began.push(about);
        return scenario.startRefusal === undefined ? ok(storedOf(HERE)) : err(scenario.startRefusal);
      },
    },
    loadApprovals: async (subject) =>
      approvals.filter((each) => subjectRef(each.subject) === subjectRef(subject)).map(storedOf),
    roles,
    notifications: { loadRequests: async () => () => undefined },
    delegationsChanged: async (whose) => void lookedUpAgain.push(whose),
    checkVersions: async (stored) => stored,
    upkeep: {
      visit: async (stored) => stored,
      recheckStart: async (stored) => ({ stored, obstacle: stored.state.startObstacle }),
      async handle(stored, what, { id, correlation }) {
        handled.push({ id: stored.state.id, what, command: { id, correlation } });
        return scenario.refusal === undefined ? ok(stored) : err({ code: scenario.refusal, approval: stored.state });
      },
    },
    audit: { read: async () => new Map() },
    definitions: {
      listAutomaticEntries: async () => [],
      find: async (id) =>
        definitions.filter((each) => each.id === id).map((definition) => ({ definition, state: 'active' }))[0],
      load: async (id) => definitions.find((each) => each.id === id),
      list: async () => definitions,
      listOffered: async () => ({ definitions, allowsDirect: false }),
    },
    directSettings: {
      load: async () => ({ isOn: false, details: [], watched: [], version: 1 }),
      persistDefault: async () => {},
    },
    profiles: { fetchByIds: async () => new Map() },
    dryRun: async () => ({ automatic: { defined: false, applies: false }, steps: [], refused: 'no-step-applies' }),
    previewDelivery: async () => ({ where: 'direct message', to: new Map() }),
    connections: { loadDefault: async () => undefined },
    people: { resolvePerson: async (id) => ({ id: scenario.accountOf?.[id] ?? id, active: true }) },
    jira: { findPeople: async () => [] },
    confluence: { findPeople: async () => [] },
    names: { fetchVisible: async () => new Map(visible.map((each) => [subjectRef(each), each])) },
    accessToUnread: async () => 'no',
    polledAccess: (_reader, items, ask) => ask(items.map(({ subject }) => subject)),
    loadInbox: async () => ({ waiting: scenario.waiting ?? [], started: [] }),
    delegations: {
      loadRules: async ([whose]) => new Map(whose === undefined ? [] : [[whose, rules]]),
      async save(whose, draft, by) {
        saved.push({ whose, draft, by });
        return delegationRefusal ?? ok(ruleOf(whose, draft, by));
      },
      async remove(_whose, id) {
        const found = rules.find((each) => each.id === id);
        return found === undefined ? err({ type: 'gone' }) : ok(found);
      },
    },
  });
  const api = Object.assign(
    createSubjectCalls(panel),
    createActionCalls(panel),
    createInboxCalls(panel),
    createDelegationCalls(panel),
  );
  return { api, began, handled, askedAdmin, saved, lookedUpAgain };
}

const ruleOf = (person: PersonId, draft: DelegationDraft, createdBy: AccountId): DelegationRule => ({
  id: 'rule-1',
  ...draft,
  person,
  createdAt: START,
  createdBy,
});

export const refused = (error: string, field?: string) => ({
  ok: false,
  error,
  ...(field === undefined ? {} : { field }),
});
const requestId = 'request-abc';
export const start = (more: object = {}) => ({ definitionId: 'def-1', requestId, ...more });
export const decide = (more: object = {}) => ({ approvalId: 'apr-1', decision: 'approve', requestId, ...more });
export const withdraw = (more: object = {}) => ({ approvalId: 'apr-1', requestId, ...more });
export const act = (action: object, more: object = {}) => ({ approvalId: 'apr-1', action, requestId, ...more });
