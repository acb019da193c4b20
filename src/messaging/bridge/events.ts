import * as z from 'zod/mini';
import { readableEntries } from '../../base/outside-lists';
import type { Clock, Log, Store } from '../../base/ports';
import { observationRef, observationsIn, observe } from '../../base/runtime/observations';
import { noteOnReceipt } from '../../base/runtime/tracing';
import { toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { HOUR_MS } from '../../base/shared/durations';
import { parseJson } from '../../base/shared/http-answer';
import type { Enqueue } from './requests/enqueue';
import { answer, type RequestContext, type SlackAnswer, type SlackRoute } from './requests/requests';
import type { SlackTask } from './requests/tasks';

type Deps = { clock: Clock; log: Log; store: Pick<Store, 'getMany' | 'setMany'>; enqueue: Enqueue };

type SlackEvent =
  | { readonly kind: 'challenge'; readonly challenge: string }
  | { readonly kind: 'event'; readonly id: string; readonly team: string; readonly task: SlackTask }
  | { readonly kind: 'unsupported'; readonly type: string };

/** Slack retries an event immediately, after one and five minutes, and then hourly for a day. */
const REMEMBERED_SECONDS = 26 * 3_600;

const challenge = z.object({ type: z.literal('url_verification'), challenge: z.string().check(z.maxLength(1_000)) });
const users = z._default(readableEntries(z.pipe(z.string(), z.transform(toSlackUserId))), []);
const event = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('app_home_opened'),
    user: z.pipe(z.string(), z.transform(toSlackUserId)),
    tab: z.optional(z.string()),
  }),
  z.object({ type: z.literal('app_uninstalled') }),
  z.object({ type: z.literal('tokens_revoked'), tokens: z.object({ bot: users }) }),
  z.object({ type: z.literal('channel_shared') }),
  z.object({ type: z.literal('channel_id_changed'), old_channel_id: z.string(), new_channel_id: z.string() }),
]);
const callback = z.object({
  type: z.literal('event_callback'),
  event_id: z.string().check(z.regex(/^\w{1,100}$/)),
  event_time: z.number(),
  team_id: z.nullish(z.string()),
  authorizations: z.nullish(readableEntries(z.object({ team_id: z.nullish(z.string()) }))),
  event,
});
const anyEvent = z.object({ type: z.string(), event: z.optional(z.object({ type: z.string() })) });

/** https://docs.slack.dev/apis/events-api */
export function parseEvent(body: string): SlackEvent {
  const payload = parseJson(body);
  const verification = challenge.safeParse(payload).data;
  if (verification !== undefined) return { kind: 'challenge', challenge: verification.challenge };

  const { data } = callback.safeParse(payload);
  // In a shared channel, the top-level `team_id` may be the other company's workspace.
  const team = data?.authorizations?.[0]?.team_id ?? data?.team_id;
  const task = data && team != null ? toTask(data, team) : undefined;
  if (data === undefined || team == null || task === undefined) return { kind: 'unsupported', type: typeOf(payload) };
  return { kind: 'event', id: data.event_id, team, task };
}

function toTask({ event: slackEvent, event_time }: z.output<typeof callback>, name: string): SlackTask | undefined {
  const team = toSlackTeamId(name);
  const at = event_time * 1_000;
  switch (slackEvent.type) {
    case 'app_home_opened':
      return slackEvent.tab === undefined || slackEvent.tab === 'home'
        ? { type: 'home', team, user: slackEvent.user }
        : undefined;
    case 'app_uninstalled':
      return { type: 'connection', event: { type: 'app-uninstalled', team, at } };
    case 'tokens_revoked':
      return slackEvent.tokens.bot.length === 0
        ? undefined
        : { type: 'connection', event: { type: 'tokens-revoked', team, bots: slackEvent.tokens.bot, at } };
    case 'channel_shared':
      return { type: 'connection', event: { type: 'channel-shared', team } };
    case 'channel_id_changed': {
      const { old_channel_id: from, new_channel_id: to } = slackEvent;
      return { type: 'connection', event: { type: 'channel-moved', team, from, to } };
    }
  }
}

function typeOf(payload: unknown): string {
  const envelope = anyEvent.safeParse(payload).data;
  return envelope?.event?.type ?? envelope?.type ?? 'unreadable';
}

/** Handles an event by queuing a task. If queuing fails, responds with an error so that Slack resends the event. */
export function createEvents({ clock, log, store, enqueue }: Deps): SlackRoute {
  return async function handle(body, context) {
    const parsed = parseEvent(body);
    switch (parsed.kind) {
      case 'challenge':
        return answer(200, parsed.challenge);
      case 'unsupported':
        log.info('slack-event-ignored', { type: parsed.type });
        return ignore('rejected');
      case 'event':
        return queueOnce(parsed, context);
    }
  };

  async function queueOnce(
    { id, team, task }: Extract<SlackEvent, { kind: 'event' }>,
    { connections }: RequestContext,
  ): Promise<SlackAnswer> {
    noteOnReceipt({ id });
    if (!connections.some((connection) => connection.team === team)) return ignore('rejected');
    const key = `slack-event:${id}`;
    const found = await store.getMany([{ key }, observationRef('slack-event')]);
    const seen = seenEventRow.safeParse(found.get(key)).data;
    if (seen !== undefined && clock.now() < seen.expiresAt) return ignore('duplicate');

    // Mark the event as seen only after queuing, because repeating a task is harmless but losing one is not.
    await enqueue(task);
    const value = { v: 1, expiresAt: clock.now() + REMEMBERED_SECONDS * 1_000 };
    await store.setMany([{ key, value }], REMEMBERED_SECONDS);
    // Notes, at most once an hour, that events from Slack are arriving.
    const observedAt = observationsIn(found)['slack-event']?.at ?? 0;
    if (clock.now() - observedAt >= HOUR_MS) await observe({ store, log }, 'slack-event', { at: clock.now() });
    return answer(200);
  }
}

function ignore(outcome: 'duplicate' | 'rejected'): SlackAnswer {
  noteOnReceipt({ outcome });
  return answer(200);
}

const seenEventRow = z.object({ v: z.literal(1), expiresAt: z.number() });
