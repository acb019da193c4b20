import type { Clock } from '../../../base/ports';
import { isFormer, type PersonId } from '../../../base/shared/brand';
import { inParallel } from '../../../base/shared/parallel';
import { notAskedKey } from '../../core/keys';
import type { Reason } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { newNotification } from '../../core/obsolete';
import { suppress } from '../../core/progress';
import { type NotificationStore, notificationKey } from '../store';

export type SkippedRecipient = { readonly step: number; readonly recipient: PersonId; readonly reason: Reason };

type Deps = { clock: Clock; notifications: Pick<NotificationStore, 'ensure'> };

/**
 * Stores a suppressed row for each person excluded by a rule, so that searching the history for them shows the reason.
 */
export async function noteLeftOut(
  { clock, notifications }: Deps,
  snapshot: Snapshot,
  all: readonly SkippedRecipient[],
): Promise<void> {
  // An erased account has only a placeholder ID, and gets no row.
  const people = all.filter(({ recipient }) => !isFormer(recipient));
  await inParallel(people, ({ step, recipient, reason }) => {
    const planned = notAskedKey(step, recipient);
    const key = notificationKey(snapshot.record, planned);
    return notifications.ensure(suppress(newNotification(planned, { key, snapshot, at: clock.now() }), reason));
  });
}
