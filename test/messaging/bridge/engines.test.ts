import { describe, expect, it } from 'vitest';
import type { Notification } from '../../../src/messaging/core/model';
import { createInboxLoader } from '../../../src/messaging/delivery/inbox';
import { createNotificationStore } from '../../../src/messaging/delivery/store';
import { groupedByDue } from '../../../src/messaging/digest/content';
import { renderDigestMail } from '../../../src/messaging/digest/mail';
import { renderDigest } from '../../../src/messaging/digest/slack';
import { BEN, CLEO, notification, page, RITA } from '../../support/builders';
import { EVERYONE_SEES, fakeClock, fakeQueue } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { peopleOf } from '../../support/running-approvals';
import { button, MESSAGE, NOW, PERSON, TEAM } from '../../support/slack-requests';
import { createErrands, ERRAND_ENTITY, errandButtons } from '../../support/tiny-engine';
import { BEN_LINKED, entered, givenBridge, posted, type Setting, team } from './given-bridge';
import { checkedView, textsOf } from './view-limits';

const ERRAND = 'errand-1';
const ASKS_BEN = `${ERRAND}:${'a'.repeat(24)}`;
const ASKS_CHANNEL = `${ERRAND}:${'c'.repeat(24)}`;

/** Rita asks Ben to run an errand, by direct message and in a channel. An approval is waiting for him too. */
async function given(setting: Setting = {}) {
  const clock = fakeClock(NOW);
  const store = createMemoryStore({ clock });
  const errands = createErrands({ store, clock, queue: fakeQueue() });
  await errands.ask(ERRAND, { name: 'Water the plants', subject: page(), requester: RITA, runner: BEN });
  const notifications = createNotificationStore(store);
  const row = (key: string, more: Partial<Notification>) =>
    notifications.create(notification({ key, progress: { status: 'sent' }, recipient: BEN, slack: posted, ...more }));
  await row(ASKS_BEN, {});
  const channel = { id: MESSAGE.channel, name: 'office' };
  await row(ASKS_CHANNEL, { kind: 'channel-request', recipient: undefined, slack: { team, channel, posted: MESSAGE } });

  const engine = { ...errandButtons, ...errands.clicks, entity: ERRAND_ENTITY, inbox: errands.inbox } as const;
  const bridge = givenBridge({ store, engines: [engine], ...setting });
  const click = (action: string, token = ASKS_BEN, more: object = {}) =>
    bridge.click({ actions: [button({ action_id: action, value: token })], ...more });
  return { ...bridge, click, errands, errand: () => errands.load(ERRAND) };
}

describe('a second engine', () => {
  it('does not receive clicks for approvals', async () => {
    const { click, errand, handled } = await given();

    await click('approve', undefined, { actions: [button()] });

    expect(handled).toMatchObject([{ what: { type: 'decide', kind: 'approve' } }]);
    expect(await errand()).toMatchObject({ status: 'open' });
  });

  it('explains a refusal and updates the message', async () => {
    const { click, pressAtHome, told, did } = await given();

    await pressAtHome('finish', `${ERRAND}#0`);
    await click('finish');

    expect(told).toEqual(['This errand is over.']);
    expect(did.slice(-3)).toEqual(['write row', 'refresh', 'reply']);
  });

  it('does not receive clicks from anyone but the recipient', async () => {
    const { click, errand, told } = await given();

    await click('finish', ASKS_BEN, { user: { id: 'U0CLEO001', team_id: TEAM } });

    expect(told).toEqual([expect.stringContaining('These buttons belong to <@U-ben>')]);
    expect(await errand()).toMatchObject({ status: 'open' });
  });

  it('receives clicks in a channel', async () => {
    const { click, errand } = await given();

    await click('finish', ASKS_CHANNEL);

    expect(await errand()).toMatchObject({ status: 'done' });
  });

  it('receives its command from the queue', async () => {
    const { click, errand, told, drain } = await given({ readMs: 2_000 });

    await click('finish');
    expect(told).toEqual([]);
    await drain();

    expect(await errand()).toMatchObject({ status: 'done' });
    expect(told).toEqual(['You did “Water the plants” for <@U-rita>.']);
  });

  it('can open a form', async () => {
    const { click, submit, errand, shown, told } = await given();

    await click('decline');
    expect(shown).toMatchObject([{ callback_id: 'decline-errand', private_metadata: ASKS_BEN }]);
    expect(shown.flatMap(checkedView)).toEqual([]);

    const send = (reason: string) =>
      submit('decline-errand', { reason: { reason: entered.text(reason) } }, { private_metadata: ASKS_BEN });
    expect(JSON.parse((await send(' ')).body)).toEqual({ response_action: 'errors', errors: { reason: 'Say why.' } });
    expect((await send('I am allergic.')).body).toBe('');
    expect(told).toEqual([expect.stringContaining('You declined')]);
    expect(await errand()).toMatchObject({ status: 'declined', reason: 'I am allergic.' });
  });

  it('receives its own click even if both engines use the same action ID', async () => {
    const links = { [PERSON]: { ...BEN_LINKED, account: RITA } };
    const { pressAtHome, errand, handled, tasks } = await given({ links });

    await pressAtHome('remind', `${ERRAND}#0`);
    await pressAtHome('remind', 'apr-1#0');

    expect(await errand()).toMatchObject({ reminders: 1 });
    expect(handled).toMatchObject([{ what: { type: 'remind' } }]);
    expect(tasks).toMatchObject([{ said: expect.stringContaining('Water the plants') }]);
  });
});

describe('the tasks of all engines', () => {
  it('appear in /baton list', async () => {
    const { command, drain, told } = await given();

    await command('list');
    await drain();

    expect(told.join()).toContain('OPS-1 · Open the new bridge>: Release');
    expect(told.join()).toContain('Travel policy>: Water the plants');
  });

  it('appear in the daily digest', async () => {
    const { engines } = await given();
    const { tasks } = await createInboxLoader(engines, EVERYONE_SEES)(BEN, { tasks: 20, requests: 5 });
    const { requests } = await createInboxLoader(engines, EVERYONE_SEES)(RITA, { tasks: 20, requests: 5 });
    const people = peopleOf([RITA, BEN, CLEO]);
    const about = { account: BEN, at: NOW, timeZone: 'UTC', people, pageUrl: 'https://lighthouse.example/apps' };
    const content = { ...about, ...groupedByDue(tasks, NOW), requests };

    const { text, blocks } = renderDigest(content);
    const mail = renderDigestMail(content);

    expect(text).toBe(
      'Waiting for you: 1 approval and 1 errand. Waiting for others: 1 errand that you started. OPS-1 Open the new bridge: Release. Travel policy: Water the plants.',
    );
    expect(textsOf(blocks)).toContain('Waiting for you: 1 approval and 1 errand');
    expect(mail.subject).toBe('Waiting for you: 1 approval and 1 errand');
    expect(mail.text).toContain('- Travel policy\n  Water the plants, requested by rita');
  });
});
