import type { Ports } from '../base/ports';
import { createAudit } from '../base/runtime/audit';
import { createRecords, type OutboxEntry } from '../base/runtime/record';
import { createRelay } from '../base/runtime/relay';
import type { Reads } from '../base/runtime/shared-reads';
import { describeError, PermanentError } from '../base/shared/errors';
import { lazily, lazilyFor } from '../base/shared/lazily';
import type { Publish } from '../features/webhooks/publish';
import { createPublisher } from '../features/webhooks/publish';
import { WEBHOOKS } from '../features/webhooks/store';
import type { LateAnswers } from '../messaging/bridge/clicks/late-answers';
import type { Notifier, Notify, Snapshot } from '../messaging/core/notifier';
import { withCause } from '../messaging/core/trace';
import { endPropertyFailures, saveRefusedWrite } from '../messaging/delivery/failures/refused-writes';
import { writeProperty } from '../messaging/delivery/sending/subject-surface';
import type { Directory } from '../site/people/directory';
import { SITE_ROWS } from '../site/subjects/products';
import type { Subjects } from '../site/subjects/subjects';
import type { Pools } from './definition/pools';
import { FAILED_PROPERTY_WRITE } from './notify/keys';
import { claimForbiddenNotices, type ForbiddenNoticeDeps } from './notify/planning/forbidden-notices';
import { type Events, plan } from './notify/planning/plan';
import { endRefusedAssignees } from './notify/refused-assignees';
import { toRefusedClick } from './notify/slack/answers';
import { createSnapshots } from './notify/snapshot';
import { changesProperty } from './notify/state-property';
import { assignmentPublication } from './notify/webhook-events';
import type { AssignmentEvent } from './schema/event-schema';
import type { BundleNotifier } from './slack/bundles/notifier';
import { toAuditEntry } from './store/entries';
import { assignmentCodec, parseIfReadable, type StoredAssignment } from './store/store';

/**
 * Turns the events in an assignment's outbox into messages, webhook events, audit entries, and updates to the work
 * item's Jira property. Events leave the outbox only after `dispatchEvents` has succeeded, so each step must be safe to
 * repeat.
 */

type Deps = ForbiddenNoticeDeps & {
  log: Ports['log'];
  queue: Ports['queue'];
  notify: Notify;
  answers: LateAnswers;
  publish: Publish;
  directory: Pick<Directory, 'find'>;
  subjects: Pick<Subjects, 'putProperty'>;
  pools: Pick<Pools, 'load' | 'list'>;
  bundles: Pick<BundleNotifier, 'syncMembers'>;
};

export function createAssignmentNotifier(deps: Deps): Notifier {
  const { store, clock, log, notify, directory, subjects, pools, bundles } = deps;
  const records = createRecords({ store, clock, codec: assignmentCodec });
  const answersByClick = new Map<string, Promise<void>>();
  const loadPool = lazilyFor(pools.load);
  const listPools = lazily(pools.list);
  const buildSnapshot = createSnapshots({
    ...deps,
    directory,
    audit: createAudit(deps),
    loadPool,
    listPools,
    load: records.load,
  });

  /** Loads all records of a task in one read, and returns the function that relays one of them. */
  async function prepareRelay(ids: readonly string[]): Promise<(id: string) => Promise<void>> {
    const values = await store.getMany([...new Set(ids)].map((key) => ({ entity: 'assignment', key })));
    const batch = [...values.values()].flatMap(parseIfReadable);
    const syncBundleOnce = lazilyFor((bundle: string) => bundles.syncMembers(bundle, batch));

    async function dispatchEvents(
      stored: StoredAssignment,
      events: readonly OutboxEntry<AssignmentEvent>[],
    ): Promise<void> {
      await answerRefusedClicks(stored, events);
      await notifyAbout(stored, events);
      await deps.publish(assignmentPublication(stored, events));
      // A bundle is updated once for the whole batch. A record that the relay has loaded again needs its own update.
      const wasReloaded = !batch.includes(stored);
      for (const bundle of stored.state.asks.flatMap((ask) => ask.bundle ?? [])) {
        if (wasReloaded) await bundles.syncMembers(bundle, [stored]);
        else await syncBundleOnce(bundle);
      }
    }

    const relay = createRelay({ records, dispatchEvents, explain: toAuditEntry, log });
    const byId = new Map(batch.map((stored) => [stored.id, stored]));
    return (id) => relay.run(id, byId.get(id));
  }

  async function notifyAbout(stored: StoredAssignment, events: Events): Promise<void> {
    const snapshot = withCause(stored.outbox, await buildSnapshot(stored));
    const { created, ...restOfPlan } = plan(stored.state, events);
    // These notices say that Jira doesn't let Baton assign.
    const forbiddenNotices = await claimForbiddenNotices(deps, stored, events);
    await notify(snapshot, { ...restOfPlan, created: [...created, ...forbiddenNotices] });
    await endRefusedAssignees(deps, stored, events);

    const wasAssigneeRefused = events.some(({ event }) => 'refusal' in event && event.refusal !== undefined);
    if (wasAssigneeRefused) await saveRefusedWrite(deps, { record: stored.id, subjectKey: stored.state.item.key });

    if (changesProperty(stored.state, events)) await updateProperty(snapshot);
    const wasPropertyRepaired = events.some(
      ({ event }) => event.type === 'assignment.repaired' && event.cause === 'property-changed',
    );
    if (wasPropertyRepaired) await endPropertyFailures(deps, stored.id);
  }

  async function answerRefusedClicks({ state }: StoredAssignment, events: Events): Promise<void> {
    for (const { event } of events) {
      if (event.type !== 'assignment.refused' || event.submission === undefined) continue;
      const { submission, because } = event;
      // The members of a bundle share one click and are relayed in parallel, so the click is answered only once.
      const answer =
        answersByClick.get(submission.id) ??
        deps.answers.refuse(submission, toRefusedClick(because, state, submission.command));
      answersByClick.set(submission.id, answer);
      await answer;
    }
  }

  /**
   * Writes the property directly. Only if that fails does the write become a notification, which delivery retries or
   * reports, because a notification costs two writes to the store.
   */
  async function updateProperty(snapshot: Snapshot): Promise<void> {
    try {
      await writeProperty(subjects, snapshot);
    } catch (error) {
      log.warn('property-not-written', { record: snapshot.record, ...snapshot.logFields, ...describeError(error) });
      // After a permanent refusal, delivery's first attempt gets the same error, so that Jira isn't asked twice.
      const failingSnapshot = { ...snapshot, texts: { ...snapshot.texts, properties: () => Promise.reject(error) } };
      await notify(error instanceof PermanentError ? failingSnapshot : snapshot, {
        created: [FAILED_PROPERTY_WRITE],
        updated: [],
      });
    }
  }

  return {
    prepareRelay,
    async snapshot(id) {
      const stored = await records.load(id);
      return stored && buildSnapshot(stored);
    },
  };
}

/** Creates the notifier, and loads the webhooks and the site's rows in a read that the relay makes anyway. */
export function openAssignmentNotifier(deps: Omit<Deps, 'publish'> & { reads: Reads }): Notifier {
  const { snapshot, prepareRelay } = createAssignmentNotifier({ ...deps, publish: createPublisher(deps) });
  return {
    snapshot,
    prepareRelay(records) {
      deps.reads.expect([WEBHOOKS, ...SITE_ROWS]);
      return prepareRelay(records);
    },
  };
}
