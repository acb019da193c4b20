/** How the memory follows what people did, and then what they saw. */

import { noteAmount } from './amount';
import {
  amountSizeOf,
  type Content,
  DAY,
  EDITS,
  type EditKind,
  type Editor,
  INVOLVED,
  inField,
  isMember,
  otherSpace,
  PEOPLE,
  type Person,
  type Space,
  withDepartments,
} from './company';
import { isPastDeadline } from './deadline';
import {
  asksForOwnEdit,
  editorsOfNextRequest,
  editorsSinceRequestIn,
  failedRequestIn,
  firstEditorsOfNextRequest,
  forgetSettledEdits,
  hasOpenRequest,
  isRenewalDue,
  lastApprovedIn,
  noteEditorsSinceRequest,
  noteFirstEditors,
  noteLastingEdits,
  noteReopening,
  noteVersions,
  renewerIn,
  requesterBefore,
  restartOf,
  unvouchedIn,
} from './edits';
import { applies, isHeldUp, minutesGivenBy, rolesIn } from './expect';
import { followInstead } from './instead';
import {
  type Approval,
  at,
  type Defined,
  definedIn,
  definedSeats,
  editorsIn,
  hasObjected,
  hasRejection,
  isFinal,
  isGone,
  isObjection,
  isOpenToOutsiders,
  isRejected,
  type Memory,
  managerIn,
  reporterOf,
  requestersOf,
  requestingEditorsOf,
  seatHeldBy,
  seatOf,
  setupOf,
  stepSetupOf,
} from './memory';
import { noteAssent, noteVoice } from './objections';
import { endQuestionsOf, hasOpenQuestion, isWaitingForAnswer } from './questions';
import { authorsOfRequest, followReserve } from './reserve';
import { isSilenceConsent, type Role } from './rights';
import { followRule } from './rule';
import { followsEditors, type Setup, type StepSetup } from './setups';
import {
  hasStandingNo,
  notePassing,
  noteRejectionsElsewhere,
  noteSaid,
  rejectersInSeries,
  rejectionsAfter,
} from './silence';
import type { Seat, Step } from './step';
import { type Action, type Decision, flip, type Shown, type ShownApproval, type ShownStep, type Switch } from './story';
import { hasNewValue } from './table';
import { isTurnToVouch, vouchedBy } from './vouching';

/** After an edit, the new request waits for this long. */
const STILL_MINUTES = 5;
/** After a pause, people get this much extra time, in which Baton catches up. */
const CATCH_UP_MINUTES = 15;

type Of<Do extends Action['do']> = Action & { readonly do: Do };
type Giving = Of<'reassign' | 'reassign-in-slack' | 'add'>;

/** Changes `memory` for an action that Baton has accepted. */
export function noteAction(setup: Setup, memory: Memory, action: Action, minutes: number): void {
  const didApply = startsByItself(setup, memory);
  memory.now += minutes;
  if (minutes > 0 && action.do !== 'pause')
    for (const approval of memory.approvals) pass(setupOf(setup, approval), memory, approval, minutes);
  const ofSeries = 'n' in action ? setupOf(setup, at(memory.approvals, action.n)) : setup;
  noteSaid(ofSeries, memory, action);
  noteEffect(ofSeries, memory, action);
  noteVoice(ofSeries, memory, action);
  // A start is due from when the definition comes to apply, unless an approval is open, until someone requests one.
  if (!startsByItself(setup, memory) || isRequest(action)) memory.isStartDue = false;
  else if (!didApply) memory.isStartDue = memory.approvals.every(({ outcome }) => outcome !== undefined);
}

export const isRequest = (action: Action): boolean => action.do === 'start' || action.do === 'restart';

const startsByItself = (setup: Setup, memory: Memory): boolean =>
  setup.isAutomatic === true && memory.on.includes('label') && applies(setup, memory);

function noteEffect(setup: Setup, memory: Memory, action: Action): void {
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
      undo(at(memory.approvals, action.n), action);
      return;
    case 'resubmit':
      beginRound(memory, stepOf(memory, action), 0);
      at(memory.approvals, action.n).content = memory.content;
      noteResubmitter(setup, memory, at(memory.approvals, action.n), action.by);
      return;
    case 'open-link':
      openLink(memory);
      return;
    case 'ask':
    case 'answer':
      noteQuestion(stepOf(memory, action), action);
      return;
    case 'close-vote':
      stepOf(memory, action).isClosedByHand = true;
      return;
    case 'move-due-date':
    case 'shorten-due-date':
      if (!setup.isDirect) stepOf(memory, action).extendedTo = memory.now + minutesGivenBy(action);
      return;
    case 'reassign':
    case 'reassign-in-slack':
    case 'add':
    case 'remove':
      changePeople(setup, memory, action);
      return;
    case 'replace':
      replace(setup, memory, action);
      return;
    case 'archive':
    case 'delete':
      at(memory.approvals, action.n).shelved = action.do;
      return;
    case 'edit':
      edit(setup, memory, action.kind);
      if (followsEditors(setup)) noteEditor(setup, memory, action);
      return;
    case 'set-department':
      memory.content = withDepartments(memory.content, action.departments);
      return;
    case 'move':
      memory.space = otherSpace(memory.space);
      return;
    case 'access':
    case 'secure':
    case 'hide':
    case 'close':
    case 'label':
    case 'delay':
    case 'retire':
    case 'lose-mail':
    case 'lose-slack':
      turn(memory, action.do);
      return;
    case 'report':
      changeReporter(setup, memory);
      return;
    case 'upgrade':
      memory.isUpgraded = true;
      return;
    case 'away':
    case 'delegate':
    case 'leave':
    case 'back':
      memory.ben = action.do === 'back' ? undefined : action.do;
      return;
    case 'pause':
      for (const each of memory.approvals)
        each.undo &&= { ...each.undo, minutesLeft: each.undo.minutesLeft + CATCH_UP_MINUTES };
      return;
    case 'start':
    case 'restart':
      noteLastingEdits(memory);
      return;
    case 'cancel':
    case 'reject-unseen':
    case 'wait':
    case 'wait-almost':
      return;
  }
  action satisfies never;
}

function openLink({ approvals }: Memory): void {
  const steps = approvals.at(-1)?.steps ?? [];
  for (const seat of steps.flatMap((step) => seatHeldBy(step, 'eve') ?? [])) seat.hasOpenedLink = !seat.hasLostRequest;
}

function noteQuestion(step: Step, action: Of<'ask' | 'answer'>): void {
  const { questions = [] } = step;
  if (action.do === 'ask') step.questions = [...questions, { by: action.by }];
  else step.questions = questions.with(action.question, { ...at(questions, action.question), isAnswered: true });
}

function turn(memory: Memory, name: Switch): void {
  memory.on = flip(memory.on, name);
  if (name === 'hide') [memory.content, memory.hiddenEdits] = [memory.content ^ (memory.hiddenEdits ?? 0), undefined];
  if (name === 'close') for (const each of memory.approvals) each.isSubjectClosed = memory.on.includes('close');
}

/** There are two reporters, so a second change goes back. */
function changeReporter(setup: Setup, memory: Memory): void {
  turn(memory, 'report');
  for (const approval of memory.approvals) {
    const { reporter: former } = approval;
    approval.reporter = reporterOf(setup, memory);
    for (const [index, step] of approval.steps.entries()) {
      const defined = definedIn(setup, approval, index);
      if (managerIn(setup, defined, former)) for (const seat of step.seats) seat.isForOther = !seat.isForOther;
      else admit(defined, memory, step, former);
    }
  }
}

/** A person who is no longer excluded gets their seat in a step that has begun. */
function admit(defined: Defined, memory: Memory, step: Step, person: Person): void {
  if (step.seats.length > 0 && !seatHeldBy(step, person))
    step.seats.push(...definedSeats(defined, memory, step).filter(({ who }) => who === person));
}

/** An ignored minor edit is as if everyone had known of it. It comes to light with the next edit that isn't minor. */
function edit({ ignores = [] }: Setup, memory: Memory, kind: EditKind = 'title'): void {
  const isIgnored = ignores.includes(kind);
  if (memory.on.includes('hide')) memory.hiddenEdits = (memory.hiddenEdits ?? 0) ^ EDITS[kind] || undefined;
  else if (!isIgnored || kind === 'minor') memory.content ^= EDITS[kind];
  for (const approval of memory.approvals)
    if (kind === 'minor' ? isIgnored : approval.overlooksEdit) overlook(approval);
}

function noteEditor(
  setup: Setup,
  memory: Memory,
  { by = INVOLVED['last-editor'], skipped, coWriter, kind = 'title' }: Of<'edit'>,
): void {
  const { lastEditor: former = INVOLVED['last-editor'] } = memory;
  const writers = [skipped, coWriter, by].filter((who) => who !== undefined);
  if (setup.isPage) noteFirstEditors(memory, writers, kind === 'file');
  if (!setup.ignores?.includes(kind)) noteWatchedEdit(setup, memory, writers, kind);
  admitEditingRequesters(setup, memory);
  if (!setup.isPage || by === former || kind === 'file') return;
  memory.lastEditor = by;
  for (const approval of memory.approvals.filter((each) => !isFinal(each))) {
    approval.lastEditor = by;
    if (!isMember(former)) continue;
    for (const [index, step] of approval.steps.entries())
      admit(definedIn(setup, approval, index), memory, step, former);
  }
}

function noteWatchedEdit(setup: Setup, memory: Memory, writers: readonly Editor[], kind: EditKind): void {
  const isBetweenRequests = !setup.isPage && !hasOpenRequest(memory) && failedRequestIn(memory);
  if (isBetweenRequests)
    memory.editsSinceFailure = [...(memory.editsSinceFailure ?? []), ...writers.map((by) => ({ by, kind }))];
  else if (setup.onChange !== 'ignore') noteEditorsSinceRequest(memory, writers);
  noteVersions(setup, memory, writers);
}

/** A requester whom a step names is asked once the request is about their own edit. */
function admitEditingRequesters(setup: Setup, memory: Memory): void {
  for (const approval of memory.approvals.filter(({ outcome }) => outcome === undefined))
    for (const [index, step] of approval.steps.entries()) {
      const defined = definedIn(setup, approval, index);
      for (const who of defined.askedEditors) if (!step.replaced?.[who]) admit(defined, memory, step, who);
    }
}

function noteResubmitter(setup: Setup, memory: Memory, approval: Approval, by: Person): void {
  if (editorsIn(approval).includes(by)) approval.askers = [...new Set([...(approval.askers ?? []), by])];
  if (by === approval.requester) vouchWhileOpen(setup, memory, approval);
  if (!unvouchedIn(setup, approval, by).includes(by)) return;
  approval.formerRequesters = [...new Set([...(approval.formerRequesters ?? []), by])];
  approval.isTakenOver = true;
  approval.vouched = undefined;
}

function vouchWhileOpen(setup: Setup, memory: Memory, approval: Approval): void {
  const vouched = vouchedBy(setup, memory, approval, approval.requester);
  if (vouched.length === 0) return;
  approval.vouched = vouched;
  approval.formerRequesters = approval.formerRequesters?.filter((who) => !vouched.includes(who));
  for (const [index, step] of approval.steps.entries())
    for (const who of vouched) admit(definedIn(setup, approval, index), memory, step, who);
}

function overlook(approval: Approval): void {
  const flipped = (content?: Content) => (content === undefined ? undefined : content ^ EDITS.minor);
  approval.overlooksEdit = !approval.overlooksEdit;
  approval.content ^= EDITS.minor;
  for (const seat of approval.steps.flatMap(({ seats }) => seats)) {
    [seat.knows, seat.delegateKnows] = [flipped(seat.knows), flipped(seat.delegateKnows)];
    seat.answer &&= { ...seat.answer, content: seat.answer.content ^ EDITS.minor };
  }
}

const stepOf = ({ approvals }: Memory, { n, step }: { n: number; step: number }): Step =>
  at(at(approvals, n).steps, step);

function pass(setup: Setup, memory: Memory, approval: Approval, minutes: number): void {
  const { undo, minutesValid } = approval;
  approval.undo = undo && undo.minutesLeft > minutes ? { ...undo, minutesLeft: undo.minutesLeft - minutes } : undefined;
  approval.minutesValid = minutesValid && Math.max(0, minutesValid - minutes);
  for (const step of approval.steps) {
    const defined = stepSetupOf(setup, step);
    step.age = ageAfter(defined, step, minutes);
    const isStopped = isHeldUp(setup, memory, approval) || memory.on.includes('hide');
    if (step.status !== 'open' || defined.deadline?.does !== 'approve' || isStopped) continue;
    const asked = step.seats.filter((seat) => hasRequest(setup, memory, seat));
    for (const seat of asked) giveTime(memory, step, seat, minutes);
  }
}

/** A request for changes stops the deadline, but neither the time until an escalation nor the wait for a new request. */
function ageAfter({ deadline, escalateAfter }: StepSetup, { status, age }: Step, minutes: number): number {
  const isRunning = status === 'open' ? deadline : status === 'returned' && escalateAfter;
  return isRunning ? age + minutes : Math.max(age, Math.min(0, age + minutes));
}

/** Tom can stand in for Ben only if he has no seat of his own. */
function giveTime(memory: Memory, step: Step, seat: Seat, minutes: number): void {
  const canDelegateObject =
    seat.who === 'ben' && seatOf(memory, step, 'tom') === seat && !isWaitingForAnswer(step, 'tom');
  if (!canDelegateObject && !canObject(memory, step, seat)) return;
  if (hasStandingNo(step)) {
    seat.hadBesideNo = (seat.hadBesideNo ?? 0) + minutes;
    return;
  }
  seat.had += minutes;
  if (canDelegateObject) seat.delegateHad = (seat.delegateHad ?? 0) + minutes;
}

/** This goes by what got to the person, and not by what Slack or the email service accepted. */
function canObject({ ben, on }: Memory, step: Step, { who, hasLostRequest }: Seat): boolean {
  if (isWaitingForAnswer(step, who)) return false;
  if (who === 'ben') return ben === undefined && !on.includes('lose-slack');
  return !hasLostRequest;
}

const hasRequest = ({ onChange }: Setup, { content }: Memory, { knows }: Seat): boolean =>
  onChange === 'ignore' ? knows !== undefined : knows === content;

type Answering = { n: number; step: number; by: Person; option?: 'second' };

function answer(setup: Setup, memory: Memory, action: Answering, kind: Decision): void {
  const step = stepOf(memory, action);
  const { content, rejections: since } = memory;
  const seat = seatOf(memory, step, action.by);
  if (seat === undefined) return;
  const defined = definedIn(setup, at(memory.approvals, action.n), action.step);
  const isByEditor = defined.askedEditors.includes(seat.who);
  const isAlone = seat.kind === 'escalation' || (seat.who === 'tom' && !isByEditor && isEscalated(defined, step));
  seat.answer = {
    kind,
    option: action.option,
    by: action.by,
    content,
    since,
    isByEditor,
    isAlone: isAlone || undefined,
  };
  seat.hasUnansweredRequest = false;
  seat[seat.who === action.by ? 'knows' : 'delegateKnows'] = content;
  at(memory.approvals, action.n).undo = undefined;
  at(memory.approvals, action.n).isUntouched = undefined;
}

const isEscalated = ({ escalateAfter = Number.POSITIVE_INFINITY }: StepSetup, { age }: Step) => age >= escalateAfter;

function undo(approval: Approval, { step, by }: { step: number; by: Person }): void {
  for (const seat of at(approval.steps, step).seats) if (seat.answer?.by === by) seat.answer = undefined;
  if (approval.undo?.by === by && approval.undo.step === step) approval.undo = undefined;
}

function changePeople(setup: Setup, memory: Memory, action: Giving | Of<'remove'>): void {
  const [approval, step] = [at(memory.approvals, action.n), stepOf(memory, action)];
  if (action.do === 'remove') remove(setup, step, action);
  else give(setup, memory, action);
  if (action.do === 'add' && seatHeldBy(step, action.to)?.kind === 'own') step.keepsSeatForAddress = undefined;
  if (setup.isDirect && action.by === approval.requester)
    approval.chosen = [
      ...step.seats.flatMap(({ who, kind }) => (kind === 'own' ? [who] : [])),
      ...(step.removed ?? []),
    ];
}

/** A role doesn't ask those again who had handed the seat on. */
function remove({ isDirect }: Setup, step: Step, { from, by }: Of<'remove'>): void {
  const { handedOnBy = [] } = (!isDirect && seatHeldBy(step, from)) || {};
  step.seats = step.seats.filter(({ who }) => who !== from);
  if (!isDirect || by === 'ada') step.removed = [...(step.removed ?? []), from, ...handedOnBy].sort();
}

/** A decision stays, and its seat passes on if the decision is cleared. */
function replace(setup: Setup, memory: Memory, { n, from, to }: Of<'replace'>): void {
  const approval = at(memory.approvals, n);
  const { requester, formerRequesters = [] } = approval;
  if (requester === from) {
    approval.requester = to;
    approval.formerRequesters = [from, ...formerRequesters].filter((each) => each !== to);
  }
  for (const [index, step] of approval.steps.entries()) {
    const defined = definedIn(setup, approval, index);
    if (step.seats.length === 0 && defined.asks.includes(from)) step.seats = definedSeats(defined, memory, step);
    for (const seat of step.seats)
      if ((seat.heir ?? seat.who) === from && !defined.excluded.includes(to)) seat.heir = to;
  }
}

function passToHeirs(step: Step): void {
  step.seats = step.seats.map((former) => {
    if (former.heir === undefined || former.answer || seatHeldBy(step, former.heir)) return former;
    const seat: Seat = { who: former.heir, named: former.named, kind: former.kind, had: 0 };
    inherit(seat, former);
    return seat;
  });
}

function give(setup: Setup, memory: Memory, action: Giving): void {
  const step = stepOf(memory, action);
  const roles = rolesIn(setup, memory, action);
  const vacancy = step.seats.find(({ who, answer }) => isGone(memory, who) && !answer);
  const asApprover = actsAsApprover(roles, action.do === 'add' && vacancy !== undefined);
  const filled = asApprover ? undefined : vacancy;
  const former = action.do === 'add' ? filled : seatHeldBy(step, action.from);
  const { kind = asApprover ? 'on-top' : 'own', named } = former ?? {};
  const seat: Seat = { who: action.to, named, kind, isGiven: true, had: 0 };
  seat.admitsOutsider = admitsOutsider(stepSetupOf(setup, step), roles);
  if (action.do !== 'add' && former) inherit(seat, former);
  if (roles.includes('space-admin') && !(asApprover && former)) markAsGiven(seat, memory.space, former);
  // A delegate who gets a seat has the request already.
  const { delegateKnows, delegateHad = 0 } = seatOf(memory, step, action.to) ?? {};
  [seat.knows, seat.had] = [delegateKnows, delegateHad];
  step.seats = [...step.seats.filter((each) => each !== former), seat];
  step.removed = step.removed?.filter((who) => who !== action.to);
  if (action.to === 'tom') takeDelegatesTime(seatHeldBy(step, 'ben'));
}

const admitsOutsider = ({ asks }: StepSetup, givers: readonly Role[]): boolean =>
  asks === 'field' && givers.includes('jira-admin');

/** One person's silence can't count for two seats. */
function takeDelegatesTime(seat?: Seat): void {
  if (seat) [seat.had, seat.delegateHad] = [Math.max(0, seat.had - (seat.delegateHad ?? 0)), undefined];
}

/** An approver who is also an admin adds someone to the quorum only to fill an empty seat. */
const actsAsApprover = (roles: readonly Role[], couldFill: boolean): boolean =>
  roles.includes('approver') && (roles.length === 1 || !couldFill);

/** A seat keeps its space when it is handed on. A person who is added has a new one. */
function inherit(seat: Seat, { who, space, formerly, handedOnBy = [] }: Seat): void {
  [seat.space, seat.formerly, seat.handedOnBy] = [space, formerly, [...new Set([...handedOnBy, who])].sort()];
}

function markAsGiven(seat: Seat, space: Space, former?: Seat): void {
  seat.space = space;
  seat.formerly = former?.space ? former.formerly : former && [former.who, ...(former.handedOnBy ?? [])];
}

function beginRound({ rejections }: Memory, step: Step, age: number): void {
  step.age = age;
  step.since = rejections;
  step.failedObjectors = undefined;
  for (const seat of step.seats) [seat.had, seat.hadBesideNo, seat.delegateHad] = [0, undefined, undefined];
}

const objectorsIn = ({ objectors = [], steps }: Approval): Person[] =>
  PEOPLE.filter((who) => objectors.includes(who) || steps.some((step) => hasObjected(step, who)));

/** Changes `memory` for what Baton shows after the action. */
export function noteShown(setup: Setup, memory: Memory, action: Action, { approvals, asked }: Shown): void {
  // The roles count as they were before the restart cancelled the former approval.
  const restart =
    action.do === 'restart'
      ? originOfRestart(setupOf(setup, at(memory.approvals, action.n)), memory, action)
      : undefined;
  for (const [n, shown] of approvals.entries()) {
    memory.approvals[n] ??= {
      ...newApproval(setupOf(setup, shown), memory, restart, shown),
      ...underRule(setup, memory, action),
    };
    noteApproval(setupOf(setup, shown), memory, { action, n, shown });
  }
  for (const [n, shown] of approvals.entries()) noteRejectionsElsewhere(setupOf(setup, shown), memory, n);
  if (memory.renewal && memory.renewal.dueAt <= memory.now) memory.renewal = undefined;
  forgetSettledEdits(setup, memory);
  for (const request of asked) {
    const step = stepOf(memory, request);
    const seat = seatOf(memory, step, request.who);
    // An outdated approval still asks about the content before the edit.
    const approval = at(memory.approvals, request.n);
    const { content } = setupOf(setup, approval).onChange === 'mark' ? approval : memory;
    if (seat?.who === request.who) noteRequest(memory, seat, content);
    else if (seat) [seat.delegateKnows, seat.delegateHad] = [content, 0];
  }
}

function noteRequest({ on }: Memory, seat: Seat, content: Content): void {
  [seat.knows, seat.had, seat.hadBesideNo, seat.hasUnansweredRequest] = [content, 0, undefined, true];
  [seat.hasLostRequest, seat.hasOpenedLink] = [seat.who === 'eve' && on.includes('lose-mail'), false];
}

function newApproval(
  setup: Setup,
  memory: Memory,
  restart: Origin | undefined,
  { requester, isBeside, follows }: ShownApproval,
): Approval {
  const former = follows === undefined ? undefined : at(memory.approvals, follows);
  const origin = restart ?? (former && originOfRenewal(setup, memory, former));
  return {
    requester,
    ...origin,
    requesterBefore: {
      ...requesterBefore(editorsSinceRequestIn(memory) ?? [], requester),
      ...requesterBefore(
        editorsOfNextRequest(memory) ?? [],
        setup.isPage ? lastApprovedIn(memory)?.requester : requester,
      ),
      ...origin?.requesterBefore,
    },
    isTakenOver: origin?.isTakenOver || (setup.isPage && !setup.isDirect && asksForOwnEdit(memory, requester)),
    editors: editorsOfNextRequest(memory),
    firstEditors: firstEditorsOfNextRequest(memory),
    editorsSinceRequest: editorsSinceRequestIn(memory),
    lastEditor: memory.lastEditor,
    reporter: reporterOf(setup, memory),
    authors: authorsOfRequest(setup, memory),
    isBeside,
    follows,
    chosen: former?.chosen,
    objectors: setup.isDirect && former && objectorsIn(former),
    content: memory.content,
    steps: [],
  };
}

const underRule = ({ approveWhen }: Setup, { content }: Memory, action: Action): Partial<Approval> | undefined =>
  approveWhen && { isAutomatic: !isRequest(action), isUntouched: amountSizeOf(content) === 'empty' };

/** A request gets its steps at the start, and one more for each further department. */
function followSteps(setup: Setup, memory: Memory, approval: Approval, { action, shown }: Seen): void {
  const { steps, isBeside } = approval;
  for (const { of } of shown.steps.slice(steps.length)) {
    const rejecters = rejectersInSeries(memory, of, isBeside);
    const { askedFor, wasEverObjectedTo } = steps.find((step) => step.of === of && step.status !== 'left-out') ?? {};
    steps.push({
      status: 'waiting',
      of,
      askedFor,
      wasEverObjectedTo,
      seats: [],
      objectors: [],
      rejecters,
      age: 0,
      since: 0,
    });
  }
  for (const [index, now] of shown.steps.entries()) {
    // Taking a department away must not approve the request, so a step that had passed may be asked again.
    const isAskedAgain =
      action.do === 'set-department' && at(steps, index).status === 'approved' && now.status === 'open';
    if (isAskedAgain) beginRound(memory, at(steps, index), 0);
    followDepartments(setup, memory, approval, index, now);
  }
}

/** A step starts over for a new department. Objections stay. */
function followDepartments(setup: Setup, memory: Memory, approval: Approval, index: number, now: ShownStep): void {
  const step = at(approval.steps, index);
  const startsOver = step.values !== undefined && hasNewValue(step, now);
  const { asks: formerPeople } = stepSetupOf(setup, step);
  const hadLeft = step.values?.length === 0;
  step.values = now.values;
  if (!startsOver) return;
  const defined = definedIn(setup, approval, index);
  const decided = now.decided.filter((who) => isObjection(seatHeldBy(step, who)?.answer));
  clearAnswers(defined, memory, step, { ...now, status: 'open', decided });
  step.assents = undefined;
  // A step that had left begins anew, as after a restart.
  if (hadLeft) step.seats = [];
  if (hadLeft || `${formerPeople}` !== `${defined.asks}`) seatNewRow(defined, memory, step, now);
  beginRound(memory, step, 0);
}

/** Changing the department gets rid of no objection, and of no one who was added on top. */
function seatNewRow(defined: Defined, memory: Memory, step: Step, { status }: ShownStep): void {
  const isOfRow = ({ who }: Seat) => defined.asks.includes(who);
  step.seats = step.seats.filter((seat) => seat.answer || (seat.kind === 'on-top' && !isOfRow(seat)));
  for (const seat of step.seats) seat.isForOther = seat.answer && !isOfRow(seat);
  [step.replaced, step.reserve, step.hasInstead] = [undefined, undefined, undefined];
  if (status === 'waiting' && step.seats.length === 0) return;
  step.seats.push(...definedSeats(defined, memory, step).filter(({ who }) => !seatHeldBy(step, who)));
}

type Origin = Pick<
  Approval,
  | 'requester'
  | 'formerRequesters'
  | 'isTakenOver'
  | 'isEditRenewal'
  | 'isValidityRenewal'
  | 'askers'
  | 'formerEditors'
  | 'vouched'
  | 'requesterBefore'
>;

/** The requester vouches by asking again. Anyone else does so only if it is their turn, and takes over. */
function originOfRestart(setup: Setup, memory: Memory, action: Extract<Action, { n: number }>): Origin {
  const [former, { by }] = [at(memory.approvals, action.n), action];
  const origin = originWithoutVouching(setup, memory, action);
  if (!followsEditors(setup)) return origin;
  const isEarly = memory.renewal !== undefined && memory.editors?.includes(by);
  const vouches = by === former.requester ? !isEarly : isTurnToVouch(setup, memory, former, by);
  const vouched = vouches ? vouchedBy(setup, memory, former, by) : [];
  const continued = former.outcome === 'approved' ? undefined : former;
  const isAsker =
    by === origin.requester || editorsIn(restartOf(memory, former)).includes(by) || memory.editors?.includes(by);
  return {
    ...origin,
    vouched,
    formerEditors: requestingEditorsOf(setup, former).filter((who) => who !== by || who !== former.requester),
    formerRequesters: origin.formerRequesters?.filter((who) => !vouched.includes(who)),
    askers: [...new Set([...(continued?.askers ?? []), ...(isAsker ? [by] : [])])],
    requesterBefore: { ...continued?.requesterBefore, ...requesterBefore(vouched, by) },
  };
}

/** A restart keeps its requesters, unless an editor or the owner asks. Request now only brings the renewal forward. */
function originWithoutVouching(setup: Setup, memory: Memory, action: Extract<Action, { n: number }>): Origin {
  const former = at(memory.approvals, action.n);
  const { requester, isTakenOver, outcome } = former;
  const isEarly = memory.renewal !== undefined && memory.editors?.includes(action.by);
  const takesOver = (action.by !== requester || isEarly) && rolesIn(setup, memory, action).includes('editor');
  const unvouched = takesOver ? [] : unvouchedIn(setup, restartOf(memory, former), action.by);
  const isAboutPageEdit = setup.isPage && unvouched.length > 0 && memory.editors !== undefined;
  if (!takesOver && !isTakenOver && !isAboutPageEdit && !unvouched.includes(action.by)) {
    // An approval frees the editors whose edits it has approved.
    const freed = [requester, ...(outcome === 'approved' ? editorsIn(former) : [])];
    return { requester, formerRequesters: requestersOf(setup, former).filter((who) => !freed.includes(who)) };
  }
  const isAboutNewEdits = outcome === 'approved' && memory.editors !== undefined;
  return {
    requester: takesOver ? action.by : requester,
    formerRequesters: [...new Set([...(isAboutNewEdits ? [] : requestersOf(setup, former)), ...unvouched])],
    isTakenOver: true,
  };
}

/** A renewal at the end of the validity excludes no editor of content that was approved. */
function originOfRenewal(setup: Setup, memory: Memory, { requester, formerRequesters, isTakenOver }: Approval): Origin {
  const renewer = isRenewalDue(memory, memory.now) ? renewerIn(memory) : undefined;
  if (renewer) return { requester: renewer, isTakenOver: true, isEditRenewal: true };
  if (isTakenOver) return { requester: setup.requester ?? 'rita', isTakenOver };
  const isAboutEdit = memory.renewal !== undefined || Boolean(editorsOfNextRequest(memory)?.length);
  return { requester, formerRequesters, isTakenOver: isAboutEdit, isValidityRenewal: true };
}

/** What an action has made of one approval. */
type Seen = { readonly action: Action; readonly n: number; readonly shown: ShownApproval };

function noteApproval(setup: Setup, memory: Memory, seen: Seen): void {
  const { n, shown } = seen;
  const approval = at(memory.approvals, n);
  const isEdited = takesEdit(setup, memory, approval, shown);
  if (isEdited) approval.content = memory.content;
  followSteps(setup, memory, approval, seen);
  const formerStatuses = approval.steps.map(({ status }) => status);

  for (const [index, step] of approval.steps.entries()) {
    const [defined, now] = [definedIn(setup, approval, index), at(shown.steps, index)];
    clearAnswers(defined, memory, step, now);
    passToHeirs(step);
    if (isEdited && startsAnew(setup, defined)) beginRound(memory, step, -STILL_MINUTES);
    if (isOpening(step, now, seen)) open(defined, memory, step);
    if (mayStartOver(approval, step, now, seen)) {
      dropForeignSeats(defined, memory, step, now);
      askNewManager(defined, memory, step);
    }
    followField(setup, memory, step, { asks: defined.asks, status: now.status });
    followEscalation(defined, step, now);
    noteClosing(setup, memory, seen, index);
    step.status = now.status;
    followInstead(setup, memory, approval, index, now);
    noteAmount(defined, memory, step, { isOpen: !shown.outcome, isUndone: isUndoIn(seen.action, n, index) });
    endRequests(step, now);
  }
  for (const [index, status] of formerStatuses.entries()) followReserve(setup, memory, approval, index, status);
  if (shown.outcome !== approval.outcome) noteOutcome(setup, memory, seen);
  followRule(setup, memory, approval);
}

/** An edit that was requested takes effect with Submit again. */
function takesEdit(setup: Setup, memory: Memory, approval: Approval, shown: ShownApproval): boolean {
  const isReturned = shown.steps.some(({ status }) => status === 'returned');
  return !shown.outcome && !isReturned && approval.content !== memory.content && setup.onChange !== 'mark';
}

function endRequests({ seats }: Step, { awaited }: ShownStep): void {
  for (const seat of seats) seat.hasUnansweredRequest &&= awaited.includes(seat.who);
}

/** A step that starts over after a move can fail at once, by the rejections that stand. A returned one waits for its undo. */
function mayStartOver({ outcome }: Approval, before: Step, { status }: ShownStep, { action, shown }: Seen): boolean {
  const isDue =
    action.do === 'move' || action.do === 'report' || (action.do === 'undo' && before.status === 'returned');
  return status !== 'returned' && (!shown.outcome || (isDue && !outcome));
}

/** Whether the step begins a round whose requests go out at once. */
function isOpening({ status }: Step, now: ShownStep, { action, n }: Seen): boolean {
  const isResubmitted = action.do === 'resubmit' && action.n === n;
  return (
    now.status === 'open' && (status === 'waiting' || status === 'left-out' || (isResubmitted && status !== 'open'))
  );
}

function open(defined: Defined, memory: Memory, step: Step): void {
  // Who has decided in earlier steps can differ each time.
  if (defined.excludes?.includes('earlier-deciders')) step.seats = step.seats.filter(({ named }) => !named);
  if (defined.asks !== 'role' && (step.seats.length === 0 || defined.excludes?.includes('earlier-deciders')))
    step.seats.push(...definedSeats(defined, memory, step).filter(({ who }) => !seatHeldBy(step, who)));
  beginRound(memory, step, 0);
}

const startsAnew = ({ onChange }: Setup, { deadline }: StepSetup): boolean =>
  onChange === 'ask-again' || (onChange === 'tell' && deadline?.does === 'approve');

function noteClosing(setup: Setup, memory: Memory, { action, n, shown }: Seen, index: number): void {
  const approval = at(memory.approvals, n);
  const [step, { status }] = [at(approval.steps, index), at(shown.steps, index)];
  const isClosed = status === 'approved' || status === 'rejected';
  if (!isClosed && approval.undo?.step === index) approval.undo = undefined;
  if (!isClosed) step.isClosedByHand = undefined;
  if (!isClosed || step.status !== 'open') return;
  if (status === 'approved') notePassing(setup, memory, { n, step: index });
  if (status === 'approved' && reachesClock(action)) noteSilences(setup, memory, approval, index);
  if (setup.undo && isDecision(action) && action.n === n && action.step === index)
    approval.undo = { by: action.by, step: index, minutesLeft: setup.undo };
}

export const isUndoIn = (action: Action, n: number, step: number): boolean =>
  action.do === 'undo' && action.n === n && action.step === step;

export const reachesClock = (action: Action): boolean => action.do === 'wait' || action.do === 'late-click';

export const isDecision = (action: Action): action is Of<Decision | 'late-click'> =>
  ['approve', 'reject', 'request-changes', 'abstain', 'late-click'].includes(action.do);

/** A decision that Baton no longer shows has been cleared, but an objection is remembered. */
function clearAnswers(defined: StepSetup, memory: Memory, step: Step, { status, decided }: ShownStep): void {
  const rejections = rejectionsAfter(defined, step);
  for (const seat of step.seats) {
    const { who, answer } = seat;
    if (answer === undefined || (answer.kind === 'silence' ? status === 'approved' : decided.includes(who))) continue;
    if (answer.kind !== 'silence') {
      endQuestionsOf(memory, step, seat);
      Object.assign(step, rejections);
      step.objectors = [...step.objectors.filter((each) => each !== who), ...(isObjection(answer) ? [who] : [])];
    }
    seat.answer = undefined;
  }
}

/** The step starts over with the definition's own people. Rejections stand. */
function dropForeignSeats(defined: Defined, memory: Memory, step: Step, { awaited }: ShownStep): void {
  const isForeign = ({ space = memory.space, answer }: Seat) => space !== memory.space && !isObjection(answer);
  const foreign = step.seats.filter(isForeign);
  const isRole = defined.asks === 'role';
  if (foreign.length === 0 && (!isRole || step.roleOf === memory.space)) return;
  step.seats = step.seats.filter((each) => !isForeign(each));
  step.roleOf = isRole ? memory.space : undefined;

  // A seat goes back to a person who had it before, or else to the one whom the definition names for it.
  const own = definedSeats(defined, memory, step);
  const isFree = (who: Person) => (awaited.includes(who) || isGone(memory, who)) && !seatHeldBy(step, who);
  const returning = foreign.flatMap(({ formerly = [], named, kind }): Seat[] => {
    const who = formerly.find(isFree) ?? own.find((each) => each.who === named)?.who;
    return who ? [{ who, named, kind, had: 0 }] : [];
  });
  const hasHandedOn = (who: Person) => step.seats.some(({ handedOnBy }) => handedOnBy?.includes(who));
  const asked = own.filter(({ who }) => awaited.includes(who) || (isRole && !hasHandedOn(who)));
  for (const seat of [...returning, ...asked]) if (!seatHeldBy(step, seat.who)) step.seats.push(seat);
  beginRound(memory, step, 0);
}

/** The step starts over for the new reporter. Rejections stand. */
function askNewManager(defined: Defined, memory: Memory, step: Step): void {
  const kept = step.seats.filter(({ isForOther, answer }) => !isForOther || isObjection(answer));
  if (kept.length === step.seats.length) return;
  step.seats = kept;
  step.seats.push(...definedSeats(defined, memory, step).filter(({ who }) => !seatHeldBy(step, who)));
  beginRound(memory, step, 0);
}

/** The field's seat goes to the person in it now. An address without an account can be asked only as an outsider. */
function followField(
  setup: Setup,
  memory: Memory,
  step: Step,
  { asks, status }: Pick<StepSetup & ShownStep, 'asks' | 'status'>,
): void {
  if (asks !== 'field' || status !== 'open') return;
  const who = inField(memory.content);
  const canBeAsked = who !== 'pat' || isOpenToOutsiders(setup, memory);
  const staying = step.seats.filter(
    (each) => !each.named || each.handedOnBy || each.answer || (each.who === who && canBeAsked),
  );
  if (canBeAsked) step.keepsSeatForAddress = undefined;
  else if (staying.length < step.seats.length) step.keepsSeatForAddress = true;
  step.seats = staying;
  const isKnown = step.seats.some((each) => each.who === who || each.handedOnBy?.includes(who));
  if (canBeAsked && !isKnown) step.seats.push({ who, named: who, kind: 'own', had: 0, admitsOutsider: true });
}

function followEscalation(defined: StepSetup, step: Step, { awaited }: ShownStep): void {
  if (defined.escalateAfter === undefined) return;
  if (!isEscalated(defined, step)) step.seats = step.seats.filter(({ kind }) => kind !== 'escalation');
  else if (awaited.includes('tom') && !seatHeldBy(step, 'tom'))
    step.seats.push({ who: 'tom', kind: 'escalation', had: 0 });
}

function noteSilences(setup: Setup, memory: Memory, approval: Approval, index: number): void {
  const [defined, step] = [definedIn(setup, approval, index), at(approval.steps, index)];
  if (defined.deadline?.does !== 'approve' || !isPastDeadline(memory, defined, step)) return;
  if (hasOpenQuestion(memory, step)) return;
  for (const seat of step.seats) {
    if (seat.answer || !mayBeSilent(setup, memory, approval, seat) || !isSilenceConsent(timeOf(seat), step.age))
      continue;
    const isByEditor = defined.askedEditors.includes(seat.who);
    seat.answer = { kind: 'silence', by: seat.who, content: memory.content, since: step.since, isByEditor };
    noteAssent(memory, step, seat.who);
  }
}

/** The minutes that a person had to object. */
export const timeOf = ({ had, hadBesideNo = 0 }: Seat): number => had + hadBesideNo;

export const mayBeSilent = (setup: Setup, memory: Memory, approval: Approval, seat: Seat): boolean =>
  hasRequest(setup, memory, seat) && !isGone(memory, seat.who) && !approval.isSubjectClosed;

function noteOutcome(setup: Setup, memory: Memory, { action, n, shown: { outcome, isByRule } }: Seen): void {
  const approval = at(memory.approvals, n);
  // A deadline's rejection overrules nothing, even if too few people had rejected before it. A lost vote does.
  const isByDeadline =
    reachesClock(action) &&
    approval.steps.every(
      (step, index) => !stepSetupOf(setup, step).vote && !isRejected(definedIn(setup, approval, index), memory, step),
    );
  const isByPeople = outcome === 'rejected' && hasRejection(approval) && !isByDeadline;
  if (isByPeople) memory.rejections += 1;
  approval.outcome = outcome;
  approval.isByRule = isByRule;
  if (followsEditors(setup)) noteOutcomeOfEdits(memory, approval, action);
  approval.rejection = isByPeople ? memory.rejections : undefined;
  approval.minutesValid = outcome === 'approved' && setup.validDays ? setup.validDays * DAY : undefined;
  if (!isDecision(action) || outcome === 'cancelled') approval.undo = undefined;
}

function noteOutcomeOfEdits(memory: Memory, approval: Approval, action: Action): void {
  approval.endedOn = memory.content;
  approval.isWithdrawn = approval.outcome === 'cancelled' && (action.do === 'edit' || action.do === 'undo');
  if (action.do === 'undo') noteReopening(memory, approval);
}
