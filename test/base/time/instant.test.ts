import { expect, it } from 'vitest';
import { formatterFor } from '../../../src/base/time/instant';

it('keeps a formatter for each language, zone, and style', () => {
  const at = Date.parse('2026-12-22T20:00:00Z');

  expect([
    formatterFor('en-US', { timeZone: 'UTC', dateStyle: 'medium' }).format(at),
    formatterFor('de', { timeZone: 'UTC', dateStyle: 'medium' }).format(at),
    formatterFor('en-US', { timeZone: 'Asia/Tokyo', dateStyle: 'medium' }).format(at),
    formatterFor('en-US', { timeZone: 'UTC', dateStyle: 'long' }).format(at),
  ]).toEqual(['Dec 22, 2026', '22.12.2026', 'Dec 23, 2026', 'December 22, 2026']);
});
