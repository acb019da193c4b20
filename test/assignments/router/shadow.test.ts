import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { berlin, nameOf, OFFICE_HOURS, read } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ANA, BERT, CHLOE, EVA, givenDesk } from './given-desk';

type Given = NonNullable<Parameters<typeof givenDesk>[0]>;

async function givenShadow({ rule, pool, ...given }: Given = {}) {
  const desk = await givenDesk({
    ...given,
    pool: { hours: OFFICE_HOURS, ...pool },
    rule: { mode: 'shadow', strategy: 'least-loaded', ...rule },
  });
  const explain = async (id: string) => (await desk.view(id))?.explanation;
  return { ...desk, explain, next: async (fields = {}) => nameOf((await explain(await desk.report(fields)))?.chosen) };
}

type Desk = Awaited<ReturnType<typeof givenShadow>>;
const ONE_PLACE = { people: [{ id: ANA }], capacity: 1 };

describe('a choice in shadow mode', () => {
  it('counts as load, so that work is spread as it would be live', async () => {
    const desk = await givenShadow({ pool: { capacity: 4 } });
    for (const id of [BERT, CHLOE, CHLOE]) await desk.report({ assignee: { id } });

    const named: unknown[] = [];
    for (let n = 0; n < 7; n += 1) named.push(await desk.next());

    expect(named).toEqual(['ana', 'bert', 'ana', 'chloe', 'bert', 'ana', 'chloe']);
  });

  it.each<[string, (desk: Desk, id: string) => Promise<unknown>]>([
    ['is closed', (desk, id) => desk.jira.close(id, EVA)],
    ['gets an assignee in Jira', (desk, id) => desk.jira.edit(id, { fields: { assignee: { id: BERT } } }, EVA)],
    ['is taken over', (desk, id) => desk.act(id, 'bert', { type: 'take-over' })],
  ])('stops counting when the work item %s', async (_, change) => {
    const desk = await givenShadow({ pool: ONE_PLACE });
    const id = await desk.report();
    expect(await desk.next()).toBeUndefined();

    await desk.after(change(desk, id));

    expect(await desk.next()).toBe('ana');
  });

  it('stops counting at the end of the next working day', async () => {
    const desk = await givenShadow({
      startAt: berlin(18, '16:00'),
      pool: ONE_PLACE,
      rule: { strategy: 'on-call', keepsCapacity: true },
    });
    await desk.onCall(desk.poolId, 'ana');
    expect(await desk.next()).toBe('ana');

    desk.sandbox.clock.advance(berlin(21, '16:55') - desk.sandbox.clock.now());
    expect(await desk.next()).toBeUndefined();
    await desk.until(berlin(21, '17:01'));
    expect(await desk.next()).toBe('ana');
  });

  it('leaves no turn, load, or topic to a live rule', async () => {
    const prefer = ['component'];
    const payments = { components: [{ name: 'Payments' }] };
    const desk = await givenShadow({ pool: { capacity: 1 }, rule: { prefer } });
    expect([await desk.next(), await desk.next(payments)]).toEqual(['ana', 'bert']);

    await desk.rules([{ pool: desk.poolId, prefer }]);
    const id = await desk.report(payments);

    expect(await desk.notes(id)).toEqual({ ana: '0 of 1 open', bert: '0 of 1 open', chloe: '0 of 1 open' });
    expect(desk.asked(id)).toBe('ana');
  });

  it('goes on from the turns of the live rule', async () => {
    const desk = await givenShadow({ rule: { mode: 'automatic', strategy: 'round-robin' } });
    await desk.after(desk.jira.close(await desk.held(), ANA));
    await desk.rules([{ pool: desk.poolId, mode: 'shadow' }]);

    expect(await desk.next()).toBe('bert');
  });

  it('skips a person who can’t open a restricted work item', async () => {
    const desk = await givenShadow();
    const id = await desk.create();
    await desk.after(desk.jira.restrict(id, { users: [APP_ACCOUNT.accountId, BERT, EVA] }, EVA));

    expect(nameOf((await desk.explain(id))?.chosen)).toBe('bert');
  });
});

describe('the panel in shadow mode', () => {
  it('names the fallback pool’s member if the first pool is full', async () => {
    const desk = await givenShadow({ pool: ONE_PLACE });
    const fallbackPool = await desk.pool({ name: 'Seniors', people: [{ id: BERT }] });
    await desk.rules([{ pool: desk.poolId, fallbackPool }]);
    accepted(await desk.story.admin('pools/switch', { id: desk.poolId, position: 'shadow' }));
    await desk.report();

    expect(read((await desk.explain(await desk.report()))?.summary)).toMatch(
      /^Nobody in the first pool could take .* would choose Seniors, and bert would be next/,
    );
    const { choices } = accepted(await desk.story.admin('switches/preview', { kind: 'pool', id: desk.poolId }));
    expect(choices.map(({ chosen }) => nameOf(chosen))).toEqual(['bert', 'ana']);
    expect([desk.told('bert'), desk.told('lea')]).toEqual([[], []]);
  });

  it('says that work at night would wait for the morning, whether or not someone is away', async () => {
    const desk = await givenShadow({ startAt: berlin(14, '23:00'), pool: ONE_PLACE });
    const present = await desk.explain(await desk.report());
    await desk.type('ana', 'away for 3 days');
    const away = await desk.explain(await desk.report());

    expect(read(present?.summary)).toContain('The work would wait for the next shift, which begins on <time>.');
    expect(present).toMatchObject({ isShadow: true, summary: expect.arrayContaining([{ at: berlin(15, '09:00') }]) });
    expect(away).toEqual(present);
  });

  it.each([
    [{}, 'The work would wait, because everyone was busy or not available.'],
    [{ skills: ['Finnish'] }, 'No member could take the work, so Baton would ask the lead.'],
  ])('says why work would wait under the options %j', async (rule, text) => {
    const desk = await givenShadow({ pool: ONE_PLACE, rule });
    await desk.report();

    expect(read((await desk.explain(await desk.report()))?.summary)).toContain(text);
    expect(desk.told('lea')).toEqual([]);
  });
});

describe('the rules’ Test', () => {
  /** Ana is away on the day on which four work items arrive. */
  async function givenPastAbsence(daysAgo: number) {
    const desk = await givenDesk({ agents: ['ana', 'bert'] });
    await desk.story.admin('routing/switch', { space: 'SHOP', isOn: false });
    await desk.type('ana', 'away for 2 days');
    await desk.reportMany(4);
    desk.sandbox.clock.advance(daysAgo * 86_400_000);
    const table = { rules: [{ name: 'All', pool: desk.poolId, strategy: 'round-robin' }] };
    return { ...desk, input: { space: 'SHOP', table } };
  }
  const takersIn = ({ changes }: { changes: readonly { key: string; after?: string }[] }) =>
    changes.filter(({ key }) => key !== 'SHOP-2').map(({ after }) => nameOf(after));

  it('gives no work to a person who was away then', async () => {
    const desk = await givenPastAbsence(9);
    const view = accepted(await desk.story.admin('routing/test', desk.input));

    expect([takersIn(view), view.unknownAbsences]).toEqual([['bert', 'bert', 'bert', 'bert'], []]);
  });

  it('says that Baton no longer knows the absences of old work items', async () => {
    const desk = await givenPastAbsence(40);

    expect(accepted(await desk.story.admin('routing/test', desk.input)).unknownAbsences).toEqual(['forgotten']);
  });
});
