import { checkNamesInTime } from '../../features/health/check-names';
import type { UnmatchedNamesView } from '../../features/health/contract';
import type { NameRefresh, SettingWithNames } from '../../features/health/engine';
import type { ChannelUse } from '../../messaging/workspaces/channels-in-use';
import type { Connection } from '../../messaging/workspaces/connections';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import { namedListValuesIn } from '../../site/subjects/core/naming';
import type { FieldList } from '../../site/subjects/fields/field-list';
import { listFieldWarnings } from '../../site/subjects/fields/field-problems';
import type { Definition } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';
import { hasExternalApprovers } from '../core/owning-space';
import type { Definitions } from './definitions';
import { deliveriesOf } from './deliveries';
import { findStartProblems } from './space/problems';
import { fieldUsageOf } from './used-fields';

/** Finds the channels, mail service and names that active definitions depend on, for Health and the settings. */

type Deps = { definitions: Pick<Definitions, 'list'> };

export async function listUsedChannels(
  { definitions }: Deps,
  { team, isDefault }: Connection,
): Promise<readonly ChannelUse[]> {
  const isInWorkspace = (workspace: string | undefined): boolean =>
    workspace === undefined ? isDefault : workspace === team;

  return (await definitions.list()).flatMap(({ name, terms, steps, space }) =>
    deliveriesOf({ steps, terms }).flatMap((delivery) => {
      if (delivery.channel === undefined || delivery.mode === 'direct') return [];
      if (!isInWorkspace(delivery.workspace)) return [];
      // Only a Jira admin's choice confirms a channel, so a space's definition counts like a pool lead's choice.
      const isByLead = space === undefined ? undefined : true;
      return [{ ...delivery.channel, usedBy: name, isByLead }];
    }),
  );
}

export async function listDefinitionsNeedingMail({ definitions }: Deps): Promise<readonly string[]> {
  const active = await definitions.list('active');
  return active.filter(hasExternalApprovers).map(({ name }) => name);
}

/** For each definition: brings its list values up to date, and returns the names in it that match nothing. */
export async function listNameRefreshes({
  definitions,
  vocabulary,
}: {
  definitions: Pick<Definitions, 'list' | 'refreshValues'>;
  vocabulary: Pick<Vocabulary, 'findUnmatched' | 'findDeletedFields'>;
}): Promise<readonly NameRefresh[]> {
  async function refresh(listed: Definition): Promise<SettingWithNames> {
    const { id, name, owner } = listed;
    const namesValues = namedListValuesIn(listed, mapDefinitionIds).length > 0;
    const refreshed = namesValues ? await definitions.refreshValues(id) : undefined;
    const definition = refreshed?.ok ? refreshed.value : listed;
    const unmatched = await vocabulary.findUnmatched(definition, mapDefinitionIds, owner, { isDailyCheck: true });
    const deletedFields = await vocabulary.findDeletedFields(definition.startWhen);
    return { id, label: `The definition “${name}”`, responsible: owner, unmatched, deletedFields };
  }

  return (await definitions.list()).map((listed) => ({ id: listed.id, run: async () => [await refresh(listed)] }));
}

type HealthDeps = Deps &
  Parameters<typeof findStartProblems>[0] & {
    vocabulary: Pick<Vocabulary, 'findUnmatched' | 'prefetchNames'>;
    fieldList: FieldList;
  };

/**
 * What Health reports for each definition: names that match nothing on the site, field warnings, and why it can't
 * start.
 */
export async function findUnmatchedNames(deps: HealthDeps): Promise<readonly UnmatchedNamesView[]> {
  const { clock, definitions, vocabulary, fieldList } = deps;
  const active = await definitions.list();
  const problems = await findStartProblems(deps, active);
  const views = await checkNamesInTime(clock, active, {
    headingOf: ({ id, name }) => ({ kind: 'definition', id, name }),
    prefetch: (some) => vocabulary.prefetchNames(some, mapDefinitionIds),
    check: async (definition) => ({
      unmatched: await vocabulary.findUnmatched(definition, mapDefinitionIds, definition.owner),
      fields: await listFieldWarnings(fieldList, fieldUsageOf(definition)),
    }),
  });
  return views.map((view) => ({ ...view, problem: problems[view.id] }));
}
