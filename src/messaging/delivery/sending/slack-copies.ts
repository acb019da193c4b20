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

type Deps = Pick<Ports, 'clock' | 'log' | 'store'> & {
  notifications: NotificationStore;
  findSlackUserByEmail: (email: string, isMemberNeeded: boolean) => Promise<SlackPair | undefined>;
};

const MAX_CONCURRENT = 4;
/** Lookups delay the emails, so no new lookup starts after this long. */
const LOOKUP_MS = 5_000;

/** People without an account are asked by email. Those who are in a connected workspace get the request there too. */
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
    const wanted = created.flatMap((mailed) => {
      const { kind, recipient } = mailed;
      if (kind !== 'request' || recipient === undefined || !isExternal(recipient)) return [];
      return [{ mailed, copy: slackCopyKey(mailed), email: emailOf(recipient) }];
    });
    if (wanted.length === 0) return [];

    const refs = notifications.refsTo(
      record,
      wanted.flatMap(({ mailed, copy }) => [mailed, copy]),
    );
    const existing = notifications.existing(record, await store.getMany(refs));
    const until = clock.now() + LOOKUP_MS;
    const copies = await inParallel(MAX_CONCURRENT, wanted, async ({ mailed, copy, email }) => {
      if (existing(copy) !== undefined) return [copy];
      const slack =
        existing(mailed) === undefined && clock.now() < until
          ? await find(email, snapshot.outsiderCheckOf?.(mailed) !== undefined)
          : undefined;
      if (slack === undefined) return [];
      const row = newNotification(copy, { key: notificationKey(record, copy), snapshot, at: clock.now() });
      await notifications.ensure({ ...row, slack });
      return [copy];
    });
    return copies.flat();
  }

  /** If Slack does not answer, the email is enough. */
  async function find(email: string, isMemberNeeded: boolean): Promise<SlackPair | undefined> {
    try {
      return await findSlackUserByEmail(email, isMemberNeeded);
    } catch (error) {
      log.warn('external-not-looked-up', describeError(error));
      return undefined;
    }
  }
}
