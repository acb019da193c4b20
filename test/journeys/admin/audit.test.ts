import { createHash } from 'node:crypto';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { TracePage } from '../../../src/app/contract';
import { entriesOf, exported, ticketOf } from '../../support/audit-export';
import { addOlderEntries, HAND_OVER_REASON, openHandedOver } from '../../support/audited-work';
import { whileRefused } from '../../support/failed-messages';
import { fillStore } from '../../support/fill-store';
import { openHelpDesk } from '../../support/help-desk';
import { accepted, openStory, PEOPLE, RETURN_POLICY, type Story, step } from '../../support/story';
import { addWebhook } from '../../support/webhooks';
import { openWorkStory } from '../../support/work-story';

const { ada, ben, cleo, dev } = PEOPLE;

const trace = async (story: Story, query: object): Promise<TracePage> =>
  accepted(await story.admin('audit/trace', query));
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

describe('the search of History', () => {
  it('finds a work item by its key, and a page by its link or words of its title, unless it is hidden', async () => {
    const story = await openStory();
    const find = async (text: string) => accepted(await story.admin('audit/find', { text })).matches;
    const page = { kind: 'page', name: 'Return policy', query: RETURN_POLICY.id };

    expect(await find('shop-1')).toMatchObject([{ kind: 'work-item', query: 'SHOP-1' }]);
    expect(await find('“POLICY: retu')).toEqual([{ ...page, spaceKey: 'POL' }]);
    expect(await find(`https://site.example/wiki/pages/viewpage.action?pageId=${RETURN_POLICY.id}`)).toEqual([page]);
    expect(await find('*')).toEqual([]);

    await story.editPage(RETURN_POLICY.id, ada.accountId, { title: 'ISO-27001' });
    expect(await find('iso-27001')).toMatchObject([{ query: RETURN_POLICY.id }]);

    story.sandbox.confluence.restrict(RETURN_POLICY.id, { users: [ben.accountId] }, ben.accountId);
    expect(await find('iso-27001')).toEqual([]);
  });
});

describe('the export of a person', () => {
  it('contains only entries that name the person, and notes that filter in the file and the export list', async () => {
    const story = await openStory();
    await story.define('Launch', [step(['ben'])]);
    await story.define('Policy', [step(['cleo', 'dev'])]);
    await story.start('Launch');
    await story.start('Policy', { place: RETURN_POLICY });
    accepted(await story.decide('ben', 'approve'));
    accepted(await story.decide('cleo', 'approve', { place: RETURN_POLICY }));

    const entries = await entriesOf(story, { person: cleo.accountId });

    expect(entries.map(({ event }) => event)).toEqual(expect.arrayContaining(['decision.made', 'message.sent']));
    expect(entries.filter((entry) => !JSON.stringify(entry).includes('Cleo Dale'))).toEqual([]);
    expect(accepted(await story.admin('audit/exports', {})).rows).toMatchObject([{ person: cleo.accountId }]);
    expect(accepted(await story.admin('audit/export', { format: 'html', person: cleo.accountId })).text).toContain(
      'only entries that name Cleo Dale',
    );
  });
});

describe('a trace', () => {
  it('has one correlation id from the event to the message, and one from the click to the write', async () => {
    const story = await openWorkStory();
    await story.report();
    await story.answer('ben', 'accept');

    const { lines, messages } = await trace(story, { text: 'shop-3' });

    const [created, clicked] = new Set(lines.map(({ correlation }) => correlation));
    expect(lines).toMatchObject([
      { type: 'assignment.requested', correlation: created },
      { type: 'assignment.resolved', correlation: created },
      { type: 'assignment.accepted', correlation: clicked, source: 'Slack' },
      { type: 'assignment.written', correlation: clicked, kind: 'write' },
    ]);
    expect(messages).toMatchObject([{ recipient: ben.accountId, correlation: created }]);
    expect(await trace(story, { text: clicked })).toMatchObject({ lines, messages });
  });

  it('links an approval’s start to its request message, and records the page version of each decision', async () => {
    const story = await openStory();
    await story.define('Policy', [step(['ben', 'cleo'])]);
    await story.start('Policy', { place: RETURN_POLICY });
    const started = await trace(story, { text: RETURN_POLICY.id });
    expect(started.messages).not.toEqual([]);
    expect(new Set([...started.lines, ...started.messages].map(({ correlation }) => correlation)).size).toBe(1);

    const { version = 0 } = story.sandbox.confluence.page(RETURN_POLICY.id) ?? {};
    accepted(await story.decide('ben', 'approve', { place: RETURN_POLICY }));
    accepted(await story.withdraw('ben', RETURN_POLICY));
    await story.editPage(RETURN_POLICY.id, ada.accountId, { text: 'Sixty days.' });

    expect((await entriesOf(story, {})).filter(({ event }) => event === 'decision.made')).toMatchObject([
      { actor: 'Ben Castle', source: 'Confluence', rule: 'Policy', ruleVersion: 1, contentVersion: version },
    ]);
  });

  it('shows an event that has not been relayed yet', async () => {
    const story = await openWorkStory();
    await story.report();
    const accept = { action: { type: 'accept' }, requestId: 'acceptance' };
    accepted(await story.onItem('assignments/act', 'ben', accept, story.sandbox.jira.workItem('SHOP-3')?.id));

    expect((await trace(story, { text: 'SHOP-3' })).lines.at(-1)).toMatchObject({
      type: 'assignment.accepted',
      actor: ben.accountId,
    });
  });

  it('uses Jira’s timestamp for a change whose event was lost, and marks the repair', async () => {
    const story = await openHandedOver();
    story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'delay', delayMs: 1e10 }]);
    const changedAt = story.sandbox.clock.now();
    await story.assignItem('SHOP-3', ada.accountId, ben.accountId);
    await story.hours(3);

    const { holdings, lines } = await trace(story, { text: 'SHOP-3' });

    expect(holdings?.at(-1)).toMatchObject({ person: ben.accountId, from: changedAt });
    expect(lines.slice(-2)).toMatchObject([{ kind: 'event', happenedAt: changedAt }, { kind: 'repair' }]);
  });

  it('shows an accepted hand-over to both people', async () => {
    const story = await openHandedOver();

    for (const { accountId: person } of [ben, cleo]) {
      expect((await trace(story, { person })).lines.map(({ type }) => type)).toContain('assignment.reassigned');
    }
  });

  it('finds what a person did and what happened to them, page by page', async () => {
    const story = await openHandedOver();
    await addOlderEntries(story, 60);
    for (const { accountId: person } of [ada, dev]) {
      expect((await trace(story, { person })).lines.map(({ type }) => type)).toContain('assignment.overridden');
    }

    const first = await trace(story, { person: ben.accountId });
    const second = await trace(story, { person: ben.accountId, cursor: first.cursor });

    const older = [...first.lines, ...second.lines].filter(({ correlation }) => correlation.startsWith('older'));
    expect(new Set(older.map(({ id }) => id)).size).toBe(60);
    expect(Math.max(...second.lines.map(({ at }) => at))).toBeLessThan(first.completeFrom ?? 0);
    expect([second.messages, second.cursor]).toEqual([[], undefined]);
  });
});

describe('an export', () => {
  it('lists each hand-over with actor, source, people, states, and rule version', async () => {
    const story = await openHandedOver();

    const handOvers = (await entriesOf(story, { subject: 'SHOP-3' })).filter(({ to }) => to !== undefined);

    expect(handOvers).toMatchObject(
      [
        { actor: 'Ben Castle', source: 'Slack', to: 'Ben Castle', before: 'routed' },
        { actor: 'Cleo Dale', source: 'Slack', from: 'Ben Castle', toId: cleo.accountId, before: 'reassigned' },
        { actor: 'Ada Brook', source: 'Jira', from: 'Cleo Dale', toId: dev.accountId, before: 'claimed' },
      ].map((each) => ({ ...each, after: 'claimed', pool: 'Support', ruleVersion: 1 })),
    );
  });

  it('includes only the chosen pool and period', async () => {
    const story = await openHandedOver();
    await addOlderEntries(story, 2);
    const pool = accepted(await story.admin('pools/list')).pools[0]?.id;
    const period = { from: Date.parse('2026-10-13T11:00Z'), to: Date.parse('2026-10-13T11:45Z') };

    const [saved, ...work] = await entriesOf(story, { pool });

    expect(saved).toMatchObject({ kind: 'setting' });
    expect(work.filter(({ text }) => !String(text).includes('Team summary'))).toEqual(
      await entriesOf(story, { subject: 'SHOP-3' }),
    );
    for (const scope of [period, { ...period, subject: 'SHOP-3' }]) {
      expect(await entriesOf(story, scope)).toMatchObject([
        { event: 'assignment.overridden' },
        { event: 'message.sent' },
      ]);
    }
  });

  it('describes on-call shifts and deleted work items in words', async () => {
    const desk = await openHelpDesk();
    const pool = await desk.pool();
    await desk.rules([{ pool }]);
    await desk.onCall(pool, 'ana');
    await desk.after(desk.sandbox.jira.delete(await desk.report(), ada.accountId));

    const texts = (await entriesOf(desk.story, { pool })).map(({ text }) => text);

    expect(texts).toContain('On call in Support: Ana began a shift');
    expect(texts).toContain('Ada Brook deleted the work item');
  });

  it('escapes user text so that it can’t become a formula or markup', async () => {
    const story = await openHandedOver();

    const { text } = await exported(story, { format: 'csv', separator: ';' });

    expect(parse(text, { bom: true, delimiter: ';' }).flat()).toContain(`'${HAND_OVER_REASON}`);
    expect((await exported(story, { format: 'html' })).text).toContain('&lt;b&gt;expert');
  });

  it('is refused if it was begun in another format, with the advice to export again', async () => {
    const story = await openStory();
    const { kvs, world, clock } = story.sandbox;
    const scope = { to: clock.now() };
    const job = { id: 'exp', by: ada.accountId, startedAt: clock.now(), scope, format: 'csv', read: 300, entries: 300 };
    const value = { v: 1, ...job, timeZone: 'UTC', separator: ',', cursor: 'next' };
    await kvs.seed(world.site.installationId, '/api/v1/set', { key: 'export:part-1', value });

    const answer = await story.admin('audit/export-more', { ticket: 'part-1' });

    expect(JSON.stringify(answer)).toContain('This export has expired. Export again.');
  });

  it('records the whole file’s hash only once, even if a call is repeated', async () => {
    const story = await openStory();
    await addOlderEntries(story, 350);
    const first = accepted(
      await story.admin('audit/export', { format: 'json', to: story.sandbox.clock.now() - 3_600_000 }),
    );
    await story.admin('audit/export-more', ticketOf(first));

    const text = first.text + accepted(await story.admin('audit/export-more', ticketOf(first))).text;

    expect(JSON.parse(text)).toMatchObject({ complete: true, entries: { length: 350 } });
    expect(accepted(await story.admin('audit/exports')).rows).toMatchObject([
      { by: ada.accountId, entries: 350, sha256: sha256(text) },
    ]);
    story.sandbox.clock.advance(3_600_000);
    expect(await story.admin('audit/export-more', ticketOf(first))).toMatchObject({ ok: false });
  });

  it('says where a file was cut off at the size limit, and loses nothing when the next export starts there', async () => {
    const story = await openStory();
    await addOlderEntries(story, 3_010);
    const request = { format: 'html', to: story.sandbox.clock.now() - 3_600_000 } as const;

    const file = await exported(story, request);

    expect(file.text).toContain('This file is incomplete.');
    expect([file.entries, file.sha256]).toEqual([3_000, sha256(file.text)]);
    expect((await exported(story, { ...request, from: file.cutAt })).entries).toBe(11);
  });

  it('is marked incomplete until every event in its period has been relayed', async () => {
    const story = await openWorkStory();
    await story.report();
    const at = story.sandbox.clock.now();
    const accept = { action: { type: 'accept' }, requestId: 'acceptance' };
    accepted(await story.onItem('assignments/act', 'ben', accept, story.sandbox.jira.workItem('SHOP-3')?.id));
    const isComplete = async (scope = {}): Promise<boolean> =>
      JSON.parse((await exported(story, { format: 'json', ...scope })).text).complete;

    expect(await isComplete()).toBe(false);
    expect(await isComplete({ to: at - 1 })).toBe(true);
    expect(await isComplete({ subject: 'SHOP-3' })).toBe(true);
    for (const format of ['csv', 'html'] as const) {
      expect(await exported(story, { format })).toMatchObject({
        missingFrom: at,
        text: expect.stringContaining('may lack'),
      });
    }
    await story.settle(1);
    expect(await isComplete()).toBe(true);
  });

  it('says where the earlier approvals are once a page has had more than 100', async () => {
    const story = await openStory();
    await story.define('Policy', [step(['ben'])]);
    const subject = RETURN_POLICY.id;
    async function approve(): Promise<void> {
      await story.start('Policy', { place: RETURN_POLICY });
      accepted(await story.decide('ben', 'approve', { place: RETURN_POLICY }));
      story.sandbox.clock.advance(3_600_000);
      await story.settle(1);
    }
    await approve();
    await approve();
    // Fills the page's list with bare IDs, because 100 real approvals take most of a minute.
    const key = `page:${subject}`;
    const entry = Object(story.stored('subject').find((row) => row.key === key)?.value);
    const approvals = [...entry.data.approvals, ...Array.from({ length: 98 }, (_, n) => `apr-${n}`)];
    const value = { ...entry, version: 100, data: { ...entry.data, approvals } };
    await fillStore(story.sandbox, [{ entityName: 'subject', key, value }]);
    expect(JSON.parse((await exported(story, { format: 'json', subject })).text).complete).toBe(true);
    await approve();
    const note = expect.stringContaining('Earlier ones are in the export of a period');

    const json = JSON.parse((await exported(story, { format: 'json', subject })).text);

    expect(json).toMatchObject({ complete: false, lacksEarlierApprovals: true, note });
    for (const format of ['csv', 'html'] as const)
      expect(await exported(story, { format, subject })).toMatchObject({ lacksEarlierApprovals: true, text: note });
    expect(accepted(await story.admin('audit/exports')).rows[0]).toMatchObject({ lacksEarlierApprovals: true });
    const countStarts = async (scope = {}): Promise<number> =>
      (await entriesOf(story, scope)).filter(({ event }) => event === 'approval.started').length;
    expect([await countStarts({ subject }), await countStarts()]).toEqual([2, 3]);
  });

  it('refuses a scope that it can’t find, instead of exporting everything', async () => {
    const story = await openStory();
    for (const [field, value] of Object.entries({ subject: '', pool: 'pool-gone', from: Date.UTC(2100, 0) })) {
      expect(await story.admin('audit/export', { format: 'csv', [field]: value })).toMatchObject({ ok: false, field });
    }
  });
});

it('records who resent an emailed request in Slack', async () => {
  const story = await openStory();
  await story.define('Go', [step(['ben'])]);
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'server-error', times: 4 }]);
  await story.start('Go');
  await story.settle(1);

  const keys = (await story.history('fallen-back')).map(({ key }) => key);
  await story.admin('notifications/send-to-slack', { keys });
  await story.settle(1);

  const texts = (await entriesOf(story, { subject: 'SHOP-1' })).map(({ text }) => text);
  expect(texts).toContain('Ada Brook resent an emailed request in Slack to Ben Castle');
});

it('lists each resent message once, and attributes it to its work item and recipient', async () => {
  const story = await openStory();
  await story.define('Go', [step(['ben'])]);
  await addWebhook(story, { events: ['approval.started'] });
  story.sandbox.receiver.answer(422);
  await whileRefused(story, () => story.start('Go'));
  await story.settle(1);
  const keys = story.stored('notification').map(({ key }) => key);
  await Promise.all([1, 2].map(() => story.admin('notifications/replay', { keys })));

  for (const scope of [{}, { subject: 'SHOP-1' }]) {
    const replays = (await entriesOf(story, scope)).filter(({ event }) => event === 'notification.replayed');
    expect(replays.map(({ text }) => text).sort()).toEqual([
      'Ada Brook resent a message to Ben Castle',
      'Ada Brook resent the event approval.started to the webhook “Deploys”',
    ]);
  }
  for (const query of [{ text: 'SHOP-1' }, { person: ben.accountId }]) {
    expect((await trace(story, query)).lines.map(({ type }) => type)).toContain('notification.replayed');
  }
});

it('shows no key, title, or comment of a subject that the admin can’t open', async () => {
  const story = await openHandedOver();
  await story.define('Policy', [step(['ben'])]);
  await story.start('Policy', { place: RETURN_POLICY });
  accepted(await story.decide('ben', 'approve', { place: RETURN_POLICY, comment: 'Sixty days is fine' }));
  await exported(story, { format: 'csv', subject: 'SHOP-3' });
  const correlation = (await trace(story, { text: 'SHOP-3' })).lines[0]?.correlation;
  const withoutAda = { users: [ben.accountId, APP_ACCOUNT.accountId] };
  story.sandbox.jira.restrict('SHOP-3', withoutAda, ben.accountId);
  story.sandbox.confluence.restrict(RETURN_POLICY.id, withoutAda, ben.accountId);

  const answers = [
    await trace(story, { person: ben.accountId }),
    await trace(story, { text: correlation }),
    await entriesOf(story, {}),
    await story.admin('audit/exports'),
  ];

  for (const answer of answers.map((each) => JSON.stringify(each))) {
    expect(answer).toContain('A work item you can’t open');
    expect(answer).not.toMatch(/SHOP-3|Cart is empty|expert|Return policy|Sixty/);
  }
  expect(await story.admin('audit/trace', { text: 'SHOP-3' })).toMatchObject({ ok: false });
});
