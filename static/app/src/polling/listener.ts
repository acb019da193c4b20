import { realtime } from '@forge/bridge';
import type { WatchResponse } from '../../../../src/app/contract';
import { idleMs } from './idle';
import { AFTER_ACTION_MS, afterSignalMs, LISTENING_POLL_MS, STOP_MS, watchEveryMs } from './schedule';

type Answer = WatchResponse<unknown>;
type Poll = { readonly sentAt: number; readonly isRoutine: boolean; readonly listens: boolean };
type Reason = 'signal' | 'expiry' | 'token' | `action-${number}`;

/** Replaces a token before it expires, because its subscription may end with it. */
const RENEWED_AFTER = 0.8;
/** A page whose clock is a little fast would otherwise ask too early, again and again. */
const EXPIRY_MARGIN_MS = 500;

/** Has one view polled between its routine polls: after a signal, after an action, and when it expires. */
export function createListener(poll: () => void) {
  const timers = new Map<Reason, ReturnType<typeof setTimeout>>();
  let subscription: ReturnType<typeof realtime.subscribeGlobal> | undefined;
  let [askedAt, renewAt] = [0, 0];
  let size: number | undefined;
  let missesSignals = false;
  /** Whether anything has announced a change since the last poll. */
  let expectsChange = false;

  function pollAfter(reason: Reason, ms: number | undefined): void {
    clearTimeout(timers.get(reason));
    timers.delete(reason);
    // The routine polls come sooner, and plan it again.
    if (ms === undefined || ms > 2 * STOP_MS) return;
    const timer = setTimeout(() => {
      timers.delete(reason);
      expectsChange = true;
      if (document.visibilityState !== 'hidden' && idleMs() < STOP_MS) poll();
    }, ms);
    timers.set(reason, timer);
  }

  function onSignal(): void {
    if (!timers.has('signal')) pollAfter('signal', afterSignalMs(size));
  }

  function unsubscribe(): void {
    void Promise.allSettled([subscription?.then((each) => each.unsubscribe())]);
    [subscription, renewAt] = [undefined, 0];
  }

  function subscribe({ channel, token, lifeMs }: NonNullable<Answer['listen']>, sentAt: number): void {
    // The replay covers what has changed since Baton read the view.
    const replaySeconds = Math.ceil((performance.now() - sentAt) / 1_000) + 1;
    const own = realtime.subscribeGlobal(channel, onSignal, { token, replaySeconds });
    subscription = own;
    renewAt = sentAt + lifeMs * RENEWED_AFTER;
    pollAfter('token', lifeMs * RENEWED_AFTER);
    own.catch(() => {
      if (subscription !== own) return;
      [subscription, renewAt] = [undefined, performance.now() + LISTENING_POLL_MS];
      pollAfter('token', watchEveryMs(false, size));
    });
  }

  function note(answer: Answer, { sentAt, isRoutine, listens }: Poll): void {
    size = answer.size;
    if (answer.hasChanged && isRoutine && subscription !== undefined && !timers.has('signal')) missesSignals = true;
    pollAfter('expiry', answer.expiresInMs === undefined ? undefined : answer.expiresInMs + EXPIRY_MARGIN_MS);
    if (listens || answer.version === undefined) unsubscribe();
    if (answer.listen !== undefined) subscribe(answer.listen, sentAt);
  }

  return {
    hearsSignals: (): boolean => subscription !== undefined && !missesSignals,

    /** Call this as a poll is sent. Returns whether it asks for a token, and what to do with its answer. */
    begin(followsAction: boolean) {
      const now = performance.now();
      const isRoutine = !expectsChange && !followsAction && now - askedAt >= LISTENING_POLL_MS;
      const listens = now >= renewAt;
      [askedAt, expectsChange] = [now, false];
      if (followsAction) for (const ms of AFTER_ACTION_MS) pollAfter(`action-${ms}`, ms);

      return { listens, note: (answer: Answer) => note(answer, { sentAt: now, isRoutine, listens }) };
    },
  };
}
