import type { Notification } from '../delivery/core/model';
import { type AccountId, isFormer } from '../shared/brand';
import { lazilyFor } from '../shared/lazily';
import type { SubjectAccess } from '../subjects/access';

export type BodyOf = (row: Notification, owner: AccountId) => Promise<object>;

/** What a receiver gets. Unless the webhook's owner may see the subject now, it learns only that something happened. */
export function createBodies(access: Pick<SubjectAccess, 'accessOf'>): BodyOf {
  const accessOf = lazilyFor(access.accessOf);

  return async ({ record, round, subjectKey: key, cause, webhook }, owner) => {
    if (webhook === undefined || cause === undefined) throw new TypeError('not the notification of a webhook');
    const { kind, id, container } = webhook.subject;
    const maySee =
      !isFormer(owner) && (await accessOf({ ...webhook.subject, key, title: '', url: '' }, owner)) === 'yes';
    const subject = { kind, id, key: key || undefined, space: container };
    const details = maySee ? { subject, ...webhook.data, correlation: cause.correlation } : { hidden: true };
    return {
      type: webhook.type,
      timestamp: new Date(cause.at).toISOString(),
      data: { id: record, sequence: round, ...details },
    };
  };
}
