import type { Clock, Log, WebTriggerKey } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { describeError } from '../../../base/shared/errors';
import { parseJson } from '../../../base/shared/http-answer';
import { err, ok, type Result } from '../../../base/shared/result';
import type { Connections } from '../../workspaces/connections';
import type { Connection } from '../../workspaces/model';
import { type VerificationFailure, verify } from './verify';

/**
 * The entrance for every request from Slack. A route gets a body only after its size and signature have been checked,
 * along with the time at which Slack's three seconds began.
 */

/** Header names are lowercase, and each maps to all the values received for it. */
export type SlackRequest = { readonly body: string; readonly headers: Readonly<Record<string, readonly string[]>> };
export type SlackAnswer = {
  readonly status: number;
  readonly body: string;
  /** Plain text by default. */
  readonly headers?: Readonly<Record<string, string>>;
};

/** The context of a verified request. Slack has been waiting for the response since `sentAt`. */
export type RequestContext = { readonly sentAt: Instant; readonly connections: readonly Connection[] };
export type SlackRoute = (body: string, context: RequestContext) => Promise<SlackAnswer>;

const SLACK_WAITS_MS = 3_000;
/** A click's time in the encoded payload, which is parsed only later. */
const ACTION_TS = /%22action_ts%22%3A%22(\d+\.\d+)/;
const MAX_BODY_BYTES = 512 * 1_024;
/** Shorter bodies can't overwhelm a schema, so ordinary requests skip loading the size check. */
const MEASURED_FROM_CHARS = 32 * 1_024;

export const answer = (status: number, body = ''): SlackAnswer => ({ status, body });
/** Slack parses the answer as JSON only with this content type. */
export const jsonAnswer = (body: object): SlackAnswer => ({
  status: 200,
  body: JSON.stringify(body),
  headers: { 'content-type': 'application/json; charset=utf-8' },
});

type Deps = {
  clock: Clock;
  log: Log;
  connections: Pick<Connections, 'all'>;
  /** Stores the reason for a failed verification. */
  refused: (reason: VerificationFailure) => Promise<void>;
  /** Records a late response. Slack has already stopped waiting, so this doesn't delay an acknowledgment. */
  late: (seen: { at: Instant; ms: number }) => Promise<void>;
};

/** Returns a function that turns a route into the handler of a web trigger. */
export function createRequests({ clock, log, connections, refused: noteRefused, late: noteLate }: Deps) {
  function handlerFor(source: WebTriggerKey, route: SlackRoute): (request: SlackRequest) => Promise<SlackAnswer> {
    return async (request) => {
      const response = await respond(source, route, request);
      if (response.status === 400) await logRefusal(source, 'malformed', request);
      if (response.status === 413) await logRefusal(source, 'too-large', request);
      return response;
    };
  }

  async function respond(source: WebTriggerKey, route: SlackRoute, request: SlackRequest): Promise<SlackAnswer> {
    const verified = await verifyRequest(source, request);
    if (!verified.ok) return verified.error;
    const response = (await refuseIfOversized(request.body)) ?? (await route(request.body, verified.value));
    const ms = clock.now() - verified.value.sentAt;
    if (ms > SLACK_WAITS_MS) await noteLate({ at: clock.now(), ms });
    return response;
  }

  async function verifyRequest(
    source: WebTriggerKey,
    request: SlackRequest,
  ): Promise<Result<RequestContext, SlackAnswer>> {
    const startedAt = clock.now();
    if (Buffer.byteLength(request.body) > MAX_BODY_BYTES) return err(answer(413, 'body: larger than 512 KB'));

    const { signingSecrets, connections: workspaces } = await connections.all();
    const verified = verify(request, signingSecrets, startedAt);
    if (verified.ok) return ok({ sentAt: Math.min(startedAt, latestSendTime(request)), connections: workspaces });
    if (verified.error === 'header-missing' && isCertificateCheck(request)) return err(answer(200));
    await logRefusal(source, verified.error, request);
    await noteRefused(verified.error).catch((error) => log.warn('slack-refusal-not-noted', describeError(error)));
    return err(answer(401, `signature: ${verified.error}`));
  }

  async function logRefusal(source: WebTriggerKey, reason: string, { body }: SlackRequest): Promise<void> {
    const { describeRefusal } = await import('../../../base/runtime/tracing');
    log.warn('slack-request-refused', describeRefusal(source, reason, body));
  }

  return handlerFor;
}

async function refuseIfOversized(body: string): Promise<SlackAnswer | undefined> {
  if (body.length < MEASURED_FROM_CHARS) return undefined;
  const { findOversize } = await import('../../../base/shared/size');
  // An event is JSON. An interaction is a form with JSON in its `payload` field.
  const payload = parseJson(body) ?? parseJson(new URLSearchParams(body).get('payload') ?? '');
  const oversize = findOversize(payload);
  return oversize === undefined ? undefined : answer(413, `body: ${oversize.problem}`);
}

/**
 * Returns the latest time at which Slack could have sent the request. Its timestamp is in whole seconds, and only a
 * click says where in that second it was. The time limit is measured from then, because a cold start uses up part of
 * it.
 */
function latestSendTime({ headers, body }: SlackRequest): Instant {
  const startOfSecond = Number(headers['x-slack-request-timestamp']?.[0]);
  const endOfSecond = startOfSecond + 1;
  const clickTime = Number(ACTION_TS.exec(body)?.[1] ?? endOfSecond);
  const withinSecond = Math.min(Math.max(clickTime, startOfSecond), endOfSecond);
  return Math.round(withinSecond * 1_000);
}

/**
 * Slack sends its certificate check without a signature.
 * https://docs.slack.dev/interactivity/implementing-slash-commands
 */
const isCertificateCheck = ({ body }: SlackRequest): boolean => new URLSearchParams(body).get('ssl_check') === '1';
