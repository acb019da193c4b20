import type { Product, ProductApi, ProductRequest, ProductResponse } from '../../../base/ports';
import { PermanentError, TransientError } from '../../../base/shared/errors';
import { lazily, lazilyFor } from '../../../base/shared/lazily';
import { type Confluence, createConfluence } from '../../../clients/atlassian/confluence/confluence';
import { createJira, type Jira } from '../../../clients/atlassian/jira/jira';
import { kindOfResponse, operationOf, type ProductOperation } from '../../../clients/atlassian/operations';
import { inPinnedLanguage, languageDocument } from '../../../site/subjects/reading/language';
import type { Services } from '../../module';
import type { CallKey } from '../core/call-words';
import type { CallOutcome } from '../state';
import { AllowanceSpentError, createAllowance } from './allowance';

export type RecorderDeps = Pick<Services, 'store' | 'jiraApi' | 'confluenceApi' | 'clock'>;
export type ProductClients = { readonly jira: Jira; readonly confluence: Confluence };
export type Recorder = ReturnType<typeof createRecorder>;

/** The calls of one piece of work so far. */
type Trail = { readonly answered: CallKey[]; hasFailedCall: boolean };

/** If a call is made twice, the outcome that stands later here counts. */
const PRECEDENCE: readonly CallOutcome['type'][] = ['untried', 'answered', 'fallback', 'unreadable', 'refused'];

/**
 * Runs the real clients, without their caches, and records what the site answers. Their results can't tell that,
 * because many turn a refusal into "not found".
 */
export function createRecorder({ store, jiraApi, confluenceApi, clock }: RecorderDeps) {
  const apis = { jira: jiraApi, confluence: confluenceApi };
  const outcomes = new Map<CallKey, CallOutcome>();
  const sendIfInTime = createAllowance(clock);
  const sendOnce = lazilyFor((product: Product, as: keyof ProductApi, request: ProductRequest) =>
    sendIfInTime(request, apis[product][as]),
  );
  const language = lazily(async (): Promise<string | undefined> => {
    const pinned = await record(({ jira }) => languageDocument.load({ store, jira }));
    return pinned.data.language;
  });

  function note(call: CallKey, outcome: CallOutcome): void {
    const last = outcomes.get(call);
    if (!last || PRECEDENCE.indexOf(outcome.type) > PRECEDENCE.indexOf(last.type)) outcomes.set(call, outcome);
  }

  function outcomeOf(operation: ProductOperation, response: ProductResponse): CallOutcome {
    const kind = kindOfResponse(operation, response);
    if (kind === 'outage') return { type: 'untried', gap: 'no-answer' };
    if (kind === 'accepted' && typeof response.body !== 'object') return { type: 'unreadable', at: clock.now() };
    if (kind === 'accepted' || kind === 'empty') return { type: 'answered', at: clock.now() };
    return { type: kind, at: clock.now(), status: response.status };
  }

  /** An error that no response explains is blamed on the last one, so `work` should make one call at a time. */
  async function record<T>(work: (clients: ProductClients) => Promise<T>): Promise<T> {
    const trail: Trail = { answered: [], hasFailedCall: false };
    const apiOf = (product: Product): ProductApi => ({
      asApp: (request) => send(product, 'asApp', request, trail),
      asUser: (request) => send(product, 'asUser', request, trail),
    });
    const jira = createJira(inPinnedLanguage(apiOf('jira'), language));
    try {
      return await work({ jira, confluence: createConfluence(apiOf('confluence')) });
    } catch (error) {
      if (!trail.hasFailedCall) blame(trail.answered, error);
      throw error;
    }
  }

  async function send(
    product: Product,
    as: keyof ProductApi,
    request: ProductRequest,
    trail: Trail,
  ): Promise<ProductResponse> {
    if (isForLaterPage(request)) return END_OF_LIST;
    const { operation, call, sent } = prepare(product, as, request);
    const response = await sendOnce(product, as, sent).catch((error: unknown) => {
      trail.hasFailedCall = true;
      note(call, untriedAfter(error));
      throw error;
    });
    const outcome = outcomeOf(operation, response);
    note(call, outcome);
    if (outcome.type === 'answered') trail.answered.push(call);
    else if (outcome.type !== 'fallback') trail.hasFailedCall = true;
    // Its fallback takes a search for each priority, and searching is tried anyway.
    if (call === 'priorities' && outcome.type === 'fallback') return { status: 200, body: [] };
    return response;
  }

  function blame(answered: readonly CallKey[], error: unknown): void {
    // Jira can answer an invalid search with an empty list, and object only in the check that follows it.
    const isInvalidSearch = error instanceof PermanentError && error.code === 'jira-400';
    const call = answered.at(isInvalidSearch ? -2 : -1);
    if (call === undefined) return;
    if (isInvalidSearch) note(call, { type: 'refused', at: clock.now(), status: 400 });
    else if (error instanceof TransientError) outcomes.set(call, untriedAfter(error));
    else note(call, { type: 'unreadable', at: clock.now() });
  }

  return { record, note, outcomes };
}

export function untriedAfter(error: unknown): CallOutcome {
  if (error instanceof AllowanceSpentError) return { type: 'untried', gap: 'cut-short' };
  return { type: 'untried', gap: error instanceof TransientError ? 'no-answer' : 'blocked' };
}

function prepare(product: Product, as: keyof ProductApi, request: ProductRequest) {
  const operation = operationOf(product, request);
  if (operation === undefined) throw new TypeError('the table of operations lacks this request');
  const call: CallKey = as === 'asApp' ? operation : `${operation}:user`;
  // The samples are picked from the app's list of pages, so it keeps its length.
  return { operation, call, sent: call === 'pages' ? request : forOneEntry(request) };
}

/** Each entry of a list costs REST points, and one is enough to try the call. */
const forOneEntry = (request: ProductRequest): ProductRequest => ({
  ...request,
  query: request.query?.map(([name, value]) => [name, name === 'limit' || name === 'maxResults' ? '1' : value]),
});

const END_OF_LIST: ProductResponse = { status: 200, body: { results: [], values: [] } };

const isForLaterPage = ({ query = [] }: ProductRequest): boolean =>
  query.some(([name, value]) => ['cursor', 'start', 'startAt'].includes(name) && value !== '0');
