import { expect, it } from 'vitest';
import type { HttpFetch } from '../../../../src/base/ports';
import { toSlackTeamId, toSlackUserId } from '../../../../src/base/shared/brand';
import { createAnswerSender, createReply } from '../../../../src/messaging/bridge/requests/reply';
import { fakeLog } from '../../../support/fake-ports';
import { PERSON, RESPONSE_URL, TEAM } from '../../../support/slack-requests';

const ORIGINS = ['https://hooks.slack.com', 'http://127.0.0.1:4700'];

const section = (text: string) => ({ type: 'section', text: { type: 'mrkdwn', text, verbatim: true } });

function given(answer: () => Promise<Response> = async () => new Response()) {
  const log = fakeLog();
  const calls: { url: string; init: RequestInit | undefined }[] = [];
  const http: HttpFetch = (url, init) => {
    calls.push({ url, init });
    return answer();
  };
  return { log, calls, reply: createReply({ http, log, origins: ORIGINS }) };
}

it('sends an ephemeral reply without replacing the original message', async () => {
  const { reply, calls } = given();

  await reply(RESPONSE_URL, 'You approved SHOP-1.');

  expect(calls).toMatchObject([
    { url: RESPONSE_URL, init: { method: 'POST', redirect: 'error', signal: expect.any(AbortSignal) } },
  ]);
  expect(JSON.parse(String(calls[0]?.init?.body))).toEqual({
    response_type: 'ephemeral',
    replace_original: false,
    text: 'You approved SHOP-1.',
    blocks: [section('You approved SHOP-1.')],
  });
});

it('sends text verbatim and within the limits', async () => {
  const { reply, calls } = given();

  await reply(RESPONSE_URL, 'You approved https://evil.example.');
  await reply(RESPONSE_URL, 'x'.repeat(5_000));

  const [named, long] = calls.map(({ init }) => JSON.parse(String(init?.body)));
  expect(named.blocks).toEqual([section('You approved https://evil.example.')]);
  expect([Buffer.byteLength(long.text), long.blocks[0].text.text.length]).toEqual([3_999, 3_000]);
});

it.each([
  ['another host', 'https://evil.example/actions/1'],
  ['a host that only starts with Slack’s host name', 'https://hooks.slack.com.evil.example/actions/1'],
  ['a URL with Slack’s host as its user name', 'https://hooks.slack.com@evil.example/actions/1'],
  ['a Slack URL with credentials', 'https://ben:secret@hooks.slack.com/actions/1'],
  ['a Slack URL without HTTPS', 'http://hooks.slack.com/actions/1'],
  ['another port', 'https://hooks.slack.com:8443/actions/1'],
  ['another loopback port', 'http://127.0.0.1:4701/actions/1'],
  ['a relative address', 'actions/1'],
  ['an empty address', ''],
  ['a file', 'file:///etc/passwd'],
])('sends nothing to %s', async (_what, url) => {
  const { reply, calls, log } = given();

  await reply(url, 'text');

  expect(calls).toEqual([]);
  expect(log.lines).toEqual([{ level: 'warn', event: 'reply-refused', fields: { reason: 'foreign-host' } }]);
});

it('sends nothing without an address', async () => {
  const { reply, calls, log } = given();

  await reply(undefined, 'text');

  expect([calls, log.lines]).toEqual([[], []]);
});

it('accepts a configured loopback address', async () => {
  const { reply, calls } = given();

  await reply('http://127.0.0.1:4700/actions/1', 'text');

  expect(calls).toHaveLength(1);
});

it.each<[string, () => Promise<Response>, object]>([
  ['a timeout', () => Promise.reject(new DOMException('too late', 'TimeoutError')), { error: 'TimeoutError' }],
  ['a redirect', () => Promise.reject(new TypeError('fetch failed')), { error: 'TypeError' }],
  ['an expired address', async () => new Response('used_url', { status: 404 }), { status: 404 }],
])('logs %s without the address or the text', async (_what, answer, fields) => {
  const { reply, log } = given(answer);

  await reply(RESPONSE_URL, 'You approved SHOP-1.');

  expect(log.lines).toMatchObject([{ level: 'warn', event: 'reply-lost', fields }]);
  expect(JSON.stringify(log.lines)).not.toMatch(/hooks\.slack|SHOP-1/);
});

const failing = (code: string) => new TypeError('fetch failed', { cause: Object.assign(new Error(code), { code }) });

it.each<[string, () => Promise<Response>, boolean]>([
  ['Slack accepts it', async () => new Response('ok'), true],
  ['Slack is slow to answer', () => Promise.reject(new DOMException('too late', 'TimeoutError')), true],
  ['the connection breaks', () => Promise.reject(failing('ECONNRESET')), true],
  ['Slack is unreachable', () => Promise.reject(failing('ECONNREFUSED')), false],
  ['the address has expired', async () => new Response('used_url', { status: 404 }), false],
])('reports whether the reply may have arrived when %s', async (_what, answer, isTaken) => {
  expect(await given(answer).reply(RESPONSE_URL, 'You approved SHOP-1.')).toBe(isTaken);
});

it('reports a reply as undelivered after a timeout if mustArrive is set', async () => {
  const { reply } = given(() => Promise.reject(new DOMException('too late', 'TimeoutError')));

  expect(await reply(RESPONSE_URL, 'Not recorded.', { mustArrive: true })).toBe(false);
});

it.each([
  [400, 'invalid_blocks', [{ code: 'invalid_blocks' }]],
  [
    404,
    '{"ok":false,"error":"invalid_blocks","errors":["no text"]}',
    [{ code: 'invalid_blocks', explanation: 'no text' }],
  ],
  [429, 'too_many_requests', []],
  [502, '<html>Bad gateway</html>', []],
])('queues a direct message, and any refusal for Health, after %i %s', async (status, body, refusals) => {
  const tasks: unknown[] = [];
  const enqueue = async (task: unknown) => void tasks.push(task);
  const tell = createAnswerSender({ ...given(async () => new Response(body, { status })), enqueue, followUp: enqueue });

  await tell({ team: toSlackTeamId(TEAM), user: toSlackUserId(PERSON), responseUrl: RESPONSE_URL }, 'Too late.');

  expect(tasks).toMatchObject([...refusals, { type: 'answer' }]);
});
