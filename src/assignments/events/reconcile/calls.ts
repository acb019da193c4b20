import type { Ports } from '../../../base/ports';
import { type AuditEntry, createAudit } from '../../../base/runtime/audit';
import { type Answer, answered } from '../../../base/shared/answer';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Quota } from '../../../clients/atlassian/quota';
import { call } from '../../../features/call';
import { ASSIGNMENT_PREFIX } from '../../core/assignment';
import { DRIFTS } from '../../core/codes';
import type { Tables } from '../../definition/tables';
import { routingTask } from '../../store/tasks';
import type { DriftView, ReconciliationView } from './contract';
import { createProgress } from './progress';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue'> & {
  tables: Pick<Tables, 'loadSpaces'>;
  jira: Pick<Jira, 'fetchWorkItemsAsUser'>;
  quota: Pick<Quota, 'bulkWaitsUntil'>;
};

const COUNTED_MS = 30 * 86_400_000;
const MAX_PAGES = 5;
const EXAMPLES_PER_CAUSE = 3;

/**
 * Lets an admin start and follow a check, which compares all open assignments with Jira. The view also shows the
 * "drift": the differences that Baton has recently found and repaired, grouped by cause.
 */
export function createReconciliationCalls(deps: Deps) {
  const { clock, queue, tables, jira, quota } = deps;
  const audit = createAudit(deps);
  const progress = createProgress(deps);
  const loadLatestCheck = async () => progress.loadView(await quota.bulkWaitsUntil());

  async function loadRecentRepairs(): Promise<{ repairs: readonly AuditEntry[]; countedFrom: number }> {
    const from = clock.now() - COUNTED_MS;
    const repairs: AuditEntry[] = [];
    let cursor: string | undefined;
    for (let pages = 0; pages < MAX_PAGES; pages += 1) {
      const page = await audit.loadLatest('repair', 100, cursor);
      repairs.push(...page.entries.filter(({ at }) => at >= from));
      if (page.cursor === undefined || page.entries.some(({ at }) => at < from)) return { repairs, countedFrom: from };
      cursor = page.cursor;
    }
    return { repairs, countedFrom: repairs.at(-1)?.at ?? from };
  }

  /** Counts all repairs, but names only work items that the viewer can open. */
  async function describeDrift(repairs: readonly AuditEntry[], maxExamples: number): Promise<readonly DriftView[]> {
    const drifts = DRIFTS.flatMap((cause) => {
      const ids = repairs
        .filter(({ event }) => event.cause === cause)
        .map(({ record }) => record.slice(ASSIGNMENT_PREFIX.length));
      return ids.length === 0 ? [] : [{ cause, count: ids.length, ids: [...new Set(ids)].slice(0, maxExamples) }];
    });
    const visible = await jira.fetchWorkItemsAsUser([...new Set(drifts.flatMap(({ ids }) => ids))], ['summary']);
    const keys = new Map(visible.map(({ id, key }) => [id, key]));
    return drifts.map(({ ids, ...drift }) => ({ ...drift, keys: ids.flatMap((id) => keys.get(id) ?? []) }));
  }

  async function loadView(): Promise<ReconciliationView> {
    const [spaces, check, { repairs, countedFrom }] = await Promise.all([
      tables.loadSpaces(),
      loadLatestCheck(),
      loadRecentRepairs(),
    ]);
    // Omit the names while a check is running, because the page keeps polling and each name costs a REST point.
    const drift = await describeDrift(repairs, check?.state === 'running' ? 0 : EXAMPLES_PER_CAUSE);
    return { hasRouting: spaces.length > 0, check, drift, countedFrom };
  }

  return {
    'reconciliation/get': call({
      access: 'admin',
      run: async (): Promise<Answer<ReconciliationView>> => answered(await loadView()),
    }),

    /** Does nothing while a check is running. */
    'reconciliation/start': call({
      access: 'admin',
      async run(): Promise<Answer<ReconciliationView>> {
        if ((await loadLatestCheck())?.state !== 'running') {
          const startedAt = clock.now();
          const spaces = (await tables.loadSpaces()).filter(({ isOn }) => isOn).map(({ id }) => id);
          await progress.begin(startedAt, spaces);
          await queue.push('commands', routingTask.of({ type: 'reconcile', startedAt }));
        }
        return answered(await loadView());
      },
    }),
  };
}
