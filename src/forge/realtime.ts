import { publishGlobal, signRealtimeToken } from '@forge/realtime';
import type { Realtime } from '../base/ports';
import { HOUR_MS, MINUTE_MS } from '../base/shared/durations';
import { TransientError } from '../base/shared/errors';

/** A page or a task would otherwise wait for Realtime until Forge ends it. */
const TIMEOUT_MS = 2_000;

/**
 * Tasks can publish only to global channels, which every user can listen to unless both sides have tokens with equal
 * claims. https://developer.atlassian.com/platform/forge/realtime/authorizing-realtime-channels/
 */
async function sign(channel: string, permission: 'subscribe' | 'publish') {
  const { token, expiresAt } = await signRealtimeToken(channel, { channel }, [permission]);
  if (typeof token !== 'string') throw new TransientError('realtime: NOT_SIGNED');
  // Forge doesn't document how long a token lasts.
  const lifeMs = Number(expiresAt) * 1_000 - Date.now() || HOUR_MS;
  return { channel, token, lifeMs: Math.min(Math.max(lifeMs, MINUTE_MS), HOUR_MS) };
}

async function publish(channel: string): Promise<void> {
  const { token } = await sign(channel, 'publish');
  const { errors } = await publishGlobal(channel, 'changed', { token });
  if (errors !== undefined) throw new TransientError('realtime: NOT_PUBLISHED');
}

function inTime<T>(call: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new TransientError('realtime: TIMEOUT')), TIMEOUT_MS);
    void call.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

export const realtime: Realtime = {
  allowListening: (channel) => inTime(sign(channel, 'subscribe')),
  signal: (channel) => inTime(publish(channel)),
};
