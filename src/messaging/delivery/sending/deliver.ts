import type { DocumentStore } from '../../../base/ledger/document';
import { type ClickedRow, clickedRowKey } from '../../../base/ledger/submission';
import { isFormer } from '../../../base/shared/brand';
import { inChunks, inParallel } from '../../../base/shared/parallel';
import { parseOrThrow } from '../../../base/shared/parse';
import {
  destinationOf,
  isInChannel,
  openChannelOutcomes,
  openChannelRequests,
  parentRequestsOf,
  withChannel,
} from '../../core/channel';
import type { Site } from '../../core/delivery';
import type { PlannedNotification } from '../../core/model';
import { mayNeedUpdate } from '../../core/next-action';
import type { NotificationPlan, Snapshot } from '../../core/notifier';
import { newNotification } from '../../core/obsolete';
import { replacementOf } from '../../core/replaced';
import { type DeliveryTask, PER_TASK } from '../due';
import { createBursts } from '../lists/bursts';
import { requestRedraw } from '../redraw';
import { notificationKey } from '../store';
import { deliveryTask } from '../tasks';
import { type BatchDeliveryDeps, createBatchDelivery } from './deliver-batch';
import { createDirectFallback } from './direct-fallback';
import { stateNoticeRefs } from './state-notices';

type Deps = Omit<BatchDeliveryDeps, 'sendDirectly' | 'askUnmentioned' | 'bursts'> & {
  store: DocumentStore;
  afterRedraw?: (clicked: ClickedRow) => Promise<void>;
};

/** Up to this many rows are delivered in the current invocation. Larger plans are split into queued tasks. */
const MAX_INLINE_ROWS = 12;
const MAX_CONCURRENT = 4;

export function createDelivery(deps: Deps) {
  const { clock, log, store, queue, notifications, loadSnapshot } = deps;
  const deliverBatch = createBatchDelivery({ ...deps, ...createDirectFallback(deps), bursts: createBursts(deps) });

  async function notify(snapshot: Snapshot, { created, updated, mayEndNotices }: NotificationPlan): Promise<void> {
    const { record } = snapshot;
    // Erased people get no row, so there is nothing to drop later.
    const erased = created.filter(({ recipient }) => isFormer(recipient));
    const forwarded = await inParallel(1, erased, async (each) => (await snapshot.planForwarding?.(each)) ?? []);
    const all = distinctPlanned([...created, ...forwarded.flat(), ...(await findRowsToUpdate(record, updated))]);
    if (all.length === 0 && !(mayEndNotices && (await hasStateNotices(snapshot)))) return;
    const site = await deps.site();
    const usual = all.filter((each) => !isInChannel(each) || destinationOf(snapshot, each, site).mode !== 'direct');
    if (usual.length <= MAX_INLINE_ROWS) return deliverBatch(snapshot, all, { mayCreate: true });

    const written = await writeRows(snapshot, all, site);
    const tasks = inChunks(PER_TASK, written).map((planned): DeliveryTask => ({ record, planned }));
    await queue.pushAll(
      'delivery',
      tasks.map((task) => ({ task })),
    );
  }

  const hasStateNotices = async (snapshot: Snapshot): Promise<boolean> =>
    (await store.getMany(stateNoticeRefs(snapshot))).size > 0;

  async function findRowsToUpdate(
    record: string,
    all: readonly PlannedNotification[],
  ): Promise<readonly PlannedNotification[]> {
    if (all.length === 0) return [];
    const existing = notifications.existing(record, await store.getMany(notifications.refsTo(record, all)));
    return all.filter((each) => {
      const row = existing(each);
      if (each.isOnlyForList && row?.listedIn === undefined) return false;
      return row !== undefined && mayNeedUpdate(row) && replacementOf(row) === undefined;
    });
  }

  /** Writes the rows before their tasks are queued, so that the sweep finds them even if a task is lost. */
  async function writeRows(
    snapshot: Snapshot,
    all: readonly PlannedNotification[],
    site: Site,
  ): Promise<readonly PlannedNotification[]> {
    const { record } = snapshot;
    const existing = notifications.existing(
      record,
      await store.getMany(notifications.refsTo(record, [...all, ...parentRequestsOf(all)])),
    );
    const requests = openChannelRequests(snapshot, all, { site, existing });
    const others = [
      ...openChannelOutcomes(all, existing, snapshot.isClosingReply),
      ...all.filter((each) => !isInChannel(each)),
    ];

    for (const some of [requests, others]) {
      const missing = some.filter((each) => existing(each) === undefined);
      await inParallel(MAX_CONCURRENT, missing, (each) => {
        const at = clock.now();
        const fresh = newNotification(each, { key: notificationKey(record, each), snapshot, at });
        return notifications.ensure(
          each.kind === 'channel-request' ? withChannel(fresh, destinationOf(snapshot, each, site), at) : fresh,
        );
      });
    }
    return [...requests, ...others];
  }

  async function runTask(body: unknown): Promise<void> {
    const { record, planned, rows: listed, clicked } = parseOrThrow(deliveryTask, body, 'delivery task');
    if (clicked !== undefined) await requestRedraw(notifications, clickedRowKey(clicked));
    const keys = clicked === undefined ? listed : [...listed, clickedRowKey(clicked)];
    const snapshot = await loadSnapshot(record);
    if (snapshot === undefined) return log.error('delivery-without-record', { record });

    const existing = keys.length === 0 ? [] : await notifications.loadAll(keys);
    await deliverBatch(snapshot, distinctPlanned([...planned, ...existing]), { mayCreate: false });
    if (clicked !== undefined) await deps.afterRedraw?.(clicked);
  }

  return { notify, runTask };
}

/** Removes duplicates, because several events may concern the same row, and drops rows for erased accounts. */
const distinctPlanned = (all: readonly PlannedNotification[]): readonly PlannedNotification[] => [
  ...new Map(
    all
      .filter(({ recipient }) => !isFormer(recipient))
      .map(({ kind, step, recipient, round, topic, isKept, isCopy, isOneOfMany, isDaily, failure }) => [
        JSON.stringify([kind, step, recipient, round, topic, isCopy]),
        { kind, step, recipient, round, topic, isKept, isCopy, isOneOfMany, isDaily, failure },
      ]),
  ).values(),
];
