import { Hono } from 'hono';
import { streamSSE } from 'hono/streaming';
import { z } from 'zod';
import { NotEmulatedError } from '../twin';
import type { Realtime } from './realtime';

/**
 * A browser allows six connections to a host, so all its frames and tabs share this worker's one stream. Tests that
 * fake a page's clock, or wait until its network is idle, don't see a shared worker.
 */
const WORKER = `
const stream = crypto.randomUUID();
const frames = new BroadcastChannel('sandbox-realtime');
const source = new EventSource('/realtime/' + stream);
const opened = new Promise((resolve) => source.addEventListener('open', resolve));
source.onmessage = ({ data }) => frames.postMessage(JSON.parse(data));
onconnect = ({ ports: [port] }) => {
  port.onmessage = ({ data: id }) => fetch('/realtime/' + stream + '/' + id, { method: 'DELETE' });
  opened.then(() => port.postMessage(stream));
};
`;

const subscribing = z.object({
  stream: z.string(),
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

type Stream = { send(message: object): void; unsubscribers: Map<string, () => void> };

/** Carries Realtime events to browsers. `routes` belong under `/realtime`. */
export function createRealtimeStreams(realtime: () => Realtime) {
  const streams = new Map<string, Stream>();
  const routes = new Hono();

  routes.get('/worker.js', (c) => c.body(WORKER, 200, { 'content-type': 'text/javascript; charset=utf-8' }));
  routes.get('/:stream', (c) =>
    streamSSE(c, async (response) => {
      const unsubscribers: Stream['unsubscribers'] = new Map();
      const send = (message: object) => void response.writeSSE({ data: JSON.stringify(message) });
      streams.set(c.req.param('stream'), { send, unsubscribers });
      const aborted = new Promise<void>((resolve) => response.onAbort(resolve));
      // Some browsers report an open stream only after its first bytes.
      await response.write(':\n\n');
      await aborted;
      streams.delete(c.req.param('stream'));
      for (const unsubscribe of unsubscribers.values()) unsubscribe();
    }),
  );
  routes.delete('/:stream/:id', (c) => {
    const unsubscribers = streams.get(c.req.param('stream'))?.unsubscribers;
    unsubscribers?.get(c.req.param('id'))?.();
    unsubscribers?.delete(c.req.param('id'));
    return c.body(null, 204);
  });

  /** The bridge's `subscribeRealtimeChannel`. */
  function subscribe(data: unknown): void {
    const { stream: name, id, channelName: channel, isGlobal, options } = subscribing.parse(data);
    if (!isGlobal || options.contextOverrides !== undefined)
      throw new NotEmulatedError('a Realtime channel that isn’t global');
    const stream = streams.get(name);
    if (stream === undefined) throw new Error('The connection to Realtime is closed.');
    const unsubscribe = realtime().subscribe({ channel, ...options }, (payload) => stream.send({ id, payload }));
    stream.unsubscribers.set(id, unsubscribe);
  }

  return { routes, subscribe };
}
