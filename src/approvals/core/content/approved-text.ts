import { watchedParts } from '../../../site/subjects/core/watched';
import type { Approval, DecisionKind } from '../model';
import { closingContent } from './page-versions';

/** A version of a page. `digest` is the page's digest, computed with the approval's scheme. */
type PageText = { readonly digest: string; readonly version?: number };

/**
 * Whether this is the text that the page had when the approval closed. If the approval doesn't watch the page's text,
 * only the version number shows that.
 */
export function isClosingText(approval: Approval, { digest, version }: PageText): boolean {
  const closing = closingContent(approval);
  const watchesText = watchedParts(approval.terms.changes.parts).includes('body');
  return digest === closing.digest && (watchesText || version === closing.version);
}

/**
 * Whether someone decided on earlier text: Ann approves, the page is edited, and Ben's approval completes the request.
 * The policy `tell` allows that. A decision's `basis` is the digest of the text that it was made on.
 */
export function hasEarlierDecisions(approval: Approval): boolean {
  const { digest } = closingContent(approval);
  return approval.steps.some(({ approvers }) =>
    approvers.some(({ decision }) => decision && decision.basis !== digest),
  );
}

/** The people who made one of these decisions on the approval's final text. */
export function decidersOf(approval: Approval, kinds: readonly DecisionKind[]): readonly string[] {
  return [...new Set(decidersByStep(approval, kinds).flatMap(({ by }) => by.map(({ id }) => id)))];
}

/** `version` is set if the step's row is from a later version of the definition, and `delegateOf` for a delegate. */
export type StepDeciders = { name: string; version?: number; by: readonly { id: string; delegateOf?: string }[] };

/** Like `decidersOf`, for each step that has any. */
export function decidersByStep(approval: Approval, kinds: readonly DecisionKind[]): readonly StepDeciders[] {
  const { digest } = closingContent(approval);
  return approval.steps.flatMap(({ name, row, approvers }) => {
    const deciding = approvers.filter(({ decision }) => decision?.basis === digest && kinds.includes(decision.kind));
    const by = deciding.map(({ id, decision }) => (decision?.by ? { id: decision.by, delegateOf: id } : { id }));
    return by.length === 0 ? [] : [{ name, version: row?.version, by }];
  });
}
