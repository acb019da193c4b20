import { list } from '../../../base/shared/format';
import { ATTACHMENT } from '../../../site/subjects/core/attachments';
import { partName } from '../../../site/subjects/core/change-text';
import { allWatchedParts } from '../../../site/subjects/core/watched';
import { currentFields } from '../../core/fields/fields';
import type { Approval } from '../../schema/approval-schema';

/** Says which parts of a subject Baton has compared with an earlier approval, and which it hasn't. */

type Policy = Approval['terms']['changes'];

type PartFilter = (part: string) => boolean;

const MAX_NAMED = 6;

/**
 * Names what both approvals watch, such as "summary and description". Undefined if there is nothing, or if this
 * approval ignores edits, and so wouldn't notice when these parts stop being the same.
 */
export function comparedParts(
  approval: Approval,
  earlier: Policy,
  mayName: PartFilter = () => true,
): string | undefined {
  const watchedThen = partsWatchedBy(approval, earlier);
  const compared = partsWatchedBy(approval, approval.terms.changes).filter(
    (part) => watchedThen.includes(part) && mayName(part),
  );
  if (compared.length === 0 || approval.terms.changes.onChange === 'ignore') return undefined;
  if (compared.includes('body')) return 'text';
  const names = compared.map((part) => nameOf(approval, part));
  const others = names.length - MAX_NAMED;
  return list(others > 1 ? [...names.slice(0, MAX_NAMED), `${others} other fields`] : names);
}

/** The names of the parts that this approval watches or lists, and that the earlier one didn't watch. */
export function partsNotCoveredBy(approval: Approval, earlier: Policy, mayName: PartFilter): readonly string[] {
  const watchedThen = partsWatchedBy(approval, earlier);
  const fields = partsWatchedBy(approval, approval.terms.changes).filter((part) => part !== ATTACHMENT);
  return [...fields, ...(approval.attachments ? [ATTACHMENT] : [])]
    .filter((part) => !watchedThen.includes(part) && mayName(part))
    .map((part) => nameOf(approval, part));
}

/** A policy can serve pages and work items, so this leaves out the parts of the other kind. */
function partsWatchedBy({ subject }: Approval, policy: Policy): readonly string[] {
  const isPartOfPage = (part: string) => part === 'title' || part === 'body';
  const all = new Set([...allWatchedParts(policy), ...(policy.files ? [ATTACHMENT] : [])]);
  return [...all].filter((part) => isPartOfPage(part) === (subject.kind === 'page'));
}

const nameOf = (approval: Approval, part: string): string => {
  if (part === ATTACHMENT) return 'attachments';
  // The basis lacks an empty field.
  const { name } = approval.basis.parts[part] ?? currentFields(approval).find((field) => field.part === part) ?? {};
  return partName({ part, name });
};
