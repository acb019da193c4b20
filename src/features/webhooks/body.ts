import type { Store } from '../../base/ports';
import { type AccountId, type Instant, isFormer } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { lazilyFor } from '../../base/shared/lazily';
import { err, ok, type Result } from '../../base/shared/result';
import { type Notification, WITHHELD } from '../../messaging/core/model';
import { type NotificationSearch, searchRows } from '../../messaging/delivery/history/search';
import { createNotificationStore } from '../../messaging/delivery/store';
import type { Profiles } from '../../site/people/profiles';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { Subject } from '../../site/subjects/core/model';
import { eventSequence } from './keys';

export type Parts = { access: Pick<SubjectAccess, 'fetchAccess'>; profiles: Pick<Profiles, 'fetchActiveStatus'> };

/**
 * Why an event can't be sent: the webhook's owner can't see the subject, the owner's access is unknown, or the owner
 * has left.
 */
export type AccessProblem = 'no' | 'unknown' | 'owner-gone';

export type BodyBuilder = (row: Notification, owner: AccountId) => Promise<Result<object, AccessProblem>>;

/**
 * Builds the JSON body of an event. An event is sent only if the webhook's owner, the admin who last saved it, can see
 * the subject now. No one can see a deleted subject, so its events are sent without details, unless one of them was
 * already withheld because the owner lacked access.
 */
export function createBodyBuilder(store: Store, { access, profiles }: Parts): BodyBuilder {
  const fetchAccess = lazilyFor(access.fetchAccess);
  const isActive = lazilyFor(async (owner: AccountId) =>
    (await profiles.fetchActiveStatus([owner], SKIP_CACHE)).get(owner),
  );

  async function checkAccess(subject: Subject, owner: AccountId): Promise<'yes' | AccessProblem> {
    if (isFormer(owner)) return 'owner-gone';
    const answer = await fetchAccess(subject, owner);
    if (answer === 'yes') return answer;
    return (await isActive(owner)) ? answer : 'owner-gone';
  }

  /** Returns the events with the same record and webhook as the given event. */
  async function loadRelatedEvents({ record, topic: webhookId }: Notification): Promise<readonly Notification[]> {
    const search: NotificationSearch = { records: [record], narrow: (event) => event.topic === webhookId };
    return (await searchRows({ store, notifications: createNotificationStore(store) }, search)).rows;
  }

  return async (row, owner) => {
    const { record, subjectKey: key, cause, webhook } = row;
    if (webhook === undefined || cause === undefined) throw new TypeError('not the notification of a webhook');
    const { kind, id, container } = webhook.subject;
    const subject = { kind, id, key: key || undefined, space: container };
    const bodyWith = (details: object): object => ({
      type: webhook.type,
      timestamp: new Date(cause.at).toISOString(),
      data: { id: record, sequence: eventSequence(row), ...details },
    });

    const ownerAccess = await checkAccess({ ...webhook.subject, key, title: '', url: '' }, owner);
    if (ownerAccess === 'yes') return ok(bodyWith({ subject, ...webhook.data, correlation: cause.correlation }));
    if (ownerAccess === 'owner-gone') return err(ownerAccess);

    const recordEvents = [row, ...(await loadRelatedEvents(row))];
    const isSubjectDeleted = recordEvents.some((event) => event.webhook?.isDeleted);
    if (!isSubjectDeleted) return err(ownerAccess);
    if (recordEvents.some(isWithheld)) return err('no');
    return ok(bodyWith({ hidden: true }));
  };
}

/** The body of the event that an admin sends to try a webhook. */
export const testEventBody = (webhookId: string, at: Instant): object => ({
  type: 'webhook.tested',
  timestamp: new Date(at).toISOString(),
  data: { id: webhookId },
});

const isWithheld = ({ progress }: Notification): boolean => 'reason' in progress && progress.reason === WITHHELD;
