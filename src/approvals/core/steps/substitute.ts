import type { AccountId } from '../../../base/shared/brand';
import { mapSources, sourcesIn } from '../../../base/shared/steps/approver-sources';
import { kindOf, listedCountOf } from '../../../base/shared/steps/source-kinds';
import type { ApproverSource, Definition, StepDefinition, Terms } from '../definition';
import type { Substitution } from './replaceable';
import { replaceInQuorum } from './succession';
import { requiredBy } from './vacancies';

/** Replaces one person with another in a definition or in a step's terms. */

export const substituteId = <Id extends string>(id: Id, { from, to }: Substitution): Id | AccountId =>
  (id as string) === from ? to : id;

/** Reaches each row of a table, and `instead`. A successor who is in a list already stays there once. */
export const substituteInApprovers = <S extends StepDefinition>(step: S, swap: Substitution): S => ({
  ...step,
  ...mapSources<StepDefinition>(step, (source) =>
    source.type === 'user'
      ? { ...source, people: [...new Set(source.people.map((id) => substituteId(id, swap)))] }
      : source,
  ),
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
const namesApprover = (step: StepDefinition, person: AccountId): boolean =>
  sourcesOf(step).some((source) => lists(source, person)) || requiredBy(step.quorum).includes(person);

const sourcesOf = (step: StepDefinition): readonly ApproverSource[] => sourcesIn(step).map(({ source }) => source);

const lists = (source: ApproverSource | undefined, person: AccountId): boolean =>
  source?.type === 'user' && source.people.includes(person);

const namesEscalationTarget = ({ deadline }: StepDefinition, person: AccountId): boolean =>
  deadline?.escalate.some(({ to }) => to === person) === true;

/**
 * Whether `to` would hold two seats. That includes two steps, which would turn two signatures into one. `groupsOfTo`
 * are the IDs of their groups.
 */
export function wouldHoldTwoSeats(
  { steps }: Pick<Definition, 'steps'>,
  { from, to }: Substitution,
  groupsOfTo: readonly string[],
): boolean {
  // A group doesn't count in a step that names `from`, because that is the seat which `to` takes over.
  const alreadyAsking = steps.filter(
    (step) => namesApprover(step, to) || (!namesApprover(step, from) && asksAnyOf(step, groupsOfTo)),
  );
  const takenOver = steps.filter((step) => namesApprover(step, from));
  const getsSecondSeat = takenOver.some((step) =>
    alreadyAsking.some((other) => other !== step || !areInDifferentRows(step, { from, to })),
  );
  if (getsSecondSeat) return true;
  // An escalation target conflicts only with roles in the same step.
  return steps.some(
    (step) => namesEscalationTarget(step, from) && (namesApprover(step, to) || namesEscalationTarget(step, to)),
  );
}

/** One person may approve for several rows of a table, as when a department's owner takes on a second one. */
function areInDifferentRows(step: StepDefinition, { from, to }: Substitution): boolean {
  if (kindOf(step.asks).found !== 'rows' || lists(step.instead, from) || lists(step.instead, to)) return false;
  return !sourcesOf(step).some((source) => lists(source, from) && lists(source, to));
}

const hasAnyOf = (source: ApproverSource, groups: readonly string[]): boolean =>
  source.type === 'group' && source.groups.some(({ id }) => groups.includes(id));

/** The group under `instead` doesn't count, because the step seldom asks it. */
const asksAnyOf = (step: StepDefinition, groups: readonly string[]): boolean =>
  sourcesOf({ ...step, instead: undefined }).some((source) => hasAnyOf(source, groups));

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
  const mayLookUpSuccessor = (source: ApproverSource): boolean =>
    source.type === 'group' && groupsOfTo !== undefined
      ? hasAnyOf(source, groupsOfTo)
      : listedCountOf(source) === undefined;
  const possibleSteps = steps.filter(
    (step) => namesPerson(step, from) || namesPerson(step, to) || sourcesOf(step).some(mayLookUpSuccessor),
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
    (step) =>
      requiredBy(step.quorum).includes(from) && kindOf(step.asks).found !== 'listed' && !asksAnyOf(step, groupsOfTo),
  );
