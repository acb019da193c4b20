import type { Log, Store, StoreRef, TaskQueue } from '../../../base/ports';
import { hasTimeToSend, workEndsAt } from '../../../base/runtime/time-left';
import { causedBy } from '../../../base/runtime/tracing';
import type { AccountId, Instant, SlackTeamId } from '../../../base/shared/brand';
import { MAX_DELAY_SECONDS } from '../../../base/shared/durations';
import { alongside, inParallel, inSequence } from '../../../base/shared/parallel';
import type { MailApi } from '../../../clients/mail/mail-api';
import type { People } from '../../../site/people/core/model';
import { parentRequestsOf, selectChannelReplies } from '../../core/channel/replies';
import {
  channelRequestsFor,
  destinationOf,
  type FindRow,
  isInChannel,
  isJustRevealed,
  selectChannelRequests,
} from '../../core/channel/requests';
import { preferredWorkspace, type Site } from '../../core/delivery';
import { requestKey } from '../../core/keys';
import { nextListUpdateAt } from '../../core/list';
import type { Notification, Operation, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { isReaderDropped } from '../../core/obsolete';
import { isStillHeld, unlessNearDeadline } from '../../core/quiet';
import { waitLimitOf } from '../../core/stall';
import { latestCorrelation } from '../../core/trace';
import { WORDING, wordingIn } from '../../templates/store';
import { type DeliveryTask, toDeliveryTasks } from '../due';
import { planFailureReports } from '../failures/failure-reports';
import type { Outages } from '../failures/outages';
import { prepareAccessNotices } from '../hiding/access-notices';
import { followAccessChanges } from '../hiding/lost-access';
import { hasButtonFor, type OpenHome, openHomeIn, openHomeRef } from '../open-homes';
import type { PreferenceStore } from '../preferences';
import { computeQuietUntil } from '../reader-hours';
import { notificationKey } from '../store';
import { deliverInOrder, splitOffWrites } from '../writes/ordered-writes';
import { NEXT_RUN_MS } from '../writes/timing';
import { type AddressingFacts, createAddresser, readerAccountOf } from './addressing';
import { type AudienceDeps, fetchAudiences } from './audiences';
import { planClosingEmails } from './closing-emails';
import { createRowDelivery, type RowDeliveryDeps } from './deliver-row';
import { needsCopy, planEmailCopies } from './email-copies';
import { findExternalsInSlack } from './external-readers';
import { replaceEarlier } from './replace-earlier';
import { isNoticeInComment, stateNoticeRefs, syncStateNotices } from './state-notices';

/**
 * Sends or updates the notifications of one record, and then those that result from them, such as email copies and
 * failure notices. A stored notification is called a row, and `deliver-row.ts` delivers each one. Messages show the
 * snapshot, not the event that caused them, so a batch can safely run late or twice.
 */

export type BatchDeliveryDeps = RowDeliveryDeps &
  AudienceDeps & {
    log: Log;
    store: Pick<Store, 'getMany' | 'setMany'>;
    queue: TaskQueue;
    mail: Pick<MailApi, 'isConfigured'>;
    /** The site's delivery settings. */
    site: () => Promise<Site>;
    preferences: Pick<PreferenceStore, 'refs' | 'of'>;
    pauses: Pauses;
    /** Sends direct messages to the members that a channel request didn't mention. */
    askUnmentioned: (snapshot: Snapshot, request: Notification) => Promise<void>;
    /** The link to a row's message in Slack. */
    linkTo: (row: Notification) => Promise<string>;
    /** Has an open App Home updated if one of its buttons no longer works. */
    queueHomeCheck?: (home: OpenHome) => Promise<void>;
    directory: {
      /** `prefer` is the preferred workspace for reaching these people. */
      refs(ids: readonly AccountId[], prefer?: SlackTeamId): readonly StoreRef[];
      complete(ids: readonly AccountId[], cached: ReadonlyMap<string, unknown>, prefer?: SlackTeamId): Promise<People>;
      takeTurns?(): Promise<void>;
    };
  };

/** The pauses that Slack has requested for each workspace, shared among all invocations. */
export type Pauses = {
  refs(teams: readonly SlackTeamId[]): readonly StoreRef[];
  /** Takes the pauses from a read that included `refs`. */
  learn(teams: readonly SlackTeamId[], values: ReadonlyMap<string, unknown>): void;
  until(team: SlackTeamId, doing: 'post' | 'update'): Instant;
  /** A stall is a period in which a workspace keeps asking Baton to wait, and accepts no posts. */
  stalls: Pick<Outages, 'reload' | 'stalledSince' | 'noteGivenUp'>;
};

type Batch = AddressingFacts & {
  /** The results of the batch's single store read, by key. */
  readonly values: ReadonlyMap<string, unknown>;
  /** When to look at each row again, by key. The steps add to it, and the batch ends by queuing the tasks. */
  readonly retries: Map<string, Instant>;
  /** Rows that haven't been started by this time are left to another invocation. */
  readonly startDeadline: Instant;
  readonly isBulk: DeliveryTask['isBulk'];
};

/** The rows after their delivery. An entry is undefined if this invocation has lost track of the row. */
type DeliveredRows = readonly (Notification | undefined)[];

/** No new row is started after this long. The rest of the invocation's 55 seconds is for rows in progress. */
const START_WINDOW_MS = 15_000;
/** What rows get even after slow lookups. Without an attempt, they would never fall back to email. */
const MIN_START_WINDOW_MS = 2_000;
/** By then, any invocation that overlapped with this one has ended. */
const SECOND_LOOK_MS = 60_000;
/** How long a reminder waits before it looks again whether its request has gone out. */
const AFTER_REQUEST_MS = 60_000;
const NO_PEOPLE: People = new Map();

export function createBatchDelivery(deps: BatchDeliveryDeps) {
  const { clock, log, store, queue, notifications, directory, preferences, pauses } = deps;
  const deliverRow = createRowDelivery(deps);

  return deliverBatch;

  /** Without `mayCreate`, a channel message is delivered only if its row is already stored. */
  async function deliverBatch(
    snapshot: Snapshot,
    plan: readonly PlannedNotification[],
    { mayCreate, isBulk }: { mayCreate: boolean } & Pick<DeliveryTask, 'isBulk'>,
  ): Promise<void> {
    const { record } = snapshot;
    const startedAt = clock.now();
    const site = await deps.site();
    const ordered = splitOffWrites(snapshot, plan);
    const { values, peopleFor } = await loadBatchData(snapshot, [...ordered.others, ...ordered.writes], site);
    const rowAtStart = notifications.existing(record, values);
    const externalsInSlack = await findExternalsInSlack(deps, snapshot, plan, rowAtStart);
    const startDeadline = Math.max(
      Math.min(startedAt + START_WINDOW_MS, workEndsAt(clock)),
      clock.now() + MIN_START_WINDOW_MS,
    );
    const facts = { snapshot, site, peopleFor, externalsInSlack, existing: rowAtStart };
    const isDeliverable = (planned: PlannedNotification): boolean => mayCreate || rowAtStart(planned) !== undefined;

    const channelRequests = selectChannelRequests(snapshot, plan, facts).filter(isDeliverable);
    await deliverMissedOutcome(snapshot, channelRequests.map(rowAtStart));
    const audiences = await fetchAudiences(deps, facts, { plan, channelRequests });

    const batch: Batch = { ...facts, values, audiences, startDeadline, isBulk, retries: new Map() };
    // New notices whose follow-ups are still to come. The next plan may omit them, so a failed batch queues them.
    const retriesOnFailure = new Map<string, Instant>();
    try {
      // Channel requests go first, because their result determines who needs a direct message.
      const channelRows = await deliverChannelRequests(channelRequests, batch);
      const latestRow: FindRow = (planned) => channelRows.get(notificationKey(record, planned)) ?? rowAtStart(planned);
      const batchAfterChannels = { ...batch, existing: latestRow };
      const threadReplies = selectChannelReplies(plan, latestRow, snapshot.isClosingReply).filter(isDeliverable);

      async function deliverMessages(): Promise<DeliveredRows> {
        const outsideChannels = ordered.others.filter((planned) => !isInChannel(planned));
        const rows = await inParallel(outsideChannels, async (planned) => {
          const row = await deliverOne(planned, batchAfterChannels);
          if (row && needsFollowUp(row, rowAtStart(planned), snapshot)) retriesOnFailure.set(row.key, clock.now());
          return row;
        });
        // A thread has to show its replies in order.
        await inSequence(threadReplies, (reply) => deliverOne(reply, batchAfterChannels));
        return rows;
      }
      // No message waits for a write.
      const messages = deliverMessages();
      const writes = deliverInOrder(ordered, {
        clock,
        startDeadline,
        existing: rowAtStart,
        deliver: (planned, notBefore) => deliverOne(planned, batch, notBefore),
      });
      const delivered = [...(await alongside(messages, writes)), ...(await writes)];

      for (const request of channelRows.values()) await deps.askUnmentioned(snapshot, request);
      await replaceMessagesBeforeReminders(delivered, batch);
      await deliverFollowUps(delivered, batch);
      retriesOnFailure.clear();
      await checkOpenHomes(plan, batch);
    } finally {
      await queueRetries(record, new Map([...retriesOnFailure, ...batch.retries]), isBulk);
    }
  }

  async function checkOpenHomes(plan: readonly PlannedNotification[], { snapshot, values }: Batch): Promise<void> {
    const homes = readersIn(plan).flatMap((account) => openHomeIn(values, account, clock.now()) ?? []);
    for (const home of homes) if (hasButtonFor(home, snapshot.record)) await deps.queueHomeCheck?.(home);
  }

  /** Loads the rows, the readers' Slack users and preferences, Slack's pauses and the site's texts in one read. */
  async function loadBatchData(
    snapshot: Snapshot,
    plan: readonly PlannedNotification[],
    site: Site,
  ): Promise<Pick<Batch, 'values' | 'peopleFor'>> {
    const { record } = snapshot;
    const teams = site.workspaces.map(({ team }) => team);
    // A person can be in several workspaces, so there is one lookup for each workspace that a step prefers.
    const preferredTeamOf = (planned: PlannedNotification) =>
      preferredWorkspace(destinationOf(snapshot, planned, site));
    const lookups = [...Map.groupBy(plan, preferredTeamOf)].map(([team, inTeam]) => ({
      team,
      accounts: snapshot.accountsIn(inTeam),
    }));
    const readers = readersIn(plan);
    const values = await store.getMany(
      distinctRefs([
        ...notifications.refsTo(record, [...plan, ...channelRequestsFor(snapshot, plan), ...parentRequestsOf(plan)]),
        ...notifications.refsTo(
          record,
          plan.flatMap((planned) => requestRepeatedBy(planned, snapshot) ?? []),
        ),
        ...lookups.flatMap(({ accounts, team }) => directory.refs(accounts, team)),
        ...preferences.refs(readers),
        ...readers.map(openHomeRef),
        ...pauses.refs(teams),
        ...stateNoticeRefs(snapshot),
        WORDING,
      ]),
    );
    pauses.learn(teams, values);

    // The lookups are traced to the event being relayed or, in a queued task, to the event behind the first row.
    const correlation =
      snapshot.cause?.correlation ?? latestCorrelation(plan.map(notifications.existing(record, values))[0]);
    const peopleByTeam = new Map<SlackTeamId | undefined, People>();
    for (const { accounts, team } of lookups)
      peopleByTeam.set(team, await causedBy(correlation, () => directory.complete(accounts, values, team)));
    // If Slack refused a lookup, that has recorded a stall after the read above.
    if ([...peopleByTeam.values()].some(hasUnresolvedPerson)) await pauses.stalls.reload();
    return { values, peopleFor: (planned) => peopleByTeam.get(preferredTeamOf(planned)) ?? NO_PEOPLE };
  }

  /**
   * The outcome is a reply in the request's thread. If Slack never confirmed the request's post, that thread is unknown
   * until someone clicks the message, and the outcome is posted then. This must run before the request is updated,
   * because a retry couldn't recognize the case afterward.
   */
  async function deliverMissedOutcome(
    snapshot: Snapshot,
    requests: readonly (Notification | undefined)[],
  ): Promise<void> {
    if (!requests.some(isJustRevealed)) return;
    const replies = snapshot.outcomeReplies?.() ?? [];
    if (replies.length > 0) await deliverBatch(snapshot, replies, { mayCreate: true });
  }

  /** Returns the resulting rows by key. */
  async function deliverChannelRequests(
    requests: readonly PlannedNotification[],
    batch: Batch,
  ): Promise<ReadonlyMap<string, Notification>> {
    const rows = new Map<string, Notification>();
    await inParallel(requests, async (request) => {
      const key = notificationKey(batch.snapshot.record, request);
      const row = (await deliverOne(request, batch)) ?? (await notifications.load(key));
      if (row !== undefined) rows.set(key, row);
    });
    return rows;
  }

  /** A new reminder replaces its reader's earlier messages, which a task then updates. */
  async function replaceMessagesBeforeReminders(delivered: DeliveredRows, batch: Batch): Promise<void> {
    const { snapshot, existing: rowAtStart, retries } = batch;
    const newReminders = delivered.flatMap((row) =>
      row?.kind === 'reminder' && !isPosted(rowAtStart(row)) ? [row] : [],
    );
    const replaced = await inParallel(newReminders, (row) => replaceEarlier(deps, snapshot, row));
    for (const { key } of replaced.flat()) retries.set(key, clock.now());
  }

  /** Plans the notifications that depend on how these deliveries ended, and delivers them as another batch. */
  async function deliverFollowUps(
    delivered: DeliveredRows,
    { snapshot, values, retries, isBulk }: Batch,
  ): Promise<void> {
    const mayHaveNotice = stateNoticeRefs(snapshot).some(({ key }) => values.has(key));
    const rechecked = await followAccessChanges(deps, snapshot, delivered, mayHaveNotice);
    const others = delivered.filter((row) => !rechecked.some(({ key }) => key === row?.key));
    const missingAccess = await prepareAccessNotices(deps, snapshot, [...others, ...rechecked]);
    const failureReports = await planFailureReports(deps, snapshot, delivered, missingAccess.unconfirmed);
    const stateNotices = await syncStateNotices(deps, snapshot, delivered, values);
    for (const key of stateNotices.unsure) {
      if (!retries.has(key)) retries.set(key, clock.now() + SECOND_LOOK_MS);
    }
    const followUps = [
      ...stateNotices.changed,
      ...missingAccess.notices,
      ...failureReports.notices,
      ...(await planForwardedNotices(snapshot, delivered)),
      ...(await planEmailCopies(deps, snapshot.record, delivered)),
      ...(await planClosingEmails(deps, snapshot, delivered)),
    ];
    if (followUps.length > 0) await deliverBatch(snapshot, followUps, { mayCreate: true, isBulk });
    await failureReports.markReported();
  }

  /** Rows that are due at the same time share a task, because the queue limits the tasks per minute. */
  async function queueRetries(
    record: string,
    retries: ReadonlyMap<string, Instant>,
    isBulk: DeliveryTask['isBulk'],
  ): Promise<void> {
    const now = clock.now();
    const delayOf = (dueAt: Instant) => Math.min(MAX_DELAY_SECONDS, Math.max(1, Math.ceil((dueAt - now) / 1_000)));
    const delayed = [...retries].map(([key, dueAt]) => ({ key, record, delay: delayOf(dueAt) }));
    const tasks = [...Map.groupBy(delayed, ({ delay }) => delay)].flatMap(([delaySeconds, rows]) =>
      toDeliveryTasks(rows).map((task) => ({
        task: { ...task, isBulk: isBulk ?? task.isBulk },
        delaySeconds,
      })),
    );
    await queue.pushAll('delivery', tasks);
  }

  async function deliverOne(
    planned: PlannedNotification,
    batch: Batch,
    notBefore: Instant = 0,
  ): Promise<Notification | undefined> {
    const { snapshot, peopleFor, values, existing, retries } = batch;
    const key = notificationKey(snapshot.record, planned);
    const row = existing(planned);
    if (row !== undefined && clock.now() > batch.startDeadline) {
      retries.set(key, clock.now());
      return row;
    }
    const account = readerAccountOf(planned);
    const readerPreferences = account === undefined ? undefined : preferences.of(account, values);
    const profileZone = account && peopleFor(planned).get(account)?.timeZone;
    const readerHours = { preferences: readerPreferences, profileZone };
    const respondBy = (snapshot.respondBy ?? snapshot.deadlineOf)?.(planned);
    let givenUpRow: Notification | undefined;
    const delivered = await deliverRow({
      key,
      planned,
      row,
      snapshot,
      people: peopleFor(planned),
      reader: {
        wording: wordingIn(values, log),
        timeZone: readerPreferences?.timeZone ?? profileZone ?? snapshot.timeZoneOf?.(planned),
        isBulk: batch.isBulk,
        isGone: (team) => !batch.site.workspaces.some((usable) => usable.team === team),
        address: createAddresser(planned, batch, readerPreferences?.mechanism),
        quietUntil: await computeQuietUntil(row ?? planned, snapshot, readerHours, clock.now()),
        heldUntil: (latestRow, doing, at) =>
          Math.max(
            notBefore,
            latestRow.mayLandUntil ?? 0,
            turnAfterRequest(latestRow, batch, at),
            heldUntil(latestRow, doing, { at, people: peopleFor(planned) }),
          ),
        waitLimit: (latestRow) => waitLimitOf(latestRow, pauses.stalls.stalledSince(latestRow.slack?.team), respondBy),
        noteWaitEnded(latestRow) {
          givenUpRow = latestRow;
        },
        scheduleRetry: (dueAt) => retries.set(key, dueAt),
      },
    });
    if (givenUpRow !== undefined) await pauses.stalls.noteGivenUp(givenUpRow.slack?.team, givenUpRow.createdAt);
    return delivered;
  }

  /**
   * A post waits until its reader's Slack user is known, and posts and updates wait for the pauses that Slack asked for.
   * Near the end of the function, no row is claimed, because Forge might end it before the claim is released.
   */
  function heldUntil(row: Notification, doing: Operation, { at, people }: { at: Instant; people: People }): Instant {
    if (!hasTimeToSend(clock)) return at + NEXT_RUN_MS;
    if (doing !== 'post' && doing !== 'update') return at;
    if (row.slack !== undefined) return Math.max(pauses.until(row.slack.team, doing), nextListUpdateAt(row));
    const account = readerAccountOf(row);
    const slackLookup = account === undefined ? undefined : people.get(account)?.slack;
    return slackLookup?.type === 'unresolved' ? at + slackLookup.retryAfterMs : at;
  }
}

const readersIn = (plan: readonly PlannedNotification[]): readonly AccountId[] => [
  ...new Set(plan.flatMap((planned) => readerAccountOf(planned) ?? [])),
];

function requestRepeatedBy(
  { kind, step, recipient }: PlannedNotification,
  snapshot: Snapshot,
): PlannedNotification | undefined {
  if (kind !== 'reminder' || recipient === undefined) return undefined;
  const round = snapshot.groupOf(step)?.readers.get(recipient);
  return round === undefined ? undefined : requestKey({ step, recipient, round });
}

/** A reminder doesn't overtake a request that was held back, unless the reader has no time to lose. */
function turnAfterRequest(row: Notification, { snapshot, existing }: Batch, at: Instant): Instant {
  const planned = requestRepeatedBy(row, snapshot);
  const request = planned && existing(planned);
  if (request === undefined || !isStillHeld(request) || row.progress.status !== 'pending') return at;
  if (snapshot.isUrgent?.(row)) return at;
  return unlessNearDeadline(at + AFTER_REQUEST_MS, snapshot.deadlineOf?.(row)) ?? at;
}

const isPosted = (row: Notification | undefined): boolean => row?.slack?.posted !== undefined;

const hasUnresolvedPerson = (people: People): boolean =>
  [...people.values()].some(({ slack }) => slack.type === 'unresolved');

/** Whether the row is a notice that was just sent, and gets an email copy or has to be tracked by `state-notices.ts`. */
function needsFollowUp(row: Notification, before: Notification | undefined, { endCheckOf }: Snapshot): boolean {
  if (row.kind !== 'notice' || isPosted(before)) return false;
  if (isNoticeInComment(row)) return before?.sent === undefined;
  const reportsState = endCheckOf?.(row) !== undefined;
  if (isPosted(row)) return reportsState || needsCopy(row);
  return reportsState && row.asks && row.progress.status !== before?.progress.status;
}

/** If a row was dropped because of its reader, such as a deactivated account, the engine may notify others instead. */
async function planForwardedNotices(
  snapshot: Snapshot,
  delivered: DeliveredRows,
): Promise<readonly PlannedNotification[]> {
  const dropped = delivered.flatMap((row) =>
    row?.progress.status === 'suppressed' && isReaderDropped(row.progress.reason) ? [row] : [],
  );
  const notices = (await inSequence(dropped, async (row) => (await snapshot.planForwarding?.(row)) ?? [])).flat();
  // Several rows may share a notice.
  return [...new Map(notices.map((notice) => [notificationKey(snapshot.record, notice), notice])).values()];
}

const distinctRefs = (refs: readonly StoreRef[]): readonly StoreRef[] => [
  ...new Map(refs.map((ref) => [`${ref.entity} ${ref.key}`, ref])).values(),
];
