import { isIncompleteList } from '../../base/outside-lists';
import { type PersonId, toListedPerson } from '../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../base/shared/durations';
import { PermanentError, unlessRefused } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { inSequence } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import { kindOf } from '../../base/shared/steps/source-kinds';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { expandGroups } from '../../site/subjects/access/group-members';
import { CACHED_ONLY, type PeopleLists } from '../../site/subjects/access/people-lists';
import type { SubjectState } from '../../site/subjects/core/model';
import { MAX_PEOPLE } from '../core/definition';
import type { Approval, Step } from '../core/model';
import { chosenFor } from '../core/steps/chosen';
import { countsEveryone } from '../core/steps/quorum';
import { namesOnePerson } from '../core/steps/reporter';
import { hasInsteadSeats } from '../core/steps/steps';
import { isStuckForLackOfPeople } from '../core/steps/vacancies';
import { hasFixedSeats, isKnownToStep } from './approver-lists';
import type { NamedPeople } from './named-person';

/** Expands what a step names, such as groups, a role, or a field, into people. It doesn't check their accounts. */

export type StepMemberDeps = {
  jira: Pick<Jira, 'hasGroup'>;
  namedPeople: NamedPeople;
  lists: Pick<PeopleLists, 'fetchMembers' | 'fetchRoleActors' | 'fetchSpaceHolders'>;
};

type Principals = {
  readonly users: readonly PersonId[];
  readonly groups: readonly string[];
  /** Holders of a space permission whose members Confluence doesn't list. */
  readonly others?: readonly string[];
  /** Set if the list was too long to read in full. */
  readonly isCut?: boolean;
  readonly hasOddEntry?: boolean;
};

/** How old a group or role may be. With `only`, that applies just to the membership of these people. */
export type ListAge = { readonly maxAgeMs: number; readonly only?: readonly PersonId[] };

/** The maximum age of a membership that gets a person asked, lets them act or an outsider read, or passes a step. */
export const MEMBERSHIP_MS = 5 * MINUTE_MS;

const NO_PEOPLE: Principals = { users: [], groups: [] };

/** When Baton lacks permission, Jira returns 403 for group members and 404 for roles. */
export type HiddenReason = 'group-hidden' | 'role-hidden' | 'too-many-permissions' | 'list-incomplete';

/** Beyond this number there are too many approvers even if most accounts are inactive. */
export const MAX_FOUND = 10 * MAX_PEOPLE;

export function createStepMembers({ jira, lists, namedPeople }: StepMemberDeps) {
  /** Approvals in one task often have the same approvers, so reads are cached until a list has to be reloaded. */
  const createReadCache = () => ({
    fetchMembers: lazilyFor((group: string, { maxAgeMs, only }: ListAge) =>
      lists.fetchMembers(group, MAX_FOUND, maxAgeMs, only),
    ),
    fetchRoleActors: lazilyFor(lists.fetchRoleActors),
    fetchSpaceHolders: lazilyFor(lists.fetchSpaceHolders),
  });
  let cachedReads = createReadCache();

  function dropCachedReads(): void {
    cachedReads = createReadCache();
  }

  /** Returns the people whom the step names, undefined if they are too many, or an error if Baton can't see them all. */
  async function fetchNamedPeople(
    approval: Approval,
    step: Step,
    state: SubjectState,
    age: ListAge,
  ): Promise<Result<readonly PersonId[] | undefined, HiddenReason>> {
    try {
      const { users, groups, isCut, hasOddEntry } = await fetchPrincipals(approval, step, state, age.maxAgeMs);
      if (isCut) return err(hasOddEntry ? 'list-incomplete' : 'too-many-permissions');
      return ok(await expandGroups({ users, groups }, MAX_FOUND, (group) => cachedReads.fetchMembers(group, age)));
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      return err(hiddenReasonOf(error));
    }
  }

  async function findNamedPerson(approval: Approval, step: Step, state: SubjectState): Promise<Principals> {
    if (!namesOnePerson(step, state)) return NO_PEOPLE;
    const { named, problem } = await namedPeople.find(approval, step, state);
    return named && !problem ? { users: [named.id], groups: [] } : NO_PEOPLE;
  }

  /** The people and the groups that the step names. */
  async function fetchPrincipals(
    approval: Approval,
    step: Step,
    state: SubjectState,
    maxAgeMs: number,
  ): Promise<Principals> {
    const { asks } = step;
    const { subject, peopleFields, owner } = state;
    switch (asks.type) {
      case 'chosen':
        return { users: chosenFor(approval, approval.steps.indexOf(step)), groups: [] };
      case 'page-owner':
        return { users: owner === undefined ? [] : [owner], groups: [] };
      case 'user':
        return { users: asks.people, groups: [] };
      case 'external':
        return { users: asks.emails.map(toListedPerson), groups: [] };
      case 'group':
        return { users: [], groups: asks.groups.map(({ id }) => id) };
      case 'field':
        return peopleFields[asks.field.id] ?? findNamedPerson(approval, step, state);
      case 'manager':
        return findNamedPerson(approval, step, state);
      case 'role':
        return subject.kind === 'work-item'
          ? cachedReads.fetchRoleActors(spaceOf(subject), asks.role.id, maxAgeMs)
          : NO_PEOPLE;
      case 'space-permission':
        return subject.kind === 'page'
          ? cachedReads.fetchSpaceHolders(spaceOf(subject), asks.permission, maxAgeMs)
          : NO_PEOPLE;
    }
  }

  /** If Legal and Security must all approve, and Security is deleted, the step must not open with Legal alone. */
  async function dependsOnDeletedGroup(step: Step, age: ListAge): Promise<boolean> {
    const { asks, quorum } = step;
    if (asks.type !== 'group' || !countsEveryone(quorum) || hasFixedSeats(step)) return false;
    for (const { id } of asks.groups) {
      const isEmpty = (await cachedReads.fetchMembers(id, age))?.length === 0;
      if (isEmpty && (await unlessRefused(jira.hasGroup(id))) === false) return true;
    }
    return false;
  }

  /**
   * Whether the person now has the group membership, role or space permission named by an open step that doesn't list
   * them yet, or is the viewer whose access a step waits for. The products send no event for such a change.
   */
  async function isNewcomer(approval: Approval, person: PersonId): Promise<boolean> {
    const awaitsAccess = (step: Step): boolean =>
      step.status === 'open' && step.deadlock?.reason === 'named-without-access' && step.named?.id === person;
    if (approval.steps.some(awaitsAccess)) return true;
    const mayAskInstead = (step: Step): boolean => hasInsteadSeats(step) || isStuckForLackOfPeople(step);
    const sources = [
      ...approval.steps,
      ...approval.steps.filter(mayAskInstead).flatMap((step) => askingInstead(step) ?? []),
    ];
    const steps = sources.filter(
      (step) => step.status === 'open' && kindOf(step.asks).found === 'members' && !isKnownToStep(step, person),
    );
    const named = await inSequence(steps, (step) =>
      fetchNamedPeople(approval, step, emptyStateOf(approval), {
        maxAgeMs: kindOf(step.asks).isCostly ? CACHED_ONLY : HOUR_MS,
      }),
    );
    return named.some((each) => each.ok && each.value?.includes(person));
  }

  /** Whether the person is no longer in the groups or the role that the step asks. False if Baton can't read them. */
  async function isFormerMember(
    approval: Approval,
    step: Step,
    state: SubjectState,
    person: PersonId,
  ): Promise<boolean> {
    const isInstead = step.approvers.some((seat) => seat.id === person && seat.isInstead);
    const source = (isInstead && askingInstead(step)) || step;
    const { asks } = source;
    const hasGroups = asks.type === 'field' && state.peopleFields[asks.field.id]?.groups.length;
    if (!hasGroups && kindOf(asks).found !== 'members') return false;
    const named = await fetchNamedPeople(approval, source, state, { maxAgeMs: MEMBERSHIP_MS, only: [person] });
    return named.ok && named.value?.includes(person) === false;
  }

  return { fetchNamedPeople, fetchPrincipals, dependsOnDeletedGroup, isNewcomer, isFormerMember, dropCachedReads };
}

/** The step as if it asked the people of "If no one is left, ask…". Only for looking them up. */
export const askingInstead = (step: Step): Step | undefined => step.instead && { ...step, asks: step.instead };

function hiddenReasonOf(error: PermanentError): HiddenReason {
  if (isIncompleteList(error)) return 'list-incomplete';
  return error.code === 'jira-404' ? 'role-hidden' : 'group-hidden';
}

/** For lookups that don't depend on the subject's fields. */
export const emptyStateOf = ({ subject }: Approval): SubjectState => ({
  subject,
  facts: {},
  isClosed: false,
  involved: {},
  peopleFields: {},
  content: { parts: {} },
});

/** A stored key may now belong to another space. */
const spaceOf = ({ container, containerId }: SubjectState['subject']): string => containerId ?? container;
