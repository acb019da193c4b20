import { type ClickedRow, clickedRowKey } from '../../../base/runtime/submission';
import { isFormer } from '../../../base/shared/brand';
import { inChunks, inParallel, inSequence } from '../../../base/shared/parallel';
import { parseOrThrow } from '../../../base/shared/parse';
import { NEXT_TURN_SECONDS, NoTurnError } from '../../../site/people/lookup-turns';
import { parentRequestsOf, selectChannelReplies } from '../../core/channel/replies';
import { destinationOf, isInChannel, selectChannelRequests, withChannel } from '../../core/channel/requests';
import type { Site } from '../../core/delivery';
import type { Notification, PlannedNotification } from '../../core/model';
import { mayNeedUpdate } from '../../core/next-action';
import type { NotificationPlan, Snapshot } from '../../core/notifier';
import { newNotification } from '../../core/obsolete';
import { showsOnlyLink } from '../../core/replaced';
import { type DeliveryTask, PER_TASK } from '../due';
import { createBursts } from '../lists/bursts';
import { requestRedraw } from '../redraw';
import { notificationKey } from '../store';
import { deliveryTask } from '../tasks';
import { isAction, splitOffWrites } from '../writes/ordered-writes';
import { type BatchDeliveryDeps, createBatchDelivery } from './deliver-batch';
import { createDirectFallback } from './direct-fallback';
import { stateNoticeRefs } from './state-notices';
import { isCoveredByWaitingUpdate } from './waiting-updates';

/**
 * The two entry points of delivery. An engine calls `notify` with the notifications that its events call for. The
 * delivery queue calls `runTask` for rows (stored notifications) that are due: retries, redraws, and parts of large
 * plans.
 */

type Deps = Omit<BatchDeliveryDeps, 'sendDirectly' | 'askUnmentioned' | 'bursts'> & {
  /** Returns those of a task's stored rows that are to be delivered: see `failures/recovery.ts`. */
  reviewFailedWrites?: (snapshot: Snapshot, rows: readonly Notification[]) => Promise<readonly Notification[]>;
  afterRedraw?: (clicked: ClickedRow) => Promise<void>;
};

/** Up to this many rows are delivered in the current invocation. Larger plans are split into queued tasks. */
const MAX_INLINE_ROWS = 12;

export function createDelivery(deps: Deps) {
  const { clock, log, store, queue, notifications, loadSnapshot } = deps;
  const deliverBatch = createBatchDelivery({ ...deps, ...createDirectFallback(deps), bursts: createBursts(deps) });

  async function notify(snapshot: Snapshot, { created, updated, mayEndNotices }: NotificationPlan): Promise<void> {
    const { record } = snapshot;
    const forwarded = await planForwardingForErased(snapshot, created);
    const plan = distinctPlanned([...created, ...forwarded, ...(await findRowsToUpdate(snapshot, updated))]);
    // Even an empty batch checks whether earlier notices are resolved: see `state-notices.ts`.
    const hasWork = plan.length > 0 || (mayEndNotices && (await hasStateNotices(snapshot)));
    if (!hasWork) return;

    const site = await deps.site();
    const isForUnusedChannel = (planned: PlannedNotification): boolean =>
      isInChannel(planned) && destinationOf(snapshot, planned, site).mode === 'direct';
    const expectedRows = plan.filter((planned) => !isForUnusedChannel(planned)).length;
    if (expectedRows <= MAX_INLINE_ROWS) return deliverBatch(snapshot, plan, { mayCreate: true });

    const toQueue = await writeRows(snapshot, plan, site);
    // No task would check the earlier notices.
    if (toQueue.length === 0) return deliverBatch(snapshot, [], { mayCreate: false });
    const { writes, others, isPlanned } = splitOffWrites(snapshot, toQueue);
    // The writes that depend on each other share a task, so that none has to wait for another invocation.
    const portions = [...inChunks(PER_TASK, others), writes.filter(isPlanned)].filter(({ length }) => length > 0);
    const tasks = portions.map((planned): DeliveryTask => ({ record, planned, isBulk: true }));
    await queue.pushAll(
      'delivery',
      tasks.map((task) => ({ task })),
    );
  }

  const hasStateNotices = async (snapshot: Snapshot): Promise<boolean> =>
    (await store.getMany(stateNoticeRefs(snapshot))).size > 0;

  /** Keeps the stored rows that may need an update. */
  async function findRowsToUpdate(
    { record, hasOutcome }: Snapshot,
    plan: readonly PlannedNotification[],
  ): Promise<readonly PlannedNotification[]> {
    if (plan.length === 0) return [];
    const existing = notifications.existing(record, await store.getMany(notifications.refsTo(record, plan)));
    return plan.filter((planned) => {
      const row = existing(planned);
      if (planned.isOnlyForList && row?.listedIn === undefined && !row?.sent?.isMention) return false;
      return row !== undefined && mayNeedUpdate(row) && !showsOnlyLink(row, { hasOutcome });
    });
  }

  /**
   * Writes the rows before their tasks are queued, so that the sweep finds them even if a task is lost. Returns those
   * that need a task.
   */
  async function writeRows(
    snapshot: Snapshot,
    plan: readonly PlannedNotification[],
    site: Site,
  ): Promise<readonly PlannedNotification[]> {
    const { record } = snapshot;
    const existing = notifications.existing(
      record,
      await store.getMany(notifications.refsTo(record, [...plan, ...parentRequestsOf(plan)])),
    );
    const channelRequests = selectChannelRequests(snapshot, plan, { site, existing });
    const others = [
      ...selectChannelReplies(plan, existing, snapshot.isClosingReply),
      ...plan.filter((planned) => !isInChannel(planned)),
    ];

    // Channel rows go first: a person's row without one means that the step started with direct messages. Actions come
    // last, one by one, because a missing row holds none up.
    const actions = others.filter(isAction).map((action) => [action]);
    for (const group of [channelRequests, others.filter((planned) => !isAction(planned)), ...actions]) {
      const missing = group.filter((planned) => existing(planned) === undefined);
      await inParallel(missing, (planned) => {
        const at = clock.now();
        const newRow = newNotification(planned, { key: notificationKey(record, planned), snapshot, at });
        return notifications.ensure(
          planned.kind === 'channel-request' ? withChannel(newRow, destinationOf(snapshot, planned, site), at) : newRow,
        );
      });
    }
    const needsTask = (planned: PlannedNotification): boolean =>
      !isCoveredByWaitingUpdate(existing(planned), snapshot, clock.now());
    return [...channelRequests, ...others.filter(needsTask)];
  }

  async function runTask(body: unknown): Promise<void> {
    const { record, planned, rows: dueKeys, clicked, isBulk } = parseOrThrow(deliveryTask, body, 'delivery task');
    if (clicked !== undefined) await requestRedraw(notifications, clickedRowKey(clicked));
    const keys = clicked === undefined ? dueKeys : [...dueKeys, clickedRowKey(clicked)];
    const snapshot = await loadSnapshot(record);
    if (snapshot === undefined) return log.error('delivery-without-record', { record });

    const existing = await loadRowsToDeliver(snapshot, keys);
    const plan = distinctPlanned([...planned, ...existing]);
    if (isBulk) return deliverInTurn(snapshot, plan, { record, planned, rows: keys, isBulk });
    await deliverBatch(snapshot, plan, { mayCreate: false });
    if (clicked !== undefined) await deps.afterRedraw?.(clicked);
  }

  async function loadRowsToDeliver(snapshot: Snapshot, keys: readonly string[]): Promise<readonly Notification[]> {
    const stored = keys.length === 0 ? [] : await notifications.loadAll(keys);
    return (await deps.reviewFailedWrites?.(snapshot, stored)) ?? stored;
  }

  /** Queues the task again if it has people to look up, and gets no turn. That uses up none of its rows' attempts. */
  async function deliverInTurn(
    snapshot: Snapshot,
    plan: readonly PlannedNotification[],
    task: DeliveryTask,
  ): Promise<void> {
    await deps.directory.takeTurns?.();
    try {
      await deliverBatch(snapshot, plan, { mayCreate: false, isBulk: true });
    } catch (error) {
      if (!(error instanceof NoTurnError)) throw error;
      await queue.push('delivery', task, NEXT_TURN_SECONDS);
    }
  }

  return { notify, runTask };
}

/** Forwarding is normally planned when a row is dropped. An erased account gets no row, so it is planned up front. */
async function planForwardingForErased(
  snapshot: Snapshot,
  created: readonly PlannedNotification[],
): Promise<readonly PlannedNotification[]> {
  const toErased = created.filter(({ recipient }) => isFormer(recipient));
  const notices = await inSequence(toErased, async (planned) => (await snapshot.planForwarding?.(planned)) ?? []);
  return notices.flat();
}

/** Removes duplicates, because several events may concern the same row, and drops rows for erased accounts. */
const distinctPlanned = (plan: readonly PlannedNotification[]): readonly PlannedNotification[] => [
  ...new Map(
    plan
      .filter(({ recipient }) => !isFormer(recipient))
      .map(({ kind, step, recipient, round, topic, isKept, isCopy, isOneOfMany, isDaily, isHandover, failure }) => [
        JSON.stringify([kind, step, recipient, round, topic, isCopy]),
        { kind, step, recipient, round, topic, isKept, isCopy, isOneOfMany, isDaily, isHandover, failure },
      ]),
  ).values(),
];
