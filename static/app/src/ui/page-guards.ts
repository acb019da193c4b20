import { DOUBLE_CLICK_MS, isStray, type Press } from './stray-press';

const CONTROLS = 'button, a, summary, [role="button"], [role="option"]';

/** Keeps a double-click from pressing two different things. */
export function ignoreStrayPresses(): void {
  let before: Press | undefined;
  document.addEventListener(
    'click',
    (event) => {
      const { target, detail, timeStamp: at, clientX: x, clientY: y } = event;
      // Keys press without a pointer.
      if (detail === 0 || !(target instanceof Element)) return;
      const press = { at, x, y, control: target.closest('label')?.control ?? target.closest(CONTROLS) ?? target };
      if (!isStray(press, before)) {
        before = press;
        return;
      }
      event.preventDefault();
      event.stopImmediatePropagation();
    },
    { capture: true },
  );
}

/** For a first press in another frame, which this page never saw. */
export function ignoreSecondPress(): void {
  const style = document.querySelector('main')?.style;
  style?.setProperty('pointer-events', 'none');
  setTimeout(() => style?.removeProperty('pointer-events'), DOUBLE_CLICK_MS);
}

/** What can take the focus of a control inside it. */
const PLACES = 'article, li, section, form, [role="tabpanel"], main';

/**
 * When the focused control disappears, the closest place around it that is left gets the focus: the card that changed,
 * or the list it was in. Otherwise the keyboard would start again at the top of the page.
 */
export function keepFocus(): void {
  let path: readonly HTMLElement[] = [];
  document.addEventListener('focusin', ({ target }) => {
    // After a dialog, the place where it was opened counts.
    if (target instanceof HTMLElement && target.closest('[role="dialog"]') === null) path = [...upwards(target)];
  });
  new MutationObserver(() => {
    if (document.activeElement !== document.body || path[0]?.isConnected !== false) return;
    const place = path.find((each) => each.isConnected && each.matches(PLACES));
    if (place === undefined) return;
    if (!place.hasAttribute('tabindex')) place.tabIndex = -1;
    place.focus({ preventScroll: true });
  }).observe(document.body, { childList: true, subtree: true });
}

function* upwards(from: HTMLElement): Generator<HTMLElement> {
  for (let element: HTMLElement | null = from; element !== null; element = element.parentElement) yield element;
}
