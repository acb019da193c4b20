import { causedBy } from '../../../base/ledger/tracing';
import type { Log, Store, StoreRef, TaskQueue } from '../../../base/ports';
import {
  type AccountId,
  type Instant,
  isExternal,
  type PersonId,
  type SlackTeamId,
  type SlackUserId,
} from '../../../base/shared/brand';
import { MAX_DELAY_SECONDS } from '../../../base/shared/durations';
import { describeError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import type { MailApi } from '../../../clients/mail/mail-api';
import type { People } from '../../../site/people/core/model';
import {
  type ChannelReader,
  channelRequestsFor,
  destinationOf,
  type FindRow,
  isInChannel,
  isJustRevealed,
  openChannelOutcomes,
  openChannelRequests,
  parentRequestsOf,
  threadRequestOf,
  unknownMembers,
  withAudience,
  withChannel,
  withThread,
} from '../../core/channel';
import { preferredWorkspace, type Site } from '../../core/delivery';
import { withDisconnectedReason } from '../../core/failure';
import { channelRequestKey } from '../../core/keys';
import { nextListUpdateAt } from '../../core/list';
import { type Mechanism, routeFor } from '../../core/mechanism';
import type { Audience, ChannelMessage, Notification, Operation, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { isReaderDropped } from '../../core/obsolete';
import { withRoute, withSlackUser } from '../../core/progress';
import { unlessNearDeadline } from '../../core/quiet';
import { waitLimitOf } from '../../core/stall';
import { latestCorrelation } from '../../core/trace';
import { WORDING, wordingIn } from '../../templates/store';
import { toDeliveryTasks } from '../due';
import { planFailureReports } from '../failures/failure-reports';
import type { Outages } from '../failures/outages';
import { prepareAccessNotices } from '../hiding/access-notices';
import { type PreferenceStore, quietHoursEnd } from '../preferences';
import { notificationKey } from '../store';
import { planClosingEmails } from './closing-emails';
import { createRowDelivery, type RowDeliveryDeps } from './deliver-row';
import { needsCopy, planEmailCopies } from './email-copies';
import { replaceEarlier } from './replace-earlier';
import { stateNoticeRefs, syncStateNotices } from './state-notices';

export type BatchDeliveryDeps = RowDeliveryDeps & {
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
  /** Returns the users that Slack lists as members of the channel. */
  fetchChannelMembers: (place: ChannelMessage, users: readonly SlackUserId[]) => Promise<ReadonlySet<SlackUserId>>;
  directory: {
    /** `prefer` is the preferred workspace for reaching these people. */
    refs(ids: readonly AccountId[], prefer?: SlackTeamId): readonly StoreRef[];
    complete(ids: readonly AccountId[], cached: ReadonlyMap<string, unknown>, prefer?: SlackTeamId): Promise<People>;
  };
};

/** The pauses that Slack has requested for each workspace, shared among all invocations. */
export type Pauses = {
  refs(teams: readonly SlackTeamId[]): readonly StoreRef[];
  learn(teams: readonly SlackTeamId[], values: ReadonlyMap<string, unknown>): void;
  until(team: SlackTeamId, doing: 'post' | 'update'): Instant;
  stalls: Pick<Outages, 'reload' | 'stalledSince' | 'noteGivenUp'>;
};

type Batch = {
  readonly snapshot: Snapshot;
  readonly site: Site;
  readonly peopleFor: (planned: PlannedNotification) => People;
  /** The results of the batch's single store read, by key. */
  readonly values: ReadonlyMap<string, unknown>;
  readonly existing: FindRow;
  /** The people Slack found in each channel, by the key of the channel request. */
  readonly audiences: ReadonlyMap<string, Audience>;
  /** The time at which to retry each row, by key. */
  readonly retries: Map<string, Instant>;
  /** Rows that haven't been started by this time are left to another invocation. */
  readonly startDeadline: Instant;
};

const MAX_CONCURRENT = 4;
/** No new row is started after this long. The rest of the invocation's 55 seconds is for rows in progress. */
const START_WINDOW_MS = 15_000;
/** By then, any invocation that overlapped with this one has ended. */
const SECOND_LOOK_MS = 60_000;
const NO_PEOPLE: People = new Map();

/** Brings a record's rows up to date, loading everything they need in a single read. */
export function createBatchDelivery(deps: BatchDeliveryDeps) {
  const { clock, log, store, queue, notifications, directory, preferences, pauses, site, fetchChannelMembers } = deps;
  const deliverRow = createRowDelivery(deps);

  return deliverBatch;

  /** Delivers channel requests first, because their result determines who needs a direct message. */
  async function deliverBatch(
    snapshot: Snapshot,
    all: readonly PlannedNotification[],
    { mayCreate }: { mayCreate: boolean },
  ): Promise<void> {
    const { record } = snapshot;
    const retries = new Map<string, Instant>();
    const startDeadline = clock.now() + START_WINDOW_MS;
    const present = await site();
    const { values, peopleFor } = await read(snapshot, all, present);
    const stored = notifications.existing(record, values);
    const isDeliverable = (each: PlannedNotification) => mayCreate || stored(each) !== undefined;

    const requests = openChannelRequests(snapshot, all, { site: present, existing: stored }).filter(isDeliverable);
    await deliverMissedOutcome(snapshot, requests.map(stored));
    const related = channelRequestsFor(snapshot, all).filter((each) => stored(each) !== undefined);
    const audiences = await fetchAudiences([...requests, ...related], {
      unknownIn: (request) => {
        const unrouted = unroutedReaders(all, request, stored);
        return unknownMembers(snapshot, request, {
          row: stored(request),
          destination: destinationOf(snapshot, request, present),
          personOf: (id) => peopleFor(request).get(id),
          isUnrouted: (id) => unrouted.has(id),
        });
      },
      keyOf: (request) => notificationKey(record, request),
    });

    const batch = { snapshot, site: present, peopleFor, values, retries, startDeadline, audiences };
    const delivered = new Map<string, Notification>();
    // If the batch fails, these notices get a task of their own, because the next plan may no longer include them.
    const unfinished = new Map<string, Instant>();
    try {
      await inParallel(MAX_CONCURRENT, requests, async (each) => {
        const key = notificationKey(record, each);
        const row = (await deliverOne(each, { ...batch, existing: stored })) ?? (await notifications.load(key));
        if (row !== undefined) delivered.set(key, row);
      });
      const existing = (each: PlannedNotification) => delivered.get(notificationKey(record, each)) ?? stored(each);
      const outcomes = openChannelOutcomes(all, existing, snapshot.isClosingReply).filter(isDeliverable);
      const others = all.filter((each) => !isInChannel(each));
      const results = await inParallel(MAX_CONCURRENT, others, async (each) => {
        const row = await deliverOne(each, { ...batch, existing });
        if (row && !stored(each)?.slack?.posted && needsFollowUp(row, snapshot)) unfinished.set(row.key, clock.now());
        return row;
      });
      // One at a time, so that the thread shows the replies in order.
      await inParallel(1, outcomes, (each) => deliverOne(each, { ...batch, existing }));
      for (const request of delivered.values()) await deps.askUnmentioned(snapshot, request);
      const fresh = results.flatMap((row) => (row?.kind === 'reminder' && !stored(row)?.slack?.posted ? [row] : []));
      const replaced = await inParallel(MAX_CONCURRENT, fresh, (row) => replaceEarlier(deps, snapshot, row));
      for (const { key } of replaced.flat()) retries.set(key, clock.now());
      const access = await prepareAccessNotices(deps, snapshot, results);
      const reports = await planFailureReports(deps, snapshot, results, access.unconfirmed);
      const notices = await syncStateNotices(deps, snapshot, results, values);
      for (const key of notices.unsure) retries.set(key, retries.get(key) ?? clock.now() + SECOND_LOOK_MS);
      const following = [
        ...notices.changed,
        ...access.notices,
        ...reports.notices,
        ...(await planForwardedNotices(snapshot, results)),
        ...(await planEmailCopies(deps, record, results)),
        ...(await planClosingEmails(deps, snapshot, results)),
      ];
      if (following.length > 0) await deliverBatch(snapshot, following, { mayCreate: true });
      await reports.markReported();
      unfinished.clear();
    } finally {
      await pushRetries(record, new Map([...unfinished, ...retries]));
    }
  }

  /** An unconfirmed post had no thread for the outcome. This runs before its redraw, which hides that from a retry. */
  async function deliverMissedOutcome(snapshot: Snapshot, requests: readonly (Notification | undefined)[]) {
    const replies = requests.some(isJustRevealed) ? (snapshot.outcomeReplies?.() ?? []) : [];
    if (replies.length > 0) await deliverBatch(snapshot, replies, { mayCreate: true });
  }

  /** Loads the rows, the readers' Slack users and preferences, Slack's pauses and the site's texts in one read. */
  async function read(snapshot: Snapshot, all: readonly PlannedNotification[], present: Site) {
    const { record } = snapshot;
    const teams = present.workspaces.map(({ team }) => team);
    const preferOf = (each: PlannedNotification) => preferredWorkspace(destinationOf(snapshot, each, present));
    const reach = [...new Set(all.map(preferOf))].map((prefer) => ({
      prefer,
      ids: snapshot.accountsIn(all.filter((each) => preferOf(each) === prefer)),
    }));
    const values = await store.getMany(
      distinctRefs([
        ...notifications.refsTo(record, [...all, ...channelRequestsFor(snapshot, all), ...parentRequestsOf(all)]),
        ...reach.flatMap(({ ids, prefer }) => directory.refs(ids, prefer)),
        ...preferences.refs(accountsIn(all.map(({ recipient }) => recipient))),
        ...pauses.refs(teams),
        ...stateNoticeRefs(snapshot),
        WORDING,
      ]),
    );
    pauses.learn(teams, values);
    const correlation =
      snapshot.cause?.correlation ?? latestCorrelation(all.map(notifications.existing(record, values))[0]);
    const known = new Map<SlackTeamId | undefined, People>();
    for (const { ids, prefer } of reach)
      known.set(prefer, await causedBy(correlation, () => directory.complete(ids, values, prefer)));
    const isLookupWaiting = [...known.values()].some((some) =>
      [...some.values()].some(({ slack }) => slack.type === 'unresolved'),
    );
    // A lookup that Slack refused has just recorded a stall.
    if (isLookupWaiting) await pauses.stalls.reload();
    return { values, peopleFor: (each: PlannedNotification) => known.get(preferOf(each)) ?? NO_PEOPLE };
  }

  /** Fetches each channel's members from Slack, because a channel message only notifies members. */
  async function fetchAudiences(
    requests: readonly PlannedNotification[],
    {
      unknownIn,
      keyOf,
    }: { unknownIn: (request: PlannedNotification) => ReturnType<typeof unknownMembers>; keyOf: KeyOf },
  ): Promise<ReadonlyMap<string, Audience>> {
    const audiences = new Map<string, Audience>();
    const each = new Map(requests.map((request) => [keyOf(request), request]));
    await inParallel(MAX_CONCURRENT, [...each], async ([key, request]) => {
      const unknown = unknownIn(request);
      if (unknown !== undefined) audiences.set(key, await fetchAudience(unknown.place, unknown.people));
    });
    return audiences;
  }

  async function fetchAudience(place: ChannelMessage, candidates: readonly ChannelReader[]): Promise<Audience> {
    const members = await fetchMembersOrNone(
      place,
      candidates.map(({ user }) => user),
    );
    const accountsOf = (isMember: boolean) =>
      candidates.flatMap(({ account, user }) => (members.has(user) === isMember ? [account] : []));
    return { members: accountsOf(true), others: accountsOf(false) };
  }

  /** If Slack doesn't return the members, everyone gets a direct message. */
  async function fetchMembersOrNone(place: ChannelMessage, users: readonly SlackUserId[]) {
    try {
      return await fetchChannelMembers(place, users);
    } catch (error) {
      log.warn('channel-members-unknown', { team: place.team, channel: place.channel.id, ...describeError(error) });
      return new Set<SlackUserId>();
    }
  }

  /** Rows that are due at the same time share a task, because the queue limits the tasks per minute. */
  async function pushRetries(record: string, retries: ReadonlyMap<string, Instant>): Promise<void> {
    const now = clock.now();
    const delayOf = (dueAt: Instant) => Math.min(MAX_DELAY_SECONDS, Math.max(1, Math.ceil((dueAt - now) / 1_000)));
    const delayed = [...retries].map(([key, dueAt]) => ({ key, record, delay: delayOf(dueAt) }));
    const tasks = [...new Set(delayed.map(({ delay }) => delay))].flatMap((delaySeconds) =>
      toDeliveryTasks(delayed.filter(({ delay }) => delay === delaySeconds)).map((task) => ({ task, delaySeconds })),
    );
    await queue.pushAll('delivery', tasks);
  }

  async function deliverOne(each: PlannedNotification, batch: Batch): Promise<Notification | undefined> {
    const { snapshot, peopleFor, values, existing, retries } = batch;
    const key = notificationKey(snapshot.record, each);
    const row = existing(each);
    if (row !== undefined && clock.now() > batch.startDeadline) {
      retries.set(key, clock.now());
      return row;
    }
    const [account] = accountsIn([each.recipient]);
    const own = account === undefined ? undefined : preferences.of(account, values);
    const respondBy = (snapshot.respondBy ?? snapshot.deadlineOf)?.(each);
    let stalled: Notification | undefined;
    const delivered = await deliverRow({
      key,
      planned: each,
      row,
      snapshot,
      people: peopleFor(each),
      reader: {
        wording: wordingIn(values, log),
        timeZone: own?.timeZone ?? defaultZoneOf(each, batch),
        address: createAddresser(each, batch, own?.mechanism),
        quietUntil:
          own === undefined || snapshot.isUrgent?.(each)
            ? undefined
            : unlessNearDeadline(quietHoursEnd(own, clock.now()), snapshot.deadlineOf?.(each)),
        heldUntil: (present, doing, at) => heldUntil(present, doing, { at, people: peopleFor(each) }),
        waitLimit: (present) => waitLimitOf(present, pauses.stalls.stalledSince(present.slack?.team), respondBy),
        noteWaitEnded(present) {
          stalled = present;
        },
        scheduleRetry: (dueAt) => retries.set(key, dueAt),
      },
    });
    if (stalled !== undefined) await pauses.stalls.noteGivenUp(stalled.slack?.team, stalled.createdAt);
    return delivered;
  }

  /** A post waits until its reader's Slack user is known; posts and updates wait for the pauses that Slack asked for. */
  function heldUntil(
    row: Notification,
    doing: Operation,
    { at, people: known }: { at: Instant; people: People },
  ): Instant {
    if (doing !== 'post' && doing !== 'update') return at;
    if (row.slack !== undefined) return Math.max(pauses.until(row.slack.team, doing), nextListUpdateAt(row));
    const [account] = accountsIn([row.recipient]);
    const reach = account === undefined ? undefined : known.get(account)?.slack;
    return reach?.type === 'unresolved' ? at + reach.retryAfterMs : at;
  }
}

/** Whether the row is a posted notice that gets an email copy, or has to be listed so that it can be resolved. */
const needsFollowUp = (row: Notification, { endCheckOf }: Snapshot): boolean =>
  row.kind === 'notice' && row.slack?.posted !== undefined && (needsCopy(row) || endCheckOf?.(row) !== undefined);

async function planForwardedNotices(
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
): Promise<readonly PlannedNotification[]> {
  const dropped = delivered.flatMap((row) =>
    row?.progress.status === 'suppressed' && isReaderDropped(row.progress.reason) ? [row] : [],
  );
  const all = (await inParallel(1, dropped, async (row) => (await snapshot.planForwarding?.(row)) ?? [])).flat();
  // Several rows may share a notice.
  return [...new Map(all.map((each) => [notificationKey(snapshot.record, each), each])).values()];
}

function defaultZoneOf(planned: PlannedNotification, { snapshot, peopleFor }: Batch): string | undefined {
  const [account] = accountsIn([planned.recipient]);
  return (account && peopleFor(planned).get(account)?.timeZone) ?? snapshot.timeZoneOf?.(planned);
}

type KeyOf = (request: PlannedNotification) => string;

const distinctRefs = (refs: readonly StoreRef[]): readonly StoreRef[] => [
  ...new Map(refs.map((each) => [`${each.entity} ${each.key}`, each])).values(),
];

const accountsIn = (people: readonly (PersonId | undefined)[]): readonly AccountId[] =>
  [...new Set(people)].flatMap((id) => (id === undefined || isExternal(id) ? [] : [id]));

/** The readers in this request's step who haven't been routed to the channel or a direct message yet. */
function unroutedReaders(
  all: readonly PlannedNotification[],
  { step }: PlannedNotification,
  existing: FindRow,
): ReadonlySet<PersonId | undefined> {
  const isUnrouted = (row: Notification | undefined) =>
    row === undefined || (row.slack === undefined && row.directly === undefined);
  const theirs = all.filter((each) => each.kind === 'request' && each.step === step && isUnrouted(existing(each)));
  return new Set(theirs.map(({ recipient }) => recipient));
}

/** Returns a function that adds the destination to a row: a channel, a thread, or the reader's route and Slack user. */
function createAddresser(
  each: PlannedNotification,
  { snapshot, site, peopleFor, existing, audiences }: Batch,
  chosen: Mechanism | undefined,
): (row: Notification, at: Instant) => Notification {
  const audienceIn = (request: PlannedNotification) => audiences.get(notificationKey(snapshot.record, request));
  const destination = destinationOf(snapshot, each, site);
  if (each.kind === 'channel-request')
    return (row, at) => withAudience(withChannel(row, destination, at), audienceIn(each));
  if (each.kind === 'channel-outcome') return (row) => withThread(row, threadRequestOf(each, existing));

  const [account] = accountsIn([each.recipient]);
  const person =
    account === undefined ? undefined : withDisconnectedReason(peopleFor(each).get(account), site.disconnected);
  const group = snapshot.groupOf(each.step);
  const request = group && channelRequestKey({ step: each.step, round: group.round });
  const stored = request && existing(request);
  const asked = stored && {
    row: withAudience(stored, audienceIn(request)),
    isEnough: destination.mode === 'channel' && !snapshot.outsiderCheckOf?.(each),
  };
  const route = account === undefined ? undefined : routeFor(chosen, site.mechanism);
  return (row) => withSlackUser(withRoute(row, route), person, asked);
}
