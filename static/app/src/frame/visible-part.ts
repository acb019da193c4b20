const STRIPS = 100;
const THRESHOLDS = Array.from({ length: 101 }, (_, n) => n / 100);

/**
 * A product can size the frame to its content and scroll the page around it, where `position: sticky` has no effect.
 * This keeps the heights that are out of view in `--hidden-above` and `--hidden-below`, and returns a way to stop.
 *
 * A frame can't read its parent's scroll position, but can observe which of its own elements are in view. An observer
 * reports only when an element's visible share changes, so the frame is covered with many invisible strips.
 */
export function trackVisiblePart(): () => void {
  const { style } = document.documentElement;
  const visible = new Map<Element, DOMRectReadOnly>();
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting, intersectionRect } of entries) {
        if (isIntersecting) visible.set(target, intersectionRect);
        else visible.delete(target);
      }
      const parts = [...visible.values()];
      if (parts.length === 0) return;
      style.setProperty('--hidden-above', `${Math.floor(Math.min(...parts.map(({ top }) => top)))}px`);
      style.setProperty(
        '--hidden-below',
        `${Math.round(innerHeight - Math.max(...parts.map(({ bottom }) => bottom)))}px`,
      );
    },
    { threshold: THRESHOLDS },
  );

  const ruler = document.createElement('div');
  Object.assign(ruler.style, { display: 'grid', inset: '0', position: 'fixed', visibility: 'hidden' });
  ruler.append(...Array.from({ length: STRIPS }, () => document.createElement('div')));
  document.body.append(ruler);

  // A new height moves every strip, even those whose visible share stays the same.
  const resizes = new ResizeObserver(() => {
    observer.disconnect();
    for (const strip of ruler.children) observer.observe(strip);
  });
  resizes.observe(ruler);

  return () => {
    resizes.disconnect();
    observer.disconnect();
    ruler.remove();
  };
}

/** Also scrolls the page around the frame, if that hides the frame's top. */
export function scrollToTop(): void {
  const root = document.documentElement;
  if (Number.parseFloat(root.style.getPropertyValue('--hidden-above')) > 0) root.scrollIntoView();
  else window.scrollTo(0, 0);
}
