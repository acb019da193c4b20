import { getAppContext, privacy, webTrigger } from '@forge/api';
import {
  InternalServerError,
  InvocationLimitReachedError,
  PartialSuccessError,
  Queue,
  RateLimitError,
} from '@forge/events';
import type { DelayedTask, Ports, Product, QueueName, TaskQueue } from '../base/ports';
import { PermanentError, TransientError } from '../base/shared/errors';
import { retryAfterMs } from '../base/shared/http-answer';
import { inChunks } from '../base/shared/parallel';

/** https://developer.atlassian.com/platform/forge/limits-async-events/ */
const MAX_EVENTS = 50;
const MAX_BYTES = 200 * 1024;

const push: TaskQueue['push'] = (queue, task, delaySeconds) => pushAll(queue, [{ task, delaySeconds }]);

async function pushAll(queue: QueueName, tasks: readonly DelayedTask[]): Promise<void> {
  for (const some of inChunks(MAX_EVENTS, tasks)) await pushBatch(queue, some);
}

/** Splits a batch in half if it is too large for one call. */
async function pushBatch(queue: QueueName, tasks: readonly DelayedTask[]): Promise<void> {
  const events = tasks.map(({ task, delaySeconds = 0 }) => ({
    body: { ...task },
    ...(delaySeconds > 0 ? { delayInSeconds: delaySeconds } : {}),
  }));
  if (events.length === 1 || Buffer.byteLength(JSON.stringify(events)) <= MAX_BYTES) {
    await new Queue({ key: queue }).push(events).catch(throwFault);
    return;
  }
  for (const half of inChunks(Math.ceil(tasks.length / 2), tasks)) await pushBatch(queue, half);
}

function throwFault(cause: unknown): never {
  if (cause instanceof RateLimitError) throw new TransientError('queue: RATE_LIMIT_EXCEEDED', { cause });
  // Tasks are safe to run twice, so a retry may repeat those that Forge has accepted.
  if (cause instanceof PartialSuccessError) throw new TransientError('queue: PARTLY_ACCEPTED', { cause });
  // One invocation and the tasks that follow from it may push 1,000 times. The sweep starts a new chain.
  if (cause instanceof InvocationLimitReachedError) throw new TransientError('queue: CHAIN_LIMIT_REACHED', { cause });
  throw cause instanceof InternalServerError ? new TransientError('queue: SERVER_ERROR', { cause }) : cause;
}

/** Built at runtime, because the path contains IDs that differ between environments. */
async function globalPagePath(product: Product): Promise<string> {
  const { appAri, environmentAri } = getAppContext();
  const app = `${appAri.appId}/${environmentAri.environmentId}`;
  // In Confluence, the address ends with the module's route in manifest.yml.
  return product === 'jira' ? `/jira/apps/${app}` : `/wiki/apps/${app}/approvals`;
}

async function moduleId(key: string): Promise<string> {
  const { appAri, environmentAri } = getAppContext();
  return `ari:cloud:ecosystem::extension/${appAri.appId}/${environmentAri.environmentId}/static/${key}`;
}

const tenant: Ports['tenant'] = async () => {
  const { installation, environmentType, environmentAri } = getAppContext();
  const cloudId = installation?.contexts.find((each) => each.cloudId)?.cloudId ?? 'unknown';
  return { cloudId, environment: environmentType.toLowerCase(), environmentId: environmentAri.environmentId };
};

/** Only paid installations in production have a license. */
const isLicensed = async (): Promise<boolean> => getAppContext().license?.active !== false;
const hasLicensing = async (): Promise<boolean> => Boolean(getAppContext().license);

/** Accounts reported as updated need no action, because their names are read again within a day. */
const reportAccounts: Ports['reportAccounts'] = async (accounts, readAt) => {
  const updatedAt = new Date(readAt).toISOString();
  try {
    const updates = await privacy.reportPersonalData(accounts.map((accountId) => ({ accountId, updatedAt })));
    return accounts.filter((id) => updates.some(({ accountId, status }) => accountId === id && status === 'closed'));
  } catch (error) {
    if (error instanceof Error) throw error;
    // The SDK rejects with the HTTP response rather than an error.
    const response = error as Response;
    const code = `report-accounts-${response.status}`;
    if (response.status < 500 && response.status !== 429) throw new PermanentError(code);
    throw new TransientError(code, { retryAfterMs: retryAfterMs(response) });
  }
};

export const host = {
  reportAccounts,
  isLicensed,
  hasLicensing,
  tenant,
  push,
  pushAll,
  globalPagePath,
  moduleId,
  webTriggerUrl: (key) => webTrigger.getUrl(key),
} satisfies Pick<
  Ports,
  'globalPagePath' | 'hasLicensing' | 'isLicensed' | 'moduleId' | 'reportAccounts' | 'tenant' | 'webTriggerUrl'
> &
  Ports['queue'];
