import type { Clock, Log } from '../../../base/ports';
import { emailOf, isExternal } from '../../../base/shared/brand';
import { describeError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import type { SlackPair } from '../../../site/people/core/model';
import { slackReaderOf } from '../../core/arrival';
import type { FindRow } from '../../core/channel/requests';
import { canDecideInSlack } from '../../core/delivery';
import { requestKey, slackCopyKey } from '../../core/keys';
import { isEmailSite } from '../../core/mechanism';
import { CLOSING_EMAIL, type PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { suppressIfObsolete } from '../../core/obsolete';
import { isUnaddressed } from '../../core/progress';
import type { Connections } from '../../workspaces/connections';
import { type NotificationStore, notificationKey } from '../store';

/**
 * Finds readers without an account in Slack, by their address. Their messages then take the routes of anyone else's:
 * Slack, and email if that fails. So a row of theirs fails only if both have.
 */

type Deps = { clock: Clock; log: Log; notifications: Pick<NotificationStore, 'load'> };
export type ExternalLookup = NonNullable<Snapshot['findSlackUserByEmail']>;

/** Lookups delay the emails, so no new lookup starts after this long. */
export const LOOKUP_MS = 5_000;

/** Looks up the reader of each new message, because an address can change hands. Returns the users by message key. */
export async function findExternalsInSlack(
  { clock, log, notifications }: Deps,
  snapshot: Snapshot,
  plan: readonly PlannedNotification[],
  existing: FindRow,
): Promise<ReadonlyMap<string, SlackPair>> {
  const keyOf = (planned: PlannedNotification): string => notificationKey(snapshot.record, planned);
  const lookupDeadline = clock.now() + LOOKUP_MS;
  const users = new Map<string, SlackPair>();
  await inParallel(plan, async (planned) => {
    const { recipient } = planned;
    if (recipient === undefined || !isExternal(recipient) || !(await checkNeedsSlackUser(planned))) return;
    const user = await findUser(planned, emailOf(recipient));
    if (user !== undefined) users.set(keyOf(planned), user);
  });
  return users;

  async function checkNeedsSlackUser(planned: PlannedNotification): Promise<boolean> {
    if (planned.isCopy || planned.topic === CLOSING_EMAIL) return false;
    const stored = existing(planned);
    // A suppressed row may be about to come back.
    if (stored !== undefined && !isUnaddressed(suppressIfObsolete(stored, snapshot))) return false;
    return planned.kind !== 'request' || (await notifications.load(keyOf(slackCopyKey(planned)))) === undefined;
  }

  async function findUser(planned: PlannedNotification, email: string): Promise<SlackPair | undefined> {
    if (clock.now() >= lookupDeadline) return loadAskedUser(planned);
    // An outsider must be a full member of the workspace. An external approver may also be a guest.
    const isMemberNeeded = snapshot.outsiderCheckOf?.(planned) !== undefined;
    return snapshot.findSlackUserByEmail?.(email, isMemberNeeded).catch((error: unknown) => {
      log.warn('external-not-looked-up', describeError(error));
      return loadAskedUser(planned);
    });
  }

  /** Without an answer from Slack, the message goes to the user who got the request. */
  async function loadAskedUser({ step, recipient }: PlannedNotification): Promise<SlackPair | undefined> {
    const round = recipient === undefined ? undefined : snapshot.groupOf(step)?.readers.get(recipient);
    if (round === undefined) return undefined;
    const request = await notifications.load(keyOf(requestKey({ step, recipient, round })));
    return request && slackReaderOf(request);
  }
}

/** The lookup finds no one unless the site uses Slack for this purpose. It can `ask` only if people may decide there. */
export function createExternalLookup(
  { connections, people }: { connections: Pick<Connections, 'all'>; people: { findSlackUserByEmail: ExternalLookup } },
  purpose: 'ask' | 'point-to-email',
): ExternalLookup {
  return async (email, isMemberNeeded) => {
    const { mechanism, settings } = await connections.all();
    const sitePurpose = canDecideInSlack(settings) ? 'ask' : 'point-to-email';
    if (isEmailSite(mechanism) || purpose !== sitePurpose) return undefined;
    return people.findSlackUserByEmail(email, isMemberNeeded);
  };
}
