import { createHmac } from 'node:crypto';
import type { SandboxClock } from '../clock';
import type { App } from './app-settings';
import type { Listeners } from './listeners';
import type { InteractionOutcome, Json, SignedRequest } from './model';

type Deps = {
  clock: SandboxClock;
  app: App;
  listeners: Pick<Listeners, 'tell'>;
  deliver(request: Request): Promise<Response>;
};

/** The app's response to a request. */
export type SlackDelivery = { elapsedMs: number } & (
  | { kind: 'answered'; status: number; headers: Headers; body: string }
  | { kind: 'unreachable'; reason: string }
);

export const ANSWER_WITHIN_MS = 3_000;
const FORM = 'application/x-www-form-urlencoded';

export type Sender = ReturnType<typeof createSender>;

/** Signs and sends requests to the app: https://docs.slack.dev/authentication/verifying-requests-from-slack */
export function createSender({ clock, app, listeners, deliver }: Deps) {
  function sign(url: string, type: string, body: string, more: Record<string, string> = {}): SignedRequest {
    const timestamp = String(Math.floor(clock.now() / 1000));
    const { signingSecret } = app.now();
    const signature = createHmac('sha256', signingSecret).update(`v0:${timestamp}:${body}`).digest('hex');
    return {
      url,
      headers: {
        'Content-Type': type,
        'User-Agent': 'Slackbot 1.0 (+https://api.slack.com/robots)',
        'X-Slack-Request-Timestamp': timestamp,
        'X-Slack-Signature': `v0=${signature}`,
        ...more,
      },
      body,
    };
  }

  async function exchange({ url, headers, body }: SignedRequest): Promise<SlackDelivery> {
    const sentAt = clock.now();
    try {
      const response = await deliver(new Request(url, { method: 'POST', headers, body }));
      await listeners.tell('answer', response);
      const answer = await response.text();
      const { status } = response;
      return { kind: 'answered', status, headers: response.headers, body: answer, elapsedMs: clock.now() - sentAt };
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      return { kind: 'unreachable', reason, elapsedMs: clock.now() - sentAt };
    }
  }

  return {
    /** Builds the signed request for an interaction, addressed to the interactivity URL by default. */
    request: (payload: Json, url = app.now().urls.interactivity): SignedRequest =>
      sign(url, FORM, new URLSearchParams({ payload: JSON.stringify(payload) }).toString()),
    form: (url: string, fields: Record<string, string>) => sign(url, FORM, new URLSearchParams(fields).toString()),
    json: (url: string, body: Json, more?: Record<string, string>) =>
      sign(url, 'application/json', JSON.stringify(body), more),
    exchange,
    /** Doesn't throw if the app can't be reached, because Slack shows the user an error instead. */
    send: async (request: SignedRequest): Promise<InteractionOutcome> => outcomeOf(await exchange(request)),
  };
}

function outcomeOf(exchange: SlackDelivery): InteractionOutcome {
  const { elapsedMs } = exchange;
  if (exchange.kind === 'unreachable') {
    return { status: 0, body: exchange.reason, elapsedMs, error: 'This app could not be reached.' };
  }
  const { status, body } = exchange;
  const outcome = { status, body, elapsedMs };
  if (elapsedMs > ANSWER_WITHIN_MS) return { ...outcome, error: 'This app did not respond within 3 seconds.' };
  if (status < 200 || status > 299) return { ...outcome, error: `This app responded with status code ${status}.` };
  return outcome;
}
