import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '../../../../src/site/subjects/content/fingerprint';
import { changesBetween } from '../../../../src/site/subjects/core/changes';
import { changePolicy } from '../../../support/builders';

const policy = changePolicy();
const of = (parts: Readonly<Record<string, string>>, more = policy) => fingerprintOf({ parts }, more);

describe('a content fingerprint', () => {
  it('covers summary, description, title and body by default', () => {
    const parts = { summary: 'a', description: 'b', title: 'c', body: 'd', customfield_1: 'e' };

    expect(Object.keys(of(parts).parts).sort()).toEqual(['body', 'description', 'summary', 'title']);
  });

  it('covers only the parts named by the policy', () => {
    const chosen = changePolicy({ parts: ['customfield_1', 'missing'] });

    expect(Object.keys(of({ summary: 'a', customfield_1: 'e' }, chosen).parts)).toEqual(['customfield_1']);
    expect(of({ summary: 'a', customfield_1: 'e' }, chosen).digest).toBe(
      of({ summary: 'other', customfield_1: 'e' }, chosen).digest,
    );
  });

  it('includes the version but does not depend on it', () => {
    const parts = { body: 'By train.' };

    expect(fingerprintOf({ version: 7, parts }, policy).version).toBe(7);
    expect(fingerprintOf({ version: 7, parts }, policy).digest).toBe(
      fingerprintOf({ version: 8, parts }, policy).digest,
    );
    expect(of(parts).version).toBeUndefined();
  });

  it.each([
    ['different text', { title: 'a', body: 'b' }, { title: 'a', body: 'c' }],
    ['a part that was emptied', { title: 'a', body: 'b' }, { title: 'a', body: '' }],
    ['text that moved to another part', { title: 'a', body: '' }, { title: '', body: 'a' }],
    ['texts that were swapped', { title: 'a', body: 'b' }, { title: 'b', body: 'a' }],
    ['a difference in case', { title: 'a' }, { title: 'A' }],
    ['one more space', { title: 'a b' }, { title: 'a  b' }],
  ])('changes with %s', (_name, one, other) => {
    expect(of(one).digest).not.toBe(of(other).digest);
    expect(changesBetween(of(one), of(other))).not.toEqual([]);
  });

  it.each([
    ['the order of the parts', { title: 'a', body: 'b' }, { body: 'b', title: 'a' }],
    ['whether a part is empty or missing', { title: 'a', body: '' }, { title: 'a' }],
  ])('does not depend on %s', (_name, one, other) => {
    expect(of(one)).toEqual(of(other));
  });

  it('does not depend on the order of parts in the policy', () => {
    const orders = [
      ['title', 'body'],
      ['body', 'title', 'body'],
    ];
    const digests = orders.map((parts) => of({ title: 'a', body: 'b' }, changePolicy({ parts })).digest);

    expect(digests[0]).toBe(digests[1]);
  });

  it('can ignore whitespace', () => {
    const loose = changePolicy({ ignoreWhitespace: true });

    expect(of({ body: ' By\n\ttrain. ', title: ' \u00a0' }, loose).digest).toBe(
      of({ body: 'By train.' }, loose).digest,
    );
    expect(of({ body: 'By train.' }, loose).digest).not.toBe(of({ body: 'Bytrain.' }, loose).digest);
  });

  it('keeps the first 200 characters of a part without splitting a character', () => {
    const excerpt = of({ body: '😀'.repeat(300) }).parts.body?.excerpt;

    expect(excerpt).toBe(`${'😀'.repeat(199)}…`);
    expect(of({ body: 'x'.repeat(201) }).parts.body?.excerpt).toBe(`${'x'.repeat(199)}…`);
  });

  it('stays small for long content', () => {
    const parts = Object.fromEntries(Array.from({ length: 50 }, (_, n) => [`field-${n}`, 'Yes. '.repeat(20_000)]));
    const print = of(parts, changePolicy({ parts: Object.keys(parts) }));

    expect(JSON.stringify(print).length).toBeLessThan(40_000);
  });

  it('ignores inherited properties', () => {
    expect(of({}, changePolicy({ parts: ['constructor', '__proto__'] })).parts).toEqual({});
  });

  it('has the same digest if and only if no change is reported', async () => {
    const someParts = fc.dictionary(
      fc.constantFrom('title', 'body', 'summary'),
      fc.constantFrom('', ' ', 'a', 'a b', 'a  b'),
    );

    await fc.assert(
      fc.property(someParts, someParts, fc.boolean(), (one, other, ignoreWhitespace) => {
        const [a, b] = [one, other].map((parts) => of(parts, changePolicy({ ignoreWhitespace })));
        if (a === undefined || b === undefined) throw new Error('two went in');

        expect(changesBetween(a, b).length === 0).toBe(a.digest === b.digest);
      }),
    );
  });
});
