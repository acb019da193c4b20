import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { asRecord } from '../../../../src/base/shared/parse';
import { ADF_SCHEMA } from '../../../support/adf-schema';
import { digestOf, doc, fieldWith, node, text } from './given-content';

/** This list is kept separate from the code under test: everything else in the schema, now or later, must count as content. */
const IGNORED_MARKS = 'alignment annotation backgroundColor border breakout em fontSize strong textColor'.split(' ');
const IGNORED_ATTRIBUTES = [
  ...[
    'localId',
    'uniqueId',
    'occurrenceKey',
    'hardBreak.text',
    'mention.text',
    'mention.accessLevel',
    'mention.userType',
  ],
  ...['status.color', 'panelColor', 'background', 'layout', 'valign', 'displayMode'],
  ...['width', 'height', 'widthType', 'colwidth', 'originalWidth', 'originalHeight'],
];

type Kind = { type: string; isMark: boolean; attributes: Record<string, unknown> };
type Sample = { kind: Kind; attrs: Record<string, unknown> };

const DOCUMENTED = Object.entries(asRecord(asRecord(ADF_SCHEMA).definitions)).flatMap(([name, definition]): Kind[] => {
  const { type, attrs } = asRecord(asRecord(definition).properties);
  const variants = [asRecord(attrs).anyOf ?? attrs].flat().map((each) => asRecord(each).properties);
  return [asRecord(type).enum ?? []].flat().map((each) => ({
    type: String(each),
    isMark: name.endsWith('_mark'),
    attributes: Object.assign({}, ...variants),
  }));
});
const KINDS: Kind[] = [
  ...DOCUMENTED.filter(({ type }) => type !== 'doc' && type !== 'text'),
  { type: 'futureNode', isMark: false, attributes: { color: { type: 'string' }, data: {} } },
  { type: 'futureMark', isMark: true, attributes: { size: { type: 'number' } } },
];

const isIgnored = ({ type }: Kind, attribute = '') =>
  IGNORED_MARKS.includes(type) ||
  IGNORED_ATTRIBUTES.includes(attribute) ||
  IGNORED_ATTRIBUTES.includes(`${type}.${attribute}`);

const word = fc.stringMatching(/^[a-z"<&]{1,6}$/);

function valueFor(attribute: unknown): fc.Arbitrary<unknown> {
  const { type, enum: options } = asRecord(attribute);
  if (Array.isArray(options)) return fc.constantFrom(...options, 'future');
  if (type === 'string') return word;
  if (type === 'number') return fc.nat(9);
  if (type === 'boolean') return fc.boolean();
  return type === 'array' ? fc.array(fc.nat(), { minLength: 1 }) : fc.record({ deep: fc.record({ width: word }) });
}

const sampleOf = (kind: Kind, only = (_name: string) => true): fc.Arbitrary<Sample> =>
  fc
    .record(
      Object.fromEntries(
        Object.entries(kind.attributes).flatMap(([name, each]) => (only(name) ? [[name, valueFor(each)]] : [])),
      ),
    )
    .map((attrs) => ({ kind, attrs }));

const anyKind = fc.constantFrom(...KINDS);
const surroundings = fc.array(anyKind.chain(sampleOf), { maxLength: 4 });

/** The digest of a text inside these nodes and marks, innermost first. */
function digestWithin(samples: readonly Sample[], ignoreWhitespace: boolean, words = 'Pay'): string {
  let outer: { marks: unknown[]; [member: string]: unknown } = text(words);
  for (const { kind, attrs } of samples) {
    if (kind.isMark) outer.marks.push({ type: kind.type, attrs });
    else outer = { type: kind.type, attrs, content: [outer], marks: [] };
  }
  return digestOf(fieldWith(doc(outer)), ignoreWhitespace);
}

const QUICK = { numRuns: 10 };

describe('the fingerprint of ADF', () => {
  it('is tested with every type of node and mark in the schema', () => {
    const named = [...JSON.stringify(ADF_SCHEMA).matchAll(/"type":\{"enum":\["(\w+)"\]/g)].map(([, type]) => type);

    // "external" is a kind of media.
    expect(new Set(named)).toEqual(new Set([...DOCUMENTED.map(({ type }) => type), 'external']));
  });

  it.each(KINDS)('depends on the text in $type, and on the type itself unless it is ignored', async (kind) => {
    await fc.assert(
      fc.property(sampleOf(kind), surroundings, (sample, around) => {
        const digest = digestWithin([sample, ...around], false);

        expect(digest === digestWithin(around, false)).toBe(isIgnored(kind));
        expect(digest).not.toBe(digestWithin([sample, ...around], false, 'Say'));
      }),
      QUICK,
    );
  });

  it.each(KINDS.flatMap((kind) => Object.keys(kind.attributes).map((name) => [kind.type, name, kind] as const)))(
    'depends on %s.%s unless that attribute is ignored',
    async (_type, name, kind) => {
      await fc.assert(
        fc.property(
          sampleOf(kind),
          valueFor(kind.attributes[name]),
          surroundings,
          fc.boolean(),
          (sample, value, around, isLoose) => {
            fc.pre(JSON.stringify(value) !== JSON.stringify(sample.attrs[name]));
            const edited = { kind, attrs: { ...sample.attrs, [name]: value } };

            expect(digestWithin([edited, ...around], isLoose) === digestWithin([sample, ...around], isLoose)).toBe(
              isIgnored(kind, name),
            );
          },
        ),
        QUICK,
      );
    },
  );

  it('stays the same when a document is saved again with new IDs and its attributes in another order', async () => {
    const saves = anyKind.chain((kind) =>
      fc.tuple(
        sampleOf(kind),
        sampleOf(kind, (name) => isIgnored(kind, name)),
      ),
    );

    await fc.assert(
      fc.property(fc.array(saves), fc.boolean(), (pairs, isLoose) => {
        const again = pairs.map(([{ kind, attrs }, noise]) => ({
          kind,
          attrs: Object.fromEntries(Object.entries({ ...attrs, ...noise.attrs, unset: null }).reverse()),
        }));

        expect(digestWithin(again, isLoose)).toBe(
          digestWithin(
            pairs.map(([first]) => first),
            isLoose,
          ),
        );
      }),
    );
  });

  it('stays the same when bold formatting splits text that has other marks', () => {
    const [link, strike] = [{ type: 'link', attrs: { href: 'https://a.example' } }, { type: 'strike' }];
    const split = node('paragraph', text('Pay ', link, strike), text('now', { type: 'strong' }, strike, link));

    expect(digestOf(fieldWith(doc(split)))).toBe(
      digestOf(fieldWith(doc(node('paragraph', text('Pay now', link, strike))))),
    );
  });
});
