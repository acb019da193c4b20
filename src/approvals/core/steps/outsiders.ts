import { emailOf, isExternal, type PersonId } from '../../../base/shared/brand';
import { asciiAddress, asciiDomain } from '../../../site/people/core/addresses';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Approval, Approver, OpenStep, Step } from '../model';
import type { NamingProblem } from './naming-problems';
import { hasEmptySeat } from './quorum';
import { requestersOf } from './stand-in';

/**
 * An outsider is an approver who can't open the work item, but to whom Baton shows it anyway: an account without
 * access, or an email address at an allowed domain. `step.outsiders` allows them, and `approver.outside` marks their
 * seats. `step.named` is the person whom a text field or a manager lookup named.
 */

/**
 * Whether the person's seat lets them take part without access to the work item. Without `index`, any step counts. A
 * person who has left the step and is a delegate there now needs access like any delegate.
 */
export const hasOutsideSeat = (
  { steps }: Pick<Approval, 'steps'>,
  person: PersonId | undefined,
  index?: number,
): boolean =>
  steps.some(({ approvers, outsiders }, position) => {
    if (!outsiders || position !== (index ?? position)) return false;
    const seat = approvers.find(({ id }) => id === person);
    if (!seat?.outside) return false;
    return seat.left === undefined || !approvers.some(({ delegates }) => delegates.some(({ id }) => id === person));
  });

/**
 * Whether an address, or an account without access, has no seat left that lets them read the approval. If the step's
 * field no longer names them (`isUnnamed`), only a decision holds their seat, until the approval is outdated.
 */
export function hasLostSeat({ steps, outdatedAt }: Approval, person: PersonId): boolean {
  const isHeld = ({ id, left, outside, isUnnamed, decision }: Approver): boolean =>
    id === person &&
    left === undefined &&
    (outside || isExternal(id)) &&
    (!isUnnamed || (decision !== undefined && outdatedAt === undefined));
  return !steps.some(({ status, approvers }) => status !== 'left-out' && approvers.some(isHeld));
}

/** Marks the outsiders whom their step's field no longer names. `addressKeys` identify the address typed for each step. */
export function withUnnamedSeats(
  approval: Approval,
  { peopleFields }: SubjectState,
  addressKeys: readonly string[],
): Approval {
  const steps = approval.steps.map((step, index) => {
    const { asks, named } = step;
    if (asks.type !== 'field') return step;
    // Set for a user or group field with a value. Otherwise the field is empty, or holds a typed address.
    const picker = peopleFields[asks.field.id];
    const isStillNamed = (person: PersonId): boolean => {
      // A group's members aren't known here, so any group may include the person.
      if (picker) return picker.groups.length > 0 || picker.users.some((id) => id === person);
      return named?.id === person && named.key === addressKeys[index];
    };
    const approvers = step.approvers.map((seat) => {
      // A seat that was `added` by hand or by an escalation doesn't depend on the field, nor does one of `instead`.
      const isFromField = !seat.added && !seat.isInstead;
      const isUnnamed = (seat.outside && isFromField && !seat.left && !isStillNamed(seat.id)) || undefined;
      return isUnnamed === seat.isUnnamed ? seat : { ...seat, isUnnamed };
    });
    return approvers.every((seat, n) => seat === step.approvers[n]) ? step : { ...step, approvers };
  });
  return steps.every((step, index) => step === approval.steps[index]) ? approval : { ...approval, steps };
}

/** The subject as an external approver or an outsider knows it. */
export const subjectFromOutside = ({ subject, nameAtClose }: Approval): Approval['subject'] => ({
  ...subject,
  ...nameAtClose,
});

/** A person can be an outsider if the definition names them or an admin added them, unless they are a requester. */
export function mayBecomeOutsider(approval: Approval, { approvers }: Step, person: PersonId): boolean {
  // `called` is set if a person gave them the seat, and `byAdmin` if that person had the right to make outsiders.
  const { called, byAdmin = false } = approvers.find(({ id }) => id === person) ?? {};
  const wasAddedByNonAdmin = called !== undefined && !byAdmin;
  return !wasAddedByNonAdmin && !requestersOf(approval).some((id) => id === person);
}

/** Compares international domains in their `xn--` form, so that both spellings match. */
export const isAtAllowedDomain = ({ outsiders }: Step, address: string): boolean =>
  outsiders?.domains.some((domain) =>
    asciiAddress(address)
      .toLowerCase()
      .endsWith(`@${asciiDomain(domain)}`),
  ) === true;

/**
 * Why an email address that no admin has named can't be asked as an outsider. Undefined if it can, or for an account.
 */
export function addressProblem({ sharing }: Approval, step: Step, person: PersonId): NamingProblem | undefined {
  if (!isExternal(person)) return undefined;
  if (!isAtAllowedDomain(step, emailOf(person))) return 'address-not-allowed';
  return sharing?.isStopped ? 'sharing-stopped' : undefined;
}

/**
 * A security level or a move stops the sharing, which takes an email address out of its seat. Returns the step with
 * that seat filled again, or undefined if no address is shut out. Both causes can be undone, so neither may turn the
 * rejections so far into a final outcome.
 */
export function withShutOutAddress(approval: Approval, step: OpenStep): OpenStep | undefined {
  const id = step.named?.id;
  // Without an empty seat, the address has no place in the quorum to return to.
  if (id === undefined || addressProblem(approval, step, id) !== 'sharing-stopped' || !hasEmptySeat(step))
    return undefined;
  return { ...step, approvers: [...step.approvers, { id, round: 0, delegates: [] }] };
}

/**
 * The text in the step's field, if that is a custom single-line text field with a value. `sources` has the values as
 * Jira returned them, where people and rich texts are objects.
 */
export function typedIn({ asks }: Step, { content }: Pick<SubjectState, 'content'>): string | undefined {
  if (asks.type !== 'field' || !asks.field.id.startsWith('customfield_')) return undefined;
  const value = content.sources?.[asks.field.id];
  return typeof value === 'string' ? value.trim() || undefined : undefined;
}
