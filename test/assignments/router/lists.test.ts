import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { InboxView } from '../../../src/app/contract';
import { read, slackUser } from '../../support/help-desk';
import { accepted, TEAM } from '../../support/story';
import { ANA, BERT, EVA, givenDesk } from './given-desk';

type Desk = Awaited<ReturnType<typeof givenDesk>>;

const leadTasksOf = async (desk: Desk, name = 'lea') =>
  accepted(await desk.call<{ view: InboxView }>(name, 'inbox/watch')).view.leadTasks ?? [];

describe('a lead’s My work', () => {
  it.each([
    ['that no one can take', { skills: ['Payments'] }, /^Nobody in Support has/],
    ['with a suggested assignee', { mode: 'suggest' }, /^Baton suggests ana/],
  ])('lists work %s until she chooses someone', async (_what, rule, cause) => {
    const desk = await givenDesk({ rule });
    const id = await desk.report();
    const [task] = await leadTasksOf(desk);
    expect([read(task?.details.at(-1)), await leadTasksOf(desk, 'ana')]).toEqual([expect.stringMatching(cause), []]);

    const choice = { action: { type: 'assign', to: BERT }, workItemId: id, round: task?.round, requestId: 'from-list' };
    await desk.after(desk.call('lea', 'assignments/act', choice));

    expect([desk.assignee(id), await leadTasksOf(desk)]).toEqual(['bert', []]);
  });

  it('lists each work item of a bundled message', async () => {
    const desk = await givenDesk({ rule: { skills: ['Payments'] } });
    await desk.reportMany(6);

    expect(await leadTasksOf(desk)).toHaveLength(6);
  });

  it('says only that work waits if she can’t open it, and so does App Home', async () => {
    const desk = await givenDesk({ rule: { skills: ['Payments'] } });
    await desk.after(desk.jira.restrict(await desk.report(), { users: [APP_ACCOUNT.accountId, ANA, EVA] }, EVA));
    const lea = { team: TEAM, user: slackUser('lea') };
    await desk.after(desk.sandbox.slack.home(lea));

    for (const list of [await leadTasksOf(desk), desk.sandbox.slack.open(lea).home]) {
      expect(JSON.stringify(list)).toContain('Ask a Jira admin');
      expect(JSON.stringify(list)).not.toMatch(/Voucher|Payments|(?<!browse\/)SHOP-/);
    }
  });
});

describe('Health', () => {
  const heldBackIn = async (desk: Desk) => accepted(await desk.story.admin('routing/held-back'));

  it('counts the work that Baton can no longer open', async () => {
    const desk = await givenDesk();
    desk.jira.restrict(await desk.report(), { users: [EVA] }, EVA);

    await desk.story.settle(40);

    expect(await heldBackIn(desk)).toEqual([{ space: 'SHOP', count: 1, since: expect.any(Number), isCut: false }]);
  });

  it('counts held work while Baton can’t see whether it still has an assignee', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.after(desk.jira.restrict(id, { users: [EVA] }, EVA));
    await desk.story.hours(25);
    expect(await heldBackIn(desk)).toMatchObject([{ space: 'SHOP', count: 1 }]);

    await desk.after(desk.jira.restrict(id, undefined, EVA));
    await desk.story.settle(1);

    expect(await heldBackIn(desk)).toEqual([]);
  });

  it('counts the work that a rule has held back for a working day', async () => {
    const desk = await givenDesk();
    const when = { op: 'is', fact: 'priority', values: ['Medium'] };
    await desk.rules([{ name: 'Triage', when, notYet: true, pool: undefined }, { pool: desk.poolId }]);
    await desk.reportMany(2);
    expect(await heldBackIn(desk)).toEqual([]);

    await desk.story.settle(8 * 60 + 10);

    expect(await heldBackIn(desk)).toMatchObject([{ space: 'SHOP', rule: 'Triage', count: 2 }]);
  });
});
