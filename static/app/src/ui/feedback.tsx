import type { UseQueryResult } from '@tanstack/react-query';
import { type MouseEvent, type ReactNode, useEffect, useRef, useSyncExternalStore } from 'react';
import type { Answer } from '../../../../src/app/contract';
import { queries } from '../api';
import { PauseRefusal, reasonOf } from '../retries';
import { sharedTexts as texts } from '../texts/shared';
import { usePause } from './pause-notice';
import { PlainButton } from './plain-button';
import { hasFormLevelError } from './refusals';
import { Message } from './status';

/** Gray placeholder rows, which appear only if loading takes a while. */
export const Loading = ({ what }: { what: string }) => (
  <div className="loading" role="img" aria-label={texts.loading(what)}>
    <span />
    <span />
    <span />
  </div>
);

type ProblemProps = {
  what: string;
  /** The cause of the failure, if known. */
  error?: Error | null;
  isRetrying?: boolean;
  retry: (event: MouseEvent<HTMLButtonElement>) => void;
};

/**
 * Shows a failure that may be temporary, with a retry button. If a pause caused it, the button appears once the pause
 * ends.
 */
export function Problem({ what, error, isRetrying = false, retry }: ProblemProps) {
  const isPaused = usePause().until !== undefined;
  const wasPaused = error instanceof PauseRefusal;
  const reason = reasonOf(error, texts.checkConnection);
  return (
    <Message tone={wasPaused ? 'warning' : 'bad'} title={what}>
      <p>{wasPaused && !isPaused ? texts.pauseEnded : reason}</p>
      {wasPaused && isPaused ? null : (
        <div className="actions">
          <PlainButton isBusy={isRetrying} onClick={retry}>
            {texts.tryAgain}
          </PlainButton>
        </div>
      )}
    </Message>
  );
}

/** Shows why the app refused a request. */
export const Refusal = ({ reason }: { reason: string }) => (
  <Message tone="warning">
    <p>{reason}</p>
  </Message>
);

type EmptyProps = { title: string; action?: ReactNode; children: ReactNode };

export const Empty = ({ title, action, children }: EmptyProps) => (
  <div className="empty">
    <strong>{title}</strong>
    <p>{children}</p>
    {action}
  </div>
);

type LoadedProps<T> = {
  query: Pick<UseQueryResult<T>, 'data' | 'error' | 'errorUpdateCount' | 'isFetching' | 'refetch'>;
  /** The noun that completes “Loading …” and “Couldn’t load …”. */
  what: string;
  children: (data: T) => ReactNode;
};

/**
 * Renders a query's data, or its loading or error state. Stale data stays visible if a refetch fails. The page's own
 * notice explains a pause.
 */
export function Loaded<T>({ query, what, children }: LoadedProps<T>) {
  const { data, error, errorUpdateCount } = query;
  // A query without data forgets its error while it is fetched again.
  const wasPaused = useRef(false);
  if (error !== null) wasPaused.current = error instanceof PauseRefusal;
  const hasFailed = error !== null && !wasPaused.current;
  if (data !== undefined) {
    return (
      <>
        {children(data)}
        {hasFailed ? <FailedRead query={query} what={texts.notRefreshed(what)} /> : null}
      </>
    );
  }
  if (wasPaused.current) return query.isFetching ? <Loading what={what} /> : null;
  return errorUpdateCount === 0 ? <Loading what={what} /> : <FailedRead query={query} what={texts.notLoaded(what)} />;
}

/** The elements whose data could not be loaded. */
const failedElements = new Set<HTMLElement>();
const listeners = new Set<() => void>();
const notifyListeners = () => {
  for (const watcher of listeners) watcher();
};
const subscribe = (watcher: () => void) => {
  listeners.add(watcher);
  return () => listeners.delete(watcher);
};

const dialogOf = (place: HTMLElement) => place.closest('[role="dialog"]');

const isFirst = (place: HTMLElement): boolean =>
  [...failedElements].every(
    (other) =>
      other === place ||
      dialogOf(other) !== dialogOf(place) ||
      (other.compareDocumentPosition(place) & Node.DOCUMENT_POSITION_PRECEDING) !== 0,
  );

/** When several queries fail, only the first one on the page shows the full message. Its button retries all of them. */
function FailedRead({ query: { error, isFetching, refetch }, what }: Omit<LoadedProps<unknown>, 'children'>) {
  const place = useRef<HTMLDivElement>(null);
  const isLeading = useSyncExternalStore(subscribe, () => place.current !== null && isFirst(place.current));
  useEffect(() => {
    const { current } = place;
    if (current === null) return;
    failedElements.add(current);
    notifyListeners();
    return () => {
      failedElements.delete(current);
      notifyListeners();
    };
  }, []);

  function retry() {
    void refetch();
    void queries.refetchQueries({ type: 'active', predicate: ({ state }) => state.status === 'error' });
  }
  return (
    <div ref={place}>
      {isLeading ? (
        <Problem what={what} error={error} isRetrying={isFetching} retry={retry} />
      ) : (
        <p className="subtle">{what}.</p>
      )}
    </div>
  );
}

type AnsweredProps<T> = Omit<LoadedProps<Answer<T>>, 'children'> & { children: (value: T) => ReactNode };

/** Like `Loaded`, but also unwraps the answer and shows a refusal. */
export const Answered = <T,>({ children, ...loaded }: AnsweredProps<T>) => (
  <Loaded {...loaded}>{(answer) => (answer.ok ? children(answer.value) : <Refusal reason={answer.error} />)}</Loaded>
);

type OutcomeProps<V> = {
  change: {
    error: Error | null;
    data: Answer<unknown> | undefined;
    variables: V | undefined;
    mutate: (variables: V) => void;
    /** Repeats the last `mutate` with its callbacks. */
    repeat?: () => void;
  };
  what: string;
  /** The inputs that display their own errors. Those errors aren't repeated here. */
  inputs?: readonly string[];
  /** For a change that isn't its form's submission, or whose inputs are in no form. */
  retry?: () => void;
};

/**
 * Shows why a change failed, and nothing if it succeeded. In a form, Try again submits that form as it is now.
 * Elsewhere, it repeats the call.
 */
export function Outcome<V>({ change, what, inputs = [], retry }: OutcomeProps<V>) {
  const { error, data, variables, mutate, repeat = () => mutate(variables as V) } = change;
  function tryAgain({ currentTarget: { form } }: MouseEvent<HTMLButtonElement>): void {
    if (form === null) repeat();
    else form.requestSubmit();
  }
  if (error !== null) return <Problem what={what} error={error} retry={retry ? () => retry() : tryAgain} />;
  return data?.ok === false && hasFormLevelError(data, inputs) ? <Refusal reason={data.error} /> : null;
}
