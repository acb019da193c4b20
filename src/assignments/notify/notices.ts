import type { AccountId } from '../../base/shared/brand';
import { entryOf } from '../../base/shared/parse';
import { CLOSING_EMAIL, type Notification, type PlannedNotification } from '../../messaging/core/model';
import {
  deferralOf,
  hasBegun,
  isArchived,
  isOnCallWork,
  offerOf,
  spaceKeyOf,
  waitsForOthers,
} from '../core/assignment';
import { mayWakePeople } from '../core/urgent/state';
import { awaitsStart } from '../core/waiting/not-yet';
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
  /**
   * Whether delivery holds the notice until its reader's office hours. The router times its reminders itself, by the
   * hours of the pool and its members, and the next step follows whether or not they were read.
   */
  readonly waitsForWorkingHours: boolean;
  /** Whether the notice is sent during quiet hours too. */
  readonly isUrgent?: (assignment: Assignment) => boolean;
  /** Whether an unsent notice is no longer needed. */
  readonly isObsolete: (assignment: Assignment, notice: PlannedNotification) => boolean;
  /**
   * A notice that names a state, or asks for something, reads "No action needed" once that has ended: when it is obsolete, or
   * else when this function says so. One that `never` ends only reports what happened. `with-refusals` also ends with
   * its space's refusals (`refused-assignees.ts`).
   */
  readonly end:
    | 'when-obsolete'
    | 'with-refusals'
    | 'never'
    | ((assignment: Assignment, notice: Notification) => boolean);
  /** Replaces "This notice no longer applies" if the end doesn't prove that. */
  readonly endedContent?: (assignment: Assignment) => WorkContent;
  /** Omitted if the notice is triggered by another notification instead of an event. */
  readonly content?: (assignment: Assignment, event: AssignmentEvent, reader: AccountId) => WorkContent;
};

const { say } = workCatalog;

/** No one can act on archived work either. */
const isClosed = (assignment: Assignment): boolean => assignment.closed !== undefined || isArchived(assignment);

const isStillForOnCall = (assignment: Assignment): boolean => isOnCallWork(assignment) && mayWakePeople(assignment);

const hasNewHolder = ({ holder }: Assignment, { createdAt }: Notification): boolean =>
  holder !== undefined && holder.since > createdAt;

/** Whether the person whom Baton couldn't reach has taken up the work after all, or someone else has it. */
function isReachedOrReplaced(assignment: Assignment, { failure }: Notification): boolean {
  const { holder, asks } = assignment;
  const person = failure?.recipient;
  if (holder === undefined) return false;
  if (holder.id !== person) return offerOf(assignment)?.to !== person;
  return hasBegun(assignment) || asks.some(({ round, isAccepted }) => round === holder.round && isAccepted);
}

/** Keyed by topic. Topics are stored with the notification, so they must never change. */
export const NOTICES = {
  reassigned: {
    label: 'Reassigned',
    waitsForWorkingHours: false,
    isObsolete: (assignment, { recipient }) => isClosed(assignment) || assignment.holder?.id === recipient,
    end: 'never',
    content: reassignedNotice,
  },
  moved: {
    label: 'Work item moved',
    waitsForWorkingHours: false,
    // A newer ask already tells the former holder where the work item is.
    isObsolete: (assignment, notice) =>
      isClosed(assignment) ||
      assignment.asks.some((ask) => ask.to === notice.recipient && ask.round > eventSequence(notice)),
    end: 'never',
    content: movedNotice,
  },
  'holder-gone': {
    label: 'Reassigned',
    waitsForWorkingHours: false,
    isObsolete: isClosed,
    end: 'never',
    content: holderGoneNotice,
  },
  'not-accepted': {
    label: 'Still assigned to you',
    waitsForWorkingHours: false,
    isObsolete: (assignment, { recipient }) =>
      isClosed(assignment) || assignment.holder?.id !== recipient || assignment.search !== undefined,
    end: 'when-obsolete',
    content: (assignment) => say('not-accepted', { pool: poolNameOf(assignment) }),
  },
  'not-started': {
    label: 'Work not started',
    waitsForWorkingHours: false,
    isUrgent: isStillForOnCall,
    isObsolete: (assignment) =>
      isClosed(assignment) ||
      !assignment.holder?.startClock?.isOverdue ||
      assignment.holder.startClock.type === 'stopped' ||
      hasBegun(assignment) ||
      waitsForOthers(assignment),
    end: 'when-obsolete',
    content: notStartedNotice,
  },
  'sla-warning': {
    label: 'SLA at risk',
    waitsForWorkingHours: false,
    isUrgent: isStillForOnCall,
    isObsolete: (assignment, { recipient }) =>
      isClosed(assignment) ||
      waitsForOthers(assignment) ||
      assignment.holder?.id !== recipient ||
      assignment.attention?.warned !== recipient,
    end: 'when-obsolete',
    content: warningNotice,
  },
  'still-waiting': {
    label: 'Work still waiting',
    waitsForWorkingHours: false,
    isObsolete: (assignment) => deferralOf(assignment) === undefined,
    end: 'when-obsolete',
    content: warningNotice,
  },
  refused: {
    label: 'Not assigned',
    waitsForWorkingHours: false,
    isObsolete: isClosed,
    end: hasNewHolder,
    content: choiceRefusedNotice,
  },
  'not-released': {
    label: 'Assignee not removed',
    waitsForWorkingHours: false,
    isObsolete: isClosed,
    end: hasNewHolder,
    content: notReleasedNotice,
  },
  'unstarted-approval': {
    label: 'Approval not started',
    waitsForWorkingHours: false,
    isObsolete: (assignment) => !awaitsStart(deferralOf(assignment)),
    end: 'when-obsolete',
    content: unstartedApprovalNotice,
  },
  forbidden: {
    label: 'Access needed',
    waitsForWorkingHours: false,
    isObsolete: ({ withdrawn }) => withdrawn === 'space-archived',
    end: 'with-refusals',
    content: cannotAssignNotice,
  },
  'cannot-browse': {
    label: 'Routing stopped',
    waitsForWorkingHours: false,
    isObsolete: ({ postponed }) => !postponed?.isHidden,
    end: 'when-obsolete',
    content: ({ item }) => say('cannot-browse', { space: spaceKeyOf(item) }),
    // The notice also stands for the other work items that were hidden on its day.
    endedContent: ({ item }) => say('cannot-browse-ended', { space: spaceKeyOf(item) }),
  },
  'not-reached': {
    label: 'Assignee not reached',
    waitsForWorkingHours: false,
    isObsolete: isClosed,
    end: isReachedOrReplaced,
  },
  [CLOSING_EMAIL]: {
    label: 'Request closed',
    waitsForWorkingHours: false,
    isObsolete: (assignment, { recipient }) => lapsedAsksOf(assignment, recipient).length === 0,
    end: 'never',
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
