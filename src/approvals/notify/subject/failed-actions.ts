import { unlessRefused } from '../../../base/shared/errors';
import type { ActionReview } from '../../../messaging/core/failures/failed-writes';
import type { DeliveryContext } from '../../../messaging/delivery/sending/surfaces';
import type { Subjects } from '../../../site/subjects/subjects';
import { effectsOf } from '../../core/approval';
import type { Approval } from '../../core/model';
import { isLabelMark } from '../../core/verdict/label-state';
import { actionIndex } from '../keys';
import { addRefusedLabel, type LabelDeps } from './labels';
import { listRefusal, noteRecovery, type RefusedWriteDeps } from './refused-writes';

type Deps = LabelDeps & RefusedWriteDeps & { subjects: Pick<Subjects, 'isApplied'> };

/**
 * Comes back to a failed action. A label that shows an approval is a mark, so Baton adds it now if it can. For any other
 * action it only looks, because a move a week later would surprise people.
 */
export async function reviewAction(
  deps: Deps,
  approval: Approval,
  context: Pick<DeliveryContext, 'snapshot' | 'row'>,
): Promise<ActionReview> {
  const { row } = context;
  const { subject } = approval;
  const action = effectsOf(approval)[actionIndex(row)];
  if (action === undefined || action.type === 'comment') return 'unrecognizable';
  // The action may not be listed yet, such as one that failed in an outage.
  await listRefusal(deps, subject, row, action);

  if (!isLabelMark(approval, action))
    return (await unlessRefused(deps.subjects.isApplied(subject, action))) ? 'already-made' : 'missing';

  const result = await addRefusedLabel(deps, approval, action.label, context);
  if (result === 'written') await noteRecovery(deps, subject, row);
  return result;
}
