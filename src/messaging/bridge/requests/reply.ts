import type { HttpFetch, Log } from '../../../base/ports';
import type { ReplyTarget } from '../../../base/runtime/submission';
import { describeError, PermanentError } from '../../../base/shared/errors';
import { neverSent } from '../../../base/shared/http-answer';
import type { Message } from '../../../clients/slack/client';
import { type AnswerButton, renderAnswer } from '../../blocks/render';
import type { Enqueue, FollowUp } from './enqueue';
import type { AnswerSurface } from './tasks';

/** Kept short because a click must be acknowledged within three seconds, even if the reply hasn't arrived yet. */
export const REPLY_TIMEOUT_MS = 1_000;

/** Tells Health what Slack did with an answer. */
type AnswerWatch = { onAccepted?(): Promise<void>; onRefused?(error: PermanentError): Promise<void> };

/** Tells Health that Slack refused an answer. A task stores that, because Slack may be waiting for the response. */
export const reportRefusal =
  (followUp: FollowUp, team: ReplyTarget['team'], surface: AnswerSurface) =>
  ({ code, explanation }: PermanentError): Promise<void> =>
    followUp({ type: 'answer-refused', team, surface, code, explanation });

/** `more` holds further paragraphs. `spoken` replaces all paragraphs for screen readers. */
export type ReplyOptions = AnswerWatch & {
  more?: readonly string[];
  spoken?: readonly string[];
  mustArrive?: boolean;
  button?: AnswerButton;
  replacesAnswer?: boolean;
};

type ResponseDeps = { http: HttpFetch; log: Log; origins: readonly string[] };

/** After a timeout, the outcome is `unknown`: the response may still arrive. */
type ResponseOutcome = 'sent' | 'not-sent' | 'unknown';

/** Calls only Slack's own host. https://docs.slack.dev/interactivity/handling-user-interaction */
async function respond(
  { http, log, origins }: ResponseDeps,
  responseUrl: string | undefined,
  body: object,
  { onAccepted, onRefused }: AnswerWatch = {},
): Promise<ResponseOutcome> {
  if (responseUrl === undefined) return 'not-sent';
  if (!origins.includes(originOf(responseUrl))) {
    log.warn('reply-refused', { reason: 'foreign-host' });
    return 'not-sent';
  }

  try {
    const response = await http(responseUrl, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
      redirect: 'error',
      signal: AbortSignal.timeout(REPLY_TIMEOUT_MS),
    });
    const refusal = await readRefusal(response);
    if (response.ok && refusal === undefined) {
      await onAccepted?.();
      return 'sent';
    }
    log.warn('reply-lost', { status: response.status });
    if (refusal !== undefined) await onRefused?.(refusal);
    return 'not-sent';
  } catch (error) {
    log.warn('reply-lost', { ...describeError(error) });
    return neverSent(error) ? 'not-sent' : 'unknown';
  }
}

/** Returns the permanent error that the response's body names, if any. Slack can send one even with HTTP 200. */
async function readRefusal(response: Awaited<ReturnType<HttpFetch>>): Promise<PermanentError | undefined> {
  // If the body breaks off, the status alone decides.
  const text = await response.text().catch(() => '');
  if (response.status === 429 || (response.ok && !text.includes('"error"'))) return undefined;
  const fault = (await import('../../../clients/slack/response-url')).faultInResponse(text);
  return fault instanceof PermanentError ? fault : undefined;
}

/**
 * Posts an answer that only the person who clicked sees. Returns false if Slack certainly did not accept it. A duplicate
 * would be more confusing than no answer, so a timeout counts as a failure only with `mustArrive`.
 */
export function createReply(deps: ResponseDeps) {
  return async function reply(
    responseUrl: string | undefined,
    text: string,
    { more = [], spoken, mustArrive = false, button, replacesAnswer = false, ...watch }: ReplyOptions = {},
  ): Promise<boolean> {
    const body = {
      response_type: 'ephemeral',
      replace_original: replacesAnswer,
      ...renderAnswer([text, ...more], spoken, button),
    };
    const outcome = await respond(deps, responseUrl, body, watch);
    return outcome === 'sent' || (outcome === 'unknown' && !mustArrive);
  };
}

/** Replaces the clicked message for everyone who sees it. */
export type ReplaceOriginal = (responseUrl: string | undefined, message: Message) => Promise<ResponseOutcome>;

export const createReplaceOriginal =
  (deps: ResponseDeps): ReplaceOriginal =>
  (responseUrl, message) =>
    respond(deps, responseUrl, { replace_original: true, unfurl_links: false, unfurl_media: false, ...message });

/** Returns an empty string for a URL with credentials, which Slack never sends. */
function originOf(address: string): string {
  if (!URL.canParse(address)) return '';
  const { origin, username, password } = new URL(address);
  return username === '' && password === '' ? origin : '';
}

export type SlackReply = ReturnType<typeof createReply>;

/** The address for direct messages to the sender. */
export const addressOf = ({ team, user, userTeam }: Pick<ReplyTarget, 'team' | 'user' | 'userTeam'>): ReplyTarget => ({
  team,
  user,
  userTeam: userTeam === team ? undefined : userTeam,
});

export type SendAnswer = (to: ReplyTarget, text: string) => Promise<void>;

type AnswerSenderDeps = { log: Log; reply: SlackReply; enqueue: Enqueue; followUp: FollowUp };

/** Answers in App Home or next to the message. If neither works, queues a direct message. */
export function createAnswerSender({ log, reply, enqueue, followUp }: AnswerSenderDeps): SendAnswer {
  return async function sendAnswer({ team, user, userTeam, responseUrl, atHome, replacesAnswer }, text) {
    if (atHome === true) return followUp({ type: 'home', team, user, said: text });
    if (await reply(responseUrl, text, { replacesAnswer, onRefused: reportRefusal(followUp, team, 'reply') })) return;
    try {
      await enqueue({ type: 'answer', team, user, userTeam, text });
    } catch (error) {
      log.warn('answer-lost', { ...describeError(error) });
    }
  };
}
