import type { Approval, DecisionKind } from './model';

/** Whether the work item's customer follows the approval, whoever requested it. */
export const isShownToCustomer = ({ terms, subject }: Pick<Approval, 'terms' | 'subject'>): boolean =>
  terms.portal === true && subject.kind === 'work-item';

/** Whether the form for these words tells their author that the customer can read them. */
export const isForCustomer = (approval: Pick<Approval, 'terms' | 'subject'>, kind: DecisionKind | 'ask'): boolean =>
  isShownToCustomer(approval) && (kind === 'reject' || kind === 'request-changes' || kind === 'ask');
