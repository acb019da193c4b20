import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { verify } from '../../../../src/messaging/bridge/requests/verify';
import { NOW, SECRET, signed } from '../../../support/slack-requests';

const accepted = { ok: true, value: true };
const refused = (error: string) => ({ ok: false, error });

/** The first vector is the example from Slack's documentation; the others were computed with Python's hmac. */
const VECTORS = [
  [
    'the documented slash command',
    '8f742231b10e8888abcd99yyyzzz85a5',
    'token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner&command=%2Fwebhook-collect&text=&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c',
    'a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503',
  ],
  ['an empty body', 's3cr3t', '', 'c6c2ca46cf9d36fe523547c792733af8778096c5425da64ccc8002bd192ccec6'],
  [
    'a non-ASCII body',
    's3cr3t',
    'payload={"title":"Größe – 合計 🚀"}',
    '4a617338b33036ca6a05f424a50773a86de6f82e996b96edf1741798ebde94cc',
  ],
  ['a non-ASCII secret', 'ключ', 'a=1', '6208c46c866dad96bbb92a55672679d1340b6e647225f2a061e6450e7870ed61'],
] as const;

const VECTOR_AT = 1_531_420_618;

it.each(VECTORS)('accepts %s with a known signature', (_name, secret, body, digest) => {
  const headers = { 'x-slack-request-timestamp': [String(VECTOR_AT)], 'x-slack-signature': [`v0=${digest}`] };

  expect(verify({ body, headers }, [{ secret }], VECTOR_AT * 1_000)).toEqual(accepted);
});

it.each([
  ['accepts a request that is 300 seconds old', -300, accepted],
  ['refuses a request that is 301 seconds old', -301, refused('timestamp-stale')],
  ['accepts a request dated 300 seconds in the future', 300, accepted],
  ['refuses a request dated 301 seconds in the future', 301, refused('timestamp-stale')],
])('%s', (_claim, seconds, outcome) => {
  const request = signed('payload={}', { at: NOW + seconds * 1_000 });

  expect(verify(request, [{ secret: SECRET }], NOW)).toEqual(outcome);
});

it('refuses a timestamp that is one millisecond too old', () => {
  const request = signed('payload={}', { at: NOW - 300_000 });

  expect(verify(request, [{ secret: SECRET }], NOW + 1)).toEqual(refused('timestamp-stale'));
});

describe('refuses a request with', () => {
  const { body, headers } = signed('payload={}');
  const [good = ''] = headers['x-slack-signature'] ?? [];
  const [time = ''] = headers['x-slack-request-timestamp'] ?? [];

  it.each([
    ['no headers', [], [], 'header-missing'],
    ['no signature', [time], [], 'header-missing'],
    ['no timestamp', [], [good], 'header-missing'],
    ['two signatures, one of them valid', [time], [good, 'v0=junk'], 'header-malformed'],
    ['the same signature twice', [time], [good, good], 'header-malformed'],
    ['the same timestamp twice', [time, time], [good], 'header-malformed'],
    ['uppercase hex digits in the signature', [time], [`v0=${good.slice(3).toUpperCase()}`], 'header-malformed'],
    ['extra text after the signature', [time], [`${good}=junk`], 'header-malformed'],
    ['a line break after the signature', [time], [`${good}\n`], 'header-malformed'],
    ['a second signature in the same header', [time], [`${good},${good}`], 'header-malformed'],
    ['an unknown signature version', [time], [good.replace('v0', 'v1')], 'header-malformed'],
    ['a shortened signature', [time], [good.slice(0, -1)], 'header-malformed'],
    ['an empty signature', [time], [''], 'header-malformed'],
    ['a timestamp that is not a number', ['now'], [good], 'header-malformed'],
    ['a timestamp with an exponent', ['1e9'], [good], 'header-malformed'],
    ['a negative timestamp', [`-${time}`], [good], 'header-malformed'],
    ['a timestamp with a fraction', [`${time}.0`], [good], 'header-malformed'],
    ['an empty timestamp', [''], [good], 'header-malformed'],
    ['a timestamp with a line break', [`${time}\n`], [good], 'header-malformed'],
  ])('%s', (_name, timestamps, signatures, reason) => {
    const request = { body, headers: { 'x-slack-request-timestamp': timestamps, 'x-slack-signature': signatures } };

    expect(verify(request, [{ secret: SECRET }], NOW)).toEqual(refused(reason));
  });

  it('a signature for another timestamp', () => {
    const moved = { ...headers, 'x-slack-request-timestamp': [String(Number(time) + 1)] };

    expect(verify({ body, headers: moved }, [{ secret: SECRET }], NOW)).toEqual(refused('signature-wrong'));
  });
});

describe('while the signing secret is being rotated', () => {
  const both = [{ secret: 'old' }, { secret: 'new' }];

  it.each([
    ['accepts the first of two secrets', 'old', both, accepted],
    ['accepts the second of two secrets', 'new', both, accepted],
    ['refuses another secret', 'other', both, refused('signature-wrong')],
    [
      'accepts the old secret before it expires',
      'old',
      [{ secret: 'old', validUntil: NOW + 1 }, { secret: 'new' }],
      accepted,
    ],
    [
      'refuses the old secret once it has expired',
      'old',
      [{ secret: 'old', validUntil: NOW }, { secret: 'new' }],
      refused('signature-wrong'),
    ],
    [
      'accepts the new secret after the old one expired',
      'new',
      [{ secret: 'old', validUntil: 0 }, { secret: 'new' }],
      accepted,
    ],
    ['refuses every request if no secret is stored', 'old', [], refused('signature-wrong')],
    ['refuses an empty secret', '', [{ secret: '' }], refused('signature-wrong')],
  ])('%s', (_claim, secret, secrets, outcome) => {
    expect(verify(signed('payload={}', { secret }), secrets, NOW)).toEqual(outcome);
  });
});

it('refuses a body with any changed character', async () => {
  const body = fc.string({ unit: 'binary', minLength: 1, maxLength: 60 });

  await fc.assert(
    fc.property(body, fc.nat(), fc.string({ unit: 'binary', maxLength: 1 }), (text, position, other) => {
      const characters = [...text];
      const index = position % characters.length;
      fc.pre(characters[index] !== other);
      const changed = characters.with(index, other).join('');

      expect(verify({ ...signed(text), body: changed }, [{ secret: SECRET }], NOW)).toEqual(refused('signature-wrong'));
    }),
    { numRuns: 500 },
  );
});

it('refuses random requests without throwing', async () => {
  const seconds = String(Math.floor(NOW / 1_000));
  const header = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 80 }),
    fc.constantFrom(seconds, `v0=${'0'.repeat(64)}`, 'v0=', '', '__proto__'),
    fc.string({ unit: fc.constantFrom(...'0123456789abcdef'), minLength: 64, maxLength: 64 }).map((hex) => `v0=${hex}`),
  );
  const headers = fc.record(
    {
      'x-slack-request-timestamp': fc.oneof(fc.constant([seconds]), fc.array(header, { maxLength: 3 })),
      'x-slack-signature': fc.array(header, { maxLength: 3 }),
    },
    { requiredKeys: [] },
  );
  const halves = fc.array(fc.nat(0xffff), { maxLength: 40 }).map((units) => String.fromCharCode(...units));
  const body = fc.oneof(fc.string({ unit: 'binary' }), halves);

  await fc.assert(
    fc.property(body, headers, (text, given) => {
      expect(verify({ body: text, headers: { ...given } }, [{ secret: SECRET }, { secret: 'new' }], NOW).ok).toBe(
        false,
      );
    }),
    { numRuns: 10_000 },
  );
});
