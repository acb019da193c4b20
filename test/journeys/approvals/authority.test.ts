import { afterEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { defaultWorld, type World } from '../../../sandbox/world/world';
import type { Answer, ApprovalAction, ApprovalView, BulkResult, DefinitionView } from '../../../src/app/contract';
import { openApi } from '../../support/api-client';
import { openMacro } from '../../support/sign-offs';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { inJiraSpace, SPACE_ADMINS } from '../../support/space-admins';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
} from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const [SHOP, WARE] = ['10000', '10010'];
const WARE_1: Place = { kind: 'work-item', id: '10090' };
const PRIVATE = 'ben@private.example';
const EXCLUDES_REQUESTER = { exclude: ['requester'] };

/** Ada is a Jira admin. Ben administers the Jira space SHOP, but not WARE, and the Confluence space Policies. */
const world: World = {
  ...defaultWorld,
  groups: [...defaultWorld.groups, { id: SPACE_ADMINS, name: 'space-admins', members: [ben.accountId] }],
  roles: defaultWorld.roles.map((role) =>
    role.name === 'Administrators'
      ? { ...role, actors: [...role.actors, { projectId: SHOP, groupId: SPACE_ADMINS }] }
      : role,
  ),
  workItems: defaultWorld.workItems.flatMap((each) =>
    each.key === 'SHOP-1' ? [each, { ...each, id: WARE_1.id, key: 'WARE-1', projectId: WARE }] : each,
  ),
  spaces: defaultWorld.spaces.map((each) => (each.key === 'POL' ? { ...each, admins: [ben.accountId] } : each)),
};

let story: Story;
afterEach(() => story.sandbox.close());

type Start = { by?: PersonName; place?: Place; more?: Record<string, unknown> };

async function givenApproval(steps: readonly object[], { by = 'dev', place = SHOP_1, more }: Start = {}) {
  story = await openStory({ world });
  await story.define('Finance', steps, more);
  return story.start('Finance', { by, place });
}

const idOf = (who: string): string => Object.entries(PEOPLE).find(([name]) => name === who)?.[1].accountId ?? who;
const reassign = (from: string, to: string, more: object = {}): ApprovalAction => ({
  type: 'reassign',
  step: 0,
  from: idOf(from),
  to: idOf(to),
  reason: 'Away.',
  ...more,
});
const add = (who: string): ApprovalAction => ({ type: 'add-approver', step: 0, who: idOf(who), reason: 'Knows it.' });
const remove = (who: string): ApprovalAction => ({ type: 'remove-approver', step: 0, who: idOf(who) });
const errorOf = (answer: Answer<unknown>): string => (answer.ok ? 'accepted' : answer.error);
const askedIn = ({ steps }: ApprovalView, index = 0) =>
  steps[index]?.approvers.flatMap(({ id, left }) => (left === undefined ? [id] : []));
const allowExternal = async () => accepted(await story.admin('space-policy/save', { allowsExternal: true }));
const wordsTo = (who: PersonName): string => story.messages(who).map(wordsOf).join('\n');

describe('the answer of a start', () => {
  it.each([SHOP_1, RETURN_POLICY])('tells a Jira admin whom they may reassign and add on a $kind', async (place) => {
    const { may } = await givenApproval([step(['cleo'])], { by: 'ada', place });

    expect(may).toMatchObject({ reassign: [{ step: 0 }], addTo: [0] });
  });

  it('leaves those rights unchecked for a caller who reads them later', async () => {
    story = await openStory({ world });
    const input = { definitionId: await story.define('Finance', [step(['cleo'])]), requestId: 'request-1' };

    const view = accepted(await story.onItem('approvals/start', 'ada', { ...input, readsRightsLater: true }));

    expect(view).toMatchObject({ isUnchecked: true, may: { reassign: [], addTo: [] } });
  });
});

describe('an admin of a space', () => {
  it.each([SHOP_1, RETURN_POLICY])('has only a requester’s rights on their own request on a $kind', async (place) => {
    await givenApproval([step(['cleo'], EXCLUDES_REQUESTER)], { by: 'ben', place });
    await allowExternal();

    expect((await story.approval('ben', place)).may).toMatchObject({ reassign: [], addTo: [], askByAddress: false });
    for (const action of [reassign('cleo', PRIVATE), reassign('cleo', 'dev'), add(PRIVATE), add('dev')])
      expect(errorOf(await story.act('ben', action, place))).toContain('Ask a Jira admin');
    expect(askedIn(await story.approval('ben', place))).toEqual([cleo.accountId]);

    accepted(await story.cancel('ben', place));
    expect(errorOf(await story.act('ben', { type: 'delete' }, place))).toContain('Ask a Jira admin');
  });

  it('gives a seat to a colleague, but not to themselves, the requester or an email address', async () => {
    await givenApproval([step(['cleo'])]);

    for (const action of [reassign('cleo', 'ben'), reassign('cleo', 'dev'), add('ben'), add('dev')])
      expect(errorOf(await story.act('ben', action))).toContain('can’t choose themselves or the requester');
    expect(errorOf(await story.act('ben', reassign('cleo', PRIVATE)))).toContain('hasn’t allowed external approvers');
    expect((await story.approval('ben')).may.askByAddress).toBe(false);
    expect(askedIn(accepted(await story.act('ben', reassign('cleo', 'ada'))))).toEqual([ada.accountId]);

    await allowExternal();
    expect((await story.approval('ben')).may.askByAddress).toBe(true);
    expect(errorOf(await story.act('ben', add(PRIVATE)))).toBe('accepted');
  });

  it('can take a seat if the definition belongs to their space', async () => {
    story = await openStory({ world });
    const definition = { name: 'Ours', steps: [step(['cleo'])] };
    accepted(await inJiraSpace(story)<DefinitionView>('save', { definition }));
    await story.start('Ours', { by: 'dev' });

    expect(askedIn(accepted(await story.act('ben', reassign('cleo', 'ben'))))).toEqual([ben.accountId]);
  });

  it('can’t get a seat back as the delegate of the person they gave it to', async () => {
    await givenApproval([step(['cleo'])]);
    const now = story.sandbox.clock.now();
    const rule = { to: [ben.accountId], from: now, until: now + 86_400_000, definitions: 'all' };
    accepted(await story.own('delegations/save', 'ada', rule));

    accepted(await story.act('ben', reassign('cleo', 'ada')));

    expect((await story.decide('ben', 'approve')).ok).toBe(false);
    expect((await story.approval()).state).toBe('pending');
  });

  it('gains no rights by moving a work item from the definition’s space into their own', async () => {
    const more = { scope: { type: 'chosen', projects: ['WARE'] } };
    await givenApproval([step(['cleo'])], { place: WARE_1, more });
    await story.moveToProject('WARE-1', ben.accountId, 'SHOP');

    expect((await story.approval('ben', WARE_1)).may).toMatchObject({ reassign: [], cancel: false, restart: false });
    for (const action of [reassign('cleo', 'ada'), add('ada'), { type: 'cancel' }, { type: 'restart' }] as const)
      expect((await story.act('ben', action, WARE_1)).ok, action.type).toBe(false);
    expect(await story.approval('ben', WARE_1)).toMatchObject({ state: 'pending' });
  });

  it('can’t use a delegation to let a former requester decide', async () => {
    const { id } = await givenApproval([
      step(['ben'], { name: 'First' }),
      step([], { asks: { type: 'external', emails: [PRIVATE] } }),
    ]);
    const replacement = { person: dev.accountId, to: ada.accountId, reason: 'Changed teams', requestId: 'replace-1' };
    accepted(await story.admin('replacement/start', { ...replacement, places: [{ kind: 'approval', id }] }));
    await story.settle(5);
    expect(accepted(await story.decide('ben', 'approve')).requester).toBe(ada.accountId);
    const now = story.sandbox.clock.now();
    const rule = { to: [dev.accountId], from: now, until: now + 86_400_000, definitions: 'all' };
    accepted(await story.own('delegations/save', 'cleo', rule));

    accepted(await story.act('ben', reassign(`mailto:${PRIVATE}`, 'cleo', { step: 1 })));

    expect((await story.decide('dev', 'approve')).ok).toBe(false);
    expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
  });

  it('reassigns in bulk only in the spaces that they administer, in either order', async () => {
    const inShop = await givenApproval([step(['cleo'])]);
    const inWare = await story.start('Finance', { by: 'dev', place: WARE_1 });
    const run = async (functionKey: string, input: object) =>
      accepted(await story.own<BulkResult[]>(functionKey, 'ben', input)).map(({ because }) => because ?? 'done');

    const approvalIds = [inWare.id, inShop.id];
    expect(await run('all/remind', { approvalIds, requestId: 'request-a' })).toEqual(['not-allowed', 'done']);
    const approvals = approvalIds.toReversed().map((approvalId) => ({ approvalId, from: cleo.accountId }));
    const input = { approvals, to: ada.accountId, reason: 'Away.', requestId: 'request-b' };
    expect(await run('all/reassign', input)).toEqual(['done', 'not-allowed']);
  });
});

it.each([SHOP_1, RETURN_POLICY])('lets a Jira admin keep all rights on their own request on a $kind', async (place) => {
  await givenApproval([step(['cleo'])], { by: 'ada', place });

  expect((await story.approval('ada', place)).may.askByAddress).toBe(true);
  expect(errorOf(await story.act('ada', add(PRIVATE), place))).toBe('accepted');
  expect(errorOf(await story.act('ada', reassign('cleo', 'ada'), place))).toBe('accepted');
});

describe('a step that excludes the requester', () => {
  const address = defaultWorld.people.find(({ accountId }) => accountId === dev.accountId)?.email ?? '';

  it.each([address, address.toUpperCase(), address.replace('@', '+approvals@')])('doesn’t ask %s', async (own) => {
    const asks = { type: 'external', emails: [own, PRIVATE] };
    await givenApproval([step([], { asks, ...EXCLUDES_REQUESTER })]);

    expect(askedIn(await story.approval())).toEqual([`mailto:${PRIVATE}`]);
    expect(story.sandbox.mail.all().map(({ to }) => to.address)).toEqual([PRIVATE]);
  });

  it('doesn’t store the requester’s email address unless the step lists it', async () => {
    await givenApproval([step([], { asks: { type: 'external', emails: [PRIVATE] }, ...EXCLUDES_REQUESTER })]);

    expect(JSON.stringify([story.stored('approval'), story.audited()])).not.toContain(address);
  });
});

describe('a token', () => {
  it('reassigns to anyone but its creator', async () => {
    const { id } = await givenApproval([step(['cleo'])]);
    const api = await openApi(story);
    const to = (who: PersonName) =>
      api.post(`/v1/approvals/${id}/reassign`, { from: cleo.accountId, to: idOf(who), reason: 'Away.' });

    expect(await to('ada')).toMatchObject({ outcome: '409 token-creator', error: { field: 'to' } });
    expect((await to('ben')).outcome).toBe('200');
  });

  it('can’t request approval for someone who can’t open the subject', async () => {
    const { id } = await givenApproval([step(['cleo'])]);
    const api = await openApi(story);
    const users = [ada.accountId, cleo.accountId, APP_ACCOUNT.accountId];
    story.sandbox.jira.restrict(SHOP_1.id, { users }, ada.accountId);
    const about = { subject: { kind: 'work-item', key: 'SHOP-1' }, requester: dev.accountId };

    const answers = [
      await api.post('/v1/approvals', { ...about, definition: 'Finance' }),
      await api.post('/v1/direct-requests', { ...about, approvers: [cleo.accountId] }),
      await api.post(`/v1/approvals/${id}/restart`, {}),
    ];

    expect(answers.map(({ outcome }) => outcome)).toEqual(Array(3).fill('400 requester-without-access'));
    expect(story.stored('approval')).toHaveLength(1);
  });
});

describe('the requester of a direct request', () => {
  async function givenDirect(...people: readonly PersonName[]): Promise<void> {
    story = await openStory();
    const input = { definitionId: 'def-direct', chosen: [{ step: 0, people: people.map(idOf) }] };
    accepted(await story.onItem('approvals/start', 'cleo', { ...input, requestId: 'request-0' }));
    await story.sandbox.drain();
  }

  it('adds and swaps people, and a restart asks the updated list', async () => {
    await givenDirect('ben');

    accepted(await story.act('cleo', add('dev')));
    accepted(await story.act('cleo', reassign('ben', 'ada')));
    accepted(await story.decide('ada', 'approve'));

    expect(await story.approval('cleo')).toMatchObject({ state: 'pending' });
    expect(errorOf(await story.act('cleo', add(PRIVATE)))).toContain('Only an admin');
    expect(errorOf(await story.act('cleo', add('cleo')))).toContain('asked for this approval');
    accepted(await story.act('cleo', { type: 'restart' }));
    expect(askedIn(await story.approval('cleo'))).toEqual([dev.accountId, ada.accountId]);
  });

  it('removes an undecided person, which notifies them and can approve the request', async () => {
    await givenDirect('ada', 'ben');
    accepted(await story.decide('ada', 'approve'));

    expect((await story.approval('cleo')).may.remove).toEqual([{ step: 0, from: ben.accountId }]);
    expect((await story.approval('dev')).may.remove).toBeUndefined();
    expect((await story.act('dev', remove('ben'))).ok).toBe(false);
    expect((await story.act('cleo', remove('ada'))).ok).toBe(false);
    expect(accepted(await story.act('cleo', remove('ben'))).state).toBe('approved');
    expect(wordsTo('ben')).toContain(`<@${cleo.slack}> removed you as an approver`);
  });

  it('keeps a removed person from deciding, and can’t remove the last approver', async () => {
    await givenDirect('ada', 'ben');

    accepted(await story.act('cleo', remove('ben')));
    await story.hours(25);

    expect((await story.decide('ben', 'approve')).ok).toBe(false);
    expect(errorOf(await story.act('cleo', remove('ada')))).toContain('One approver has to remain');
    expect(accepted(await story.decide('ada', 'approve')).state).toBe('approved');
  });

  it('can’t get rid of a person who has objected, even in an earlier round', async () => {
    await givenDirect('ada', 'ben');
    accepted(await story.decide('ben', 'request-changes', 'Too expensive.'));
    accepted(await story.act('cleo', { type: 'resubmit', step: 0 }));

    for (const action of [remove('ben'), reassign('ben', 'dev')])
      expect(errorOf(await story.act('cleo', action))).toContain('they stay an approver');
    expect((await story.approval('cleo')).may.reassign).toEqual([{ step: 0, from: ada.accountId }]);
  });

  it.each([
    ['reject', 1],
    ['request-changes', 1],
    ['reject', 2],
  ] as const)('can’t drop a person who chose “%s” by restarting %i times', async (decision, restarts) => {
    await givenDirect('ada', 'ben');
    accepted(await story.decide('ben', decision, 'Too expensive.'));
    for (let n = 0; n < restarts; n += 1) {
      await story.settle(10);
      accepted(await story.act('cleo', { type: 'restart' }));
    }

    for (const action of [remove('ben'), reassign('ben', 'dev')])
      expect(errorOf(await story.act('cleo', action))).toContain('they stay an approver');
    accepted(await story.act('cleo', remove('ada')));
    expect(accepted(await story.decide('ben', 'approve')).state).toBe('approved');
  });

  it.each([
    ['replaces', reassign('ben', 'dev'), 'pending'],
    ['removes', remove('ben'), 'approved'],
  ])('%s a deactivated person', async (_verb, action, state) => {
    await givenDirect('ada', 'ben');
    story.sandbox.jira.setActive(ben.accountId, false);
    await story.hours(49);
    accepted(await story.decide('ada', 'approve'));

    expect((await story.approval('cleo')).may.reassign).toEqual([{ step: 0, from: ben.accountId }]);
    const after = accepted(await story.act('cleo', action));

    expect(after.state).toBe(state);
    expect(after.steps[0]?.deadlock).toBeUndefined();
  });

  it('moves the due date so that the request is no longer overdue, and removes the date', async () => {
    await givenDirect('ben');
    const dayIn = (days: number) => new Date(story.sandbox.clock.now() + days * 86_400_000).toISOString().slice(0, 10);
    const move = (by: PersonName, dueOn?: string) => story.act(by, { type: 'move-due-date', dueOn });
    accepted(await move('cleo', dayIn(0)));
    await story.hours(30);
    expect((await story.approval('cleo')).overdueSince).toBeDefined();

    expect(await move('cleo', dayIn(-1))).toMatchObject({ ok: false, field: 'dueOn' });
    expect((await move('ben', dayIn(3))).ok).toBe(false);
    const moved = accepted(await move('cleo', dayIn(3)));

    expect([moved.dueOn, moved.overdueSince]).toEqual([dayIn(3), undefined]);
    expect(wordsOf(story.requests('ben')[0] ?? story.message('ben'))).not.toContain('Overdue');
    expect(accepted(await move('cleo')).steps[0]?.dueAt).toBeUndefined();
  });

  it('is the only kind of requester who can change the approvers or the due date', async () => {
    await givenApproval([step(['ada', 'cleo'])]);

    for (const action of [add('ben'), reassign('ada', 'ben'), remove('ada'), { type: 'move-due-date' }] as const)
      expect(errorOf(await story.act('dev', action))).toContain('Ask a Jira admin');
  });
});

describe('a Jira admin', () => {
  const REASON = 'Finance no longer signs these.';
  const removal = (who: string): ApprovalAction => ({
    type: 'remove-approver',
    step: 0,
    who: idOf(who),
    reason: REASON,
  });
  const dayIn = (days: number) => new Date(story.sandbox.clock.now() + days * 86_400_000).toISOString().slice(0, 10);
  const extension = (days: number): ApprovalAction => ({ type: 'move-due-date', dueOn: dayIn(days) });
  const byEmail = { asks: { type: 'external', emails: [PRIVATE, 'eve@partner.example'] } };
  const mails = () => story.sandbox.mail.all().filter(({ to }) => to.address === PRIVATE);

  it.each([
    ['restart', 'restarting'],
    ['cancel', 'cancelling'],
  ] as const)('gives a reason to %s that can’t be taken for that of an earlier removal', async (type, doing) => {
    await givenApproval([step(['ben', 'cleo'])]);
    accepted(await story.act('ada', removal('ben')));

    accepted(await story.act('ada', { type, reason: 'New quote.' }));

    expect(wordsTo('cleo')).toContain(`as an approver.\nReason for ${doing}: New quote.`);
  });

  it('removes an approver, which closes their request and is named in the outcome and the audit log', async () => {
    await givenApproval([step(['ben', 'cleo'])]);
    accepted(await story.decide('cleo', 'approve'));

    expect((await story.approval('ben')).may.remove).toBeUndefined();
    expect(errorOf(await story.act('ben', removal('ben')))).toContain('Ask a Jira admin');
    expect(errorOf(await story.act('ada', removal('cleo')))).toContain('This person has decided');
    const after = accepted(await story.act('ada', removal('ben')));

    expect(after).toMatchObject({ state: 'approved', steps: [{ approvers: [{ removal: { reason: REASON } }, {}] }] });
    expect(story.messages('ben').flatMap(choicesOf)).not.toContain('approve');
    expect(wordsTo('ben')).toContain(`<@${ada.slack}> removed you as an approver`);
    expect(wordsTo('ben')).toContain(REASON);
    expect(story.mailsTo('dev').at(-1)?.text).toContain('Ada Brook removed Ben Castle as an approver');
    expect(JSON.stringify(story.comments())).toContain('as an approver');
    expect(JSON.stringify(story.audited())).toContain(REASON);

    story.sandbox.closeAccount(ada.accountId);
    await story.hours(72);
    const stored = JSON.stringify(['approval', 'audit', 'notification'].map(story.stored));
    expect([stored.includes(REASON), stored.includes(ada.accountId)]).toEqual([false, false]);
  });

  it('is named for a removal, although a customized template expects the requester', async () => {
    await givenApproval([step(['ben', 'cleo'])]);
    const text = { label: 'Not yours', body: '{{#to}}Ask {{to}}.{{/to}}{{^to}}{{requester}} took you off.{{/to}}' };
    accepted(await story.admin('templates/save', { id: 'approval.place-taken', text }));

    accepted(await story.act('ada', removal('ben')));

    expect(wordsTo('ben')).not.toContain('took you off');
    expect(wordsTo('ben')).toContain(`<@${ada.slack}> removed you as an approver`);
  });

  it('removes an approver from a page until the approval is restarted', async () => {
    const place = RETURN_POLICY;
    await givenApproval([step(['ben', 'cleo'], EXCLUDES_REQUESTER)], { place });

    accepted(await story.act('ada', remove('ben'), place));
    await story.hours(25);

    expect(askedIn(await story.approval('ada', place))).toEqual([cleo.accountId]);
    expect((await openMacro(story, 'dev')).signOffs[0]?.rows).toMatchObject([
      { person: ben.accountId, decision: 'Removed by an admin' },
      { person: cleo.accountId },
    ]);
    accepted(await story.act('dev', { type: 'restart' }, place));
    expect(askedIn(await story.approval('ada', place))).toEqual([ben.accountId, cleo.accountId]);
  });

  it('has the moderator told after removing the last person who hasn’t voted', async () => {
    const vote = { options: [{ name: 'Monday' }, { name: 'Friday' }], moderator: dev.accountId };
    await givenApproval([step(['ben', 'cleo'], { vote })]);
    accepted(await story.decide('cleo', 'vote', { options: [0] }));

    accepted(await story.act('ada', removal('ben')));

    expect(story.mailsTo('dev').at(-1)?.text).toMatch(/close the vote/i);
  });

  it('extends a due date, and an external approver’s link with it, until they are removed', async () => {
    await givenApproval([step([], { ...byEmail, deadline: { dueInMinutes: 60 } })]);
    const link = /https:\S+\/public\/\S+/.exec(mails()[0]?.text ?? '')?.[0] ?? '';
    const canDecide = async () =>
      (await (await story.sandbox.webTrigger(link, { method: 'GET' })).text()).includes('<form');

    expect((await story.approval('ben')).may.moveDueDate).toBeUndefined();
    expect(errorOf(await story.act('ben', extension(3)))).toContain('Ask a Jira admin');
    accepted(await story.act('ada', extension(3)));
    expect(await story.act('ada', extension(2))).toMatchObject({ ok: false, field: 'dueOn' });
    await story.hours(3);
    expect(await canDecide()).toBe(true);

    accepted(await story.act('ada', removal(`mailto:${PRIVATE}`)));
    expect(await canDecide()).toBe(false);
    expect(mails().at(-1)?.text).toContain('no longer an approver');
  });
});

describe('a reassignment into a second step', () => {
  const byGroup = step([], { name: 'Legal', asks: { type: 'group', groups: [{ id: SPACE_ADMINS, name: 'admins' }] } });

  it.each([
    ['lists', step(['ben'], { name: 'Legal' })],
    ['will look up', byGroup],
  ])('requires confirmation in the form if a later step %s the person', async (_how, later) => {
    await givenApproval([step(['cleo']), later]);

    const asked = await story.act('ada', reassign('cleo', 'ben', { asksFirst: true }));

    expect(asked).toMatchObject({ ok: false, field: 'asksFirst' });
    expect(askedIn(accepted(await story.act('ada', reassign('cleo', 'ben'))))).toEqual([ben.accountId]);
    expect(errorOf(await story.act('ada', reassign('ben', 'dev', { asksFirst: true })))).toBe('accepted');
  });

  it('requires confirmation in bulk and on a person’s page', async () => {
    const { id: approvalId } = await givenApproval([step(['ben']), step(['cleo'], { name: 'Legal' })]);
    accepted(await story.decide('ben', 'approve'));
    const change = { to: ben.accountId, reason: 'Away.', asksFirst: true, requestId: 'request-a' };
    const place = { approvalId, from: cleo.accountId };
    const inBulk = (more: object) => story.own('all/reassign', 'ada', { ...change, approvals: [place], ...more });

    expect(await story.admin('person/reassign', { ...change, ...place, step: 1 })).toMatchObject({
      field: 'asksFirst',
    });
    expect(accepted(await inBulk({}))).toMatchObject([{ outcome: 'skipped', because: 'second-step' }]);
    expect(accepted(await inBulk({ asksFirst: false }))).toMatchObject([{ outcome: 'done' }]);
  });

  it.each([
    ['is refused without', {}, 'cleo'],
    ['is accepted with', { 'second-step': ['yes'] }, 'ben'],
  ])('%s the confirmation checkbox selected in the Slack form', async (_result, tick, asked) => {
    await givenApproval([step(['cleo']), step(['ben'], { name: 'Legal' })]);

    await story.press('cleo', 'reassign-approval');
    await story.submit('cleo', { person: ben.slack, reason: 'Away.', ...tick });

    expect(askedIn(await story.approval())).toEqual([idOf(asked)]);
    expect(wordsTo('cleo').includes('also has a say in another step')).toBe(asked === 'cleo');
  });
});

it('notifies a person whose seat is reassigned, and mentions the change in the outcome', async () => {
  await givenApproval([step(['cleo'])], { by: 'ada' });

  accepted(await story.act('ben', reassign('cleo', 'dev')));
  accepted(await story.act('dev', reassign('dev', 'ben')));
  accepted(await story.decide('ben', 'approve'));

  expect(wordsTo('cleo')).toContain(`<@${ben.slack}> reassigned this approval from you to Dev Ellis.`);
  expect(JSON.stringify(story.mailsTo('dev'))).not.toContain('from you to');
  expect(wordsTo('ada')).toContain(`Approved by <@${ben.slack}>, in place of <@${cleo.slack}>.`);
  expect(JSON.stringify(story.comments())).toContain('in place of');
});
