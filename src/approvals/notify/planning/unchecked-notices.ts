import * as z from 'zod/mini';
import type { TaskQueue } from '../../../base/ports';
import { definePinnedDocument } from '../../../base/runtime/define-document';
import type { DocumentStore } from '../../../base/runtime/document';
import { inSequence } from '../../../base/shared/parallel';
import { checkValuesTask } from '../../../features/health/tasks';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import type { Vocabulary } from '../../../site/subjects/conditions/vocabulary';
import { isAboutEmpty } from '../../core/content/unchecked';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { uncheckedConditionKey } from '../keys';

type Deps = { store: DocumentStore; queue: Pick<TaskQueue, 'push'>; vocabulary: Pick<Vocabulary, 'isGroupField'> };

const firstStep = z.object({ v: z.literal(1), approval: z.string(), step: z.number() });

/**
 * Tells a definition's owner that a condition can't be checked. For each version and field, the first affected step
 * claims the notice, so a repeated relay plans it again and no other step does.
 */
export async function claimUncheckedNotices(
  plan: NotificationPlan,
  { id, definition }: Approval,
  events: readonly { readonly event: ApprovalEvent }[],
  { store, queue, vocabulary }: Deps,
): Promise<NotificationPlan> {
  // An empty field is no fault of the definition.
  const unchecked = events.flatMap(({ event }) =>
    event.type === 'step.unchecked' && !isAboutEmpty(event) ? [event] : [],
  );
  const notices = await inSequence(unchecked, async ({ step, part, because }) => {
    const { data: first } = await definePinnedDocument({
      entity: 'subject',
      key: `definitions:unchecked:${definition.id}:${definition.version}:${part}`,
      schema: firstStep,
      initial: async () => ({ v: 1, approval: id, step }) as const,
    }).load({ store });
    const isFirst = first.approval === id && first.step === step;
    if (!isFirst) return [];
    const isCheckedDaily = because === 'no-such-value' && !(await vocabulary.isGroupField(part));
    if (!isCheckedDaily) return [uncheckedConditionKey(step, definition.owner)];
    // The check reports each value once, also if it has found it before this approval did.
    await queue.push('daily', checkValuesTask.of({ type: 'check-values' }));
    return [];
  });
  return { ...plan, created: [...plan.created, ...notices.flat()] };
}
