import * as z from 'zod/mini';
import type { Clock } from '../../base/ports';
import { type ObservationDeps, observeIf } from '../../base/runtime/observations';
import type { Instant } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import type { Message } from '../../clients/slack/client';
import { FINISH_CHECK } from '../blocks/actions';
import { actions, label } from '../blocks/elements';
import { renderNote } from '../blocks/render';

/**
 * The last stage of an admin's connection test. The test message has a button with the check's ID. A click on it ends
 * in `noteArrival`, or in `noteRefused` if its signature fails, and the settings page learns which through `poll`.
 */

export const CHECK_STARTED = renderNote('Baton is testing this connection…');
export const CHECK_FINISHED = renderNote('The check is finished: Slack’s answer arrived at Baton.');

/** Replaces `CHECK_STARTED`, so that the check also covers updating a message. */
export function checkMessage(check: string): Message {
  const button = { type: 'button', action_id: FINISH_CHECK, value: check, text: label('Finish the check') } as const;
  return renderNote('Baton’s test message arrived. Select the button to finish the check.', {
    blocks: [actions([{ ...button, style: 'primary' }])],
  });
}

/** A request that claimed to come from Slack and failed verification. */
export type InboundRefusal = { readonly reason: (typeof REASONS)[number]; readonly at: Instant };

/** `refused` means that a request has failed verification since the check started. */
export type InboundCheckState =
  | { readonly type: 'waiting' }
  | { readonly type: 'arrived' }
  | { readonly type: 'refused'; readonly refusal: InboundRefusal };

/** The failures worth reporting. Unsigned requests are left out, because Slack signs every request. */
const REASONS = ['signature-wrong', 'timestamp-stale'] as const;
const refusal = z.object({ reason: z.enum(REASONS), at: z.number() });
const timing = z.object({ at: z.number(), ms: z.number() });
const lastRefusal = z.object({ v: z.literal(1), refusal: z.optional(refusal) });

const REFUSAL_KEY = 'slack-refused';
const REFUSAL_TTL_MS = 7 * 24 * 3_600_000;
const WRITE_EVERY_MS = 60_000;
const CHECK_TTL_SECONDS = 3_600;

const keyOf = (check: string): string => `slack-check:${check}`;

/**
 * Checks whether clicks in Slack reach Baton. Anyone can send requests that fail verification, so all refusals share
 * one key, which is written at most once a minute and holds nothing from the request.
 */
export function createInboundCheck({ store, clock, log }: ObservationDeps & { clock: Clock }) {
  async function loadLastRefusal(): Promise<InboundRefusal | undefined> {
    const value = (await store.getMany([{ key: REFUSAL_KEY }])).get(REFUSAL_KEY);
    const last = value === undefined ? undefined : readOrThrow(lastRefusal, value, 'last refused request').refusal;
    return last !== undefined && clock.now() < last.at + REFUSAL_TTL_MS ? last : undefined;
  }

  const saveLastRefusal = (last: InboundRefusal | undefined) =>
    store.setMany([{ key: REFUSAL_KEY, value: { v: 1, refusal: last } }], REFUSAL_TTL_MS / 1_000);

  async function noteRefused(failure: string): Promise<void> {
    const reason = REASONS.find((reported) => reported === failure);
    if (reason === undefined) return;
    const last = await loadLastRefusal();
    const at = clock.now();
    if (last === undefined || at - last.at >= WRITE_EVERY_MS) await saveLastRefusal({ reason, at });
  }

  /** Clears an earlier refusal, which would prevent a new one from being written. */
  const begin = (): Promise<void> => saveLastRefusal(undefined);

  async function noteArrival(check: string, sentAt: Instant): Promise<void> {
    const at = clock.now();
    await store.setMany([{ key: keyOf(check), value: { v: 1, at, ms: at - sentAt } }], CHECK_TTL_SECONDS);
    if ((await loadLastRefusal()) !== undefined) await saveLastRefusal(undefined);
  }

  async function poll(check: string): Promise<InboundCheckState> {
    const click = (await store.getMany([{ key: keyOf(check) }])).get(keyOf(check));
    // The site check reports how long the latest click took to arrive. That is recorded here rather than in
    // `noteArrival`, where Slack is waiting for a response.
    const timed = timing.safeParse(click).data;
    if (timed !== undefined) await observeIf({ store, log }, 'slack-click', timed, (last) => last.at < timed.at);
    if (click !== undefined) return { type: 'arrived' };
    const last = await loadLastRefusal();
    return last === undefined ? { type: 'waiting' } : { type: 'refused', refusal: last };
  }

  return { loadLastRefusal, noteRefused, begin, noteArrival, poll };
}

export type InboundCheck = ReturnType<typeof createInboundCheck>;
