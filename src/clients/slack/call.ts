import * as z from 'zod/mini';
import type { HttpFetch } from '../../base/ports';
import type { SlackTeamId } from '../../base/shared/brand';
import { PermanentError, TransientError } from '../../base/shared/errors';
import {
  type HttpCall,
  neverSent,
  parseJson,
  readAnswer,
  redactError,
  retryAfterMs,
} from '../../base/shared/http-answer';
import { asRecord } from '../../base/shared/parse';
import { classOf, MaybePostedError, type Repeatability, toFault, unanswered } from './errors';
import { PacedError, type Pacing } from './rate-pacing';
import { TIMEOUT_MS } from './timeouts';

export type SlackWeb = {
  readonly http: HttpFetch;
  readonly apiUrl: string;
  readonly pacing?: Pacing;
  /** Changes the texts in the arguments of a client's calls. */
  readonly reword?: <T>(args: T) => Promise<T>;
  /** Lets tests run without waiting. */
  readonly deadline?: (ms: number) => AbortSignal;
};

export type SlackApiCall = (
  method: string,
  args: Readonly<Record<string, unknown>>,
  effect: Repeatability,
  timeoutMs?: number,
) => Promise<unknown>;

type App = { readonly clientId: string; readonly clientSecret: string };
type Caller = { readonly token: string } | App;

/** If `team` is given, calls respect the rate limits of `pacing`. */
export function createCall(web: SlackWeb, caller: Caller, team?: SlackTeamId): SlackApiCall {
  const send = createSend(web, caller);
  return web.pacing === undefined || team === undefined ? send : paced(send, web.pacing, team);
}

function paced(send: SlackApiCall, pacing: Pacing, team: SlackTeamId): SlackApiCall {
  return async (method, args, effect, timeoutMs) => {
    const call = { method, team, channel: typeof args.channel === 'string' ? args.channel : undefined };
    const verdict = pacing.admit(call);
    if (verdict !== 'go') throw new PacedError('ratelimited', { retryAfterMs: verdict.waitMs });
    try {
      return await send(method, args, effect, timeoutMs);
    } catch (error) {
      const retryAfterMs = error instanceof TransientError ? error.retryAfterMs : undefined;
      if (retryAfterMs !== undefined) await pacing.notePause(call, retryAfterMs);
      throw error;
    }
  };
}

/** The characters allowed in a header. Any other character would cause a network error that quotes the token. */
const TOKEN = /^[\x21-\x7e]+$/;
const noop = () => undefined;

function createSend(web: SlackWeb, caller: Caller): SlackApiCall {
  const sendByClient = createSendByClient(web, caller);
  return async (method, args, effect, timeoutMs = TIMEOUT_MS.usual) => {
    if (!('token' in caller)) return sendByClient(method, args, effect, timeoutMs);
    if (!TOKEN.test(caller.token)) throw new PermanentError('invalid_auth');
    return method === OPEN_MODAL
      ? openModal(web, caller.token, args, timeoutMs)
      : sendByClient(method, args, effect, timeoutMs);
  };
}

/**
 * Uses Slack's client with retries and logging turned off; its logs would contain people's messages. The client stores
 * the token in its options, so each call creates a new client. The package is loaded on the first call, so that
 * acknowledging a click doesn't wait for it. https://docs.slack.dev/tools/node-slack-sdk/web-api
 */
function createSendByClient({ http, apiUrl, deadline = timeoutSignal }: SlackWeb, caller: Caller): SlackApiCall {
  const token = 'token' in caller ? caller.token : undefined;
  return async (method, args, effect, timeoutMs = TIMEOUT_MS.usual) => {
    const { WebClient, LogLevel } = await import('@slack/web-api');
    let asked: Answer | Error | undefined;
    const client = new WebClient(token, {
      slackApiUrl: apiUrl,
      retryConfig: { retries: 0 },
      rejectRateLimitedCalls: true,
      allowAbsoluteUrls: false,
      logger: {
        debug: noop,
        info: noop,
        warn: noop,
        error: noop,
        setLevel: noop,
        setName: noop,
        getLevel: () => LogLevel.ERROR,
      },
      fetch: async (input, init) => {
        const authenticated = 'token' in caller ? init : withCredentials(init, caller);
        asked = await ask({ http, url: String(input), init: authenticated, effect, signal: deadline(timeoutMs) });
        if (asked instanceof Error) throw asked;
        return new Response(asked.body, { headers: asked.scopes === null ? {} : { 'x-oauth-scopes': asked.scopes } });
      },
    });
    try {
      return await client.apiCall(method, { ...args });
    } catch (error) {
      if (asked === undefined) throw error;
      // Slack did respond, even if its client can't read the response.
      throw asked instanceof Error ? asked : unanswered('answer-unreadable', effect);
    }
  };
}

const OPEN_MODAL = 'views.open';

/**
 * Bypasses Slack's client, because a trigger expires after three seconds and loading the client on a cold start takes
 * too long.
 */
async function openModal(
  { http, apiUrl, deadline = timeoutSignal }: SlackWeb,
  token: string,
  args: Readonly<Record<string, unknown>>,
  timeoutMs: number,
): Promise<unknown> {
  const body = new URLSearchParams();
  for (const [name, value] of Object.entries(args)) {
    body.set(name, typeof value === 'string' ? value : JSON.stringify(value));
  }
  const init = { method: 'POST', headers: { authorization: `Bearer ${token}` }, body };
  const url = new URL(OPEN_MODAL, apiUrl).href;
  const asked = await ask({ http, url, init, effect: 'once-only', signal: deadline(timeoutMs) });
  if (asked instanceof Error) throw asked;
  return parseJson(asked.body);
}

/** Slack recommends sending credentials in the header rather than as arguments. */
function withCredentials(init: RequestInit | undefined, { clientId, clientSecret }: App): RequestInit {
  const headers = new Headers(init?.headers);
  headers.set('authorization', `Basic ${Buffer.from(`${clientId}:${clientSecret}`).toString('base64')}`);
  return { ...init, headers };
}

const timeoutSignal = (ms: number) => AbortSignal.timeout(ms);

type Answer = { readonly body: string; readonly scopes: string | null };

const MAX_ANSWER_BYTES = 2 * 1_024 * 1_024;
/** The delay after a 429 without Retry-After. */
const DEFAULT_RETRY_MS = 30_000;

/** Slack's error codes are single words. Any other text is rejected, so that it never ends up in an error message. */
const failure = z.object({ ok: z.literal(false), error: z.string().check(z.regex(/^\w{1,80}$/)) });
const success = z.object({ ok: z.literal(true) });

/**
 * Sends one request and checks the response before Slack's client discards details, such as an HTML page or a 429
 * without Retry-After. Returns errors instead of throwing them, because the client wraps thrown errors.
 */
async function ask({ effect, ...call }: HttpCall & { readonly effect: Repeatability }): Promise<Answer | Error> {
  try {
    const { response, text } = await readAnswer(call, MAX_ANSWER_BYTES);
    if (effect === 'post' && response.status >= 500) return serverErrorOfPost(response);
    if (text === undefined) return unanswered('answer-too-large', effect);
    return errorOfResponse(response, text, effect) ?? { body: text, scopes: response.headers.get('x-oauth-scopes') };
  } catch (error) {
    const cause = redactError(error);
    return neverSent(error)
      ? new TransientError('slack-not-reached', { cause })
      : unanswered('no-answer', effect, { cause });
  }
}

/** Only a 503 may ask for a wait. That uses up no attempt, so other errors could leave any number of copies. */
const serverErrorOfPost = (response: Response): Error =>
  new MaybePostedError(`http-${response.status}`, {
    retryAfterMs: response.status === 503 ? retryAfterMs(response) : undefined,
  });

function errorOfResponse(response: Response, text: string, effect: Repeatability): Error | undefined {
  const { status, ok } = response;
  const wait = retryAfterMs(response);
  if (status === 429) return toFault('ratelimited', effect, wait ?? DEFAULT_RETRY_MS);

  const unclear = () => unanswered(`http-${status}`, effect, { retryAfterMs: wait });
  const body = parseJson(text);
  const failed = failure.safeParse(body);
  // A 503 means that Slack rejected the request. With other server errors, it may still have taken effect.
  const isTurnedAway = status === 503 && !(failed.success && classOf(failed.data.error) === 'once-more-unknown');
  if (isTurnedAway) return new TransientError('http-503', { retryAfterMs: wait });
  if (status >= 500) return unclear();
  if (failed.success) return toFault(failed.data.error, effect, wait, explanationIn(body));
  return ok && success.safeParse(body).success ? undefined : unclear();
}

/** What Slack says besides its code. Links are removed, because they can hold a page's title or a secret. */
export function explanationIn(body: unknown): string | undefined {
  const { errors, response_metadata, needed } = asRecord(body);
  const problems = [errors, asRecord(response_metadata).messages].flat().map(problemText);
  const parts = new Set([...problems, typeof needed === 'string' ? `needed: ${needed}` : '']);
  return (
    [...parts]
      .filter(Boolean)
      .join('; ')
      .replace(/https?:\/\/\S+/g, '[link]') || undefined
  );
}

/** Most methods list problems as strings, and repeat them with a level. `blocks.validate` lists objects. */
function problemText(problem: unknown): string {
  if (typeof problem === 'string') return problem.replace(/^\[ERROR\] /, '');
  const { message, pointer } = asRecord(problem);
  if (typeof message !== 'string') return '';
  return typeof pointer === 'string' ? `${message} [json-pointer:${pointer}]` : message;
}
