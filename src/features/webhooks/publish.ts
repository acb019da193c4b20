import type { Ports } from '../../base/ports';
import { createAlarm } from '../../base/runtime/alarm';
import type { OutboxEntry } from '../../base/runtime/record';
import type { Instant } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { lazily } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { Notification } from '../../messaging/core/model';
import { createNotificationStore, notificationKey } from '../../messaging/delivery/store';
import type { Subject } from '../../site/subjects/core/model';
import { webhookEventKey } from './keys';
import { loadWebhooks, type Webhook } from './store';
import { webhooksTask } from './tasks';

/** An event as receivers get it. It contains no user-written text, such as titles, comments or reasons. */
export type PublicEvent = { readonly type: string } & Readonly<Record<string, unknown>>;

/** The data that an engine passes to webhooks when it relays a record's events. */
export type Publication = {
  readonly record: string;
  readonly subject: Subject;
  /** Whether the subject was deleted. */
  readonly isDeleted?: true;
  readonly events: readonly OutboxEntry<PublicEvent>[];
};

/** Stores one notification per event and webhook. Running it twice creates no duplicates. */
export type Publish = (publication: Publication) => Promise<void>;

export function createPublisher(ports: Pick<Ports, 'store' | 'clock' | 'queue' | 'log'>): Publish {
  const { store, clock, log } = ports;
  const webhooks = lazily(() => loadWebhooks(store));

  return async (publication) => {
    if (publication.events.length === 0) return;
    const rows = (await webhooks()).flatMap((webhook) =>
      publication.events
        .filter(({ event }) => webhook.events.includes(event.type))
        .map((entry) => toRow(webhook, publication, entry, clock.now())),
    );
    if (rows.length === 0) return;
    await inParallel(rows, createNotificationStore(store).ensure);
    // Queue the task that sends the events. They are already stored, so if this fails, the sweep finds them.
    try {
      await createAlarm(ports, webhooksTask, 'webhooks').soon([]);
    } catch (error) {
      log.warn('webhooks-left-to-sweep', describeError(error));
    }
  };
}

/** A webhook event is stored as a notification, so that History can show and resend it like a message. */
function toRow(
  { id, name }: Webhook,
  { record, subject, isDeleted }: Publication,
  { sequence, at, correlation, event }: OutboxEntry<PublicEvent>,
  now: Instant,
): Notification {
  const planned = webhookEventKey(id, sequence);
  const { type, ...data } = event;
  return {
    ...planned,
    key: notificationKey(record, planned),
    version: 1,
    record,
    subjectKey: subject.key,
    asks: false,
    createdAt: now,
    cause: { at, correlation },
    progress: { status: 'pending' },
    attempts: 0,
    retryAt: now,
    // These are sequence numbers of the record: the receiver has seen nothing yet, and should see this event.
    shown: 0,
    wanted: sequence,
    webhook: {
      name,
      type,
      data,
      isDeleted,
      subject: { kind: subject.kind, id: subject.id, container: subject.container },
    },
  };
}
