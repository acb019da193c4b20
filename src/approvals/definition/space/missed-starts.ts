import * as z from 'zod/mini';
import type { Store } from '../../../base/ports';
import type { ChangeLogPorts } from '../../../base/runtime/change-log';
import { defineDocument } from '../../../base/runtime/define-document';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { err, ok } from '../../../base/shared/result';
import { MAX_SINGLE_MESSAGES } from '../../../messaging/core/model';
import type { SubjectKey } from '../../../site/subjects/core/model';
import type { Definition } from '../../core/definition';
import { type OwningSpace, SPACE_REFUSALS, type SpaceRefusal } from '../../core/owning-space';

/**
 * No one is watching when Baton refuses an automatic start. So a row per definition holds the day's pages that were too
 * large and, for a space's definition, the last start that its limits refused. The settings and Health report that
 * refusal if the owner lacked access.
 */

const SHOWN_MS = 7 * DAY_MS;

/** Omits the subject, because readers may not be able to open it. */
const missed = z.object({ at: z.number(), definitionVersion: z.number(), because: z.enum(SPACE_REFUSALS) });

const largePages = z.object({ day: z.number(), ids: z.array(z.string()) });

const missedStartsOf = ({ id }: Pick<Definition, 'id'>) =>
  defineDocument({
    entity: 'subject',
    key: `definitions:missed:${id}`,
    schema: z.object({ v: z.literal(1), last: z.optional(missed), large: z.optional(largePages) }),
    initial: { v: 1 },
  });

export function missedStartText({ product }: OwningSpace, because: SpaceRefusal): string {
  const subject = product === 'jira' ? 'work item' : 'page';
  return because === 'external-not-allowed'
    ? 'Didn’t start automatically, because it names external approvers. Remove them, or ask a Jira admin to allow them.'
    : `Didn’t start automatically on a ${subject}, because Baton couldn’t confirm that the definition’s owner can open it. An admin of the space who can open every ${subject} there can save the definition to become its owner.`;
}

/** Records a refused automatic start for the lists and Health. A repeat is written only once a day. */
export async function noteMissedStart(
  deps: ChangeLogPorts,
  definition: Definition,
  because: SpaceRefusal,
): Promise<void> {
  const last = { at: deps.clock.now(), definitionVersion: definition.version, because };
  await missedStartsOf(definition).updateOrRefuse(deps, 'system', (stored) => {
    const isSame = stored.last?.definitionVersion === definition.version && stored.last.because === because;
    const isWithinDay = last.at - (stored.last?.at ?? 0) < DAY_MS;
    return isSame && isWithinDay ? err('noted') : ok({ ...stored, last });
  });
}

/**
 * Returns whether a page that is too large gets a notice of its own, as only the day's first few do. Safe to repeat.
 */
export async function claimLargePageNotice(
  deps: ChangeLogPorts,
  definition: Definition,
  { id }: SubjectKey,
  day: number,
): Promise<boolean> {
  const added = await missedStartsOf(definition).updateOrRefuse<'listed' | 'full'>(deps, 'system', (stored) => {
    const ids = stored.large?.day === day ? stored.large.ids : [];
    if (ids.includes(id)) return err('listed');
    return ids.length < MAX_SINGLE_MESSAGES ? ok({ ...stored, large: { day, ids: [...ids, id] } }) : err('full');
  });
  return added.ok || added.error === 'listed';
}

/** The refusals of the last week, by definition ID. Saving a definition clears its entry. */
export async function loadRecentMissedStarts(
  store: Pick<Store, 'getMany'>,
  definitions: readonly Definition[],
  now: Instant,
): Promise<ReadonlyMap<string, SpaceRefusal>> {
  const values = await store.getMany(definitions.map((definition) => missedStartsOf(definition).ref));
  return new Map(
    definitions.flatMap((definition) => {
      const { last } = missedStartsOf(definition).from(values).data;
      const isRecent = last?.definitionVersion === definition.version && now - last.at < SHOWN_MS;
      return isRecent ? [[definition.id, last.because] as const] : [];
    }),
  );
}
