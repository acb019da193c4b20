import type { NewApproval } from '../../src/approvals/core/commands/start';
import type { Definition, Terms } from '../../src/approvals/core/definition';
import type { Approval } from '../../src/approvals/core/model';
import type { ApprovalTransition } from '../../src/approvals/core/transition';
import type { Instant } from '../../src/base/shared/brand';
import type { Condition } from '../../src/site/subjects/core/condition';
import { ADA, ALL, BEN, definition, terms, userStep } from './builders';
import { startedApproval } from './running-approvals';

export const SMALL: Condition = { op: 'below', fact: 'field:amount', value: 500 };

/** A work item with this amount, or without one. */
export const order = (amount?: number) => ({
  facts: amount === undefined ? {} : { 'field:amount': [`${amount}`] },
  content: { parts: {}, names: { amount: 'Amount' } },
});

/** Needs no approval below 500, and otherwise Ada's and Ben's. */
const purchase = (more: Partial<Terms> = {}): Definition =>
  definition({ steps: [userStep([ADA, BEN], ALL, 'Manager')], terms: terms({ approveWhen: SMALL, ...more }) });

type Details = Partial<NewApproval> & { readonly at?: Instant; readonly terms?: Partial<Terms> };

export const requestFor = (amount: number | undefined, { terms: more, ...details }: Details = {}): ApprovalTransition =>
  startedApproval(purchase(more), { ...order(amount), onSubject: [], ...details });

export const approvedByRule = (details?: Details): Approval => requestFor(300, details).next;
