import type { AccountId, Instant } from '../../../base/shared/brand';
import { entryOf } from '../../../base/shared/parse';
import { CLOSING_EMAIL, type PlannedNotification } from '../../../messaging/core/model';
import { statusAt } from '../../core/on-call/swaps';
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
} from './words';

type Topic = ScheduleNotice['topic'] | 'swap-request' | 'swap-outcome' | typeof CLOSING_EMAIL;

/** Returns undefined if the notice is no longer relevant. */
type Content = (schedule: Schedule, notice: PlannedNotification, at: Instant) => ScheduleContent | undefined;

/**
 * Every message about a schedule is a notice. The core decides who gets one, and `plan.ts` adds the notices for swaps.
 */
type NoticeType = {
  /** The notice's name in the notification history. */
  readonly label: string;
  /** Whether the message can be updated after it has been sent. */
  readonly isKept: boolean;
  /** Whether an unsent notice is no longer needed. */
  readonly isSettled: (content: ScheduleContent | undefined) => boolean;
  readonly content: Content;
  /** Set if the notice is sent even during quiet hours. */
  readonly isUrgent?: true;
  /** The pool tab that the notice links to. By default, it links to the schedule. */
  readonly tab?: 'people';
};

const isOver: NoticeType['isSettled'] = (content) => content === undefined;

/** Renders a notice that is stored in the schedule, as long as it hasn't expired. */
const stored =
  <T extends ScheduleNotice['topic']>(
    topic: T,
    content: (notice: ScheduleNotice & { topic: T }, schedule: Schedule) => ScheduleContent | undefined,
  ): Content =>
  (schedule, { round, recipient }, at) => {
    const notice = schedule.notices
      .filter((each): each is ScheduleNotice & { topic: T } => each.topic === topic)
      .find(({ id, to, until }) => id === round && to === recipient && at < until);
    return notice && content(notice, schedule);
  };

const swapContent =
  (content: (swap: ShiftSwap) => ScheduleContent): Content =>
  ({ swaps }, { round }, at) => {
    const swap = swaps.find(({ id }) => id === round);
    return swap && content({ ...swap, status: statusAt(swap, at) });
  };

/** Keyed by topic. Topics are stored with the notification, so they must never change. */
const NOTICES: Record<Topic, NoticeType> = {
  'shift-started': {
    label: 'Shift started',
    isKept: false,
    isSettled: isOver,
    isUrgent: true,
    content: stored('shift-started', shiftStarted),
  },
  'shift-ahead': {
    label: 'Shift reminder',
    isKept: true,
    isSettled: isOver,
    content: stored('shift-ahead', shiftsAhead),
  },
  'shifts-changed': {
    label: 'Shifts changed',
    isKept: false,
    isSettled: isOver,
    content: stored('shifts-changed', shiftsChanged),
  },
  gap: {
    label: 'Nobody on call',
    isKept: false,
    isSettled: isOver,
    content: stored('gap', ({ standsInFor }, schedule) => gapsFound(schedule, standsInFor)),
  },
  'new-lead': {
    label: 'New lead',
    isKept: false,
    isSettled: isOver,
    tab: 'people',
    content: stored('new-lead', () => onCallCatalog.say('new-lead')),
  },
  'set-away': {
    label: 'Marked as away',
    isKept: false,
    isSettled: isOver,
    tab: 'people',
    content: stored('set-away', absenceChanged),
  },
  'set-back': {
    label: 'Marked as back',
    isKept: false,
    isSettled: isOver,
    tab: 'people',
    content: stored('set-back', absenceChanged),
  },
  'going-away': {
    label: 'While you’re away',
    isKept: true,
    isSettled: isOver,
    // The notifier replaces this with the person's work and shifts, which the schedule doesn't hold.
    content: stored('going-away', () => OUTDATED_CONTENT),
  },
  'swap-request': {
    label: 'Swap requested',
    isKept: true,
    isSettled: (content) => content?.buttons === undefined,
    content: swapContent(swapRequestContent),
  },
  'swap-outcome': {
    label: 'Outcome of a swap request',
    isKept: true,
    isSettled: isOver,
    content: swapContent(swapOutcomeContent),
  },
  [CLOSING_EMAIL]: {
    label: 'Request closed',
    isKept: false,
    isSettled: isOver,
    content: swapContent(swapRequestContent),
  },
};

const UNANSWERED: readonly ShiftSwap['status'][] = ['cancelled', 'expired', 'outdated'];

/** A person who accepted or declined a swap knows how it ended, so they get no closing email. */
export function closingEmailFor(
  { swaps }: Schedule,
  { topic, round }: PlannedNotification,
): PlannedNotification | undefined {
  const swap = topic === 'swap-request' ? swaps.find(({ id }) => id === round) : undefined;
  return swap && UNANSWERED.includes(swap.status) ? noticeRow(CLOSING_EMAIL, swap.to, swap.id) : undefined;
}

/** Undefined for notifications that are not notices of a schedule. */
export const noticeTypeOf = ({ topic }: Pick<PlannedNotification, 'topic'>): NoticeType | undefined =>
  entryOf(NOTICES, topic);

/** `round` is the ID of the stored notice or of the swap. */
export const noticeRow = (topic: Topic, recipient: AccountId, round: number): PlannedNotification => ({
  kind: 'notice',
  step: 0,
  topic,
  recipient,
  round,
  isKept: NOTICES[topic].isKept || undefined,
});
