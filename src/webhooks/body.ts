import type { Notification } from '../delivery/core/model';
import type { Profiles } from '../people/profiles';
import { type AccountId, isFormer } from '../shared/brand';
import { lazilyFor } from '../shared/lazily';
import type { SubjectAccess } from '../subjects/access';

export type Parts = { access: Pick<SubjectAccess, 'accessOf'>; profiles: Pick<Profiles, 'activeOf'> };

/** Undefined if the owner has left: every event would arrive empty, and one that has arrived can't be resent. */
export type BodyOf = (row: Notification, owner: AccountId) => Promise<object | undefined>;

/** What a receiver gets. Unless the webhook's owner may see the subject now, it learns only that something happened. */
export function createBodies({ access, profiles }: Parts): BodyOf {
  const accessOf = lazilyFor(access.accessOf);
  const isActive = lazilyFor(async (owner: AccountId) => (await profiles.activeOf([owner], 0)).get(owner));

  return async ({ record, round, subjectKey: key, cause, webhook }, owner) => {
    if (webhook === undefined || cause === undefined) throw new TypeError('not the notification of a webhook');
    const { kind, id, container } = webhook.subject;
    const maySee =
      !isFormer(owner) && (await accessOf({ ...webhook.subject, key, title: '', url: '' }, owner)) === 'yes';
    if (!maySee && !(await isActive(owner))) return undefined;
    const subject = { kind, id, key: key || undefined, space: container };
    const details = maySee ? { subject, ...webhook.data, correlation: cause.correlation } : { hidden: true };
    return {
      type: webhook.type,
      timestamp: new Date(cause.at).toISOString(),
      data: { id: record, sequence: round, ...details },
    };
  };
}
