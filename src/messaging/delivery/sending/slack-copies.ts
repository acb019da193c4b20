import type { Ports } from '../../../base/ports';
import { emailOf, isExternal } from '../../../base/shared/brand';
import { describeError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import type { SlackPair } from '../../../site/people/core/model';
import { slackCopyKey } from '../../core/keys';
import type { PlannedNotification } from '../../core/model';
import type { Notify, Snapshot } from '../../core/notifier';
import { newNotification } from '../../core/obsolete';
import { type NotificationStore, notificationKey } from '../store';
import { LOOKUP_MS } from './external-readers';

type Deps = Pick<Ports, 'clock' | 'log' | 'store'> & {
  notifications: NotificationStore;
  findSlackUserByEmail: (email: string, isMemberNeeded: boolean) => Promise<SlackPair | undefined>;
};

/**
 * Where people can't decide in Slack, those without an account are asked by email. If they are in a connected workspace,
 * a copy there points to it.
 */
export function withSlackCopies(
  notify: Notify,
  { clock, log, store, notifications, findSlackUserByEmail }: Deps,
): Notify {
  return async (snapshot, plan) => {
    const copies = await createCopies(snapshot, plan.created);
    await notify(snapshot, { ...plan, created: [...plan.created, ...copies] });
  };

  /** Looks up each recipient in Slack only once per request, before the email's row is created. */
  async function createCopies(
    snapshot: Snapshot,
    created: readonly PlannedNotification[],
  ): Promise<readonly PlannedNotification[]> {
    const { record } = snapshot;
    const candidates = created.flatMap((request) => {
      const { kind, recipient } = request;
      if (kind !== 'request' || recipient === undefined || !isExternal(recipient)) return [];
      return [{ request, copy: slackCopyKey(request), email: emailOf(recipient) }];
    });
    if (candidates.length === 0) return [];

    const refs = notifications.refsTo(
      record,
      candidates.flatMap(({ request, copy }) => [request, copy]),
    );
    const existing = notifications.existing(record, await store.getMany(refs));
    const lookupDeadline = clock.now() + LOOKUP_MS;
    const copies = await inParallel(candidates, async ({ request, copy, email }) => {
      if (existing(copy) !== undefined) return [copy];
      const isNewRequest = existing(request) === undefined;
      if (!isNewRequest || clock.now() >= lookupDeadline) return [];
      // An outsider must be a full member of the workspace. An external approver may also be a guest.
      const isMemberNeeded = snapshot.outsiderCheckOf?.(request) !== undefined;
      const slack = await tryFindSlackUser(email, isMemberNeeded);
      if (slack === undefined) return [];
      const row = newNotification(copy, { key: notificationKey(record, copy), snapshot, at: clock.now() });
      await notifications.ensure({ ...row, slack });
      return [copy];
    });
    return copies.flat();
  }

  /** If Slack does not answer, the email is enough. */
  async function tryFindSlackUser(email: string, isMemberNeeded: boolean): Promise<SlackPair | undefined> {
    try {
      return await findSlackUserByEmail(email, isMemberNeeded);
    } catch (error) {
      log.warn('external-not-looked-up', describeError(error));
      return undefined;
    }
  }
}
