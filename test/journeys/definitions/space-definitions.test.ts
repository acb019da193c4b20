import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { DefinitionActivity, DefinitionRow, DefinitionView, GalleryItem } from '../../../src/app/contract';
import { wordsOf } from '../../support/slack-reading';
import {
  inConfluenceSpace,
  inJiraSpace,
  SPACE_ADMINS,
  type SpaceSettings,
  worldWithSpaceAdmins,
} from '../../support/space-admins';
import {
  accepted,
  openStory,
  PEOPLE,
  type Place,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  SHOP_2,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const SUPPLIER = 'signatory@supplier.example';
const EXTERNAL = step([], { asks: { type: 'external', emails: [SUPPLIER] } });
const IN_RELEASES = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
const OWNER_LOCKED_OUT = 'can’t confirm that its owner can open';

let story: Story;
let shop: SpaceSettings;
let policies: SpaceSettings;

beforeEach(async () => {
  story = await openStory({ world: worldWithSpaceAdmins });
  shop = inJiraSpace(story);
  policies = inConfluenceSpace(story);
});
afterEach(() => story.sandbox.close());

const review = (more: object = {}) => ({ name: 'Review', steps: [step(['dev'])], ...more });
const save = async (settings: SpaceSettings, more: object = {}): Promise<string> =>
  accepted(await settings<DefinitionView>('save', { definition: review(more) })).id;
const allowExternal = async (allowsExternal: boolean) =>
  accepted(await story.admin('space-policy/save', { allowsExternal }));
const mailsToSupplier = () => story.sandbox.mail.all().filter(({ to }) => to.address === SUPPLIER);
const deadReasons = async () => (await story.history('dead')).map(({ reason }) => reason);

function hideFromOwner({ kind, id }: Place): void {
  const users = [ada.accountId, dev.accountId, APP_ACCOUNT.accountId];
  story.sandbox[kind === 'page' ? 'confluence' : 'jira'].restrict(id, { users }, ada.accountId);
}

describe('the rights of a space’s admin', () => {
  it('cover only that space’s definitions, even if a space in another product has the same key', async () => {
    const id = await save(shop, { scope: { type: 'global' } });
    const ofSite = await story.define('Elsewhere', [step(['dev'])], { scope: { type: 'chosen', projects: ['WARE'] } });
    const input = { definition: review(), archived: true, subject: { kind: 'work-item', id: 'SHOP-1' } };

    for (const name of ['get', 'save', 'check', 'archive', 'export', 'dry-run']) {
      for (const other of [inJiraSpace(story, 'WARE'), inConfluenceSpace(story, 'SHOP')])
        expect(await other(name, { ...input, id }), name).toMatchObject({ ok: false, field: 'id' });
      expect(await shop(name, { ...input, id: ofSite }), name).toMatchObject({ ok: false, field: 'id' });
    }
    expect(accepted(await shop<DefinitionView>('get', { id })).form.scope).toEqual({
      type: 'chosen',
      projects: ['SHOP'],
      projectIds: { SHOP: '10000' },
      spaces: [],
    });
  });

  it('are checked on every call', async () => {
    const id = await save(shop);
    story.sandbox.jira.setMembers(SPACE_ADMINS, []);
    const input = { id, definition: review(), archived: true, query: '', subject: { kind: 'page', id: '50001' } };

    for (const name of 'space list activity get save check archive dry-run export gallery groups roles channels'.split(
      ' ',
    )) {
      expect(await shop(name, input), name).toMatchObject({ ok: false, field: 'admin' });
      expect(await policies(name, input, 'ben'), name).toMatchObject({ ok: false, field: 'admin' });
    }
  });

  it('work in Confluence without Jira, and don’t extend to a hidden page in a test run', async () => {
    const [group] = accepted(await policies<readonly object[]>('groups', { query: 'fin' }));
    const definition = review({ steps: [step([], { asks: { type: 'group', groups: [group] } })] });
    const test = (kind: string, id: string) => policies('dry-run', { definition, subject: { kind, id } });
    await save(policies, definition);
    await story.start('Review', { place: RETURN_POLICY });
    await story.settle(1);

    const examples = accepted(await policies<readonly GalleryItem[]>('gallery'));
    expect(examples.slice(0, 3).map(({ key }) => key)).toEqual(['simple', 'document-review', 'policy-page']);
    expect(Object.values(accepted(await policies<DefinitionActivity>('activity')).open)).toEqual([1]);
    expect(await test('page', '50001')).toMatchObject({ value: { problems: [], steps: [{}] } });
    expect(await test('work-item', 'SHOP-1')).toMatchObject({ error: 'Enter the link to a page in this space.' });
    hideFromOwner(RETURN_POLICY);
    expect(await test('page', '50001')).toMatchObject({ ok: false, field: 'subject.id' });
  });

  it('cover only confirmed channels, and a copy of a site definition omits all other channels', async () => {
    const definition = review({ terms: { delivery: IN_RELEASES } });
    expect(await shop('save', { definition, confirmsChannels: true })).toMatchObject({
      field: 'terms.delivery.channel',
    });

    const shared = await story.define('Launch', [step(['dev'])], { terms: { delivery: IN_RELEASES } });
    await story.admin('slack/confirm-channel', { teamId: TEAM, channel: RELEASES });
    expect(await shop('channels')).toMatchObject({ value: [{ channels: [{ name: 'releases' }] }] });
    expect(await shop('save', { definition })).toMatchObject({ ok: true });

    await story.admin('slack/stop-channel', { teamId: TEAM, channel: RELEASES });
    expect(JSON.stringify(accepted(await shop('get', { id: shared })))).not.toContain('releases');
    await story.start('Review');
    expect(story.messages('ben')).toEqual([]);
  });
});

describe('a definition of a space', () => {
  it('keeps its space and its owner when a Jira admin edits it', async () => {
    const id = await save(shop);
    const definition = review({ description: 'Edited', scope: { type: 'global' } });

    const saved = accepted(await story.admin('definitions/save', { id, definition }));

    expect(saved).toMatchObject({ space: { key: 'SHOP' }, form: { scope: { projects: ['SHOP'] } } });
    hideFromOwner(SHOP_1);
    await expect(story.start('Review')).rejects.toThrow(OWNER_LOCKED_OUT);
  });

  it('is still listed, but doesn’t start, while Baton may not browse users', async () => {
    await save(shop);
    story.sandbox.jira.letAppBrowseUsers(false);
    story.sandbox.clock.advance(25 * 3_600_000);

    expect(await shop('activity')).toMatchObject({ value: { problems: {} } });
    await expect(story.start('Review')).rejects.toThrow(OWNER_LOCKED_OUT);
  });

  it('passes to the admin who restores it, and flags a deactivated approver', async () => {
    const id = await save(shop);
    await shop('archive', { id, archived: true });
    accepted(await shop('archive', { id, archived: false }, 'ada'));
    hideFromOwner(SHOP_1);

    expect(await story.start('Review')).toMatchObject({ state: 'pending' });
    story.sandbox.jira.setActive(dev.accountId, false);
    story.sandbox.clock.advance(25 * 3_600_000);
    expect(accepted(await shop<DefinitionActivity>('activity'))).toMatchObject({
      deactivated: { [id]: ['Dev Ellis'] },
      deactivatedIds: { [id]: [dev.accountId] },
    });
  });

  it('suggests an unused name', async () => {
    await save(shop);

    expect(await policies('save', { definition: review() })).toMatchObject({
      faults: [{ field: 'name', problem: expect.stringContaining('Try “Review (POL)”') }],
    });
  });

  it('leaves a running approval alone if its restart is refused', async () => {
    await save(shop);
    await story.start('Review');
    hideFromOwner(SHOP_1);

    expect(await story.act('ada', { type: 'restart' })).toMatchObject({
      error: expect.stringContaining(OWNER_LOCKED_OUT),
    });
    expect((await story.approval()).state).toBe('pending');
  });

  it('reports a refused automatic start to its owner and under Health, without naming the subject', async () => {
    const id = await save(shop, { startWhen: { op: 'is', fact: 'label', values: ['review'] } });
    for (const place of [SHOP_1, SHOP_2]) hideFromOwner(place);
    await story.settle(1);

    for (const key of ['SHOP-1', 'SHOP-2']) await story.labelItem(key, ada.accountId, { add: 'review' });

    expect((await story.panel()).approvals).toEqual([]);
    expect(story.messages('ben').map(wordsOf)).toEqual([expect.stringContaining('Didn’t start automatically')]);
    expect(JSON.stringify(story.messages('ben'))).not.toMatch(/SHOP-\d/);
    expect(accepted(await story.admin('health/names'))).toMatchObject([{ id, problem: expect.any(String) }]);
  });

  it.each([
    ['has moved out', () => story.moveToProject('SHOP-1', ada.accountId, 'WARE'), 'has left that space'],
    ['is hidden from its owner', async () => hideFromOwner(SHOP_1), 'its owner can open'],
  ])('runs no action on a subject that %s', async (_what, change, reason) => {
    const onApproved = [
      { type: 'add-label', label: 'signed' },
      { type: 'comment', text: 'Ship it' },
    ];
    await save(shop, { terms: { onApproved } });
    await story.start('Review');
    await change();

    accepted(await story.decide('dev', 'approve'));
    await story.settle(1);

    expect(JSON.stringify(story.sandbox.jira.workItem(SHOP_1.id))).not.toMatch(/"signed"|Ship it/);
    expect(await deadReasons()).toEqual([expect.stringContaining(reason), expect.stringContaining(reason)]);
    expect(story.messages('ada').map(wordsOf).join()).toContain(reason);
  });

  it('runs its actions, until its owner is deactivated before a renewal', async () => {
    const terms = { onApproved: [{ type: 'add-label', label: 'signed' }], validity: { days: 2, renewDaysBefore: 1 } };
    const id = await save(shop, { terms });
    await story.start('Review');
    await story.decide('dev', 'approve');
    expect(story.sandbox.jira.workItem('SHOP-1')?.labels).toContain('signed');

    story.sandbox.jira.setActive(ben.accountId, false);
    story.sandbox.clock.advance(25 * 3_600_000);
    await story.settle(10);

    expect((await story.panel()).approvals).toHaveLength(1);
    expect(story.messages('ada').map(wordsOf).join()).toContain('the definition’s owner had access');
    expect(accepted(await story.admin('definitions/activity')).problems[id]).toContain('deactivated');
    accepted(await story.admin('definitions/save', { id, definition: review({ terms }) }));
    expect(await story.start('Review', { place: SHOP_2 })).toMatchObject({ state: 'pending' });
  });

  it('stops posting in a channel once its owner has lost access', async () => {
    await story.admin('slack/confirm-channel', { teamId: TEAM, channel: RELEASES });
    await save(shop, { steps: [step(['dev']), step(['ada'], { name: 'Second', delivery: IN_RELEASES })] });
    await story.start('Review');
    story.sandbox.jira.setActive(ben.accountId, false);

    await story.decide('dev', 'approve');
    await story.settle(1);

    expect(story.requests('ada')).toHaveLength(1);
    expect(story.messages('ada').map(({ channel }) => channel)).not.toContain(RELEASES);
  });

  it('never gets the ID in a file that the space’s admin imports', async () => {
    const definition = JSON.stringify({ baton: 'approval-definition', format: 1, ...review({ id: 'def-wanted' }) });

    const saved = accepted(await shop<DefinitionView>('save', { definition, isImport: true, newId: 'def-wanted' }));

    expect(saved.id).not.toBe('def-wanted');
  });

  it('is restored to its space from a site file, without replacing a site definition', async () => {
    await allowExternal(true);
    const id = await save(policies, { steps: [EXTERNAL] });
    await story.settle(1);
    const items: { kind: string; name: string }[] = JSON.parse(accepted(await story.admin('site/export')).json).items;
    const [policy, item] = ['Definitions of spaces', 'Review'].map((name) => items.find((each) => each.name === name));
    const importing = async (wanted: unknown) => accepted(await story.admin('site/import', { item: wanted })).outcome;
    expect(await importing(item)).toBe('same');
    await policies('archive', { id, archived: true });
    await allowExternal(false);
    await story.settle(1);

    expect(await importing(item)).toBe('blocked');
    expect(await story.admin('site/preview', { item, earlier: [policy] })).toMatchObject({ value: { outcome: 'new' } });
    expect([await importing(policy), await importing(item)]).toEqual(['changed', 'new']);
    expect(await importing({ ...item, name: 'Purchase' })).toBe('blocked');
    expect(accepted(await policies<readonly DefinitionRow[]>('list')).filter(({ space }) => space)).toMatchObject([
      { name: 'Review' },
    ]);
  });
});

describe('external approvers in a space', () => {
  it('need a Jira admin’s permission to be named, added, or asked', async () => {
    const steps = [step(['dev']), { ...EXTERNAL, name: 'Supplier' }];
    const place = RETURN_POLICY;
    expect(await policies('save', { definition: review({ steps }) })).toMatchObject({ field: 'steps[1].asks' });
    await allowExternal(true);
    await save(policies, { steps });
    await story.start('Review', { place });
    await allowExternal(false);

    const [who, reason] = ['mailto:cleo@home.example', 'Knows more'];
    for (const action of [
      { type: 'add-approver', step: 0, who, reason },
      { type: 'reassign', step: 0, from: dev.accountId, to: who, reason },
    ] as const)
      expect(await story.act('cleo', action, place)).toMatchObject({
        error: expect.stringContaining('hasn’t allowed'),
      });
    await expect(story.start('Review', { place })).rejects.toThrow('hasn’t allowed');
    await story.decide('dev', 'approve', { place });
    await story.settle(1);

    expect(mailsToSupplier()).toEqual([]);
    expect(story.messages('ada').map(wordsOf).join()).toContain('hasn’t allowed external approvers');
    expect(accepted(await story.admin('settings/history')).rows).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ by: ada.accountId, after: 'not allowed' }),
        expect.objectContaining({ by: cleo.accountId, after: 'Policies (Confluence space POL)' }),
      ]),
    );
  });

  it('can’t read a page that has left the space, even if the event is lost', async () => {
    const { sandbox } = story;
    await allowExternal(true);
    await save(policies, { steps: [EXTERNAL] });
    await story.start('Review', { place: RETURN_POLICY });
    const [link = ''] = /https:\S+\/public\/\S+/.exec(mailsToSupplier()[0]?.text ?? '') ?? [];
    sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]);
    const elsewhere = sandbox.world.spaces.find(({ key }) => key !== 'POL')?.id ?? '';
    sandbox.confluence.move(RETURN_POLICY.id, elsewhere, ada.accountId);

    expect((await sandbox.webTrigger(link, { method: 'GET' })).status).toBe(403);
  });

  it('get no notice containing a link while external approvers are turned off', async () => {
    const place = RETURN_POLICY;
    await allowExternal(true);
    await save(policies, { steps: [step(['dev']), { ...EXTERNAL, name: 'Supplier' }] });
    await story.start('Review', { place });
    await allowExternal(false);
    await story.decide('dev', 'approve', { place });

    await story.editPage(place.id, ada.accountId, { text: 'Returns are free.' });
    await story.settle(30);
    await story.cancel('ada', place);
    await story.settle(30);

    expect(mailsToSupplier().map(({ text }) => text)).toEqual([]);
  });

  it('are still notified of the end of a request sent before external approvers were turned off', async () => {
    await allowExternal(true);
    await save(policies, { steps: [EXTERNAL] });
    await story.start('Review', { place: RETURN_POLICY });
    await allowExternal(false);

    await story.cancel('ada', RETURN_POLICY);
    await story.settle(30);

    expect(mailsToSupplier()).toHaveLength(2);
  });

  it('can’t open their link once the page is hidden from the owner', async () => {
    await allowExternal(true);
    await save(policies, { steps: [EXTERNAL] });
    await story.start('Review', { place: RETURN_POLICY });
    const [link = ''] = /https:\S+\/public\/\S+/.exec(mailsToSupplier()[0]?.text ?? '') ?? [];
    const visit = async () => (await story.sandbox.webTrigger(link, { method: 'GET' })).text();
    expect(await visit()).toContain('Return policy');

    hideFromOwner(RETURN_POLICY);

    expect(await visit()).not.toContain('Return policy');
  });
});
