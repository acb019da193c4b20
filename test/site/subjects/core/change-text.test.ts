import { describe, expect, it } from 'vitest';
import { accountsIn } from '../../../../src/site/people/core/erasure';
import { fingerprintOf } from '../../../../src/site/subjects/content/fingerprint';
import { changeText } from '../../../../src/site/subjects/core/change-text';
import { changesBetween } from '../../../../src/site/subjects/core/changes';
import type { SubjectContent } from '../../../../src/site/subjects/core/model';
import { withoutNames } from '../../../../src/site/subjects/core/person-token';
import { fieldWith, policyOf } from '../content/given-content';

const describeChanges = (before: SubjectContent, after: SubjectContent) =>
  changesBetween(fingerprintOf(before, policyOf()), fingerprintOf(after, policyOf())).map(changeText).join(' ');

describe('changeText()', () => {
  it.each([
    ['Amount', 'changed from 500 to 50,000.', 500, 50_000],
    ['Amount', 'changed from empty to 0.', null, 0],
    ['Due date', 'changed from Oct 12, 2026 to empty.', '2026-10-12', null],
    ['Priority', 'changed from High to Low.', { id: '2', name: 'High' }, { id: '4', name: 'Low' }],
    ['Labels', 'changed from empty to a, b.', [], ['b', 'a']],
    ['Labels', 'changed: “b” was added.', ['a', 'c'], ['a', 'b', 'c']],
  ])('describes a field change as: %s %s', (name, expected, before, after) => {
    expect(describeChanges(fieldWith(before, name), fieldWith(after, name))).toBe(`${name} ${expected}`);
  });

  it('describes a change that was stored without a field name', () => {
    expect(changeText({ part: 'customfield_7', before: '1', after: '2' })).toBe(
      'The custom field 7 changed from 1 to 2.',
    );
  });

  it('stores a person in a form that the personal data report can find', () => {
    const accountId = 'a'.repeat(24);

    expect(accountsIn(fingerprintOf(fieldWith({ accountId }), policyOf()))).toEqual([accountId]);
  });

  it('stores no name or partial account ID, because those could not be erased', () => {
    const people = Array.from({ length: 300 }, (_, n) => ({
      accountId: `712020:${'f'.repeat(33)}${n}`,
      displayName: 'Ben Castle',
    }));

    expect(withoutNames(JSON.stringify(fingerprintOf(fieldWith(people), policyOf())))).not.toMatch(/712020|Castle/);
  });
});
