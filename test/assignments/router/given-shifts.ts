import { onTestFinished } from 'vitest';
import { account, berlin, OFFICE_HOURS } from '../../support/help-desk';
import { ofType, openServiceDesk } from '../../support/service-desk';
import { accepted } from '../../support/story';
import { ACCEPT, ANA, BERT, CHLOE, EVA } from './given-desk';

export const [FRIDAY, SATURDAY, MONDAY] = [18, 19, 21];

export const shift = (from: string, to: string) => ({
  ...OFFICE_HOURS,
  hours: OFFICE_HOURS.hours.map(({ day }) => ({ day, from, to })),
});

type Given = { at: number; pool?: object; rule?: object; incidents?: object; first?: readonly object[] };

/**
 * A service desk. On weekdays, Ana works from 6:00 to 14:00, and Bert until 22:00. Requests with the priority Highest go
 * to Chloe, who is on call and takes turns with Dev. A request has no SLA unless a test gives it a type.
 */
export async function givenShifts({ at, pool, rule, incidents, first = [] }: Given) {
  const desk = await openServiceDesk({
    agents: ['ana', 'bert', 'chloe', 'dev'],
    indexLagMs: 1_000,
    startAt: at - 120_000,
  });
  onTestFinished(() => desk.sandbox.close());
  const people = [
    { id: ANA, hours: shift('06:00', '14:00') },
    { id: BERT, hours: shift('14:00', '22:00') },
  ];
  const support = await desk.pool({ people, capacity: 500, ...pool });
  const rota = [CHLOE, account('dev')];
  const onCall = await desk.pool({ name: 'Incidents', people: rota.map((id) => ({ id })) });
  const layers = [{ people: rota, current: CHLOE, start: '2026-12-16', handOver: '09:00' }];
  accepted(
    await desk.story.admin('schedule/save', { poolId: onCall, rotation: { timeZone: 'Europe/Berlin', layers } }),
  );
  const when = { op: 'is', fact: 'priority', values: ['Highest'] };
  const { proposedStatusMap: statusMap } = accepted(await desk.story.admin('routing/get', { space: 'HELP' }));
  await desk.rules(
    [
      ...first,
      { when, pool: onCall, strategy: 'on-call', acceptMinutes: 10, ...incidents },
      { pool: support, ...rule },
    ],
    { statusMap },
  );
  await desk.until(at);
  const report = (fields: object = {}) => desk.report({ ...ofType('question'), ...fields });

  return {
    ...desk,
    support,
    onCallPool: onCall,
    report,
    async held(fields: object = {}) {
      const id = await report(fields);
      await desk.act(id, desk.asked(id) ?? 'no one', ACCEPT);
      return id;
    },
    setPriority: (id: string, name: string) => desk.after(desk.story.editItem(id, EVA, { priority: { name } })),
    to: (day: number, time: string) => desk.until(berlin(day, time)),
    count: (...names: readonly string[]) => names.map((name) => desk.told(name).length),
    summary: () =>
      desk
        .messages('lea')
        .flatMap(({ text }) => (text.startsWith('Team summary') ? text : []))
        .join('\n'),
  };
}
