import type * as z from 'zod/mini';
import type { Ports, Store } from '../../base/ports';
import { runChainStep } from '../../base/runtime/background/chain';
import { queryPages } from '../../base/runtime/paging';
import { inSequence } from '../../base/shared/parallel';
import { isInSpace } from '../../site/subjects/core/spaces';
import type { Approval } from '../core/model';
import type { Baselines } from '../process/baselines';
import { type ApprovalQueries, approvalCodec, PENDING_LISTS } from '../store/store';
import { deletedProjectTask } from '../store/tasks';
import type { SubjectChanges } from './subject-changes';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'> & {
  queries: Pick<ApprovalQueries, 'loadMany'>;
  changes: Pick<SubjectChanges, 'cancelAll'>;
  baselines: Pick<Baselines, 'forget'>;
};
/** The scan continues in `PENDING_LISTS[list]`, with the approvals that started at `from` or later. */
type Progress = z.output<typeof deletedProjectTask.schema>;
type Portion = { readonly found: readonly Approval[]; readonly next?: Pick<Progress, 'list' | 'from'> };

/** A step ends at either limit. Each canceled approval also updates its messages. */
const STEP = { rows: 200, found: 10 };
const PAUSE_SECONDS = 10;

/** Cancels the next few pending approvals of a deleted project. */
export function cancelInDeletedProject(deps: Deps, progress: Progress): Promise<void> {
  const { store, queries, changes, baselines } = deps;
  const { project, projectId = project, queuedAt } = progress;
  return runChainStep(deps, { kind: 'deleted-project', id: projectId, queuedAt, isStored: true }, async () => {
    const { found, next } = await findPortion(store, progress);
    // The index lags, and a work item may have been moved just before the deletion.
    const stored = await queries.loadMany(found.map(({ id }) => id));
    const affected = stored.map(({ state }) => state).filter((approval) => isInProject(approval, progress));
    // Delete the stored copies of the content first, because a retry doesn't find an approval that is already canceled.
    await inSequence(affected, ({ subject }) => baselines.forget(subject));
    await changes.cancelAll(
      affected.map(({ id }) => id),
      `jira:deleted:project:${project}`,
    );
    if (next === undefined) return undefined;
    return { task: (at) => deletedProjectTask.of({ ...progress, ...next, queuedAt: at }), pauseSeconds: PAUSE_SECONDS };
  });
}

/**
 * Looks through all pending approvals, because the index of a space leaves out trials. Only in format 2 and earlier, it
 * also lacks approvals until the backfill has listed them.
 */
async function findPortion(store: Store, progress: Progress): Promise<Portion> {
  const found: Approval[] = [];
  let rows = 0;
  for await (const { list, approval } of scanPending(store, progress)) {
    // The position is a start time. Stopping before it has changed would repeat the same step forever.
    const hasAdvanced = list > progress.list || approval.startedAt > progress.from;
    const isFull = rows >= STEP.rows || found.length >= STEP.found;
    if (isFull && hasAdvanced) return { found, next: { list, from: approval.startedAt } };
    rows += 1;
    if (isInProject(approval, progress)) found.push(approval);
  }
  return { found };
}

/** Leaves out what started after the deletion, because a project can be restored. */
async function* scanPending(store: Store, progress: Progress): AsyncGenerator<{ list: number; approval: Approval }> {
  for (const [list, name] of [...PENDING_LISTS.entries()].slice(progress.list)) {
    const range = { from: list === progress.list ? progress.from : 0, to: progress.deletedAt };
    for await (const rows of queryPages(store, { entity: 'approval', index: 'by-state', partition: [name], range }))
      yield* rows.map(({ value }) => ({ list, approval: approvalCodec.parse(value).state }));
  }
}

const isInProject = ({ subject }: Approval, { project, projectId }: Progress): boolean =>
  isInSpace(subject, { kind: 'work-item', container: project, containerId: projectId });
