import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import type { Approval, Approver } from '../model';

export type ApproverAbsence = NonNullable<Approval['away']>[number];

type ApprovalWithAbsences = Pick<Approval, 'definition'> & {
  readonly away?: readonly Pick<ApproverAbsence, 'id' | 'until'>[];
};

/** A step, or the result of its lookup. */
type StepSeats = { readonly approvers: readonly Pick<Approver, 'id' | 'delegates'>[]; readonly staffedAt?: Instant };

type Context = {
  /** The step where the person has a seat. They can have delegates only in that step. */
  readonly step?: StepSeats;
  /** The people who are known to be deactivated. */
  readonly gone?: readonly PersonId[];
  readonly contacts?: readonly AccountId[];
};

/**
 * Who currently acts for a person, in any role: the person and their delegates, or no one if they are all away. If the
 * person is gone, it is the definition's owner or, failing that, the contacts. Doesn't need the current time, because a
 * lookup is due whenever an absence or delegation begins or ends.
 */
export function standInsFor(
  { definition: { owner }, away = [] }: ApprovalWithAbsences,
  person: PersonId,
  { step = { approvers: [] }, gone = [], contacts = [] }: Context = {},
): readonly PersonId[] {
  if (gone.includes(person)) return gone.includes(owner) ? contacts : [owner];
  const { delegates = [] } = step.approvers.find(({ id }) => id === person) ?? {};
  const all = [person, ...delegates.flatMap(({ id, until }) => (until > (step.staffedAt ?? 0) ? [id] : []))];
  return all.every((each) => away.some(({ id }) => id === each)) ? [] : all;
}

/** When an absent person without a stand-in returns. `NEVER` if they gave no return date. */
export const awayUntil = (approval: ApprovalWithAbsences, person: PersonId, step?: StepSeats): Instant | undefined =>
  standInsFor(approval, person, { step }).length > 0
    ? undefined
    : approval.away?.find(({ id }) => id === person)?.until;

/** Whether the requester may be someone who has only the portal. That outlasts the option, if it is removed before a restart. */
export const isPortalRequest = ({ terms, subject, ownerStandsIn }: Approval): boolean =>
  ownerStandsIn ?? (terms.portal === true && subject.kind === 'work-item');

/** Who does what the approval needs from its requester. Restrictions on the requester don't pass to the owner. */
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
  ownerStandsIn: undefined,
  formerRequesters: requestersOf(approval).filter((each) => each !== to),
});

/** In a request after an edit, a step that excludes the last editor excludes everyone who edited the approved page. */
export const unapprovedEditorsOf = ({
  afterEdit,
  editors = [],
}: Pick<Approval, 'afterEdit' | 'editors'>): readonly AccountId[] =>
  afterEdit === undefined ? [] : editors.map(({ id }) => id);
