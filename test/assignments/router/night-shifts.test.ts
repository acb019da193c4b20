import { expect, it } from 'vitest';
import { berlin, OFFICE_HOURS } from '../../support/help-desk';
import { givenDesk } from './given-desk';

it.each([
  ['Saturday', 19, 'ana'],
  ['Monday', 14, undefined],
])('follows weekday nights from 21:00 to 02:00 on %s at 01:00', async (_, date, asked) => {
  const hours = { ...OFFICE_HOURS, hours: OFFICE_HOURS.hours.map(({ day }) => ({ day, from: '21:00', to: '02:00' })) };
  const desk = await givenDesk({ startAt: berlin(date, '01:00'), pool: { hours } });

  expect(desk.asked(await desk.report())).toBe(asked);
});
