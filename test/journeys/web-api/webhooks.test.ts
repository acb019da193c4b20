import { createHmac } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { WebhookView } from '../../../src/app/contract';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';
import { addWebhook, DEPLOYS, eventsAt } from '../../support/webhooks';
import { openWorkStory } from '../../support/work-story';

const { id } = DEPLOYS;
const [ADA, BEN] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId];
const STARTED = ['approval.started', 'step.opened'];
const DRAFT = { ...DEPLOYS, events: STARTED };
const WHO_SEES = 'jira:GET /rest/api/3/user/viewissue/search';
const AT_RECEIVER = 'egress:deploys.example';

async function givenWebhook(definition = {}): Promise<Story & { secret: string }> {
  const story = await openStory();
  await story.define('Go', [step(['ben'])], definition);
  return { ...story, secret: await addWebhook(story) };
}

async function start(story: Story): Promise<void> {
  await story.start('Go');
  await story.settle(1);
}

const types = ({ sandbox }: Story): string[] => eventsAt(sandbox).map(({ type }) => type);
const view = async (story: Story): Promise<WebhookView | undefined> =>
  accepted(await story.admin('webhooks/list')).webhooks[0];
const history = async (story: Story) => accepted(await story.admin('notifications/search', { type: 'webhook' })).rows;
const stored = ({ sandbox }: Story): string => JSON.stringify(sandbox.kvs.dump(sandbox.world.site.installationId));

async function resend(story: Story): Promise<void> {
  accepted(await story.admin('notifications/replay', { keys: (await history(story)).map(({ key }) => key) }));
  await story.settle(6);
}

function isLastSignedWith({ sandbox }: Story, secret: string): boolean {
  const { headers = {}, body } = sandbox.receiver.all().at(-1) ?? {};
  const mac = createHmac('sha256', Buffer.from(secret.replace('whsec_', ''), 'base64'));
  mac.update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`);
  return String(headers['webhook-signature'])
    .split(' ')
    .includes(`v1,${mac.digest('base64')}`);
}

describe('event delivery', () => {
  it('sends signed events from an approval’s start to its outcome, without titles or comments', async () => {
    const story = await givenWebhook();
    await start(story);
    await story.decide('ben', 'approve', 'Between us');
    await story.settle();

    expect(types(story)).toEqual([...STARTED, 'decision.made', 'approval.settled']);
    expect(eventsAt(story.sandbox)[2]?.data).toMatchObject({
      subject: { key: 'SHOP-1' },
      by: BEN,
      decision: 'approve',
    });
    expect(JSON.stringify(eventsAt(story.sandbox))).not.toMatch(/Between us|Release checkout/);
    expect(isLastSignedWith(story, story.secret)).toBe(true);
    expect((await history(story)).find(({ label }) => label === 'decision.made')).toMatchObject({
      webhook: 'Deploys',
      status: 'sent',
    });
  });

  it('loses no event if the store reports a conflict and saves nothing', async () => {
    const story = await openStory();
    await story.define('Go', [step(['ben', 'cleo'])]);
    await addWebhook(story);
    await start(story);
    story.sandbox.faults.add([{ at: 'kvs:entity/set', kind: 'conflict' }]);
    await story.decide('ben', 'approve');
    await story.settle();

    expect(types(story)).toEqual([...STARTED, 'decision.made']);
  });

  it('sends only the selected assignment events, and never reveals an absence', async () => {
    const story = await openWorkStory();
    await addWebhook(story, { events: ['assignment.rejected', 'assignment.accepted'] });
    await story.report();
    await story.command('ben', 'away until friday');
    await story.settle(1);
    await story.answer('cleo', 'accept');

    expect(eventsAt(story.sandbox).map(({ data }) => data)).toMatchObject([
      { from: BEN, because: 'unavailable' },
      { state: 'claimed', assignee: PEOPLE.cleo.accountId, pool: { name: 'Support' } },
    ]);
  });

  it('withholds events about a work item hidden from the webhook’s owner, and can resend them once access is restored', async () => {
    const story = await givenWebhook();
    await story.start('Go');
    story.sandbox.jira.hideProject('SHOP', [ADA]);
    await story.settle(1);
    await resend(story);

    expect(story.sandbox.receiver.all()).toEqual([]);
    expect((await history(story))[0]).toMatchObject({
      status: 'suppressed',
      reason: expect.stringContaining('couldn’t open'),
    });
    expect((await view(story))?.withheldAt).toBeDefined();
    expect((await view(story))?.failure).toBeUndefined();
    expect(
      accepted(await story.admin('notifications/preview-replay', { status: 'suppressed', type: 'webhook' })).rows,
    ).toHaveLength(2);

    story.sandbox.jira.hideProject('SHOP', []);
    await resend(story);
    expect(types(story)).toEqual(STARTED);
  });

  it.each([
    [10, 'sent'],
    [90, 'dead'],
  ])('loses no event if Jira refuses the owner’s access check for %i minutes: %s', async (minutes, status) => {
    const story = await givenWebhook();
    await story.start('Go');
    story.sandbox.faults.add([{ at: WHO_SEES, kind: 'server-error', status: 403, times: 99 }]);
    await story.settle(minutes);
    expect(types(story)).toEqual([]);

    story.sandbox.faults.clear();
    await story.settle(20);
    expect(await history(story)).toMatchObject([{ status }, { status }]);
    await resend(story);
    expect(types(story)).toEqual(STARTED);
  });

  it.each([
    [[], [{ id: expect.any(String), sequence: expect.any(Number), hidden: true }]],
    [[ADA], []],
  ])('reports a deletion unless earlier events were withheld (hidden from %j)', async (hiddenFrom, expected) => {
    const story = await givenWebhook();
    await story.start('Go');
    story.sandbox.jira.hideProject('SHOP', hiddenFrom);
    await story.settle(1);
    story.sandbox.jira.delete('SHOP-1', BEN);
    await story.settle();

    const settled = eventsAt(story.sandbox).filter(({ type }) => type === 'approval.settled');
    expect(settled.map(({ data }) => data)).toEqual(expected);
    expect((await view(story))?.waiting.count).toBe(0);
  });

  it.each([[['approval.settled']], [['approval.started', 'approval.settled']]])(
    'loses none of the events %j if the work item is deleted while the receiver is down',
    async (events) => {
      const story = await openStory();
      await story.define('Go', [step(['ben'])]);
      await addWebhook(story, { events });
      story.sandbox.receiver.answer(503);
      await start(story);
      story.sandbox.jira.delete('SHOP-1', BEN);
      await story.settle(1);

      story.sandbox.receiver.answer(200);
      await story.settle(20);

      expect(types(story).toSorted()).toEqual(events.toSorted());
    },
  );

  it('holds back events while the owner is deactivated, and sends them in full once another admin saves the webhook', async () => {
    const story = await givenWebhook();
    const { jira } = story.sandbox;
    await story.start('Go');
    jira.setActive(ADA, false);
    jira.setAdmin(BEN, true);
    await story.settle(1);

    expect(types(story)).toEqual([]);
    expect(accepted(await story.admin('webhooks/list', {}, 'ben')).webhooks[0]?.failure?.reason).toContain(
      'deactivated',
    );
    accepted(await story.admin('webhooks/update', DRAFT, 'ben'));
    await story.settle(6);
    expect(eventsAt(story.sandbox)).toMatchObject(STARTED.map(() => ({ data: { subject: { key: 'SHOP-1' } } })));
  });

  it('marks an outcome as outdated if the content changed before it was final', async () => {
    const story = await givenWebhook({ terms: { undoMinutes: 5, changes: { onChange: 'mark' } } });
    await start(story);
    await story.decide('ben', 'approve');
    await story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Release something else' } }, ADA);
    await story.settle();

    const settled = eventsAt(story.sandbox).find(({ type }) => type === 'approval.settled');
    expect(settled?.data).toMatchObject({ outcome: 'approved', outdated: true, changed: true });
  });

  it('sends nothing about a decision from Slack that fails its access check', async () => {
    const story = await givenWebhook({ terms: { undoMinutes: 0 } });
    await start(story);
    story.sandbox.jira.hideProject('SHOP', [BEN]);
    await story.press('ben', 'approve');
    await story.settle();

    expect(JSON.stringify(story.audited())).toContain('command.refused');
    expect(types(story)).toEqual(STARTED);
  });
});

describe('failure handling', () => {
  it('keeps 120 events through a day-long outage with few retries, and still delivers to other webhooks', async () => {
    const story = await openWorkStory({ rule: { mode: 'shadow' } });
    const { sandbox } = story;
    const other = { id: 'hook-2', name: 'Reports', url: 'https://reports.example/' };
    for (const each of [DEPLOYS, other])
      await addWebhook(story, { ...each, events: ['assignment.requested', 'assignment.resolved'] });
    sandbox.receiver.answer(503, 'deploys.example');
    await story.report(60);
    await story.settle(3);

    expect(eventsAt(sandbox, other.url)).toHaveLength(120);
    expect(sandbox.receiver.all().filter(({ status }) => status === 503).length).toBeLessThan(10);
    expect(await view(story)).toMatchObject({
      waiting: { isCut: true },
      failure: { reason: 'The receiver answered with status 503.' },
    });

    sandbox.clock.advance(24 * 3_600_000);
    await story.settle(10);
    sandbox.receiver.answer(204);
    await story.settle(20);
    const records = eventsAt(sandbox).map(({ data }) => `${data.id} ${data.sequence}`);
    expect([records.length, new Set(records).size]).toEqual([120, 120]);
    expect((await view(story))?.failure).toBeUndefined();
  });

  it('resends an event with the same ID, after later events, if its response is lost', async () => {
    const story = await givenWebhook();
    story.sandbox.faults.add([{ at: AT_RECEIVER, kind: 'timeout', effect: 'after', times: 1 }]);
    await start(story);

    const ids = story.sandbox.receiver.all().map(({ headers }) => headers['webhook-id']);
    expect(types(story)).toEqual([...STARTED, 'approval.started']);
    expect(ids[2]).toBe(ids[0]);
  });

  it('waits for the delay that the receiver requests', async () => {
    const story = await givenWebhook();
    story.sandbox.faults.add([{ at: AT_RECEIVER, kind: 'rate-limited', retryAfterSeconds: 1_200, times: 1 }]);
    await start(story);
    await story.settle(18);
    expect(types(story)).toEqual([]);
    await story.settle(2);
    expect(types(story)).toHaveLength(2);
  });

  it('gives up after three days, and resends each event only once on request', async () => {
    const story = await givenWebhook();
    story.sandbox.receiver.answer('down');
    await start(story);
    story.sandbox.clock.advance(70 * 3_600_000);
    await story.hours(1);
    expect(await history(story)).toMatchObject([{ status: 'pending' }, { status: 'pending' }]);
    await story.hours(2);
    expect(await history(story)).toMatchObject([{ status: 'dead' }, { status: 'dead' }]);

    story.sandbox.receiver.answer(200);
    await resend(story);
    await resend(story);
    expect(types(story)).toEqual(STARTED);
  });

  it('fails at once if no admin has allowed the host', async () => {
    const story = await givenWebhook();
    story.sandbox.egress.revoke(id);
    await start(story);

    const reason = expect.stringContaining('not allowed by an admin');
    expect((await history(story))[0]).toMatchObject({ status: 'dead', attempts: 1, reason });
    expect(await story.admin('webhooks/test', { id })).toMatchObject({ error: reason });
    expect(story.sandbox.receiver.all()).toEqual([]);
  });
});

describe('alerting', () => {
  async function givenFault(cause: (sandbox: Story['sandbox']) => void): Promise<Story> {
    const story = await givenWebhook();
    story.sandbox.jira.setAdmin(PEOPLE.cleo.accountId, true);
    accepted(await story.admin('slack/save-contacts', { accounts: [PEOPLE.cleo.accountId] }));
    await story.start('Go');
    cause(story.sandbox);
    await story.hours(4);
    return story;
  }
  const alerts = ({ sandbox }: Story): string[] =>
    sandbox.mail.all().flatMap(({ to, text }) => (to.address.startsWith('cleo@') ? [text] : []));

  it('notifies the contacts once a day while a webhook keeps failing', async () => {
    const story = await givenFault(({ receiver }) => receiver.answer(503));
    expect(alerts(story)).toEqual([expect.stringMatching(/“Deploys”.*status 503/)]);
    await story.hours(24);
    story.sandbox.receiver.answer(200);
    await story.hours(24);
    expect(alerts(story)).toHaveLength(2);
  });

  it('notifies the contacts when the webhook’s owner is deactivated', async () => {
    const story = await givenFault(({ jira }) => jira.setActive(ADA, false));
    expect(alerts(story)).toEqual([expect.stringContaining('was deactivated')]);
  });

  async function givenRefusedThenAccepted(): Promise<Story> {
    const story = await givenFault(({ receiver }) => receiver.answer(422));
    story.sandbox.receiver.answer(200);
    await story.decide('ben', 'approve');
    await story.settle(1);
    return story;
  }

  it('counts refused events until each is resent or dismissed, although later ones arrive', async () => {
    const story = await givenRefusedThenAccepted();
    const reason = 'The receiver answered with status 422.';
    expect(await view(story)).toMatchObject({ missed: { count: 2, isCut: false, reason } });
    expect(alerts(story)).toEqual([expect.stringMatching(/“Deploys” didn’t get 2 events.*status 422/)]);

    const [first, second] = (await history(story)).filter(({ status }) => status === 'dead');
    expect(accepted(await story.admin('notifications/get', { key: first?.key })).canDismiss).toBe(true);
    accepted(await story.admin('notifications/resolve', { key: first?.key, choice: 'dismiss' }));
    await story.settle(1);
    expect((await view(story))?.missed?.count).toBe(1);

    accepted(await story.admin('notifications/replay', { keys: [second?.key] }));
    await story.hours(25);
    expect((await view(story))?.missed).toBeUndefined();
    expect(alerts(story)).toHaveLength(1);
  });

  it('reminds the contacts of refused events only once, and keeps counting them', async () => {
    const story = await givenRefusedThenAccepted();
    await story.hours(4 * 24);

    expect(alerts(story)).toHaveLength(2);
    expect((await view(story))?.missed?.count).toBe(2);
  });
});

describe('webhook management', () => {
  it('holds back events while the webhook is paused', async () => {
    const story = await givenWebhook();
    await story.admin('webhooks/pause', { id, isPaused: true });
    await start(story);
    expect([types(story), (await view(story))?.waiting.count]).toEqual([[], 2]);
    expect((await history(story))[0]?.reason).toContain('paused');

    await story.admin('webhooks/pause', { id, isPaused: false });
    await story.sandbox.drain();
    expect(types(story)).toEqual(STARTED);
  });

  it('drops the secret of a deleted webhook, and doesn’t offer to resend its events', async () => {
    const story = await givenWebhook();
    story.sandbox.receiver.answer(422);
    await start(story);
    await story.admin('webhooks/delete', { id });
    await story.settle(1);

    const { rows } = accepted(await story.admin('notifications/preview-replay', { type: 'webhook' }));
    expect(rows.map(({ obstacle }) => obstacle)).toEqual(STARTED.map(() => 'The webhook was deleted.'));
    const keys = rows.map(({ key }) => key);
    expect(accepted(await story.admin('notifications/replay', { keys }))).toEqual({ queued: 0 });
    await addWebhook(story);
    await story.admin('webhooks/test', { id });
    expect(isLastSignedWith(story, story.secret)).toBe(false);
  });

  it('drops the waiting events of a deleted webhook', async () => {
    const story = await givenWebhook();
    story.sandbox.receiver.answer(503);
    await start(story);
    await story.admin('webhooks/delete', { id });
    await story.settle(1);

    expect(await history(story)).toMatchObject([{ status: 'suppressed' }, { status: 'suppressed' }]);
  });

  it('sends no test event to an imported webhook until its full URL is saved', async () => {
    const story = await openStory();
    const origin = new URL(DRAFT.url).origin;
    story.sandbox.egress.allow(id, origin);
    accepted(await story.admin('webhooks/create', { ...DRAFT, url: origin, lacksPath: true, isPaused: true }));

    expect(await story.admin('webhooks/test', { id })).toMatchObject({ error: expect.stringContaining('full URL') });
    expect(story.sandbox.receiver.all()).toEqual([]);

    accepted(await story.admin('webhooks/update', DRAFT));
    accepted(await story.admin('webhooks/test', { id }));
  });

  it('keeps signing with the old secret for one day after it is replaced', async () => {
    const story = await givenWebhook();
    const secrets = [story.secret, accepted(await story.admin('webhooks/replace-secret', { id })).secret];
    await story.admin('webhooks/test', { id });
    expect(secrets.map((each) => isLastSignedWith(story, each))).toEqual([true, true]);

    story.sandbox.clock.advance(24 * 3_600_000);
    await story.admin('webhooks/test', { id });
    expect(secrets.map((each) => isLastSignedWith(story, each))).toEqual([false, true]);
  });

  it('audits each change without the URL path or the secret', async () => {
    const story = await givenWebhook();
    await story.admin('webhooks/update', { ...DRAFT, url: `${DRAFT.url}2` });
    await story.admin('webhooks/replace-secret', { id });
    await story.admin('webhooks/delete', { id });
    await story.settle(1);

    const { rows } = accepted(await story.admin('settings/history'));
    const after = rows
      .filter(({ what, by }) => what.startsWith('Webhook “Deploys”') && by === ADA)
      .map((row) => row.after);
    expect(after).toEqual(
      expect.arrayContaining(['deploys.example', 'changed', STARTED.join(', '), 'replaced', 'deleted']),
    );
    expect(stored(story)).not.toMatch(/s3cret|whsec_/);
  });

  it('refuses invalid drafts, non-admins, a duplicate, and an eleventh webhook', async () => {
    const story = await openStory();
    const urls = [
      '',
      'http://a.example',
      'https://*.example',
      'https://192.0.2.1',
      'https://intranet',
      'https://me:pw@a.example',
      'https://a.example:81',
    ];
    for (const url of urls)
      expect(await story.admin('webhooks/create', { ...DRAFT, url }), url).toMatchObject({ field: 'url' });
    for (const events of [[], ['lunch.served']])
      expect((await story.admin('webhooks/create', { ...DRAFT, events })).ok).toBe(false);
    expect((await story.admin('webhooks/create', DRAFT, 'ben')).ok).toBe(false);

    for (let n = 1; n <= 10; n += 1) await addWebhook(story, { id: `hook-${n}` });
    expect(await story.admin('webhooks/create', DRAFT)).toMatchObject({
      error: expect.stringContaining('already added'),
    });
    expect(await story.admin('webhooks/create', { ...DRAFT, id: 'hook-11' })).toMatchObject({
      error: expect.stringContaining('10 webhooks'),
    });
  });
});
