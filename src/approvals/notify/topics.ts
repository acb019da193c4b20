import { entryOf } from '../../base/shared/parse';
import { CLOSING_EMAIL } from '../../messaging/core/model';

/** The topics of an approval's notices. They are stored, and must never change. `notices.ts` has their texts and rules. */

export type ReaderRole =
  'requester' | 'approver' | 'delegator' | 'moderator' | 'editor' | 'page-owner' | 'informed' | 'definition-owner';

type TopicTraits = {
  /** The roles in which people get the notice. Its email gives as its reason the first one that its reader has. */
  readonly to: readonly ReaderRole[];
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
  outcome: { to: CONTACT },
  [CLOSING_EMAIL]: { to: ['approver'] },
  'changes-requested': { to: REQUESTER_AND_EDITORS },
  'one-rejection': { to: CONTACT },
  'vote-closable': { to: ['moderator'], isKept: true },
  'vote-turn': { to: ['moderator'], isKept: true },
  question: { to: REQUESTER_AND_EDITORS, isKept: true },
  'question-reminder': { to: REQUESTER_AND_EDITORS, isKept: true },
  answer: { to: ['approver'], isKept: true },
  deadlock: { to: CONTACT, isKept: true },
  overdue: { to: CONTACT },
  unavailable: { to: CONTACT },
  'no-access': { to: CONTACT },
  'cannot-check': { to: CONTACT },
  'not-delivered': { to: REQUESTER },
  'moderator-not-reached': { to: REQUESTER },
  'action-failed': { to: REQUESTER },
  'customer-not-told': { to: ['definition-owner'] },
  'reply-not-added': { to: ['definition-owner'] },
  'cannot-edit': { to: REQUESTER },
  'wrong-mark': { to: REQUESTER },
  'approver-no-access': { to: REQUESTER },
  'moderator-no-access': { to: REQUESTER },
  'decision-removed': { to: ['approver'] },
  'content-changed': {
    to: ['requester', 'approver', 'page-owner', 'definition-owner'],
    isKept: true,
    reportsEdit: true,
  },
  'edit-waiting': { to: ['editor'], isKept: true, reportsEdit: true },
  outdated: { to: CONTACT_AND_EDITORS, isKept: true, reportsEdit: true },
  'still-open': { to: REQUESTER },
  'not-approved': { to: CONTACT_AND_EDITORS },
  'asked-again': { to: REQUESTER, isKept: true },
  renewing: { to: CONTACT },
  lapsed: { to: CONTACT },
  'loop-stopped': { to: ['definition-owner'] },
  unchecked: { to: ['definition-owner'] },
  'address-ignored': { to: ['delegator'] },
  'delegate-named': { to: ['delegator'] },
  'place-taken': { to: ['approver'] },
  news: { to: ['informed'], isKept: true },
} satisfies Record<string, TopicTraits>;

export type Topic = keyof typeof TOPICS;

export const traitsOf = (topic: string | undefined): TopicTraits | undefined => entryOf<TopicTraits>(TOPICS, topic);

/** Outsiders may read what people get as approvers. In any other role, such as moderator, they need access. */
export const isForApprovers = (topic: string | undefined): boolean => traitsOf(topic)?.to.includes('approver') === true;
