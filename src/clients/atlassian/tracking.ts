import { createHash } from 'node:crypto';
import type { Ports, Product, ProductApi, ProductRequest, ProductResponse } from '../../base/ports';
import { retryOnConflict } from '../../base/runtime/document';
import { describeError } from '../../base/shared/errors';
import { asRecord } from '../../base/shared/parse';
import { isNotConnected } from './calls';
import { API_SEGMENTS, kindOfResponse, OPERATIONS, operationOf, type ProductOperation } from './operations';
import { quotaDocument } from './quota';
import { type SeenAnswer, type TrackRecord, withAnswer } from './track-record';

/**
 * Returns a wrapper that keeps the track record of the app's calls, so that the site check learns of a refusal even if
 * the caller goes on without the call. A person's refusals aren't tracked, because they follow from their own rights.
 */
export function createTracker(
  { store, clock, log }: Pick<Ports, 'store' | 'clock' | 'log'>,
  readRows: () => Promise<ReadonlyMap<string, unknown>>,
) {
  /** The stored record plus this invocation's answers. */
  let known: TrackRecord | undefined;
  const unsaved: SeenAnswer[] = [];
  let lastSave = Promise.resolve();

  async function track(product: Product, request: ProductRequest, response: ProductResponse): Promise<void> {
    const operation = operationOf(product, request);
    if (operation === undefined || isNotConnected(response)) return;
    const kind = kindOfResponse(operation, response);
    if (kind !== 'accepted' && kind !== 'refused') return;

    const rows = await readRows();
    const { isWrite = false, isConfigured } = OPERATIONS[operation];
    const target = kind === 'refused' ? targetOf(operation, request) : undefined;
    const answer = { operation, isWrite, isConfigured, at: clock.now(), status: response.status, target };
    const before = known ?? quotaDocument.from(rows).data.operations ?? {};
    known = withAnswer(before, answer);
    if (known === before) return;
    unsaved.push(answer);
    lastSave = lastSave.then(saveAnswers);
    await lastSave;
  }

  /** Never throws, because the call itself has had its effect. */
  async function saveAnswers(): Promise<void> {
    const answers = unsaved.splice(0);
    if (answers.length === 0) return;
    await retryOnConflict('operations', () => tryToSave(answers)).catch((error: unknown) =>
      log.info('observation-lost', { name: 'operations', ...describeError(error) }),
    );
  }

  /** Returns undefined if another write came first. */
  async function tryToSave(answers: readonly SeenAnswer[]): Promise<true | undefined> {
    const { version, data } = await quotaDocument.load(store);
    const stored = data.operations ?? {};
    const operations = answers.reduce(withAnswer, stored);
    if (operations === stored) return true;
    return (await quotaDocument.save(store, { version, data: { ...data, operations } })) || undefined;
  }

  return (product: Product, api: ProductApi): ProductApi => ({
    asUser: (request) => api.asUser(request),
    async asApp(request) {
      const response = await api.asApp(request);
      await track(product, request, response);
      return response;
    },
  });
}

function targetOf(operation: ProductOperation, { path, body }: ProductRequest): string | undefined {
  const isInPath = OPERATIONS[operation].route.split('/')[1] === '*';
  const id = isInPath ? path[API_SEGMENTS + 1] : asRecord(body).pageId;
  return typeof id === 'string' ? createHash('sha256').update(id).digest('hex').slice(0, 6) : undefined;
}
