import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { berlin, OFFICE_HOURS, read, slackUser } from '../../support/help-desk';
import { utcDay } from '../../support/spread-team';
import { accepted, TEAM } from '../../support/story';
import { ANA, BERT, CHLOE, DECLINE, EVA, givenDesk, LEA } from './given-desk';
import { givenNight, HIGHEST } from './given-night';

const QUESTION = ['assign', 'take-over'];

/** Ana is the whole pool. The site's contacts are Bert and Chloe. */
async function givenLead(rule: object = {}) {
  const desk = await givenDesk({
    startAt: berlin(14, '10:30'),
    pool: { people: [{ id: ANA }], summaries: 'off' },
    rule,
  });
  desk.story.sandbox.jira.setAdmin(BERT, true);
  accepted(await desk.story.admin('slack/save-contacts', { accounts: [BERT, CHLOE] }));
  return {
    ...desk,
    async away(
      name: string,
      { from = desk.sandbox.clock.now(), until = berlin(18, '00:00'), to = [] as string[] } = {},
    ) {
      const rule = { from, until, definitions: 'all', to };
      accepted(await desk.after(desk.call(name, 'delegations/save', rule)));
    },
    async declined() {
      const id = await desk.report();
      await desk.act(id, 'ana', DECLINE);
      return id;
    },
    deciders: () => ['lea', 'eva', 'bert', 'chloe'].filter((name) => desk.buttons(name).includes('assign')),
  };
}

describe('Assign… in Slack', () => {
  it.each([
    ['at work', '12:00', false, ''],
    ['away', '12:00', true, ' · not available'],
    ['off shift', '19:00', false, ' · not available'],
  ])('lists a member who is %s without telling why they aren’t available', async (_state, time, isAway, note) => {
    const pool = { people: [{ id: ANA }], summaries: 'off', hours: OFFICE_HOURS };
    const desk = await givenDesk({ startAt: berlin(14, '10:30'), pool });
    await desk.act(await desk.report(), 'ana', DECLINE);
    const absence = { id: desk.poolId, person: ANA, backOn: utcDay(berlin(18, '12:00')) };
    if (isAway) accepted(await desk.after(desk.call('lea', 'pools/set-away', absence)));
    await desk.until(berlin(14, time));

    await desk.press('lea', 'assign');

    const { views } = desk.sandbox.slack.open({ team: TEAM, user: slackUser('lea') });
    expect(JSON.stringify(views)).toContain(` · 0 of 10 open${note}"`);
  });
});

describe('while the lead is away', () => {
  it('asks their delegate, who can assign the work', async () => {
    const desk = await givenLead();
    await desk.away('lea', { to: [EVA] });
    const id = await desk.declined();
    expect([desk.deciders(), desk.told('lea')]).toEqual([['eva'], []]);

    await desk.press('eva', 'assign');
    await desk.submit('eva', { who: `person:${ANA}` });

    expect(desk.assignee(id)).toBe('ana');
  });

  it('follows delegates until it reaches one who is present', async () => {
    const desk = await givenLead();
    await desk.away('lea', { to: [BERT] });
    await desk.away('bert', { to: [EVA] });

    await desk.declined();

    expect(desk.deciders()).toEqual(['eva']);
  });

  it('sends the team summary to the stand-ins', async () => {
    const desk = await givenLead();
    await desk.pool({ people: [{ id: ANA }], summaries: 'daily' }, desk.poolId);
    await desk.away('lea');
    await desk.held();

    await desk.until(berlin(15, '12:00'));

    const summary = expect.arrayContaining([expect.stringMatching(/Team summary.*for Lea, who isn’t available/s)]);
    const received = ['bert', 'chloe', 'lea'].map((name) => desk.messages(name).map(({ text }) => text));
    expect(received).toEqual([summary, summary, []]);
  });

  it('tells their delegate about a gap in the schedule', async () => {
    const desk = await givenLead();
    await desk.away('lea', { to: [EVA] });
    await desk.away('ana', { from: berlin(16, '00:00') });

    await desk.onCall(desk.poolId, 'ana');

    expect(desk.told('eva')).toEqual([expect.stringMatching(/Nobody on call.*for Lea, who isn’t available/s)]);
    expect(desk.told('lea')).toEqual([]);
  });

  it('asks all contacts if there is no delegate, and takes the first answer', async () => {
    const desk = await givenLead();
    await desk.away('lea');
    const id = await desk.declined();
    expect(desk.deciders()).toEqual(['bert', 'chloe']);

    await desk.act(id, 'chloe', { type: 'assign', to: ANA });

    expect([desk.assignee(id), desk.deciders()]).toEqual(['ana', []]);
  });

  it('sends each contact a single list if there are many work items', async () => {
    const desk = await givenLead({ skills: ['Finnish'] });
    await desk.away('lea');

    await desk.reportMany(6);

    const list = expect.arrayContaining([expect.stringMatching(/[56] work items/)]);
    expect(['bert', 'chloe'].map(desk.told)).toEqual([list, list]);
  });

  it('forwards an open question whenever its recipient goes away, and returns it once the lead is back', async () => {
    const desk = await givenLead();
    await desk.declined();

    await desk.away('lea', { to: [EVA] });
    expect(desk.deciders()).toEqual(['eva']);
    expect(desk.told('lea')).toEqual([expect.stringContaining('Baton asked Eva to choose')]);
    await desk.away('eva');
    expect(desk.deciders()).toEqual(['bert', 'chloe']);
    await desk.type('lea', 'back');
    expect(desk.deciders()).toEqual(['lea']);
  });

  it('handles the start and end of a future absence', async () => {
    const desk = await givenLead();
    await desk.away('lea', { from: berlin(14, '11:11'), until: berlin(14, '12:13'), to: [EVA] });
    await desk.declined();
    const seen: unknown[] = [];

    for (const time of ['11:10', '11:11', '12:13']) {
      await desk.after(desk.until(berlin(14, time)));
      seen.push(desk.deciders());
    }

    expect(seen).toEqual([['lea'], ['eva'], ['lea']]);
  });

  it('lets the delegate confirm a suggestion that the lead had received', async () => {
    const desk = await givenLead({ mode: 'suggest' });
    const id = await desk.report();
    await desk.away('lea', { to: [EVA] });

    await desk.press('eva', 'confirm');

    expect(desk.assignee(id)).toBe('ana');
  });

  it('withdraws the lead’s suggestion, and says why in the audit log', async () => {
    const desk = await givenLead({ mode: 'suggest' });
    await desk.report();

    await desk.away('lea', { to: [EVA] });

    expect(desk.buttons('lea')).not.toContain('confirm');
    expect(desk.story.stored('audit').map(({ value }) => Object(value.data).event)).toContainEqual({
      type: 'assignment.withdrawn',
      because: 'lead-changed',
    });
  });

  it('refuses the delegate once the lead is back, even before the router has noticed', async () => {
    const desk = await givenLead();
    await desk.away('lea', { to: [EVA] });
    const id = await desk.declined();
    const [rule] = accepted(await desk.call<{ id: string }[]>('lea', 'delegations/list'));
    accepted(await desk.call('lea', 'delegations/remove', { id: rule?.id }));

    expect(await desk.act(id, 'eva', { type: 'assign', to: ANA })).toMatchObject({ ok: false });
  });

  it('doesn’t name the work item to a delegate who can’t open it, if no contact can either', async () => {
    const desk = await givenLead();
    await desk.away('lea', { to: [CHLOE] });
    desk.jira.hideProject('SHOP', [BERT, CHLOE]);

    await desk.declined();

    expect(desk.told('chloe')).toEqual([expect.not.stringMatching(/SHOP|Voucher/)]);
  });

  it('sends the lead’s notices to the delegate', async () => {
    const desk = await givenLead();
    await desk.held();
    await desk.away('lea', { to: [EVA] });

    await desk.pool({ people: [{ id: BERT }] }, desk.poolId);

    expect([desk.told('eva'), desk.told('lea')]).toEqual([[expect.stringContaining('Ana left Support')], []]);
  });
});

describe('if the lead’s delegate can’t open the work item', () => {
  async function givenDelegateWithoutAccess(rule: object = {}) {
    const desk = await givenLead(rule);
    await desk.away('lea', { to: [CHLOE] });
    desk.jira.hideProject('SHOP', [CHLOE]);
    return desk;
  }

  it('asks the contacts who can open it, and accepts their answer', async () => {
    const desk = await givenDelegateWithoutAccess();
    const id = await desk.declined();
    expect([desk.deciders(), desk.told('chloe')]).toEqual([['bert'], []]);

    await desk.press('bert', 'assign');
    await desk.submit('bert', { who: `person:${ANA}` });

    expect(desk.assignee(id)).toBe('ana');
  });

  it('lets a contact confirm a suggestion', async () => {
    const desk = await givenDelegateWithoutAccess({ mode: 'suggest' });
    const id = await desk.report();

    await desk.press('bert', 'confirm');

    expect([desk.assignee(id), desk.told('chloe')]).toEqual(['ana', []]);
  });

  it('notifies the contacts about work that wasn’t started in time', async () => {
    const desk = await givenDelegateWithoutAccess({ startMinutes: 15 });
    await desk.held();

    await desk.story.settle(32);

    expect(['bert', 'chloe'].map((name) => desk.told(name).length)).toEqual([1, 0]);
  });

  it('asks the contacts only once, and asks the lead once the lead is back', async () => {
    const desk = await givenDelegateWithoutAccess({ skills: ['Finnish'] });
    const id = await desk.report();
    await desk.after(desk.story.editItem(id, EVA, { summary: 'Voucher counts twice' }));
    await desk.story.hours(25);
    expect(['bert', 'chloe'].map((name) => desk.told(name).length)).toEqual([1, 0]);

    await desk.type('lea', 'back');

    expect(desk.deciders()).toEqual(['lea']);
  });

  it('moves an open question once the delegate has lost access', async () => {
    const desk = await givenLead({ skills: ['Finnish'] });
    await desk.away('lea', { to: [CHLOE] });
    await desk.report();
    expect(desk.deciders()).toEqual(['chloe']);

    desk.jira.hideProject('SHOP', [CHLOE]);
    await desk.story.hours(49);

    expect(desk.deciders()).toEqual(['bert']);
  });
});

describe('no work is forgotten', () => {
  it('notifies the lead’s delegate about work that wasn’t started in time', async () => {
    const desk = await givenLead({ startMinutes: 15 });
    await desk.held();
    await desk.away('lea', { to: [EVA] });

    await desk.story.settle(32);

    expect(['eva', 'lea'].map((name) => desk.told(name).length)).toEqual([1, 0]);
  });

  it('asks the contacts if the lead was deactivated', async () => {
    const desk = await givenLead();
    await desk.declined();

    desk.jira.setActive(LEA, false);
    await desk.story.hours(49);

    expect(desk.deciders()).toEqual(['bert', 'chloe']);
  });

  it('asks the lead if no one accepts a hand-over from an absent holder', async () => {
    const desk = await givenLead();
    const id = await desk.held();
    await desk.act(id, 'ana', { type: 'reassign', to: BERT, reason: 'Vacation' });
    await desk.away('ana');

    await desk.story.settle(42);
    expect(desk.buttons('lea')).toEqual(QUESTION);

    await desk.act(id, 'lea', { type: 'assign', to: CHLOE });
    expect([desk.assignee(id), desk.buttons('lea')]).toEqual(['chloe', []]);
  });

  it.each([
    ['offered', {}],
    ['waiting', { skills: ['Finnish'] }],
  ])('tells the lead once, without a title, when Baton can no longer open %s work', async (_state, rule) => {
    const desk = await givenLead(rule);
    await desk.reportMany(2);

    desk.jira.hideProject('SHOP', [APP_ACCOUNT.accountId]);
    await desk.story.hours(25);

    expect(desk.told('lea').filter((text) => text.startsWith('Routing stopped'))).toEqual([
      expect.stringContaining('could no longer open a work item in SHOP'),
    ]);

    desk.jira.hideProject('SHOP', []);
    await desk.story.hours(25);

    expect(desk.told('lea').filter((text) => /^(Routing stopped|No action needed)/.test(text))).toEqual([
      expect.stringMatching(/^No action needed.*If Baton can’t open other work items in SHOP/s),
    ]);
  });
});

describe('when no one accepts and no one decides', () => {
  const offersOf = (desk: Awaited<ReturnType<typeof givenDesk>>, id: string) =>
    desk.audit(id).flatMap(({ outcome, to }) => (outcome === 'offered' ? [to] : []));

  it('begins a new round on the next working day, without those who declined', async () => {
    const desk = await givenDesk({ startAt: berlin(18, '10:00'), pool: { hours: OFFICE_HOURS } });
    const id = await desk.report();
    await desk.act(id, 'ana', DECLINE);
    await desk.story.hours(70);
    await desk.until(berlin(21, '08:59'));
    expect([desk.asked(id), desk.buttons('lea')]).toEqual([undefined, QUESTION]);
    expect((await desk.view(id))?.details.map(read)).toContain(
      'Without a decision by <time>, Baton asks the pool again.',
    );

    await desk.after(desk.until(berlin(21, '09:00')));
    expect(read((await desk.view(id))?.explanation?.summary)).toContain('Baton began a new round');

    await desk.story.hours(2);
    expect(offersOf(desk, id)).toEqual([ANA, BERT, CHLOE, BERT, CHLOE]);
  });

  it('stops after three new rounds, and leaves the question with the lead', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    const id = await desk.report();

    await desk.story.hours(6 * 24);

    expect(offersOf(desk, id)).toEqual([ANA, ANA, ANA, ANA]);
    expect(desk.state(id).escalation?.to).toBe(LEA);
  });

  it('starts with the first pool again after the fallback pool also misses the offer', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    await desk.rules([
      { pool: desk.poolId, fallbackPool: await desk.pool({ name: 'Seniors', people: [{ id: EVA }] }) },
    ]);
    const id = await desk.report();

    await desk.story.hours(27);

    expect(offersOf(desk, id)).toEqual([ANA, EVA, ANA, EVA]);
  });

  it('asks again although a colleague who was never asked is still busy', async () => {
    const desk = await givenDesk({ agents: ['ana', 'bert'], pool: { capacity: 1 } });
    await desk.report({ assignee: { accountId: BERT } });
    const id = await desk.report();

    await desk.story.hours(26);

    expect(offersOf(desk, id)).toEqual([ANA, ANA]);
  });
});

describe('when Baton hasn’t run since the lead was due to be asked', () => {
  /** Ana misses her offer after the lead’s hours on Monday, so the lead is due on Tuesday. Bert is away until that evening. */
  async function givenMissedOffer() {
    const longer = { ...OFFICE_HOURS, hours: OFFICE_HOURS.hours.map((day) => ({ ...day, to: '18:00' })) };
    const desk = await givenDesk({
      startAt: berlin(14, '16:45'),
      pool: { hours: OFFICE_HOURS, people: [{ id: ANA, hours: longer }, { id: BERT }], summaries: 'off' },
    });
    const absence = { from: desk.sandbox.clock.now(), until: berlin(15, '18:00'), definitions: 'all', to: [] };
    accepted(await desk.after(desk.call('bert', 'delegations/save', absence)));
    const id = await desk.report();
    await desk.until(berlin(14, '17:30'));
    expect(desk.state(id)).toMatchObject({ search: { phase: { obstacle: 'not-accepted' } } });
    expect(desk.state(id).escalation).toBeUndefined();
    return { desk, id };
  }

  it.each([
    ['the work now waits for another reason', berlin(15, '19:00')],
    ['a new round finds no one', berlin(16, '19:00')],
  ])('asks the lead at once if %s', async (_case, resumesAt) => {
    const { desk, id } = await givenMissedOffer();

    desk.sandbox.clock.advance(resumesAt - desk.sandbox.clock.now());
    await desk.story.settle(10);

    expect(desk.state(id).escalation).toMatchObject({ to: LEA, because: 'unavailable' });
  });

  it('doesn’t ask the lead if a new round finds a candidate', async () => {
    const { desk, id } = await givenMissedOffer();

    desk.sandbox.clock.advance(berlin(16, '10:00') - desk.sandbox.clock.now());
    await desk.story.settle(10);

    expect([desk.state(id).search?.phase.type, desk.told('lea')]).toEqual(['offered', []]);
  });
});

it('closes the question to the lead when reopened work stays with its assignee after all', async () => {
  const desk = await givenLead();
  const id = await desk.report({ assignee: { accountId: BERT } });
  await desk.after(desk.story.closeItem(id, BERT));
  await desk.away('ana');
  await desk.away('bert', { until: berlin(15, '15:00') });
  await desk.after(desk.story.reopenItem(id, EVA));
  await desk.until(berlin(15, '14:00'));
  expect(desk.deciders()).toEqual(['lea']);

  await desk.until(berlin(15, '17:00'));

  expect([desk.assignee(id), desk.deciders()]).toEqual(['bert', []]);
  expect(desk.audit(id).at(-1)).toMatchObject({ type: 'assignment.withdrawn', because: 'kept' });
});

it('keeps repeating an on-call question to a contact if the lead’s delegate can’t open the work item', async () => {
  const desk = await givenLead();
  await desk.onCall(desk.poolId, 'ana');
  await desk.rules([{ pool: desk.poolId, strategy: 'on-call', acceptMinutes: 10 }]);
  await desk.away('lea', { to: [CHLOE] });
  desk.jira.hideProject('SHOP', [CHLOE]);
  await desk.declined();

  await desk.story.settle(22);

  expect(desk.told('bert')).toHaveLength(3);
});

it('leaves the question with the lead’s delegate after paging has run down', async () => {
  const night = await givenNight();
  const now = night.sandbox.clock.now();
  const absence = { from: now, until: now + 14 * 86_400_000, definitions: 'all', to: [EVA] };
  accepted(await night.after(night.call('lea', 'delegations/save', absence)));
  const id = await night.report(HIGHEST);

  await night.story.hours(80);

  const asked = night.audit(id).flatMap(({ type, to }) => (type === 'assignment.escalated' ? [to] : []));
  expect([...new Set(asked)]).toEqual([EVA]);
});
