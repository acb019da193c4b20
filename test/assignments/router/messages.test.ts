import { describe, expect, it } from 'vitest';
import { berlin, OFFICE_HOURS } from '../../support/help-desk';
import { ofType } from '../../support/service-desk';
import { wordsOf } from '../../support/slack-reading';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, givenDesk, LEA } from './given-desk';
import { FRIDAY, givenShifts, MONDAY, shift } from './given-shifts';

type Desk = Awaited<ReturnType<typeof givenShifts>>;

const NOT_YET = [{ name: 'Triage', notYet: true, when: { op: 'is', fact: 'label', values: ['triage'] } }];
const HIGH = { priority: { name: 'High' } };
const FACTS = /High priority · \w+ · Reported by \w+/;

const readBy = (desk: Pick<Desk, 'messages'>, name: string): string =>
  desk
    .messages(name)
    .map((each) => wordsOf(each))
    .findLast((text) => !text.startsWith('Team summary')) ?? '';

describe('a question to the lead', () => {
  it('has the priority and the SLA of work whose assignee has gone home', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '19:30') });
    await desk.setPriority(await desk.held(ofType('problem')), 'High');

    await desk.to(FRIDAY, '22:01');

    expect(readBy(desk, 'lea')).toMatch(/If it can wait.*High priority.*Time to resolution: due/s);
  });

  it.each([
    ['Assignee suggested', { rule: { mode: 'suggest' } }, 1],
    ['Assignee suggested: 4 work items', { rule: { mode: 'suggest' } }, 4],
    ['Assignee needed', { rule: { skills: ['Cobol'] } }, 1],
    ['Work not started', { rule: { needsAcceptance: false, startMinutes: 15 } }, 1],
    ['Work still waiting', { first: NOT_YET }, 1],
  ])('has the facts of an offer in "%s"', async (title, given, count) => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '09:00'), ...given });
    for (let n = 0; n < count; n += 1) await desk.create({ ...HIGH, ...ofType('problem'), labels: ['triage'] });

    await desk.to(FRIDAY, '12:05');

    for (const words of [title, FACTS, 'Time to resolution: due']) expect(readBy(desk, 'lea')).toMatch(words);
  });

  it.each<[string, (desk: Desk) => Promise<unknown>]>([
    ['is away', (desk) => desk.type('ana', 'away until wednesday')],
    ['has left the pool', (desk) => desk.pool({ people: [{ id: BERT }] }, desk.support)],
  ])('has the facts, and follows them, if the assignee %s', async (_what, leave) => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '09:00') });
    const id = await desk.held();
    await desk.setStatus(id, 'In progress', 'ana');
    await leave(desk);
    await desk.setPriority(id, 'High');
    await desk.to(FRIDAY, '09:30');
    expect(readBy(desk, 'lea')).toMatch(FACTS);

    await desk.setPriority(id, 'Low');

    expect([readBy(desk, 'lea'), desk.count('lea')]).toEqual([expect.stringContaining('Low priority'), [1]]);
  });

  it('follows the priority of work that no one has accepted, and names the pool once', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '09:00'), pool: { people: [{ id: ANA }] } });
    const id = await desk.report();
    await desk.act(id, 'ana', DECLINE);

    await desk.setPriority(id, 'High');

    expect(readBy(desk, 'lea')).toMatch(FACTS);
    expect(readBy(desk, 'lea').match(/Support/g)).toHaveLength(1);
  });

  it.each<[string, (desk: Desk, id: string) => Promise<unknown>]>([
    ['closed', (desk, id) => desk.setStatus(id, 'Resolved', 'eva')],
    ['assigned by hand', (desk, id) => desk.after(desk.sandbox.jira.assign(id, ANA, LEA))],
  ])('is resolved when work that was never offered is %s', async (_what, end) => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '09:00'), first: NOT_YET });
    const id = await desk.report({ ...ofType('problem'), labels: ['triage'] });
    await desk.to(FRIDAY, '12:05');

    await end(desk, id);

    expect(desk.told('lea')).toEqual([expect.stringMatching(/^No action needed/)]);
  });
});

describe('reopened work', () => {
  it.each([
    ['its assignee', 'ana', {}],
    ['a colleague who is asked in her place', 'bert', {}],
    ['a colleague who gets it without an offer', 'bert', { needsAcceptance: false }],
  ])('is marked as reopened in the message to %s', async (_who, reader, rule) => {
    const desk = await givenDesk({ rule });
    const id = await desk.report();
    await desk.act(id, 'ana', ACCEPT);
    await desk.after(desk.jira.close(id, ANA));
    if (reader !== 'ana') await desk.type('ana', 'away until friday');

    await desk.after(desk.jira.reopen(id, EVA));

    expect(readBy(desk, reader)).toContain('This work item was reopened.');
    expect(desk.told(reader).join()).not.toContain('now the assignee');
  });
});

describe('an accepted offer', () => {
  it('says what became of the work, not that the offer ended', async () => {
    const desk = await givenDesk();
    const id = await desk.held();

    await desk.after(desk.jira.assign(id, BERT, LEA));
    expect(desk.told('ana')[0]).toMatch(/^Assigned:/);
    await desk.after(desk.story.editItem(id, LEA, { assignee: null }));
    expect(desk.told('ana')[0]).toMatch(/^Assignment ended:/);
    await desk.after(desk.jira.close(id, LEA));
    expect(desk.told('ana')[0]).toMatch(/^Closed:/);
  });

  it('ends as an assignment in a list too', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    const ids = await desk.reportMany(8);
    await desk.press('ana', 'accept-all');

    for (const id of ids) await desk.after(desk.jira.close(id, ANA));

    expect(desk.told('ana')).toContainEqual(expect.stringMatching(/^Assignment ended: \d work items/));
  });
});

it('counts offers in the summary as Team load does', async () => {
  const desk = await givenDesk({ startAt: berlin(15, '09:30'), pool: { hours: OFFICE_HOURS } });
  await desk.until(berlin(15, '12:00'));
  await desk.held();
  await desk.after(desk.jira.close(await desk.report(), LEA, 'Duplicate'));
  await desk.after(desk.jira.assign(await desk.report(), EVA, LEA));

  await desk.until(berlin(16, '10:30'));

  expect(desk.messages('lea').at(-1)?.text).toContain('the pool accepted 1 of 1 offer');
});

it.each([
  ['an offer', { acceptMinutes: 240 }],
  ['a suggestion', { mode: 'suggest' }],
])('doesn’t say in the summary that nothing is waiting while %s is open', async (_what, rule) => {
  const desk = await givenDesk({ startAt: berlin(15, '16:30'), pool: { hours: OFFICE_HOURS } });
  await desk.story.editItem('SHOP-2', EVA, { assignee: { accountId: EVA } });
  await desk.held();
  await desk.rules([{ pool: desk.poolId, ...rule }]);
  await desk.until(berlin(16, '08:55'));
  await desk.report();

  await desk.until(berlin(16, '10:30'));

  expect(desk.messages('lea').map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/^Team summary.*1 work item waiting for an answer\./s),
  );
});

describe('the warning about an SLA that ends on Monday at 15:00', () => {
  it.each([
    ['the whole pool begins at 9:00', '09:00', '09:00'],
    ['a colleague begins earlier', '09:00', '06:00'],
    ['she begins an hour before the breach', '14:00', '14:00'],
  ])('comes when the assignee’s shift begins, if %s', async (_what, own, other) => {
    const people = [
      { id: ANA, hours: shift(own, '17:00') },
      { id: BERT, hours: shift(other, '17:00') },
    ];
    const desk = await givenShifts({ at: berlin(FRIDAY, '15:00'), pool: { people, hours: OFFICE_HOURS } });
    await desk.held(ofType('hardware'));
    desk.sandbox.clock.advance(berlin(MONDAY - 1, '20:55') - desk.sandbox.clock.now());
    await desk.until(berlin(MONDAY, own) - 60_000);
    expect(desk.count('ana')).toEqual([1]);

    await desk.until(berlin(MONDAY, own) + 60_000);

    expect(readBy(desk, 'ana')).toMatch(/^SLA at risk/);
    expect(desk.count('ana', 'bert', 'lea')).toEqual([2, 0, 0]);
  });

  const peopleWith = (anaBegins: string) => [
    { id: ANA, hours: shift(anaBegins, '17:00') },
    { id: BERT, hours: shift('06:00', '17:00') },
    { id: CHLOE, hours: shift('14:30', '17:00') },
  ];

  it.each<[string, (desk: Desk, id: string) => Promise<unknown>]>([
    ['her shift is moved', (desk) => desk.pool({ people: peopleWith('14:30'), hours: OFFICE_HOURS }, desk.support)],
    ['the work goes to the late shift', (desk, id) => desk.after(desk.sandbox.jira.assign(id, CHLOE, LEA))],
  ])('stops waiting for her, and a colleague at work is asked, if %s', async (_what, change) => {
    const pool = { people: peopleWith('09:00'), hours: OFFICE_HOURS };
    const desk = await givenShifts({ at: berlin(FRIDAY, '15:00'), pool });
    const id = await desk.held(ofType('hardware'));
    desk.sandbox.clock.advance(berlin(MONDAY - 1, '20:55') - desk.sandbox.clock.now());
    await desk.until(berlin(MONDAY, '08:50'));
    expect(desk.count('ana', 'bert')).toEqual([1, 0]);

    await change(desk, id);
    await desk.until(berlin(MONDAY, '09:05'));

    expect(desk.asked(id)).toBe('bert');
  });
});
