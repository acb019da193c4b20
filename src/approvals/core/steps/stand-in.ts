import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import type { AbsenceEnd } from '../../../site/people/core/absence';
import type { Approval } from '../model';
import { type ApprovalWithAbsences, inabilityOf, runningDelegatesOf, type StepSeats } from '../whom-to-ask/inability';

export type ApproverAbsence = NonNullable<Approval['away']>[number];

type ApprovalWithOwner = ApprovalWithAbsences & Pick<Approval, 'definition'>;

type Context = {
  /** The step where the person has a seat. They can have delegates only in that step. */
  readonly step?: StepSeats;
  /** The people who are known to be deactivated. */
  readonly gone?: readonly PersonId[];
  /** The site's contacts, whom Baton tells about problems. */
  readonly contacts?: readonly AccountId[];
};

/**
 * Who currently acts for a person, in any role: the person and those of their delegates who are able to, or no one if
 * they are all away. If the person is gone, it is the definition's owner or, failing that, the contacts. Doesn't need
 * the current time, because a lookup is due whenever an absence or delegation begins or ends.
 */
export function standInsFor(
  approval: ApprovalWithOwner,
  person: PersonId,
  { step = { approvers: [] }, gone = [], contacts = [] }: Context = {},
): readonly PersonId[] {
  const { owner } = approval.definition;
  if (gone.includes(person)) return gone.includes(owner) ? contacts : [owner];
  const canActIfPresent = (delegate: PersonId) => inabilityOf({}, step, delegate, person) === undefined;
  const actors = [person, ...runningDelegatesOf(step, person).filter(canActIfPresent)];
  const areAllAway = actors.every((actor) => approval.away?.some(({ id }) => id === actor));
  return areAllAway ? [] : actors;
}

/** The end of a person's absence, if no one stands in for them. */
export const uncoveredAbsenceOf = (
  approval: ApprovalWithOwner,
  person: PersonId,
  step?: StepSeats,
): AbsenceEnd | undefined =>
  standInsFor(approval, person, { step }).length > 0 ? undefined : approval.away?.find(({ id }) => id === person);

/** When an absent person without a stand-in returns. `NEVER` if they gave no return date. */
export const awayUntil = (approval: ApprovalWithOwner, person: PersonId, step?: StepSeats): Instant | undefined =>
  uncoveredAbsenceOf(approval, person, step)?.until;

/**
 * Whether the requester may be a customer who can use only the service portal. A restart carries `ownerStandsIn` over,
 * so this stays true even if the definition has lost its portal option.
 */
export const isPortalRequest = ({ terms, subject, ownerStandsIn }: Approval): boolean =>
  ownerStandsIn ?? (terms.portal === true && subject.kind === 'work-item');

/**
 * Who does the requester's tasks: the requester, or the definition's owner if a portal requester can't open the work
 * item (`ownerStandsIn`). Restrictions on the requester don't pass to the owner.
 */
export const actingRequester = ({
  requester,
  definition,
  ownerStandsIn,
}: Pick<Approval, 'requester' | 'definition' | 'ownerStandsIn'>): AccountId =>
  ownerStandsIn ? definition.owner : requester;

/** Includes former requesters who were replaced. Restrictions on the requester still apply to them. */
export const requestersOf = ({
  requester,
  formerRequesters = [],
}: Pick<Approval, 'requester' | 'formerRequesters'>): readonly AccountId[] => [requester, ...formerRequesters];

/** The approval's properties that change when `to` becomes its requester. */
export const withRequester = (
  approval: Pick<Approval, 'requester' | 'formerRequesters'>,
  to: AccountId,
): Pick<Approval, 'requester' | 'formerRequesters' | 'ownerStandsIn'> => ({
  requester: to,
  // This was about the former requester's access.
  ownerStandsIn: undefined,
  formerRequesters: requestersOf(approval).filter((id) => id !== to),
});

export type WithEditors = Partial<Pick<Approval, 'status' | 'edited' | 'editors' | 'earlierEditors'>>;

/** Everyone whose edits of the page have yet to be approved. A step that excludes the last editor excludes them all. */
export function unapprovedEditorsOf(approval: WithEditors): readonly AccountId[] {
  const { status, edited, editors = [], earlierEditors = [] } = approval;
  // The outcome has approved the work of `editors` and `earlierEditors`, so only later edits remain.
  if (status === 'approved') return edited?.by.map(({ id }) => id) ?? [];
  return [...earlierEditors, ...editors.map(({ id }) => id)];
}
