import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { defaultWorld } from '../../../sandbox/world/world';
import type { NotificationDetail, NotificationFilter, NotificationPage } from '../../../src/app/contract';
import { whileRefused } from '../../support/failed-messages';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_2,
  type Story,
  step,
  TEAM,
} from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const { ada, ben, cleo, dev } = PEOPLE;
const WITHOUT_ADA = { users: [ben.accountId, APP_ACCOUNT.accountId] };
const SUPPLIER = 'mailto:signatory@supplier.example';

const search = async (story: Story, filter: NotificationFilter = {}): Promise<NotificationPage> =>
  accepted(await story.admin('notifications/search', filter));

async function newestTo(story: Story, person: string): Promise<NotificationDetail> {
  const [row] = (await search(story, { person })).rows;
  return accepted(await story.admin('notifications/get', { key: row?.key }));
}

const textOf = ({ sent }: NotificationDetail): string => JSON.stringify(sent?.text ?? null);

/** Messages that were created in the same millisecond have no defined order. */
async function textsTo(story: Story, person: string): Promise<string[]> {
  const { rows } = await search(story, { person });
  return Promise.all(rows.map(async ({ key }) => textOf(accepted(await story.admin('notifications/get', { key })))));
}

async function withReview(steps: readonly object[] = [step(['ben'])]): Promise<Story> {
  const story = await openStory();
  await story.define('Sign-off', steps);
  return story;
}

/** Replays all rows, including those that a preview wouldn't offer. */
async function replayAll(story: Story): Promise<number> {
  const keys = story.stored('notification').map(({ key }) => key);
  return accepted(await story.admin('notifications/replay', { keys })).queued;
}

describe('a search', () => {
  it('applies each filter', async () => {
    const story = await withReview([step(['ben', 'dev'])]);
    await story.start('Sign-off');
    await story.settle(2);
    const between = story.sandbox.clock.now() - 1_000;
    await story.start('Sign-off', { place: RETURN_POLICY });
    const found = async (filter: NotificationFilter): Promise<string> =>
      (await search(story, filter)).rows.map(({ subjectFilter }) => subjectFilter).join(' ');

    expect(await found({ person: ben.accountId })).toBe('50001 SHOP-1');
    expect(await found({ status: 'fallen-back', order: 'oldest' })).toBe('SHOP-1 50001');
    expect(await found({ subject: ' shop-1 ' })).toBe('SHOP-1 SHOP-1');
    expect(await found({ subject: 'SHOP-1', technical: true })).toBe('SHOP-1 SHOP-1 SHOP-1');
    expect(await found({ subject: 'https://site.example/wiki/spaces/A/pages/50001/B', status: 'sent' })).toBe('50001');
    expect(await found({ from: between, workspace: TEAM })).toBe('50001');
    expect(await found({ to: between, type: 'request' })).toBe('SHOP-1 SHOP-1');
    expect(await found({ product: 'confluence' })).toBe('50001 50001');
    expect(await found({ type: 'reminder' })).toBe('');
    expect(await found({ subject: 'SHOP-2' })).toBe('');
  });

  it.each([
    [{ subject: 'SHOP-999' }, 'subject'],
    [{ subject: 'checkout' }, 'subject'],
    [{ from: 2, to: 1 }, 'to'],
    [{ person: ' ' }, 'person'],
  ])('refuses the filter %j', async (filter, field) => {
    expect(await (await openStory()).admin('notifications/search', filter)).toMatchObject({ ok: false, field });
  });
});

describe('the explanation of why a person got no message', () => {
  const group = defaultWorld.groups.find(({ members }) => members.includes(cleo.accountId));

  it.each([
    ['listed by name', {}],
    ['in a group', { asks: { type: 'group', groups: [{ id: group?.id, name: group?.name }] } }],
  ])('gives the reason for excluding an approver who is %s', async (_how, asks) => {
    const story = await withReview([step(['ben', 'cleo'], { exclude: ['last-editor'], ...asks })]);
    await story.editPage(RETURN_POLICY.id, cleo.accountId, { text: 'Sixty days.' });
    await story.start('Sign-off', { place: RETURN_POLICY });

    expect((await search(story, { person: cleo.accountId })).rows).toMatchObject([
      { kind: 'request', status: 'suppressed', reason: expect.stringContaining('edited the page') },
    ]);
    expect(story.messages('cleo')).toEqual([]);
  });

  it('gives a reason for each step if the person has no notification', async () => {
    const story = await withReview([step(['ben']), step(['cleo'], { name: 'Legal' })]);
    await story.start('Sign-off');

    expect((await search(story, { person: cleo.accountId, subject: 'SHOP-1' })).notes).toEqual([
      'Sign-off, step “Review”: This person isn’t an approver or a delegate.',
      'Sign-off, step “Legal”: The step hasn’t started yet.',
    ]);
  });

  it('explains the router’s choice', async () => {
    const story = await openWorkStory();
    await story.report();
    const about = (person: string): Promise<NotificationPage> => search(story, { person, subject: 'SHOP-3' });

    expect(await about(ben.accountId)).toMatchObject({ notes: [], rows: [{ subject: 'SHOP-3 Cart is empty' }] });
    expect((await about(cleo.accountId)).notes).toEqual(['Routing: Another member was next.']);
    expect((await about(dev.accountId)).notes).toEqual([
      'Routing: This person wasn’t a candidate in the pool Support.',
    ]);
  });
});

describe('the stored copy of a message', () => {
  it('stays as it was after the message is updated', async () => {
    const story = await withReview();
    await story.start('Sign-off');
    const { at } = await story.press('ben', 'approve');

    const detail = await newestTo(story, ben.accountId);
    expect(textOf(detail)).toMatch(/Approval requested.*Release checkout.*\[Approve\]/);
    expect(detail.updatedAt).toBeGreaterThanOrEqual(at);
  });

  it('matches the email, with account IDs in place of names', async () => {
    const story = await withReview([step(['dev'])]);
    await story.start('Sign-off');

    const [mail] = story.mailsTo('dev');
    const { text = [] } = (await newestTo(story, dev.accountId)).sent ?? {};
    expect(text).toContainEqual({ person: ada.accountId });
    expect(text.map((part) => (typeof part === 'string' ? part : 'Ada Brook')).join('')).toBe(
      `${mail?.subject}\n\n${mail?.text}`.trim(),
    );
  });

  it('keeps the wording that the site had at the time, and names people only by account on every surface', async () => {
    const story = await openStory();
    const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    await story.define('Sign-off', [step(['ben', 'cleo', 'dev'])], { terms: { delivery } });
    await story.admin('mechanism/save', { usual: 'both', allowed: [] });
    const id = 'approval.request';
    accepted(await story.admin('templates/save', { id, text: { label: 'Von {{requester}}', body: '*Bitte* lesen' } }));
    await story.start('Sign-off');
    accepted(await story.admin('templates/save', { id }));
    for (const who of ['ben', 'cleo', 'dev'] as const) await story.decide(who, 'approve', 'Looks fine');
    await story.settle();

    expect(await textsTo(story, ben.accountId)).toContainEqual(expect.stringMatching(/Von .*Bitte lesen/));
    expect(await textsTo(story, ada.accountId)).toContainEqual(expect.stringMatching(`${dev.accountId}.*Looks fine`));
    expect(JSON.stringify(story.stored('notification'))).not.toMatch(/Castle|Brook|Dale|Ellis|@someone/);
  });

  it('omits the name of a person who is only mentioned in the text', async () => {
    const story = await openWorkStory({ members: ['ben', 'dev'] });
    await story.report();
    await story.answer('ben', 'reassign', { who: `person:${dev.accountId}`, reason: 'Not my area' });

    expect(story.mailsTo('dev').at(-1)?.text).toContain('Ben Castle');
    expect(JSON.stringify(story.stored('notification'))).not.toMatch(/Castle|Brook|Ellis/);
  });

  it('never contains an external approver’s link', async () => {
    const story = await openStory();
    await story.start('Supplier contract', { place: RETURN_POLICY });

    expect(textOf(await newestTo(story, SUPPLIER))).toContain('[link]');
    expect(JSON.stringify(story.stored('notification'))).not.toContain('/public/');
  });

  it('is hidden, like the title, from an admin who can’t open the subject', async () => {
    const story = await withReview();
    await story.start('Sign-off');
    await story.start('Sign-off', { place: RETURN_POLICY });
    story.sandbox.jira.restrict('SHOP-1', WITHOUT_ADA, ben.accountId);
    story.sandbox.confluence.restrict(RETURN_POLICY.id, WITHOUT_ADA, ben.accountId);

    const { rows } = await search(story);
    const details = await Promise.all(rows.map(({ key }) => story.admin('notifications/get', { key })));
    expect(details).toMatchObject([{ ok: true }, { ok: true }]);
    expect(JSON.stringify([rows, details])).not.toMatch(/SHOP-1|checkout|Return policy/);
    expect(JSON.stringify(await story.history())).not.toContain('Return policy');
    expect(await story.admin('notifications/search', { subject: 'SHOP-1' })).toMatchObject({ ok: false });
  });

  it('is hidden if the admin can’t open one of the work items that it lists', async () => {
    const story = await openWorkStory({ members: ['ben'] });
    await story.report(5);
    expect(textOf(await newestTo(story, ben.accountId))).toContain('SHOP-7');
    expect((await search(story, { subject: 'SHOP-7' })).rows).toMatchObject([{ subject: 'Several work items' }]);

    story.sandbox.jira.restrict('SHOP-7', WITHOUT_ADA, ben.accountId);

    expect(textOf(await newestTo(story, ben.accountId))).toBe('null');
  });
});

describe('a replay', () => {
  it('sends one working message to each person who missed it, no matter how often it is requested', async () => {
    const story = await withReview([step(['ben', 'cleo'])]);
    await story.start('Sign-off', { place: SHOP_2 });
    await whileRefused(story, () => story.start('Sign-off'));
    await story.decide('cleo', 'approve');

    const { rows } = accepted(await story.admin('notifications/preview-replay'));
    expect(Object.fromEntries(rows.map(({ recipient, obstacle = 'none' }) => [recipient, obstacle]))).toEqual({
      [PEOPLE.ada.accountId]: 'The message is no longer needed.',
      [ben.accountId]: 'none',
      [cleo.accountId]: 'The message is no longer needed.',
    });
    expect((await Promise.all([replayAll(story), replayAll(story)])).sort()).toEqual([0, 1]);
    await story.sandbox.drain();
    expect(await replayAll(story)).toBe(0);

    expect([story.messages('ben').length, story.messages('cleo').length]).toEqual([2, 1]);
    await story.press('ben', 'approve');
    expect((await story.approval()).state).toBe('approved');
  });

  it('sends a work offer even if the replay task is lost', async () => {
    const story = await openWorkStory();
    await whileRefused(story, () => story.report());
    story.sandbox.faults.add([{ at: 'queue:push', kind: 'server-error' }]);

    await expect(replayAll(story)).rejects.toThrow();
    await story.settle(11);

    expect(story.read('ben')).toEqual([expect.stringContaining('[accept]')]);
    expect(await newestTo(story, ben.accountId)).toMatchObject({ replayed: { by: ada.accountId } });
  });

  it('skips an unconfirmed Slack post whose fallback email was refused', async () => {
    const story = await withReview();
    story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'timeout', effect: 'after' }]);
    await whileRefused(story, () => story.start('Sign-off'));

    expect((await newestTo(story, ben.accountId)).obstacle).toContain('may have arrived');
    expect(await replayAll(story)).toBe(0);
  });

  it('leaves out an email that the mail service never confirmed', async () => {
    const story = await openStory();
    story.sandbox.faults.add([{ at: 'egress:*', kind: 'server-error', times: 99 }]);
    await story.start('Supplier contract', { place: RETURN_POLICY });
    await story.settle();

    expect((await newestTo(story, SUPPLIER)).obstacle).toContain('may have arrived');
  });
});
