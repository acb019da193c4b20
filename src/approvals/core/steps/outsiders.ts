import { emailOf, isExternal, type PersonId } from '../../../base/shared/brand';
import { asciiAddress, asciiDomain } from '../../../site/people/core/addresses';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Approval, Approver, OpenStep, Step } from '../model';
import type { NamingProblem } from './naming-problems';
import { hasEmptySeat } from './quorum';
import { requestersOf } from './stand-in';

/**
 * Whether the person is an outsider of this step if they can't open the work item. Without a step, any step counts. A
 * person who has left the step and is a delegate there now needs access like any delegate.
 */
export const hasOutsideSeat = (
  { steps }: Pick<Approval, 'steps'>,
  person: PersonId | undefined,
  index?: number,
): boolean =>
  steps.some(({ approvers, outsiders }, n) => {
    const seat = outsiders && n === (index ?? n) ? approvers.find(({ id }) => id === person) : undefined;
    if (!seat?.outside) return false;
    return seat.left === undefined || !approvers.some(({ delegates }) => delegates.some(({ id }) => id === person));
  });

/**
 * Whether an address, or an account without access, has no seat left that lets them read the approval. A decision
 * holds its seat until it is outdated, even if the field has changed.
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
    const field = peopleFields[asks.field.id];
    const names = (person: PersonId): boolean =>
      field
        ? field.groups.length > 0 || field.users.some((id) => id === person)
        : named?.id === person && named.key === addressKeys[index];
    const approvers = step.approvers.map((each) => {
      const isUnnamed = (each.outside && !each.added && !each.left && !names(each.id)) || undefined;
      return isUnnamed === each.isUnnamed ? each : { ...each, isUnnamed };
    });
    return approvers.every((each, n) => each === step.approvers[n]) ? step : { ...step, approvers };
  });
  return steps.every((step, index) => step === approval.steps[index]) ? approval : { ...approval, steps };
}

/** The subject as an external approver or an outsider knows it. */
export const subjectFromOutside = ({ subject, nameAtClose }: Approval): Approval['subject'] => ({
  ...subject,
  ...nameAtClose,
});

/** Only the definition or an admin makes an outsider, and never of a requester. */
export function mayBecomeOutsider(approval: Approval, { approvers }: Step, person: PersonId): boolean {
  const { called, byAdmin = false } = approvers.find(({ id }) => id === person) ?? {};
  return (called === undefined || byAdmin) && !requestersOf(approval).some((each) => each === person);
}

export const isAtAllowedDomain = ({ outsiders }: Step, address: string): boolean =>
  outsiders?.domains.some((domain) =>
    asciiAddress(address)
      .toLowerCase()
      .endsWith(`@${asciiDomain(domain)}`),
  ) === true;

/** An address without an account that no admin has named can be asked only as an outsider. */
export function addressProblem({ sharing }: Approval, step: Step, person: PersonId): NamingProblem | undefined {
  if (!isExternal(person)) return undefined;
  if (!isAtAllowedDomain(step, emailOf(person))) return 'address-not-allowed';
  return sharing?.isStopped && 'sharing-stopped';
}

/**
 * The step as it would be if the address that is shut out had its seat again. A security level or a move can be undone,
 * so neither may turn the rejections so far into a final outcome.
 */
export function withShutOutAddress(approval: Approval, step: OpenStep): OpenStep | undefined {
  const id = step.named?.id;
  if (id === undefined || addressProblem(approval, step, id) !== 'sharing-stopped' || !hasEmptySeat(step))
    return undefined;
  return { ...step, approvers: [...step.approvers, { id, round: 0, delegates: [] }] };
}

/** The text in the step's field, if that is a single-line text field with a value. */
export function typedIn({ asks }: Step, { content }: Pick<SubjectState, 'content'>): string | undefined {
  const value = asks.type === 'field' && asks.field.id.startsWith('customfield_') && content.sources?.[asks.field.id];
  return typeof value === 'string' ? value.trim() || undefined : undefined;
}
