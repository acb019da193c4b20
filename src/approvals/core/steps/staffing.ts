import {
  type AccountId,
  type DefinitionId,
  type Instant,
  isExternal,
  type PersonId,
  toExternalId,
} from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import { absenceAt, appliesToPool, endOfAbsence } from '../../../site/people/core/absence';
import { withoutPlusTag } from '../../../site/people/core/addresses';
import {
  activeDelegates,
  type Delegate,
  type DelegationRule,
  nextDelegation,
} from '../../../site/people/core/delegation';
import type { InvolvedPeople } from '../../../site/subjects/core/model';
import type { Staffing } from '../command';
import type { StepExclusion } from '../definition';
import type { Approval, ExcludedPerson } from '../model';
import { requestersOf, unapprovedEditorsOf } from './stand-in';

/**
 * Turns the people that a lookup found into a step's "staffing": its approvers with their delegates and absences.
 * `ineligible` lists everyone whom the step's exclusions cover, such as the requester. `excluded` lists the people who
 * were found but aren't asked, because they are ineligible or inactive.
 */

type FoundPerson = Pick<ExcludedPerson, 'id' | 'isCustomer'> & { readonly active: boolean };
export type FoundPeople = { readonly people: readonly FoundPerson[] };

export type StaffingContext = Pick<Approval, 'editors' | 'earlierEditors'> & {
  readonly exclude: readonly StepExclusion[];
  readonly requester: AccountId;
  readonly formerRequesters?: readonly AccountId[];
  /** The requesters who are asked all the same, because they edited the page. They stay ineligible for all else. */
  readonly askedEditors?: readonly PersonId[];
  readonly involved: InvolvedPeople;
  readonly delegations: ReadonlyMap<PersonId, readonly DelegationRule[]>;
  readonly definition: DefinitionId;
  readonly at: Instant;
  /** The email addresses of the accounts that the step excludes. They are compared, but never stored. */
  readonly addresses?: ReadonlyMap<string, string>;
  readonly moderator?: AccountId;
  /** The moderator, if the account is inactive. */
  readonly inactiveModerator?: AccountId;
  /** How many more people the approval can hold. */
  readonly room: number;
};

/** Groups can have any number of inactive accounts. The record lists only this many. */
export const MAX_LISTED_INACTIVE = 25;

/**
 * Selects the approvers from the people found. If there are too many, selects none, because truncating the list would
 * be arbitrary.
 */
export function staffingOf({ people }: FoundPeople, context: StaffingContext): Staffing {
  const ineligible = withIneligibleAddresses(ineligibleIn(context), people, context);
  const candidates = [...new Map(people.map((person) => [person.id, person])).values()];
  const withoutSay = withoutAskedEditors(ineligible, context);
  const asked = candidates.filter(({ id, active }) => active && !withoutSay.has(id)).map(({ id }) => id);
  const notAsked = {
    ineligible: ineligible.size === 0 ? undefined : [...ineligible].map(([id, because]) => ({ id, because })),
    excluded: listExcluded(candidates, withoutSay, context),
  };

  const problem = problemOf({ found: candidates.length, asked: asked.length, room: context.room });
  if (problem !== undefined) return { people: [], ...notAsked, problem };
  const staffed = asked.map((id) => ({ id, delegates: delegatesOf(id, asked, ineligible, context) }));
  const delegates = staffed.flatMap((approver) => approver.delegates.map(({ id }) => id));
  const everyone = [...new Set([...asked, ...delegates].concat(context.moderator ?? []))];
  const away = awayAmong(everyone, context);
  const rules = everyone.flatMap((id) => context.delegations.get(id) ?? []);
  const nextChangeAt = Math.min(nextDelegation(rules, context) ?? NEVER, ...away.map(({ until }) => until));
  return {
    people: staffed,
    ...notAsked,
    away: away.length === 0 ? undefined : away,
    delegatingFrom: nextChangeAt === NEVER ? undefined : nextChangeAt,
  };
}

/** The people who are away now. Ignores absences that a lead entered, which apply only to their assignment pools. */
export const awayAmong = (
  people: readonly PersonId[],
  { delegations, at }: Pick<StaffingContext, 'delegations' | 'at'>,
): NonNullable<Staffing['away']> =>
  people.flatMap((id) => {
    const rules = delegations.get(id)?.filter((rule) => appliesToPool(rule, undefined)) ?? [];
    const absence = absenceAt(rules, at);
    return absence === undefined ? [] : [{ id, ...endOfAbsence(absence, rules) }];
  });

type ExclusionsByPerson = ReadonlyMap<PersonId, StepExclusion>;

/**
 * The accounts that the step's exclusions cover, each with its reason. Earlier deciders can still change, so they are
 * excluded later, when the result is applied.
 */
export function ineligibleIn(
  context: Pick<
    StaffingContext,
    'exclude' | 'requester' | 'formerRequesters' | 'involved' | 'editors' | 'earlierEditors'
  >,
): ReadonlyMap<AccountId, StepExclusion> {
  const { exclude, involved } = context;
  const editors = exclude.includes('last-editor') ? unapprovedEditorsOf(context) : [];
  const ineligible = new Map<AccountId, StepExclusion>(editors.map((id) => [id, 'last-editor']));
  // An editor counts as a requester only until their edit is accepted, so a reason that outlasts that is the one to keep.
  const isOnlyForEdit = (id: AccountId): boolean =>
    ineligible.get(id) === 'requester' && id !== context.requester && unapprovedEditorsOf(context).includes(id);
  for (const because of exclude.filter((exclusion) => exclusion !== 'earlier-deciders')) {
    const people = because === 'requester' ? requestersOf(context) : [involved[because]];
    for (const id of people)
      if (id !== undefined && (!ineligible.has(id) || isOnlyForEdit(id))) ineligible.set(id, because);
  }
  return ineligible;
}

/** An editor whom the step also excludes for another reason, such as being the reporter, stays on the list. */
function withoutAskedEditors(ineligible: ExclusionsByPerson, context: StaffingContext): ExclusionsByPerson {
  const { askedEditors = [], exclude } = context;
  if (askedEditors.length === 0) return ineligible;
  const ineligibleOtherwise = ineligibleIn({
    ...context,
    exclude: exclude.filter((because) => because !== 'requester'),
  });
  return new Map([...ineligibleOtherwise, ...[...ineligible].filter(([id]) => !askedEditors.includes(id))]);
}

/** Adds each approver or delegate that is an ineligible person's email address, even as an alias like `ada+x@`. */
function withIneligibleAddresses(
  ineligible: ExclusionsByPerson,
  people: FoundPeople['people'],
  context: StaffingContext,
): ExclusionsByPerson {
  const delegates = [...context.delegations.values()].flat().flatMap(({ to }) => to);
  const externals = [...people.map(({ id }) => id), ...delegates].filter(isExternal);
  const ineligibleAddresses = [...ineligible].flatMap(([id, because]) => {
    const address = context.addresses?.get(id);
    if (address === undefined) return [];
    const aliases = externals.filter((external) => withoutPlusTag(external) === withoutPlusTag(toExternalId(address)));
    return aliases.map((alias) => [alias, because] as const);
  });
  return new Map([...ineligible, ...ineligibleAddresses]);
}

function listExcluded(
  candidates: readonly FoundPerson[],
  ineligible: ExclusionsByPerson,
  { inactiveModerator }: StaffingContext,
): readonly ExcludedPerson[] {
  const excluded = limitInactive(candidates.flatMap((person) => exclusionOf(person, ineligible)));
  if (inactiveModerator === undefined) return excluded;
  const isVoter = candidates.some(({ id }) => id === inactiveModerator && !ineligible.has(id)) || undefined;
  // The moderator is listed regardless of the limit, because this entry is what marks their vote as stuck.
  return [
    ...excluded.filter(({ id }) => id !== inactiveModerator),
    { id: inactiveModerator, because: 'inactive', isVoter },
  ];
}

function exclusionOf(
  { id, active, isCustomer }: FoundPerson,
  ineligible: ExclusionsByPerson,
): readonly ExcludedPerson[] {
  const because = ineligible.get(id) ?? (active ? undefined : 'inactive');
  return because === undefined ? [] : [{ id, because, isCustomer }];
}

function limitInactive(excluded: readonly ExcludedPerson[]): readonly ExcludedPerson[] {
  const inactive = excluded.filter(({ because }) => because === 'inactive');
  const unlisted = new Set(inactive.slice(MAX_LISTED_INACTIVE));
  return excluded.filter((person) => !unlisted.has(person));
}

function problemOf({ found, asked, room }: { found: number; asked: number; room: number }): Staffing['problem'] {
  if (found === 0) return 'nobody-to-ask';
  // Despite its name, this also covers people who are active but ineligible.
  if (asked === 0) return 'nobody-active';
  return asked > room ? 'too-many-people' : undefined;
}

/** Ineligible people can't be delegates. Nor can the step's approvers, because each person has one vote in a step. */
function delegatesOf(
  person: PersonId,
  asked: readonly PersonId[],
  ineligible: ExclusionsByPerson,
  { delegations, definition, at }: StaffingContext,
): readonly Delegate[] {
  const delegates = activeDelegates(delegations.get(person) ?? [], { definition, at });
  return delegates.filter(({ id }) => !ineligible.has(id) && !asked.includes(id));
}
