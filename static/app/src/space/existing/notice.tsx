import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { lazy, type ReactElement, type ReactNode, Suspense, useEffect, useRef, useState } from 'react';
import type { Answer, ExistingProgress, SpaceOverview } from '../../../../../src/app/contract';
import { MINUTE_MS } from '../../../../../src/base/shared/durations';
import { openModule, query, readConfluence, useChange } from '../../api';
import { polled } from '../../polling/polled';
import { existingTexts as texts } from '../../texts/existing';
import { formatDay } from '../../ui/dates';
import { Loaded, Outcome } from '../../ui/feedback';
import { PlainButton } from '../../ui/plain-button';
import { reloadAfterRequest } from '../use-rows';
import styles from './existing.module.css';
import { pagesWithoutApproval } from './search';

const StartDialog = lazy(async () => ({ default: (await import('./start-dialog')).StartDialog }));

const POLL_MS = { starting: 3_000, waiting: 15 * MINUTE_MS, count: 10_000 };
const MAX_COUNTS = 12;

/** Offers a space's admin to start approvals on its existing pages, and then shows the progress. */
export function ExistingPagesNotice({ summary }: { summary: SpaceOverview }): ReactNode {
  const { space, definitions, hasPagesToRequest } = summary;
  const [isOpen, setOpen] = useState(false);
  const progress = useQuery({
    ...query('existing/progress'),
    ...polled<Answer<ExistingProgress | null>>(({ data }) => pollInterval(data)),
  });
  const run = progress.data?.ok ? progress.data.value : undefined;
  const count = useCountWithoutApproval(space.key, run);
  const stop = useChange('existing/stop', { updates: 'existing/progress' });
  useReloadedRows(run?.started);
  if (run === undefined)
    return (
      progress.isError && (
        <Loaded query={progress} what={texts.progress}>
          {() => null}
        </Loaded>
      )
    );

  const isRunning = run?.state === 'running';
  const usable = definitions.flatMap(({ firstStep, ...named }) => (firstStep ? [{ ...named, ...firstStep }] : []));
  const begin = () => (usable.length > 0 ? setOpen(true) : openModule('space-definitions', space.key));
  return (
    <>
      {isRunning || count !== 0 || hasPagesToRequest ? (
        <section className={styles.notice} aria-label={texts.label}>
          <div aria-live="polite">
            {isRunning ? <Progress {...run} /> : <Offer count={count} last={run} hasDefinition={usable.length > 0} />}
          </div>
          {/* One button for both, so that it keeps the focus. */}
          <PlainButton isBusy={stop.isPending} onClick={isRunning ? () => stop.mutate() : begin}>
            {isRunning ? texts.stop : texts.open}
          </PlainButton>
        </section>
      ) : null}
      <Outcome change={stop} what={texts.notStopped} />
      <Suspense>
        {isOpen && <StartDialog space={space.name} definitions={usable} close={() => setOpen(false)} />}
      </Suspense>
    </>
  );
}

type OfferProps = { count: number | undefined; last: ExistingProgress | null; hasDefinition: boolean };

function Offer({ count, last, hasDefinition }: OfferProps): ReactElement {
  const hint = last?.state === 'stopped' ? texts.stopped(last.started) : texts.previewFirst;
  return (
    <>
      <h2>{headingOf(count)}</h2>
      <p>{hasDefinition ? hint : texts.definitionFirst}</p>
    </>
  );
}

function headingOf(count: number | undefined): string {
  if (count === undefined) return texts.uncounted;
  return count === 0 ? texts.toRequest : texts.withoutApproval(count);
}

const Progress = ({ total, started, skipped, nextAt = 0 }: ExistingProgress): ReactElement => (
  <>
    <h2>{texts.started(started, total)}</h2>
    <div className={styles.track}>
      <div className={styles.bar} style={{ width: `${(100 * (started + skipped)) / total}%` }} />
    </div>
    <p>
      {nextAt > Date.now() + MINUTE_MS ? texts.next(formatDay(nextAt)) : texts.soon}{' '}
      {skipped > 0 && texts.skipped(skipped)}
    </p>
  </>
);

/** Each poll costs REST points, so they are frequent only while pages are starting. */
function pollInterval(answer: Answer<ExistingProgress | null> | undefined): number | false {
  const nextAt = answer?.ok ? answer.value?.nextAt : undefined;
  return nextAt !== undefined && (Math.abs(Date.now() - nextAt) < MINUTE_MS ? POLL_MS.starting : POLL_MS.waiting);
}

/** Undefined if the search fails. After a run it is repeated for a while, because the search lags. */
function useCountWithoutApproval(spaceKey: string, run: ExistingProgress | null | undefined): number | undefined {
  const { state, total } = run ?? {};
  const cql = pagesWithoutApproval(spaceKey);
  const { data, errorUpdateCount } = useQuery({
    queryKey: ['existing/count', spaceKey, state, total],
    queryFn: () => readConfluence(`/wiki/rest/api/search?limit=0&cql=${encodeURIComponent(cql)}`),
    placeholderData: keepPreviousData,
    ...polled<unknown>(
      ({ dataUpdateCount }) =>
        state !== undefined && state !== 'running' && dataUpdateCount < MAX_COUNTS && POLL_MS.count,
    ),
  });
  return data === undefined && errorUpdateCount > 0 ? undefined : Number(Object(data).totalSize ?? 0);
}

function useReloadedRows(started: number | undefined): void {
  const shown = useRef(started);
  useEffect(() => {
    if ((started ?? 0) > (shown.current ?? Number.POSITIVE_INFINITY)) reloadAfterRequest();
    shown.current = started;
  }, [started]);
}
