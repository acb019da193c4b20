import type { Ports } from '../../../base/ports';
import { throwIfTimeUp } from '../../../base/runtime/time-left';
import type { AccountId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import {
  describeError,
  OutOfTimeError,
  PermanentError,
  TransientError,
  UnknownOutcomeError,
} from '../../../base/shared/errors';
import { list, plural } from '../../../base/shared/format';
import { lazilyFor } from '../../../base/shared/lazily';
import { textKey } from '../../../base/shared/names';
import { dayAndTime } from '../../../base/time/instant';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Project, RoutingPermission } from '../../../clients/atlassian/jira/routing';
import { type ReaderZoneDeps, resolveReaderZone } from '../../../messaging/delivery/reader-zone';
import type { Directory } from '../../../site/people/directory';
import type { Profile, Profiles } from '../../../site/people/profiles';
import { confirmDeletedFields } from '../../../site/subjects/conditions/deleted-fields';
import type { Vocabulary } from '../../../site/subjects/conditions/vocabulary';
import { isCustomField } from '../../../site/subjects/core/changelog';
import { comparisonsIn } from '../../../site/subjects/core/condition';
import { fieldsIn } from '../../../site/subjects/core/naming';
import { mapRuleIds } from '../../core/choose/match';
import { poolPosition } from '../../core/switches';
import type { Pool, PoolDraft } from '../../schema/pool-schema';
import type { RoutingRule, RoutingWarning, TableDraft } from '../../schema/table-schema';
import type { Schedules } from '../../store/schedules';
import type { AssignabilityCheck } from '../assignable';
import type { Pools } from '../pools';
import type { Tables } from '../tables';
import { endlessWaits, unknownNames, unreachableRules } from './conditions';
import { fieldUsageOf } from './references';

type Deps = ReaderZoneDeps &
  Pick<Ports, 'clock' | 'log' | 'store'> & {
    jira: Pick<Jira, 'fetchMissingPermissions' | 'fetchStatuses' | 'fetchFields' | 'fetchQueryErrors'>;
    vocabulary: Pick<Vocabulary, 'fetchDraftDictionary' | 'checkValues'>;
    profiles: Pick<Profiles, 'fetchByIds'>;
    directory: Pick<Directory, 'find'>;
    schedules: Pick<Schedules, 'loadRota'>;
    assignable: AssignabilityCheck;
    pools: Pools;
    tables: Tables;
  };

type Space = Omit<Project, 'name'>;
type WarningList = readonly RoutingWarning[];
type Texts = readonly string[];
/** A pool with its active members. */
type PoolWithMembers = PoolDraft & { readonly active: readonly Profile[] };

/** A draft is checked often, so it uses cached permissions. A save looks them up again. */
export type WarningOccasion = 'draft' | 'save';

/** Finds problems that would keep work from reaching people, but that don't block a save. */
export type RoutingWarnings = {
  findForPool(
    pool: PoolDraft & { readonly id?: string },
    members: readonly AccountId[],
    occasion: WarningOccasion,
  ): Promise<WarningList>;
  findForTable(space: Space, table: TableDraft, occasion: WarningOccasion, reader: AccountId): Promise<WarningList>;
};

const PERMISSIONS: Record<RoutingPermission, string> = {
  BROWSE_PROJECTS: '“Browse projects”',
  ASSIGN_ISSUES: '“Assign issues”',
  EDIT_ISSUES: '“Edit issues”',
};
const GAPS_WITHIN_MS = 28 * 86_400_000;
/** If Baton can reach one of a pool's first members in Slack, it needn't look up the others. */
const FIRST_MEMBERS = 5;
const MAX_NAMED = 3;
const INCOMPLETE = 'Baton couldn’t finish its checks in Jira and Slack. Check again in a few minutes.';

export function createWarnings(deps: Deps): RoutingWarnings {
  const { clock, log, jira, profiles, directory, schedules, assignable, pools, tables } = deps;

  async function fetchActiveProfiles(ids: readonly AccountId[]): Promise<readonly Profile[]> {
    const found = await profiles.fetchByIds(ids);
    return ids.flatMap((id) => found.get(id) ?? []).filter(({ active }) => active);
  }

  async function findUnlinked({ active, channel }: PoolWithMembers): Promise<readonly Profile[]> {
    const people = await directory.find(
      active.map(({ accountId }) => accountId),
      channel?.workspace,
    );
    return active.filter(({ accountId }) => {
      const slack = people.get(accountId)?.slack;
      // Without a working workspace, no link would help.
      return slack?.type === 'none' && slack.reason !== 'not-connected';
    });
  }

  async function isUnreachable(pool: PoolWithMembers): Promise<boolean> {
    for (const active of [pool.active.slice(0, FIRST_MEMBERS), pool.active.slice(FIRST_MEMBERS)]) {
      if (active.length === 0) continue;
      throwIfTimeUp(clock);
      if ((await findUnlinked({ ...pool, active })).length < active.length) return false;
    }
    return true;
  }

  /** If the time runs out, this still warns of the people whom it has found. */
  async function* assignableWarnings(
    field: string,
    { key }: Space,
    { active }: PoolWithMembers,
    occasion: WarningOccasion,
  ): AsyncGenerator<WarningList> {
    throwIfTimeUp(clock);
    const { people, isIncomplete } = await assignable.findUnassignable(
      key,
      active.map(({ accountId }) => accountId),
      occasion === 'save' ? SKIP_CACHE : undefined,
    );
    const others = active.filter(({ accountId }) => people.has(accountId));
    const text = `${namesOf(others)} can’t be assigned in ${key}. Give them the “Assignable user” permission there, then save again.`;
    yield warningsOn(field, textIf(others.length > 0, text));
    if (isIncomplete) throw new OutOfTimeError();
  }

  async function checkDeactivated({ people, active }: PoolWithMembers): Promise<WarningList> {
    const gone = people.filter(({ id, viaGroup }) => !viaGroup && !active.some(({ accountId }) => accountId === id));
    const found = await profiles.fetchByIds(gone.map(({ id }) => id));
    return gone.map((entry) => ({
      field: `people[${people.indexOf(entry)}]`,
      text: `${found.get(entry.id)?.name ?? 'A member'} is deactivated and gets no work. Select “Remove from pool” in their ⋯ menu.`,
    }));
  }

  async function* poolWarnings(
    draft: PoolDraft & { readonly id?: string },
    members: readonly AccountId[],
    occasion: WarningOccasion,
  ): AsyncGenerator<WarningList> {
    const pool = { ...draft, active: await fetchActiveProfiles(members) };
    yield await checkDeactivated(pool);
    throwIfTimeUp(clock);
    const unlinked = await findUnlinked(pool);
    yield warningsOn('people', textIf(unlinked.length > 0, slackText(namesOf(unlinked))));
    const spacesUsingPool = (await pools.list()).find(({ id }) => id === draft.id)?.spaces ?? [];
    for (const id of spacesUsingPool) {
      const space = await tables.loadSpace(id);
      if (space === undefined) continue;
      const rules = (await tables.loadRules(space)).filter((rule) =>
        usesOf(rule).some(({ poolId }) => poolId === draft.id),
      );
      const skills = new Set(rules.flatMap((rule) => missingSkills(rule, pool, `the rule in ${space.key}`)));
      yield warningsOn('people', [...skills]);
      yield* assignableWarnings('people', space, pool, occasion);
    }
  }

  async function checkSpace(space: Space, { rules, statusMap }: TableDraft): Promise<WarningList> {
    const [missing, statuses, dictionary, fields] = await Promise.all([
      jira.fetchMissingPermissions(space.id),
      jira.fetchStatuses(space.id),
      deps.vocabulary.fetchDraftDictionary(fieldsIn(rules, mapRuleIds)),
      jira.fetchFields(),
    ]);
    const usedIds = fieldUsageOf(space, rules).used.map(({ id }) => id);
    const unlisted = usedIds.filter((id) => isCustomField(id) && !fields.some((field) => field.id === id));
    const permissions = `${plural(missing.length, 'permission', 'permissions')} ${list(missing.map((each) => PERMISSIONS[each]))}`;
    const hasLostStatus = Object.keys(statusMap).some((id) => !statuses.some((each) => each.id === id));
    // Only a rule with `takesBack` replaces an assignee that Jira has set.
    const isPreemptedByJira =
      space.assigneeType === 'PROJECT_LEAD' && rules.some(({ mode, takesBack }) => mode !== 'off' && !takesBack);
    const permissionsText = `Baton needs the ${permissions} in ${space.key}. In the permission scheme, add the role “atlassian-addons-project-access”.`;
    const defaultAssigneeText = `Jira assigns new work items in ${space.key} to the space’s lead, so Baton doesn’t route them. In the space’s settings, under Details, set the default assignee to Unassigned.`;
    const lostStatusText = `A mapped status no longer exists in ${space.key}. Map the status that replaced it.`;
    return [
      ...warningsOn('space', textIf(missing.length > 0, permissionsText)),
      ...warningsOn('space', textIf(isPreemptedByJira, defaultAssigneeText)),
      ...warningsOn('statusMap', textIf(hasLostStatus, lostStatusText)),
      ...unknownNames(rules, {
        dictionary: dictionary.filter(({ field, id }) => field !== 'status' || statuses.some((each) => each.id === id)),
        deletedFields: await confirmDeletedFields(jira, unlisted, 'asUser'),
      }),
    ];
  }

  /** Warns of the options and other list values that Jira doesn't have, or that Baton can't check. */
  async function checkValues({ id }: Space, rules: readonly RoutingRule[]): Promise<WarningList> {
    const tested = rules.flatMap(({ mode, when }, index) =>
      mode === 'off' || when === undefined ? [] : comparisonsIn(when).map((comparison) => ({ comparison, index })),
    );
    const found = await deps.vocabulary.checkValues(
      tested.map(({ comparison }) => comparison),
      [id],
    );
    return tested.flatMap(({ index }, position) =>
      warningsOn(`rules[${index}].when`, [found[position]?.text ?? []].flat()),
    );
  }

  const listedPools = lazilyFor(pools.list);

  async function checkMembers(pool: PoolWithMembers & Pool): Promise<Texts> {
    if (pool.active.length === 0)
      return [`${pool.name} has no active members. Add people to it, or choose another pool.`];
    const position = poolPosition(await listedPools(), pool.id);
    return [
      ...textIf(
        position !== 'on',
        `${pool.name} is ${position === 'off' ? 'turned off' : 'in shadow mode'} and gets no new work. A Jira admin can turn it on under Site settings, in Switches.`,
      ),
      ...textIf(await isUnreachable(pool), slackText(`any member of ${pool.name}`)),
    ];
  }

  async function checkGaps({ id, name }: Pool, reader: AccountId): Promise<Texts> {
    throwIfTimeUp(clock);
    const rota = await schedules.loadRota(id);
    if (rota === undefined) return [`${name} has no on-call schedule. Add a rotation, or choose people another way.`];
    const [gap] = rota.gaps(clock.now(), clock.now() + GAPS_WITHIN_MS);
    if (gap === undefined) return [];
    const zone = (await resolveReaderZone(deps, reader, 'find')) ?? 'UTC';
    return [
      `Nobody in ${name} is on call from ${dayAndTime(gap.from, zone)} to ${dayAndTime(gap.until, zone)}, so work would wait. Add someone to the schedule.`,
    ];
  }

  const loadPoolWithMembers = lazilyFor(async (id: string) => {
    throwIfTimeUp(clock);
    const pool = await pools.load(id);
    return pool && { ...pool, active: await fetchActiveProfiles(pool.members.map((each) => each.id)) };
  });

  /** A warning about a whole pool is shown only at the first rule that uses the pool. */
  async function* tableWarnings(
    space: Space,
    table: TableDraft,
    occasion: WarningOccasion,
    reader: AccountId,
  ): AsyncGenerator<WarningList> {
    const { rules } = table;
    yield [...unreachableRules(rules, space.key), ...endlessWaits(rules)];
    yield warningsOn(
      `rules[${rules.length - 1}].mode`,
      textIf(
        rules.at(-1)?.mode === 'off',
        'Work items that match no other rule aren’t routed. Turn this rule on to route them.',
      ),
    );
    throwIfTimeUp(clock);
    yield await checkSpace(space, table);
    throwIfTimeUp(clock);
    yield await checkValues(space, rules);
    const uses = rules.flatMap((rule, index) =>
      usesOf(rule).map((use) => ({ ...use, rule, field: `rules[${index}]` })),
    );
    for (const use of uses) {
      const pool = await loadPoolWithMembers(use.poolId);
      if (pool === undefined) continue;
      const usesOfPool = uses.filter(({ poolId }) => poolId === use.poolId);
      const [firstUse] = usesOfPool;
      const firstOnCallUse = usesOfPool.find(
        ({ rule, property }) => rule.strategy === 'on-call' && property === 'pool',
      );
      yield warningsOn(`${use.field}.skills`, missingSkills(use.rule, pool, 'the rule'));
      if (use === firstUse) {
        yield warningsOn(`${use.field}.${use.property}`, await checkMembers(pool));
        yield* assignableWarnings(`${use.field}.${use.property}`, space, pool, occasion);
      }
      if (use === firstOnCallUse) {
        yield warningsOn(`${use.field}.strategy`, await checkGaps(pool, reader));
      }
    }
  }

  /**
   * The checks yield their warnings in portions. If the time is up, or Jira or Slack fails, this keeps the warnings
   * found so far, and adds one on `field` that says the checks are incomplete.
   */
  async function collect(field: string, checks: AsyncGenerator<WarningList>): Promise<WarningList> {
    const found: RoutingWarning[] = [];
    try {
      for await (const warnings of checks) found.push(...warnings);
      return found;
    } catch (error) {
      if (![TransientError, PermanentError, UnknownOutcomeError].some((kind) => error instanceof kind)) throw error;
      if (!(error instanceof OutOfTimeError)) log.warn('routing-checks-incomplete', describeError(error));
      return [...found, { field, text: INCOMPLETE }];
    }
  }

  return {
    findForPool: (...args) => collect('people', poolWarnings(...args)),
    findForTable: (...args) => collect('space', tableWarnings(...args)),
  };
}

/** The pools that a rule gives work to. `property` is `pool` or `fallbackPool`. */
function usesOf({ mode, pool, fallbackPool }: RoutingRule): readonly { property: string; poolId: string }[] {
  if (mode === 'off') return [];
  return Object.entries({ pool, fallbackPool }).flatMap(([property, poolId]) =>
    poolId === undefined ? [] : [{ property, poolId }],
  );
}

function missingSkills({ skills }: RoutingRule, { name, people, active }: PoolWithMembers, rule: string): Texts {
  if (skills.length === 0) return [];
  const skillSets = people
    .filter(({ id }) => active.some(({ accountId }) => accountId === id))
    .map((person) => new Set(person.skills.map(textKey)));
  const someoneHasAll = (wanted: Texts): boolean => {
    const keys = wanted.map(textKey);
    return skillSets.some((skillSet) => keys.every((key) => skillSet.has(key)));
  };
  const unknown = skills.find((skill) => !someoneHasAll([skill]));
  const lack = unknown === undefined ? `all of ${list(skills.map((skill) => `“${skill}”`))}` : `the skill “${unknown}”`;
  return textIf(!someoneHasAll(skills), `Nobody in ${name} has ${lack}. Update a member’s skills, or change ${rule}.`);
}

const slackText = (whom: string): string =>
  `Baton can’t reach ${whom} in Slack, so they get offers by email. An admin can link them under People.`;

function namesOf(people: readonly Profile[]): string {
  const names = people.map(({ name }) => name);
  const more = names.length - MAX_NAMED;
  return list(more > 1 ? [...names.slice(0, MAX_NAMED), `${more} others`] : names);
}

const textIf = (condition: boolean, text: string): Texts => (condition ? [text] : []);
const warningsOn = (field: string, texts: Texts): WarningList => texts.map((text) => ({ field, text }));
