import { describe, expect, it } from 'vitest';
import {
  absenceRefusalAt,
  emptyDraft,
  lastDayOf,
  missingInputErrors,
  toDraft,
  toInput,
} from '../../static/app/src/my-settings/delegation';
import { toDraft as toDigestDraft } from '../../static/app/src/my-settings/digest-draft';
import { startOf, toggleDay } from '../../static/app/src/ui/days';

describe('a delegation', () => {
  // A Wednesday, in the time zone of the test run.
  const now = new Date(2026, 10, 25, 15, 30);
  const midnight = (month: number, day: number) => new Date(2026, month - 1, day).getTime();
  const draft = { ...emptyDraft(now), to: [{ accountId: 'ben', name: 'Ben' }] };

  it('names the absence that it overlaps', () => {
    const overlaps = { from: midnight(11, 25), until: midnight(11, 28) };
    const answer = {
      ok: false,
      error: '',
      faults: [{ field: 'until', problem: 'must not overlap', overlaps }],
    } as const;

    expect(absenceRefusalAt(answer, 'until')).toMatch(/^This overlaps another absence \(.*Nov 25.* through .*Nov 27/);
    expect(absenceRefusalAt(answer, 'from')).toBeUndefined();
  });

  it.each([
    ['today', '2026-11-25'],
    ['week', '2026-11-29'],
    ['two-weeks', '2026-12-09'],
  ] as const)('with the preset “%s” ends on %s', (preset, day) => {
    expect(lastDayOf(preset, now)).toBe(day);
  });

  it('sends its first day only if that was changed, so that it starts immediately', () => {
    const input = { lastDay: '2026-11-29', timeZone: expect.any(String), definitions: 'all', to: ['ben'] };

    expect(toInput(draft, draft)).toEqual({ ...input, requestId: draft.requestId });
    expect(toInput({ ...draft, firstDay: '2026-11-27' }, draft)?.firstDay).toBe('2026-11-27');
    expect(startOf('soon')).toBeUndefined();
  });

  it('uses the email address of a delegate without an account', () => {
    const to = [{ accountId: 'mailto:ann@example.com', name: 'ann@example.com' }];

    expect(toInput({ ...draft, to }, draft)?.to).toEqual(['ann@example.com']);
  });

  it('keeps its exact start time unless its first day changes', () => {
    const from = now.getTime() - 1_000;
    const saved = { id: 'r', from, until: midnight(11, 30), to: ['ben'], definitions: ['d', 'gone'] };

    const edited = toDraft({ ...saved, state: 'active' }, { nameOf: (id) => id }, [{ id: 'd', name: 'Release' }]);

    expect(edited).toMatchObject({
      lastDay: '2026-11-29',
      definitions: [{ name: 'Release' }, { name: 'A deleted definition' }],
    });
    expect(toInput(edited, edited)).toEqual({ id: 'r', timeZone: expect.any(String) });
    expect(toInput({ ...edited, firstDay: '2026-11-26' }, edited)?.firstDay).toBe('2026-11-26');
  });

  it('reports every missing input before it is sent', () => {
    const incomplete = { ...emptyDraft(now), lastDay: '', definitions: [] };

    const missing = Object.entries(missingInputErrors(incomplete)).flatMap(([input, error]) => (error ? [input] : []));

    expect(missing).toEqual(['until', 'to', 'definitions']);
    expect(toInput(incomplete, draft)).toBeUndefined();
  });
});

describe('the digest form', () => {
  it('starts with the saved schedule, or with weekday mornings in the local time zone', () => {
    const saved = { at: '17:00', days: [6], timeZone: 'UTC' };

    expect(toDigestDraft({}, 'Asia/Tokyo')).toEqual({ at: '08:00', days: [1, 2, 3, 4, 5], timeZone: 'Asia/Tokyo' });
    expect(toDigestDraft({ timeZone: 'UTC', plan: { at: '17:00', days: [6] } }, 'Asia/Tokyo')).toEqual(saved);
  });

  it('turns a day on and off, and keeps the days in order', () => {
    expect(toggleDay([1, 5], 3)).toEqual([1, 3, 5]);
    expect(toggleDay([1, 3, 5], 3)).toEqual([1, 5]);
  });
});
