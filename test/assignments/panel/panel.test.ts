import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { read } from '../../support/help-desk';
import { accepted, SHOP_2 } from '../../support/story';
import { ACCEPT, ANA, BERT, EVA, givenDesk } from '../router/given-desk';

it('offers each viewer only the actions they are allowed to take', async () => {
  const desk = await givenDesk();
  const id = await desk.report();
  desk.jira.deny('SHOP', 'ASSIGN_ISSUES', [BERT]);
  const actionsOf = async (name: string) => (await desk.view(id, name))?.actions.map(({ type }) => type);

  expect(await actionsOf('ana')).toEqual(['accept', 'reassign']);
  expect(await actionsOf('bert')).toEqual([]);
  expect(await actionsOf('eva')).toEqual(['take-over', 'route-again']);
  expect(await actionsOf('lea')).toEqual(['take-over', 'assign', 'reassign', 'route-again']);
});

it('shows an absence only to the absent person, the lead and admins', async () => {
  const desk = await givenDesk();
  await desk.type('ana', 'away until friday');
  const id = await desk.report();

  const notes = await Promise.all(['ana', 'lea', 'ada', 'bert'].map(async (name) => (await desk.notes(id, name)).ana));

  expect(notes).toEqual(['Away', 'Away', 'Away', 'Not available']);
});

it('offers a picker only people who can be assigned, with a first day back for those who may know it', async () => {
  const desk = await givenDesk();
  await desk.type('ana', 'away until friday');
  const id = await desk.report();
  desk.jira.deny('SHOP', 'ASSIGNABLE_USER', [EVA]);
  desk.jira.deny('SHOP', 'ASSIGN_ISSUES', [EVA]);
  const candidatesFor = (name: string) => desk.call(name, 'assignments/candidates', { people: [ANA, BERT, EVA] }, id);
  const [ana, bert] = [
    { id: ANA, isAvailable: false },
    { id: BERT, isAvailable: true },
  ];

  expect(accepted(await candidatesFor('lea'))).toEqual([
    { ...ana, backAt: expect.any(Number), timeZone: expect.any(String) },
    bert,
  ]);
  expect(accepted(await candidatesFor('bert'))).toEqual([ana, bert]);
  expect(await candidatesFor('eva')).toMatchObject({ ok: false });
});

it('says that a member who has left is deactivated', async () => {
  const desk = await givenDesk();
  desk.jira.setActive(BERT, false);
  await desk.sandbox.travel(25 * 3_600_000);

  expect((await desk.notes(await desk.report(), 'lea')).bert).toBe('Deactivated');
});

it('shows and changes nothing for a person who may not see the work item', async () => {
  const desk = await givenDesk();
  const id = await desk.report();
  expect(await desk.call('ana', 'assignments/offers')).toMatchObject({ value: { offers: [{ key: 'SHOP-3' }] } });

  desk.jira.hideProject('SHOP', [ANA]);

  expect(await desk.view(id, 'ana')).toBeNull();
  expect(await desk.call('ana', 'assignments/offers')).toMatchObject({ value: { offers: [] } });
  expect(
    await desk.call('ana', 'assignments/act', { action: ACCEPT, requestId: 'accept-1', workItemId: id }),
  ).toMatchObject({ ok: false });
});

it('ignores permissions claimed in the request payload', async () => {
  const desk = await givenDesk();
  const action = { type: 'assign', to: BERT, isAdmin: true } as const;

  expect(await desk.act(await desk.report(), 'eva', action, { isAdmin: true })).toMatchObject({ ok: false });
});

it('gives a repeated request the same answer', async () => {
  const desk = await givenDesk();
  const id = await desk.report();
  await desk.act(id, 'ana', ACCEPT, { requestId: 'accept-1' });

  expect(await desk.act(id, 'ana', ACCEPT, { requestId: 'accept-1' })).toMatchObject({ value: { holder: ANA } });
});

it('refuses a person or pool that cannot take the work item, and names the field', async () => {
  const desk = await givenDesk();
  const id = await desk.report();
  await desk.after(desk.jira.restrict(id, { users: [APP_ACCOUNT.accountId, ANA, EVA] }, EVA));
  desk.jira.deny('SHOP', 'ASSIGNABLE_USER', [EVA]);
  const refusalOf = (target: object) => desk.act(id, 'ana', { type: 'reassign', ...target });

  expect(await refusalOf({ to: BERT })).toMatchObject({ field: 'to', error: expect.stringContaining('can’t open') });
  expect(await refusalOf({ to: EVA })).toMatchObject({
    field: 'to',
    error: expect.stringContaining('can’t be assigned'),
  });
  expect(await refusalOf({ pool: 'pool-gone' })).toMatchObject({ field: 'pool' });
});

it('routes an older work item on request', async () => {
  const desk = await givenDesk();
  expect(await desk.view(SHOP_2.id)).toMatchObject({ headline: ['No assignee'], repeatsJira: true });

  await desk.act(SHOP_2.id, 'eva', { type: 'route-again' });

  expect(read((await desk.view(SHOP_2.id))?.headline)).toBe('Waiting for ana to accept');
  expect((await desk.view(SHOP_2.id))?.repeatsJira).toBeUndefined();
});

it('does not let a lead end a member’s delegation', async () => {
  const desk = await givenDesk();
  const from = desk.sandbox.clock.now();
  await desk.call('ana', 'delegations/save', { from, until: from + 86_400_000, definitions: 'all', to: [BERT] });

  expect(await desk.call('lea', 'pools/set-away', { id: desk.poolId, person: ANA, backOn: null })).toMatchObject({
    field: 'person',
  });
});

type Desk = Awaited<ReturnType<typeof givenDesk>>;

it.each<[string, (desk: Desk, isShadow: boolean) => Promise<unknown>]>([
  [
    'the rule “Rule 1”',
    (desk, isShadow) => desk.rules([{ pool: desk.poolId, mode: isShadow ? 'shadow' : 'automatic' }]),
  ],
  ['routing in SHOP', (desk, isShadow) => desk.story.admin('routing/switch', { space: 'SHOP', isOn: true, isShadow })],
  [
    'the pool Support',
    (desk, isShadow) => desk.story.admin('pools/switch', { id: desk.poolId, position: isShadow ? 'shadow' : 'on' }),
  ],
])('says that %s is in shadow mode when asked to find an assignee, and keeps its choice', async (cause, setShadow) => {
  const desk = await givenDesk();
  await desk.after(setShadow(desk, true));
  const id = await desk.report();
  const recorded = desk.audit(id);
  const find = async (workItem: string) => accepted(await desk.act(workItem, 'eva', { type: 'route-again' })).notice;

  expect(await find(id)).toContain(`Baton made no offer, because ${cause} is in shadow mode.`);
  expect(desk.audit(id)).toEqual(recorded);
  // An older work item has no choice yet, so it gets one.
  expect(await find(SHOP_2.id)).toContain(cause);
  expect(desk.audit(SHOP_2.id)).toContainEqual(expect.objectContaining({ outcome: 'shadow' }));

  await desk.after(setShadow(desk, false));
  expect([await find(id), desk.asked(id)]).toEqual([undefined, 'ana']);
});
