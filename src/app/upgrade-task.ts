import type { Instant } from '../base/shared/brand';
import { asRecord } from '../base/shared/parse';

/**
 * Queued tasks outlive a deployment, and so do the stored copies of kept tasks. This file converts what any release has
 * queued, so that each task's schema has one shape. Work that nothing repeats, such as a click, must never be dropped.
 */

type Body = Readonly<Record<string, unknown>>;

/** Version 0.1.0 queued these tasks without `type`. Each body has a single key, which is used as the type. */
const UNTAGGED_TYPES = ['upkeep', 'digests', 'relinked', 'slack'];

/** Converts a task of the queues `commands` and `daily`. Returns undefined for one that is dropped. */
export function upgradeTask(body: unknown, now: Instant): Body | undefined {
  const task = withType(asRecord(body));
  if (isObsolete(task)) return undefined;
  const slack = asRecord(task.slack);
  return slack.type === 'command' ? { ...task, slack: upgradeClick(slack, now) } : task;
}

export const upgradeDeliveryTask = (body: unknown): Body => withRecord(asRecord(body));

function withType(task: Body): Body {
  const [firstKey = ''] = Object.keys(task);
  return UNTAGGED_TYPES.includes(firstKey) ? { type: firstKey, ...task } : task;
}

/** At first, every record was an approval. */
const withRecord = ({ approvalId, ...task }: Body): Body => ({ record: approvalId, ...task });

/** A click without a time counts from when its task runs. */
function upgradeClick(queued: Body, now: Instant): Body {
  const click: Body = { receivedAt: now, ...withRecord(queued) };
  const what = asRecord(click.what);
  const reassignsApproval = what.type === 'reassign' && String(click.record).startsWith('apr-');
  return reassignsApproval ? { ...click, what: { ...what, type: 'reassign-in-slack' } } : click;
}

function isObsolete(task: Body): boolean {
  // Long reviews were queued all at once. Run as ordinary reviews, their pages wouldn't wait for the site's share of
  // REST points. The next daily check repeats their work.
  if (task.type === 'review-assignments') return task.page !== undefined || task.isBulk === true;
  // The person can type `/baton list` again.
  const slack = asRecord(task.slack);
  return slack.type === 'list' && slack.id === undefined;
}
