import type { Context } from 'hono';
import { streamSSE } from 'hono/streaming';
import { z } from 'zod';
import { NotEmulatedError } from '../twin';
import type { Realtime } from './realtime';
import { RealtimeRefusal } from './realtime-tokens';

const subscribing = z.object({
  id: z.string(),
  channelName: z.string(),
  isGlobal: z.boolean().optional(),
  options: z
    .object({
      token: z.string().optional(),
      replaySeconds: z.number().nonnegative().optional(),
      contextOverrides: z.unknown().optional(),
    })
    .default({}),
});

const MAX_RECENT = 500;

export type RealtimeStream = ReturnType<typeof createRealtimeStream>;

/**
 * Carries the events of all frames' subscriptions in one stream. The stream begins with the recent events, so that none
 * is lost when another frame takes it over. Frames skip the numbers that they have seen.
 */
export function createRealtimeStream(realtime: () => Realtime) {
  const unsubscribers = new Map<string, () => void>();
  const readers = new Set<(data: string) => void>();
  const recent: string[] = [];
  let count = 0;

  function send(id: string, payload: unknown): void {
    const data = JSON.stringify({ id, number: ++count, payload });
    recent.push(data);
    if (recent.length > MAX_RECENT) recent.shift();
    for (const reader of readers) reader(data);
  }

  return {
    open: (c: Context): Response =>
      streamSSE(c, async (stream) => {
        const reader = (data: string) => void stream.writeSSE({ data });
        for (const data of recent) reader(data);
        readers.add(reader);
        await new Promise<void>((resolve) => stream.onAbort(resolve));
        readers.delete(reader);
      }),
    /** Returns a refusal instead of throwing it, because a browser logs an HTTP error, and Forge's bridge causes none. */
    subscribe(data: unknown): string | undefined {
      const { id, channelName: channel, isGlobal, options } = subscribing.parse(data);
      if (!isGlobal || options.contextOverrides !== undefined)
        throw new NotEmulatedError('a Realtime channel that isn’t global');
      try {
        const unsubscribe = realtime().subscribe({ channel, ...options }, (payload) => send(id, payload));
        unsubscribers.set(id, unsubscribe);
        return undefined;
      } catch (error) {
        if (error instanceof RealtimeRefusal) return error.message;
        throw error;
      }
    },
    unsubscribe(id: string): void {
      unsubscribers.get(id)?.();
      unsubscribers.delete(id);
    },
  };
}
