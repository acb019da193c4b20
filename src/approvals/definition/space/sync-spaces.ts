import type { Vocabulary } from '../../../site/subjects/conditions/vocabulary';
import { namedSpacesIn } from '../../../site/subjects/core/naming';
import type { Definition } from '../../core/definition';
import { mapDefinitionIds } from '../../core/definition-ids';
import { isSameSpace, type OwningSpace } from '../../core/owning-space';
import type { Definitions } from '../definitions';
import type { Spaces } from './spaces';

type Deps = {
  definitions: Pick<Definitions, 'list' | 'updateSpace' | 'refreshSpaces' | 'archive'>;
  spaces: Pick<Spaces, 'fetchAll'>;
  vocabulary: Pick<Vocabulary, 'prefetchSpaces'>;
};

export const hasOldName = ({ space }: Definition, present: OwningSpace): boolean =>
  isSameSpace(space, present) && (space?.key !== present.key || space.name !== present.name);

/**
 * Keeps the keys in definitions current, and adds the IDs that are missing. If a definition's own space is gone and another
 * one has taken its key, the definition is archived.
 */
export async function syncSpaces({ definitions, spaces, vocabulary }: Deps): Promise<void> {
  const all = await definitions.list();
  const ownSpaces = all.flatMap(({ space }) => space ?? []);
  const found = await spaces.fetchAll('id', ownSpaces);
  const gone = ownSpaces.filter((_, index) => found[index] === undefined);
  const successors = await spaces.fetchAll('key', gone);
  await vocabulary.prefetchSpaces(all, mapDefinitionIds);

  async function syncOwnSpace(definition: Definition, space: OwningSpace): Promise<void> {
    const present = found[ownSpaces.indexOf(space)];
    if (present !== undefined) {
      if (hasOldName(definition, present)) await definitions.updateSpace(definition.id, present);
      return;
    }
    const successor = successors[gone.indexOf(space)];
    if (successor !== undefined && !isSameSpace(successor, space)) await definitions.archive(definition.id, 'system');
  }

  for (const definition of all) {
    if (definition.space !== undefined) await syncOwnSpace(definition, definition.space);
    if (namedSpacesIn(definition, mapDefinitionIds).length > 0) await definitions.refreshSpaces(definition.id);
  }
}
