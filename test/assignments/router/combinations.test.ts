import { describe, expect, it, onTestFinished } from 'vitest';
import { berlin, OFFICE_HOURS, read } from '../../support/help-desk';
import { openServiceDesk } from '../../support/service-desk';
import { accepted } from '../../support/story';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, givenDesk } from './given-desk';
import { givenIncidents } from './given-incidents';

describe('an offer by name whose priority is raised', () => {
  async function givenNamedOffer() {
    const desk = await givenIncidents();
    const id = await desk.report();
    await desk.act(id, 'ana', { type: 'reassign', to: BERT });
    await desk.raise(id);
    return { ...desk, id };
  }

  it.each(['declines', 'misses it'])('goes to the incident pool if the person %s', async (answer) => {
    const { id, ...desk } = await givenNamedOffer();

    await (answer === 'declines' ? desk.act(id, 'bert', DECLINE) : desk.story.settle(31));

    expect([desk.asked(id), desk.told('lea')]).toEqual(['chloe', []]);
  });

  it('can be handed over by the person who accepts it', async () => {
    const { id, ...desk } = await givenNamedOffer();

    await desk.act(id, 'bert', ACCEPT);

    expect([desk.assignee(id), desk.buttons('bert')]).toEqual(['bert', ['hand-over']]);
  });
});

it('keeps the rule, lead and time to start if a hand-over to another pool fails', async () => {
  const desk = await givenIncidents({ rule: { startMinutes: 10 } });
  await desk.pool({ name: 'Incidents', lead: EVA, people: [{ id: CHLOE }] }, desk.incidents);
  const id = await desk.held();
  await desk.raise(id);
  await desk.press('ana', 'hand-over');

  await desk.act(id, 'chloe', DECLINE);
  await desk.story.settle(25);

  expect(read((await desk.view(id))?.explanation?.summary)).toContain('“Routine” chose Support');
  expect([desk.told('lea'), desk.told('eva')]).toEqual([[expect.stringMatching(/^Work not started/)], []]);
});

it('tells the holder of another pool’s rule, although that pool’s rule in shadow mode matched before', async () => {
  const desk = await givenIncidents();
  const when = { op: 'is', fact: 'priority', values: ['High'] };
  await desk.rules([{ name: 'Trial', when, pool: desk.incidents, mode: 'shadow' }, ...desk.table]);
  const id = await desk.held();
  await desk.after(desk.setPriority(id, 'High'));
  expect(desk.eventsOf(id)).not.toContain('misplaced');

  await desk.raise(id);

  expect(desk.buttons('ana')).toContain('hand-over');
});

it('asks a person who declined routine work again if it became an incident while a "not yet" rule held it', async () => {
  const desk = await givenIncidents();
  await desk.pool({ name: 'Incidents', people: [{ id: ANA }] }, desk.incidents);
  await desk.rules([{ notYet: true, when: { op: 'is', fact: 'label', values: ['triage'] } }, ...desk.table]);
  const id = await desk.report();
  await desk.act(id, 'ana', DECLINE);
  await desk.after(desk.story.labelItem(id, EVA, { add: 'triage' }));
  await desk.raise(id);

  await desk.after(desk.jira.edit(id, { fields: { labels: [] } }, EVA));

  expect([desk.asked(id), desk.told('lea')]).toEqual(['ana', []]);
});

it('asks the other pool if work that could wait for an absent holder becomes an incident', async () => {
  const desk = await givenIncidents();
  const id = await desk.held();
  await desk.type('ana', 'away until friday');
  await desk.story.settle(11);
  await desk.act(id, 'lea', { type: 'assign', to: ANA });

  await desk.raise(id);

  expect(desk.asked(id)).toBe('chloe');
});

it.each(['its priority changes', 'the absence is extended'])(
  'asks the lead again about work that could wait when %s',
  async (what) => {
    const desk = await givenIncidents();
    const id = await desk.held();
    await desk.type('ana', 'away until wednesday');
    await desk.story.settle(11);
    await desk.act(id, 'lea', { type: 'assign', to: ANA });

    await (what === 'its priority changes' ? desk.setPriority(id, 'High') : desk.type('ana', 'away until friday'));
    await desk.story.settle(75);

    expect(desk.buttons('lea')).toContain('assign');
  },
);

it('wakes no one on call for routine work when the only agent’s shift ends', async () => {
  const desk = await givenDesk({ startAt: berlin(18, '16:50'), pool: { people: [{ id: ANA }], hours: OFFICE_HOURS } });
  const fallbackPool = await desk.pool({ name: 'Night', people: [{ id: CHLOE }] });
  await desk.onCall(fallbackPool, 'chloe');
  await desk.rules([{ pool: desk.poolId, fallbackPool }]);
  const id = await desk.report();

  await desk.until(berlin(18, '17:05'));

  expect([desk.asked(id), desk.told('chloe')]).toEqual(['ana', []]);
});

it('prefers the holder of a parent that is waiting for a customer', async () => {
  const desk = await openServiceDesk({ indexLagMs: 1_000 });
  onTestFinished(() => desk.sandbox.close());
  const { proposedStatusMap } = accepted(await desk.story.admin('routing/get', { space: 'HELP' }));
  await desk.rules([{ pool: await desk.pool(), prefer: ['parent'] }], { statusMap: proposedStatusMap });
  await desk.setStatus(await desk.report({ assignee: { accountId: BERT } }), 'Waiting for customer', 'bert');

  const id = await desk.report({ issuetype: { name: 'Sub-task' }, parent: { key: 'HELP-1' } });

  expect([desk.asked(id), desk.load('bert')]).toEqual(['bert', 1]);
});
