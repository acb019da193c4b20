import { expect, it } from 'vitest';
import { berlin, OFFICE_HOURS } from '../../support/help-desk';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, givenDesk } from './given-desk';

/** On Monday, Ana declines every offer, and her colleagues accept. */
async function givenDeclines(count: number, rule: object = {}, decline: Parameters<Desk['act']>[2] = DECLINE) {
  const pool = { hours: OFFICE_HOURS, people: [{ id: ANA }, { id: BERT }, { id: CHLOE }] };
  const desk = await givenDesk({ startAt: berlin(14, '15:00'), pool, rule: { strategy: 'least-loaded', ...rule } });
  const askedFirst: (string | undefined)[] = [];
  for (let n = 0; n < count; n += 1) {
    const id = await desk.report();
    askedFirst.push(desk.asked(id));
    if (desk.asked(id) === 'ana') await desk.act(id, 'ana', decline);
    await desk.act(id, desk.asked(id) ?? 'no one', ACCEPT);
  }
  return { ...desk, askedFirst };
}
type Desk = Awaited<ReturnType<typeof givenDesk>>;

it.each([
  ['least-loaded', DECLINE],
  ['least-loaded', { ...DECLINE, to: BERT }],
  ['round-robin', DECLINE],
])('counts a decline as a turn under %s: %j', async (strategy, decline) => {
  const { askedFirst } = await givenDeclines(6, { strategy }, decline);

  expect(askedFirst.filter((name) => name === 'ana')).toHaveLength(3);
});

it('explains why a person with less open work wasn’t chosen', async () => {
  const desk = await givenDeclines(3);
  const id = await desk.report();

  expect(desk.asked(id)).toBe('chloe');
  expect((await desk.view(id, 'lea'))?.explanation?.candidates).toContainEqual({
    person: ANA,
    note: expect.stringMatching(/^0 of \d+ open, 2 declined that day$/),
    isEligible: true,
  });
});

it('forgets declines on the next working day', async () => {
  const desk = await givenDeclines(3);
  await desk.until(berlin(15, '09:30'));

  expect(desk.asked(await desk.report())).toBe('ana');
});

it('takes no capacity for a decline', async () => {
  const desk = await givenDesk({ pool: { capacity: 1, people: [{ id: ANA }] }, rule: { strategy: 'least-loaded' } });
  await desk.act(await desk.report(), 'ana', DECLINE);

  expect(desk.asked(await desk.report())).toBe('ana');
});
