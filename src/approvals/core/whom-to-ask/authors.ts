import { type AccountId, isFormer } from '../../../base/shared/brand';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Approval, Step } from '../model';

/** Keeps `approval.authors`, whom a step that excludes the requester holds in reserve. See `reserve.ts`. */

export type AuthorSource = Pick<SubjectState, 'subject'> & Partial<Pick<SubjectState, 'involved' | 'creator'>>;

/** A work item's reporter, or the writer of a page's version and then its creator. Undefined if no step needs them. */
export function authorsAtStart(
  steps: readonly Step[],
  { subject, involved = {}, creator }: AuthorSource,
): Approval['authors'] {
  if (!steps.some(({ exclude }) => exclude.includes('requester'))) return undefined;
  return distinctAccounts(subject.kind === 'page' ? [involved['last-editor'], creator] : [involved.reporter]);
}

/** The first reporter stays an author, because anyone who can edit a work item may be able to name another. */
export function withReporterAsAuthor(approval: Approval, reporter: AccountId | undefined): Approval {
  const { authors, subject } = approval;
  if (authors === undefined || subject.kind === 'page' || reporter === undefined) return approval;
  const updated = distinctAccounts([authors[0], reporter]);
  return updated.join() === authors.join() ? approval : { ...approval, authors: updated };
}

/** `isFormer` finds the placeholder of an erased account. */
const distinctAccounts = (people: readonly (AccountId | undefined)[]): readonly AccountId[] => [
  ...new Set(people.flatMap((id) => (id === undefined || isFormer(id) ? [] : [id]))),
];
