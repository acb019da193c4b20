import { describe, expect, it } from 'vitest';
import { withUploads } from '../../../../src/site/subjects/content/attached-files';
import { fingerprintOf, fingerprintWithSameScheme } from '../../../../src/site/subjects/content/fingerprint';
import { workItemContent } from '../../../../src/site/subjects/content/work-item-content';
import { alsoWatching, markOf, withoutFiles } from '../../../../src/site/subjects/core/attachments';
import { changedFiles } from '../../../../src/site/subjects/core/comparison/changed-files';
import { plainPassage } from '../../../../src/site/subjects/core/comparison/changed-lines';
import type { Fingerprint } from '../../../../src/site/subjects/core/model';

const POLICY = { parts: [], ignoreWhitespace: true, files: true };

/** "1:a,2:b" are two files, with their IDs and names. */
const fieldOf = (files: string) =>
  [...files.matchAll(/(\d+):([^,]+)/g)].map(([, id, filename]) => ({ self: 'url', id, filename }));
const contentOf = (attachment: unknown) => workItemContent({ fields: { summary: 'Printers', attachment }, names: {} });
const filesOf = (files: string) => contentOf(fieldOf(files)).attachments ?? [];
const basisOf = (files: string) => fingerprintOf(contentOf(fieldOf(files)), POLICY);
const differs = (basis: Fingerprint, field: unknown) =>
  fingerprintWithSameScheme(basis, contentOf(field), POLICY).digest !== basis.digest;

describe('a fingerprint that watches files', () => {
  it.each([
    ['', '1:a', false],
    ['9:a', '10:b,9:a', false],
    ['1:a', '1:a,2:b,3:b', false],
    ['1:a', '', true],
    ['1:a,2:a', '2:a', true],
    ['1:a', '2:a', true],
    ['5:a', '2:a', true],
    ['1:a.pdf', '1:a.pdf,2:A.PDF', true],
    ['1:a.pdf', '1:a.pdf,2:a (0b7d1f3e-52c4-4c0a-9d55-7a1e6b2f8c90).pdf', true],
  ])('from "%s" to "%s" changes: %s', (before, after, isChanged) => {
    expect(differs(basisOf(before), fieldOf(after))).toBe(isChanged);
  });

  it('keeps its digest when it watches another file, and changes when that is removed', () => {
    const [start, files] = [basisOf(''), filesOf('1:a')];
    const basis = alsoWatching(start, start.digest, markOf(files), files);
    expect([basis.digest, differs(basis, fieldOf('1:a')), differs(basis, [])]).toEqual([start.digest, false, true]);
  });

  it('watches a file that came before the replacement that began the round', () => {
    const now = '1:a,2:b,3:a';
    const seen = fingerprintWithSameScheme(basisOf('1:a'), contentOf(fieldOf(now)), POLICY);
    expect(differs(alsoWatching(seen, seen.digest, markOf(filesOf(now)), filesOf(now)), fieldOf(now))).toBe(false);
  });

  it('can be compared with a fingerprint that watches no files', () => {
    const { digest } = fingerprintOf(contentOf(fieldOf('1:a')), { ...POLICY, files: undefined });
    expect([withoutFiles(basisOf('1:a').digest), basisOf('').digest]).toEqual([digest, digest]);
  });

  it.each([
    [null, false],
    [[{ id: 1 }], false],
    [[{ id: '2', filename: 'b' }], false],
    [['temp-1'], false],
    [[{ filename: 'a' }], true],
  ])('with %j from a transition screen changes: %s', (edited, isChanged) => {
    expect(differs(basisOf('1:a'), withUploads(fieldOf('1:a'), edited))).toBe(isChanged);
  });
});

it('lists replaced, removed, and added files, in that order', () => {
  const { lines } = changedFiles(filesOf('1:a,2:a,3:b,4:c'), filesOf('2:a,3:b,4:c,5:d,6:b'));
  expect(lines.map(plainPassage)).toEqual([
    'Attachments: b [added: (replaced)]',
    'Attachments · Removed: a',
    'Attachments · Added: d',
  ]);
});
