import type { AccountId } from '../../base/shared/brand';
import { entryOf } from '../../base/shared/parse';
import { CLOSING_EMAIL, type PlannedNotification } from '../../messaging/core/model';
import { deferralOf, hasBegun, isOnCallWork, spaceKeyOf, waitsForOthers } from '../core/assignment';
import { isUnstarted } from '../core/waiting/not-yet';
import type { Assignment } from '../schema/assignment-schema';
import type { AssignmentEvent } from '../schema/event-schema';
import { workCatalog } from './catalog';
import { type AssignmentTopic, eventSequence } from './keys';
import type { WorkContent } from './messages/content';
import {
  cannotAssignNotice,
  choiceRefusedNotice,
  holderGoneNotice,
  movedNotice,
  notReleasedNotice,
  notStartedNotice,
  reassignedNotice,
  unstartedApprovalNotice,
  warningNotice,
} from './messages/notice';
import { lapsedAsksOf } from './planning/closing';
import { poolNameOf } from './words';

/** A notice informs one person without offering them work. `planning/event-rules.ts` says who gets it, and when. */
type NoticeType = {
  /** The notice's name in the notification history. */
  readonly label: string;
  /** Whether the notice is sent during quiet hours too. */
  readonly isUrgent?: (assignment: Assignment) => boolean;
  /** Whether an unsent notice is no longer needed. */
  readonly isObsolete: (assignment: Assignment, notice: PlannedNotification) => boolean;
  /** Set for a notice about a state, which reads "Resolved" once it is obsolete. */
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
    isObsolete: (assignment, { recipient }) => isClosed(assignment) || assignment.holder?.id === recipient,
    content: reassignedNotice,
  },
  moved: {
    label: 'Work item moved',
    // A newer ask already tells the former holder where the work item is.
    isObsolete: (assignment, notice) =>
      isClosed(assignment) ||
      assignment.asks.some((ask) => ask.to === notice.recipient && ask.round > eventSequence(notice)),
    content: movedNotice,
  },
  'holder-gone': {
    label: 'Reassigned',
    isObsolete: isClosed,
    content: holderGoneNotice,
  },
  'not-accepted': {
    label: 'Still assigned to you',
    isObsolete: (assignment, { recipient }) =>
      isClosed(assignment) || assignment.holder?.id !== recipient || assignment.search !== undefined,
    content: (assignment) => say('not-accepted', { pool: poolNameOf(assignment) }),
  },
  'not-started': {
    label: 'Work not started',
    isUrgent: isOnCallWork,
    isObsolete: (assignment) =>
      isClosed(assignment) ||
      !assignment.holder?.startClock?.isOverdue ||
      assignment.holder.startClock.type === 'stopped' ||
      hasBegun(assignment) ||
      waitsForOthers(assignment),
    ends: true,
    content: notStartedNotice,
  },
  'sla-warning': {
    label: 'SLA at risk',
    isUrgent: isOnCallWork,
    isObsolete: (assignment, { recipient }) =>
      isClosed(assignment) ||
      waitsForOthers(assignment) ||
      assignment.holder?.id !== recipient ||
      assignment.attention?.warned !== recipient,
    ends: true,
    content: warningNotice,
  },
  'still-waiting': {
    label: 'Work still waiting',
    isObsolete: (assignment) => deferralOf(assignment) === undefined,
    ends: true,
    content: warningNotice,
  },
  refused: {
    label: 'Not assigned',
    isObsolete: isClosed,
    ends: true,
    content: choiceRefusedNotice,
  },
  'not-released': {
    label: 'Assignee not removed',
    isObsolete: isClosed,
    ends: true,
    content: notReleasedNotice,
  },
  'unstarted-approval': {
    label: 'Approval not started',
    isObsolete: (assignment) => !deferralOf(assignment)?.approvals?.some(isUnstarted),
    ends: true,
    content: unstartedApprovalNotice,
  },
  forbidden: {
    label: 'Access needed',
    isObsolete: ({ write }) => write?.status === 'done',
    ends: true,
    content: cannotAssignNotice,
  },
  'cannot-browse': {
    label: 'Routing stopped',
    isObsolete: ({ postponed }) => !postponed?.isHidden,
    ends: true,
    content: ({ item }) => say('cannot-browse', { space: spaceKeyOf(item) }),
  },
  'not-reached': {
    label: 'Assignee not reached',
    ends: true,
    isObsolete: isClosed,
  },
  [CLOSING_EMAIL]: {
    label: 'Request closed',
    isObsolete: (assignment, { recipient }) => lapsedAsksOf(assignment, recipient).length === 0,
  },
} satisfies Record<AssignmentTopic, NoticeType>;

export type AssignmentNotice = {
  readonly topic: AssignmentTopic;
  readonly to: AccountId;
  /** `to` gets the notice as the lead, so their stand-ins get it while they are away. */
  readonly isForLead?: boolean;
};

/** Undefined for notifications that are not notices of an assignment. */
export const noticeTypeOf = ({ topic }: Pick<PlannedNotification, 'topic'>): NoticeType | undefined =>
  entryOf<NoticeType>(NOTICES, topic);
