import { describe, expect, it } from 'vitest';
import { loadWallClock } from '../../../src/base/time/wall-clock';
import type { Digest, DigestRun, PlannedDigest } from '../../../src/messaging/core/digest/digest';
import { applyDigestPlan, quietEndFor } from '../../../src/messaging/core/digest/plan';

const wallClock = await loadWallClock();
const at = (text: string) => Date.parse(`2026-03-${text}:00Z`);
/** A Monday. */
const NOW = at('02T09:00');
const plan = { at: '08:00', days: [1, 2, 3, 4, 5] };
const planned = (more: Partial<PlannedDigest> = {}): PlannedDigest => ({
  status: 'planned',
  plan,
  nextAt: at('03T08:00'),
  ...more,
});
const run = (more: Partial<DigestRun> = {}): DigestRun => ({
  since: at('02T08:00'),
  attempts: 0,
  retryAt: NOW,
  ...more,
});
const choose = (digest: Digest | undefined, chosen: { timeZone?: string; plan?: typeof plan | undefined } = { plan }) =>
  applyDigestPlan(
    { timeZone: 'UTC', ...(digest === undefined ? {} : { digest }) },
    { timeZone: 'UTC', plan: undefined, ...chosen },
    { at: NOW, wallClock },
  );
const told = { last: { at: at('02T08:00'), status: 'sent' as const } };

describe('saving a digest plan', () => {
  it.each([
    [
      'schedules the first digest for today if the time is still to come',
      undefined,
      { at: '10:00', days: [1] },
      at('02T10:00'),
    ],
    ['schedules the digest for the next day if the time has passed', undefined, plan, at('03T08:00')],
    ['resumes a suspended digest', { status: 'suspended', plan, reason: 'no-slack-user' }, plan, at('03T08:00')],
    [
      'waits until tomorrow if a digest was already sent today',
      planned(told),
      { at: '10:00', days: plan.days },
      at('03T10:00'),
    ],
    [
      'waits until tomorrow even if the digest was turned off in between',
      { status: 'off', ...told },
      { at: '10:00', days: plan.days },
      at('03T10:00'),
    ],
    [
      'schedules the digest for today if nothing was sent today',
      planned({ last: { at: at('02T08:00'), status: 'nothing-to-tell' } }),
      { at: '10:00', days: plan.days },
      at('02T10:00'),
    ],
    [
      'schedules the digest for today if the last one was sent yesterday',
      planned({ last: { at: at('01T08:00'), status: 'sent' } }),
      { at: '10:00', days: plan.days },
      at('02T10:00'),
    ],
    [
      'replaces the previous time even if it is already due',
      planned({ nextAt: NOW }),
      { at: '10:00', days: plan.days },
      at('02T10:00'),
    ],
  ] as const)('%s', (_what, before, chosen, nextAt) => {
    const digest = choose(before, { plan: { at: chosen.at, days: [...chosen.days] } });

    expect(digest).toMatchObject({ status: 'planned', nextAt });
    expect(digest).not.toHaveProperty('run');
  });

  it('changes nothing if the plan is the same, even if a digest is due', () => {
    const due = planned({ nextAt: at('02T08:00'), ...told });

    expect(choose(due)).toEqual(due);
  });

  it('moves the next digest to a new time zone', () => {
    expect(choose(planned(), { plan, timeZone: 'Asia/Kolkata' })).toMatchObject({ nextAt: at('03T02:30') });
  });

  it('lets a digest in progress finish and schedules the next one for another day', () => {
    const held = run({ attempts: 1, claim: { doing: 'post', until: NOW + 1 } });

    expect(choose(planned({ run: held }), { plan: { at: '10:00', days: [1, 2] } })).toMatchObject({
      nextAt: at('03T10:00'),
      run: held,
    });
  });

  it('immediately rechecks a digest that is waiting for quiet hours to end', () => {
    expect(choose(planned({ run: run({ retryAt: at('02T11:00') }) }))).toMatchObject({ run: { retryAt: NOW } });
  });

  it('keeps the last outcome when the digest is turned off', () => {
    expect(choose(planned({ ...told, run: run() }), { plan: undefined })).toEqual({ status: 'off', ...told });
    expect(choose(undefined, { plan: undefined })).toBeUndefined();
  });
});

it.each([
  ['it is scheduled during quiet hours', { from: '07:00', to: '09:00' }, '09:00'],
  ['quiet hours span midnight', { from: '20:00', to: '08:30' }, '08:30'],
  ['it is scheduled for the end of quiet hours', { from: '20:00', to: '08:00' }, undefined],
  ['it is scheduled outside quiet hours', { from: '12:00', to: '13:00' }, undefined],
])('returns the digest’s postponed time, if any, when %s', (_what, quietHours, expected) => {
  expect(quietEndFor({ timeZone: 'UTC', quietHours }, plan)).toBe(expected);
});
