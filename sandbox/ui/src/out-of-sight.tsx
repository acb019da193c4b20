import { type ReactElement, useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';

/** A window that shows little more than its bar counts as out of sight. */
const IN_SIGHT = { rootMargin: '-100px 0px' };

/**
 * Leads to the window around it when its `count` of new messages grows while it is out of sight. The page never scrolls by
 * itself, because the visitor may be about to click.
 */
export function OutOfSight({ label, count }: { label: string; count: number }): ReactElement {
  const anchor = useRef<HTMLSpanElement>(null);
  const [isInSight, setInSight] = useState<boolean>();
  const [seen, setSeen] = useState(0);
  if (isInSight && seen !== count) setSeen(count);

  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setInSight(entries.at(-1)?.isIntersecting), IN_SIGHT);
    if (anchor.current?.parentElement) observer.observe(anchor.current.parentElement);
    return () => observer.disconnect();
  }, []);

  function show(): void {
    anchor.current?.parentElement?.scrollIntoView({ block: 'nearest' });
    setSeen(count);
  }

  const corner = document.getElementById('out-of-sight');
  const isMissed = isInSight === false && count > seen;
  const button = (
    <button type="button" onClick={show}>
      {label}
    </button>
  );
  return (
    <span ref={anchor} hidden>
      {isMissed && corner && createPortal(button, corner)}
    </span>
  );
}
