import { list } from '../../../base/shared/format';
import { ATTACHMENT } from '../../../site/subjects/core/attachments';
import { partName } from '../../../site/subjects/core/change-text';
import { watchedParts } from '../../../site/subjects/core/watched';
import type { Approval } from '../../schema/approval-schema';

/** Says which parts of a subject Baton has compared with an earlier approval, and which it hasn't. */

type Policy = Approval['terms']['changes'];

const MAX_NAMED = 6;

/**
 * "Same summary and description as approved", for content in which no change was found. It names only the parts that
 * both approvals watch. Undefined if there are none, or if this approval wouldn't notice when that stops being true.
 */
export function sameAsApproved(approval: Approval, earlier: Policy): string | undefined {
  const watchedThen = partsWatchedBy(approval, earlier);
  const compared = partsWatchedBy(approval, approval.terms.changes).filter((part) => watchedThen.includes(part));
  if (compared.length === 0 || approval.terms.changes.onChange === 'ignore') return undefined;
  if (compared.includes('body')) return 'Same text as approved';
  const names = compared.map((part) => nameOf(approval, part));
  const others = names.length - MAX_NAMED;
  return `Same ${list(others > 1 ? [...names.slice(0, MAX_NAMED), `${others} other fields`] : names)} as approved`;
}

/** The names of the parts that this approval watches or lists, and that the earlier one didn't watch. */
export function partsNotCoveredBy(approval: Approval, earlier: Policy): readonly string[] {
  const watchedThen = partsWatchedBy(approval, earlier);
  const fields = partsWatchedBy(approval, approval.terms.changes).filter((part) => part !== ATTACHMENT);
  return [...fields, ...(approval.attachments ? [ATTACHMENT] : [])]
    .filter((part) => !watchedThen.includes(part))
    .map((part) => nameOf(approval, part));
}

/** A policy can serve pages and work items, so this leaves out the parts of the other kind. */
function partsWatchedBy({ subject }: Approval, { parts, files }: Policy): readonly string[] {
  const isPartOfPage = (part: string) => part === 'title' || part === 'body';
  const all = new Set([...watchedParts(parts), ...(files ? [ATTACHMENT] : [])]);
  return [...all].filter((part) => isPartOfPage(part) === (subject.kind === 'page'));
}

const nameOf = ({ basis }: Approval, part: string): string =>
  part === ATTACHMENT ? 'attachments' : partName({ part, name: basis.parts[part]?.name });
