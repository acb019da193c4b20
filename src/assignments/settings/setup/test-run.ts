import { isAboutToEnd } from '../../../base/runtime/time-left';
import { type Answer, answered, refused } from '../../../base/shared/answer';
import type { Instant } from '../../../base/shared/brand';
import { loadZones } from '../../../base/time/zone';
import type { FoundWorkItem, Project } from '../../../clients/atlassian/jira/routing';
import { workItemHistory } from '../../../site/subjects/reading/work-item-history';
import { replay } from '../../core/back-test';
import { compileTable } from '../../core/choose/match';
import { emptySchedule } from '../../core/on-call/decide';
import { type Rota, SHOWN_DAYS, toRota } from '../../core/on-call/rotation';
import { daysFrom, joinBy } from '../../core/on-call/spans';
import { buildPreviewTeams } from '../../definition/teams';
import { fieldsFor, toItemFacts, toReportedItem } from '../../events/item';
import type { RoutingRule } from '../../schema/table-schema';
import { fetchLatestItems, inWeekBefore, toTestFacts } from '../back-test';
import type { SettingsDeps } from '../deps';
import type { CheckedSetup } from './check';
import { MAX_SAMPLED, type SetupTestView, type WorkSample } from './contract';

const SHOWN_SHIFTS = 4;

/**
 * Simulates a setup on the latest work items, as if they had arrived unassigned. The page sends back the sample of its
 * previous test, so Jira is read again only if the rules test a field that the sample lacks.
 */
export async function testSetup(
  deps: SettingsDeps,
  space: Project,
  { pool, draft, rotation, table: { rules } }: CheckedSetup,
  earlierSample: WorkSample | undefined,
): Promise<Answer<SetupTestView>> {
  const now = deps.clock.now();
  const hasTestedFields =
    earlierSample && fieldsFor(undefined, rules).every((field) => earlierSample.fields.includes(field));
  const sample = hasTestedFields ? earlierSample : await fetchSample(deps, space, rules);
  const newRota =
    rotation && toRota({ ...emptySchedule(pool.id), ...rotation }, (await loadZones())(rotation.timeZone));
  const stored = toTestFacts(pool, newRota ?? (await deps.schedules.loadRota(pool.id)));
  const { teams, isIncomplete } = await buildPreviewTeams(deps, [stored], space.key);
  const teamAt = teams.get(pool.id);
  const matchOf = compileTable(rules, sample);
  const items = sample.items.map(({ key, createdAt, closedAt = Number.POSITIVE_INFINITY, facts }) => ({
    id: key,
    createdAt,
    openMs: closedAt - createdAt,
    match: matchOf({ facts }),
  }));
  // A new rotation has no past, so the replay starts in the coming week.
  const outcomes = replay(inWeekBefore(items, daysFrom(now, 7).until), (_pool, at) =>
    isAboutToEnd(deps.clock) ? undefined : teamAt?.(at),
  );
  if (isAboutToEnd(deps.clock)) return refused('The test took too long. You can publish without it.');
  return answered({
    sample,
    newPool: draft?.name,
    isIncomplete,
    people: (teamAt?.(now).members ?? [])
      .filter(({ isAssignable }) => isAssignable)
      .map(({ id }) => ({ id, count: [...outcomes.values()].filter(({ to }) => to === id).length })),
    waiting: sample.items.flatMap(({ key, title }) => (outcomes.get(key)?.to === undefined ? [{ key, title }] : [])),
    shifts: newRota === undefined ? [] : firstShifts(newRota, now),
  });
}

const firstShifts = (rota: Rota, now: Instant): SetupTestView['shifts'] =>
  joinBy(rota.duties(daysFrom(now, SHOWN_SHIFTS * SHOWN_DAYS)), ({ people }) => people[0])
    .slice(0, SHOWN_SHIFTS)
    .flatMap(({ people, from }) => people.map((person) => ({ person, from })));

async function fetchSample(deps: SettingsDeps, space: Project, rules: readonly RoutingRule[]): Promise<WorkSample> {
  const [found = [], priorities] = await Promise.all([
    fetchLatestItems(deps, space, rules, MAX_SAMPLED),
    deps.jira.fetchPriorities(),
  ]);
  return {
    fields: fieldsFor(undefined, rules),
    priorities: priorities.map(({ name }) => name),
    items: found.map((item) => asCreated(item, space)),
  };
}

function asCreated(item: FoundWorkItem, space: Project): WorkSample['items'][number] {
  const { fields, history = { isComplete: true, changes: [] } } = item;
  const { key, title, progress, createdAt, updatedAt } = toReportedItem(item, undefined);
  const today = toItemFacts(item).facts;
  const factsAtCreation = workItemHistory({ fields, history }, today).findLast(({ facts }) => facts)?.facts ?? today;
  // The history also has fields that no rule tests, such as long descriptions.
  const requestedFacts = Object.entries(factsAtCreation).filter(
    ([fact]) => !fact.startsWith('field:') || fact.replace('field:', '') in fields,
  );
  return {
    key,
    title,
    createdAt,
    closedAt: progress === 'closed' ? Date.parse(String(fields.resolutiondate)) || updatedAt : undefined,
    facts: { ...Object.fromEntries(requestedFacts), project: [space.key], 'id:project': [space.id] },
  };
}
