import { list } from '../../base/shared/format';
import { entryOf } from '../../base/shared/parse';
import { type Phrase, phrase } from '../../messaging/templates/phrase';
import type { ApprovalState } from '../../site/subjects/core/approval-fact';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { DeferredPhase } from '../core/assignment';
import type { HolderSearch } from '../schema/assignment-schema';

type AwaitedApproval = NonNullable<DeferredPhase['approvals']>[number];

/** An approval `hasFailed` if it was requested, and no decision is coming that would let the work go on. */
const STATES: Record<ApprovalState, { readonly text: string; readonly hasFailed: boolean }> = {
  approved: { text: 'is approved', hasFailed: false },
  'not-started': { text: 'hasn’t been started', hasFailed: false },
  pending: { text: 'is still pending', hasFailed: false },
  provisional: { text: 'can still be undone for a few minutes', hasFailed: false },
  rejected: { text: 'was rejected', hasFailed: true },
  expired: { text: 'expired before everyone had decided', hasFailed: true },
  cancelled: { text: 'was cancelled', hasFailed: true },
  outdated: { text: 'is outdated', hasFailed: true },
  lapsed: { text: 'is no longer valid', hasFailed: true },
  unreadable: { text: 'can’t be checked right now', hasFailed: false },
};

const FIELDS = {
  status: 'the status',
  priority: 'the priority',
  issuetype: 'the type',
  labels: 'a label',
  components: 'a component',
  summary: 'the summary',
  description: 'the description',
};

/** The text after "the approval" or "the approvals". */
const approvalNames = (approvals: readonly Pick<AwaitedApproval, 'name'>[]): string =>
  list(approvals.map(({ name }) => (name === undefined ? 'with a deleted definition' : `“${name}”`)));

export const theApprovals = (approvals: readonly Pick<AwaitedApproval, 'name'>[]): string =>
  `the approval${approvals.length === 1 ? '' : 's'} ${approvalNames(approvals)}`;

const stateSentence = (approval: AwaitedApproval): string =>
  `The approval ${approvalNames([approval])} ${STATES[approval.state].text}.`;

const hasFailed = ({ state }: AwaitedApproval): boolean => STATES[state].hasFailed;

/** A sentence for each approval that holds the work back. Undefined if there is none. */
export const awaitedApprovalsText = (deferred: DeferredPhase | undefined): string | undefined =>
  deferred?.approvals?.map(stateSentence).join(' ');

/** Like `awaitedApprovalsText`, for messages. They aren't updated, so this leaves out approvals that are under way. */
export const failedApprovalsText = (deferred: DeferredPhase | undefined): string | undefined =>
  deferred?.approvals?.filter(hasFailed).map(stateSentence).join(' ') || undefined;

/** The panel text for a work item that its rule has deferred. */
export function deferralSummary(deferred: DeferredPhase): { headline: Phrase; details: readonly Phrase[] } {
  const { until, ruleName, approvals, facts = [] } = deferred;
  if (until !== undefined) {
    const detail = phrase`The rule “${ruleName}” gives automation time to finish. Baton looks for an assignee ${{ at: until }}.`;
    return { headline: ['Waiting before routing'], details: [detail] };
  }
  if (approvals !== undefined) {
    const states = approvals.map((each) => [stateSentence(each)]);
    return {
      headline: [approvals.some(hasFailed) ? 'Offered to no one' : 'Waiting for approval'],
      details: [...states, [`The rule “${ruleName}” holds this work item until it’s approved.`]],
    };
  }
  const fields = new Set(facts.map((fact) => entryOf<string>(FIELDS, fieldOf(fact)) ?? 'a field that the rules test'));
  const change = fields.size === 0 ? 'the rules change' : `${list([...fields], { conjunction: 'or' })} changes`;
  return {
    headline: ['Not ready for routing'],
    details: [[`The rule “${ruleName}” says not yet. Baton checks again when ${change}.`]],
  };
}

/** Completes a sentence about the work item. It doesn't name any approval, because it is also posted in channels. */
export const deferralText = ({ approvals }: DeferredPhase): string =>
  approvals === undefined ? 'isn’t ready for routing yet' : 'needs approval first';

/** The opening of the "Why Sam?" explanation for a work item that had to wait. */
export function waitedText(waited: HolderSearch['waited']): Phrase {
  if (waited === undefined) return [];
  const { ruleName, approvals = [], until } = waited;
  const cause =
    approvals.length === 0
      ? `under the rule “${ruleName}”`
      : `for ${theApprovals(approvals.map((name) => ({ name })))}`;
  return phrase`The work item waited ${cause} until ${{ at: until }}. `;
}
