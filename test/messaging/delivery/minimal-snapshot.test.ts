import { describe, expect, it, vi } from 'vitest';
import { renderNote } from '../../../src/messaging/blocks/render';
import type { NotificationPlan, Snapshot } from '../../../src/messaging/core/notifier';
import { UNTRACKED } from '../../../src/messaging/delivery/failures/outages';
import { createPreferences } from '../../../src/messaging/delivery/preferences';
import { createDelivery } from '../../../src/messaging/delivery/sending/deliver';
import { createEmailSurface } from '../../../src/messaging/delivery/sending/email-surface';
import { createSlackSurface } from '../../../src/messaging/delivery/sending/slack-surface';
import { stateNoticeRefs, syncStateNotices } from '../../../src/messaging/delivery/sending/state-notices';
import { createSubjectSurface } from '../../../src/messaging/delivery/sending/subject-surface';
import { createNotificationStore, notificationKey } from '../../../src/messaging/delivery/store';
import { DEFAULT_BEHAVIOR } from '../../../src/messaging/workspaces/model';
import { BEN, DIRECT_SITE, personInSlack, personOutsideSlack } from '../../support/builders';
import { EVERYONE_SEES, fakeClock, fakeLog, fakeQueue, noWait } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { NO_STALLS } from '../../support/no-stalls';
import { connection } from '../workspaces/given-connections';

const RECORD = 'note-1';

/** Sets up delivery for records whose snapshots have only the required fields. */
function given(personOf = personInSlack, loadSnapshot: () => Promise<Snapshot | undefined> = async () => undefined) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });

  const sent: string[] = [];
  const client = {
    async post(_to: string, { text }: { text: string }) {
      sent.push(`post: ${text}`);
      return { channel: 'D1', ts: '1.1' };
    },
    async update(_place: unknown, { text }: { text: string }) {
      sent.push(`update: ${text}`);
    },
    joinChannel: () => Promise.reject(new Error('no channel is joined')),
  };
  const queue = fakeQueue();
  const notifications = createNotificationStore(store);
  const delivery = createDelivery({
    mail: { isConfigured: async () => true },
    linkTo: async ({ key }) => `https://slack.example/${key}`,
    clock,
    store,
    notifications,
    log: fakeLog(),
    queue,
    wait: noWait,
    access: EVERYONE_SEES,
    preferences: createPreferences({ store }),
    pauses: { refs: () => [], learn: () => {}, until: () => 0, stalls: NO_STALLS },
    site: async () => DIRECT_SITE,
    fetchChannelMembers: async () => new Set(),
    directory: { refs: () => [], complete: async (ids) => new Map(ids.map((id) => [id, personOf(id)])) },
    loadSnapshot,
    surfaces: {
      ...createSlackSurface({
        quota: { pausedUntil: async () => undefined },
        outages: UNTRACKED,
        connections: { findByTeam: async () => connection() },
        clientOf: () => client,
        behavior: async () => DEFAULT_BEHAVIOR,
      }),
      ...createSubjectSurface({ comment: async () => {}, putProperty: async () => {}, apply: async () => {} }),
      email: createEmailSurface({
        confluence: { fetchLicense: async () => 'member' },
        jira: { notify: async () => {}, fetchEmails: async () => new Map([[BEN, 'ben@lighthouse.example']]) },
        mail: { isConfigured: async () => true, send: async ({ to, text }) => void sent.push(`${to}: ${text}`) },
        subjects: { mention: async () => {}, mentionOnce: async () => true },
      }),
    },
  });

  return { sent, delivery, store, queue, notifications };
}

const TO_BEN: NotificationPlan = { created: [{ kind: 'request', step: 0, round: 0, recipient: BEN }], updated: [] };

/** A record without a subject, whose message text serves as its content hash. */
const saying = (sequence: number, text: string): Snapshot => ({
  record: RECORD,
  sequence,
  workingHoursFor: () => undefined,
  groupOf: () => undefined,
  obsoleteReason: () => undefined,
  isAwaited: () => false,
  accountsIn: () => [BEN],
  contentHash: () => text,
  texts: { slack: async () => renderNote(text), email: async () => ({ subject: text, text, html: text }) },
});

it('skips an update that changes nothing, and restores the latest text if an older update arrives late', async () => {
  const { delivery, sent } = given(personInSlack, async () => saying(3, 'yours'));

  await delivery.notify(saying(1, 'yours'), TO_BEN);
  await delivery.notify(saying(3, 'yours'), TO_BEN);
  expect(sent).toEqual(['post: yours.']);

  await delivery.notify(saying(2, 'offered'), TO_BEN);
  expect(sent.at(-1)).toBe('update: yours.');
});

it('uses the mail service to email a message that has no subject', async () => {
  const { delivery, sent } = given(personOutsideSlack);

  await delivery.notify(saying(1, 'Good morning'), TO_BEN);

  expect(sent).toEqual(['ben@lighthouse.example: Good morning']);
});

describe('an emailed notice that stays in the inbox until its state ends', () => {
  const notice = { kind: 'notice', step: 0, round: 0, recipient: BEN, topic: 'fault' } as const;
  const key = notificationKey(RECORD, notice);
  const reporting = (hasEnded: boolean): Snapshot => ({
    ...saying(1, 'Something is wrong'),
    isAwaited: (row) => !('isResolved' in row && row.isResolved),
    endCheckOf: () => async () => hasEnded,
  });

  it('is queued again if the delivery fails before it is tracked', async () => {
    const { delivery, store, queue, sent } = given(personOutsideSlack);
    vi.spyOn(store, 'setMany').mockRejectedValue(new Error('The store is down'));

    await expect(delivery.notify(reporting(false), { created: [notice], updated: [] })).rejects.toThrow('is down');

    expect(sent).toHaveLength(1);
    expect(JSON.stringify(queue.tasks)).toContain(key);
  });

  it('leaves the inbox in the write that notes the end', async () => {
    const { delivery, store, notifications } = given(personOutsideSlack);
    await delivery.notify(reporting(false), { created: [notice], updated: [] });
    expect(await notifications.load(key)).toMatchObject({ asks: true });

    const ended = reporting(true);
    await syncStateNotices({ store, notifications }, ended, [], await store.getMany(stateNoticeRefs(ended)));

    expect(await notifications.load(key)).toMatchObject({ asks: false, isResolved: true });
  });
});
