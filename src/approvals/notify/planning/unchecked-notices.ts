import * as z from 'zod/mini';
import { definePinnedDocument } from '../../../base/ledger/define-document';
import type { DocumentStore } from '../../../base/ledger/document';
import { inParallel } from '../../../base/shared/parallel';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { uncheckedConditionKey } from '../keys';

const firstStep = z.object({ v: z.literal(1), approval: z.string(), step: z.number() });

/**
 * Tells a definition's owner that a condition can't be checked. For each version and field, the first affected step
 * claims the notice, so a repeated relay plans it again and no other step does.
 */
export async function claimUncheckedNotices(
  plan: NotificationPlan,
  { id, definition }: Approval,
  events: readonly { readonly event: ApprovalEvent }[],
  store: DocumentStore,
): Promise<NotificationPlan> {
  const unchecked = events.flatMap(({ event }) => (event.type === 'step.unchecked' ? [event] : []));
  const notices = await inParallel(1, unchecked, async ({ step, part }) => {
    const { data: first } = await definePinnedDocument({
      entity: 'subject',
      key: `definitions:unchecked:${definition.id}:${definition.version}:${part}`,
      schema: firstStep,
      initial: async () => ({ v: 1, approval: id, step }) as const,
    }).load({ store });
    const isFirst = first.approval === id && first.step === step;
    return isFirst ? [uncheckedConditionKey(step, definition.owner)] : [];
  });
  return { ...plan, created: [...plan.created, ...notices.flat()] };
}
