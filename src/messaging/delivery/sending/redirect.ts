import type { Clock, TaskQueue } from '../../../base/ports';
import { isHeld } from '../../../base/runtime/claim';
import type { AccountId, SlackTeamId, SlackUserId } from '../../../base/shared/brand';
import { TransientError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { markMisdelivered } from '../../core/misdelivered';
import type { Notification } from '../../core/model';
import { toDeliveryTasks } from '../due';
import type { NotificationStore } from '../store';

type Deps = {
  clock: Clock;
  queue: TaskQueue;
  notifications: Pick<NotificationStore, 'loadOpenRequests' | 'loadAll' | 'replace'>;
  /** Whether the Slack user may still act for the account. */
  isTheirs: (account: AccountId, team: SlackTeamId, user: SlackUserId) => Promise<boolean>;
};

/** Moves open requests to the right Slack user after an account was relinked. */
export function createRedirect({ clock, queue, notifications, isTheirs }: Deps) {
  return async function redirect(accounts: readonly AccountId[]): Promise<void> {
    await inParallel(accounts, async (account) => {
      const requests = await findMisdelivered(account, await notifications.loadOpenRequests(account));
      const listKeys = new Set(requests.flatMap(({ listedIn }) => listedIn ?? []));
      const lists = await notifications.loadAll([...listKeys]);
      // Lists come first: marking a request clears its `listedIn`, so a retry could no longer find its list.
      const marked = await inParallel([...lists, ...requests], markForRetraction);
      await queue.pushAll(
        'delivery',
        toDeliveryTasks(marked).map((task) => ({ task })),
      );
    });
  };

  /** Checks each Slack user only once, since most of the requests went to the same user. */
  async function findMisdelivered(
    account: AccountId,
    requests: readonly Notification[],
  ): Promise<readonly Notification[]> {
    const checksByUser = new Map<string, Promise<boolean>>();
    const hasRightReader = await inParallel(requests, async ({ slack }) => {
      if (slack?.user === undefined) return true;
      const pair = `${slack.team}:${slack.user}`;
      const check = checksByUser.get(pair) ?? isTheirs(account, slack.team, slack.user);
      checksByUser.set(pair, check);
      return check;
    });
    return requests.filter((_, index) => hasRightReader[index] === false);
  }

  /** A message that is currently being sent cannot be retracted yet, so this throws to have the task retried. */
  async function markForRetraction(row: Notification): Promise<Notification> {
    if (isHeld(row.claim, clock.now())) throw new TransientError('row-held');
    const next = markMisdelivered(row, clock.now());
    if (next === row) return row;
    const stored = await notifications.replace(next);
    if (stored === undefined) throw new TransientError('row-changed');
    return stored;
  }
}
