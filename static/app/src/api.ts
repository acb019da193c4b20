import { makeInvoke, requestConfluence, requestJira, router, showFlag, view } from '@forge/bridge';
import { MutationCache, QueryClient, useMutation, useQuery } from '@tanstack/react-query';
import { useCallback, useRef, useState } from 'react';
import type { AdminApi, Answer, HelpApi, PortalApi, UserApi } from '../../../src/app/contract';
import { createPause } from './pause';
import { idleMs } from './polling/idle';
import { pollAfterMs, RECOVERY_MS } from './polling/schedule';
import { withRequestId } from './request-id';
import { AppError, PauseRefusal, ProductError, pauseMs, shouldRetry } from './retries';
import { sharedTexts } from './texts/shared';
import { formatTime } from './ui/dates';
import { setLocale } from './ui/locale';

/** All calls, typed by their `call()` declarations. Each page's resolver serves only some of these calls. */
type Api = UserApi & AdminApi & HelpApi;
export type CallName = keyof Api;
export type Input<C extends CallName> = Parameters<Api[C]>[0];
export type CallValue<C extends CallName> = Api[C] extends (...input: never[]) => Answer<infer V> ? V : never;

const invoke = <C extends CallName>(call: C, ...input: unknown[]): Promise<Answer<CallValue<C>>> =>
  (makeInvoke<Api>() as (call: C, ...input: unknown[]) => Promise<Answer<CallValue<C>>>)(call, ...input);

/** These bypass `pause`, whose own call the portal's resolver doesn't serve. */
export const askPortal = () => makeInvoke<PortalApi>()('portal/status');
export const replyInPortal = (input: Parameters<PortalApi['portal/reply']>[0]) =>
  makeInvoke<PortalApi>()('portal/reply', input);

export const pause = createPause({
  async read() {
    const answer = await invoke('site/pause');
    if (!answer.ok) throw new AppError(answer.error);
    return answer.value.until ?? undefined;
  },
  onEnd: () => void queries.refetchQueries({ type: 'active', predicate: ({ state }) => state.status === 'error' }),
});

/** The bridge rejects a larger request with an error that looks like a lost connection. */
const MAX_REQUEST_BYTES = 500_000;

function throwIfPaused(until: number | undefined): void {
  if (until !== undefined) throw new PauseRefusal(sharedTexts.tryAfterPause(formatTime(until)));
}

/**
 * Calls the app. A refusal resolves normally. The promise rejects if the connection or the app fails, and during a
 * pause, so that a page keeps the data that it has.
 */
export async function ask<C extends CallName>(call: C, ...input: Parameters<Api[C]>): Promise<Answer<CallValue<C>>> {
  if (new Blob([JSON.stringify(input)]).size > MAX_REQUEST_BYTES) return { ok: false, error: sharedTexts.tooLarge };
  throwIfPaused(pause.blocks(call));
  const answer = await invoke(call, ...input);
  pause.note(call, answer);
  if (answer.ok) return answer;
  throwIfPaused(answer.pausedUntil);
  if (answer.failed) throw new AppError(answer.error);
  return answer;
}

const RETRIED = { retry: shouldRetry, retryDelay: pauseMs };

const WORKSPACES = { call: 'slack/get', cachedMs: 30_000 } as const;

/** Retries failed reads automatically. A write is retried only when the viewer repeats it. */
export const queries: QueryClient = new QueryClient({
  // Many changes, such as importing a setup, can affect the workspaces, so every change invalidates the cached ones.
  mutationCache: new MutationCache({
    onSuccess: () => queries.invalidateQueries({ queryKey: [WORKSPACES.call], refetchType: 'none' }),
  }),
  defaultOptions: {
    // Without `networkMode: 'always'`, offline reads and writes would pause silently, and writes would be sent later.
    queries: {
      ...RETRIED,
      networkMode: 'always',
      refetchOnReconnect: true,
      refetchInterval: ({ state: { error } }) =>
        error !== null && shouldRetry(0, error) && pollAfterMs(RECOVERY_MS, idleMs()),
    },
    mutations: { networkMode: 'always' },
  },
});
queries.setQueryDefaults([WORKSPACES.call], { staleTime: WORKSPACES.cachedMs });

/** For a page that judges whether Slack works, which can change without any write from here. */
export const UNCACHED = { staleTime: 0 } as const;

/** Runs a one-off read, such as a search, without caching its result. */
export const load = <T>(queryKey: readonly unknown[], queryFn: () => Promise<T>): Promise<T> =>
  queries.fetchQuery({ queryKey, queryFn, gcTime: 0 });

/** Builds a call's query options, for callers that pass additional options to `useQuery`. */
export const query = <C extends CallName>(call: C, ...input: Parameters<Api[C]>) => ({
  queryKey: [call, ...input],
  queryFn: () => ask(call, ...input),
});

export const useAnswer = <C extends CallName>(call: C, ...input: Parameters<Api[C]>) => useQuery(query(call, ...input));

/** Invalidates the cached answers to these calls, so that they are reloaded. */
export const outdate = (calls: readonly CallName[]): Promise<unknown> =>
  Promise.all(calls.map((call) => queries.invalidateQueries({ queryKey: [call] })));

/** The only way to set cached data. It cancels a running read, whose older answer would otherwise come last. */
export function replaceAnswer(queryKey: readonly unknown[], answer: unknown): void {
  void queries.cancelQueries({ queryKey, exact: true });
  queries.setQueryData(queryKey, answer);
}

const CACHES = [queries.getMutationCache(), queries.getQueryCache()];

const runningCalls = (): readonly unknown[] => [
  ...queries.getMutationCache().findAll({ status: 'pending' }),
  ...queries.getQueryCache().findAll({ fetchStatus: 'fetching' }),
];

/** Runs `action`, and waits for it and for the reads and writes that it starts. A write includes its `outdates`. */
export async function runUntilShown(action: () => unknown): Promise<void> {
  const before = runningCalls();
  const result = action();
  const started = runningCalls().filter((call) => !before.includes(call));
  await result;
  while (runningCalls().some((call) => started.includes(call))) await nextCacheEvent();
}

const nextCacheEvent = (): Promise<void> =>
  new Promise((resolve) => {
    const subscriptions = CACHES.map((cache) =>
      cache.subscribe(() => {
        for (const unsubscribe of subscriptions) unsubscribe();
        resolve();
      }),
    );
  });

type Effects<C extends CallName> = {
  /** The text of the flag that reports success. */
  done?: string | ((value: CallValue<C>) => string);
  /** A read call whose cached answer is replaced with this call's answer, which saves a reload. */
  updates?: CallName;
  /** Calls whose cached answers are out of date after this change. */
  outdates?: readonly CallName[];
  gcTime?: number;
  /** The call changes nothing, so it is retried like other reads. */
  isRead?: boolean;
  /** Sends changes one at a time, so that the last of several quick changes wins. */
  isInOrder?: boolean;
};

// biome-ignore lint/suspicious/noConfusingVoidType: it lets callers leave out the input of a call that has none.
type Variables<C extends CallName> = Parameters<Api[C]> extends [] ? void : Input<C>;

export const useChange = <C extends CallName>(call: C, effects: Effects<C> = {}) =>
  useWrite(call, (input: Variables<C>) => ask(call, ...([input] as Parameters<Api[C]>)), effects);

/** Like `useChange`, for a call with a request ID. An entry that got no answer keeps its ID until it is changed. */
export function useChangeOnce<C extends CallName>(call: C, effects: Effects<C> = {}) {
  const [send] = useState(() =>
    withRequestId((input: Omit<Input<C>, 'requestId'>, requestId) =>
      ask(call, ...([{ ...input, requestId }] as unknown as Parameters<Api[C]>)),
    ),
  );
  return useWrite(call, send, effects);
}

function useWrite<C extends CallName, V>(
  call: C,
  send: (input: V) => Promise<Answer<CallValue<C>>>,
  { done, updates, outdates = [], gcTime, isRead, isInOrder }: Effects<C>,
) {
  const mutation = useMutation({
    mutationFn: send,
    onSuccess: async (answer) => {
      if (!answer.ok) return;
      if (done !== undefined) announce(typeof done === 'string' ? done : done(answer.value));
      if (updates !== undefined) replaceAnswer([updates], answer);
      await outdate(outdates);
    },
    // A write that got no answer may still have arrived.
    onError: () => void outdate(updates === undefined ? outdates : [updates, ...outdates]),
    gcTime,
    scope: isInOrder ? { id: call } : undefined,
    ...(isRead ? RETRIED : {}),
  });
  const { mutate: start, variables } = mutation;
  const callbacks = useRef<Parameters<typeof start>[1]>(undefined);
  const mutate: typeof start = useCallback(
    (...call) => {
      callbacks.current = call[1];
      start(...call);
    },
    [start],
  );
  return { ...mutation, mutate, repeat: () => start(variables as V, callbacks.current) };
}

/** Changes the Slack settings; the answer replaces the settings shown on the page. */
export const useSlackChange = <C extends CallName & `slack/${string}`>(call: C, done: string) =>
  useChange(call, { done, updates: 'slack/get' });

/** For `mutate`: runs `next` unless the app refuses. */
export const whenAccepted = <V>(next?: (value: V) => void) => ({
  onSuccess: (answer: Answer<V>) => {
    if (answer.ok) next?.(answer.value);
  },
});

/** `type` is the module type, such as `jira:issuePanel`; `rule` is set when a workflow rule is configured. */
export type ModuleContext = {
  type: string;
  /** The key of the module in the manifest. */
  module: string;
  product: 'jira' | 'confluence';
  siteUrl: string;
  /** The IDs of the app and its environment, as they appear in the addresses of its pages. */
  appPath: string;
  colorMode?: string;
  /** The key of the Jira or Confluence space in which the page is shown. */
  space?: string;
  /** Only in Confluence. */
  spaceId?: string;
  /** The Confluence page that contains the macro. Forge doesn't guarantee `version`. */
  content: { id: string; version?: number; isEditing: boolean; isLive: boolean };
  /** Set when this page runs in a modal opened by another page of the app. */
  dialog?: unknown;
  /** `entryPoint` is `create`, `edit` or `view`; `configuration` is what Jira saved. */
  rule: { entryPoint: unknown; configuration: unknown };
  /** The inputs entered for an Automation action, and their validation errors. */
  action: { inputs: unknown; errors: unknown };
};

let context: Promise<ModuleContext> | undefined;

/** Loads the context only once, because a frame never shows another page. */
export function loadContext(): Promise<ModuleContext> {
  context ??= readContext().catch((error: unknown) => {
    context = undefined;
    throw error;
  });
  return context;
}

export const useModuleContext = (): ModuleContext | undefined =>
  useQuery({ queryKey: ['page', 'context'], queryFn: loadContext, staleTime: Number.POSITIVE_INFINITY }).data;

async function readContext(): Promise<ModuleContext> {
  const { extension, theme, siteUrl, moduleKey, locale, localId } = await view.getContext();
  setLocale(locale);
  const { content } = extension;
  const type = typeof extension.type === 'string' ? extension.type : '';
  return {
    type,
    module: moduleKey,
    product: type === 'macro' || type.startsWith('confluence:') ? 'confluence' : 'jira',
    siteUrl,
    appPath: /extension\/([^/]+\/[^/]+)/.exec(localId)?.[1] ?? '',
    colorMode: theme?.colorMode,
    space: extension.project?.key ?? extension.space?.key,
    spaceId: extension.space?.id,
    content: {
      id: String(content?.id),
      version: Number(content?.version) || undefined,
      isEditing: extension.isEditing === true,
      isLive: content?.subtype === 'live',
    },
    dialog: extension.modal?.name === undefined ? undefined : extension.modal,
    rule: { entryPoint: extension.entryPoint, configuration: extension.validatorConfig },
    action: { inputs: Object(extension.data).inputs, errors: extension.errors },
  };
}

/** Lets the product switch the page between light and dark. */
export const followTheme = (): Promise<void> => view.theme.enable();

/** Reads with the viewer's permissions. A request with a body is sent as a POST. */
export const readJira = (path: string, body?: object): Promise<unknown> => read('Jira', requestJira, path, body);
export const readConfluence = (path: string): Promise<unknown> => read('Confluence', requestConfluence, path);

async function read(name: string, request: typeof requestJira, path: string, body?: object): Promise<unknown> {
  const headers = { Accept: 'application/json', ...(body && { 'Content-Type': 'application/json' }) };
  const response = await request(path, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
  if (!response.ok) throw new ProductError(name, response.status);
  return response.json();
}

export function announce(title: string): void {
  showFlag({ id: crypto.randomUUID(), title, type: 'success', isAutoDismiss: true });
}

/** Reloads the whole browser tab. */
export const reload = (): Promise<void> => router.reload();

/**
 * Asks Jira or Confluence to open the URL, because an ordinary link can't leave the app's frame. The call
 * rejects if the person declines to open an outside address, which is no failure.
 */
export const openTab = (url: string): Promise<void> => router.open(url).catch(() => undefined);

/** Navigates to another page on the site, in the same tab. */
export const navigateTo = (url: string): Promise<void> => router.navigate(url);

/** Navigates to Baton's page in the settings of a Jira space, which opens with the routing rules. */
export const openSpaceRouting = (projectKey: string): Promise<void> =>
  router.navigate({ target: 'module', moduleKey: 'space-routing', projectKey });

/** Navigates to an address below the definitions in a space's settings. */
export const openSpaceDefinitions = (
  { product, key }: { product: string; key: string },
  below: string,
): Promise<void> =>
  router.navigate({
    target: 'module',
    ...(product === 'jira'
      ? { moduleKey: 'space-routing', projectKey: key }
      : { moduleKey: 'space-definitions', spaceKey: key }),
    path: `/definitions/${below}`,
  });

/** Navigates to another of the app's modules in a Confluence space. */
export const openModule = (moduleKey: string, spaceKey: string): Promise<void> =>
  router.navigate({ target: 'module', moduleKey, spaceKey });
