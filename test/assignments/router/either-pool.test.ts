import { describe, expect, it } from 'vitest';
import type { InboxView, PanelView } from '../../../src/app/contract';
import type { LoadView } from '../../../src/assignments/team-load/contract';
import { account, berlin, nameOf, read, slackUser } from '../../support/help-desk';
import { utcDay } from '../../support/spread-team';
import { accepted, TEAM } from '../../support/story';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, givenDesk } from './given-desk';

/** Lea leads Ana and Bert in Support. Max leads Chloe in the fallback pool Seniors, and she is full. */
async function givenFullFallback() {
  const pool = { people: [{ id: ANA }, { id: BERT }], capacity: 1 };
  const desk = await givenDesk({ agents: ['ana', 'bert', 'chloe', 'max'], pool });
  const seniors = await desk.pool({ name: 'Seniors', lead: account('max'), people: [{ id: CHLOE }], capacity: 1 });
  await desk.rules([{ pool: desk.poolId, fallbackPool: seniors }]);
  const chloes = await desk.report({ assignee: { accountId: CHLOE } });
  const waitingIn = async (id: string, by: string) =>
    accepted(await desk.call<LoadView>(by, 'load/now', { pool: id })).waiting.map((item) => item.id);
  return { ...desk, seniors, chloes, waitingIn };
}

/** Bert is away until Wednesday, and Ana has passed the work on. */
async function givenWorkInFallback(action: { type: 'reassign'; isToSeniors?: boolean } = DECLINE) {
  const desk = await givenFullFallback();
  const away = { id: desk.poolId, person: BERT, backOn: utcDay(berlin(16, '12:00')) };
  accepted(await desk.after(desk.story.admin('pools/set-away', away)));
  const id = await desk.report();
  await desk.act(id, 'ana', { ...DECLINE, pool: action.isToSeniors ? desk.seniors : undefined });
  expect([desk.state(id).routing?.pool, desk.asked(id)]).toEqual([desk.seniors, undefined]);
  const bringBack = async () =>
    accepted(await desk.after(desk.story.admin('pools/set-away', { ...away, backOn: null })));
  return { ...desk, id, bringBack };
}

describe('work that waits in a full fallback pool', () => {
  it('goes to a member of the first pool who returns, and not to the one who declined', async () => {
    const { id, ...desk } = await givenWorkInFallback();

    await desk.bringBack();
    expect(desk.asked(id)).toBe('bert');
    await desk.act(id, 'bert', DECLINE);
    expect(desk.asked(id)).toBeUndefined();
    await desk.after(desk.jira.close(desk.chloes, EVA));

    expect(desk.asked(id)).toBe('chloe');
  });

  it('goes to a member of the first pool once they have room', async () => {
    const { id, ...desk } = await givenWorkInFallback();
    const berts = await desk.report({ assignee: { accountId: BERT } });
    await desk.bringBack();
    expect(desk.asked(id)).toBeUndefined();

    await desk.after(desk.jira.close(berts, EVA));

    expect(desk.asked(id)).toBe('bert');
  });

  it('goes to someone who joins the first pool', async () => {
    const { id, ...desk } = await givenWorkInFallback();

    await desk.pool({ people: [{ id: ANA }, { id: BERT }, { id: EVA }] }, desk.poolId);

    expect(desk.asked(id)).toBe('eva');
  });

  it.each([
    ['on', 'eva'],
    ['off', undefined],
  ])('comes back during a hand-over only if the first pool gets new work (%s)', async (position, asked) => {
    const desk = await givenFullFallback();
    const id = await desk.held();
    await desk.act(id, 'ana', { type: 'reassign', reason: 'I’m busy' });
    await desk.act(id, 'bert', DECLINE);
    accepted(await desk.after(desk.story.admin('pools/switch', { id: desk.poolId, position })));

    await desk.pool({ people: [{ id: ANA }, { id: BERT }, { id: EVA }] }, desk.poolId);

    expect([desk.asked(id), desk.state(id).search?.cause]).toEqual([asked, 'hand-over']);
  });

  it('stays there if a person sent it there', async () => {
    const { id, ...desk } = await givenWorkInFallback({ ...DECLINE, isToSeniors: true });

    await desk.bringBack();

    expect([desk.asked(id), await desk.waitingIn(desk.poolId, 'lea')]).toEqual([undefined, []]);
    expect(await desk.notes(id)).toEqual({ chloe: 'Busy, 1 of 1 open' });
  });

  it.each([
    [true, 'Someone sent this work item to Seniors'],
    [false, 'The rule “Rule 1” chose Seniors'],
  ])('says whether a person or the rule chose the pool (sent by hand: %s)', async (isToSeniors, chooser) => {
    const { id, ...desk } = await givenWorkInFallback({ ...DECLINE, isToSeniors });
    const summary = async () => read((await desk.view(id))?.explanation?.summary);
    expect(await summary()).toContain(`${chooser}, but no member could take it.`);

    await desk.after(desk.jira.close(desk.chloes, EVA));

    expect(await summary()).toContain(`${chooser}, and chloe was next`);
  });

  it('is shown to both leads, and only one is asked', async () => {
    const { id, ...desk } = await givenWorkInFallback();
    const myWorkOf = async (name: string) => accepted(await desk.call<{ view: InboxView }>(name, 'inbox/watch')).view;

    await desk.story.settle(31);
    desk.sandbox.slack.home({ team: TEAM, user: slackUser('lea') });
    await desk.sandbox.drain();

    expect([await desk.waitingIn(desk.poolId, 'lea'), await desk.waitingIn(desk.seniors, 'max')]).toEqual([[id], [id]]);
    expect([desk.told('lea'), desk.told('max')]).toEqual([[], [expect.stringMatching(/^Assignee needed/)]]);
    const [leas, maxs] = [await myWorkOf('lea'), await myWorkOf('max')];
    expect([leas.leadTasks, maxs.leadTasks?.length]).toEqual([undefined, 1]);
    const { home } = desk.sandbox.slack.open({ team: TEAM, user: slackUser('lea') });
    expect(JSON.stringify(home)).toContain('Support · 1 work item waiting since');
  });
});

describe('work that a member of the fallback pool accepted, and passes on to the next person', () => {
  /** Support's members are busy or have declined, and Max, the other senior, is full. */
  async function givenPassedOn(cause: 'busy' | 'declined') {
    const pool = { people: [{ id: ANA }], capacity: 1 };
    const desk = await givenDesk({ agents: ['ana', 'chloe', 'max'], pool });
    const max = account('max');
    const seniors = await desk.pool({ name: 'Seniors', lead: max, people: [{ id: CHLOE }, { id: max }], capacity: 1 });
    await desk.rules([{ pool: desk.poolId, fallbackPool: seniors }]);
    await desk.report({ assignee: { accountId: max } });
    const anas = cause === 'busy' ? await desk.held() : '';
    const id = await desk.report();
    if (cause === 'declined') await desk.act(id, 'ana', DECLINE);
    await desk.act(id, 'chloe', ACCEPT);
    await desk.act(id, 'chloe', { type: 'reassign', reason: 'I’m busy' });
    return { ...desk, anas, id };
  }

  it('goes to a member of the first pool once they have room', async () => {
    const { id, ...desk } = await givenPassedOn('busy');
    expect(desk.asked(id)).toBeUndefined();

    await desk.after(desk.jira.close(desk.anas, EVA));

    expect(desk.asked(id)).toBe('ana');
  });

  it('doesn’t go back to a member who declined it', async () => {
    const { id, ...desk } = await givenPassedOn('declined');

    expect([desk.asked(id), (await desk.notes(id)).ana]).toEqual([undefined, 'Already asked']);
  });
});

describe('work that a person sends to the rule’s first pool, which is full', () => {
  /** A senior has the offer, because Support is full. The other senior has room. */
  async function givenCoveredWork() {
    const pool = { people: [{ id: ANA }], capacity: 1 };
    const desk = await givenDesk({ agents: ['ana', 'bert', 'chloe', 'max'], pool });
    const seniors = await desk.pool({ name: 'Seniors', lead: account('max'), people: [{ id: CHLOE }, { id: BERT }] });
    await desk.rules([{ pool: desk.poolId, fallbackPool: seniors }]);
    const anas = await desk.held();
    const id = await desk.report();
    const first = desk.asked(id) ?? '';
    return { ...desk, seniors, anas, id, first };
  }

  it.each([
    ['an offer', false],
    ['accepted work', true],
  ])('waits there, if it was %s', async (_what, isAccepted) => {
    const { id, first, ...desk } = await givenCoveredWork();
    if (isAccepted) await desk.act(id, first, ACCEPT);

    await desk.act(id, first, { type: 'reassign', pool: desk.poolId, reason: 'This is for Support' });
    await desk.story.settle(5);

    const inSeniors = accepted(await desk.call<LoadView>('max', 'load/now', { pool: desk.seniors })).waiting;
    expect([desk.asked(id), desk.state(id).routing?.pool, inSeniors]).toEqual([undefined, desk.poolId, []]);
    await desk.after(desk.jira.close(desk.anas, EVA));
    expect(desk.asked(id)).toBe('ana');
  });

  it('is still covered if its holder only asked for the next person', async () => {
    const desk = await givenCoveredWork();
    await desk.pool({ people: [{ id: ANA }, { id: EVA }], capacity: 1 }, desk.poolId);
    await desk.report({ assignee: { accountId: EVA } });

    await desk.act(desk.anas, 'ana', { type: 'reassign', reason: 'I’m busy' });

    expect(desk.state(desk.anas).routing?.pool).toBe(desk.seniors);
    expect(desk.asked(desk.anas)).toBeDefined();
  });
});

it('asks people who were never asked before those who declined', async () => {
  const desk = await givenDesk({ agents: ['ana', 'bert', 'chloe', 'dora'], rule: { strategy: 'least-loaded' } });
  for (let n = 0; n < 2; n += 1) await desk.report({ assignee: { accountId: account('dora') } });
  const id = await desk.report();
  for (const name of ['ana', 'bert']) await desk.act(id, name, DECLINE);
  await desk.act(id, 'chloe', ACCEPT);

  await desk.act(id, 'chloe', { type: 'reassign', reason: 'I’m busy' });
  expect([desk.asked(id), (await desk.notes(id)).ana]).toEqual(['dora', 'Already asked']);
  await desk.act(id, 'dora', DECLINE);

  expect(desk.asked(id)).toBe('ana');
});

describe('“Why is it waiting?”', () => {
  it('gives today’s reasons for both pools, keeps absences private, and adds no audit entry', async () => {
    const desk = await givenFullFallback();
    const [anas] = [await desk.held(), await desk.held()];
    const id = await desk.report();
    const busy = 'Busy, 1 of 1 open';
    expect([await desk.notes(id), await desk.waitingIn(desk.seniors, 'max')]).toEqual([
      { ana: busy, bert: busy, chloe: busy },
      [id],
    ]);
    const entries = desk.audit(id);

    for (const name of ['ana', 'chloe']) await desk.type(name, 'away until friday');
    await desk.after(desk.jira.close(anas, EVA));

    const hidden = 'Not available';
    expect(await Promise.all(['eva', 'ana', 'lea', 'max', 'ada'].map((name) => desk.notes(id, name)))).toEqual([
      { ana: hidden, bert: busy, chloe: hidden },
      { ana: 'Away', bert: busy, chloe: hidden },
      { ana: 'Away', bert: busy, chloe: hidden },
      { ana: hidden, bert: busy, chloe: 'Away' },
      { ana: 'Away', bert: busy, chloe: 'Away' },
    ]);
    const candidates = (await desk.view(id))?.explanation?.candidates;
    expect(candidates?.map(({ person, pool }) => `${pool} ${nameOf(person)}`)).toEqual([
      'Support ana',
      'Support bert',
      'Seniors chloe',
    ]);
    expect(desk.audit(id)).toEqual(entries);
    const opened = accepted(await desk.call<{ view: PanelView }>('ada', 'panel/watch', {}, id)).view;
    expect(opened.assignment).toMatchObject({ value: { explanation: { candidates: [], isUnchecked: true } } });
  });

  it('doesn’t call everyone busy if only the person with the skill is, or a colleague has declined', async () => {
    const people = [{ id: ANA, skills: ['Finnish'] }, { id: BERT }];
    const desk = await givenDesk({ pool: { people, capacity: 1 }, rule: { skillsFrom: 'label' } });
    await desk.held({ labels: ['Finnish'] });
    const [skilled, declined] = [await desk.report({ labels: ['Finnish'] }), await desk.report()];
    await desk.act(declined, 'bert', DECLINE);
    const causeOf = async (id: string) => read((await desk.view(id))?.details[0]);

    expect(await causeOf(skilled)).toContain('everyone in Support with the skill “Finnish” is busy or not available');
    expect(await causeOf(declined)).toContain('everyone else in Support is busy or not available');
  });
});
