/** How the memory follows what people did, and then what they saw. */
import { isHeldUp, rolesIn } from './expect';
import {
  type Approval,
  at,
  definedPlaces,
  hasObjected,
  hasRejection,
  isGone,
  isObjection,
  isOpenToOutsiders,
  type Memory,
  type Place,
  placeOf,
  type Step,
  seatOf,
} from './memory';
import { isSilenceConsent, type Role } from './rights';
import {
  DAY,
  IN_FIELD,
  otherContent,
  otherSpace,
  PEOPLE,
  type Person,
  type Setup,
  type Space,
  type StepSetup,
} from './setups';
import type { Action, Decision, Shown, ShownApproval, ShownStep } from './story';

/** After an edit, the new request waits for this long. */
const STILL_MINUTES = 5;
/** After a pause, people get this much extra time, in which Baton catches up. */
const CATCH_UP_MINUTES = 15;

type Of<Do extends Action['do']> = Action & { readonly do: Do };

/** Changes `memory` for an action that Baton has accepted. */
export function noteAction(setup: Setup, memory: Memory, action: Action, minutes: number): void {
  if (minutes > 0 && action.do !== 'pause') pass(setup, memory, minutes);
  switch (action.do) {
    case 'approve':
    case 'reject':
    case 'request-changes':
    case 'abstain':
      answer(setup, memory, action, action.do);
      return;
    case 'approve-unseen':
    case 'late-click':
      answer(setup, memory, action, action.do === 'late-click' ? 'reject' : 'approve');
      return;
    case 'undo':
      undo(at(memory.line, action.n), action);
      return;
    case 'resubmit':
      beginRound(memory, stepOf(memory, action), 0);
      at(memory.line, action.n).content = memory.content;
      return;
    case 'reassign':
    case 'add':
    case 'remove':
      changePeople(setup, memory, action);
      return;
    case 'archive':
    case 'delete':
      at(memory.line, action.n).shelved = action.do;
      return;
    case 'edit':
      memory.content = otherContent(memory.content);
      return;
    case 'move':
      memory.space = otherSpace(memory.space);
      return;
    case 'access':
      memory.hasOliAccess = !memory.hasOliAccess;
      return;
    case 'secure':
      memory.isSecured = !memory.isSecured;
      return;
    case 'away':
    case 'delegate':
    case 'leave':
    case 'back':
      memory.ben = action.do === 'back' ? undefined : action.do;
      return;
    case 'pause':
      for (const each of memory.line)
        each.undo &&= { ...each.undo, minutesLeft: each.undo.minutesLeft + CATCH_UP_MINUTES };
      return;
    case 'start':
    case 'restart':
    case 'cancel':
    case 'move-due-date':
    case 'wait':
    case 'wait-almost':
      return;
  }
  action satisfies never;
}

const stepOf = ({ line }: Memory, { n, step }: { n: number; step: number }): Step => at(at(line, n).steps, step);

function pass(setup: Setup, memory: Memory, minutes: number): void {
  for (const approval of memory.line) passIn(setup, memory, approval, minutes);
}

function passIn(setup: Setup, memory: Memory, approval: Approval, minutes: number): void {
  const { undo, minutesValid } = approval;
  approval.undo = undo && undo.minutesLeft > minutes ? { ...undo, minutesLeft: undo.minutesLeft - minutes } : undefined;
  approval.minutesValid = minutesValid && Math.max(0, minutesValid - minutes);
  for (const [index, step] of approval.steps.entries()) {
    const defined = at(setup.steps, index);
    step.age = ageAfter(defined, step, minutes);
    if (step.status !== 'open' || defined.deadline?.does !== 'approve' || isHeldUp(setup, memory, approval)) continue;
    const asked = step.places.filter((place) => hasRequest(setup, memory, place));
    for (const place of asked) giveTime(memory, step, place, minutes);
  }
}

/** A request for changes stops the deadline, but neither the time until an escalation nor the wait for a new request. */
function ageAfter({ deadline, escalateAfter }: StepSetup, { status, age }: Step, minutes: number): number {
  const isRunning = status === 'open' ? deadline : status === 'returned' && escalateAfter;
  return isRunning ? age + minutes : Math.max(age, Math.min(0, age + minutes));
}

/** Tom can stand in for Ben only if he has no place of his own. */
function giveTime(memory: Memory, step: Step, place: Place, minutes: number): void {
  const isDelegated = place.who === 'ben' && seatOf(memory, step, 'tom') === place;
  if (isDelegated || place.who !== 'ben' || memory.ben === undefined) place.had += minutes;
  if (isDelegated) place.delegateHad = (place.delegateHad ?? 0) + minutes;
}

const hasRequest = ({ onChange }: Setup, { content }: Memory, { knows }: Place): boolean =>
  onChange === 'ignore' ? knows !== undefined : knows === content;

function answer(setup: Setup, memory: Memory, action: { n: number; step: number; by: Person }, kind: Decision): void {
  const step = stepOf(memory, action);
  const { content, rejections: since } = memory;
  const place = seatOf(memory, step, action.by);
  if (place === undefined) return;
  const isAlone =
    place.kind === 'escalation' || (place.who === 'tom' && isEscalated(at(setup.steps, action.step), step));
  place.answer = { kind, by: action.by, content, since, isAlone: isAlone || undefined };
  place[place.who === action.by ? 'knows' : 'delegateKnows'] = content;
  at(memory.line, action.n).undo = undefined;
}

const isEscalated = ({ escalateAfter = Number.POSITIVE_INFINITY }: StepSetup, { age }: Step) => age >= escalateAfter;

function undo(approval: Approval, { step, by }: { step: number; by: Person }): void {
  for (const place of at(approval.steps, step).places) if (place.answer?.by === by) place.answer = undefined;
  if (approval.undo?.by === by && approval.undo.step === step) approval.undo = undefined;
}

function changePeople(setup: Setup, memory: Memory, action: Of<'reassign' | 'add' | 'remove'>): void {
  const [approval, step] = [at(memory.line, action.n), stepOf(memory, action)];
  if (action.do === 'remove') step.places = step.places.filter(({ who }) => who !== action.from);
  else give(setup, memory, action);
  if (setup.isDirect && action.by === approval.requester)
    approval.chosen = step.places.flatMap(({ who, kind }) => (kind === 'own' ? [who] : []));
}

function give(setup: Setup, memory: Memory, action: Of<'reassign' | 'add'>): void {
  const step = stepOf(memory, action);
  const roles = rolesIn(setup, memory, action);
  const vacancy = step.places.find(({ who, answer }) => isGone(memory, who) && !answer);
  const asApprover = actsAsApprover(roles, action.do === 'add' && vacancy !== undefined);
  const filled = asApprover ? undefined : vacancy;
  const former = action.do === 'reassign' ? placeOf(step, action.from) : filled;
  const { kind = asApprover ? 'on-top' : 'own', named } = former ?? {};
  const place: Place = { who: action.to, named, kind, had: 0 };
  place.admitsOutsider = admitsOutsider(at(setup.steps, action.step), roles);
  if (action.do === 'reassign' && former) inherit(place, former);
  if (roles.includes('space-admin') && !(asApprover && former)) markAsGiven(place, memory.space, former);
  // A delegate who gets a place has the request already.
  const { delegateKnows, delegateHad = 0 } = seatOf(memory, step, action.to) ?? {};
  [place.knows, place.had] = [delegateKnows, delegateHad];
  step.places = [...step.places.filter((each) => each !== former), place];
  if (action.to === 'tom') takeDelegatesTime(placeOf(step, 'ben'));
}

const admitsOutsider = ({ asks }: StepSetup, givers: readonly Role[]): boolean =>
  asks === 'field' && givers.includes('jira-admin');

/** One person's silence can't count for two places. */
function takeDelegatesTime(place?: Place): void {
  if (place) [place.had, place.delegateHad] = [Math.max(0, place.had - (place.delegateHad ?? 0)), undefined];
}

/** An approver who is also an admin adds someone to the quorum only to fill an empty place. */
const actsAsApprover = (roles: readonly Role[], couldFill: boolean): boolean =>
  roles.includes('approver') && (roles.length === 1 || !couldFill);

/** A place keeps its space when it is handed on. A person who is added has a new one. */
function inherit(place: Place, { who, space, formerly, handedOnBy = [] }: Place): void {
  [place.space, place.formerly, place.handedOnBy] = [space, formerly, [...new Set([...handedOnBy, who])].sort()];
}

function markAsGiven(place: Place, space: Space, former?: Place): void {
  place.space = space;
  place.formerly = former?.space ? former.formerly : former && [former.who, ...(former.handedOnBy ?? [])];
}

function beginRound({ rejections }: Memory, step: Step, age: number): void {
  step.age = age;
  step.since = rejections;
  for (const place of step.places) [place.had, place.delegateHad] = [0, undefined];
}

const objectorsIn = ({ objectors = [], steps }: Approval): Person[] =>
  PEOPLE.filter((who) => objectors.includes(who) || steps.some((step) => hasObjected(step, who)));

/** Changes `memory` for what Baton shows after the action. */
export function noteShown(setup: Setup, memory: Memory, action: Action, { line, asked }: Shown): void {
  for (const [n, shown] of line.entries()) {
    const { requester, follows } = shown;
    const steps = () =>
      setup.steps.map((): Step => ({ status: 'waiting', places: [], objectors: [], age: 0, since: 0 }));
    const former = follows === undefined ? undefined : at(memory.line, follows);
    const objectors = setup.isDirect && former && objectorsIn(former);
    memory.line[n] ??= {
      requester,
      follows,
      chosen: former?.chosen,
      objectors,
      content: memory.content,
      steps: steps(),
    };
    noteApproval(setup, memory, { action, n, shown });
  }
  for (const request of asked) {
    const step = stepOf(memory, request);
    const place = seatOf(memory, step, request.who);
    // An outdated approval still asks about the content before the edit.
    const { content } = setup.onChange === 'mark' ? at(memory.line, request.n) : memory;
    if (place?.who === request.who) [place.knows, place.had] = [content, 0];
    else if (place) [place.delegateKnows, place.delegateHad] = [content, 0];
  }
}

/** What an action has made of one approval. */
type Seen = { readonly action: Action; readonly n: number; readonly shown: ShownApproval };

function noteApproval(setup: Setup, memory: Memory, seen: Seen): void {
  const { n, shown } = seen;
  const approval = at(memory.line, n);
  // An edit that was requested takes effect with Submit again.
  const isReturned = shown.steps.some(({ status }) => status === 'returned');
  const isEdited = !shown.outcome && !isReturned && approval.content !== memory.content && setup.onChange !== 'mark';
  if (isEdited) approval.content = memory.content;

  for (const [index, step] of approval.steps.entries()) {
    const [defined, now] = [withChosen(at(setup.steps, index), approval), at(shown.steps, index)];
    clearAnswers(step, now);
    if (isEdited && startsAnew(setup, defined)) beginRound(memory, step, -STILL_MINUTES);
    if (isOpening(step, now, seen)) open(defined, memory, step);
    if (!shown.outcome && now.status !== 'returned') dropForeignPlaces(defined, memory, step, now);
    followField(setup, memory, step, { asks: defined.asks, status: now.status });
    followEscalation(defined, step, now);
    noteClosing(setup, memory, seen, index);
    step.status = now.status;
  }
  if (shown.outcome !== approval.outcome) noteOutcome(setup, memory, seen);
}

/** Whether the step begins a round whose requests go out at once. */
function isOpening({ status }: Step, now: ShownStep, { action, n }: Seen): boolean {
  const isResubmitted = action.do === 'resubmit' && action.n === n;
  return (
    now.status === 'open' && (status === 'waiting' || status === 'left-out' || (isResubmitted && status !== 'open'))
  );
}

const withChosen = (defined: StepSetup, { chosen }: Approval): StepSetup =>
  chosen ? { ...defined, asks: chosen } : defined;

function open(defined: StepSetup, memory: Memory, step: Step): void {
  if (step.places.length === 0 && defined.asks !== 'role') step.places = definedPlaces(defined, memory);
  beginRound(memory, step, 0);
}

const startsAnew = ({ onChange }: Setup, { deadline }: StepSetup): boolean =>
  onChange === 'ask-again' || (onChange === 'tell' && deadline?.does === 'approve');

function noteClosing(setup: Setup, memory: Memory, { action, n, shown }: Seen, index: number): void {
  const approval = at(memory.line, n);
  const [step, { status }] = [at(approval.steps, index), at(shown.steps, index)];
  const isClosed = status === 'approved' || status === 'rejected';
  if (!isClosed && approval.undo?.step === index) approval.undo = undefined;
  if (!isClosed || step.status !== 'open') return;
  if (status === 'approved' && reachesClock(action)) noteSilences(setup, memory, at(setup.steps, index), step);
  if (setup.undo && isDecision(action) && action.n === n && action.step === index)
    approval.undo = { by: action.by, step: index, minutesLeft: setup.undo };
}

export const reachesClock = (action: Action): boolean => action.do === 'wait' || action.do === 'late-click';

export const isDecision = (action: Action): action is Of<Decision | 'late-click'> =>
  ['approve', 'reject', 'request-changes', 'abstain', 'late-click'].includes(action.do);

/** A decision that Baton no longer shows has been cleared, but an objection is remembered. */
function clearAnswers(step: Step, { status, decided }: ShownStep): void {
  for (const place of step.places) {
    const { who, answer } = place;
    if (answer === undefined || (answer.kind === 'silence' ? status === 'approved' : decided.includes(who))) continue;
    if (answer.kind !== 'silence')
      step.objectors = [...step.objectors.filter((each) => each !== who), ...(isObjection(answer) ? [who] : [])];
    place.answer = undefined;
  }
}

/** The step starts over with the definition's own people. Rejections stand. */
function dropForeignPlaces(defined: StepSetup, memory: Memory, step: Step, { awaited }: ShownStep): void {
  const isForeign = ({ space = memory.space, answer }: Place) => space !== memory.space && !isObjection(answer);
  const foreign = step.places.filter(isForeign);
  const isRole = defined.asks === 'role';
  if (foreign.length === 0 && (!isRole || step.roleOf === memory.space)) return;
  step.places = step.places.filter((each) => !isForeign(each));
  step.roleOf = isRole ? memory.space : undefined;

  // A place goes back to a person who had it before, or else to the one whom the definition names for it.
  const own = definedPlaces(defined, memory);
  const isFree = (who: Person) => (awaited.includes(who) || isGone(memory, who)) && !placeOf(step, who);
  const returning = foreign.flatMap(({ formerly = [], named, kind }): Place[] => {
    const who = formerly.find(isFree) ?? own.find((each) => each.who === named)?.who;
    return who ? [{ who, named, kind, had: 0 }] : [];
  });
  const hasHandedOn = (who: Person) => step.places.some(({ handedOnBy }) => handedOnBy?.includes(who));
  const asked = own.filter(({ who }) => awaited.includes(who) || (isRole && !hasHandedOn(who)));
  for (const place of [...returning, ...asked]) if (!placeOf(step, place.who)) step.places.push(place);
  beginRound(memory, step, 0);
}

/** The field's place goes to the person in it now. An address without an account can be asked only as an outsider. */
function followField(
  setup: Setup,
  memory: Memory,
  step: Step,
  { asks, status }: Pick<StepSetup & ShownStep, 'asks' | 'status'>,
): void {
  if (asks !== 'field' || status !== 'open') return;
  const who = IN_FIELD[memory.content];
  const canBeAsked = who !== 'pat' || isOpenToOutsiders(setup, memory);
  step.places = step.places.filter(
    (each) => !each.named || each.handedOnBy || each.answer || (each.who === who && canBeAsked),
  );
  const isKnown = step.places.some((each) => each.who === who || each.handedOnBy?.includes(who));
  if (canBeAsked && !isKnown) step.places.push({ who, named: who, kind: 'own', had: 0, admitsOutsider: true });
}

function followEscalation(defined: StepSetup, step: Step, { awaited }: ShownStep): void {
  if (defined.escalateAfter === undefined) return;
  if (!isEscalated(defined, step)) step.places = step.places.filter(({ kind }) => kind !== 'escalation');
  else if (awaited.includes('tom') && !placeOf(step, 'tom'))
    step.places.push({ who: 'tom', kind: 'escalation', had: 0 });
}

function noteSilences(setup: Setup, memory: Memory, { deadline }: StepSetup, step: Step): void {
  if (deadline?.does !== 'approve' || step.age < deadline.after) return;
  for (const place of step.places)
    if (!place.answer && mayBeSilent(setup, memory, place) && isSilenceConsent(place.had, step.age))
      place.answer = { kind: 'silence', by: place.who, content: memory.content, since: step.since };
}

export const mayBeSilent = (setup: Setup, memory: Memory, place: Place): boolean =>
  hasRequest(setup, memory, place) && !isGone(memory, place.who);

function noteOutcome(setup: Setup, memory: Memory, { action, n, shown: { outcome } }: Seen): void {
  const approval = at(memory.line, n);
  const isByPeople = outcome === 'rejected' && hasRejection(approval);
  if (isByPeople) memory.rejections += 1;
  approval.outcome = outcome;
  approval.rejection = isByPeople ? memory.rejections : undefined;
  approval.minutesValid = outcome === 'approved' && setup.validDays ? setup.validDays * DAY : undefined;
  if (!isDecision(action) || outcome === 'cancelled') approval.undo = undefined;
}
