import { isTimeUp } from '../../base/runtime/time-left';
import { gather, type Services } from '../module';
import type { EngineWithHealthChecks, NameRefresh, SettingWithNames } from './engine';
import { checkValuesTask } from './tasks';
import { reportUnknownValues } from './unknown-values';

/**
 * The daily check of the values that definitions and rules name. It goes by their IDs, beginning at `from`. When the
 * time is up, it reports what it has found, and queues a task for the rest.
 */
export async function checkValues(
  services: Services,
  engines: readonly EngineWithHealthChecks[],
  from = '',
): Promise<void> {
  const { clock, queue } = services;
  const startedAt = clock.now();
  const all = await gather(engines, (engine) => engine.listNameRefreshes?.(services));
  const due = all.filter(({ id }) => id >= from).sort((one, other) => (one.id < other.id ? -1 : 1));

  const done = new Set<NameRefresh>();
  const settings: SettingWithNames[] = [];
  for (const refresh of due) {
    const found = await refresh.run();
    // A refresh that the time has cut short is repeated by the next task. The first always counts, so the check ends.
    if (isTimeUp(clock) && done.size > 0) break;
    done.add(refresh);
    settings.push(...found);
  }

  const unchecked = all.filter((refresh) => !done.has(refresh)).map(({ id }) => id);
  await reportUnknownValues(services, { startedAt, settings, unchecked });
  const next = due[done.size];
  if (next !== undefined) await queue.push('daily', checkValuesTask.of({ type: 'check-values', from: next.id }));
}
