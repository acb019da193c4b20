import { entryOf } from '../../base/shared/parse';
import { CLOSING_EMAIL } from '../../messaging/core/model';

/** The topics of an approval's notices. They are stored, and must never change. `notices.ts` has their texts and rules. */

export type ReaderRole =
  'requester' | 'approver' | 'delegator' | 'moderator' | 'editor' | 'page-owner' | 'informed' | 'definition-owner';

type TopicTraits = {
  /** The roles in which people get the notice. Its email gives as its reason the first one that its reader has. */
  readonly to: readonly ReaderRole[];
  /**
   * True for a notice that comes from a schedule, and false for one that reports an event or a fault. With
   * `if-reminder`, the first notice goes at once, and the reminders of it wait.
   */
  readonly waitsForWorkingHours: boolean | 'if-reminder';
  /** The notice is kept up to date after it is sent. */
  readonly isKept?: true;
  /** The notice can report an edit that was made after the approval was archived. */
  readonly reportsEdit?: true;
};

/** The definition's owner acts for a requester who has only the portal. */
const REQUESTER = ['requester', 'definition-owner'] as const;
/** A page's owner looks after the requests that no one made by hand. */
const CONTACT = ['requester', 'page-owner', 'definition-owner'] as const;
const REQUESTER_AND_EDITORS = ['requester', 'editor', 'definition-owner'] as const;
const CONTACT_AND_EDITORS = ['requester', 'page-owner', 'editor', 'definition-owner'] as const;

export const TOPICS = {
  outcome: { to: CONTACT, waitsForWorkingHours: false },
  [CLOSING_EMAIL]: { to: ['approver'], waitsForWorkingHours: false },
  'changes-requested': { to: REQUESTER_AND_EDITORS, waitsForWorkingHours: 'if-reminder' },
  'one-rejection': { to: CONTACT, waitsForWorkingHours: false },
  'vote-closable': { to: ['moderator'], waitsForWorkingHours: false, isKept: true },
  'vote-turn': { to: ['moderator'], waitsForWorkingHours: 'if-reminder', isKept: true },
  question: { to: REQUESTER_AND_EDITORS, waitsForWorkingHours: 'if-reminder', isKept: true },
  'question-reminder': { to: REQUESTER_AND_EDITORS, waitsForWorkingHours: true, isKept: true },
  answer: { to: ['approver'], waitsForWorkingHours: false, isKept: true },
  deadlock: { to: CONTACT, waitsForWorkingHours: false, isKept: true },
  overdue: { to: CONTACT, waitsForWorkingHours: true },
  unavailable: { to: CONTACT, waitsForWorkingHours: false },
  'no-access': { to: CONTACT, waitsForWorkingHours: false },
  'cannot-check': { to: CONTACT, waitsForWorkingHours: false },
  'not-delivered': { to: REQUESTER, waitsForWorkingHours: false },
  'moderator-not-reached': { to: REQUESTER, waitsForWorkingHours: false },
  'action-failed': { to: REQUESTER, waitsForWorkingHours: false },
  'customer-not-told': { to: ['definition-owner'], waitsForWorkingHours: false },
  'reply-not-added': { to: ['definition-owner'], waitsForWorkingHours: false },
  'cannot-edit': { to: REQUESTER, waitsForWorkingHours: false },
  'wrong-mark': { to: REQUESTER, waitsForWorkingHours: false },
  'approver-no-access': { to: REQUESTER, waitsForWorkingHours: false },
  'moderator-no-access': { to: REQUESTER, waitsForWorkingHours: false },
  'decision-removed': { to: ['approver'], waitsForWorkingHours: false },
  'content-changed': {
    to: ['requester', 'approver', 'page-owner', 'definition-owner'],
    waitsForWorkingHours: false,
    isKept: true,
    reportsEdit: true,
  },
  'edit-waiting': { to: ['editor'], waitsForWorkingHours: false, isKept: true, reportsEdit: true },
  outdated: { to: CONTACT_AND_EDITORS, waitsForWorkingHours: 'if-reminder', isKept: true, reportsEdit: true },
  'still-open': { to: REQUESTER, waitsForWorkingHours: false },
  'not-approved': { to: CONTACT_AND_EDITORS, waitsForWorkingHours: false },
  'asked-again': { to: REQUESTER, waitsForWorkingHours: false, isKept: true },
  renewing: { to: CONTACT, waitsForWorkingHours: true },
  lapsed: { to: CONTACT, waitsForWorkingHours: true },
  'loop-stopped': { to: ['definition-owner'], waitsForWorkingHours: false },
  unchecked: { to: ['definition-owner'], waitsForWorkingHours: false },
  'address-ignored': { to: ['delegator'], waitsForWorkingHours: false },
  'delegate-named': { to: ['delegator'], waitsForWorkingHours: false },
  'place-taken': { to: ['approver'], waitsForWorkingHours: false },
  news: { to: ['informed'], waitsForWorkingHours: false, isKept: true },
} satisfies Record<string, TopicTraits>;

export type Topic = keyof typeof TOPICS;

export const traitsOf = (topic: string | undefined): TopicTraits | undefined => entryOf<TopicTraits>(TOPICS, topic);

/** Outsiders may read what people get as approvers. In any other role, such as moderator, they need access. */
export const isForApprovers = (topic: string | undefined): boolean => traitsOf(topic)?.to.includes('approver') === true;
