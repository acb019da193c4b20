import { describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../src/base/shared/durations';
import { UnavailableError } from '../../../../src/base/shared/errors';
import { toNotificationView } from '../../../../src/features/history/view';
import { findReplayObstacle } from '../../../../src/messaging/core/replay';
import { judgeOutage } from '../../../../src/messaging/core/waiting';
import { createReasonText } from '../../../../src/messaging/delivery/failures/words';
import { ADA, personOutsideSlack } from '../../../support/builders';
import { givenMessenger, inDelivery, MADE, snapshotOf, timedOut } from '../messenger';

const snapshot = snapshotOf([ADA]);
const WORDS = { reason: createReasonText(() => undefined) };

describe.each([
  ['jira', 'Jira'],
  ['confluence', 'Confluence'],
  ['store', 'Forge’s storage'],
] as const)('while %s is down', (service, name) => {
  const down = (): never => {
    throw new UnavailableError(service, 'down');
  };

  it.each([
    ['an access check', { access: { fetchAccess: down, isOpen: down } }],
    ['the text of a post', { answers: { post: down } }],
    ['the text of an email', { answers: { email: down }, personOf: personOutsideSlack }],
  ])('waits three days for %s, then names the service and allows a resend', async (_, given) => {
    const { notify, rowOf, clock, wake } = givenMessenger({ snapshot, ...given });
    await notify(snapshot, [MADE]);
    clock.advance(3 * DAY_MS - HOUR_MS);
    await wake(ADA);
    expect(await rowOf(ADA)).toMatchObject({ attempts: 0, waitsFor: `waits-for-${service}` });

    clock.advance(HOUR_MS);
    await wake(ADA);

    const row = await rowOf(ADA);
    expect(row && toNotificationView(row, WORDS)).toMatchObject({
      status: 'dead',
      reason: `${name} didn’t respond for three days.`,
    });
    expect(row && findReplayObstacle(row, inDelivery(snapshot))).toBeUndefined();
  });

  it('doesn’t repeat a post that timed out', async () => {
    const { notify, clock, wake, calls } = givenMessenger({ snapshot, answers: { post: timedOut, email: down } });
    await notify(snapshot, [MADE]);
    clock.advance(HOUR_MS);
    await wake(ADA);

    expect(calls.filter((call) => call.startsWith('post'))).toHaveLength(1);
  });

  it('keeps an update waiting, and says so', async () => {
    const { notify, rowOf } = givenMessenger({ snapshot, answers: { update: down } });
    await notify(snapshot, [MADE]);
    await notify({ ...snapshot, sequence: 9 }, [MADE]);

    const row = await rowOf(ADA);
    expect(row && toNotificationView(row, WORDS).reason).toContain(`An update is waiting. ${name} isn’t responding.`);
  });
});

it.each([
  ['an ordinary message', 15, {}],
  ['an urgent message', 2, { isUrgent: true }],
  ['a request shortly before its deadline', 2, { respondBy: 2 * HOUR_MS }],
  ['a request with a distant deadline', 15, { respondBy: DAY_MS }],
])('after an hour, tries %s every %i minutes', (_, minutes, urgency) => {
  const verdict = judgeOutage(new UnavailableError('jira', 'down'), { waitingSince: 0, ...urgency }, HOUR_MS);
  expect(verdict).toMatchObject({ dueAt: HOUR_MS + minutes * MINUTE_MS });
});
