import { type MouseEvent, type ReactElement, useEffect, useRef, useState } from 'react';
import { bringIntoSight, type NextControl, nextControl, type RingTarget, visibleBoxOf } from './targets';

/** Frames load, grow, and open menus without telling the page, so the ring keeps looking. */
const LOOK_MS = 150;
/** A form closes a moment before its step is done. Meanwhile, the ring must not lead back to the start. */
const REST_MS = 3_000;
/** After a click that sent the form, only a busy machine keeps the step from being done. */
const SENT_REST_MS = 15_000;
/** Longer than a frame takes to load, or Baton to send a message. */
const LOST_MS = 6_000;

type Props = { path: readonly RingTarget[]; onLost: (isLost: boolean) => void };

/**
 * Rings the next control of the path. It never scrolls the page or takes the focus. Its button does both, and shows
 * when it has the focus or the control is out of sight.
 */
export function Ring({ path, onLost }: Props): ReactElement {
  const ring = useRef<HTMLDivElement>(null);
  const [tip, setTip] = useState<string>();
  const [isOutOfSight, setOutOfSight] = useState(false);
  const ringed = useRef<HTMLElement>();
  const restsUntil = useRef(0);
  const foundAt = useRef(performance.now());

  useEffect(() => {
    function rest(ms: number): void {
      restsUntil.current = Math.max(restsUntil.current, performance.now() + ms);
      foundAt.current = Math.max(foundAt.current, restsUntil.current - REST_MS);
    }
    const restAfterSending = (): void => rest(SENT_REST_MS);
    function wanted(): NextControl | undefined {
      const next = nextControl(path);
      const sendsForm = next?.isLast && next.control.matches('[type="submit"], dialog .slack-button');
      if (sendsForm) {
        rest(REST_MS);
        next.control.addEventListener('click', restAfterSending);
      }
      return sendsForm || performance.now() > restsUntil.current ? next : undefined;
    }
    function noteIfLost(next: NextControl | undefined, isModal: boolean): void {
      if (next !== undefined || isModal) foundAt.current = Math.max(foundAt.current, performance.now());
      onLost(performance.now() - foundAt.current > LOST_MS);
    }
    function look(): void {
      const next = wanted();
      const isModal = document.querySelector(':modal') !== null;
      if (next?.control !== ringed.current) {
        // Showing the ring anew lifts it above a dialog that has opened since.
        ring.current?.togglePopover(false);
        // A dialog blocks the button.
        if (isModal) next?.control.scrollIntoView({ block: 'nearest' });
      }
      ringed.current = next?.control;
      const box = next && visibleBoxOf(next.control);
      if (ring.current !== null) draw(ring.current, box);
      setTip(next?.tip);
      setOutOfSight(next !== undefined && box === undefined && !isModal);
      noteIfLost(next, isModal);
    }
    look();
    const timer = setInterval(look, LOOK_MS);
    addEventListener('scroll', look, true);
    return () => {
      clearInterval(timer);
      removeEventListener('scroll', look, true);
    };
  }, [path, onLost]);

  function goThere(): void {
    if (ringed.current !== undefined) bringIntoSight(ringed.current);
    // A menu closes when its field loses the focus.
    if (ringed.current?.role !== 'option') ringed.current?.focus();
  }

  return (
    <>
      <button
        type="button"
        className={isOutOfSight ? 'to-ring needed' : 'to-ring'}
        onMouseDown={keepFocus}
        onClick={goThere}
      >
        Show what’s next
      </button>
      <div ref={ring} className="ring" aria-hidden="true" {...{ popover: 'manual' }}>
        {tip && <span>{tip}</span>}
      </div>
    </>
  );
}

/** Otherwise a click on the button would close the menu that it should scroll to. */
const keepFocus = (event: MouseEvent): void => event.preventDefault();

function draw(ring: HTMLElement, box: DOMRect | undefined): void {
  ring.togglePopover(box !== undefined);
  if (box === undefined) return;
  for (const side of ['left', 'top', 'width', 'height'] as const) ring.style[side] = `${box[side]}px`;
}
