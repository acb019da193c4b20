import { idleMs, noteActivity } from './idle';
import { ACTIVE_MS } from './schedule';

/** Calls `onReturn` when the viewer switches back to the page, or uses it after a long break. */
export function watchActivity(onReturn: () => void): void {
  function onFocus(): void {
    if (document.visibilityState === 'hidden') return;
    noteActivity();
    onReturn();
  }
  const onInput = (): void => (idleMs() < ACTIVE_MS ? noteActivity() : onFocus());
  document.addEventListener('visibilitychange', onFocus);
  window.addEventListener('focus', onFocus);
  for (const type of ['pointermove', 'pointerdown', 'keydown', 'wheel'])
    window.addEventListener(type, onInput, { capture: true, passive: true });
}
