import type { AccountId } from '../../base/shared/brand';
import { entryOf } from '../../base/shared/parse';
import { CLOSING_EMAIL, type PlannedNotification } from '../../messaging/core/model';
import { deferralOf, hasBegun, spaceKeyOf, waitsForOthers } from '../core/assignment';
import { isUnstarted } from '../core/waiting/not-yet';
import type { Assignment } from '../schema/assignment-schema';
import type { AssignmentEvent } from '../schema/event-schema';
import { workCatalog } from './catalog';
import type { WorkContent } from './messages/content';
import {
  forbidden,
  holderGone,
  moved,
  notReleased,
  notStarted,
  reassigned,
  refused,
  unstartedApproval,
  warned,
} from './messages/notice';
import { lapsedAsksOf } from './planning/closing';
import { poolNameOf } from './words';

/** A notice informs one person without offering them work. `planning/event-rules.ts` says who gets it, and when. */
type NoticeType = {
  /** The notice's name in the notification history. */
  readonly label: string;
  /** Whether the message can be updated after it has been sent. */
  readonly isKept: boolean;
  /** Whether the notice is sent during quiet hours too. */
  readonly isUrgent?: (assignment: Assignment) => boolean;
  /** Whether an unsent notice is no longer needed. */
  readonly isSettled: (assignment: Assignment, notice: PlannedNotification) => boolean;
  /** Set for a notice about a state, which reads "Resolved" once it is settled. */
  readonly ends?: true;
  /** Omitted if the notice is triggered by another notification instead of an event. */
  readonly content?: (assignment: Assignment, event: AssignmentEvent, reader: AccountId) => WorkContent;
};

const { say } = workCatalog;

const isClosed = ({ closed }: Assignment): boolean => closed !== undefined;

/** Keyed by topic. Topics are stored with the notification, so they must never change. */
const NOTICES = {
  reassigned: {
    label: 'Reassigned',
    isKept: false,
    isSettled: (assignment, { recipient }) => isClosed(assignment) || assignment.holder?.id === recipient,
    content: reassigned,
  },
  moved: {
    label: 'Work item moved',
    isKept: false,
    // A newer ask already tells the former holder where the work item is.
    isSettled: (assignment, { recipient, round }) =>
      isClosed(assignment) || assignment.asks.some((ask) => ask.to === recipient && ask.round > round),
    content: moved,
  },
  'holder-gone': {
    label: 'Reassigned',
    isKept: false,
    isSettled: isClosed,
    content: holderGone,
  },
  'not-accepted': {
    label: 'Still assigned to you',
    isKept: false,
    isSettled: (assignment, { recipient }) =>
      isClosed(assignment) || assignment.holder?.id !== recipient || assignment.search !== undefined,
    content: (assignment) => say('not-accepted', { pool: poolNameOf(assignment) }),
  },
  'not-started': {
    label: 'Work not started',
    isKept: false,
    isUrgent: ({ routing }) => routing?.isOnCall === true,
    isSettled: (assignment) =>
      isClosed(assignment) ||
      !assignment.holder?.startClock?.isOverdue ||
      assignment.holder.startClock.type === 'stopped' ||
      hasBegun(assignment) ||
      waitsForOthers(assignment),
    ends: true,
    content: notStarted,
  },
  'sla-warning': {
    label: 'SLA at risk',
    isKept: false,
    isUrgent: ({ routing }) => routing?.isOnCall === true,
    isSettled: (assignment, { recipient }) =>
      isClosed(assignment) ||
      waitsForOthers(assignment) ||
      assignment.holder?.id !== recipient ||
      assignment.attention?.warned !== recipient,
    ends: true,
    content: warned,
  },
  'still-waiting': {
    label: 'Work still waiting',
    isKept: false,
    isSettled: (assignment) => deferralOf(assignment) === undefined,
    ends: true,
    content: warned,
  },
  refused: {
    label: 'Not assigned',
    isKept: false,
    isSettled: isClosed,
    ends: true,
    content: refused,
  },
  'not-released': {
    label: 'Assignee not removed',
    isKept: false,
    isSettled: isClosed,
    ends: true,
    content: notReleased,
  },
  'unstarted-approval': {
    label: 'Approval not started',
    isKept: false,
    isSettled: (assignment) => !deferralOf(assignment)?.approvals?.some(isUnstarted),
    ends: true,
    content: unstartedApproval,
  },
  forbidden: {
    label: 'Access needed',
    isKept: false,
    isSettled: () => false,
    content: forbidden,
  },
  'cannot-browse': {
    label: 'Routing stopped',
    isKept: false,
    isSettled: ({ postponed }) => !postponed?.isHidden,
    ends: true,
    content: ({ item }) => say('cannot-browse', { space: spaceKeyOf(item) }),
  },
  'not-reached': {
    label: 'Assignee not reached',
    ends: true,
    isKept: false,
    isSettled: isClosed,
  },
  [CLOSING_EMAIL]: {
    label: 'Request closed',
    isKept: false,
    isSettled: (assignment, { recipient }) => lapsedAsksOf(assignment, recipient).length === 0,
  },
} satisfies Record<string, NoticeType>;

export type AssignmentNotice = {
  readonly topic: keyof typeof NOTICES;
  readonly to: AccountId;
  /** `to` gets the notice as the lead, so their stand-ins get it while they are away. */
  readonly isForLead?: boolean;
};

/** Undefined for notifications that are not notices of an assignment. */
export const noticeTypeOf = ({ topic }: Pick<PlannedNotification, 'topic'>): NoticeType | undefined =>
  entryOf<NoticeType>(NOTICES, topic);

/** The round of a notice about an event is the event's sequence number. */
export const noticeRow = ({ topic, to }: AssignmentNotice, round: number): PlannedNotification => ({
  kind: 'notice',
  step: 0,
  round,
  topic,
  recipient: to,
  isKept: NOTICES[topic].isKept || undefined,
});
