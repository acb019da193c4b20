import type { AccountId, PersonId } from '../../base/shared/brand';
import type { Approval, DecisionKind, Step } from './model';
import { changeRequestIn } from './steps/steps';

/** In Jira Service Management, the customer can follow an approval in the portal, and read some of its comments. */

/** Whether the work item's customer follows the approval, whoever requested it. */
export const isShownToCustomer = ({ terms, subject }: Pick<Approval, 'terms' | 'subject'>): boolean =>
  terms.portal === true && subject.kind === 'work-item';

/** The customer reads why their request was rejected, and what they must change or answer. `ask` is a question. */
export const isAddressedToCustomer = (kind: DecisionKind | 'ask'): boolean =>
  kind === 'reject' || kind === 'request-changes' || kind === 'ask';

/** Whether the customer can read the comment on this kind of decision, which its form then has to say. */
export const isForCustomer = (approval: Pick<Approval, 'terms' | 'subject'>, kind: DecisionKind | 'ask'): boolean =>
  isShownToCustomer(approval) && isAddressedToCustomer(kind);

/** The customer, if the record knows who that is. A person who starts an approval by hand can be anyone. */
export function customerOf({ reporter, requester, automatic, ownerStandsIn }: Approval): AccountId | undefined {
  // Null means that the work item has no reporter, and undefined that none was recorded.
  if (reporter !== undefined) return reporter ?? undefined;
  // An automatic start makes the reporter the requester.
  // The definition's owner stands in for a requester who can't open the work item, as is the case for a customer.
  return automatic || ownerStandsIn ? requester : undefined;
}

/** The person, and for a customer's request also the definition's owner, who looks after it. */
export const withOwner = (approval: Approval, person: PersonId): readonly PersonId[] =>
  isShownToCustomer(approval) ? [person, approval.definition.owner] : [person];

/** Whether the customer is asked for the changes that the step waits for. */
export const asksCustomerForChanges = (step: Step | undefined): boolean =>
  step?.status === 'returned' && changeRequestIn(step)?.decision.isPublic === true;

/** What a form has to say before its words may become public. */
export const publicWordsText = (name: string | undefined, words: 'comment' | 'question' = 'comment'): string =>
  `${name || 'The customer'} and everyone on this request can read your ${words}.`;

/** The questions that wait for the customer, and of which the owner hasn't been told. */
export const unpromptedQuestions = ({ questions = [], steps }: Approval): NonNullable<Approval['questions']> =>
  questions.filter(
    ({ isPublic, isPrompted, answer, endedAt, step }) =>
      isPublic && !isPrompted && !answer && !endedAt && steps[step]?.status === 'open',
  );
