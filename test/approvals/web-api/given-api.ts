import type { Definition } from '../../../src/approvals/core/definition';
import { createApprovals } from '../../../src/approvals/store/approvals';
import { createApprovalQueries } from '../../../src/approvals/store/store';
import { createSubjectIndex } from '../../../src/approvals/store/subject-index';
import { createApprovalsApi } from '../../../src/approvals/web-api/api';
import { createOperations, type ScriptCaller } from '../../../src/approvals/web-api/operations';
import type { AccountId } from '../../../src/base/shared/brand';
import { toAccountId } from '../../../src/base/shared/brand';
import { DAY_MS } from '../../../src/base/shared/durations';
import { ok } from '../../../src/base/shared/result';
import { createApiTokens } from '../../../src/features/web-api/tokens';
import { createWebApi } from '../../../src/features/web-api/web-api';
import type { SubjectKey, SubjectState } from '../../../src/site/subjects/core/model';
import { ADA, CLEO, definition, OLGA, page, RITA, subjectState, userStep } from '../../support/builders';
import { fakeClock, fakeIds, fakeLog, fakeQueue, licensed, NO_CONFINEMENT, noWait } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { NO_BASELINES, upkeepWith } from '../../support/upkeep';

const RELEASE = definition({ name: 'Release', steps: [userStep([ADA])] });

/** Sets up the API with OPS-1, found by key or ID, and one page. Cleo can see nothing, and Olga created the token. */
export async function givenApi(definitions: readonly Definition[] = [RELEASE], fault?: Error) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const log = fakeLog();
  const subjectIndex = createSubjectIndex({ store, wait: noWait });
  const approvals = createApprovals({
    baselines: NO_BASELINES,
    linkKey: { load: async () => 'a-key-for-links' },
    markMissing: async (state) => state,
    confinement: NO_CONFINEMENT,
    correlation: 'c-1',
    isLicensed: licensed,
    store,
    clock,
    log,
    queue: fakeQueue(),
    subjectIndex,
  });
  const queries = createApprovalQueries(store);
  const ids = fakeIds();
  const tokens = createApiTokens({ store, clock, ids, log });

  const workItem = subjectState();
  const travel: SubjectState = { ...subjectState(), subject: page(), content: { version: 3, parts: { title: 'T' } } };
  async function read({ kind, id }: SubjectKey): Promise<SubjectState | undefined> {
    if (fault !== undefined) throw fault;
    if (kind === 'page') return id === travel.subject.id ? travel : undefined;
    return id === 'OPS-1' || id === workItem.subject.id ? workItem : undefined;
  }

  const operations = createOperations({
    access: { fetchAccess: async () => 'yes' },
    clock,
    directSettings: {
      load: async () => ({ isOn: true, details: [], watched: [], version: 1 }),
      persistDefault: async () => {},
    },
    profiles: {
      fetchByIds: async (people) => new Map(people.map((id) => [id, { accountId: id, name: id, active: id !== CLEO }])),
    },
    hasConfluence: async () => true,
    confluence: { fetchPageAtVersion: async () => undefined, fetchPageAttachments: async () => [] },
    log,
    definitions: {
      load: async (id) => definitions.find((each) => each.id === id),
      resolve: async (listed) => listed,
      list: async () => definitions,
      listEvery: async () => definitions,
    },
    approvals,
    upkeep: upkeepWith({ clock, log, approvals }),
    loadApprovals: async (subject) => queries.loadMany((await subjectIndex.load(subject)).approvals),
    isActive: async (accountId) => accountId !== CLEO,
    findPerson: async (given) => ok(toAccountId(given)),
    correlation: 'c-1',
  });
  const ports = { store, clock, ids, log, wait: noWait, correlation: 'c-1', countInMinute: async () => 1 };
  const visibility = { checkNow: async () => true, checkCached: async () => [true] };
  const withTenant = {
    ...ports,
    tenant: async () => ({ cloudId: 'cloud-1', environment: 'production', environmentId: 'env-1' }),
  };
  const api = createWebApi(withTenant, {
    tokens,
    routes: createApprovalsApi({ operations, visibility, read }),
  });
  async function addToken(name: string) {
    const scopes = ['approvals:read', 'approvals:write'];
    const added = await tokens.add({ name, scopes, expiresAt: clock.now() + DAY_MS, createdBy: OLGA });
    if (!added.ok) throw new Error(added.error);
    return added.value;
  }
  const { id: tokenId, secret } = await addToken('CI');

  /** Starts an approval, unless the options name another call. */
  async function send(
    body: unknown,
    {
      method = 'POST',
      path = '/v1/approvals',
      query = {},
      key = 'r-1',
      authorization = [`Bearer ${secret}`] as readonly string[],
    } = {},
  ) {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const answer = await api({ method, path, query, headers: { authorization, 'idempotency-key': [key] }, body: text });
    return { status: answer.status, headers: answer.headers, body: JSON.parse(answer.body) };
  }
  const started = async (key?: string) => (await send(START_BODY, { key })).body.approval.approval as string;
  const cancel = (id: string, key = 'c-1') => send({}, { path: `/v1/approvals/${id}/cancel`, key });
  const get = (path: string, query = {}) => send('', { method: 'GET', path: `/v1/approvals${path}`, query });

  const callerOf = (accountId: AccountId, isAdmin = false): ScriptCaller => ({
    accountId,
    isAdmin: async () => isAdmin,
    maySee: async () => accountId !== CLEO,
    read: accountId === CLEO ? async () => undefined : read,
  });

  return {
    api,
    send,
    started,
    cancel,
    get,
    addToken,
    tokenId,
    secret,
    tokens,
    store,
    clock,
    ids,
    log,
    approvals,
    operations,
    read,
    callerOf,
  };
}

export const START_BODY = {
  definition: 'Release',
  subject: { kind: 'work-item', key: 'OPS-1' },
  requester: RITA,
};
