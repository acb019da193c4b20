import { type ReactElement, useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { z } from 'zod';
import { useRemembered } from './remembered';

/** A window that shows little more than its bar counts as out of sight. */
const IN_SIGHT = { rootMargin: '-100px 0px' };

/**
 * Leads to the window around it when a message arrives there while it is out of sight. The page never scrolls by
 * itself, because the visitor may be about to click.
 */
export function OutOfSight({ label, newestAt }: { label: string; newestAt?: number }): ReactElement {
  const anchor = useRef<HTMLSpanElement>(null);
  const [isInSight, setInSight] = useState<boolean>();
  const [seenAt, setSeenAt] = useRemembered(label, z.number(), 0);
  // Starting over turns the clock back, so a new message can be earlier than the one last seen.
  const isUnseen = newestAt !== undefined && newestAt !== seenAt;
  if (isInSight && isUnseen) setSeenAt(newestAt);

  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setInSight(entries.at(-1)?.isIntersecting), IN_SIGHT);
    if (anchor.current?.parentElement) observer.observe(anchor.current.parentElement);
    return () => observer.disconnect();
  }, []);

  function show(): void {
    anchor.current?.parentElement?.scrollIntoView({ block: 'nearest' });
    if (isUnseen) setSeenAt(newestAt);
  }

  const corner = document.getElementById('out-of-sight');
  const isMissed = isInSight === false && isUnseen;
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
