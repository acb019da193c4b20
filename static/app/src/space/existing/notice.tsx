import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { lazy, type ReactElement, type ReactNode, Suspense, useEffect, useRef, useState } from 'react';
import type { Answer, ExistingProgress, SpaceOverview } from '../../../../../src/app/contract';
import { MINUTE_MS } from '../../../../../src/base/shared/durations';
import { loadContext, openModule, query, readConfluence, useChange } from '../../api';
import { polled } from '../../polling/polled';
import { existingTexts as texts } from '../../texts/existing';
import { formatDay } from '../../ui/dates';
import { Loaded, Loading, Outcome } from '../../ui/feedback';
import { PlainButton } from '../../ui/plain-button';
import { isAwaited, useSettled } from '../../ui/settled';
import { reloadAfterRequest } from '../use-rows';
import styles from './existing.module.css';
import { pagesWithoutApproval } from './search';
import { Unstarted } from './unstarted';

const StartDialog = lazy(async () => ({ default: (await import('./start-dialog')).StartDialog }));

const POLL_MS = { starting: 3_000, waiting: 15 * MINUTE_MS, count: 10_000 };
const MAX_COUNTS = 12;

/** `summary` is undefined while it loads, and if that fails. */
type Props = { summary: SpaceOverview | undefined; isSummaryAwaited: boolean };

/** Offers a space's admin to start approvals on its existing pages, and then shows the progress. */
export function ExistingPagesNotice({ summary, isSummaryAwaited }: Props): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const progress = useQuery({
    ...query('existing/progress'),
    ...polled<Answer<ExistingProgress | null>>(({ data }) => pollInterval(data)),
  });
  const run = progress.data?.ok ? progress.data.value : undefined;
  const { count, isCountAwaited } = useCountWithoutApproval(run);
  const stop = useChange('existing/stop', { updates: 'existing/progress' });
  useReloadedRows(run?.started);
  const isReady = useSettled(true, isSummaryAwaited || isCountAwaited || isAwaited(progress));
  if (!isReady) return <Loading what={texts.progress} />;
  if (summary === undefined) return null;
  if (run === undefined)
    return (
      progress.isError && (
        <Loaded query={progress} what={texts.progress}>
          {() => null}
        </Loaded>
      )
    );

  const { space, definitions, hasPagesToRequest } = summary;
  const isRunning = run?.state === 'running';
  const usable = definitions.flatMap(({ firstStep, ...named }) => (firstStep ? [{ ...named, ...firstStep }] : []));
  const begin = () => (usable.length > 0 ? setOpen(true) : openModule('space-definitions', space.key));
  return (
    <>
      <section className={styles.notice} aria-label={texts.label}>
        <div aria-live="polite">
          {isRunning ? (
            <Progress {...run} />
          ) : (
            <Offer heading={headingOf(count, hasPagesToRequest)} last={run} hasDefinition={usable.length > 0} />
          )}
        </div>
        {/* One button for both, so that it keeps the focus. */}
        <PlainButton isBusy={stop.isPending} onClick={isRunning ? () => stop.mutate() : begin}>
          {isRunning ? texts.stop : texts.open}
        </PlainButton>
        {run?.unstarted && <Unstarted groups={run.unstarted} />}
      </section>
      <Outcome change={stop} what={texts.notStopped} />
      <Suspense>
        {isOpen && <StartDialog space={space.name} definitions={usable} close={() => setOpen(false)} />}
      </Suspense>
    </>
  );
}

type OfferProps = { heading: string; last: ExistingProgress | null; hasDefinition: boolean };

function Offer({ heading, last, hasDefinition }: OfferProps): ReactElement {
  const hint = hasDefinition ? texts.previewFirst : texts.definitionFirst;
  return (
    <>
      <h2>{heading}</h2>
      <p>{last?.state === 'stopped' ? texts.stopped(last.started) : hint}</p>
      {last?.cause && <p>{last.cause}</p>}
    </>
  );
}

/** Pages that all have an approval may still need one by another definition. */
function headingOf(count: number | undefined, hasPagesToRequest: boolean | undefined): string {
  if (count === undefined) return texts.uncounted;
  if (count > 0) return texts.withoutApproval(count);
  return hasPagesToRequest ? texts.toRequest : texts.noneWithout;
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

type Counted = { count: number | undefined; isCountAwaited: boolean };

/** The count is undefined if the search fails. After a run it is repeated for a while, because the search lags. */
function useCountWithoutApproval(run: ExistingProgress | null | undefined): Counted {
  const { state, total } = run ?? {};
  const search = useQuery({
    queryKey: ['existing/count', state, total],
    async queryFn(): Promise<unknown> {
      const cql = pagesWithoutApproval((await loadContext()).space ?? '');
      return readConfluence(`/wiki/rest/api/search?limit=0&cql=${encodeURIComponent(cql)}`);
    },
    placeholderData: keepPreviousData,
    ...polled<unknown>(
      ({ dataUpdateCount }) =>
        state !== undefined && state !== 'running' && dataUpdateCount < MAX_COUNTS && POLL_MS.count,
    ),
  });
  const count = search.data === undefined ? undefined : Number(Object(search.data).totalSize ?? 0);
  return { count, isCountAwaited: isAwaited(search) };
}

function useReloadedRows(started: number | undefined): void {
  const shown = useRef(started);
  useEffect(() => {
    if ((started ?? 0) > (shown.current ?? Number.POSITIVE_INFINITY)) reloadAfterRequest();
    shown.current = started;
  }, [started]);
}
