import type { Ports } from '../../../base/ports';
import type { OutboxEntry } from '../../../base/runtime/record';
import { createRecords } from '../../../base/runtime/record';
import { createRelay } from '../../../base/runtime/relay';
import { toAccountId } from '../../../base/shared/brand';
import { lazily } from '../../../base/shared/lazily';
import { NEVER } from '../../../base/time/instant';
import { officeHoursIn } from '../../../base/time/office-hours';
import type { LateAnswers } from '../../../messaging/bridge/clicks/late-answers';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { NotificationPlan, Notifier, Notify, Snapshot } from '../../../messaging/core/notifier';
import { withCause } from '../../../messaging/core/trace';
import type { Directory } from '../../../site/people/directory';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import { poolIdOf } from '../../core/on-call/id';
import { leaveNoticesIn } from '../../core/on-call/leaves';
import type { Pools } from '../../definition/pools';
import { scheduleNoticeId, scheduleNoticeKey, swapNoticeKey } from '../../notify/keys';
import { SCHEDULE_BUTTONS } from '../../notify/slack/schedule-buttons';
import { textsOf } from '../../notify/texts';
import type { Schedule, ScheduleEvent, ShiftSwap } from '../../schema/schedule-schema';
import type { Assignments } from '../../store/assignments';
import { type StoredSchedule, scheduleCodec } from '../../store/schedule-store';
import type { LeaveHandOver } from '../absence/going-away';
import { buildGoingAwayContent } from '../absence/message';
import { isEdit, toScheduleAuditEntry } from '../history';
import type { ScheduleChanges } from '../schedule-changes';
import type { UserGroups } from '../slack/user-groups';
import { announcesTurn, closingEmailFor, newDutyStartOf, scheduleNoticeTypeOf } from './notices';
import { REFUSALS } from './refusals';
import { OUTDATED_CONTENT, type ScheduleContent, withDoNotDisturbNote } from './words';

type Deps = Pick<Ports, 'store' | 'clock' | 'log'> & {
  notify: Notify;
  directory: Pick<Directory, 'find'>;
  changes: Pick<ScheduleChanges, 'reviewIfDue'>;
  answers: LateAnswers;
  pools: Pick<Pools, 'load'>;
  assignments: Pick<Assignments, 'queueReview'>;
  goingAway: Pick<LeaveHandOver, 'prepareMessage' | 'correctNotices'>;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  userGroups: Pick<UserGroups, 'update'>;
  /** The URL of Baton's global page in Jira. */
  pageUrl: () => Promise<string>;
};

/** Connects on-call schedules to delivery: relays a schedule's events, and supplies the content of its messages. */
export function createScheduleNotifier(deps: Deps): Notifier {
  const { store, clock, log, notify, changes, pools, assignments, userGroups } = deps;
  const records = createRecords({ store, clock, codec: scheduleCodec });
  const pageUrl = lazily(deps.pageUrl);
  const loadPoolName = async (record: string): Promise<string> =>
    (await pools.load(poolIdOf(record)))?.name ?? 'Archived pool';

  function snapshotOf({ id, sequence, state, submitted }: StoredSchedule, poolName: string): Snapshot {
    const at = clock.now();
    const noticeContentOf = (planned: PlannedNotification): ScheduleContent | undefined =>
      scheduleNoticeTypeOf(planned)?.content(state, planned, at);
    const isAwaited = (planned: PlannedNotification): boolean => noticeContentOf(planned)?.buttons !== undefined;
    const isObsolete = (planned: PlannedNotification): boolean =>
      scheduleNoticeTypeOf(planned)?.isObsolete(noticeContentOf(planned)) ?? true;

    async function buildLeaveContent(row: PlannedNotification): Promise<ScheduleContent> {
      const notice = leaveNoticesIn(state.notices).find((each) => each.id === scheduleNoticeId(row));
      if (notice === undefined) return OUTDATED_CONTENT;
      const duties = await deps.goingAway.prepareMessage(state.pool, notice);
      return duties === undefined ? OUTDATED_CONTENT : buildGoingAwayContent(deps.access, notice.to, duties);
    }

    async function withPoolLink(content: ScheduleContent, path: string): Promise<ScheduleContent> {
      return { ...content, about: poolName, link: { name: poolName, url: `${await pageUrl()}/${path}` } };
    }

    async function buildContent(planned: PlannedNotification, medium: 'slack' | 'email'): Promise<ScheduleContent> {
      if (planned.topic === 'going-away') return withPoolLink(await buildLeaveContent(planned), 'settings');
      const { tab = 'on-call', ended } = scheduleNoticeTypeOf(planned) ?? {};
      const path = `pools/${state.pool}/${tab}`;
      const content = noticeContentOf(planned);
      if (content === undefined) return withPoolLink(ended?.(state) ?? OUTDATED_CONTENT, path);
      const needsWarning = medium === 'slack' && announcesTurn(state, planned);
      return withPoolLink(needsWarning ? withDoNotDisturbNote(content) : content, path);
    }

    return {
      record: id,
      sequence,
      submitted,
      groupOf: () => undefined,
      obsoleteReason: (planned) => (isObsolete(planned) ? 'settled-before-sent' : undefined),
      isAwaited,
      closingEmailFor: (notice) => closingEmailFor(state, notice),
      workingHoursFor: (planned) =>
        scheduleNoticeTypeOf(planned)?.waitsForWorkingHours ? officeHoursIn('UTC') : undefined,
      isUrgent: (planned) =>
        scheduleNoticeTypeOf(planned)?.isUrgent === true || (newDutyStartOf(state, planned) ?? NEVER) <= at,
      deadlineOf: (planned) => newDutyStartOf(state, planned),
      accountsIn: (all) => all.flatMap(({ recipient }) => recipient ?? []).map(toAccountId),
      texts: textsOf(deps.directory, SCHEDULE_BUTTONS, buildContent),
    };
  }

  async function relay(record: string): Promise<void> {
    const poolName = await loadPoolName(record);
    await createRelay({
      records,
      log,
      explain: (stored, entry) => toScheduleAuditEntry(stored.id, entry, poolName),
      async dispatchEvents(stored, outbox) {
        for (const { event } of outbox) {
          if (event.type !== 'swap.refused' || event.submission === undefined) continue;
          await deps.answers.refuse(event.submission, { text: () => REFUSALS[event.because] });
        }
        // An edit may change who is on call, so the router looks at the pool's work again.
        if (outbox.some(({ event }) => isEdit(event))) await assignments.queueReview({ pool: stored.state.pool });
        await notify(withCause(outbox, snapshotOf(stored, poolName)), plan(stored.state, outbox));
      },
    }).run(record);
  }

  /** The sweep also queues schedules that are due for review. The outbox is relayed even if the review fails. */
  async function reviewAndRelay(record: string): Promise<void> {
    const stored = await records.load(record);
    if (stored === undefined) return;
    try {
      await changes.reviewIfDue(stored);
      if (stored.state.userGroup !== undefined) await userGroups.update(stored.state.pool);
      await deps.goingAway.correctNotices(stored.state);
    } finally {
      await relay(record);
    }
  }

  return {
    async snapshot(record) {
      const stored = await records.load(record);
      return stored && snapshotOf(stored, await loadPoolName(record));
    },
    prepareRelay: async () => reviewAndRelay,
  };
}

const requestOf = ({ id, to }: ShiftSwap): PlannedNotification => swapNoticeKey('swap-request', to, id);
const outcomeOf = ({ id, by }: ShiftSwap): PlannedNotification => swapNoticeKey('swap-outcome', by, id);

function plan({ notices }: Schedule, outbox: readonly OutboxEntry<ScheduleEvent>[]): NotificationPlan {
  const swapsIn = (type: ScheduleEvent['type']): readonly ShiftSwap[] =>
    outbox.flatMap(({ event }) => (event.type === type && 'swap' in event ? [event.swap] : []));
  const ended = swapsIn('swap.ended');
  const endedWithOutcome = ended.filter(({ status }) => status !== 'cancelled' && status !== 'expired');
  // A notice's ID is the sequence number of the event that caused it.
  const newNotices = notices
    .filter(({ id }) => outbox.some(({ sequence }) => sequence === id))
    .map(({ topic, to, id }) => scheduleNoticeKey(topic, to, id));
  const correctedReminders = outbox.flatMap(({ event }) =>
    event.type === 'reminder.corrected' ? [scheduleNoticeKey('shift-ahead', event.who, event.id)] : [],
  );
  const correctedGroupNotices = outbox.flatMap(({ event }) =>
    event.type === 'user-group.corrected' ? [scheduleNoticeKey('user-group', event.who, event.id)] : [],
  );
  const correctedLeaves = outbox.flatMap(({ event }) =>
    event.type === 'leave.corrected' ? [scheduleNoticeKey('going-away', event.who, event.id)] : [],
  );
  return {
    created: [...swapsIn('swap.requested').map(requestOf), ...endedWithOutcome.map(outcomeOf), ...newNotices],
    updated: [...ended.map(requestOf), ...correctedReminders, ...correctedGroupNotices, ...correctedLeaves],
  };
}
