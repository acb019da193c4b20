import { expect, it } from 'vitest';
import { toAccountId } from '../../../src/base/shared/brand';
import { DAY_MS, HOUR_MS } from '../../../src/base/shared/durations';
import { formatUtc } from '../../../src/base/time/instant';
import type { ListEntry } from '../../../src/messaging/core/notifier';
import { sortFacts } from '../../../src/messaging/digest/list-facts';
import { formatPhrase, type Phrase } from '../../../src/messaging/templates/phrase';
import { page } from '../../support/builders';

const NOW = Date.UTC(2026, 9, 12, 9);
const LATER = NOW + 5 * DAY_MS;
const SAME = { sameParts: 'text' };
const CHANGED = { isChanged: true };
const validUntil = (at: number) => ({ facts: [{ text: ['Valid until ', { at }] }] });

/** The text above the lines, and then each line. */
function read(lines: readonly Partial<ListEntry>[], timeZone?: string): string[] {
  const entries = lines.map(
    (each): ListEntry => ({ reader: toAccountId('ben'), kind: 'request', subject: page(), ...each }),
  );
  const { shared, noteOf, isMarked } = sortFacts(entries, { at: NOW, timeZone, isEmail: true });
  const textOf = (parts: Phrase) =>
    formatPhrase(parts, { text: String, person: String, time: formatUtc }).replace(/\s/g, ' ');
  return [textOf(shared), ...entries.map((each) => (isMarked(each) ? 'Changed' : textOf(noteOf(each))))];
}

it.each<[string, Partial<ListEntry>[], string[]]>([
  [
    'share a distant deadline',
    [{ dueAt: LATER }, { dueAt: LATER + 1_000 }],
    ['They’re due Oct 17, 2026, 9:00 AM UTC.', '', ''],
  ],
  [
    'are due at different times of a distant day',
    [{ dueAt: LATER }, { dueAt: LATER + HOUR_MS }],
    ['They’re due between Oct 17, 2026, 9:00 AM UTC and Oct 17, 2026, 10:00 AM UTC.', '', ''],
  ],
  [
    'are due on different days',
    [{ dueAt: LATER }, { dueAt: LATER + DAY_MS }],
    ['', 'Due Oct 17, 2026, 9:00 AM UTC', 'Due Oct 18, 2026, 9:00 AM UTC'],
  ],
  ['share a distant day', [validUntil(LATER), validUntil(LATER + HOUR_MS)], ['Valid until Oct 17, 2026.', '', '']],
  [
    'are due soon',
    [{ dueAt: NOW }, { dueAt: NOW + HOUR_MS }],
    ['', 'Due Oct 12, 2026, 9:00 AM UTC', 'Due Oct 12, 2026, 10:00 AM UTC'],
  ],
  ['don’t all have a date', [{ dueAt: LATER }, {}], ['', 'Due Oct 17, 2026, 9:00 AM UTC', '']],
  ['have different definitions', [{ purpose: 'Review' }, { purpose: 'Audit' }], ['', '', '']],
  ['were all compared', [CHANGED, SAME], ['1 changed, and 1 has the same text as approved.', 'Changed', '']],
  ['weren’t all compared', [CHANGED, SAME, {}], ['', 'Changed', 'Same text', '']],
  ['were compared in different parts', [SAME, { sameParts: 'summary' }], ['', 'Same text', 'Same summary']],
  ['have all changed', [CHANGED, CHANGED], ['They all changed since they were approved.', '', '']],
])('sorts the facts of lines that %s', (_how, lines, expected) => {
  expect(read(lines)).toEqual(expected);
});

it('compares days in the reader’s time zone', () => {
  const lines = [validUntil(LATER), validUntil(LATER + 7 * HOUR_MS)];
  expect(read(lines, 'Asia/Tokyo')).toEqual(['', 'Valid until Oct 17, 2026', 'Valid until Oct 18, 2026']);
});
