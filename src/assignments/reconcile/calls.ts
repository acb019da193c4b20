import { type AuditEntry, createAudit } from '../../ledger/audit';
import type { Ports } from '../../ports';
import { answered, type Served } from '../../shared/answer';
import { DRIFTS } from '../core/codes';
import type { Tables } from '../definition/tables';
import type { ReconciliationApi, ReconciliationView } from './contract';
import { createProgress } from './progress';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue'> & { tables: Pick<Tables, 'spaces'> };

const COUNTED_MS = 30 * 86_400_000;
const MOST_PAGES = 5;
const NAMED = 3;

export function createReconciliationCalls(deps: Deps): Served<ReconciliationApi, unknown> {
  const { clock, queue, tables } = deps;
  const [audit, progress] = [createAudit(deps), createProgress(deps)];

  async function recentRepairs(): Promise<{ repairs: readonly AuditEntry[]; countedFrom: number }> {
    const from = clock.now() - COUNTED_MS;
    const repairs: AuditEntry[] = [];
    let cursor: string | undefined;
    for (let pages = 0; pages < MOST_PAGES; pages += 1) {
      const page = await audit.latest('repair', 100, cursor);
      repairs.push(...page.entries.filter(({ at }) => at >= from));
      if (page.cursor === undefined || page.entries.some(({ at }) => at < from)) return { repairs, countedFrom: from };
      cursor = page.cursor;
    }
    return { repairs, countedFrom: repairs.at(-1)?.at ?? from };
  }

  async function view(): Promise<ReconciliationView> {
    const [spaces, check, { repairs, countedFrom }] = await Promise.all([
      tables.spaces(),
      progress.view(),
      recentRepairs(),
    ]);
    const drift = DRIFTS.flatMap((cause) => {
      const keys = repairs.filter(({ event }) => event.cause === cause).map(({ event }) => String(event.key));
      return keys.length === 0 ? [] : [{ cause, count: keys.length, keys: [...new Set(keys)].slice(0, NAMED) }];
    });
    return { hasRouting: spaces.length > 0, check, drift, countedFrom };
  }

  return {
    'reconciliation/get': async () => answered(await view()),
    async 'reconciliation/start'() {
      if ((await progress.view())?.state !== 'running') {
        const startedAt = clock.now();
        await progress.begin(startedAt);
        await queue.push('commands', { type: 'reconcile', startedAt });
      }
      return answered(await view());
    },
  };
}
