import type { ApprovalCommand } from '../../src/approvals/core/command';
import { decide } from '../../src/approvals/core/decide';
import { hasStaleListings } from '../../src/approvals/core/verdict/series';
import { createApproverLookup } from '../../src/approvals/process/approver-lookup';
import { createApprovalUpkeep } from '../../src/approvals/process/upkeep';
import type { Approvals } from '../../src/approvals/store/approvals';
import type { CommandId } from '../../src/base/runtime/record';
import type { AccountId, ApprovalId } from '../../src/base/shared/brand';
import { err, ok } from '../../src/base/shared/result';
import { createRights } from '../../src/site/subjects/access/rights';
import { ADA, BEN, subjectState } from './builders';
import { NO_VOCABULARY } from './fake-ports';

type Deps = Parameters<typeof createApprovalUpkeep>[0];

const profiles = {
  findCustomers: async () => [],
  fetchActiveStatus: async (ids: readonly AccountId[]) => new Map(ids.map((id) => [id, true])),
};
const noOne = async () => ({ users: [], groups: [] });

/** For tests that don't look at changed words. */
export const NO_BASELINES = {
  initialize: async (approval) => ({ ...approval, baselines: [] }),
  rebuildAfterEdit: async () => [],
  refresh: async () => undefined,
  forget: async () => {},
};

/** The real upkeep, with fake products. By default the subject is unchanged, and everyone is active and can open it. */
export const upkeepWith = (given: Pick<Deps, 'clock' | 'log' | 'approvals'> & Partial<Deps>) =>
  createApprovalUpkeep({
    faultHandover: { passOn: async () => {} },
    baselines: NO_BASELINES,
    markMissing: async (state) => state,
    vocabulary: NO_VOCABULARY,
    store: { getMany: async () => new Map() },
    confluence: { fetchPageVersions: async () => [], fetchLicense: async () => 'member' },
    jira: { fetchWorkItemWithHistory: async () => ({ history: { isComplete: true, changes: [] } }) },
    marks: { update: async () => [], areStale: async (onSubject) => hasStaleListings(onSubject, []) },
    correlation: 'c-1',
    definitions: { load: async () => undefined },
    subjects: {
      read: async () => subjectState(),
      areEditsMinor: async () => false,
      confirmArchive: async (state) => state,
    },
    rights: createRights({ access: { fetchAccess: async () => 'yes' }, profiles }),
    access: { fetchAccess: async () => 'yes' },
    roles: { fetchRole: async (_approval, { token }) => token && { type: 'token' } },
    approverLookup: createApproverLookup({
      access: { fetchAccess: async () => 'yes' },
      jira: { fetchEmails: async () => undefined, hasGroup: async () => true },
      clock: given.clock,
      profiles,
      lists: { fetchMembers: async () => [ADA, BEN], fetchRoleActors: noOne, fetchSpaceHolders: noOne },
      delegations: { loadRules: async () => new Map() },
    }),
    notifications: { loadAll: async () => [] },
    delegations: { loadRules: async () => new Map() },
    queue: { push: async () => {}, pushAll: async () => {} },
    loadApprovals: async () => [],
    people: {
      trust: { resolveAccount: async () => err('not-linked') },
      findDeactivated: async () => [],
      findDisconnected: async () => [],
    },
    answers: { confirmApplied: async () => {}, reportDelay: async () => {} },
    quota: { lowUntil: async () => undefined, loadLastPause: async () => undefined },
    ...given,
  });

/** Puts a stored approval into a test's starting state, using only the core rules. */
export async function arrange(
  { records, queueRelay }: Approvals,
  id: ApprovalId,
  what: ApprovalCommand,
  command: CommandId,
) {
  const applied = await records.change(id, command, (state, now) => decide(state, what, now));
  if (!applied?.ok) return applied ?? err('not-found' as const);
  await queueRelay(id);
  return ok(applied.value.stored);
}
