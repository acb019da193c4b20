import { inSequence } from '../../../base/shared/parallel';
import { err, ok } from '../../../base/shared/result';
import { noteRejectionsElsewhere } from '../../core/deadlines/spread-rejections';
import type { Approval } from '../../core/model';
import type { ApprovalCommandTime } from '../../core/transition';
import type { Approvals } from '../../store/approvals';
import type { StoredApproval } from '../../store/store';

type Deps = { correlation: string; approvals: Pick<Approvals, 'records' | 'queueRelay'> };

/**
 * Lets a subject's open requests note the rejections in the others, and reads nothing if they know of them. Runs while
 * one of the subject's approvals still has an event in its outbox, so a failure here is retried.
 */
export async function spreadRejections(
  { approvals, correlation }: Deps,
  onSubject: readonly StoredApproval[],
): Promise<void> {
  const all = onSubject.map(({ state }) => state);
  function noteIfNew(approval: Approval, now: ApprovalCommandTime) {
    const noted = noteRejectionsElsewhere(approval, all, now);
    return noted.next === approval ? err('unchanged') : ok(noted);
  }
  await inSequence(onSubject, async (current) => {
    const cause = { id: `rejections:${current.version}`, correlation };
    const changed = await approvals.records.change(current.id, cause, noteIfNew, { current });
    if (changed?.ok && changed.value.stored.outbox.length > 0) await approvals.queueRelay(current.state.id);
  });
}
