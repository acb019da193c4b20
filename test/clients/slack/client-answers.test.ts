import { inspect } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import { toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { describeError, PermanentError, TransientError, UnknownOutcomeError } from '../../../src/base/shared/errors';
import { createSlackClient } from '../../../src/clients/slack/client';
import { exchangeCode } from '../../../src/clients/slack/oauth-access';
import { createPacing } from '../../../src/clients/slack/rate-pacing';
import {
  BOT_TOKEN,
  failing,
  fetchFailed,
  type GivenAnswer,
  givenWeb,
  json,
  MESSAGE,
  methodOf,
  PLACE,
  text,
  thrownBy,
  timeout,
} from '../../messaging/bridge/given-web';
import { fakeClock, fakeLog } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

/** The expected error classes: first for a post, then for a repeatable call. */
const TRANSIENT = [TransientError, TransientError] as const;
const PERMANENT = [PermanentError, PermanentError] as const;
const UNKNOWN = [UnknownOutcomeError, TransientError] as const;

function given(answer: GivenAnswer, more: Parameters<typeof givenWeb>[1] = {}) {
  const { calls, web } = givenWeb(answer, more);
  return { calls, client: createSlackClient(web, BOT_TOKEN) };
}

/** A response whose headers arrive but whose body fails. */
const bodyBreaks = () => new Response(new ReadableStream({ pull: (stream) => stream.error(timeout()) }));
const limited = (headers: Record<string, string>) => text('', { status: 429, headers });
const oversizedBody = () => text(JSON.stringify({ ok: true, ...PLACE, filler: 'x'.repeat(2 * 1_024 * 1_024) }));

describe('error handling', () => {
  it.each([
    ['500', text('oops', { status: 500 }), TRANSIENT, 'http-500'],
    ['503', text('', { status: 503 }), TRANSIENT, 'http-503'],
    ['503 with fatal_error', json({ ok: false, error: 'fatal_error' }, { status: 503 }), TRANSIENT, 'http-503'],
    ['504', text('', { status: 504 }), TRANSIENT, 'http-504'],
    ['500 with a reason', json({ ok: false, error: 'channel_not_found' }, { status: 500 }), TRANSIENT, 'http-500'],
    ['500 that says ok', json({ ok: true, ...PLACE }, { status: 500 }), TRANSIENT, 'http-500'],
    ['403 with a reason', json({ ok: false, error: 'accesslimited' }, { status: 403 }), PERMANENT, 'accesslimited'],
    ['403 from a proxy', text('<html>', { status: 403 }), UNKNOWN, 'http-403'],
    ['404 that says ok', json({ ok: true, ...PLACE }, { status: 404 }), UNKNOWN, 'http-404'],
    [
      'a redirect, which is not followed',
      failing(new TypeError('fetch failed', { cause: new Error('unexpected redirect') })),
      UNKNOWN,
      'no-answer',
    ],
    [
      'a redirect that the network lets through',
      text('', { status: 302, headers: { location: 'https://evil.example' } }),
      UNKNOWN,
      'http-302',
    ],
    ['a connection that is reset', failing(fetchFailed('ECONNRESET')), UNKNOWN, 'no-answer'],
    ['a connection that breaks after sending', failing(fetchFailed('UND_ERR_SOCKET')), UNKNOWN, 'no-answer'],
    ['no answer before the deadline', failing(timeout()), UNKNOWN, 'no-answer'],
    ['a body that is cut off', bodyBreaks, UNKNOWN, 'no-answer'],
    ['a body that is larger than 2 MB', oversizedBody(), UNKNOWN, 'answer-too-large'],
    ['429', json({ ok: false, error: 'ratelimited' }, { status: 429 }), TRANSIENT, 'ratelimited'],
    ['429 with an empty body', text('', { status: 429 }), TRANSIENT, 'ratelimited'],
    ['429 in HTML', text('<html>', { status: 429 }), TRANSIENT, 'ratelimited'],
    ['ok: false, ratelimited', json({ ok: false, error: 'ratelimited' }), TRANSIENT, 'ratelimited'],
    ['ok: false, rate_limited', json({ ok: false, error: 'rate_limited' }), TRANSIENT, 'rate_limited'],
    ['ok: false, internal_error', json({ ok: false, error: 'internal_error' }), UNKNOWN, 'internal_error'],
    ['ok: false, fatal_error', json({ ok: false, error: 'fatal_error' }), UNKNOWN, 'fatal_error'],
    ['ok: false, channel_not_found', json({ ok: false, error: 'channel_not_found' }), PERMANENT, 'channel_not_found'],
    ['ok: false, token_revoked', json({ ok: false, error: 'token_revoked' }), PERMANENT, 'token_revoked'],
    ['ok: false and no reason', json({ ok: false }), UNKNOWN, 'http-200'],
    [
      'ok: false with a reason that is not an error code',
      json({ ok: false, error: `no ${BOT_TOKEN}` }),
      UNKNOWN,
      'http-200',
    ],
    ['an HTML page', text('<html>Maintenance</html>'), UNKNOWN, 'http-200'],
    ['an empty body', text(''), UNKNOWN, 'http-200'],
    ['no body', () => new Response(null, { status: 204 }), UNKNOWN, 'http-204'],
    ['null', text('null'), UNKNOWN, 'http-200'],
    ['a number', text('1'), UNKNOWN, 'http-200'],
    ['a list', json([{ ok: true }]), UNKNOWN, 'http-200'],
    ['an object without ok', json({}), UNKNOWN, 'http-200'],
    ['an ok that is a string', json({ ok: 'true' }), UNKNOWN, 'http-200'],
    [
      'an answer that Slack’s own client cannot read',
      json({ ok: true, ...PLACE, response_metadata: null }, { headers: { 'x-oauth-scopes': 'chat:write' } }),
      UNKNOWN,
      'answer-unreadable',
    ],
    ['a connection that is refused', failing(fetchFailed('ECONNREFUSED')), TRANSIENT, 'slack-not-reached'],
    ['a host that is not found', failing(fetchFailed('ENOTFOUND')), TRANSIENT, 'slack-not-reached'],
    ['an unreachable network', failing(fetchFailed('ENETUNREACH')), TRANSIENT, 'slack-not-reached'],
    [
      'a connection that takes too long',
      failing(fetchFailed('UND_ERR_CONNECT_TIMEOUT')),
      TRANSIENT,
      'slack-not-reached',
    ],
    [
      'a server that is not Slack',
      failing(fetchFailed('ERR_TLS_CERT_ALTNAME_INVALID')),
      TRANSIENT,
      'slack-not-reached',
    ],
    [
      'a refused connection that is not wrapped in another error',
      failing(Object.assign(new Error('refused'), { code: 'ECONNREFUSED' })),
      TRANSIENT,
      'slack-not-reached',
    ],
  ])(
    'maps %s to the right error for once-only and repeatable calls',
    async (_fault, answer, [once, repeatable], code) => {
      const posting = given(answer);
      const updating = given(answer);

      const [posted, updated] = [
        await thrownBy(posting.client.post('U0BEN0001', MESSAGE)),
        await thrownBy(updating.client.update(PLACE, MESSAGE)),
      ];

      expect(posted).toBeInstanceOf(once);
      expect(updated).toBeInstanceOf(repeatable);
      expect([posted, updated]).toMatchObject([{ message: code }, { message: code }]);
      expect([posting.calls.length, updating.calls.length]).toEqual([1, 1]);
    },
  );

  it.each<[string, Record<string, string>, number]>([
    ['as long as Retry-After specifies', { 'retry-after': '7' }, 7_000],
    ['zero seconds if Retry-After is 0', { 'retry-after': '0' }, 0],
    ['half a minute if Retry-After is missing', {}, 30_000],
    ['half a minute if Retry-After is a date', { 'retry-after': 'Wed, 21 Oct 2026 07:28:00 GMT' }, 30_000],
    ['half a minute if Retry-After is negative', { 'retry-after': '-5' }, 30_000],
    ['half a minute if Retry-After is empty', { 'retry-after': '' }, 30_000],
    ['half a minute if Retry-After is not a number', { 'retry-after': 'Infinity' }, 30_000],
    ['at most an hour', { 'retry-after': '86400' }, 3_600_000],
    ['at most an hour if Retry-After is a huge number', { 'retry-after': '9'.repeat(400) }, 3_600_000],
  ])('after a 429 waits %s', async (_what, headers, retryAfterMs) => {
    const { client } = given(limited(headers));

    expect(await thrownBy(client.post('U0BEN0001', MESSAGE))).toMatchObject({ retryAfterMs });
  });

  it('honors Retry-After with other statuses too', async () => {
    const headers = { 'retry-after': '12' };
    const down = given(text('', { status: 503, headers }));
    const inWords = given(json({ ok: false, error: 'ratelimited' }, { headers }));

    expect(await thrownBy(down.client.update(PLACE, MESSAGE))).toMatchObject({ retryAfterMs: 12_000 });
    expect(await thrownBy(inWords.client.update(PLACE, MESSAGE))).toMatchObject({ retryAfterMs: 12_000 });
  });

  it('sets no retry delay for an outage', async () => {
    const { client } = given(text('', { status: 503 }));

    expect(await thrownBy(client.update(PLACE, MESSAGE))).toMatchObject({ retryAfterMs: undefined });
  });
});

describe('the deadline', () => {
  /** A response body that sends its first byte and then hangs. */
  const bodyThatHangs = (reached: () => void) =>
    new ReadableStream({
      start: (stream) => stream.enqueue(new TextEncoder().encode('{')),
      pull: () => {
        reached();
        return never();
      },
    });
  const never = <T>() => new Promise<T>(() => undefined);

  it.each<[string, (reached: () => void) => GivenAnswer]>([
    [
      'an answer that never comes',
      (reached) => () => {
        reached();
        return never();
      },
    ],
    [
      'a body that never ends, on a network that ignores the signal',
      (reached) => () => new Response(bodyThatHangs(reached)),
    ],
  ])('aborts %s', async (_what, answering) => {
    const end = new AbortController();
    let posting: Promise<unknown> = Promise.resolve();

    await new Promise<void>((reached) => {
      const { client } = given(answering(reached), { deadline: () => end.signal });
      posting = thrownBy(client.post('U0BEN0001', MESSAGE));
    });
    end.abort(timeout());

    expect(await posting).toBeInstanceOf(UnknownOutcomeError);
  });

  it('aborts a call that starts too late', async () => {
    const { client } = given(() => never(), { deadline: () => AbortSignal.abort(timeout()) });

    expect(await thrownBy(client.post('U0BEN0001', MESSAGE))).toBeInstanceOf(UnknownOutcomeError);
  });

  it('is ten seconds, and two and a half for modals', async () => {
    const asked: number[] = [];
    const deadline = (ms: number) => {
      asked.push(ms);
      return new AbortController().signal;
    };
    const answered = { ok: true, ...PLACE, view: { id: 'V1', hash: '1.a' }, user: { id: 'U0BEN0001' } };
    const { client } = given(json(answered), { deadline });
    const view = { type: 'modal', title: { type: 'plain_text', text: 'One moment' }, blocks: [] } as const;

    await client.post('U0BEN0001', MESSAGE);
    await client.openView('1.2.3', { ...view, blocks: [] });
    await client.updateView({ id: 'V1' }, { ...view, blocks: [] });

    await client.fetchUser(toSlackUserId('U0BEN0001'));
    await client.fetchUser(toSlackUserId('U0BEN0001'), 2_500);

    expect(asked).toEqual([10_000, 2_500, 2_500, 10_000, 2_500]);
  });
});

describe('a secret', () => {
  const SECRETS = {
    clientId: '1.2',
    clientSecret: 'the-client-secret',
    code: 'the-code',
    redirectUri: 'https://a.example',
  };
  /** The error that undici throws for an invalid header. */
  const quoting = () => new TypeError(`Headers.append: "Bearer ${BOT_TOKEN} the-client-secret the-code" is invalid`);

  it.each<[string, GivenAnswer]>([
    ['an HTML response', text(`<html>${BOT_TOKEN} the-client-secret the-code`)],
    ['a 500 response', text(`${BOT_TOKEN} the-client-secret the-code`, { status: 500 })],
    ['a 429 response', text(`${BOT_TOKEN} the-client-secret the-code`, { status: 429 })],
    ['a refusal', json({ ok: false, error: 'invalid_auth', token: BOT_TOKEN, detail: 'the-client-secret the-code' })],
    ['a refusal that quotes it', json({ ok: false, error: `${BOT_TOKEN} the-client-secret the-code` })],
    ['a broken connection', failing(fetchFailed('ECONNRESET'))],
    ['a network error that quotes it', failing(quoting())],
    ['a network error whose cause quotes it', failing(new TypeError('fetch failed', { cause: quoting() }))],
    ['a refused connection that quotes it', failing(Object.assign(quoting(), { code: 'ECONNREFUSED' }))],
    ['a timeout', failing(timeout())],
    ['an answer without the requested data', json({ ok: true, access_token: BOT_TOKEN, token_type: 'the-code' })],
    [
      'an answer that Slack’s own client cannot read',
      json({ ok: true, response_metadata: null }, { headers: { 'x-oauth-scopes': BOT_TOKEN } }),
    ],
  ])('does not appear in errors or the console after %s', async (_what, answer) => {
    const said: unknown[] = [];
    for (const level of ['debug', 'info', 'log', 'warn', 'error'] as const) {
      vi.spyOn(console, level).mockImplementation((...words) => void said.push(...words));
    }

    const errors = [
      await thrownBy(given(answer).client.post('U0BEN0001', MESSAGE)),
      await thrownBy(given(answer).client.whoAmI()),
      await thrownBy(exchangeCode(givenWeb(answer).web, SECRETS)),
    ];

    const spoken = [...errors.flatMap(loggableTextOf), ...said.map((each) => inspect(each))].join('\n');
    expect(errors.map((each) => each instanceof Error)).toEqual([true, true, true]);
    expect(spoken).not.toContain(BOT_TOKEN);
    expect(spoken).not.toMatch(/the-client-secret|the-code|MS4yOnRoZS/);
  });

  it('is not sent if the token is invalid', async () => {
    const { calls, web } = givenWeb(json({ ok: true }));

    const error = await thrownBy(createSlackClient(web, `${BOT_TOKEN}\n`).whoAmI());

    expect(error).toMatchObject({ name: 'PermanentError', code: 'invalid_auth' });
    expect(loggableTextOf(error).join()).not.toContain(BOT_TOKEN);
    expect(calls).toEqual([]);
  });
});

/** Everything about an error that a log line could show. */
function loggableTextOf(error: unknown): string[] {
  if (!(error instanceof Error)) return [];
  const own = [error.message, error.stack ?? '', JSON.stringify(error), JSON.stringify(describeError(error))];
  return [...own, inspect(error, { depth: 10, showHidden: true }), ...loggableTextOf(error.cause)];
}

describe('a paced client', () => {
  const TEAM = toSlackTeamId('T0LIGHT01');

  function givenPaced(answers: GivenAnswer | readonly GivenAnswer[]) {
    const clock = fakeClock();
    const { calls, web } = givenWeb(answers, {
      pacing: createPacing({ clock, store: createMemoryStore({ clock }), log: fakeLog() }),
    });
    return {
      clock,
      calls,
      client: createSlackClient(web, BOT_TOKEN, TEAM),
      unpaced: createSlackClient(web, BOT_TOKEN),
    };
  }
  const posted = json({ ok: true, ...PLACE });

  it('rejects a call that comes too early and reports how long to wait', async () => {
    const { clock, calls, client } = givenPaced(posted);
    await client.post('C1', MESSAGE);
    clock.advance(400);

    const error = await thrownBy(client.post('C1', MESSAGE));

    expect(error).toBeInstanceOf(TransientError);
    expect(error).toMatchObject({ message: 'ratelimited', retryAfterMs: 600 });
    expect(calls).toHaveLength(1);
  });

  it('pauses only the method that Slack rate limited', async () => {
    const { clock, calls, client } = givenPaced([limited({ 'retry-after': '30' }), posted]);
    await thrownBy(client.update(PLACE, MESSAGE));
    clock.advance(10_000);

    const held = await thrownBy(client.update(PLACE, MESSAGE));
    await client.post('C1', MESSAGE);
    clock.advance(20_000);
    await client.update(PLACE, MESSAGE);

    expect(held).toMatchObject({ message: 'ratelimited', retryAfterMs: 20_000 });
    expect(calls.map(methodOf)).toEqual(['chat.update', 'chat.postMessage', 'chat.update']);
  });

  it('does not pause after an error without Retry-After', async () => {
    const { calls, client } = givenPaced([text('', { status: 503 }), posted]);

    await thrownBy(client.update(PLACE, MESSAGE));
    await client.update(PLACE, MESSAGE);

    expect(calls).toHaveLength(2);
  });

  it('does not pace calls if it has no workspace ID', async () => {
    const { calls, unpaced } = givenPaced(posted);

    await unpaced.post('C1', MESSAGE);
    await unpaced.post('C1', MESSAGE);

    expect(calls).toHaveLength(2);
  });
});
