import type { Instant } from '../../../base/shared/brand';
import { entryOf } from '../../../base/shared/parse';
import { CLOSING_EMAIL, type PlannedNotification } from '../../../messaging/core/model';
import { statusAt } from '../../core/on-call/swaps';
import { type ScheduleTopic, scheduleNoticeId, swapIdOf, swapNoticeKey } from '../../notify/keys';
import type { Schedule, ScheduleNotice, ShiftSwap } from '../../schema/schedule-schema';
import { onCallCatalog } from './catalog';
import {
  absenceChanged,
  gapsFound,
  OUTDATED_CONTENT,
  type ScheduleContent,
  shiftStarted,
  shiftsAhead,
  shiftsChanged,
  swapOutcomeContent,
  swapRequestContent,
  userGroupFailed,
  userGroupNoticeEnded,
} from './words';

/** Returns undefined if the notice is no longer relevant. */
type Content = (schedule: Schedule, notice: PlannedNotification, at: Instant) => ScheduleContent | undefined;

/**
 * Every message about a schedule is a notice. The core decides who gets one, and `notifier.ts` adds the notices for
 * swaps.
 */
type NoticeType = {
  /** The notice's name in the notification history. */
  readonly label: string;
  /** Whether an unsent notice is no longer needed. */
  readonly isObsolete: (content: ScheduleContent | undefined) => boolean;
  readonly content: Content;
  /** What a sent notice says once it has no content. By default, it says that it is out of date. */
  readonly ended?: (schedule: Schedule) => ScheduleContent;
  /** Whether delivery holds the notice until its reader's office hours. The schedule times its own reminders. */
  readonly waitsForWorkingHours: boolean;
  /** Set if the notice is sent even during quiet hours. */
  readonly isUrgent?: true;
  /** The pool tab that the notice links to. By default, it links to the schedule. */
  readonly tab?: 'people';
};

const hasNoContent: NoticeType['isObsolete'] = (content) => content === undefined;

/** Renders a notice that is stored in the schedule, as long as it hasn't expired. */
const storedNoticeContent =
  <T extends ScheduleNotice['topic']>(
    topic: T,
    content: (notice: ScheduleNotice & { topic: T }, schedule: Schedule) => ScheduleContent | undefined,
  ): Content =>
  (schedule, row, at) => {
    const notice = schedule.notices
      .filter((candidate): candidate is ScheduleNotice & { topic: T } => candidate.topic === topic)
      .find(({ id, to, until }) => id === scheduleNoticeId(row) && to === row.recipient && at < until);
    return notice && content(notice, schedule);
  };

const swapContent =
  (content: (swap: ShiftSwap) => ScheduleContent): Content =>
  ({ swaps }, row, at) => {
    const swap = swaps.find(({ id }) => id === swapIdOf(row));
    return swap && content({ ...swap, status: statusAt(swap, at) });
  };

/** Keyed by topic. Topics are stored with the notification, so they must never change. */
const NOTICES: Record<ScheduleTopic, NoticeType> = {
  'shift-started': {
    label: 'Shift started',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    isUrgent: true,
    content: storedNoticeContent('shift-started', shiftStarted),
  },
  'shift-ahead': {
    label: 'Shift reminder',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    content: storedNoticeContent('shift-ahead', shiftsAhead),
  },
  'shifts-changed': {
    label: 'Shifts changed',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    content: storedNoticeContent('shifts-changed', shiftsChanged),
  },
  gap: {
    label: 'Nobody on call',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    content: storedNoticeContent('gap', ({ standsInFor }, schedule) => gapsFound(schedule, standsInFor)),
  },
  'user-group': {
    label: 'On-call group not updated',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    content: storedNoticeContent('user-group', userGroupFailed),
    ended: userGroupNoticeEnded,
  },
  'new-lead': {
    label: 'New lead',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    tab: 'people',
    content: storedNoticeContent('new-lead', () => onCallCatalog.say('new-lead')),
  },
  'set-away': {
    label: 'Marked as away',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    tab: 'people',
    content: storedNoticeContent('set-away', absenceChanged),
  },
  'set-back': {
    label: 'Marked as back',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    tab: 'people',
    content: storedNoticeContent('set-back', absenceChanged),
  },
  'going-away': {
    label: 'While you’re away',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    // The notifier replaces this with the person's work and shifts, which the schedule doesn't hold.
    content: storedNoticeContent('going-away', () => OUTDATED_CONTENT),
  },
  'swap-request': {
    label: 'Swap requested',
    waitsForWorkingHours: false,
    // A request has buttons only while it is open.
    isObsolete: (content) => content?.buttons === undefined,
    content: swapContent(swapRequestContent),
  },
  'swap-outcome': {
    label: 'Outcome of a swap request',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    content: swapContent(swapOutcomeContent),
  },
  [CLOSING_EMAIL]: {
    label: 'Request closed',
    waitsForWorkingHours: false,
    isObsolete: hasNoContent,
    content: swapContent(swapRequestContent),
  },
};

/**
 * When a shift begins that the reader may know of only from this notice. Quiet hours must not hold the notice beyond
 * that time, because a backup gets no message when their shift starts.
 */
export function newDutyStartOf({ notices, swaps }: Schedule, row: PlannedNotification): Instant | undefined {
  if (row.topic === 'swap-outcome')
    return swaps.find(({ id, status }) => id === swapIdOf(row) && status === 'accepted')?.inReturn?.from;
  const notice = notices.find(({ id, to }) => id === scheduleNoticeId(row) && to === row.recipient);
  if (notice?.topic === 'shift-ahead') return notice.shifts.find(({ isBackup }) => isBackup)?.from;
  if (notice?.topic !== 'shifts-changed') return undefined;
  return notice.changes.find(({ person, isBackup }) => isBackup && person === notice.to)?.from;
}

/** Whether the message tells its reader of a turn. That is the reminder, or else the message that takes its place. */
export function announcesTurn({ notices, swaps }: Schedule, row: PlannedNotification): boolean {
  const reader = row.recipient;
  if (row.topic === 'swap-request' || row.topic === 'swap-outcome') {
    const swap = swaps.find(({ id, status }) => id === swapIdOf(row) && status === 'accepted');
    return swap !== undefined && (swap.to === reader || swap.inReturn !== undefined);
  }
  const ownNotices = notices.filter(({ to }) => to === reader);
  const notice = ownNotices.find(({ id, topic }) => id === scheduleNoticeId(row) && topic === row.topic);
  if (notice?.topic === 'shift-started') return !ownNotices.some(namesComingTurn);
  return notice !== undefined && namesComingTurn(notice);
}

function namesComingTurn(notice: ScheduleNotice): boolean {
  if (notice.topic === 'shifts-changed') return notice.changes.some(({ person }) => person === notice.to);
  return notice.topic === 'shift-ahead';
}

const UNANSWERED: readonly ShiftSwap['status'][] = ['cancelled', 'expired', 'outdated'];

/** A person who accepted or declined a swap knows how it ended, so they get no closing email. */
export function closingEmailFor({ swaps }: Schedule, row: PlannedNotification): PlannedNotification | undefined {
  const swap = row.topic === 'swap-request' ? swaps.find(({ id }) => id === swapIdOf(row)) : undefined;
  return swap && UNANSWERED.includes(swap.status) ? swapNoticeKey(CLOSING_EMAIL, swap.to, swap.id) : undefined;
}

/** Undefined for notifications that are not notices of a schedule. */
export const scheduleNoticeTypeOf = ({ topic }: Pick<PlannedNotification, 'topic'>): NoticeType | undefined =>
  entryOf(NOTICES, topic);
