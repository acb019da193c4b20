import { createAudit } from '../../base/runtime/audit';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { FoundWorkItem } from '../../clients/atlassian/jira/routing';
import { assignmentId } from '../core/assignment';
import { approvalsTestedBy, compileTable } from '../core/choose/match';
import { POSITIONS, type SwitchPosition } from '../core/codes';
import { applySwitches, positionOf, type Switches } from '../core/switches';
import { toItemFacts } from '../events/item';
import { assignmentEvent } from '../schema/event-schema';
import type { RoutedSpace, RoutingRule } from '../schema/table-schema';
import { createAssignmentQueries } from '../store/store';
import { fetchLatestItems } from './back-test';
import type { SettingsDeps } from './deps';
import type { RuleDestination, ShadowChoice, SwitchPreview, SwitchTarget } from './switches-contract';

export type SwitchDeps = Pick<SettingsDeps, 'store' | 'jira' | 'pools' | 'tables' | 'assignments'>;

type Sample = {
  readonly space: RoutedSpace;
  readonly rules: readonly RoutingRule[];
  readonly items: readonly FoundWorkItem[];
};

const MAX_TESTED = 50;
const MAX_SPACES = 5;
const MAX_COUNTED = 500;

/**
 * Shows what the routing switch of a space or a pool would do in each position: on, off, or shadow mode, in which Baton
 * only records whom it would choose. It matches the latest work items against the rules as the router would.
 */
export async function previewSwitch(deps: SwitchDeps, target: SwitchTarget): Promise<SwitchPreview> {
  const [pools, all] = await Promise.all([deps.pools.list(), deps.tables.loadSpaces()]);
  const affectedSpaceIds = target.kind === 'space' ? [target.id] : pools.find(({ id }) => id === target.id)?.spaces;
  const spaces = all.filter(({ id }) => affectedSpaceIds?.includes(id)).slice(0, MAX_SPACES);
  const samples = await inParallelUpTo(MANY_AT_ONCE, spaces, async (space): Promise<Sample> => {
    const rules = await deps.tables.loadRules(space);
    return {
      space,
      rules,
      items: (await fetchLatestItems(deps, space, rules, Math.floor(MAX_TESTED / spaces.length))) ?? [],
    };
  });
  const items = samples.flatMap((sample) => sample.items);

  async function countIn(list: 'offered' | 'waiting'): Promise<SwitchPreview['open'][typeof list]> {
    const { length } = await createAssignmentQueries(deps.store).listIds(
      list,
      { [target.kind]: target.id },
      MAX_COUNTED + 1,
    );
    return { count: Math.min(length, MAX_COUNTED), isCut: length > MAX_COUNTED };
  }

  return {
    open: { offered: await countIn('offered'), waiting: await countIn('waiting') },
    tested: items.length,
    spaces: samples.flatMap((sample) => (sample.items.length > 0 ? [sample.space.key] : [])),
    destinations: destinationsOf(samples, pools, target),
    choices: await loadShadowChoices(deps, items, target),
  };
}

/** Counts how many of the sampled work items would go to each pool, for each position of the target's switch. */
function destinationsOf(
  samples: readonly Sample[],
  pools: Switches['pools'],
  { kind, id }: SwitchTarget,
): readonly RuleDestination[] {
  function switchesWith(position: SwitchPosition, space: RoutedSpace): Switches {
    if (kind === 'space') return { space: position, pools };
    return { space: positionOf(space), pools: pools.map((pool) => (pool.id === id ? { ...pool, position } : pool)) };
  }

  const rulesMatchedIn = (position: SwitchPosition): readonly (RoutingRule | undefined)[] =>
    samples.flatMap(({ space, rules, items }) => {
      const switches = switchesWith(position, space);
      const match = compileTable(applySwitches(rules, switches), space);
      // Work that is waiting for an approval is counted toward its destination after approval.
      const approvals = approvalsTestedBy(rules).map((definition) => ({ definition, state: 'approved' as const }));
      return items.map((item) => match(toItemFacts({ ...item, approvals }))?.rule);
    });

  const destinations = new Map<string, RuleDestination>();
  for (const position of POSITIONS.toReversed()) {
    for (const rule of rulesMatchedIn(position)) {
      const place = { pool: pools.find((pool) => pool.id === rule?.pool)?.name, isShadow: rule?.mode === 'shadow' };
      const destination = destinations.get(JSON.stringify(place)) ?? { ...place, counts: { off: 0, shadow: 0, on: 0 } };
      destination.counts[position] += 1;
      destinations.set(JSON.stringify(place), destination);
    }
  }
  return [...destinations.values()];
}

/**
 * Loads whom shadow mode chose for the work items. `explainedAt` is the sequence of the latest choice's audit entry.
 */
async function loadShadowChoices(
  { store }: SwitchDeps,
  items: readonly FoundWorkItem[],
  target: SwitchTarget,
): Promise<readonly ShadowChoice[]> {
  const audit = createAudit({ store });
  const stored = await createAssignmentQueries(store).loadMany(items.map(({ id }) => assignmentId(id)));
  const choices = await inParallelUpTo(MANY_AT_ONCE, stored, async ({ id, state: { explainedAt, item, matched } }) => {
    if (explainedAt === undefined) return [];
    const { data: event } = assignmentEvent.safeParse((await audit.read(id, [explainedAt])).get(explainedAt)?.event);
    if (event?.type !== 'assignment.resolved' || event.outcome !== 'shadow') return [];
    const choice = {
      key: item.key,
      title: item.title,
      rule: event.ruleName,
      chosen: event.to,
      assignee: item.assignee,
    };
    // If a fallback pool covered, the choice also belongs to the rule's own pool.
    const pools = [event.pool, event.occasions?.includes('cover') ? matched?.pool : undefined];
    return target.kind === 'space' || pools.includes(target.id) ? [choice] : [];
  });
  return choices.flat();
}
