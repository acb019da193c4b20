import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Assumptions } from '../assumptions';
import type { SandboxClock } from '../clock';
import type { Faults } from '../faults';
import { NotEmulatedError } from '../twin';
import { toJson, toRefusal } from './answers';
import type { Gate, RunningInvocation } from './gate';
import type { Manifest } from './manifest';
import { createRealtimeTokens, type Grant, permission, RealtimeRefusal } from './realtime-tokens';
import type { Site } from './site';

export type Subscription = { channel: string; token?: string; replaySeconds?: number };
type Published = { channel: string; payload: unknown; at: number };

export type Realtime = {
  /** Listens to a global channel, and returns a function that unsubscribes. Throws if Forge would refuse. */
  subscribe(subscription: Subscription, onEvent: (payload: unknown) => void): () => void;
  /** The latest events, oldest first, whether or not anyone heard them. */
  published(): Published[];
  /** Extends the subscriptions before a visitor skips time. Their open pages don't live through it, and so renew nothing. */
  skip(ms: number): void;
};

type RealtimeService = Realtime & {
  /** Answers a call from @forge/realtime. */
  fetch(invocation: RunningInvocation, init: RequestInit): Promise<Response>;
  /** Delivers the delayed events whose time has come. */
  deliverDue(): void;
  nextDueAt(): number | undefined;
};

type Deps = {
  manifest: Manifest;
  site: Site;
  clock: SandboxClock;
  faults: Faults;
  gate: Gate;
  assumptions: Assumptions;
};
type Event = Published & { grant: Grant | undefined };
type Subscriber = { channel: string; grant: Grant | undefined; onEvent(payload: unknown): void };

/** Shared by signing, subscribing, and publishing: https://developer.atlassian.com/platform/forge/limits-realtime/ */
const OPERATIONS_PER_SECOND = 50;
const MAX_EVENTS = 5000;

const graphql = z.object({ query: z.string(), variables: z.unknown() });
const signing = z.object({ channelName: z.string(), claims: z.json(), permissions: z.array(permission).optional() });
const publishing = z.object({
  name: z.string(),
  payload: z.string(),
  isGlobal: z.boolean(),
  token: z.string().optional(),
});

/** @forge/realtime recognizes the limit by the status text. */
const tooManyRequests = () => new Response(null, { status: 429, statusText: 'Too Many Requests' });

const isFor = ({ channel, grant }: Subscriber, event: Event): boolean =>
  channel === event.channel && isDeepStrictEqual(grant?.claims, event.grant?.claims);

/** Forge Realtime for one installation. Only global channels are emulated. */
export function createRealtime({ manifest, site, clock, faults, gate, assumptions }: Deps): RealtimeService {
  const tokens = createRealtimeTokens({ site, clock });
  const subscribers = new Set<Subscriber>();
  const events: Event[] = [];
  let eventCount = 0;
  let delayed: { dueAt: number; audience: Subscriber[]; event: Event }[] = [];
  let operations: number[] = [];

  function admit(): boolean {
    const now = clock.now();
    operations = operations.filter((at) => at > now - 1000);
    if (operations.length >= OPERATIONS_PER_SECOND) return false;
    operations.push(now);
    return true;
  }

  /** Atlassian doesn't say whether a subscription outlives its token. Here it ends without a word. */
  function isListening(subscriber: Subscriber): boolean {
    if (subscriber.grant !== undefined && tokens.isExpired(subscriber.grant)) subscribers.delete(subscriber);
    return subscribers.has(subscriber);
  }

  function tell(audience: Subscriber[], { payload }: Event): void {
    for (const subscriber of audience) if (isListening(subscriber)) subscriber.onEvent(payload);
  }

  function deliver(event: Event, audience: Subscriber[]): void {
    const fault = faults.take('realtime:deliver', ['lost', 'delay']);
    if (fault === undefined) tell(audience, event);
    else if (fault.kind === 'delay') delayed.push({ dueAt: clock.now() + fault.delayMs, audience, event });
  }

  function sign(variables: unknown) {
    const { channelName, ...granted } = signing.parse(variables);
    const forgeRealtimeToken = tokens.sign({ channel: { name: channelName }, ...granted });
    return { signRealtimeToken: { success: true, errors: null, forgeRealtimeToken } };
  }

  /** Only a function that a page calls has the context for a channel that isn't global. */
  const refusalOfLocal = (module: string | undefined): Error =>
    manifest.ui.some(({ key }) => key === module)
      ? new NotEmulatedError('a Realtime channel that isn’t global')
      : new RealtimeRefusal('Unauthorized request');

  function publish(variables: unknown, { record }: RunningInvocation) {
    const { name: channel, payload, isGlobal, token } = publishing.parse(variables);
    if (!isGlobal) throw refusalOfLocal(record.module);
    const grant = token === undefined ? undefined : tokens.verify(token, channel, 'publish');
    const event: Event = { channel, payload: JSON.parse(payload), at: clock.now(), grant };
    events.push(event);
    if (events.length > MAX_EVENTS) events.shift();
    const audience = [...subscribers].filter((each) => isListening(each) && isFor(each, event));
    // https://developer.atlassian.com/platform/forge/runtime-reference/realtime-events-api
    if (audience.length === 0) return { publishRealtimeChannel: { eventId: null, eventTimestamp: null } };
    deliver(event, audience);
    return { publishRealtimeChannel: { eventId: `realtime-${++eventCount}`, eventTimestamp: String(event.at) } };
  }

  function answer(operate: () => object): Response {
    if (!admit()) return tooManyRequests();
    try {
      return toJson(200, { data: { ecosystem: operate() } });
    } catch (error) {
      if (error instanceof RealtimeRefusal) return toJson(200, { errors: [{ message: error.message }] });
      throw error;
    }
  }

  return {
    async fetch(invocation, init) {
      const { query, variables } = graphql.parse(JSON.parse(String(init.body)));
      const isSigning = query.startsWith('mutation signRealtimeToken(');
      if (!isSigning && !query.startsWith('mutation publishRealtimeChannel('))
        throw new NotEmulatedError(`Realtime ${query.trim().slice(0, 80)}`);
      return await gate.pass(invocation, {
        label: isSigning ? 'realtime:sign' : 'realtime:publish',
        refuse: (fault) => (fault.kind === 'rate-limited' ? tooManyRequests() : toRefusal(fault, { body: {} })),
        effect: async () => {
          invocation.record.realtimeCalls += 1;
          if (assumptions.isBroken('realtime')) return toJson(403, {});
          return answer(() => (isSigning ? sign(variables) : publish(variables, invocation)));
        },
      });
    },
    subscribe({ channel, token, replaySeconds = 0 }, onEvent) {
      const fault = faults.take('realtime:subscribe', ['rate-limited', 'server-error', 'timeout']);
      if (fault?.kind === 'rate-limited' || !admit()) throw new RealtimeRefusal('RATE_LIMIT_EXCEEDED');
      if (fault !== undefined) throw new RealtimeRefusal('The subscription failed.');
      const grant = token === undefined ? undefined : tokens.verify(token, channel, 'subscribe');
      const subscriber = { channel, grant, onEvent };
      subscribers.add(subscriber);
      const since = clock.now() - replaySeconds * 1000;
      for (const event of events.filter((each) => each.at > since && isFor(subscriber, each)))
        deliver(event, [subscriber]);
      return () => void subscribers.delete(subscriber);
    },
    published: () => events.map(({ channel, payload, at }) => ({ channel, payload, at })),
    skip(ms) {
      for (const each of subscribers) each.grant &&= { ...each.grant, exp: each.grant.exp + ms / 1000 };
    },
    deliverDue() {
      const due = delayed.filter(({ dueAt }) => dueAt <= clock.now());
      delayed = delayed.filter((each) => !due.includes(each));
      for (const { audience, event } of due) tell(audience, event);
    },
    nextDueAt: () => (delayed.length === 0 ? undefined : Math.min(...delayed.map(({ dueAt }) => dueAt))),
  };
}
