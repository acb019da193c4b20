import { describe, expect, it } from 'vitest';
import { simulateAssignedWork } from '../../../bench/stock';
import { measured } from '../../../bench/usage';
import { ANA, EVA, givenDesk } from '../../assignments/router/given-desk';
import { accepted, PEOPLE } from '../../support/story';

type Desk = Awaited<ReturnType<typeof givenDesk>>;

it('reads assigned work once when routing is turned on, and hardly at all while it is idle', async () => {
  const [few, many] = [await simulateAssignedWork(10), await simulateAssignedWork(110)];
  const each = (what: keyof typeof few): number => (many[what] - few[what]) / 100;

  expect([each('load'), each('savingAgain')]).toEqual([1, 0]);
  expect(each('turningOn')).toBeLessThan(1.1);
  expect(Math.max(each('day'), each('compareNow'))).toBeLessThanOrEqual(0.2);
}, 60_000);

describe('a comparison of work that was idle at the last one', () => {
  async function compare({ story, sandbox }: Desk): Promise<number> {
    accepted(await story.admin('reconciliation/start'));
    return (await measured(sandbox, () => story.settle(2))).usage.points;
  }

  async function givenIdle(count = 1): Promise<{ desk: Desk; id: string }> {
    const desk = await givenDesk({ pool: { name: 'Support "A"', capacity: 20 } });
    const id = await desk.held();
    for (let n = 1; n < count; n += 1) await desk.held();
    await desk.story.hours(2);
    await compare(desk);
    return { desk, id };
  }

  const lose = ({ sandbox }: Desk, event: string) =>
    sandbox.faults.add([{ at: `event:avi:jira:${event}:issue`, kind: 'delay', delayMs: 1e10 }]);

  it('costs the same for twelve accepted work items of three people as for three', async () => {
    const three = await compare((await givenIdle(3)).desk);

    expect(await compare((await givenIdle(12)).desk)).toBe(three);
  });

  it('finds a flag whose event was lost, also after a comparison that did not finish', async () => {
    const { desk, id } = await givenIdle();
    lose(desk, 'updated');
    await desk.jira.flag(id, true, ANA);
    await desk.story.settle(15);
    desk.sandbox.faults.add([{ at: 'queue:deliver:commands', kind: 'delay', delayMs: 1e10 }]);
    await compare(desk);
    await desk.story.settle(30);
    expect(desk.state(id).item.isFlagged).toBeUndefined();

    await compare(desk);

    expect(desk.state(id).item.isFlagged).toBe(true);
  });

  it('finds the one work item that Baton can no longer see', async () => {
    const { desk, id } = await givenIdle(12);
    lose(desk, 'updated');
    await desk.after(desk.jira.restrict(id, { users: [EVA] }, PEOPLE.ada.accountId));

    await compare(desk);

    expect(desk.state(id).postponed?.isHidden).toBe(true);
  });

  it.each([
    [{ state: 'closed' }, 0],
    [{ pool: 'Other' }, 0],
    [{ offeredTo: EVA }, 0],
    [{ rule: 'Other' }, 14],
  ])(
    'restores a property that was changed to %o within %i days',
    async (change, days) => {
      const { desk, id } = await givenIdle();
      const property = () => desk.jira.workItem(id)?.properties['baton-assignment'];
      const before = property();
      const url = `${desk.sandbox.world.site.url}/rest/api/3/issue/${id}/properties/baton-assignment`;
      const request = new Request(url, { method: 'PUT', body: JSON.stringify({ ...Object(before), ...change }) });
      expect((await desk.after(desk.jira.fetch(request, { type: 'user', accountId: EVA }))).ok).toBe(true);

      await desk.story.hours(days * 24);
      await compare(desk);

      expect(property()).toEqual(before);
    },
    60_000,
  );

  it('offers work that arrived with an assignee who has since left', async () => {
    const desk = await givenDesk();
    const id = await desk.report({ assignee: { accountId: ANA } });
    await desk.story.hours(2);
    await compare(desk);
    desk.jira.setActive(ANA, false);

    await desk.story.hours(24);

    expect(desk.state(id).routing?.pool).toBe(desk.poolId);
  });
});
