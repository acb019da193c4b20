import type { PersonId } from '../../../base/shared/brand';
import type { Approval } from '../../core/model';
import { seatsInvolving } from '../planning/closing';
import { type ReaderRole, traitsOf } from '../topics';

/** Completes "Baton sent this email because …", with a role that the reader of a notice really has. */
export function reasonForNotice(approval: Approval, topic: string | undefined, reader: PersonId | undefined): string {
  const role = reader && traitsOf(topic)?.to.find((each) => ROLES[each].isHeldBy(approval, reader));
  // A role can pass to someone else while the email waits to be sent.
  return role ? ROLES[role].reason : 'you had a part in this approval';
}

type Role = { readonly reason: string; isHeldBy(approval: Approval, person: PersonId): boolean };

const hasSeat: Role['isHeldBy'] = ({ steps }, person) => steps.some((step) => seatsInvolving(step, person).length > 0);

const ROLES: Record<ReaderRole, Role> = {
  requester: { reason: 'you requested the approval', isHeldBy: ({ requester }, person) => requester === person },
  approver: { reason: 'you were asked to decide', isHeldBy: hasSeat },
  delegator: { reason: 'it concerns your delegation', isHeldBy: hasSeat },
  moderator: {
    reason: 'you moderate the vote',
    isHeldBy: ({ steps }, person) => steps.some(({ vote }) => vote?.moderator === person),
  },
  editor: {
    reason: 'you edited the page',
    // A work item's editors get no message as such.
    isHeldBy: ({ subject, editors = [], edited }, person) =>
      subject.kind === 'page' && [...editors, ...(edited?.by ?? [])].some(({ id }) => id === person),
  },
  'page-owner': { reason: 'you own the page', isHeldBy: ({ pageOwner }, person) => pageOwner?.id === person },
  informed: {
    reason: 'an admin chose you to hear of these approvals',
    isHeldBy: ({ terms }, person) => terms.tell?.people?.some((id) => id === person) === true,
  },
  'definition-owner': {
    reason: 'you own the definition of this approval',
    isHeldBy: ({ definition }, person) => definition.owner === person,
  },
};
