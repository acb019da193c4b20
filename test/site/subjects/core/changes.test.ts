import { describe, expect, it } from 'vitest';
import { changesBetween } from '../../../../src/site/subjects/core/changes';
import { fingerprint } from '../../../support/builders';

describe('changesBetween()', () => {
  it('returns nothing for equal content, whatever its version', () => {
    expect(changesBetween(fingerprint({ title: 'Travel' }, 3), fingerprint({ title: 'Travel' }, 4))).toEqual([]);
  });

  it('returns each changed part with its text before and after', () => {
    const basis = fingerprint({ title: 'Travel', body: 'By train.', note: 'Old' });
    const seen = fingerprint({ added: 'New', body: 'By plane.', title: 'Travel' });

    expect(changesBetween(basis, seen)).toEqual([
      { part: 'body', before: 'By train.', after: 'By plane.' },
      { part: 'note', before: 'Old', after: '' },
      { part: 'added', before: '', after: 'New' },
    ]);
  });

  it('detects a change after a long identical prefix', () => {
    const start = 'x'.repeat(300);

    expect(changesBetween(fingerprint({ body: `${start}a` }), fingerprint({ body: `${start}b` }))).toHaveLength(1);
  });
});
