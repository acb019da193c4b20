import { ACCOUNT_ID, type AccountId, toAccountId } from '../../base/shared/brand';
import { kindOf, listedCountOf } from '../../base/shared/steps/source-kinds';
import type { InvolvedPeople, Subject } from '../../site/subjects/core/model';
import { type Definition, MAX_PEOPLE, type StepDefinition } from './definition';
import type { Approval } from './model';
import { chosenFor, needsPeople } from './steps/chosen';
import { quorumResultOf } from './steps/quorum';
import { excludedText } from './words';

/** Checks the approvers that a requester has chosen, so that no approval starts with a step that could never pass. */

/** `field` is `definitionId`, `chosen.<step>`, `mustApprove`, `note` or `dueOn`. `message` is ready to show. */
export type RequestRefusal<Code extends string = string> = {
  readonly field: string;
  readonly code: Code;
  readonly message: string;
  /** The requester is among the chosen people. The code is that of any other exclusion. */
  readonly isOwnRequest?: true;
};

/** The people chosen for each step, as they were entered. */
export type EnteredChoices = readonly { readonly step: number; readonly people: readonly string[] }[];

type Account = { readonly name: string; readonly active: boolean; readonly isCustomer?: boolean };

type Context = {
  readonly subject: Subject;
  readonly involved: InvolvedPeople;
  readonly requester: AccountId;
  /** Omits unknown accounts. Undefined if the accounts couldn't be checked. */
  readonly accounts?: ReadonlyMap<AccountId, Account>;
};

type Problem = Omit<RequestRefusal, 'field'>;

/** Returns at most one refusal for each step. */
export function checkChosen(
  { steps }: Pick<Definition, 'steps'>,
  chosen: EnteredChoices,
  context: Context,
): readonly RequestRefusal[] {
  const indexes = new Set([...steps.keys(), ...chosen.map(({ step }) => step)]);
  return [...indexes].flatMap((index) => {
    const problem = problemOfStep(steps, chosen, index, context);
    return problem === undefined ? [] : [{ field: `chosen.${index}`, ...problem }];
  });
}

/** Merges the entries for each step, and drops values that can't be account IDs. */
export function accountsChosen(chosen: EnteredChoices): NonNullable<Approval['chosen']> {
  return [...new Set(chosen.map(({ step }) => step))].flatMap((step) => {
    const people = [...new Set(peopleEnteredFor(chosen, step).filter((id) => ACCOUNT_ID.test(id)))].map(toAccountId);
    return people.length === 0 ? [] : [{ step, people }];
  });
}

const peopleEnteredFor = (chosen: EnteredChoices, index: number): readonly string[] =>
  chosen.flatMap(({ step, people }) => (step === index ? people : []));

function problemOfStep(
  steps: readonly StepDefinition[],
  chosen: EnteredChoices,
  index: number,
  context: Context,
): Problem | undefined {
  const step = steps[index];
  const entered = peopleEnteredFor(chosen, index);
  if (step === undefined || !kindOf(step.asks).isChosen) return entered.length === 0 ? undefined : NOT_CHOSEN;
  // A step needs people unless its condition can never be true in this space, because it may join later.
  if (entered.length === 0) return needsPeople(step, context.subject) ? NO_ONE : undefined;
  if (countListed(steps) + chosen.flatMap(({ people }) => people).length > MAX_PEOPLE) return TOO_MANY;
  const personProblem = entered
    .map((id) => problemOfPerson(id, step, context))
    .find((problem) => problem !== undefined);
  if (personProblem !== undefined) return personProblem;
  if (new Set(entered).size < entered.length) return TWICE;
  return (
    problemOfQuorum(step, entered.length) ??
    problemOfEarlierSteps(steps, chosen, index) ??
    problemOfLaterSteps(steps, chosen, index, context)
  );
}

/** Whether a step has too few people. Doesn't check who they are. */
export const lacksPeople = (
  { steps }: Pick<Definition, 'steps'>,
  choices: Pick<Approval, 'chosen'>,
  subject: Subject,
): boolean =>
  steps.some((step, index) => needsPeople(step, subject) && problemOfQuorum(step, chosenFor(choices, index).length));

const NO_ONE = { code: 'approvers-missing', message: 'Choose at least one approver.' };
const NOT_CHOSEN = { code: 'step-not-chosen', message: 'The definition sets the approvers of this step.' };
const TOO_MANY = { code: 'too-many-people', message: `An approval can have up to ${MAX_PEOPLE} approvers.` };
const TWICE = { code: 'person-repeated', message: 'Choose each person only once.' };
const YOURSELF: Problem = {
  code: 'person-excluded',
  isOwnRequest: true,
  message: 'You can’t approve your own request. Choose someone else.',
};
const ADDRESS = {
  code: 'person-unknown',
  message: 'Choose people by name. Only a definition can ask an email address.',
};
const UNKNOWN = { code: 'person-unknown', message: 'Baton can’t find one of these people. Choose them again.' };
const UNNAMED = 'One of these people';

const countListed = (steps: readonly StepDefinition[]): number =>
  steps.reduce((sum, { asks }) => sum + (listedCountOf(asks) ?? 0), 0);

function problemOfPerson(
  entered: string,
  { exclude }: StepDefinition,
  { requester, involved, accounts }: Context,
): Problem | undefined {
  if (entered.includes('@')) return ADDRESS;
  if (entered === requester) return YOURSELF;
  const account = accounts?.get(toAccountId(entered));
  if (!ACCOUNT_ID.test(entered) || (accounts !== undefined && account === undefined)) return UNKNOWN;

  const name = account?.name ?? UNNAMED;
  if (account?.active === false) {
    const why = account.isCustomer ? 'is a portal customer' : 'is deactivated or is an app';
    return { code: 'person-inactive', message: `${name} ${why}, and can’t approve. Choose someone else.` };
  }
  // `involved` has the assignee, reporter, and last editor. The other two exclusions have their own checks.
  const because = exclude.find(
    (exclusion) => exclusion !== 'requester' && exclusion !== 'earlier-deciders' && involved[exclusion] === entered,
  );
  if (because === undefined) return undefined;
  const message = `${name} ${excludedText({ because })}, and can’t approve this step. Choose someone else.`;
  return { code: 'person-excluded', message };
}

/**
 * Whether these people could pass the step. None has decided, so the result is `open` if they are enough. `fail` is
 * dropped, because it also keeps a step open that can only be rejected.
 */
function canReachQuorum({ quorum }: StepDefinition, people: readonly AccountId[]): boolean {
  const approvers = people.map((id) => ({ id, round: 0, delegates: [] }));
  return quorumResultOf({ quorum: { ...quorum, fail: undefined }, approvers, excluded: [] }) === 'open';
}

function problemOfQuorum({ quorum }: StepDefinition, people: number): Problem | undefined {
  const rules = quorum.type === 'any-of' ? quorum.rules : [quorum];
  // Only `number` sets a minimum. Of several rules, meeting the easiest is enough.
  const toPass = Math.min(...rules.map((rule) => (rule.type === 'number' ? rule.pass : 1)));
  // With fewer people than it takes to reject, a rejection would leave the step stuck.
  const needed = Math.max(toPass, quorum.fail ?? 1);
  return people < needed ? { code: 'approvers-missing', message: `Choose at least ${needed} approvers.` } : undefined;
}

/** The people listed by the definition or the requester. Empty if the step looks up its approvers. */
function listedIn(steps: readonly StepDefinition[], chosen: EnteredChoices, index: number): readonly AccountId[] {
  const asks = steps[index]?.asks;
  return asks?.type === 'user' ? asks.people : chosenFor({ chosen: accountsChosen(chosen) }, index);
}

/** The people who are certain to decide the step, because it always applies and can't pass without them. */
function certainDeciders(
  steps: readonly StepDefinition[],
  chosen: EnteredChoices,
  index: number,
): readonly AccountId[] {
  const step = steps[index];
  if (step === undefined || step.when !== undefined) return [];
  const people = listedIn(steps, chosen, index);
  const without = (id: AccountId) => people.filter((each) => each !== id);
  // `all` needs everyone, but `canReachQuorum` can't show that: without Ben, it would mean all the others.
  return people.filter((id) => step.quorum.type === 'all' || !canReachQuorum(step, without(id)));
}

/** Whether the step excludes earlier deciders, and can't pass without people who are certain to be among them. */
function isBlockedByEarlierDeciders(steps: readonly StepDefinition[], chosen: EnteredChoices, index: number): boolean {
  const step = steps[index];
  if (step === undefined || !step.exclude.includes('earlier-deciders')) return false;
  const deciders = steps.slice(0, index).flatMap((_, earlier) => certainDeciders(steps, chosen, earlier));
  const remaining = listedIn(steps, chosen, index).filter((id) => !deciders.includes(id));
  return !canReachQuorum(step, remaining);
}

const SAME_PEOPLE = {
  code: 'person-excluded',
  message: 'This step needs people who don’t decide an earlier step. Choose someone else.',
};

const problemOfEarlierSteps = (
  steps: readonly StepDefinition[],
  chosen: EnteredChoices,
  index: number,
): Problem | undefined => (isBlockedByEarlierDeciders(steps, chosen, index) ? SAME_PEOPLE : undefined);

/** Finds a chosen person whose decision would make it impossible to pass a later step with fixed approvers. */
function problemOfLaterSteps(
  steps: readonly StepDefinition[],
  chosen: EnteredChoices,
  index: number,
  { accounts }: Context,
): Problem | undefined {
  const deciders = certainDeciders(steps, chosen, index);
  for (const [later, { asks, when, name }] of steps.entries()) {
    // A later step with chosen people reports its own problem. With a lookup or a condition, the clash isn't certain.
    if (later <= index || asks.type !== 'user' || when !== undefined) continue;
    const needed = asks.people.find((id) => deciders.includes(id));
    if (needed === undefined || !isBlockedByEarlierDeciders(steps, chosen, later)) continue;
    const person = accounts?.get(needed)?.name ?? UNNAMED;
    const message = `${person} is needed in “${name}”, and can’t decide both steps. Choose someone else.`;
    return { code: 'person-excluded', message };
  }
  return undefined;
}
