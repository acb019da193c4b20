import { createHmac } from 'node:crypto';
import type { SignedRequest } from '../../sandbox/slack/model';
import { handleOfSlack, slackOf } from './cast';
import type { SeenMessage } from './slack-message';
import type { Attempt, Stage } from './stage';

/** Says whether a request from Slack is genuine or, if not, what is wrong with it. */
export type Kind =
  'genuine' | 'not of the workspace' | 'wrong person' | 'forged token' | 'tampered' | 'too large' | 'unsigned';

export type Click = {
  readonly kind: Kind;
  readonly on: SeenMessage;
  /** The id of the button. */
  readonly action: string;
  /** The person who clicked, according to the payload. */
  readonly handle: string;
  readonly madeAt: number;
  readonly request: SignedRequest;
};

/** A click that was sent. Its answer is the HTTP status. */
export type SentClick = { readonly click: Click } & Attempt<number>;

type Payload = {
  response_url?: string;
  user: { id: string; team_id?: string };
  actions: [{ value: string; action_ts: string }];
};
type PayloadChange = (payload: Payload) => void;

/** Builds the signed request for a click by the message's recipient at the current time. */
export const makeClick = (stage: Stage, on: SeenMessage, action: string): Click =>
  clickBy(stage, { on, action, kind: 'genuine', user: slackOf(on.handle, on.team) });

/** Builds the signed request for a click by any user who sees the message. */
export function clickBy(
  stage: Stage,
  { on, action, user, kind }: Pick<Click, 'on' | 'action' | 'kind'> & { user: string },
): Click {
  const { team, channel, ts, blockId } = on;
  const request = stage.sandbox.slack.requestOfClick({ team, channel, ts, user, blockId, actionId: action });
  return toClick(kind, { on, action, request, madeAt: stage.now() });
}

/** `on` is the message that opened the dialog. */
export function clickInDialog(stage: Stage, on: SeenMessage, viewId: string, action: string): Click {
  const request = stage.sandbox.slack.requestOfClick({ viewId, user: slackOf(on.handle, on.team), actionId: action });
  return toClick('genuine', { on, action, request, madeAt: stage.now() });
}

export const isInDialog = ({ request }: Click): boolean => payloadOf(request).response_url === undefined;

/** Returns the same click with a changed payload and a valid signature. */
export function withChangedPayload(stage: Stage, click: Click, kind: Kind, changePayload: PayloadChange): Click {
  const payload = payloadOf(click.request);
  changePayload(payload);
  const body = new URLSearchParams({ payload: JSON.stringify(payload) }).toString();
  return toClick(kind, { ...click, request: sign(click.request, body, stage.sandbox.signingSecret) });
}

/** Builds a new click on the same button, even if the message no longer shows that button. */
export function repeatedClick(stage: Stage, click: Click): Click {
  const madeAt = stage.now();
  return toClick('genuine', {
    ...click,
    madeAt,
    request: signedAt(click.request, madeAt, stage.sandbox.signingSecret),
  });
}

/** The request that Slack would send for the same click at another time. */
export function signedAt(request: SignedRequest, at: number, secret: string): SignedRequest {
  const headers = { ...request.headers, 'X-Slack-Request-Timestamp': String(Math.floor(at / 1_000)) };
  const payload = payloadOf(request);
  payload.actions[0].action_ts = (at / 1_000).toFixed(6);
  return sign({ ...request, headers }, new URLSearchParams({ payload: JSON.stringify(payload) }).toString(), secret);
}

export function unsigned(click: Click): Click {
  const { 'X-Slack-Signature': _, ...headers } = click.request.headers;
  return { ...click, kind: 'unsigned', request: { ...click.request, headers } };
}

export const tampered = (click: Click): Click => ({
  ...click,
  kind: 'tampered',
  request: { ...click.request, body: click.request.body.replace('block_actions', 'block_action5') },
});

export function tooLarge(stage: Stage, click: Click): Click {
  const body = `${click.request.body}&more=${'x'.repeat(520 * 1_024)}`;
  return { ...click, kind: 'too large', request: sign(click.request, body, stage.sandbox.signingSecret) };
}

export function send(stage: Stage, click: Click): Promise<SentClick> {
  const { url, headers, body } = click.request;
  const { plan, step, handle } = click.on;
  const age = Math.round((stage.now() - click.madeAt) / 1_000);
  const words = [click.kind, ...(age > 1 ? [`${age} s old`] : [])].join(', ');
  const who = click.handle === handle ? handle : `${click.handle} for ${handle}`;
  return stage.attempt({ click }, `${who} clicks ${click.action} on ${plan} ${step} (${words})`, {
    call: async () => (await stage.sandbox.webTrigger(url, { method: 'POST', headers, body })).status,
    words: String,
  });
}

const toClick = (kind: Kind, about: Pick<Click, 'on' | 'action' | 'request' | 'madeAt'>): Click => ({
  ...about,
  kind,
  handle: handleOfSlack(payloadOf(about.request).user.id),
});

/** A dialog has no response URL, so the answer goes to the user. */
export const answerAddressOf = ({ request }: Click): string =>
  payloadOf(request).response_url ?? payloadOf(request).user.id;

/** Whether the button acts at once, without a form. */
export const isCommand = ({ action }: Click): boolean =>
  /^(approve|reject|request-changes|abstain|withdraw|accept|accept-all|confirm|(accept|decline)-swap)$/.test(action);

const payloadOf = ({ body }: SignedRequest): Payload => JSON.parse(new URLSearchParams(body).get('payload') ?? '{}');

function sign(request: SignedRequest, body: string, secret: string): SignedRequest {
  const timestamp = request.headers['X-Slack-Request-Timestamp'] ?? '';
  const signature = createHmac('sha256', secret).update(`v0:${timestamp}:${body}`).digest('hex');
  return { ...request, body, headers: { ...request.headers, 'X-Slack-Signature': `v0=${signature}` } };
}
