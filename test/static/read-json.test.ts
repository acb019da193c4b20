import { describe, expect, it } from 'vitest';
import { exportDefinition } from '../../src/approvals/definition/definition-codec';
import { GALLERY } from '../../src/approvals/definition/gallery';
import { readJson, writeJson } from '../../static/app/src/settings/definitions/read-json';
import { draft } from '../approvals/definition/drafts';
import { everything } from './definition-forms';

describe('readJson', () => {
  it('returns a serialized form unchanged', () => {
    expect(readJson(writeJson(everything))).toEqual({ ok: true, value: everything });
  });

  it.each(GALLERY.map(({ key, draft }) => [key, draft] as const))('reads the example “%s”', (_key, example) => {
    expect(readJson(writeJson(example))).toEqual({ ok: true, value: example });
  });

  it('refuses an exported file, whose IDs may belong to another site, and says how to import it', () => {
    const pasted = readJson(JSON.stringify(exportDefinition(draft())));

    expect(pasted).toMatchObject({ ok: false, faults: [{ problem: expect.stringContaining('Import a file') }] });
  });

  it('drops the ID, which may belong to another site', () => {
    expect(readJson(JSON.stringify({ ...JSON.parse(writeJson(everything)), id: 'def-1' }))).toEqual({
      ok: true,
      value: everything,
    });
  });

  it('ignores a byte order mark', () => {
    expect(readJson(`\ufeff${writeJson(everything)}`)).toEqual({ ok: true, value: everything });
  });

  it.each([
    ['latin1', 'Größere Änderung'],
    ['utf16le', 'Large change'],
  ] as const)('refuses %s that was read as UTF-8, and says how to save it', (encoding, name) => {
    const json = Buffer.from(JSON.stringify({ name, steps: [] }), encoding).toString();

    expect(readJson(json)).toMatchObject({ ok: false, faults: [{ problem: expect.stringContaining('UTF-8') }] });
  });

  it.each([
    ['text that is not JSON', '{"name": ', ''],
    ['a list', '[]', 'value'],
    ['null', 'null', 'value'],
    ['a name that is a number', JSON.stringify({ ...everything, name: 7 }), 'name'],
  ])('refuses %s and names the field', (_what, json, field) => {
    expect(readJson(json)).toMatchObject({ ok: false, faults: [{ field }] });
  });
});

it.each([
  ['site', 'under Site settings'],
  ['templates', 'under Message templates'],
])('says where to import a file that is marked as %s', (baton, place) => {
  expect(readJson(JSON.stringify({ baton, format: 1 }))).toEqual({
    ok: false,
    faults: [{ field: '', problem: expect.stringContaining(place) }],
  });
});
