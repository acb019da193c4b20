import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Staffing } from '../command';
import { askedEditorsOf, withEditorsMarked } from '../editors/asked-editors';
import { answersAsEditor } from '../editors/editor-answers';
import type { Approval, Approver, ExcludedPerson, Step } from '../model';
import { eligibleStaffing } from '../steps/eligibility';
import { dropOrMarkIneligible, mergeApprovers } from '../steps/merge-approvers';
import { areEnough, countSeats, isInsteadSeat, needsAllToAgree, seatsIn, seatsOnOpening } from '../steps/quorum';
import { hasInsteadSeats } from '../steps/steps';
import { countOwnVacancies, hasAnswered, hasInsteadActed, isInsteadStandingBy } from '../steps/vacancies';
import { lacksRow } from '../table/rows';
import { authorsForReserve } from './reserve';

/**
 * The option "If no one is left, ask…". Its people join a step whose own approvers can't meet the quorum whatever they
 * answer, as when Olga owns the budget, and has ordered something herself. An answer or an absence never brings them in,
 * so they can't be used to get around an approver. Once they have a seat, it is like any other.
 */

type Position = { readonly approval: Approval; readonly index: number; readonly step: Step };

/** These say that there is no one to ask. After any other problem, there may be someone whom Baton can't see or reach. */
const NO_ONE_LEFT: readonly Staffing['problem'][] = ['nobody-to-ask', 'nobody-active', 'no-manager', 'named-excluded'];

/** Whether a lookup that has found the step's `own` approvers must also look up those of `instead`. */
export function mayAskInstead(approval: Approval, index: number, own: Staffing): boolean {
  const step = approval.steps[index];
  // A step that lacks its rows has approvers, whom Baton can't ask.
  if (step?.instead === undefined || lacksRow(step)) return false;
  const eligible = eligibleStaffing(approval, index, own);
  if (eligible.problem !== undefined && !NO_ONE_LEFT.includes(eligible.problem)) return false;
  return hasInsteadActed(step) || !areOwnApproversEnough({ approval, index, step }, eligible);
}

/** Whether the step is stuck for a reason that the option would have prevented. */
export function wouldInsteadHelp(step: Step): boolean {
  if (step.status !== 'open' || step.instead !== undefined || step.quorum.type === 'named') return false;
  if (lacksRow(step)) return false;
  const reason = step.deadlock?.reason;
  if (reason !== 'quorum-out-of-reach') return NO_ONE_LEFT.some((problem) => problem === reason);
  return !canMeetQuorum(step, { seats: seatsIn(step.approvers), places: countSeats(step) });
}

/** The result of a lookup that has included the people of `instead`. `own` is what it found without them. */
export function withInsteadFound(own: Staffing, wider: Staffing): Staffing {
  const idsIn = ({ people, excluded }: Staffing): readonly PersonId[] => [...people, ...excluded].map(({ id }) => id);
  // If they are too many, or Baton can't see them, the step must not fall back on its author.
  if (wider.problem !== undefined && !NO_ONE_LEFT.includes(wider.problem))
    return { ...own, people: [], problem: wider.problem };
  const ownIds = new Set(idsIn(own));
  const people = idsIn(wider).filter((id) => !ownIds.has(id));
  return { ...wider, named: own.named, instead: { people, ownProblem: own.problem } };
}

/** The people of a lookup who may decide in the step. Those of `instead` are among them only while it needs them. */
export function neededStaffing(approval: Approval, index: number, found: Staffing): Staffing {
  const step = approval.steps[index];
  if (step === undefined || found.instead === undefined) return eligibleStaffing(approval, index, found);
  const own = withoutInstead(found, found.instead);
  if (!mayAskInstead(approval, index, own)) return eligibleStaffing(approval, index, own);

  const position = { approval, index, step };
  const eligible = eligibleStaffing(approval, index, found);
  const wider = withoutUnaskedInstead(step, eligible);
  // Where all must agree, an author keeps their veto. Under any other quorum, their consent alone might pass the step.
  const withoutAuthors = leaveOut(wider, needsAllToAgree(step.quorum) ? [] : dispensableAuthors(position));
  if (areAllEnough(position, withoutAuthors)) return withoutAuthors;
  // Those who are in the step stay even if they aren't enough, and so can still object.
  if (hasInsteadSeats(step) || areAllEnough(position, wider)) return wider;
  // No one is brought into a step that is stuck even with them. It lists those whom it excludes, which tells why.
  const excluded = eligible.excluded.filter(
    (person) => person.because !== 'inactive' || wider.excluded.includes(person),
  );
  return { ...eligibleStaffing(approval, index, own), excluded };
}

function withoutInstead(found: Staffing, { people, ownProblem }: NonNullable<Staffing['instead']>): Staffing {
  const isOwn = ({ id }: { readonly id: PersonId }): boolean => !people.includes(id);
  return {
    ...found,
    people: found.people.filter(isOwn),
    excluded: found.excluded.filter(isOwn),
    problem: ownProblem,
    instead: undefined,
  };
}

/** A person of `instead` who can't be asked leaves no seat empty, and isn't why the step lacks approvers. */
function withoutUnaskedInstead({ approvers }: Step, staffing: Staffing): Staffing {
  const isListed = ({ id }: ExcludedPerson): boolean =>
    !staffing.instead?.people.includes(id) || approvers.some((seat) => seat.id === id);
  return { ...staffing, excluded: staffing.excluded.filter(isListed) };
}

function leaveOut(staffing: Staffing, authors: readonly ExcludedPerson[]): Staffing {
  const authorAmong = (person: { readonly id: PersonId }) => authors.find(({ id }) => id === person.id);
  const leftOut = staffing.people.flatMap((person) => authorAmong(person) ?? []);
  return {
    ...staffing,
    people: staffing.people.filter((person) => authorAmong(person) === undefined),
    excluded: [...staffing.excluded, ...leftOut],
  };
}

/** An author keeps a seat that they were given by hand, have approved or objected in, or hold as an editor. */
function dispensableAuthors({ approval, index, step }: Position): readonly ExcludedPerson[] {
  const hasTakenSide = (seat: Approver): boolean =>
    hasAnswered(seat.decision?.kind === 'abstain' ? { ...seat, decision: undefined } : seat);
  const keptSeats = step.approvers.filter((seat) => hasTakenSide(seat) || (seat.added && !seat.left));
  const staying = [...keptSeats.map(({ id }) => id), ...askedEditorsOf(approval, step)];
  return authorsForReserve(approval, index).filter(({ id }) => !staying.includes(id));
}

/**
 * Called after a leaver's seat was handed over. The people of `instead` leave at once if that makes the step's own
 * approvers enough. A lookup would be too late: it would take their seats for ones that have to be filled.
 */
export function withoutNeedlessInstead<S extends Step>(approval: Approval, index: number, step: S, at: Instant): S {
  if (!isInsteadStandingBy(step)) return step;
  const approvers = step.approvers.map((seat) =>
    seat.isInstead && seat.left === undefined ? dropOrMarkIneligible(seat, undefined, at) : seat,
  );
  const seats = seatsIn(approvers);
  const places = Math.max(
    seats.length,
    Math.min(step.places ?? countSeats(step), seats.length + countOwnVacancies(step)),
  );
  const authors = dispensableAuthors({ approval, index, step }).map(({ id }) => id);
  return canMeetQuorum(step, { seats, places }, authors) ? { ...step, approvers, places } : step;
}

function areOwnApproversEnough(position: Position, own: Staffing): boolean {
  const { step } = position;
  // A person who is added beside the people of `instead` doesn't replace them.
  const isAddedBeside = ({ added, inPlaceOf }: Approver): boolean =>
    added !== undefined && inPlaceOf === undefined && hasInsteadSeats(step);
  const { seats, places } = seatsAfter(position, own);
  const ownSeats = seats.filter((seat) => !isInsteadSeat(step, seat) && !isAddedBeside(seat));
  const authors = dispensableAuthors(position).map(({ id }) => id);
  return canMeetQuorum(step, { seats: ownSeats, places }, authors);
}

const areAllEnough = (position: Position, staffing: Staffing): boolean =>
  canMeetQuorum(position.step, seatsAfter(position, staffing));

type Seats = { readonly seats: readonly Approver[]; readonly places: number };

/** The seats that are taken once the lookup is applied, and how many the quorum is based on. */
function seatsAfter({ approval, step }: Position, staffing: Staffing): Seats {
  const approvers = mergeApprovers(step, staffing, approval.startedAt);
  const merged = withEditorsMarked(approval, { ...step, approvers, excluded: staffing.excluded });
  const isOpening = step.status === 'waiting' || step.status === 'resolving';
  return { seats: seatsIn(merged.approvers), places: isOpening ? seatsOnOpening(merged) : countSeats(step) };
}

/** Whether the step would pass if all approved. The consent of editors and of the `authors` doesn't count. */
function canMeetQuorum({ quorum }: Step, { seats, places }: Seats, authors: readonly PersonId[] = []): boolean {
  const usable = seats.filter(({ ineligible }) => ineligible === undefined);
  const consenting = usable.filter((seat) => !answersAsEditor(seat) && !authors.includes(seat.id)).map(({ id }) => id);
  return areEnough(quorum, consenting, Math.max(places, seats.length) - usable.length);
}
