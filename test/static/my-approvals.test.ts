import { describe, expect, it } from 'vitest';
import type { InboxEntry } from '../../src/app/contract';
import { emptyDraft, lastDayOf, missingIn, toDraft, toInput } from '../../static/app/src/my-approvals/delegation';
import { toDraft as toDigestDraft, toggleDay } from '../../static/app/src/my-approvals/digest-draft';
import {
  byDueDate,
  isHiddenTask,
  keyOf,
  type Result,
  reloadAfterMs,
  stateOf,
} from '../../static/app/src/my-approvals/waiting';
import { startOf } from '../../static/app/src/ui/days';
import { approval, NOW } from './views';

describe('the inbox', () => {
  it.each([
    [0, 15_000],
    [30, 15_000],
    [500, 250_000],
  ])('reloads a list of %i entries after %i ms', (entries, ms) => expect(reloadAfterMs(entries)).toBe(ms));

  const decide = { type: 'decide', kinds: ['approve', 'reject'], explain: [] } as const;
  const entry = (approvalId: string, more: Partial<InboxEntry> = {}): InboxEntry => ({
    approvalId,
    definitionName: 'Release',
    subject: { kind: 'page', key: '', title: 'Policy', url: 'https://example.com' } as const,
    requester: 'ada',
    step: 0,
    stepName: 'Review',
    since: NOW,
    task: decide,
    ...more,
  });
  const LAG_MS = 60_000;
  const result = (outcome?: string): Result => ({ at: NOW, outcome, approval: approval('a') });

  it.each<[string, boolean, Result | undefined, number, string]>([
    ['waits while it is listed', true, undefined, NOW, 'waiting'],
    ['is settled once the list does not have it', false, undefined, NOW, 'settled'],
    ['is done while the index still lists it', true, result('You approved'), NOW + LAG_MS - 1, 'done'],
    ['waits if the viewer is asked again later', true, result('You approved'), NOW + LAG_MS, 'waiting'],
    ['stays done when the list does not have it', false, result('You approved'), NOW + LAG_MS, 'done'],
    ['waits after an undo, before the index lists it again', false, result(), NOW, 'waiting'],
    ['is settled by someone else after an undo', false, result(), NOW + LAG_MS, 'settled'],
  ])('%s', (_name, isListed, done, loadedAt, state) => {
    expect(stateOf(isListed, done, loadedAt)).toBe(state);
  });

  it('has another entry for the same step when the viewer is also asked as a delegate', () => {
    expect(keyOf(entry('a', { task: { ...decide, inPlaceOf: 'ben' } }))).not.toBe(keyOf(entry('a')));
  });

  it('sorts by due date, entries without one last', () => {
    const entries = [entry('never'), entry('later', { dueAt: 2 }), entry('soon', { dueAt: 1 }), entry('never-too')];

    expect(byDueDate(entries).map(({ approvalId }) => approvalId)).toEqual(['soon', 'later', 'never', 'never-too']);
  });

  it('offers no decision on what the viewer may not open', () => {
    expect([decide, { ...decide, kinds: [] }].map(isHiddenTask)).toEqual([false, true]);
  });
});

describe('a delegation', () => {
  // A Wednesday, in the time zone of the test run.
  const now = new Date(2026, 10, 25, 15, 30);
  const midnight = (month: number, day: number) => new Date(2026, month - 1, day).getTime();
  const draft = { ...emptyDraft(now), to: [{ accountId: 'ben', name: 'Ben' }] };

  it.each([
    ['today', '2026-11-25'],
    ['week', '2026-11-29'],
    ['two-weeks', '2026-12-09'],
  ] as const)('ends for the preset “%s” on %s', (preset, day) => {
    expect(lastDayOf(preset, now)).toBe(day);
  });

  it('starts now when it starts today, and includes its last day', () => {
    const input = { from: now.getTime(), until: midnight(11, 30), definitions: 'all', to: ['ben'] };

    expect(toInput(draft, now)).toEqual(input);
    expect(toInput({ ...draft, firstDay: '2026-11-27' }, now)?.from).toBe(midnight(11, 27));
    expect(startOf('soon')).toBeUndefined();
  });

  it('sends an address for a delegate without an account', () => {
    const to = [{ accountId: 'mailto:ann@example.com', name: 'ann@example.com' }];

    expect(toInput({ ...draft, to }, now)?.to).toEqual(['ann@example.com']);
  });

  it('keeps its exact start unless its first day changes', () => {
    const from = now.getTime() - 1_000;
    const saved = { id: 'r', from, until: midnight(11, 30), to: ['ben'], definitions: ['d', 'gone'] };

    const edited = toDraft({ ...saved, state: 'active' }, { nameOf: (id) => id }, [{ id: 'd', name: 'Release' }]);

    expect(edited).toMatchObject({
      lastDay: '2026-11-29',
      definitions: [{ name: 'Release' }, { name: 'A definition that is gone' }],
    });
    expect(toInput(edited, now)).toEqual(saved);
    expect(toInput({ ...edited, firstDay: '2026-11-26' }, now)?.from).toBe(midnight(11, 26));
  });

  it('reports every missing input before it is sent', () => {
    const incomplete = { ...emptyDraft(now), lastDay: '', definitions: [] };

    const missing = Object.entries(missingIn(incomplete)).flatMap(([input, error]) => (error ? [input] : []));

    expect(missing).toEqual(['until', 'to', 'definitions']);
    expect(toInput(incomplete, now)).toBeUndefined();
  });
});

describe('the digest form', () => {
  it('starts with the saved plan, or with weekday mornings in the local time zone', () => {
    const saved = { at: '17:00', days: [6], timeZone: 'UTC' };

    expect(toDigestDraft({}, 'Asia/Tokyo')).toEqual({ at: '08:00', days: [1, 2, 3, 4, 5], timeZone: 'Asia/Tokyo' });
    expect(toDigestDraft({ timeZone: 'UTC', plan: { at: '17:00', days: [6] } }, 'Asia/Tokyo')).toEqual(saved);
  });

  it('turns a day on and off, and keeps the order of the week', () => {
    expect(toggleDay([1, 5], 3)).toEqual([1, 3, 5]);
    expect(toggleDay([1, 3, 5], 3)).toEqual([1, 5]);
  });
});
