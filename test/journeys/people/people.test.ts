import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { DAY_MS } from '../../../src/base/shared/durations';
import { linkAnyway } from '../../support/links';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_2, type Story, step } from '../../support/story';
import { openWorkStory, readable } from '../../support/work-story';

const [ADA, BEN, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];

function deactivate({ sandbox }: Story, accountId: string): void {
  sandbox.jira.setActive(accountId, false);
  sandbox.confluence.setActive(accountId, false);
}

const approvalsOf = async (story: Story, accountId: string) =>
  accepted(await story.admin('person/approvals', { accountId })).rows;
const namesFor = async (story: Story, search: object) =>
  accepted(await story.admin('people/search', search)).rows.map(({ name }) => name);

it('distinguishes a step skipped by its condition from a step that hasn’t started yet', async () => {
  const story = await openStory();
  const forBugs = step(['ben'], { name: 'Bugs', when: { op: 'is', fact: 'type', values: ['Bug'] } });
  await story.define('Launch', [forBugs, step(['cleo']), step(['ben'], { name: 'Last' })]);
  await story.start('Launch');

  expect(await approvalsOf(story, BEN)).toMatchObject([{ stage: 'left-out' }, { stage: 'ahead' }]);
});

it('shows what is blocked by a deactivated person, and lets an admin reassign one approval', async () => {
  const story = await openStory();
  await story.define('Launch', [step(['ben'])]);
  await story.define('Either', [step(['ben', 'cleo'], { quorum: { type: 'any' } }), step(['ben'], { name: 'Last' })]);
  const { id } = await story.start('Launch', { place: RETURN_POLICY });
  await story.start('Either', { place: SHOP_2 });
  deactivate(story, BEN);

  // Health and People don't wait for the approvals' daily lookup.
  expect(accepted(await story.admin('people/attention')).inactive).toMatchObject([
    { name: 'Ben Castle', approvals: 2, stuck: 1, stopped: [id] },
  ]);
  expect(await namesFor(story, { filter: 'deactivated' })).toEqual(['Ben Castle']);
  expect(await namesFor(story, { text: 'castle' })).toEqual(['Ben Castle']);

  await story.hours(25);
  expect(await approvalsOf(story, BEN)).toMatchObject([
    { approvalId: id, role: 'approver', isStuck: true, canReassign: true },
    { stepName: 'Review', role: 'approver', isNeeded: false },
    { stepName: 'Last', role: 'later', isNeeded: true, canReassign: false },
  ]);
  expect(accepted(await story.admin('person/places', { accountId: BEN })).definitions).toContainEqual(
    expect.objectContaining({
      name: 'Launch',
      roles: [{ role: 'approver', stepName: 'Review', approvers: 1, isNeeded: true }],
    }),
  );

  const change = { approvalId: id, step: 0, from: BEN, to: CLEO, reason: 'Ben left', requestId: 'request-a' };
  accepted(await story.admin('person/reassign', change));
  accepted(await story.admin('person/reassign', change));
  expect(await story.admin('person/reassign', { ...change, to: DEV, requestId: 'request-b' })).toMatchObject({
    error: expect.stringContaining('no longer waits'),
  });
  await story.sandbox.drain();

  expect(story.headlines('cleo').filter((line) => line?.includes('Return policy'))).toHaveLength(1);
  expect(accepted(await story.decide('cleo', 'approve', { place: RETURN_POLICY })).state).toBe('approved');
});

it('hides a work item that the admin can’t open, and reassigns only if both people can open it', async () => {
  const story = await openStory();
  await story.define('Launch', [step(['ben'])]);
  const { id } = await story.start('Launch');
  const change = { approvalId: id, step: 0, from: BEN, to: CLEO, reason: 'Busy', requestId: 'request-a' };
  const restrictTo = (...users: string[]) =>
    story.sandbox.jira.restrict('SHOP-1', { users: [...users, APP_ACCOUNT.accountId] }, ADA);

  restrictTo(ADA, BEN);
  await story.settle(1);
  expect(await story.admin('person/reassign', change)).toMatchObject({ ok: false, field: 'to' });

  restrictTo(BEN, CLEO);
  const rows = await approvalsOf(story, BEN);
  expect(rows).toMatchObject([{ subject: { title: 'A work item you can’t open' }, canReassign: false }]);
  expect(JSON.stringify(rows)).not.toMatch(/SHOP|checkout/);
  expect(await story.admin('person/reassign', change)).toMatchObject({
    error: expect.stringContaining('You can’t open'),
  });
});

it('lets an admin name a delegate, and attributes it to the admin in the audit log', async () => {
  const story = await openStory();
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch');
  const from = story.sandbox.clock.now();
  const absence = { accountId: BEN, from, until: from + DAY_MS, definitions: 'all' };
  deactivate(story, DEV);

  expect(await story.admin('person/save-absence', { ...absence, to: [DEV] })).toMatchObject({ field: 'to' });
  const [saved] = accepted(await story.admin('person/save-absence', { ...absence, to: [CLEO] }));
  await story.settle(1);
  expect(await approvalsOf(story, CLEO)).toMatchObject([{ role: 'delegate' }]);
  expect(await story.own('delegations/list', 'ben')).toMatchObject({ value: [{ enteredBy: ADA }] });

  expect(accepted(await story.admin('person/remove-absence', { accountId: BEN, id: saved?.id }))).toEqual([]);
  await story.settle(1);
  expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: false });
  expect(accepted(await story.admin('settings/history')).rows.filter(({ what }) => what === 'Delegate')).toMatchObject([
    { by: ADA, person: BEN, before: CLEO },
    { by: ADA, person: BEN, after: CLEO },
  ]);
});

it('tells a person once that an admin has named a delegate for them', async () => {
  const story = await openStory();
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch', { by: 'cleo' });
  await story.start('Launch', { by: 'cleo', place: SHOP_2 });
  const from = story.sandbox.clock.now();
  const absence = { accountId: BEN, from, until: from + DAY_MS, definitions: 'all', to: [ADA] };

  const [saved] = accepted(await story.admin('person/save-absence', absence));
  accepted(await story.decide('ada', 'approve'));
  accepted(await story.admin('person/remove-absence', { accountId: BEN, id: saved?.id }));
  await story.settle(1);

  expect(
    story
      .messages('ben')
      .map(readable)
      .filter((text) => text.startsWith('Delegate named')),
  ).toEqual([expect.stringContaining('@ada named @ada to decide for you')]);
});

it('reports a person without Slack until an admin links them', async () => {
  const story = await openStory();
  await story.define('Launch', [step(['dev'])]);
  await story.start('Launch');
  await story.settle(1);
  const reported = async () => accepted(await story.admin('people/attention')).withoutSlack.map(({ name }) => name);
  expect(await reported()).toEqual(['Dev Ellis']);
  expect(await namesFor(story, { filter: 'no-slack', text: 'e' })).toContain('Dev Ellis');

  for (const slackUser of ['dev', 'U0NOBODY1'])
    expect(await story.admin('people/link', { accountId: DEV, slackUser })).toMatchObject({ field: 'slackUser' });
  await linkAnyway(story, DEV, PEOPLE.cleo.slack);

  expect(await reported()).toEqual([]);
  expect(await namesFor(story, { filter: 'no-slack' })).not.toContain('Dev Ellis');
});

it('lists a person’s pools, next shift, work, and rules', async () => {
  const story = await openWorkStory();
  const layers = [{ people: [CLEO, BEN], start: '2026-10-12', handOver: '09:00' }];
  accepted(
    await story.admin('schedule/save', { poolId: story.pool, revision: 0, rotation: { timeZone: 'UTC', layers } }),
  );
  await story.report();
  const rest = { name: 'Everything', pool: story.pool, strategy: 'round-robin' };
  const table = {
    rules: [{ ...rest, name: 'From Ben', when: { op: 'is', fact: 'field:reporter', values: [BEN] } }, rest],
  };
  accepted(await story.admin('routing/save', { space: 'SHOP', version: 1, table }));

  const { pools, work, rules } = accepted(await story.admin('person/places', { accountId: BEN }));

  expect(pools.find(({ id }) => id === story.pool)).toMatchObject({
    roles: ['member', 'rotation'],
    nextShift: { from: Date.UTC(2026, 9, 19, 9), hasBegun: false },
  });
  expect(work.items).toMatchObject([{ subject: { key: 'SHOP-3' }, pool: 'Support', isOffer: true }]);
  expect(rules).toEqual([{ space: 'SHOP', index: 0, name: 'From Ben' }]);
});
