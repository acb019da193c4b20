/** The seats of a step, and what their answers add up to. */
import type { Content, Person, Space, Value } from './company';
import type { Rule, StepSetup, Vote } from './setups';
import type { Decision, ShownStep } from './story';

export type Answer = {
  kind: Decision | 'silence';
  option?: 'second';
  by: Person;
  content: Content;
  /** The number of rejections that came before the decision, or before the silence began. */
  since: number;
  isAlone?: true;
  /** Set if the seat's holder had edited the page, and no one had vouched for that. */
  isByEditor?: boolean;
};

export type Seat = {
  who: Person;
  /** A person on top is needed besides the quorum. An escalation's decision closes the step alone. */
  kind: 'own' | 'on-top' | 'escalation';
  /** The space whose role or admin gave the seat. */
  space?: Space;
  /** Set while the reporter or the department isn't the one for which the seat was given. */
  isForOther?: boolean;
  /** The person for whom the definition has this seat. Missing if it was added, or comes from a role. */
  named?: Person;
  /** Set if a person gave the seat, which is then never left out. */
  isGiven?: true;
  /** Set if the definition or an admin gave the seat, in a step that asks outsiders. */
  admitsOutsider?: boolean;
  /** A role needn't ask these people again while the seat exists. */
  handedOnBy?: Person[];
  /** Who had the seat before a space's admin gave it away. */
  formerly?: Person[];
  /** Who has replaced the person everywhere, and takes the seat whenever it has no decision. */
  heir?: Person;
  /** The content that the person was last asked about, or decided on. */
  knows?: Content;
  /** Whether they have a request for the open step on which they have never decided. */
  hasUnansweredRequest?: boolean;
  /** The minutes since they were asked in which they, or their delegate, could have decided on that content. */
  had: number;
  /** Such minutes beside an objection that still stands. They aren't part of `had`, and are lost if it is taken back. */
  hadBesideNo?: number;
  /** Set if their latest request was accepted for delivery, but never got to them. */
  hasLostRequest?: boolean;
  /** Whether they have opened the link of their latest request. */
  hasOpenedLink?: boolean;
  /** `knows` and `had` for their delegate alone. */
  delegateKnows?: Content;
  delegateHad?: number;
  answer?: Answer;
};

export type Question = { readonly by: Person; readonly isAnswered?: true; readonly hasEnded?: true };

export type Step = {
  status: ShownStep['status'];
  /** The position of its step in the definition. All rows of a table have the same. */
  readonly of: number;
  /** If it comes from a table, the departments that it is for. */
  values?: readonly Value[];
  seats: Seat[];
  /** Whether those have joined who are asked if no one is left. */
  hasInstead?: true;
  questions?: readonly Question[];
  /** The space whose role the step has asked. */
  roleOf?: Space;
  /** Those whose last cleared decision was an objection. */
  objectors: Person[];
  /** If the step approves at its deadline: those whose rejection stood when the request or its latest round began. */
  rejecters?: readonly Person[];
  /** If the step approves at its deadline: those who have rejected in another request, and whether they approved here since. */
  elsewhere?: Partial<Record<Person, 'stands' | 'answered'>>;
  /** If the step approves at its deadline: those who tried to reject in this round, and haven't taken that back. */
  failedObjectors?: readonly Person[];
  /** Those who are left out for now, as approvers and as delegates, because colleagues can pass the step. */
  reserve?: readonly Person[];
  /** Those whom a Jira admin has removed. */
  removed?: Person[];
  /** An address has no seat for now, because of a security level or a move. An admin can give the seat away. */
  keepsSeatForAddress?: true;
  isClosedByHand?: true;
  /** If the step tests the amount: why it is part of the approval, and whether anyone has objected in it at any time. */
  askedFor?: 'empty-amount' | 'large-amount' | 'new-decision';
  wasEverObjectedTo?: boolean;
  /** Under "All of them": the content that each person last consented to, abstained on, or was silent about. */
  assents?: Partial<Record<Person, { readonly content: Content; readonly isAsDelegate: boolean }>>;
  /** Under "All of them": those whom a person with that right has replaced or removed. */
  replaced?: Partial<Record<Person, true>>;
  /** The due date that an admin has set. No round of the step is due before it. */
  extendedTo?: number;
  /** The minutes for which the round has been open since its notification. Negative while that waits. */
  age: number;
  /** The number of rejections before the round began. */
  since: number;
};

/** The answer that counts for a seat. */
type Reading = (seat: Seat) => Answer['kind'] | undefined;

const asGiven: Reading = ({ answer }) => (answer?.isByEditor && isConsent(answer.kind) ? 'abstain' : answer?.kind);
export const isConsent = (kind?: Answer['kind']): boolean => kind === 'approve' || kind === 'silence';

function meets(rule: Rule, seats: readonly Seat[], read: Reading): boolean {
  const count = (is: (kind?: Answer['kind']) => boolean) => seats.filter((seat) => is(read(seat))).length;
  const consents = count(isConsent);
  if (consents === 0 || rule === 'any') return consents > 0;
  const counted = count((kind) => kind !== 'abstain');
  if (rule === 'all') return consents === counted;
  if (rule === 'all-responded') return consents + count((kind) => kind === 'reject') === counted;
  if ('pass' in rule) return consents >= rule.pass;
  if ('percent' in rule) return 100 * consents >= rule.percent * counted;
  if ('anyOf' in rule) return rule.anyOf.some((each) => meets(each, seats, read));
  return rule.named.every((who) => seats.some((seat) => seat.named === who && isConsent(read(seat))));
}

const ownIn = ({ seats }: Step): Seat[] => seats.filter(({ kind }) => kind === 'own');

const agreeOnTop = ({ seats }: Step, read: Reading): boolean =>
  seats.every((seat) => seat.kind !== 'on-top' || isConsent(read(seat)) || read(seat) === 'abstain');

const hasQuorum = ({ quorum }: StepSetup, step: Step, read: Reading): boolean =>
  meets(quorum, ownIn(step), read) && agreeOnTop(step, read);

/** The quorum of a vote counts every vote, whatever it is for. */
const asVotes =
  (read: Reading): Reading =>
  (seat) =>
    read(seat) === 'reject' ? 'approve' : read(seat);

export const hasQuorumVoted = (defined: StepSetup, step: Step): boolean => hasQuorum(defined, step, asVotes(asGiven));

export const awaitsVoterOnTop = (step: Step): boolean => !agreeOnTop(step, asVotes(asGiven));

const OPTIONS = ['first', 'second', 'rejecting'] as const;
type Option = (typeof OPTIONS)[number];

/** The options with the most votes. A person on top can only vote against. */
export function leadersIn({ seats }: Step, read = asGiven): Option[] {
  const votes = seats.map((seat): Option | undefined => {
    if (read(seat) === 'reject') return 'rejecting';
    return read(seat) === 'approve' && seat.kind === 'own' ? (seat.answer?.option ?? 'first') : undefined;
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
export function passes(defined: StepSetup, step: Step, counts = (_: Seat) => true): boolean {
  const read: Reading = (seat) => (counts(seat) ? asGiven(seat) : undefined);
  if (step.seats.some((seat) => seat.answer?.isAlone && isConsent(read(seat)))) return true;
  if (defined.vote) return (resultOf(defined, defined.vote, step, read) ?? 'rejecting') !== 'rejecting';
  return hasQuorum(defined, step, read) && !hasEnoughRejections(defined, step);
}

const hasEnoughRejections = ({ fail }: StepSetup, step: Step): boolean =>
  fail !== undefined && ownIn(step).filter(({ answer }) => answer?.kind === 'reject').length >= fail;

/** `askedEditors` are excluded from everything but their own answer. */
export type WithEditors = StepSetup & { readonly askedEditors: readonly Person[] };

const consentOf = ({ askedEditors }: WithEditors, { who }: Seat): Answer['kind'] =>
  askedEditors.includes(who) ? 'abstain' : 'approve';

/** Whether the quorum would be met if everyone who can still decide approved. */
export function isReachable(defined: WithEditors, step: Step, canDecide: (seat: Seat) => boolean): boolean {
  const isUndecided = ({ answer }: Seat) => answer === undefined || answer.kind === 'request-changes';
  const read: Reading = (seat) => (isUndecided(seat) && canDecide(seat) ? consentOf(defined, seat) : asGiven(seat));
  return hasQuorum(defined, step, defined.vote ? asVotes(read) : read);
}

/** Whether people have rejected the step. A quorum that abstentions have put out of reach leaves it stuck. */
export function fails(defined: WithEditors, step: Step, canDecide: (seat: Seat) => boolean): boolean {
  const rejects = ({ answer }: Seat) => answer?.kind === 'reject';
  if (step.seats.some((seat) => seat.answer?.isAlone && rejects(seat))) return true;
  if (defined.vote) return resultOf(defined, defined.vote, step, asGiven) === 'rejecting';
  if (step.seats.some((seat) => seat.kind === 'on-top' && rejects(seat))) return true;
  if (defined.fail !== undefined) return hasEnoughRejections(defined, step);
  const own = ownIn(step);
  const forgiving: Reading = (seat) => (asGiven(seat) === 'abstain' ? 'abstain' : 'approve');
  const isOutOfReach = () => !isReachable(defined, { ...step, seats: own }, canDecide);
  return own.some(rejects) && isOutOfReach() && meets(defined.quorum, own, forgiving);
}
