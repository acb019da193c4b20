import * as z from 'zod/mini';
import { createCache } from '../../../base/ledger/cache';
import { defineDocument } from '../../../base/ledger/define-document';
import type { Store } from '../../../base/ports';
import type { AccountId, Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { describeError } from '../../../base/shared/errors';
import type { Services } from '../../../features/module';
import { createAlertSenders } from '../../../messaging/delivery/failures/alerts';
import { createOutages } from '../../../messaging/delivery/failures/outages';
import { OVER_PAGE_LIMITS, type Subject } from '../../../site/subjects/core/model';
import type { Definition } from '../../core/definition';
import { type OwningSpace, SPACE_REFUSALS, type SpaceRefusal, spaceText } from '../../core/owning-space';

const SHOWN_MS = 7 * DAY_MS;

/** Omits the subject, because readers may not be able to open it. */
const missed = z.object({ at: z.number(), definitionVersion: z.number(), because: z.enum(SPACE_REFUSALS) });

const lastMissOf = ({ id }: Pick<Definition, 'id'>) =>
  defineDocument({
    entity: 'subject',
    key: `definitions:missed:${id}`,
    schema: z.object({ v: z.literal(1), last: z.optional(missed) }),
    initial: { v: 1 },
  });

export function missedStartText({ product }: OwningSpace, because: SpaceRefusal): string {
  const subject = product === 'jira' ? 'work item' : 'page';
  return because === 'external-not-allowed'
    ? 'Didn’t start automatically, because it names external approvers. Remove them, or ask a Jira admin to allow them.'
    : `Didn’t start automatically on a ${subject}, because Baton couldn’t confirm that the definition’s owner can open it. An admin of the space who can open every ${subject} there can save the definition to become its owner.`;
}

/**
 * Notifies the owner (or, failing that, the contacts) of a refused automatic start, at most once a day. Also records it
 * for the lists and Health.
 */
export async function reportMissedStart(
  services: Services,
  definition: Definition,
  because: SpaceRefusal,
): Promise<void> {
  const { store, clock } = services;
  const { id, name, space, version: definitionVersion } = definition;
  if (space === undefined || because === 'outside-space') return;
  const row = lastMissOf(definition);
  const { version, data } = await row.load(store);
  const at = clock.now();
  if (data.last?.definitionVersion === definitionVersion && at - data.last.at < DAY_MS) return;
  if (!(await row.save(store, { version, data: { v: 1, last: { at, definitionVersion, because } } }))) return;

  await tell(services, definition, {
    key: `missed-start-${id}`,
    text: `“${name}”, in the ${spaceText(space)}: ${missedStartText(space, because)}`,
  });
}

/**
 * Notifies the requester, who can split the page, at most once a day. If they can't open it, the definition's owner is
 * told instead, without its name.
 */
export async function reportLargePage(
  services: Services,
  definition: Definition,
  page: Subject,
  requester: AccountId,
): Promise<void> {
  const { store, clock, access } = services;
  const key = `missed-start-${definition.id}-${page.id}`;
  const told = createCache({ store, clock }, z.object({}), DAY_MS);
  if ((await told.get([key]))[0] !== undefined) return;

  const canOpen = (await access.accessOf(page, requester)) === 'yes';
  const text = `“${definition.name}” didn’t start automatically on ${canOpen ? `“${page.title}”` : 'a page'}, because the page has ${OVER_PAGE_LIMITS}. Split it into smaller pages, and then request approval.`;
  await tell(services, definition, canOpen ? { key, text: `${text}\n${page.url}`, requester } : { key, text });
  await told.put([[key, {}]]);
}

/** Without a `requester`, the message goes to the owner, or to the contacts if the owner is deactivated. */
async function tell(
  services: Services,
  { id, name, owner }: Definition,
  { key, text, requester }: { key: string; text: string; requester?: AccountId },
): Promise<void> {
  const { log } = services;
  const why = `Baton sent this email because you ${requester ? 'worked on this page' : 'own this definition'}.`;
  const alert = { key, subject: `Baton: “${name}” didn’t start`, text, why };
  const { inSlack, byEmail } = createAlertSenders({ ...services, outages: createOutages(services, 'slack') });
  try {
    const isGone = requester === undefined && (await services.profiles.activeOf([owner], 0)).get(owner) !== true;
    const readers = isGone ? (await services.workspaceMaintenance.contacts()).accounts : [requester ?? owner];
    const sent = isGone ? { ...alert, text: `${alert.text}\nIts owner is deactivated.`, why: undefined } : alert;
    for (const to of readers) await ((await inSlack(to, sent)) ?? (await byEmail(to, sent)))?.();
  } catch (error) {
    log.warn('missed-start-not-told', { definition: id, ...describeError(error) });
  }
}

/** The refusals of the last week, by definition ID. Saving a definition clears its entry. */
export async function recentMissedStarts(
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
