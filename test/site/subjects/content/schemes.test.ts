import { describe, expect, it } from 'vitest';
import { fingerprintOf, fingerprintWithSameScheme } from '../../../../src/site/subjects/content/fingerprint';
import { doc, fieldWith, node, pageWith, policyOf, text } from './given-content';

const CONTENTS = [
  pageWith('<p>&pound;10<sup>6</sup></p><ul><li><ac:image><ri:attachment ri:filename="a" /></ac:image></li></ul>', [
    { id: 'att1', name: 'a', version: 2 },
  ]),
  fieldWith(doc(node('bulletList', node('listItem', node('paragraph', text('Two  years', { type: 'strike' })))))),
  fieldWith([{ id: '2', name: 'High' }, { groupId: 'g', name: 'Finance' }, { accountId: 'ben' }]),
  fieldWith(50_000),
];

describe('a released fingerprint scheme', () => {
  // Never update these digests: running approvals store digests made the same way. Add a scheme instead.
  it.each([
    ['text', {}, 'EmkDt21E vC9xPG5L eb43EkxA 2x-Q079I'],
    ['formatted-text', { formatted: true }, '7YrVQm9W 0NIt4KxL eb43EkxA 2x-Q079I'],
    ['tree-1', { scheme: 'tree-1' }, 'zyfPL1ks _FbFPzTZ rHyVCB1u 20pay7sf'],
    ['tree-2', { scheme: 'tree-2' }, '9iES-Bam _FbFPzTZ rHyVCB1u 20pay7sf'],
  ] as const)(
    'keeps producing the same digests, even after the baseline is replaced: %s',
    (scheme, stored, expected) => {
      const replaced = fingerprintWithSameScheme({ digest: '', parts: {}, ...stored }, fieldWith('Other'), policyOf());

      expect(replaced.scheme).toBe(scheme);
      expect(
        CONTENTS.map((each) => fingerprintWithSameScheme(replaced, each, policyOf()).digest.slice(0, 8)).join(' '),
      ).toBe(expected);
    },
  );

  it('is used for new approvals if it is the newest one', () => {
    expect(fingerprintOf(fieldWith(1), policyOf()).scheme).toBe('tree-2');
  });
});
