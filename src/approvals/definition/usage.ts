import { inParallel } from '../../base/shared/parallel';
import type { UnmatchedNamesView } from '../../features/health/contract';
import type { SettingWithNames } from '../../features/health/engine';
import type { ChannelUse } from '../../messaging/workspaces/channels-in-use';
import type { Connection } from '../../messaging/workspaces/connections';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import { namedListValuesIn } from '../../site/subjects/core/naming';
import type { FieldList } from '../../site/subjects/fields/field-list';
import { listFieldWarnings } from '../../site/subjects/fields/field-problems';
import { mapDefinitionIds } from '../core/definition-ids';
import { hasExternalApprovers } from '../core/owning-space';
import type { Definitions } from './definitions';
import { deliveriesOf } from './deliveries';
import { findStartProblems } from './space/problems';
import { fieldUsageOf } from './used-fields';

/** Finds the channels, mail service and names that active definitions depend on, for Health and the settings. */

type Deps = { definitions: Pick<Definitions, 'list'> };

const MAX_CONCURRENT = 4;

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

/** Brings the list values of all definitions up to date, and returns the names in each that match nothing. */
export async function refreshNames({
  definitions,
  vocabulary,
}: {
  definitions: Pick<Definitions, 'list' | 'refreshValues'>;
  vocabulary: Pick<Vocabulary, 'findUnmatched' | 'findDeletedFields'>;
}): Promise<readonly SettingWithNames[]> {
  return inParallel(1, await definitions.list(), async (listed) => {
    const { id, name, owner } = listed;
    const namesValues = namedListValuesIn(listed, mapDefinitionIds).length > 0;
    const refreshed = namesValues ? await definitions.refreshValues(id) : undefined;
    const definition = refreshed?.ok ? refreshed.value : listed;
    const unmatched = await vocabulary.findUnmatched(definition, mapDefinitionIds, owner, { skipsSpaces: true });
    const deletedFields = await vocabulary.findDeletedFields(definition.startWhen);
    return { id, label: `The definition “${name}”`, responsible: owner, unmatched, deletedFields };
  });
}

type HealthDeps = Deps &
  Parameters<typeof findStartProblems>[0] & { vocabulary: Pick<Vocabulary, 'findUnmatched'>; fieldList: FieldList };

/**
 * What Health reports for each definition: names that match nothing on the site, field warnings, and why it can't
 * start.
 */
export async function findUnmatchedNames(deps: HealthDeps): Promise<readonly UnmatchedNamesView[]> {
  const active = await deps.definitions.list();
  const problems = await findStartProblems(deps, active);
  return inParallel(MAX_CONCURRENT, active, async (definition) => {
    const { id, name, owner } = definition;
    const unmatched = await deps.vocabulary.findUnmatched(definition, mapDefinitionIds, owner);
    const fields = await listFieldWarnings(deps.fieldList, fieldUsageOf(definition));
    return { kind: 'definition', id, name, unmatched, fields, problem: problems[id] };
  });
}
