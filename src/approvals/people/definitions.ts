import { retryOnConflict } from '../../base/runtime/document';
import { type AccountId, toDefinitionId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import { sourcesIn } from '../../base/shared/steps/approver-sources';
import type { PlaceName, ReplacementObstacle } from '../../features/replacement/contract';
import type { Handover, Replacement, Replacer } from '../../features/replacement/engine';
import type { PlaceResult } from '../../features/replacement/kinds';
import type { Definition } from '../core/definition';
import type { OwningSpace } from '../core/owning-space';
import { rolesInDefinition } from '../core/steps/person-references';
import { mayBeInTwoSteps, substituteInDefinition, wouldHoldTwoSeats, wouldMissQuorum } from '../core/steps/substitute';
import type { ApprovalServices } from '../services';

/** Two spaces can each have a definition with the same name. */
const nameOf = ({ name, space }: Definition): PlaceName => ({ name: space ? `${name} (${space.name})` : name });

/** Replaces a person in all active site and space definitions. Each changed definition gets a new version. */
export function createDefinitionReplacer({ definitions, personReferences, lists, jira }: ApprovalServices): Replacer {
  async function loadActive(id: string): Promise<Definition | undefined> {
    const found = await definitions.find(toDefinitionId(id));
    return found?.state === 'active' ? found.definition : undefined;
  }

  /**
   * Whether the person can't open the space. False if in doubt, because each start checks the owner's access anyway.
   */
  async function surelyLacksAccess({ product, id, key }: OwningSpace, person: AccountId): Promise<boolean> {
    // Jira's "no" is reliable only if Baton has the permission to browse users.
    if (product === 'jira') return (await jira.mayBrowse(key, person)) === false && jira.mayBrowseUsers();
    const { users, groups, others = [], isCut } = await lists.fetchSpaceHolders(id, 'read-space');
    const hasUnlistedReaders = isCut || others.length > 0;
    if (hasUnlistedReaders || users.includes(person)) return false;
    return !(await lists.fetchGroups(person, SKIP_CACHE)).some((group) => groups.includes(group));
  }

  /** Calls Jira once per invocation. */
  const fetchGroupsOnce = lazilyFor((person: AccountId) => unlessRefused(lists.fetchGroups(person, SKIP_CACHE)));
  const fetchGroupsIfNeeded = async ({ steps }: Definition, person: AccountId) =>
    steps.flatMap(sourcesIn).some(({ source }) => source.type === 'group') ? fetchGroupsOnce(person) : [];

  async function findObstacle(definition: Definition, handover: Handover): Promise<ReplacementObstacle | undefined> {
    // A space's definition acts with its owner's access, so a new owner must be able to open the space.
    const ownedSpace = definition.owner === handover.from ? definition.space : undefined;
    if (ownedSpace !== undefined && (await unlessRefused(surelyLacksAccess(ownedSpace, handover.to))))
      return 'no-access';
    const groups = (await fetchGroupsIfNeeded(definition, handover.to)) ?? [];
    if (wouldHoldTwoSeats(definition, handover, groups)) return 'has-place';
    return wouldMissQuorum(definition, handover, groups) ? 'not-asked' : undefined;
  }

  /** Returns undefined if someone else saved the definition first. */
  async function tryToReplace(id: string, replacement: Replacement): Promise<PlaceResult | undefined> {
    const { from, to } = replacement;
    const definition = await loadActive(id);
    if (definition === undefined) return 'gone';
    if (rolesInDefinition(definition, from).length === 0) {
      const isAlreadyReplaced = rolesInDefinition(definition, to).length > 0;
      return isAlreadyReplaced ? 'replaced' : 'gone';
    }
    return (await findObstacle(definition, replacement)) ?? saveReplacement(definition, replacement);
  }

  async function saveReplacement(definition: Definition, replacement: Replacement): Promise<PlaceResult | undefined> {
    const { from, by } = replacement;
    // Names in conditions are read in the owner's language, so their IDs are stored before the owner changes.
    const resolved = definition.owner === from ? await definitions.resolve(definition) : definition;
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
    const hasLostRace = saved.error.type === 'changed' || saved.error.type === 'gone';
    return hasLostRace ? undefined : 'invalid';
  }

  return {
    kind: 'definition',

    find: async (person) => ({
      places: (await personReferences.findDefinitions(person)).map((definition) => ({
        id: definition.id,
        ...nameOf(definition),
      })),
    }),

    async findNames(ids) {
      const found = await inParallel(ids, loadActive);
      return new Map(found.flatMap((definition) => (definition ? [[definition.id, nameOf(definition)] as const] : [])));
    },

    async check(id, handover) {
      const definition = await loadActive(id);
      if (definition === undefined || rolesInDefinition(definition, handover.from).length === 0)
        return { obstacle: 'gone' };
      return {
        obstacle: await findObstacle(definition, handover),
        mayBeAskedTwice: mayBeInTwoSteps(definition, handover, await fetchGroupsIfNeeded(definition, handover.to)),
      };
    },

    apply: (id, replacement) => retryOnConflict(`definition ${id}`, () => tryToReplace(id, replacement)),
  };
}
