import * as z from 'zod/mini';
import type { ChangeLogPorts } from '../../../base/ledger/change-log';
import { defineDocument } from '../../../base/ledger/define-document';
import type { Store } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { err, ok } from '../../../base/shared/result';
import { MAX_SINGLE_MESSAGES } from '../../../messaging/core/model';
import type { SubjectKey } from '../../../site/subjects/core/model';
import type { Definition } from '../../core/definition';
import { type OwningSpace, SPACE_REFUSALS, type SpaceRefusal } from '../../core/owning-space';

const SHOWN_MS = 7 * DAY_MS;

/** Omits the subject, because readers may not be able to open it. */
const missed = z.object({ at: z.number(), definitionVersion: z.number(), because: z.enum(SPACE_REFUSALS) });

const largePages = z.object({ day: z.number(), ids: z.array(z.string()) });

const lastMissOf = ({ id }: Pick<Definition, 'id'>) =>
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
  await lastMissOf(definition).updateOrRefuse(deps, 'system', (present) => {
    const isSame = present.last?.definitionVersion === definition.version && present.last.because === because;
    return isSame && last.at - (present.last?.at ?? 0) < DAY_MS ? err('noted') : ok({ ...present, last });
  });
}

/** Records a page that is too large, and returns whether it is one of the day's first few. Safe to repeat. */
export async function claimLargePageNotice(
  deps: ChangeLogPorts,
  definition: Definition,
  { id }: SubjectKey,
  day: number,
): Promise<boolean> {
  const added = await lastMissOf(definition).updateOrRefuse<'listed' | 'full'>(deps, 'system', (present) => {
    const ids = present.large?.day === day ? present.large.ids : [];
    if (ids.includes(id)) return err('listed');
    return ids.length < MAX_SINGLE_MESSAGES ? ok({ ...present, large: { day, ids: [...ids, id] } }) : err('full');
  });
  return added.ok || added.error === 'listed';
}

/** The refusals of the last week, by definition ID. Saving a definition clears its entry. */
export async function loadRecentMissedStarts(
  store: Pick<Store, 'getMany'>,
  definitions: readonly Definition[],
  now: Instant,
): Promise<ReadonlyMap<string, SpaceRefusal>> {
  const values = await store.getMany(definitions.map((each) => lastMissOf(each).ref));
  return new Map(
    definitions.flatMap((each) => {
      const { last } = lastMissOf(each).from(values).data;
      const isRecent = last?.definitionVersion === each.version && now - last.at < SHOWN_MS;
      return isRecent ? [[each.id, last.because] as const] : [];
    }),
  );
}
