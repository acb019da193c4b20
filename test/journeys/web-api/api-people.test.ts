import { describe, expect, it } from 'vitest';
import type { World } from '../../../sandbox/world/world';
import { openApi } from '../../support/api-client';
import { account, openHelpDesk, slackUser, worldWith } from '../../support/help-desk';
import { accepted, PEOPLE, TEAM } from '../../support/story';

const WORLD = worldWith(['ana', 'bert', 'chloe', 'eva', 'lea']);
const START = { definition: 'Release approval', subject: { kind: 'work-item', key: 'SHOP-1' } };
const STRANGERS = { 'email address': 'nemo@lighthouse.example', 'Slack ID': 'U0NEMO001' };

const emailOf = (name: string) => `${name}@lighthouse.example`;

/** SHOP-3 is offered to Ana. */
async function given(world: World = WORLD) {
  const desk = await openHelpDesk({ world });
  const pool = await desk.pool();
  await desk.rules([{ pool }]);
  const id = await desk.report();
  const api = await openApi(desk.story);
  const act = (action: string, body: object) => desk.after(api.post(`/v1/assignments/SHOP-3/${action}`, body));
  const offeredTo = (person: string) => api.get(`/v1/assignments?list=offered&person=${encodeURIComponent(person)}`);
  return { desk, pool, id, api, act, offeredTo };
}

describe.each([
  ['email address', emailOf],
  ['email address in capitals', (name: string) => emailOf(name).toUpperCase()],
  ['Slack ID', slackUser],
  ['Slack ID with its workspace', (name: string) => `${TEAM}:${slackUser(name)}`],
])('a person’s %s', (_kind, named) => {
  it('works wherever an account ID does', async () => {
    const { desk, id, api, act, offeredTo } = await given();

    expect((await offeredTo(named('ana'))).assignments).toMatchObject([{ offer: { to: account('ana') } }]);
    await act('decline', { person: named('ana') });
    expect(desk.asked(id)).toBe('bert');
    await act('reassign', { to: named('chloe') });
    await act('accept', { person: named('chloe') });
    expect(desk.assignee(id)).toBe('chloe');
    const { approval } = await api.post('/v1/approvals', { ...START, requester: named('eva') });
    expect(approval.requester).toBe(account('eva'));
  });
});

it.each([
  ['email address', emailOf('eva')],
  ['Slack ID', slackUser('eva')],
] as const)('treats a person’s %s as unknown if they are ineligible for the call', async (kind, eva) => {
  const { desk, id, api, act, offeredTo } = await given();
  desk.sandbox.jira.deny('SHOP', 'ASSIGNABLE_USER', [account('eva')]);
  const hidden = { ...START, subject: { kind: 'work-item', key: 'SHOP-99' } };
  const refusalsOf = async (person: string) => [
    await offeredTo(person),
    await act('accept', { person }),
    await act('decline', { person }),
    await act('reassign', { to: person }),
    await api.post('/v1/approvals', { ...hidden, requester: person }),
  ];

  const refusals = await refusalsOf(eva);

  expect(refusals).toEqual(await refusalsOf(STRANGERS[kind]));
  expect(refusals.map(({ outcome }) => outcome)).toEqual([...Array(4).fill('400 person-unknown'), '404 no-subject']);
  expect(refusals[0]?.error).toMatchObject({
    field: 'person',
    message: `Baton found no member of a pool with this ${kind}. Check it, or send the account ID.`,
  });
  expect(desk.asked(id)).toBe('ana');
  expect(JSON.stringify(desk.story.stored('request'))).not.toContain(eva);
});

it('refuses an email address that two accounts share, unless only one of them has the offer', async () => {
  const twin = { accountId: account('twin'), name: 'Ana Twin', email: emailOf('ana'), admin: false, active: true };
  const { desk, id, api, act } = await given({ ...WORLD, people: [...WORLD.people, twin] });

  expect(await api.post('/v1/approvals', { ...START, requester: emailOf('ana') })).toMatchObject({
    outcome: '400 person-ambiguous',
    error: { field: 'requester' },
  });
  await act('accept', { person: emailOf('ana') });
  expect(desk.assignee(id)).toBe('ana');
});

it('accepts an offer for a person whose email address Jira’s search can’t find', async () => {
  const email = 'x42@lighthouse.example';
  const people = WORLD.people.map((each) => (each.accountId === account('ana') ? { ...each, email } : each));
  const { desk, id, act } = await given({ ...WORLD, people });

  await act('accept', { person: email });

  expect(desk.assignee(id)).toBe('ana');
});

it('refuses a Slack ID matched only by email if admins require more trust to act from Slack', async () => {
  const { desk, act } = await given();
  accepted(await desk.story.admin('people/save-settings', { actTrust: 'verified' }));

  expect((await act('accept', { person: slackUser('ana') })).outcome).toBe('400 person-unknown');
});

it.each(['Ana Lopez', 'ana@', '@ana', '<@U1ANAXXXX>', ''])('refuses “%s”, and says what to send', async (person) => {
  const desk = await openHelpDesk();
  const api = await openApi(desk.story);

  expect((await api.post('/v1/assignments/SHOP-3/accept', { person })).error?.message).toBe(
    'person must be an account ID, an email address, or a Slack ID',
  );
});

it('doesn’t look up email addresses for an automation rule unless it runs as an admin', async () => {
  const { sandbox } = await openHelpDesk();
  const startFor = (requester: string, accountId: string) =>
    sandbox.automate({
      action: 'start-approval',
      inputs: { definition: START.definition, workItemKey: 'SHOP-1', requester },
      accountId,
    });

  for (const requester of [emailOf('ana'), STRANGERS['email address']])
    expect(JSON.stringify(await startFor(requester, account('eva')))).toContain('Only an admin');
  expect(JSON.stringify(await startFor(emailOf('ana'), PEOPLE.ada.accountId))).toContain('pending');
});

it('lists the pools with their leads and members, a page at a time', async () => {
  const { desk, pool, api } = await given();
  const members = ['ana', 'bert', 'chloe'].map(account);
  expect((await api.get('/v1/pools')).pools).toEqual([{ id: pool, name: 'Support', lead: account('lea'), members }]);

  for (let n = 1; n <= 25; n += 1) await desk.pool({ name: `Pool ${n}` });
  const first = await api.get('/v1/pools');
  const second = await api.get(`/v1/pools?cursor=${first.cursor}`);

  expect(new Set([...first.pools, ...second.pools].map(({ name }) => name)).size).toBe(26);
  expect([first.pools.length, second.pools.length, second.cursor]).toEqual([25, 1, undefined]);
});

const HIDDEN_ADDRESS = 'office7@example.com';

it.each([
  ['requester', '/v1/approvals', { ...START, requester: HIDDEN_ADDRESS }],
  ['approver', '/v1/direct-requests', { subject: START.subject, approvers: [emailOf('bert'), HIDDEN_ADDRESS] }],
])('asks for a repeat if only Slack could say who the %s is, and Slack is at its limit', async (_role, path, body) => {
  const { desk, api } = await given();
  const { faults } = desk.story.sandbox;
  faults.add([{ at: 'slack:users.lookupByEmail', kind: 'rate-limited', retryAfterSeconds: 60, times: 20 }]);

  const { outcome, error } = await api.post(path, body);

  expect([outcome, Object(error).message]).toEqual(['500 failed', expect.stringMatching(/Slack.*same request again/)]);
  expect(desk.story.stored('approval')).toEqual([]);
});
