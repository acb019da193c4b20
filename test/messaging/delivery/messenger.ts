import type { Definition, StepDefinition } from '../../../src/approvals/core/definition';
import type { Approval } from '../../../src/approvals/core/model';
import { awaitedRequestsOf } from '../../../src/approvals/notify/planning/access-notices';
import { type NumberedEvent, plan } from '../../../src/approvals/notify/planning/plan';
import { snapshotOf as toSnapshot } from '../../../src/approvals/notify/snapshot';
import { createTexts } from '../../../src/approvals/notify/texts';
import type { Wait } from '../../../src/base/ports';
import type { AccountId, PersonId, SlackUserId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../../src/base/shared/errors';
import type { Site } from '../../../src/messaging/core/delivery';
import type { ChannelMessage, PlannedNotification, SlackMessage } from '../../../src/messaging/core/model';
import type { Texts } from '../../../src/messaging/core/notifier';
import { createPreferences } from '../../../src/messaging/delivery/preferences';
import { createDelivery } from '../../../src/messaging/delivery/sending/deliver';
import type { Pauses } from '../../../src/messaging/delivery/sending/deliver-batch';
import type { DeliveryContext, Surfaces } from '../../../src/messaging/delivery/sending/surfaces';
import { createNotificationStore, notificationKey } from '../../../src/messaging/delivery/store';
import type { Person } from '../../../src/site/people/core/model';
import type { SubjectAccess } from '../../../src/site/subjects/access/access';
import { ADA, BEN, DIRECT_SITE, personInSlack, userStep } from '../../support/builders';
import { EVERYONE_SEES, fakeClock, fakeLog, fakeQueue, noWait, START } from '../../support/fake-ports';
import { createMemoryStore, type StoreInterceptor } from '../../support/memory-store';
import { NO_STALLS } from '../../support/no-stalls';
import { type Dated, replayed, startedApproval } from '../../support/running-approvals';

export type Snapshot = { readonly approval: Approval; readonly sequence: number };

/** An event that affects only the people in its step. */
export const MADE: NumberedEvent = {
  sequence: 3,
  event: { type: 'decision.made', step: 0, by: ADA, kind: 'approve', via: 'slack', basis: 'digest' },
};

export const snapshotOf = (people: readonly AccountId[] = [ADA, BEN], ...commands: readonly Dated[]): Snapshot =>
  snapshotAfter([userStep(people)], ...commands);

export function snapshotAfter(what: Definition | readonly StepDefinition[], ...commands: readonly Dated[]): Snapshot {
  const { next, events } = replayed(startedApproval(what), commands);
  return { approval: next, sequence: events.length };
}

export const timedOut = () => {
  throw new UnknownOutcomeError('timeout');
};
export const refused = (code: string) => () => {
  throw new PermanentError(code);
};
export const transient = (retryAfterMs?: number) => () => {
  throw new TransientError('ratelimited', retryAfterMs === undefined ? {} : { retryAfterMs });
};

const NO_PAUSES: Pauses = { refs: () => [], learn: () => {}, until: () => 0, stalls: NO_STALLS };

type Answers = { [S in keyof Surfaces]?: (context: DeliveryContext, nth: number) => Promise<unknown> | unknown };

/** Sets up delivery over a memory store. The fake surfaces record their calls and respond with `answers`. */
export function givenMessenger({
  snapshot,
  answers = {},
  personOf = personInSlack,
  around = async (_call, effect) => effect(),
  site = DIRECT_SITE,
  pauses = NO_PAUSES,
  wait = noWait,
  membersIn = async (users) => users,
  access = EVERYONE_SEES,
}: {
  snapshot: Snapshot;
  answers?: Answers;
  personOf?: (id: AccountId) => Person;
  around?: StoreInterceptor;
  site?: Site;
  pauses?: Pauses;
  wait?: Wait;
  /** Returns the users who, according to Slack, are in the channel. */
  membersIn?: (users: readonly SlackUserId[], place: ChannelMessage) => Promise<readonly SlackUserId[]>;
  access?: SubjectAccess;
}) {
  const clock = fakeClock();
  const log = fakeLog();
  const queue = fakeQueue();
  const memory = createMemoryStore({ clock });
  const store = memory.through(around);
  const notifications = createNotificationStore(memory);
  const calls: string[] = [];
  const asked = new Set<AccountId>();
  let present: Snapshot | undefined = snapshot;
  let set = site;

  const call = async (surface: keyof Surfaces, context: DeliveryContext) => {
    // Every change writes the property, so these calls are recorded only if the test sets `answers.property`.
    if (surface === 'property' && answers.property === undefined) return;
    calls.push(`${surface} ${context.row.recipient ?? context.row.kind} ${context.snapshot.sequence}`);
    await answers[surface]?.(context, calls.filter((each) => each.startsWith(surface)).length);
  };
  const withAccess = (now: Snapshot) => ({
    ...inDelivery(now),
    awaitedAccess: {
      requests: () => awaitedRequestsOf(now.approval),
      fetchAccess: ({ recipient }: PlannedNotification) =>
        access.fetchAccess(now.approval.subject, recipient as AccountId),
    },
  });
  const delivery = createDelivery({
    mail: { isConfigured: async () => true },
    linkTo: async ({ key }) => `https://slack.example/${key}`,
    clock,
    log,
    queue,
    store,
    notifications: createNotificationStore(store),
    preferences: createPreferences({ store }),
    pauses,
    wait,
    access,
    channelReaders: { findObstacle: async () => undefined },
    loadSnapshot: async () => present && withAccess(present),
    site: async () => set,
    fetchChannelMembers: async (place, users) => new Set(await membersIn(users, place)),
    directory: {
      refs: () => [],
      async complete(ids) {
        for (const id of ids) asked.add(id);
        return new Map(ids.map((id) => [id, personOf(id)]));
      },
    },
    surfaces: {
      async post(context) {
        await call('post', context);
        return postedMessageOf(context);
      },
      update: (context) => call('update', context),
      draft: async () => undefined,
      reword: (context) => call('reword', context),
      retract: (context) => call('retract', context),
      email: (context) => call('email', context),
      comment: (context) => call('comment', context).then(() => void calls.push(mayExist(context))),
      property: (context) => call('property', context),
      effect: (context) => call('effect', context).then(() => void calls.push(mayExist(context))),
    },
  });
  const keyFor = (recipient: PersonId, more: Partial<PlannedNotification> = {}) =>
    notificationKey(snapshot.approval.id, { kind: 'request', step: 0, recipient, round: 0, ...more });

  return {
    ...delivery,
    notify: (now: Snapshot, events: readonly NumberedEvent[]) =>
      delivery.notify(withAccess(now), plan(now.approval, events)),
    clock,
    log,
    queue,
    store: memory,
    notifications,
    calls,
    /** The accounts that were looked up. */
    asked,
    keyFor,
    rowOf: (recipient: PersonId, more: Partial<PlannedNotification> = {}) =>
      notifications.load(keyFor(recipient, more)),
    all: () => [...memory.all('notification')].map(([key, value]) => notifications.parse(key, value)),
    setSite(next: Site) {
      set = next;
    },
    moveTo(next: Snapshot | undefined) {
      present = next;
    },
    wake: (...recipients: readonly PersonId[]) =>
      delivery.runTask({ record: snapshot.approval.id, rows: recipients.map((each) => keyFor(each)) }),
  };
}

const mayExist = ({ row }: DeliveryContext) => `may exist: ${row.attempts > 1}`;

/** The fake surfaces never read the texts. */
const NO_TEXTS = {} as Texts;
export const inDelivery = ({ approval, sequence }: Snapshot) => toSnapshot(approval, sequence, NO_TEXTS);

/** Builds a snapshot with the approval's real texts and no comments. */
export const snapshotWithTexts = (approval: Approval) => toSnapshot(approval, 2, textsOf(approval, 2));
const textsOf = createTexts({
  loadUnreached: async () => [],
  fetchSiteTitle: async () => undefined,
  loadFieldNames: async () => ({}),
  directory: { find: async () => new Map() },
  definitions: { find: async () => undefined },
  loadAddedLabels: async () => [],
  loadPortalReply: async () => undefined,
  loadUndone: async () => [],
  loadComments: async () => new Map(),
  buildDecisionLink: async ({ row }, recipient) => ({
    url: `https://hook.example/page?t=${row.key}-${recipient}`,
    until: START,
  }),
  approvalsOf: async () => [],
  fetchOutsiderQuote: async () => undefined,
  isTrusted: async () => true,
});

function postedMessageOf({ row }: DeliveryContext): SlackMessage {
  if (row.slack === undefined) throw new TransientError('no address yet', { retryAfterMs: 5_000 });
  const channel = row.slack.channel?.id ?? 'D1';
  return { ...row.slack, posted: { channel, ts: `${row.key.slice(-4)}.1` } };
}
