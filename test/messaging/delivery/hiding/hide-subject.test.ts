import { describe, expect, it } from 'vitest';
import type { NumberedEvent } from '../../../../src/approvals/notify/planning/plan';
import { toAccountId, toSlackTeamId } from '../../../../src/base/shared/brand';
import type { Site } from '../../../../src/messaging/core/delivery';
import { checkReadersAccess } from '../../../../src/messaging/delivery/hiding/hide-subject';
import { notificationKey } from '../../../../src/messaging/delivery/store';
import { DEFAULT_BEHAVIOR as BEHAVIOR } from '../../../../src/messaging/workspaces/model';
import type { SubjectAccess } from '../../../../src/site/subjects/access/access';
import { ADA, BEN, decision, RITA } from '../../../support/builders';
import { givenMessenger, MADE, refused, snapshotOf, snapshotWithTexts } from '../messenger';

const OPENED: NumberedEvent = { sequence: 2, event: { type: 'step.opened', step: 0 } };

/** Fake products whose permissions a test can change at any time. */
function productsShowing(...people: readonly string[]) {
  const shown = new Set(people);
  const asked: string[] = [];
  const access: SubjectAccess = {
    async fetchAccess(_subject, account) {
      asked.push(account);
      return shown.has(account) ? 'yes' : 'no';
    },
    isOpen: async () => false,
  };
  return { shown, asked, access };
}

describe('a message about a subject that its recipient may not see', () => {
  it('is marked as hidden, and access is checked again with each update', async () => {
    const { shown, asked, access } = productsShowing(ADA);
    const messenger = givenMessenger({ snapshot: snapshotOf(), access });
    await messenger.notify(snapshotOf(), [OPENED]);
    expect(await messenger.rowOf(ADA)).not.toHaveProperty('hidden');
    expect(await messenger.rowOf(BEN)).toMatchObject({ hidden: true, progress: { status: 'sent' } });

    asked.length = 0;
    shown.add(BEN);
    await messenger.notify(snapshotOf([ADA, BEN], decision(ADA)), [MADE]);

    expect(await messenger.rowOf(BEN)).not.toHaveProperty('hidden');
    // The requester's notice about the missing access is resolved too.
    expect(asked).toEqual([BEN, 'rita']);
  });

  it('stays marked as hidden if it could not be sent', async () => {
    const { access } = productsShowing(ADA);
    const answers = { post: refused('not-connected'), email: refused('reader-without-access') };
    const messenger = givenMessenger({ snapshot: snapshotOf(), access, answers });

    await messenger.notify(snapshotOf(), [OPENED]);

    expect(await messenger.rowOf(BEN)).toMatchObject({ hidden: true, progress: { status: 'dead' } });
  });

  it('names neither the subject nor its content', async () => {
    const { approval } = snapshotOf();
    const { texts } = snapshotWithTexts(approval);
    const { access } = productsShowing();
    const messenger = givenMessenger({ snapshot: snapshotOf(), access });
    await messenger.notify(snapshotOf(), [OPENED]);
    const row = await messenger.rowOf(BEN);
    if (row === undefined) throw new Error('Ben has no row');

    const told = { row, people: new Map() };
    const kinds = [{}, { kind: 'reminder' }, { kind: 'notice', topic: 'content-changed' }] as const;
    const messages = kinds.map((kind) => texts.slack({ ...told, row: { ...row, ...kind } }, BEHAVIOR));
    const all = JSON.stringify(await Promise.all([...messages, texts.email(told)]));
    expect(all).toContain('a work item you can’t open');
    expect(all).not.toContain(approval.subject.title);
    expect(all).not.toMatch(/"action_id":"(approve|reject|view)/);
  });
});

it('asks each person directly instead of naming a restricted subject in a channel', async () => {
  const channel = { id: 'C-releases', name: 'releases' };
  const site: Site = { mode: 'channel', workspaces: [{ team: toSlackTeamId('T1'), channel }] };
  const snapshot = snapshotOf();
  const { access } = productsShowing(ADA, BEN);
  const messenger = givenMessenger({ snapshot, site, access });

  await messenger.notify(snapshot, [OPENED]);
  for (let turn = 0; turn < 3; turn += 1) {
    messenger.clock.advance(15_000);
    for (const { task } of messenger.queue.take('delivery')) await messenger.runTask(task);
  }

  const key = notificationKey(snapshot.approval.id, { kind: 'channel-request', step: 0, round: 0 });
  expect(await messenger.notifications.load(key)).toMatchObject({ progress: { reason: 'subject-restricted' } });
  expect(messenger.calls.filter((call) => call.startsWith('post'))).toEqual(['post ada 2', 'post ben 2']);
});

it('does not name the subject in a channel’s outcome if it has since been restricted', async () => {
  const { access } = productsShowing();
  const row = { kind: 'channel-outcome', step: 0, shown: 0, claim: { doing: 'post', until: 0 } } as const;
  const { subject } = snapshotOf().approval;

  const delivery = { mode: 'channel', channel: { id: 'C1', name: 'releases' } } as const;
  const snapshot = { subject, groupOf: () => ({ readers: new Map(), round: 0, delivery }) };
  const channelReaders = { findObstacle: async () => undefined };
  const check = (isOpen = access.isOpen) =>
    checkReadersAccess({ access: { ...access, isOpen }, channelReaders }, row, snapshot);

  expect([await check(), await check(async () => true)]).toEqual(['unknown', 'yes']);
});

it.each([
  [2, 'no', 2],
  [8, 'no', 1],
  [2, 'unknown', 0],
] as const)(
  'given %i approvers whose access is "%s", sends the requester %i notice(s)',
  async (count, answer, notices) => {
    const snapshot = snapshotOf(Array.from({ length: count }, (_, n) => toAccountId(`person-${n}`)));
    const messenger = givenMessenger({
      snapshot,
      access: { fetchAccess: async () => answer, isOpen: async () => false },
    });

    await messenger.notify(snapshot, [OPENED]);
    await messenger.notify(snapshot, [OPENED]);

    expect(messenger.calls.filter((call) => call.startsWith(`post ${RITA}`))).toHaveLength(notices);
  },
);
