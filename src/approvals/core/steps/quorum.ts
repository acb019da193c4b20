import type { PersonId } from '../../../base/shared/brand';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { Quorum, QuorumRule } from '../definition';
import { hasEditorConsent } from '../editors/editor-answers';
import type { Approver, DecisionKind, StepTerms } from '../model';

/**
 * A quorum says how many approvals a step needs, and `quorum.fail` how many rejections end it. Each seat gives one
 * ballot, even an empty one: `places` is the step's number of seats. Two kinds of approvers are outside the quorum.
 * Those added by an escalation decide alone, and "extra" ones, added by another approver (`onTop`), must agree in
 * addition. An approver who edited the page is waited for, but their consent counts as an abstention.
 */

/** The fields of a step that are needed to evaluate its quorum. */
export type QuorumInput = Pick<StepTerms, 'quorum' | 'vote' | 'approvers' | 'places' | 'excluded' | 'ineligible'>;

/** Counts current approvers, except those added by escalation, who decide alone. */
export type QuorumTally = {
  /** Votes count as approvals. */
  readonly approved: number;
  readonly rejected: number;
  readonly abstained: number;
  readonly responded: number;
  readonly undecided: number;
  readonly people: number;
  /** The total number of approvals required. For `any-of`, this comes from the rule that is closest to being met. */
  readonly needed: number;
};

/** `out-of-reach`: the quorum can no longer be met, but not because of rejections. The step is stuck, not rejected. */
export type QuorumResult = 'open' | 'approved' | 'rejected' | 'out-of-reach';

/** `missing` means that the answer is required, but the approver has left or is not allowed to decide. */
type Answer = 'approved' | 'rejected' | 'abstained' | 'none' | 'missing';
type Ballot = { readonly id?: PersonId; readonly answer: Answer; readonly isEditor?: true };
type Counts = Omit<QuorumTally, 'needed'>;

/** The figures that show a step's progress, such as "2 of 3 approvals". */
export function tally(step: QuorumInput): QuorumTally {
  const { quorum } = step;
  const ballots = toBallots(step);
  const rules = rulesOf(quorum);
  const reachable = rules.filter((rule) => isReachable(rule, ballots));
  const candidateRules = reachable.length > 0 ? reachable : rules;
  const neededForQuorum = Math.min(...candidateRules.map((rule) => approvalsNeeded(rule, ballots)));

  const counts = countsOf([...ballots, ...extraBallots(step)]);
  const extras = countsOf(extraBallots(step));
  const outstandingExtras = extras.people - extras.abstained - extras.approved;
  const neededSoFar = neededForQuorum + extras.approved;
  if (outstandingExtras === 0) return { ...counts, needed: neededSoFar };
  // Surplus approvals don't make up for an extra approver: with a quorum of 1 and 2 approvals, the tally is 2 of 3.
  return { ...counts, needed: Math.max(neededSoFar, counts.approved) + outstandingExtras };
}

/** A step passes if its quorum is met and everyone added on top of the quorum agrees. */
export function quorumResultOf(step: QuorumInput): QuorumResult {
  const results = [resultOfSeats(step), extraApproversResult(step)];
  return WORST_FIRST.find((result) => results.includes(result)) ?? 'approved';
}

const WORST_FIRST: readonly QuorumResult[] = ['rejected', 'out-of-reach', 'open'];

/** Everyone added by another approver has to approve, vote or abstain. */
export function extraApproversResult(step: Pick<QuorumInput, 'vote' | 'approvers'>): QuorumResult {
  const answers = new Set(extraBallots(step).map(({ answer }) => answer));
  if (answers.has('rejected')) return 'rejected';
  if (answers.has('missing')) return 'out-of-reach';
  return answers.has('none') ? 'open' : 'approved';
}

function resultOfSeats(step: QuorumInput): QuorumResult {
  const { quorum } = step;
  const ballots = toBallots(step);
  if (quorum.fail !== undefined && countsOf(ballots).rejected >= quorum.fail) return 'rejected';

  const results = new Set(rulesOf(quorum).map((rule) => resultOfRule(rule, ballots)));
  if (results.has('approved')) return 'approved';
  if (results.has('open')) return 'open';
  if (quorum.fail === undefined) return results.has('rejected') ? 'rejected' : 'out-of-reach';
  const { rejected, undecided } = countsOf(ballots);
  // Editors alone can't pass the step. The requester must learn that now, and not only when they have answered.
  const awaitsOnlyEditors = ballots.every(({ answer, isEditor }) => answer !== 'none' || isEditor);
  if (awaitsOnlyEditors && rejected === 0) return 'out-of-reach';
  // The step can no longer pass, but may still get enough rejections to fail.
  return rejected + undecided >= quorum.fail ? 'open' : 'out-of-reach';
}

function resultOfRule(rule: QuorumRule, ballots: readonly Ballot[]): QuorumResult {
  if (isMet(rule, ballots)) return 'approved';
  if (isReachable(rule, ballots)) return 'open';
  const areRejectionsTheCause = isReachable(rule, ballots.map(withoutRejection));
  return areRejectionsTheCause ? 'rejected' : 'out-of-reach';
}

/**
 * Whether the quorum can be met after an admin removes an approver. If it already couldn't, assumes that empty seats
 * will be filled, so that two deactivated approvers can be removed one after the other.
 */
export function staysReachable(before: QuorumInput, after: QuorumInput): boolean {
  const canPass = (ballots: readonly Ballot[]) => rulesOf(after.quorum).some((rule) => isReachable(rule, ballots));
  const wasReachable = canPass(toBallots(before));
  return canPass(wasReachable ? toBallots(after) : toBallots(after).map(asFilled));
}

/** Whether a person whom every rule needs has rejected, so that no added approver could pass the step. */
export function isVetoed(step: QuorumInput): boolean {
  const rejecters = toBallots(step).flatMap(({ id, answer }) => (answer === 'rejected' ? [id] : []));
  return rulesOf(step.quorum).every((rule) => {
    if (rule.type === 'named') return rule.people.some((id) => rejecters.includes(id));
    return needsEveryone(rule) && rejecters.length > 0;
  });
}

/** Whether one rejection can keep a step from passing, although it takes more to fail it. */
export const canVetoLeaveStuck = (quorum: Quorum): boolean =>
  (quorum.fail ?? 1) > 1 && rulesOf(quorum).every((rule) => rule.type === 'named' || needsEveryone(rule));

/** Whether the step can't pass against any one approver, or without them. */
export const needsAllToAgree = (quorum: Quorum): boolean => rulesOf(quorum).every(needsEveryone);

const needsEveryone = (rule: QuorumRule): boolean =>
  rule.type === 'all' || (rule.type === 'percent' && rule.percent === 100);

/** Whether the quorum would be met if these people approved. Empty seats count as in `toBallots`. */
export function areEnough(quorum: Quorum, people: readonly PersonId[], emptySeats = 0): boolean {
  const approvals = people.map((id): Ballot => ({ id, answer: 'approved' }));
  const missing = Array.from({ length: emptySeats }, (): Ballot => ({ answer: 'missing' }));
  return rulesOf(quorum).some((rule) => isMet(rule, [...approvals, ...missing]));
}

/** No rule is met without at least one approval. */
function isMet(rule: QuorumRule, ballots: readonly Ballot[]): boolean {
  const { approved } = countsOf(ballots);
  return approved > 0 && approved >= approvalsNeeded(rule, ballots);
}

/** Whether the rule would be met if all undecided approvers approved. */
const isReachable = (rule: QuorumRule, ballots: readonly Ballot[]) => isMet(rule, ballots.map(asApproved));

function approvalsNeeded(rule: QuorumRule, ballots: readonly Ballot[]): number {
  const { approved, rejected, abstained, people } = countsOf(ballots);
  switch (rule.type) {
    case 'all':
      return Math.max(1, people - abstained);
    case 'any':
      return 1;
    case 'number':
      return rule.pass;
    case 'percent':
      return Math.max(1, Math.ceil(((people - abstained) * rule.percent) / 100));
    case 'all-responded':
      // Any answer will do, so this equals `approved` once no answer is outstanding.
      return Math.max(1, people - rejected - abstained);
    case 'named': {
      const agreed = new Set(ballots.filter(({ answer }) => answer === 'approved').map(({ id }) => id));
      // Other people's approvals don't help: the total stays ahead of `approved` until each named person has agreed.
      return approved + rule.people.filter((id) => !agreed.has(id)).length;
    }
  }
}

function countsOf(ballots: readonly Ballot[]): Counts {
  const counts = { approved: 0, rejected: 0, abstained: 0, none: 0, missing: 0 };
  for (const { answer } of ballots) counts[answer] += 1;
  const { none: undecided, missing, ...answered } = counts;
  return { ...answered, responded: ballots.length - undecided - missing, undecided, people: ballots.length };
}

const rulesOf = (quorum: Quorum): readonly QuorumRule[] => (quorum.type === 'any-of' ? quorum.rules : [quorum]);

/** Whether the number of approvals needed depends on the number of approvers. */
export const countsEveryone = (quorum: Quorum): boolean =>
  rulesOf(quorum).some(({ type }) => type === 'all' || type === 'percent' || type === 'all-responded');

export const hasPercentage = (quorum: Quorum): boolean => rulesOf(quorum).some(({ type }) => type === 'percent');

/** The people whom a rule of the quorum names. */
export const namedIn = (quorum: Quorum): readonly PersonId[] =>
  rulesOf(quorum).flatMap((rule) => (rule.type === 'named' ? rule.people : []));

/** When an approver leaves, their approval is still required: the seat stays empty until someone fills it. */
function toBallots(step: QuorumInput): readonly Ballot[] {
  const occupied = seatsIn(step.approvers).map((seat) => toBallot(step, seat));
  const empty = Math.max(0, (step.places ?? formerSeatCount(step)) - occupied.length);
  return [...occupied, ...Array.from({ length: empty }, (): Ballot => ({ answer: 'missing' }))];
}

export const seatsIn = (approvers: readonly Approver[]): readonly Approver[] =>
  approvers.filter(({ left, added, onTop }) => left === undefined && added !== 'escalation' && !onTop);

/** Whether the seat was given to a person of the step's `instead`, who may have passed it on. */
export const isInsteadSeat = ({ approvers }: Pick<QuorumInput, 'approvers'>, seat: Approver): boolean =>
  seat.isInstead === true || approvers.some(({ id, isInstead }) => isInstead && id === seat.inPlaceOf);

export const extraApprovers = ({ approvers }: Pick<QuorumInput, 'approvers'>): readonly Approver[] =>
  approvers.filter(({ left, onTop }) => left === undefined && onTop);

const extraBallots = (step: Pick<QuorumInput, 'vote' | 'approvers'>): readonly Ballot[] =>
  extraApprovers(step).map((seat) => toBallot(step, seat));

const toBallot = (step: Pick<QuorumInput, 'vote'>, seat: Approver): Ballot => ({
  id: seat.id,
  answer: hasEditorConsent(step, seat) ? 'abstained' : answerOf(seat),
  isEditor: seat.isEditor,
});

export const hasEmptySeat = (step: QuorumInput): boolean => countSeats(step) > seatsIn(step.approvers).length;

/** Includes empty seats. */
export const countSeats = (step: QuorumInput): number => toBallots(step).length;

/**
 * Counts the seats in a step that is opening after an approver lookup. People who are named one by one count
 * even if their account is inactive, unless their seat was handed on or removed; inactive group members do not. The
 * people of `instead` take such seats before they add any.
 */
export function seatsOnOpening({ asks, vote, approvers, excluded }: OpeningStep): number {
  const occupied = seatsIn(approvers);
  const handedOn = approvers.filter(({ left }) => left?.reason === 'reassigned' || left?.reason === 'removed');
  const insteadSeats = approvers.filter((seat) => isInsteadSeat({ approvers }, seat));
  const accountedFor = new Set([
    ...[...handedOn, ...insteadSeats].map(({ id }) => id),
    ...occupied.flatMap(({ id, inPlaceOf }) => [id, inPlaceOf]),
  ]);
  const inactive = inactiveCandidates({ excluded, vote }).filter(({ id }) => !accountedFor.has(id));
  const empty = (namesEachPerson(asks) ? inactive.length : 0) - seatsIn(insteadSeats).length;
  return occupied.length + Math.max(0, empty);
}

/** The people whom the step would ask if their accounts were active. Moderating alone gives no seat. */
export const inactiveCandidates = ({ excluded, vote }: Pick<StepTerms, 'excluded' | 'vote'>): StepTerms['excluded'] =>
  excluded.filter(({ id, because, isVoter }) => because === 'inactive' && (isVoter || id !== vote?.moderator));

/** Whether the source names each account, so that an inactive one leaves an empty seat. */
export const namesEachPerson = (asks: StepTerms['asks']): boolean =>
  kindOf(asks).found !== 'members' && !kindOf(asks).isExternal;

type OpeningStep = Pick<StepTerms, 'asks' | 'vote' | 'approvers' | 'excluded'>;

/**
 * For a step without `places`, such as one that hasn't opened yet. An approver who left still counts, unless someone
 * took over their seat, an escalation had added them, or one of the step's exclusions covers them.
 */
function formerSeatCount({ approvers, excluded, ineligible = [] }: QuorumInput): number {
  const notAsked = new Set(
    [...excluded, ...ineligible].flatMap(({ id, because }) => (because === 'inactive' ? [] : [id])),
  );
  const gone = approvers.filter(
    ({ id, left, added }) =>
      left !== undefined && left.reason !== 'reassigned' && added !== 'escalation' && !notAsked.has(id),
  );
  return seatsIn(approvers).length + gone.length;
}

function answerOf({ decision, ineligible }: Approver): Answer {
  if (decision !== undefined) return ANSWERS[decision.kind];
  return ineligible === undefined ? 'none' : 'missing';
}

/** Requesting changes leaves the approver undecided. */
const ANSWERS: Readonly<Record<DecisionKind, Answer>> = {
  approve: 'approved',
  vote: 'approved',
  reject: 'rejected',
  abstain: 'abstained',
  'request-changes': 'none',
};

function asApproved(ballot: Ballot): Ballot {
  if (ballot.answer !== 'none') return ballot;
  return { ...ballot, answer: ballot.isEditor ? 'abstained' : 'approved' };
}

const asFilled = (ballot: Ballot): Ballot => (ballot.answer === 'missing' ? { ...ballot, answer: 'none' } : ballot);
/** An editor's rejection counts as anyone's, even in a step that their consent couldn't have passed. */
const withoutRejection = (ballot: Ballot): Ballot =>
  ballot.answer === 'rejected' ? { ...ballot, answer: 'approved' } : ballot;
