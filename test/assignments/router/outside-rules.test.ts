import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { CHLOE, EVA, givenDesk, LEA } from './given-desk';

const DAY_MS = 86_400_000;
const NOT_STARTED = expect.stringMatching(/^Work not started/);
const ASSIGNEE_NEEDED = expect.stringContaining('Assignee needed');

async function givenAssignedAtCreation(rule = {}) {
  const desk = await givenDesk({ pool: { hours: undefined }, rule: { needsAcceptance: false, ...rule } });
  const id = await desk.report({ assignee: { accountId: CHLOE } });
  async function passDays(days: number): Promise<void> {
    for (let n = 0; n < days; n += 1) {
      desk.sandbox.clock.advance(DAY_MS);
      await desk.sandbox.travel(120_000);
    }
  }
  return { ...desk, id, passDays };
}

describe('work that was created with an assignee', () => {
  it('is left alone while the assignee can act', async () => {
    const { id, ...desk } = await givenAssignedAtCreation();

    await desk.passDays(1);

    expect([desk.assignee(id), desk.told('lea')]).toEqual(['chloe', []]);
  });

  it('goes to the next person if the assignee is deactivated', async () => {
    const { id, ...desk } = await givenAssignedAtCreation();

    desk.jira.setActive(CHLOE, false);
    await desk.passDays(2);

    expect(desk.assignee(id)).toBe('ana');
  });

  it('stays assigned, and the lead is asked, if it has started and the assignee loses access', async () => {
    const { id, ...desk } = await givenAssignedAtCreation();
    await desk.after(desk.jira.start(id, CHLOE));

    await desk.after(desk.jira.restrict(id, { users: [APP_ACCOUNT.accountId, EVA, LEA] }, EVA));

    expect([desk.assignee(id), desk.told('lea')]).toEqual(['chloe', [ASSIGNEE_NEEDED]]);
  });

  it('stays assigned, and the lead is asked, if the assignee is away for days', async () => {
    const { id, ...desk } = await givenAssignedAtCreation();

    await desk.type('chloe', 'away for 5 days');
    await desk.passDays(1);

    expect([desk.assignee(id), desk.told('lea')]).toEqual(['chloe', [ASSIGNEE_NEEDED]]);
    expect(desk.jira.workItem(id)?.properties['baton-assignment']).toMatchObject({ state: 'claimed' });
  });

  it('is listed for an assignee who goes away, so that they can hand it over', async () => {
    const { id, ...desk } = await givenAssignedAtCreation();

    await desk.type('chloe', 'away from wednesday until friday');
    await desk.press('chloe', 'hand-over-work');

    expect([desk.asked(id), desk.told('lea')]).toEqual(['ana', []]);
  });

  it('is reported to the lead ten minutes after the assignee’s absence begins', async () => {
    const desk = await givenAssignedAtCreation();
    await desk.type('chloe', 'away until friday');
    expect(desk.told('lea')).toEqual([]);

    await desk.story.settle(11);

    expect(desk.told('lea')).toEqual([ASSIGNEE_NEEDED]);
  });

  it('is reported to the lead if the assignee is already away', async () => {
    const desk = await givenDesk();
    await desk.type('chloe', 'away until friday');

    await desk.report({ assignee: { accountId: CHLOE } });
    await desk.story.settle(11);

    expect(desk.told('lea')).toEqual([ASSIGNEE_NEEDED]);
  });

  it('is subject to the rule’s time to start, and shows the rule’s pool in JQL', async () => {
    const { id, ...desk } = await givenAssignedAtCreation({ startMinutes: 20 });

    await desk.story.settle(45);

    expect([desk.told('chloe'), desk.told('lea')]).toEqual([[NOT_STARTED], [NOT_STARTED]]);
    expect(desk.jira.workItem(id)?.properties['baton-assignment']).toMatchObject({ pool: 'Support' });
  });

  it('has no time to start in shadow mode', async () => {
    const desk = await givenAssignedAtCreation({ startMinutes: 20, mode: 'shadow' });

    await desk.story.settle(45);

    expect(desk.told('chloe')).toEqual([]);
  });

  it('ignores a time to start that is added to the rule later', async () => {
    const desk = await givenAssignedAtCreation();
    await desk.story.hours(2);
    await desk.rules([{ pool: desk.poolId, startMinutes: 20 }]);

    await desk.passDays(2);

    expect(desk.told('chloe')).toEqual([]);
  });
});

it('applies the time to start to a person who was assigned while the rule waited for automation', async () => {
  const desk = await givenDesk({ rule: { waitSeconds: 120, startMinutes: 20 } });
  const id = await desk.report();
  expect(desk.asked(id)).toBeUndefined();

  await desk.after(desk.jira.assign(id, CHLOE, EVA));
  await desk.story.settle(25);

  expect(desk.told('chloe')).toEqual([NOT_STARTED]);
});
