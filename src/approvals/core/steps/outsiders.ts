import { emailOf, isExternal, type PersonId } from '../../../base/shared/brand';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Approval, Step } from '../model';
import type { NamingProblem } from './naming-problems';
import { requestersOf } from './stand-in';

/**
 * Whether the person is an outsider of this step if they can't open the work item. Without a step, any step counts. A
 * person who has left the step and is a delegate there now needs access like any delegate.
 */
export const hasOutsidePlace = (
  { steps }: Pick<Approval, 'steps'>,
  person: PersonId | undefined,
  index?: number,
): boolean =>
  steps.some(({ approvers, outsiders }, n) => {
    const place = outsiders && n === (index ?? n) ? approvers.find(({ id }) => id === person) : undefined;
    if (!place?.outside) return false;
    return place.left === undefined || !approvers.some(({ delegates }) => delegates.some(({ id }) => id === person));
  });

/** Only the definition or an admin makes an outsider, and never of a requester. */
export function mayBecomeOutsider(approval: Approval, { approvers }: Step, person: PersonId): boolean {
  const { called, byAdmin = false } = approvers.find(({ id }) => id === person) ?? {};
  return (called === undefined || byAdmin) && !requestersOf(approval).some((each) => each === person);
}

export const isAtAllowedDomain = ({ outsiders }: Step, address: string): boolean =>
  outsiders?.domains.some((domain) => address.toLowerCase().endsWith(`@${domain}`)) === true;

/** An address without an account that no admin has named can be asked only as an outsider. */
export function addressProblem({ sharing }: Approval, step: Step, person: PersonId): NamingProblem | undefined {
  if (!isExternal(person)) return undefined;
  if (!isAtAllowedDomain(step, emailOf(person))) return 'address-not-allowed';
  return sharing?.isStopped && 'sharing-stopped';
}

/** The text in the step's field, if that is a single-line text field with a value. */
export function typedIn({ asks }: Step, { content }: SubjectState): string | undefined {
  const value = asks.type === 'field' && asks.field.id.startsWith('customfield_') && content.sources?.[asks.field.id];
  return typeof value === 'string' ? value.trim() || undefined : undefined;
}
