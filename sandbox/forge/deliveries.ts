import { z } from 'zod';
import type { SandboxClock } from '../clock';
import type { Delivery, DeliveryStore, Retry } from './delivery-store';
import { type FunctionResult, type Functions, messageOf } from './functions';
import type { Manifest } from './manifest';

type Deps = { manifest: Manifest; functions: Functions; store: DeliveryStore; clock: SandboxClock };

const WINDOW_MS = 24 * 60 * 60_000;
const LONGEST_BACKOFF_MS = 15 * 60_000;
const MAX_TRIGGER_RETRIES = 4;
const TRIGGER_LIMIT_MS = 25_000;
const CONSUMER_LIMIT_MS = 55_000;

/** The serialized form of `new InvocationError(…)`. */
const retryRequest = z.looseObject({
  _retry: z.literal(true),
  retryOptions: z
    .looseObject({
      retryAfter: z.number().default(1),
      retryReason: z.string().optional(),
      retryData: z.unknown().optional(),
    })
    .default({ retryAfter: 1, retryData: undefined }),
});

/** Delivers queue and product events, and decides whether to retry. */
export function createDeliveries({ manifest, functions, store, clock }: Deps) {
  function limitOf(key: string): number {
    const seconds = functions.find(key).timeoutSeconds;
    return seconds === undefined ? CONSUMER_LIMIT_MS : seconds * 1000;
  }

  async function run(delivery: Delivery): Promise<void> {
    const module = [...manifest.consumers, ...manifest.triggers].find((each) => each.key === delivery.module);
    if (module === undefined) {
      store.finish(delivery.position, 'failed', `manifest.yml has no module ${delivery.module}`);
      return;
    }
    const result = await functions.run({
      module: { type: delivery.kind, key: delivery.module },
      function: module.function,
      about: aboutOf(delivery),
      body: bodyOf(delivery, clock.now()),
      limitMs: delivery.kind === 'trigger' ? TRIGGER_LIMIT_MS : limitOf(module.function),
      lineage: delivery.lineage,
    });
    settle(store.reload(delivery.position), result);
  }

  /** `delivery` is undefined if the sandbox was reset in the meantime. */
  function settle(delivery: Delivery | undefined, result: FunctionResult): void {
    if (delivery === undefined) return;
    const { position } = delivery;
    const next = nextStepOf(delivery, result, clock.now());
    if (next.type === 'done') store.finish(position, 'done');
    else if (next.type === 'failed') store.finish(position, 'failed', next.failure);
    else if (delivery.cancelled) store.finish(position, 'cancelled');
    else store.reschedule(position, { dueAt: clock.now() + next.inMs, retry: next.retry ?? delivery.retry });
  }

  return { run };
}

type NextStep = { type: 'done' } | { type: 'failed'; failure: string } | { type: 'again'; inMs: number; retry?: Retry };

function nextStepOf(delivery: Delivery, result: FunctionResult, now: number): NextStep {
  const next = delivery.kind === 'trigger' ? afterTrigger(delivery, result) : afterConsumer(delivery, result);
  const expired = next.type === 'again' && now + next.inMs > windowOf(delivery).endsAt;
  return expired ? { type: 'failed', failure: 'not delivered within 24 hours' } : next;
}

function afterConsumer(delivery: Delivery, result: FunctionResult): NextStep {
  switch (result.outcome) {
    case 'returned':
      return retryRequested(delivery, result.value) ?? { type: 'done' };
    case 'died':
      return { type: 'again', inMs: 0 };
    case 'threw':
      return { type: 'again', inMs: backoffMs(delivery), retry: toRetry(delivery, 'FUNCTION_PLATFORM_UNKNOWN_ERROR') };
    case 'timed-out':
      return { type: 'again', inMs: backoffMs(delivery), retry: toRetry(delivery, 'FUNCTION_TIME_OUT') };
  }
}

/** Product triggers are retried after timeouts, but not after thrown errors. */
function afterTrigger(delivery: Delivery, result: FunctionResult): NextStep {
  const exhausted = (delivery.retry?.retryCount ?? 0) >= MAX_TRIGGER_RETRIES;
  switch (result.outcome) {
    case 'returned': {
      const next = retryRequested(delivery, result.value);
      if (next !== undefined && exhausted) return { type: 'failed', failure: 'asked for more than 4 retries' };
      return next ?? { type: 'done' };
    }
    case 'died':
      return { type: 'again', inMs: 0 };
    case 'threw':
      return { type: 'failed', failure: messageOf(result.error) };
    case 'timed-out':
      if (exhausted) return { type: 'failed', failure: 'timed out after 4 retries' };
      return { type: 'again', inMs: backoffMs(delivery), retry: toRetry(delivery, 'FUNCTION_TIME_OUT') };
  }
}

function retryRequested(delivery: Delivery, value: unknown): NextStep | undefined {
  const request = retryRequest.safeParse(value);
  if (!request.success) return undefined;
  const { retryAfter, retryReason = 'FUNCTION_RETRY_REQUEST', retryData } = request.data.retryOptions;
  const inMs = Math.min(Math.max(retryAfter, 1) * 1000, LONGEST_BACKOFF_MS);
  // Product triggers receive retry data only if it is an object: https://jira.atlassian.com/browse/ECO-734
  const isLost = delivery.kind === 'trigger' && retryData !== undefined && typeof retryData !== 'object';
  return { type: 'again', inMs, retry: toRetry(delivery, retryReason, isLost ? null : retryData) };
}

const toRetry = (delivery: Delivery, retryReason: string, retryData: unknown = delivery.retry?.retryData): Retry => ({
  retryCount: (delivery.retry?.retryCount ?? 0) + 1,
  retryReason,
  retryData,
});

const backoffMs = (delivery: Delivery): number => Math.min(1000 * 2 ** delivery.attempts, LONGEST_BACKOFF_MS);

function windowOf({ pushedAt, body }: Delivery): { startsAt: number; endsAt: number } {
  const startsAt = pushedAt + Number(body.delayInSeconds ?? 0) * 1000;
  return { startsAt, endsAt: startsAt + WINDOW_MS };
}

function aboutOf({ body: event }: Delivery): string | undefined {
  const task = Object(event.body);
  return task.type === 'job' ? `job ${task.name}` : (task.type ?? Object(event).eventType);
}

function bodyOf(delivery: Delivery, now: number): object {
  if (delivery.retry === undefined) return delivery.body;
  if (delivery.kind === 'trigger') return { ...delivery.body, retryContext: delivery.retry };
  const { startsAt, endsAt } = windowOf(delivery);
  const retentionWindow = { startTime: new Date(startsAt).toISOString(), remainingTimeMs: endsAt - now };
  return { ...delivery.body, retryContext: { ...delivery.retry, retentionWindow } };
}
