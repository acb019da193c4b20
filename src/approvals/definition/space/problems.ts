import type { Ports } from '../../../base/ports';
import { unlessRefused } from '../../../base/shared/errors';
import type { Profiles } from '../../../site/people/profiles';
import type { Definition } from '../../core/definition';
import { hasExternalApprovers } from '../../core/owning-space';
import { loadRecentMissedStarts, missedStartText } from './missed-starts';
import { allowsExternal } from './policy';

type Deps = Pick<Ports, 'store' | 'clock'> & { profiles: Pick<Profiles, 'fetchActiveStatus'> };

const OWNER_GONE = 'Can’t start, because its owner is deactivated. Open it and select Save to become its owner.';
const EXTERNAL = 'Can’t start, because it names external approvers. Remove them, or ask a Jira admin to allow them.';

/** Returns why space definitions can't start, by definition ID. Ignores site definitions. */
export async function findStartProblems(
  { store, clock, profiles }: Deps,
  definitions: readonly Definition[],
): Promise<Readonly<Record<string, string>>> {
  const spaceDefinitions = definitions.filter(({ space }) => space !== undefined);
  if (spaceDefinitions.length === 0) return {};
  const [activeByAccount, isExternalAllowed, missed] = await Promise.all([
    unlessRefused(profiles.fetchActiveStatus(spaceDefinitions.map(({ owner }) => owner))),
    allowsExternal(store),
    loadRecentMissedStarts(store, spaceDefinitions, clock.now()),
  ]);

  function problemOf(definition: Definition): string | undefined {
    const { id, owner, space } = definition;
    if (activeByAccount !== undefined && !activeByAccount.get(owner)) return OWNER_GONE;
    if (hasExternalApprovers(definition) && !isExternalAllowed) return EXTERNAL;
    return space && missed.get(id) === 'owner-without-access'
      ? missedStartText(space, 'owner-without-access')
      : undefined;
  }

  return Object.fromEntries(
    spaceDefinitions.flatMap((definition) => {
      const problem = problemOf(definition);
      return problem === undefined ? [] : [[definition.id, problem]];
    }),
  );
}
