import { expect, it } from 'vitest';
import { isTooLateToRepeat } from '../../../src/messaging/core/next-action';
import { notification } from '../../support/builders';

const HOUR_MS = 3_600_000;

it.each([
  ['stops an unanswered email after two days', true, 'email', 48, true],
  ['stops it just before the service forgets it', true, 'email', 23.5, true],
  ['repeats it within minutes', true, 'email', 0.1, false],
  ['sends a late email that certainly never went out', undefined, 'email', 48, false],
  ['leaves the update of a Slack message alone', true, 'update', 48, false],
] as const)('%s', (_, unanswered, doing, hours, isTooLate) => {
  const row = notification({ createdAt: 0, unanswered, claim: { doing, until: 0 } });

  expect(isTooLateToRepeat(row, hours * HOUR_MS)).toBe(isTooLate);
});
