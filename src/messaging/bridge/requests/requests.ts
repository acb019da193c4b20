import type { Clock, Log, WebTriggerKey } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { describeError } from '../../../base/shared/errors';
import { parseJson } from '../../../base/shared/http-answer';
import { err, ok, type Result } from '../../../base/shared/result';
import type { Connections } from '../../workspaces/connections';
import type { Connection } from '../../workspaces/model';
import { type VerificationFailure, verify } from './verify';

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

async function refuseIfOversized(body: string): Promise<SlackAnswer | undefined> {
  if (body.length < MEASURED_FROM_CHARS) return undefined;
  const { findOversize } = await import('../../../base/shared/size');
  const found = findOversize(parseJson(body) ?? parseJson(new URLSearchParams(body).get('payload') ?? ''));
  return found && answer(413, `body: ${found.problem}`);
}

/**
 * Returns the latest time at which Slack could have sent the request. Its timestamp is in whole seconds, and only a
 * click says where in that second it was. The time limit is measured from then, because a cold start uses up part of it.
 */
function latestSendTime({ headers, body }: SlackRequest): Instant {
  const second = Number(headers['x-slack-request-timestamp']?.[0]);
  const clicked = Number(ACTION_TS.exec(body)?.[1] ?? second + 1);
  return Math.round(Math.min(Math.max(clicked, second), second + 1) * 1_000);
}

/**
 * Slack sends its certificate check without a signature.
 * https://docs.slack.dev/interactivity/implementing-slash-commands
 */
const isCertificateCheck = ({ body }: SlackRequest): boolean => new URLSearchParams(body).get('ssl_check') === '1';

export const answer = (status: number, body = ''): SlackAnswer => ({ status, body });
/** Slack parses the answer as JSON only with this content type. */
export const jsonAnswer = (body: object): SlackAnswer => ({
  status: 200,
  body: JSON.stringify(body),
  headers: { 'content-type': 'application/json; charset=utf-8' },
});

/** Checks the size and signature of every request before it is parsed. */
export function createRequests({
  clock,
  log,
  connections,
  refused,
  late,
}: {
  clock: Clock;
  log: Log;
  connections: Pick<Connections, 'all'>;
  /** Stores the reason for a failed verification. */
  refused: (reason: VerificationFailure) => Promise<void>;
  /** Records a late response. Slack has already stopped waiting, so this doesn't delay an acknowledgment. */
  late: (seen: { at: Instant; ms: number }) => Promise<void>;
}) {
  async function logRefusal(source: WebTriggerKey, reason: string, { body }: SlackRequest): Promise<void> {
    const { describeRefusal } = await import('../../../base/ledger/tracing');
    log.warn('slack-request-refused', describeRefusal(source, reason, body));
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
    await refused(verified.error).catch((error) => log.warn('slack-refusal-not-noted', describeError(error)));
    return err(answer(401, `signature: ${verified.error}`));
  }

  async function respond(source: WebTriggerKey, route: SlackRoute, request: SlackRequest): Promise<SlackAnswer> {
    const verified = await verifyRequest(source, request);
    if (!verified.ok) return verified.error;
    const given = (await refuseIfOversized(request.body)) ?? (await route(request.body, verified.value));
    const ms = clock.now() - verified.value.sentAt;
    if (ms > SLACK_WAITS_MS) await late({ at: clock.now(), ms });
    return given;
  }

  return (source: WebTriggerKey, route: SlackRoute) =>
    async (request: SlackRequest): Promise<SlackAnswer> => {
      const given = await respond(source, route, request);
      if (given.status === 400 || given.status === 413)
        await logRefusal(source, given.status === 400 ? 'malformed' : 'too-large', request);
      return given;
    };
}
