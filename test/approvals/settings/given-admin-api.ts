import type { Approval } from '../../../src/approvals/core/model';
import { createAttentionCalls } from '../../../src/approvals/settings/attention';
import { createChoiceCalls } from '../../../src/approvals/settings/choices';
import { createDefinitionCalls } from '../../../src/approvals/settings/definitions';
import type { DeliveryCheckDeps } from '../../../src/approvals/settings/delivery-check';
import { toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { isSameName } from '../../../src/base/shared/names';
import { err, ok } from '../../../src/base/shared/result';
import { BEN, definition, subjectState, userStep } from '../../support/builders';
import { fakeClock, fakeLog, fakeQueue, NO_VOCABULARY } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { storedOf } from '../../support/running-approvals';

const FIELDS = [
  { id: 'assignee', name: 'Assignee', type: 'user', schema: { type: 'user' } },
  { id: 'customfield_1', name: 'Approvers', type: 'group[]', schema: { type: 'array', items: 'group' } },
  { id: 'summary', name: 'Summary', type: 'string', schema: { type: 'string' } },
];

export const RELEASE = definition({ steps: [userStep([BEN])], name: 'Release' });
export const ADMIN = { accountId: toAccountId('amy'), siteUrl: 'https://lighthouse.example' };

type Deps = Parameters<typeof createDefinitionCalls>[0] &
  Parameters<typeof createChoiceCalls>[0] &
  Parameters<typeof createAttentionCalls>[0];

type Scenario = {
  readonly gone?: boolean;
  /** Set if the site has no other definition. */
  readonly alone?: boolean;
  readonly archived?: boolean;
  readonly visible?: boolean;
  readonly approvals?: readonly Approval[];
  readonly deliveryTargets?: Partial<DeliveryCheckDeps['deliveryTargets']>;
};

/** The admin calls, backed by fakes that record their requests. */
export function givenAdmin(scenario: Scenario = {}) {
  const { gone = false, alone = false, archived = false, visible = true, approvals = [] } = scenario;
  const saved: unknown[] = [];
  const asked: unknown[] = [];
  const ran: unknown[] = [];
  const moved: string[] = [];
  const move = (to: string) => async () => {
    moved.push(to);
    return gone ? err({ type: 'gone' } as const) : ok(RELEASE);
  };
  const deps: Deps = {
    templates: { load: async () => ({ v: 1, wording: {}, revisions: {} }) },
    definitions: {
      list: async (state = 'active') => (state === 'active' && !alone ? [RELEASE] : []),
      find: async () => (gone ? undefined : { definition: RELEASE, state: archived ? 'archived' : 'active' }),
      async save(draft, owner) {
        saved.push({ draft, owner });
        return gone
          ? err({ type: 'gone' })
          : ok({ ...draft, id: draft.id ?? toDefinitionId('def-9'), version: 1, owner });
      },
      isNameTaken: async ({ id, name }) => !alone && id !== RELEASE.id && isSameName(name, RELEASE.name),
      archive: move('archived'),
      restore: move('active'),
    },
    store: createMemoryStore({ clock: fakeClock() }),
    clock: fakeClock(),
    spaces: { fetchById: async () => undefined, fetchByKey: async () => undefined },
    profiles: {
      fetchActiveStatus: async (ids) => new Map(ids.map((id) => [id, true])),
      fetchByIds: async () => new Map(),
    },
    vocabulary: NO_VOCABULARY,
    queue: fakeQueue(),
    log: fakeLog(),
    fieldList: {
      fetchAll: async () => new Map(FIELDS.map((each) => [each.id, { ...each, ownIn: [] }])),
      findSpaces: async () => [],
      confirmDeleted: async (ids) => ids,
      fetchSpaceKeys: async () => new Map(),
    },
    subjects: {
      diagnose: async (_subject, cases) => cases.map(() => ({})),
      async readIfVisible(subject, siteUrl) {
        asked.push({ subject, siteUrl });
        return visible ? subjectState() : undefined;
      },
    },
    async dryRun(draft, _state, requester) {
      ran.push({ draft, requester });
      return { automatic: { defined: false, applies: false }, steps: [] };
    },
    previewDelivery: async () => ({ where: 'direct message', to: new Map() }),
    deliveryTargets: {
      inspect: async () => ok({}),
      inspectConfirmed: async () => ok({}),
      inspectAndJoin: async () => ok({}),
      confirm: async () => {},
      listConfirmed: async () => [],
      ...scenario.deliveryTargets,
    },
    jira: {
      findGroups: async (text) => [{ id: 'g-1', name: `like ${text}` }],
      fetchProjectRoles: async (project) => [{ id: '7', name: `Leads of ${project}` }],
      fetchFields: async () => FIELDS,
      findProjects: async () => [{ id: '10000', key: 'SHOP', name: 'Shop' }],
    },
    confluence: {
      isConnected: async () => true,
      listSpaces: async (filter) =>
        'type' in filter && filter.type === 'global'
          ? [
              { id: '1', key: 'HR', name: 'People' },
              { id: '2', key: 'ENG', name: 'Engineering' },
            ]
          : [],
    },
    approvals: { load: async (id) => approvals.filter((each) => each.id === id).map(storedOf)[0] },
    queries: {
      loadListPage: async (_list, cursor) => ({
        approvals: approvals.map(storedOf),
        cursor: cursor && `after ${cursor}`,
      }),
    },
    names: { fetchVisible: async () => new Map() },
    audit: { read: async () => new Map() },
    messagesOf: async () => ({}),
  };
  const api = { ...createDefinitionCalls(deps), ...createChoiceCalls(deps), ...createAttentionCalls(deps) };
  return { api, saved, asked, ran, moved };
}

/** The definition as an administrator writes it. */
export function formOf(more: object = {}): Record<string, unknown> {
  const { id: _, version: __, owner: ___, ...form } = RELEASE;
  return { ...form, ...more };
}
