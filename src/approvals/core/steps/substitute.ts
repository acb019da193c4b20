import type { AccountId } from '../../../base/shared/brand';
import type { Definition, StepDefinition, Terms } from '../definition';
import type { Substitution } from './replaceable';
import { replaceInQuorum } from './succession';
import { requiredBy } from './vacancies';

/** Replaces one person with another in a definition or in a step's terms. */

export const substituteId = <Id extends string>(id: Id, { from, to }: Substitution): Id | AccountId =>
  (id as string) === from ? to : id;

export const substituteInApprovers = <S extends StepDefinition>(step: S, swap: Substitution): S => ({
  ...step,
  asks:
    step.asks.type === 'user'
      ? { ...step.asks, people: step.asks.people.map((id) => substituteId(id, swap)) }
      : step.asks,
  quorum: replaceInQuorum(step.quorum, swap.from, swap.to),
});

export const substituteInEscalations = <S extends StepDefinition>(step: S, swap: Substitution): S => ({
  ...step,
  deadline: step.deadline && {
    ...step.deadline,
    escalate: step.deadline.escalate.map((level) => ({ ...level, to: substituteId(level.to, swap) })),
  },
});

export const substituteModerator = <S extends StepDefinition>(step: S, swap: Substitution): S => ({
  ...step,
  vote: step.vote && { ...step.vote, moderator: step.vote.moderator && substituteId(step.vote.moderator, swap) },
});

/** A successor who is told already stays listed once. */
export function substituteInTerms(terms: Terms, swap: Substitution): Terms {
  if (terms.tell?.people === undefined) return terms;
  const people = [...new Set(terms.tell.people.map((id) => substituteId(id, swap)))];
  return { ...terms, tell: { ...terms.tell, people } };
}

export const substituteInDefinition = (definition: Definition, swap: Substitution): Definition => ({
  ...definition,
  owner: substituteId(definition.owner, swap),
  terms: substituteInTerms(definition.terms, swap),
  steps: definition.steps.map((step) =>
    substituteModerator(substituteInEscalations(substituteInApprovers(step, swap), swap), swap),
  ),
});

/** Whether the step lists the person, or its quorum names them (`requiredBy`). */
const namesApprover = ({ asks, quorum }: StepDefinition, person: AccountId): boolean =>
  (asks.type === 'user' && asks.people.includes(person)) || requiredBy(quorum).includes(person);

const namesEscalationTarget = ({ deadline }: StepDefinition, person: AccountId): boolean =>
  deadline?.escalate.some(({ to }) => to === person) === true;

/**
 * Whether `to` would hold two seats. That includes two steps, which would turn two signatures into one. `groupsOfTo`
 * are the IDs of their groups.
 */
export function wouldHoldTwoSeats(
  { steps }: Definition,
  { from, to }: Substitution,
  groupsOfTo: readonly string[],
): boolean {
  // A group doesn't count in a step that names `from`, because that is the seat which `to` takes over.
  const isAlreadyAsked = steps.some(
    (step) => namesApprover(step, to) || (!namesApprover(step, from) && asksAnyOf(step, groupsOfTo)),
  );
  const becomesApprover = steps.some((step) => namesApprover(step, from));
  if (becomesApprover && isAlreadyAsked) return true;
  // An escalation target conflicts only with roles in the same step.
  return steps.some(
    (step) => namesEscalationTarget(step, from) && (namesApprover(step, to) || namesEscalationTarget(step, to)),
  );
}

const asksAnyOf = ({ asks }: StepDefinition, groups: readonly string[]): boolean =>
  asks.type === 'group' && asks.groups.some(({ id }) => groups.includes(id));

const namesPerson = (step: StepDefinition, person: AccountId): boolean =>
  namesApprover(step, person) || namesEscalationTarget(step, person) || step.vote?.moderator === person;

/**
 * Whether the replacement could give `to` a say in several steps of a new approval. Any step without a fixed list of
 * users or addresses could find them, such as through a role or field. Only groups can be ruled out beforehand, unless
 * Jira doesn't return theirs (`groupsOfTo` is undefined).
 */
export function mayBeInTwoSteps(
  { steps }: Definition,
  { from, to }: Substitution,
  groupsOfTo?: readonly string[],
): boolean {
  const mayLookUpSuccessor = (step: StepDefinition): boolean =>
    step.asks.type === 'group' && groupsOfTo !== undefined
      ? asksAnyOf(step, groupsOfTo)
      : step.asks.type !== 'user' && step.asks.type !== 'external';
  const possibleSteps = steps.filter(
    (step) => namesPerson(step, from) || namesPerson(step, to) || mayLookUpSuccessor(step),
  );
  return steps.some((step) => namesPerson(step, from)) && possibleSteps.length > 1;
}

/** Whether a quorum would need `to` in a step that looks its approvers up, and may never ask them. */
export const wouldMissQuorum = (
  { steps }: Definition,
  { from }: Substitution,
  groupsOfTo: readonly string[],
): boolean =>
  steps.some(
    (step) => requiredBy(step.quorum).includes(from) && step.asks.type !== 'user' && !asksAnyOf(step, groupsOfTo),
  );
