import { DOUBLE_CLICK_MS, isStray, type Press } from './stray-press';

const CONTROLS = 'button, a, summary, [role="button"], [role="option"]';

/** Prevents a double-click from activating two different controls. */
export function ignoreStrayPresses(): void {
  let before: Press | undefined;
  // Two clicks with typing between them are no double-click, as when someone picks two people from a list.
  document.addEventListener('beforeinput', () => {
    before = undefined;
  });
  document.addEventListener(
    'click',
    (event) => {
      const { target, detail, timeStamp: at, clientX: x, clientY: y } = event;
      // A click triggered by the keyboard has a `detail` of 0.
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

/** Briefly ignores clicks, for a double-click whose first click happened in another frame. */
export function ignoreSecondPress(): void {
  const style = document.querySelector('main')?.style;
  style?.setProperty('pointer-events', 'none');
  setTimeout(() => style?.removeProperty('pointer-events'), DOUBLE_CLICK_MS);
}

/** Safari ends a composition before it sends the key, which then has only this code to show for it. */
const COMPOSITION_KEY_CODE = 229;

/** In an input method, as for Japanese, Enter confirms a word and Escape cancels it. Those keys reach no handler. */
export function ignoreCompositionKeys(): void {
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.isComposing || event.keyCode === COMPOSITION_KEY_CODE) event.stopImmediatePropagation();
    },
    { capture: true },
  );
}

/** The containers that can receive the focus when a control inside them disappears. */
const FOCUS_CONTAINERS = 'article, li, section, form, [role="tabpanel"], main';

/**
 * When the focused control disappears, moves the focus to its closest remaining container, such as its card or list.
 * Otherwise keyboard navigation would restart at the top of the page.
 */
export function keepFocus(): void {
  let path: readonly HTMLElement[] = [];
  document.addEventListener('focusin', ({ target }) => {
    // Focus inside a dialog is ignored, so that the focus returns to where the dialog was opened.
    if (target instanceof HTMLElement && target.closest('[role="dialog"]') === null)
      path = [...selfAndAncestors(target)];
  });
  new MutationObserver(() => {
    if (document.activeElement !== document.body || path[0]?.isConnected !== false) return;
    // The person may have moved on to the product's page around this frame.
    if (!document.hasFocus()) return;
    const place = path.find((each) => each.isConnected && each.matches(FOCUS_CONTAINERS));
    if (place === undefined) return;
    if (!place.hasAttribute('tabindex')) place.tabIndex = -1;
    place.focus({ preventScroll: true });
  }).observe(document.body, { childList: true, subtree: true });
}

function* selfAndAncestors(from: HTMLElement): Generator<HTMLElement> {
  for (let element: HTMLElement | null = from; element !== null; element = element.parentElement) yield element;
}
