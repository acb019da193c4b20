import { retryOnConflict } from '../../base/ledger/document';
import { type AccountId, toDefinitionId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { PlaceName, ReplacementObstacle } from '../../features/replacement/contract';
import type { Handover, Replacement, Replacer } from '../../features/replacement/engine';
import type { PlaceResult } from '../../features/replacement/kinds';
import type { Definition } from '../core/definition';
import type { OwningSpace } from '../core/owning-space';
import { rolesInDefinition } from '../core/steps/person-references';
import { mayBeInTwoSteps, substituteInDefinition, wouldHoldTwoSeats, wouldMissQuorum } from '../core/steps/substitute';
import { unlessRefused } from '../definition/space/spaces';
import type { ApprovalServices } from '../services';

const MAX_CONCURRENT = 4;

/** Two spaces can each have a definition with the same name. */
const nameOf = ({ name, space }: Definition): PlaceName => ({ name: space ? `${name} (${space.name})` : name });

/** Replaces a person in all active site and space definitions. Each changed definition gets a new version. */
export function createDefinitionReplacer({ definitions, personReferences, lists, jira }: ApprovalServices): Replacer {
  async function load(id: string): Promise<Definition | undefined> {
    const found = await definitions.find(toDefinitionId(id));
    return found?.state === 'active' ? found.definition : undefined;
  }

  /** False if the product gives no answer. Each start checks the owner's access to its subject anyway. */
  async function isShutOut({ product, id, key }: OwningSpace, person: AccountId): Promise<boolean> {
    if (product === 'jira') return (await jira.mayBrowse(key, person)) === false && jira.mayBrowseUsers();
    const { users, groups, others = [], isCut } = await lists.fetchSpaceHolders(id, 'read-space');
    if (isCut || others.length > 0 || users.includes(person)) return false;
    return !(await lists.fetchGroups(person, 0)).some((group) => groups.includes(group));
  }

  /** Calls Jira once per invocation. */
  const fetchGroupsOnce = lazilyFor((person: AccountId) => unlessRefused(lists.fetchGroups(person, 0)));
  const fetchGroupsIfNeeded = async ({ steps }: Definition, person: AccountId) =>
    steps.some(({ asks }) => asks.type === 'group') ? fetchGroupsOnce(person) : [];

  async function findObstacle(definition: Definition, handover: Handover): Promise<ReplacementObstacle | undefined> {
    // A space's definition acts with its owner's access.
    const owned = definition.owner === handover.from ? definition.space : undefined;
    if (owned !== undefined && (await unlessRefused(isShutOut(owned, handover.to)))) return 'no-access';
    const groups = (await fetchGroupsIfNeeded(definition, handover.to)) ?? [];
    if (wouldHoldTwoSeats(definition, handover, groups)) return 'has-place';
    return wouldMissQuorum(definition, handover, groups) ? 'not-asked' : undefined;
  }

  /** Returns undefined if someone else saved the definition first. */
  async function tryOnce(id: string, replacement: Replacement): Promise<PlaceResult | undefined> {
    const { from, to } = replacement;
    const present = await load(id);
    if (present === undefined) return 'gone';
    if (rolesInDefinition(present, from).length === 0)
      return rolesInDefinition(present, to).length > 0 ? 'replaced' : 'gone';
    return (await findObstacle(present, replacement)) ?? saveWith(present, replacement);
  }

  async function saveWith(present: Definition, replacement: Replacement): Promise<PlaceResult | undefined> {
    const { from, by } = replacement;
    // Names in conditions are read in the owner's language, so their IDs are stored before the owner changes.
    const resolved = present.owner === from ? await definitions.resolve(present) : present;
    const {
      version,
      owner,
      space,
      startsSince: _,
      formerStarts: _former,
      ...draft
    } = substituteInDefinition(resolved, replacement);
    const saved = await definitions.save(draft, by, version, { space, owner });
    if (saved.ok) return 'replaced';
    return saved.error.type === 'changed' || saved.error.type === 'gone' ? undefined : 'invalid';
  }

  return {
    kind: 'definition',

    find: async (person) => ({
      places: (await personReferences.findDefinitions(person)).map((each) => ({ id: each.id, ...nameOf(each) })),
    }),

    async findNames(ids) {
      const found = await inParallel(MAX_CONCURRENT, ids, load);
      return new Map(found.flatMap((each) => (each ? [[each.id, nameOf(each)] as const] : [])));
    },

    async check(id, handover) {
      const definition = await load(id);
      if (definition === undefined || rolesInDefinition(definition, handover.from).length === 0)
        return { obstacle: 'gone' };
      return {
        obstacle: await findObstacle(definition, handover),
        mayBeAskedTwice: mayBeInTwoSteps(definition, handover, await fetchGroupsIfNeeded(definition, handover.to)),
      };
    },

    apply: (id, replacement) => retryOnConflict(`definition ${id}`, () => tryOnce(id, replacement)),
  };
}
