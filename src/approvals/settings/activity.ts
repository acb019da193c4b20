import type { Ports } from '../../base/ports';
import { auditKey, parseEntry } from '../../base/runtime/audit';
import { isTimeUp } from '../../base/runtime/time-left';
import { type Answer, answered } from '../../base/shared/answer';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { unlessRefused } from '../../base/shared/errors';
import { withoutNewer } from '../../base/shared/newer-rows';
import { inChunks, inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { namedPeople } from '../../base/shared/steps/named-people';
import { call } from '../../features/call';
import type { Profile, Profiles } from '../../site/people/profiles';
import { subjectRef } from '../../site/subjects/core/model';
import type { Viewer } from '../../site/subjects/viewer';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import type { Definitions } from '../definition/definitions';
import { findStartProblems } from '../definition/space/problems';
import type { ViewerVisibility } from '../overview/search/visibility';
import type { OpenApprovals } from '../store/list-queries';
import type { ApprovalQueries } from '../store/store';
import type { DefinitionActivity } from '../views/editor-contract';

/** What the list of definitions shows beside each one: its open approvals, its last change, and its warnings. */

export type WarningDeps = Pick<Ports, 'store' | 'clock'> & {
  profiles: Pick<Profiles, 'fetchByIds' | 'fetchActiveStatus'>;
};

export type ActivityDeps = { visibilityFor: (viewer: Viewer) => Pick<ViewerVisibility, 'findVisibleRefs'> };

type Warnings = Pick<DefinitionActivity, 'deactivated' | 'deactivatedIds' | 'problems'>;

type Deps = WarningDeps &
  ActivityDeps & {
    definitions: Pick<Definitions, 'list'>;
    queries: Pick<ApprovalQueries, 'scanPending'>;
  };

/** No index lists approvals by definition, so counting them means reading every open approval. */
const MAX_COUNTED = 200;
const PEOPLE_PER_LOOKUP = 50;

const peopleNamedIn = (definition: Definition): readonly AccountId[] => [
  ...new Set(namedPeople(definition).map(({ accountId }) => toAccountId(accountId))),
];

/** Leaves out the people for whom no time is left. The others are cached, so the next visit gets further. */
async function fetchProfilesInTime(
  { clock, profiles }: WarningDeps,
  people: readonly AccountId[],
): Promise<ReadonlyMap<AccountId, Profile>> {
  const found = await inParallelUpTo(MANY_AT_ONCE, inChunks(PEOPLE_PER_LOOKUP, [...new Set(people)]), async (some) =>
    isTimeUp(clock) ? undefined : unlessRefused(profiles.fetchByIds(some)),
  );
  return new Map(found.flatMap((byId) => [...(byId ?? [])]));
}

/** The warnings that a list shows beside these definitions. */
export async function findDefinitionWarnings(deps: WarningDeps, definitions: readonly Definition[]): Promise<Warnings> {
  const profiles = await fetchProfilesInTime(deps, definitions.flatMap(peopleNamedIn));
  const deactivated = definitions.flatMap((definition) => {
    const people = peopleNamedIn(definition).flatMap((id) => {
      const profile = profiles.get(id);
      // A portal customer never counts as active, but can approve in a step that allows outsiders.
      const mayBeOutsider = profile?.isCustomer && definition.steps.some(({ outsiders }) => outsiders);
      return profile?.active === false && !mayBeOutsider ? [{ id, name: profile.name }] : [];
    });
    return people.length === 0 ? [] : [[definition.id, people] as const];
  });
  return {
    deactivated: Object.fromEntries(deactivated.map(([id, people]) => [id, people.map(({ name }) => name)])),
    deactivatedIds: Object.fromEntries(deactivated.map(([id, people]) => [id, people.map((person) => person.id)])),
    problems: await findStartProblems(deps, definitions),
  };
}

/** Counts the open approvals that the viewer would see in All approvals, which each count links to. */
export async function countByDefinition(
  { visibilityFor }: ActivityDeps,
  viewer: Omit<Viewer, 'place'>,
  { approvals, isCut }: OpenApprovals,
): Promise<Pick<DefinitionActivity, 'open' | 'isCut'>> {
  const visibility = visibilityFor({ ...viewer, place: { kind: 'nowhere' } });
  const { shown, isComplete } = await visibility.findVisibleRefs(approvals.map(({ subject }) => subject));
  const open: Record<string, number> = {};
  for (const { subject, definition } of approvals)
    if (shown.has(subjectRef(subject))) open[definition.id] = (open[definition.id] ?? 0) + 1;
  return { open, isCut: isCut || !isComplete };
}

/** The counts are loaded in a separate call, so that the list of definitions doesn't have to wait for them. */
export function createActivityCalls(deps: Deps) {
  const { store, definitions, queries } = deps;

  async function readOpen(): Promise<OpenApprovals> {
    const open = new Map<string, Approval>();
    for await (const page of queries.scanPending()) {
      // The index lags behind, so it may list an approval twice or after it has closed.
      for (const approval of page.filter(({ status }) => status === 'pending')) open.set(approval.id, approval);
      if (open.size >= MAX_COUNTED) return { approvals: [...open.values()], isCut: true };
    }
    return { approvals: [...open.values()], isCut: false };
  }

  async function loadChangeTimes(active: readonly Definition[]): Promise<DefinitionActivity['changedAt']> {
    const all = [...active, ...(await definitions.list('archived'))];
    const entries = await store.getMany(
      all.map(({ id, version }) => ({ entity: 'audit', key: auditKey(id, version) })),
    );
    return Object.fromEntries(withoutNewer([...entries.values()], parseEntry).map(({ record, at }) => [record, at]));
  }

  return {
    'definitions/activity': call({
      access: 'admin',
      async run(_input, admin): Promise<Answer<DefinitionActivity>> {
        const active = await definitions.list('active');
        const [counted, changedAt, warnings] = await Promise.all([
          countByDefinition(deps, { ...admin, product: 'jira' }, await readOpen()),
          loadChangeTimes(active),
          findDefinitionWarnings(deps, active),
        ]);
        return answered({ ...counted, ...warnings, changedAt });
      },
    }),
  };
}
