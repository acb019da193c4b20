import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SlackRequest } from '../../../../src/messaging/bridge/requests/requests';
import { button, clickPayload, formOf, NOW, signed } from '../../../support/slack-requests';
import { entered, envelope, givenBridge, homePayload, submission } from '../given-bridge';

const ENDPOINTS = ['interactions', 'commands', 'events'] as const;
const bytes = (count: number, character = 'x') => character.repeat(count / Buffer.byteLength(character));

describe.each(ENDPOINTS)('a request to %s', (way) => {
  it.each([
    ['512 KB', bytes(512 * 1_024), 200],
    ['512 KB and one byte', bytes(512 * 1_024 + 1), 413],
    ['too many two-byte characters', 'ö'.repeat(512 * 1_024), 413],
  ])('is checked against the 512 KB limit by its size in bytes: %s', async (_what, body, status) => {
    const { bridge, did } = givenBridge();

    expect(await bridge[way](signed(body))).toMatchObject({ status });
    if (status === 413) expect(did).toEqual([]);
  });

  it.each<[string, SlackRequest]>([
    ['no headers', { ...signed('a'), headers: {} }],
    ['the wrong secret', signed('a', { secret: 'another' })],
    ['a changed body', { ...signed('a'), body: 'b' }],
    ['an old timestamp', signed('a', { at: NOW - 301_000 })],
    ['a timestamp in the future', signed('a', { at: NOW + 301_000 })],
  ])('with %s is rejected after reading only the secret', async (_what, request) => {
    const { bridge, did } = givenBridge();

    expect(await bridge[way](request)).toMatchObject({ status: 401 });
    expect(did).toEqual(['secret']);
  });
});

/** Documented payloads. The test removes or replaces arbitrary members. */
const whole: readonly Record<string, unknown>[] = [
  clickPayload(),
  clickPayload({ actions: [button({ action_id: 'reject-form' })] }),
  clickPayload({ actions: [button({ action_id: 'view' })] }),
  homePayload('approve', 'apr-1:x'),
  homePayload('remind', 'apr-1#0'),
  homePayload('settings', 's'),
  submission('decide-reject', { comment: { comment: entered.text('a') } }),
  submission('home-delegate', {
    person: { person: entered.person('U1') },
    'last-day': { 'last-day': entered.date('2026-10-20') },
  }),
  submission('home-settings', { 'quiet-from': { 'quiet-from': entered.time('20:00') } }),
  envelope({ type: 'app_home_opened', user: 'U1' }),
  envelope({ type: 'tokens_revoked', tokens: { bot: ['U1'] } }),
  { type: 'url_verification', challenge: 'c' },
];

const broken = fc
  .tuple(
    fc.constantFrom(...whole),
    fc.array(fc.tuple(fc.nat(), fc.nat(), fc.oneof(fc.jsonValue(), fc.constant(undefined))), { maxLength: 4 }),
  )
  .map(([payload, changes]) => changes.reduce(damaged, payload));

/** Replaces a value somewhere inside the payload. */
function damaged(value: unknown, [where, deeper, instead]: [number, number, unknown]): unknown {
  if (typeof value !== 'object' || value === null) return instead;
  const entries = Object.entries(value);
  const at = where % Math.max(1, entries.length);
  const [key, each] = entries[at] ?? ['a', undefined];
  const next = deeper % 3 === 0 ? instead : damaged(each, [deeper, Math.floor(deeper / 3), instead]);
  return Array.isArray(value) ? [...value.slice(0, at), next, ...value.slice(at + 1)] : { ...value, [key]: next };
}

const body = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.json(),
  broken.map((payload) => JSON.stringify(payload) ?? ''),
  broken.map((payload) => formOf(payload)),
  fc
    .dictionary(fc.constantFrom('payload', 'command', 'text', 'team_id', 'user_id', 'a'), fc.string())
    .map((each) => new URLSearchParams(each).toString()),
);
const headers = fc.dictionary(
  fc.constantFrom('x-slack-signature', 'x-slack-request-timestamp', 'content-type', '__proto__'),
  fc.array(fc.oneof(fc.string(), fc.constant('v0='), fc.constant('1'))),
);

it('answers any body without throwing', async () => {
  const statuses = new Set<number>();
  await fc.assert(
    fc.property(fc.constantFrom(...ENDPOINTS), body, fc.option(headers), async (way, text, others) => {
      const { bridge } = givenBridge();
      const request = others === null ? signed(text) : { body: text, headers: others };

      const { status } = await bridge[way](request);

      statuses.add(status);
      expect(status).toBeLessThan(500);
    }),
    { numRuns: 10_000 },
  );
  expect([...statuses].sort()).toEqual([200, 401]);
}, 120_000);

it('answers Slack’s unsigned certificate check, and does nothing else', async () => {
  const { bridge, did } = givenBridge();

  const answers = [];
  for (const way of ENDPOINTS) answers.push(await bridge[way]({ body: 'token=a&ssl_check=1', headers: {} }));

  expect(answers).toEqual(ENDPOINTS.map(() => ({ status: 200, body: '' })));
  expect(did).toEqual(ENDPOINTS.map(() => 'secret'));
});

it('processes the documented payloads when they are left intact', async () => {
  for (const payload of whole.slice(0, 9)) {
    const { bridge, did } = givenBridge();

    await bridge.interactions(signed(formOf(payload)));

    expect(did.length).toBeGreaterThan(1);
  }
});
