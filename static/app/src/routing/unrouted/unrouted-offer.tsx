import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useEffect, useRef, useState } from 'react';
import type { Answer } from '../../../../../src/app/contract';
import type { BatchView, UnroutedCount } from '../../../../../src/assignments/unrouted/contract';
import { outdate, query } from '../../api';
import { polled } from '../../polling/polled';
import { unroutedTexts as texts } from '../../texts/unrouted';
import { formatTime } from '../../ui/dates';
import { PreviewDialog } from './preview-dialog';
import styles from './unrouted.module.css';

const POLL_MS = 4_000;
const HELD_POLL_MS = 60_000;

/** With `pool`, the offer is one row among that pool's waiting work. */
type Props = { count: UnroutedCount; pool?: string };

function pollInterval(answer: Answer<BatchView | null> | undefined): number | false {
  if (!answer?.ok || answer.value?.state !== 'running') return false;
  return answer.value.waitsUntil === undefined ? POLL_MS : HELD_POLL_MS;
}

/** Offers to route a space's existing work, and then shows the progress. */
export function UnroutedOffer({ count, pool }: Props): ReactElement {
  const { space } = count;
  const Offer = pool === undefined ? OfferInSpace : OfferInPool;
  const [isOpen, setOpen] = useState(false);
  const { data } = useQuery({
    ...query('unrouted/progress', { space, pool }),
    ...polled<Answer<BatchView | null>>((state) => pollInterval(state.data)),
    enabled: ({ state }) => hasOffer(count) || pollInterval(state.data) !== false,
  });
  const batch = data?.ok ? data.value : null;
  const isRunning = batch?.state === 'running';

  const wasRunning = useRef(false);
  useEffect(() => {
    if (wasRunning.current && !isRunning) void outdate(['unrouted/count', 'load/now']);
    wasRunning.current = isRunning;
  }, [isRunning]);

  return (
    <>
      {isRunning ? null : <Offer count={count} open={() => setOpen(true)} />}
      <p className={styles.progress} role="status">
        {batch && <Progress batch={batch} space={space} />}
      </p>
      {isOpen ? <PreviewDialog space={space} pool={pool} close={() => setOpen(false)} /> : null}
    </>
  );
}

const hasOffer = ({ mayRoute, routable }: UnroutedCount): boolean => mayRoute && routable > 0;

type OfferProps = { count: UnroutedCount; open: () => void };

const OfferInSpace = ({ count, open }: OfferProps): ReactNode =>
  hasOffer(count) && (
    <div className={styles.offer}>
      <div>
        <strong>{texts.question(count.routable, count.isCut, count.space)}</strong>
        <p className="subtle">{texts.reason}</p>
      </div>
      <Button onClick={open}>{texts.open}</Button>
    </div>
  );

/** Counts all unassigned work that Baton doesn't route, as the lead's summary does. */
function OfferInPool({ count, open }: OfferProps): ReactNode {
  const { space, routable, released, withoutRule, isCut, mayRoute } = count;
  const total = routable + released + withoutRule;
  if (total === 0) return null;
  const text =
    routable === total
      ? texts.neverRouted(total, isCut, space)
      : texts.notRouted(total, isCut, space, mayRoute ? routable : 0);
  return (
    <div className={styles.row}>
      <p className="secondary">{text}</p>
      {hasOffer(count) && (
        <Button spacing="compact" onClick={open}>
          {texts.open}
        </Button>
      )}
    </div>
  );
}

function Progress({ batch, space }: { batch: BatchView; space: string }): ReactElement {
  const { state, total, routed, skipped, waitsUntil } = batch;
  const words = texts.progress;
  if (state === 'running') {
    return (
      <>
        <progress max={total} value={routed + skipped} aria-label={words.label(space)} />
        {words.running(routed + skipped, total, space)} {waitsUntil && words.held(formatTime(waitsUntil))}
      </>
    );
  }
  return (
    <>
      {state === 'done' ? words.done(routed, space) : words.stopped(routed, total, space)}{' '}
      {skipped > 0 ? words.skipped(skipped) : null}
    </>
  );
}
