/** What the answers in a step add up to. */
import type { Answer, Place, Step } from './memory';
import type { Rule, StepSetup, Vote } from './setups';

/** The answer that counts for a place. */
type Reading = (place: Place) => Answer['kind'] | undefined;

const asGiven: Reading = ({ answer }) => answer?.kind;
export const isConsent = (kind?: Answer['kind']): boolean => kind === 'approve' || kind === 'silence';

function meets(rule: Rule, places: readonly Place[], read: Reading): boolean {
  const count = (is: (kind?: Answer['kind']) => boolean) => places.filter((place) => is(read(place))).length;
  const consents = count(isConsent);
  if (consents === 0 || rule === 'any') return consents > 0;
  const counted = count((kind) => kind !== 'abstain');
  if (rule === 'all') return consents === counted;
  if (rule === 'all-responded') return consents + count((kind) => kind === 'reject') === counted;
  if ('pass' in rule) return consents >= rule.pass;
  if ('percent' in rule) return 100 * consents >= rule.percent * counted;
  if ('anyOf' in rule) return rule.anyOf.some((each) => meets(each, places, read));
  return rule.named.every((who) => places.some((place) => place.named === who && isConsent(read(place))));
}

const ownIn = ({ places }: Step): Place[] => places.filter(({ kind }) => kind === 'own');

const agreeOnTop = ({ places }: Step, read: Reading): boolean =>
  places.every((place) => place.kind !== 'on-top' || isConsent(read(place)) || read(place) === 'abstain');

const hasQuorum = ({ quorum }: StepSetup, step: Step, read: Reading): boolean =>
  meets(quorum, ownIn(step), read) && agreeOnTop(step, read);

/** The quorum of a vote counts every vote, whatever it is for. */
const asVotes =
  (read: Reading): Reading =>
  (place) =>
    read(place) === 'reject' ? 'approve' : read(place);

export const hasQuorumVoted = (defined: StepSetup, step: Step): boolean => hasQuorum(defined, step, asVotes(asGiven));

export const awaitsVoterOnTop = (step: Step): boolean => !agreeOnTop(step, asVotes(asGiven));

const OPTIONS = ['first', 'second', 'rejecting'] as const;
type Option = (typeof OPTIONS)[number];

/** The options with the most votes. A person on top can only vote against. */
export function leadersIn({ places }: Step, read = asGiven): Option[] {
  const votes = places.map((place): Option | undefined => {
    if (read(place) === 'reject') return 'rejecting';
    return read(place) === 'approve' && place.kind === 'own' ? (place.answer?.option ?? 'first') : undefined;
  });
  const counts = OPTIONS.map((option) => votes.filter((each) => each === option).length);
  return OPTIONS.filter((_, n) => counts[n] === Math.max(1, ...counts));
}

/** A moderator who breaks a tie always chooses the first option. */
export function winnerOf({ tie }: Vote, step: Step, read = asGiven): Option | undefined {
  const [first, second] = leadersIn(step, read);
  if (second === undefined || tie === 'first') return first;
  if (tie === 'reject') return 'rejecting';
  return tie === 'moderator' && first === 'first' ? first : undefined;
}

/** The option that has won a vote that is over. */
function resultOf(defined: StepSetup, vote: Vote, step: Step, read: Reading): Option | undefined {
  const isOver = vote.moderator ? step.isClosedByHand : hasQuorum(defined, step, asVotes(read));
  return isOver ? winnerOf(vote, step, read) : undefined;
}

/** Whether the step passes with the answers that `counts` accepts. */
export function passes(defined: StepSetup, step: Step, counts = (_: Place) => true): boolean {
  const read: Reading = (place) => (counts(place) ? place.answer?.kind : undefined);
  if (step.places.some((place) => place.answer?.isAlone && isConsent(read(place)))) return true;
  if (defined.vote) return (resultOf(defined, defined.vote, step, read) ?? 'rejecting') !== 'rejecting';
  return hasQuorum(defined, step, read) && !hasEnoughRejections(defined, step);
}

const hasEnoughRejections = ({ fail }: StepSetup, step: Step): boolean =>
  fail !== undefined && ownIn(step).filter(({ answer }) => answer?.kind === 'reject').length >= fail;

/** Whether the quorum would be met if everyone who can still decide approved. */
export function isReachable(defined: StepSetup, step: Step, canDecide: (place: Place) => boolean): boolean {
  const isUndecided = ({ answer }: Place) => answer === undefined || answer.kind === 'request-changes';
  const read: Reading = (place) => (isUndecided(place) && canDecide(place) ? 'approve' : place.answer?.kind);
  return hasQuorum(defined, step, defined.vote ? asVotes(read) : read);
}

/** Whether people have rejected the step. A quorum that abstentions have put out of reach leaves it stuck. */
export function fails(defined: StepSetup, step: Step, canDecide: (place: Place) => boolean): boolean {
  const rejects = ({ answer }: Place) => answer?.kind === 'reject';
  if (step.places.some((place) => place.answer?.isAlone && rejects(place))) return true;
  if (defined.vote) return resultOf(defined, defined.vote, step, asGiven) === 'rejecting';
  if (step.places.some((place) => place.kind === 'on-top' && rejects(place))) return true;
  if (defined.fail !== undefined) return hasEnoughRejections(defined, step);
  const own = ownIn(step);
  const forgiving: Reading = ({ answer }) => (answer?.kind === 'abstain' ? 'abstain' : 'approve');
  const isOutOfReach = () => !isReachable(defined, { ...step, places: own }, canDecide);
  return own.some(rejects) && isOutOfReach() && meets(defined.quorum, own, forgiving);
}
