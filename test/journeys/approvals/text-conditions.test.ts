import { expect, it } from 'vitest';
import { AFFECTED_HARDWARE, TIME_TO_RESOLUTION } from '../../../sandbox/jira/service-desk/catalog';
import { document, lines } from '../../../src/clients/atlassian/adf';
import { CHLOE, givenDesk } from '../../assignments/router/given-desk';
import { worldWith } from '../../support/help-desk';
import { withServiceSpace } from '../../support/service-desk';
import { accepted, step } from '../../support/story';

const contains = (fact: string, ...values: string[]) => ({ op: 'contains', fact, values });

it('routes by text in the summary or the description', async () => {
  const desk = await givenDesk();
  const network = await desk.pool({ name: 'Network', people: [{ id: CHLOE }] });
  const when = { op: 'any', of: [contains('field:summary', 'VPN'), contains('field:description', 'VPN')] };
  await desk.rules([{ when, pool: network }, { pool: desk.poolId }]);

  const ids = [
    await desk.report({ summary: 'VPN is down' }),
    await desk.report({ description: document(...lines('Hello,\nthe vpn drops.')) }),
    await desk.report({ summary: 'Printer is down' }),
  ];

  expect(ids.map(desk.asked)).toEqual(['chloe', 'chloe', 'ana']);
});

it.each([
  [{ op: 'below', fact: `field:${TIME_TO_RESOLUTION}`, value: 60 }, 'SLA field'],
  [{ op: 'not', of: { op: 'is', fact: `field:${AFFECTED_HARDWARE}`, values: ['Laptop'] } }, 'Assets field'],
  [contains('field:reporter', '@example.com'), 'holds people'],
  [{ op: 'not', of: { op: 'is', fact: 'field:assignee', values: ['Ana'] } }, 'holds people'],
  [{ op: 'at-least', fact: 'field:creator', value: 1 }, 'holds people'],
  [{ op: 'below', fact: 'field:duedate', value: 3 }, 'holds a date'],
  [{ op: 'is', fact: 'field:reporter', values: [CHLOE] }, undefined],
  [contains('status', 'Waiting'), 'Jira translates'],
  [contains('field:summary', '\u200b'), 'empty'],
  [{ op: 'exists', fact: `field:${AFFECTED_HARDWARE}` }, undefined],
])('checks the condition %j the same way in rules and definitions', async (when, problem) => {
  const { story, poolId: pool } = await givenDesk({
    world: withServiceSpace(worldWith(['ana', 'bert', 'chloe', 'eva', 'lea'])),
  });
  const rule = { name: 'All', pool, strategy: 'round-robin' };

  const answers = [
    await story.admin('routing/save', { space: 'SHOP', version: 1, table: { rules: [{ ...rule, when }, rule] } }),
    await story.admin('definitions/save', { definition: { name: 'A', steps: [step(['ben'])], startWhen: when } }),
    await story.admin('definitions/save', {
      definition: { name: 'B', steps: [step(['ben']), step(['cleo'], { when })] },
    }),
  ];

  for (const answer of answers)
    expect(answer).toMatchObject(problem ? { ok: false, error: expect.stringContaining(problem) } : { ok: true });
});

it('refuses a definition with a condition that depends on another approval', async () => {
  const { story } = await givenDesk();
  const startWhen = { op: 'is', fact: 'approval:def-1', values: ['approved'] };

  const definition = { name: 'A', steps: [step(['ben'])], startWhen };

  expect(accepted(await story.admin('definitions/check', { definition })).faults).toMatchObject([
    { field: 'startWhen.fact' },
  ]);
});

it('imports a comparison that never matches, with a warning', async () => {
  const desk = await givenDesk();
  await desk.pool({ name: 'Network' });
  const when = contains('field:reporter', '@example.com');
  const rule = { name: 'All', pool: 'Network', strategy: 'round-robin' };
  const items = [
    { kind: 'routing', name: 'SHOP', value: { rules: [{ ...rule, name: 'Partners', when }, rule] } },
    { kind: 'definition', name: 'Partners', value: { steps: [step(['ben'])], startWhen: when } },
  ];

  for (const item of items) {
    const { notes } = accepted(await desk.story.admin('site/preview', { item }));
    expect(notes).toContainEqual(expect.stringContaining('A condition of “Partners” doesn’t work'));
    await desk.after(desk.story.admin('site/import', { item }));
    expect(accepted(await desk.story.admin('site/preview', { item })).outcome).toBe('same');
  }
});
