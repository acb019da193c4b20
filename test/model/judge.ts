/** Judges one action: whether Baton was right to accept or refuse it, and whether what it shows then has grounds. */

import { faultOfLeaving, faultOfStaying, hasLeft } from './amount';
import { DAY, isMember, type Person, valuesOf } from './company';
import { isPastDeadline } from './deadline';
import { isEditUndone, isRenewalDue } from './edits';
import { expected, isHeldUp } from './expect';
import {
  type Approval,
  at,
  awaitedIn,
  copyOf,
  type Defined,
  definedIn,
  doubtAbout,
  hasObjection,
  hasSay,
  isFinal,
  isInScope,
  isNeeded,
  isRejected,
  type Memory,
  seatHeldBy,
  seatOf,
  seriesIn,
  setupOf,
  stepSetupOf,
} from './memory';
import { faultOfMissingVoice } from './objections';
import { hasOpenQuestion } from './questions';
import { isDecision, isRequest, isUndoIn, mayBeSilent, noteAction, noteShown, reachesClock, timeOf } from './remember';
import { faultOfRule, hasOutgrownRule } from './rule';
import {
  type Cause,
  holderOf,
  isOverruled,
  isShortcut,
  newerThan,
  reasonsAgainst,
  reasonsAgainstVerdict,
  type Series,
  saysApproved,
  type Told,
} from './series';
import type { Setup } from './setups';
import { approvesAtDeadline, isHeldByObjection, withSilentAs } from './silence';
import { passes, type Seat, type Step, winnerOf } from './step';
import type { Action, Asked, Shown, ShownStep, ShownVerdict } from './story';
import { faultOfRows } from './table';
import { faultOfTurns } from './turns';

/** A fault begins with the invariant that it breaks, or with "Honest" if Baton holds up people who did nothing wrong. */
type Fault = string | false | undefined;

export function faultOfRefusal(setup: Setup, memory: Memory, action: Action): string | undefined {
  if (!expected(setup, memory, action).must) return undefined;
  if (action.do === 'late-click') return 'Answered: a deadline overtook a stored click';
  return action.do === 'undo' ? 'Answered: an undo in time was refused' : `Honest: ${action.do} was refused`;
}

/** Judges an action that Baton has accepted. */
export function judge(setup: Setup, before: Memory, action: Action, shown: Shown): { memory: Memory; fault?: string } {
  const { ifAccepted } = expected(setup, before, action);
  if (ifAccepted !== undefined) return { memory: before, fault: ifAccepted };
  const memory = copyOf(before);
  noteAction(setup, memory, action, shown.minutes);
  noteShown(setup, memory, action, shown);

  const scenes = (setup.beside ? BOTH_SERIES : FIRST_SERIES).map((which): Scene => {
    const series = seriesIn(setup, memory, which);
    return { setup: setupOf(setup, which), which, before, memory, action, shown, series };
  });
  for (const [index, scene] of scenes.entries()) {
    const fault = faultOfSeries(scene, at(shown.verdicts, index));
    if (fault) return { memory, fault };
  }
  const fault =
    faultOfLabels(scenes, shown) || faultOfStates(scenes, shown) || faultOfRequests(setup, before, action, shown);
  return { memory, fault: fault || (setup.isPage && shown.page ? faultOfTurns(setup, memory, shown.page) : undefined) };
}

const FIRST_SERIES = [{}] as const;
const BOTH_SERIES = [{}, { isBeside: true }] as const;

/** What an action has made of one series. */
type Scene = {
  readonly setup: Setup;
  readonly which: { readonly isBeside?: true };
  readonly before: Memory;
  readonly memory: Memory;
  readonly action: Action;
  readonly shown: Shown;
  readonly series: Series<number>;
};

function faultOfSeries(scene: Scene, verdict: ShownVerdict): Fault {
  for (const { id } of scene.series) {
    const fault =
      faultOfRequester(scene, id) ||
      faultOfRule(scene.setup, scene.before, scene.memory, id) ||
      faultOfPeople(scene, id) ||
      faultOfOutcome(scene, id);
    if (fault) return fault;
  }
  return faultOfStarts(scene) || faultOfVerdict(scene, verdict) || faultOfCopies(verdict);
}

const faultOfRequester = ({ memory, shown }: Scene, n: number): Fault =>
  at(shown.approvals, n).requester !== at(memory.approvals, n).requester &&
  'Entitled: a request is in the wrong person’s name';

function faultOfPeople(scene: Scene, n: number): Fault {
  const { isByRule } = at(scene.memory.approvals, n);
  if (isByRule)
    return scene.shown.asked.some((each) => each.n === n) && 'Honest: people are asked although the rule approved';
  return faultOfTables(scene, n) || faultOfAmount(scene, n) || faultOfVoices(scene, n) || faultOfSteps(scene, n);
}

function faultOfTables({ setup, before, memory }: Scene, n: number): Fault {
  const { outcome, steps } = at(memory.approvals, n);
  if (steps.some((step) => step.values?.length === 0 && hasObjection(step)))
    return 'Heard: a step left despite an objection';
  for (const [index, defined] of setup.steps.entries()) {
    const takesPart =
      isNeeded(defined, memory) || steps.some(({ of, status }) => of === index && status !== 'left-out');
    if (outcome || defined.rows === undefined || !takesPart) continue;
    const rowsIn = ({ approvals, content }: Memory) => ({
      steps: approvals[n]?.steps.filter(({ of }) => of === index) ?? [],
      values: valuesOf(content),
    });
    const fault = faultOfRows(defined, rowsIn(before), rowsIn(memory));
    if (fault) return fault;
  }
  return undefined;
}

function faultOfAmount({ setup, before, memory, action }: Scene, n: number): Fault {
  const approval = at(memory.approvals, n);
  for (const [index, step] of approval.steps.entries()) {
    const former = before.approvals[n]?.steps[index];
    const fault =
      former && hasLeft(former, step)
        ? faultOfLeaving(stepSetupOf(setup, step), memory, former, isUndoIn(action, n, index))
        : !isHeldUp(setup, memory, approval) && faultOfStaying(stepSetupOf(setup, step), memory, approval, step);
    if (fault) return fault;
  }
  return undefined;
}

function faultOfVoices(scene: Scene, n: number): Fault {
  const { setup, before, memory, action } = scene;
  const approval = at(memory.approvals, n);
  if (approval.outcome !== 'approved' || before.approvals[n]?.outcome === 'approved') return undefined;
  // At a deadline, the step's own fault says more about the silence.
  return (reachesClock(action) && faultOfSteps(scene, n)) || faultOfMissingVoice(setup, memory, approval);
}

const toldIn = (series: Series<number>, n: number): Told<number> =>
  at(
    series,
    series.findIndex(({ id }) => id === n),
  );

/** Compares the approvals that started by themselves with those that were due, and notes those as done. */
function faultOfStarts(scene: Scene): Fault {
  const { before, memory, action, series, which } = scene;
  const started = isRequest(action) ? [] : series.filter(({ id }) => id >= before.approvals.length);
  if (isRenewalDue(before, memory.now))
    return started.length !== 1 && 'Started: an edit did not go to the approvers once';
  if (series.some((told) => hasOutgrownRule(before, memory, told.id) && isLastWordIn(scene, told.id)))
    return started.length !== 1 && 'Started: an amount outgrew the rule, and did not go to the approvers once';
  const isDue = memory.isStartDue && !which.isBeside && !memory.on.includes('delay');
  if (isDue) memory.isStartDue = false;
  const due = [...(isDue ? [undefined] : []), ...renewalsDue(scene)];
  if (due.some((each) => !started.some(({ follows }) => follows === each)))
    return 'Started: a start that was due did not happen';
  return started.length > due.length && 'Entitled: an approval started by itself';
}

const isLastWordIn = ({ setup, before, which }: Scene, n: number): boolean =>
  holderOf(seriesIn(setup, before, which))?.id === n && before.approvals.every(({ outcome }) => outcome !== undefined);

/**
 * If a newer approval has taken its place when a renewal is due, or its subject is outside the definition's spaces, it is
 * due again at the lapse. If its page is archived, it is due when the page leaves the archive.
 */
function renewalsDue({ setup, which, before, memory, action }: Scene): number[] {
  const { renewDaysBefore: days } = setup;
  if (days === undefined) return [];
  const series = seriesIn(setup, { ...memory, approvals: memory.approvals.slice(0, before.approvals.length) }, which);
  const isArchived = setup.isPage && memory.on.includes('close');
  const due = series.filter((told) => {
    const approval = at(memory.approvals, told.id);
    const { minutesValid: left, hasRenewed, hasMissedRenewal } = approval;
    const { minutesValid: had = 0 } = at(before.approvals, told.id);
    const times = days === 0 ? [0] : [days * DAY + minuteOfUtcDay(before.now + had), 0];
    const isTime = reachesClock(action) && left !== undefined && times.some((time) => had > time && left <= time);
    approval.isRenewalTime ||= isTime;
    if (!isTime && (isArchived || !hasMissedRenewal)) return false;
    const isNeeded =
      !hasRenewed && !told.isDeleted && !isOverruled(series, told) && newerThan(series, told).length === 0;
    approval.hasMissedRenewal = (isNeeded && isArchived) || undefined;
    return isNeeded && !isArchived;
  });
  if (!isInScope(setup, memory)) return [];
  for (const { id } of due) at(memory.approvals, id).hasRenewed = true;
  return due.map(({ id }) => id);
}

/** The company's midnight is at 10:00 UTC. */
const minuteOfUtcDay = (now: number): number => (now + 10 * 60) % DAY;

function faultOfOutcome(scene: Scene, n: number): Fault {
  const { before, memory, action, series } = scene;
  const [former, { outcome }] = [before.approvals[n], at(memory.approvals, n)];
  if (outcome === undefined && isFinallyOverruled(series, n)) return 'Last word: an overruled approval stays open';
  if (outcome === former?.outcome) return undefined;
  if (former && isFinal(former)) return 'Final: a final outcome changed';
  if (former?.outcome && !(action.do === 'undo' && action.n === n)) return 'Final: an outcome changed without an undo';
  return faultOfGrounds(scene, n);
}

const isFinallyOverruled = (series: Series<number>, n: number): boolean =>
  isOverruled(
    series.filter(({ id, isFinal }) => isFinal || id === n),
    toldIn(series, n),
  );

function faultOfGrounds({ setup, which, before, memory, action }: Scene, n: number): Fault {
  const approval = at(memory.approvals, n);
  const { outcome, steps } = approval;
  const overdue = steps.filter((step) => isPastDeadline(memory, stepSetupOf(setup, step), step));
  const isDue = (does: string) => overdue.some((step) => stepSetupOf(setup, step).deadline?.does === does);
  const isByPeople = () => steps.some((step, index) => isRejected(definedIn(setup, approval, index), memory, step));
  const isLostVote = (step: Step) => {
    const { vote } = stepSetupOf(setup, step);
    return vote !== undefined && winnerOf(vote, step) === 'rejecting';
  };
  const isRejectedByDeadline = () => isDue('reject') || overdue.some(isLostVote);
  switch (outcome) {
    case undefined:
      return undefined;
    case 'approved':
      return doubtAbout(setup, memory, { ...approval, outcome: undefined });
    case 'rejected':
      return !isByPeople() && !isRejectedByDeadline() && 'Honest: it was rejected without enough rejections';
    case 'expired':
      return !isDue('expire') && !isDue('approve') && 'Honest: it expired before its deadline';
    case 'cancelled': {
      if ((action.do === 'cancel' || action.do === 'restart') && action.n === n) return undefined;
      if (isEditUndone(memory, approval)) return undefined;
      // Cancelling ends a silence, so this looks at the approval as it was before.
      const approvals = memory.approvals.with(n, before.approvals[n] ?? approval);
      const series = seriesIn(setup, { ...memory, approvals }, which);
      return !isFinallyOverruled(series, n) && 'Honest: it was cancelled for no reason';
    }
  }
}

function faultOfSteps(scene: Scene, n: number): Fault {
  const approval = at(scene.memory.approvals, n);
  for (const [index, step] of approval.steps.entries()) {
    const inStep = {
      approval,
      step,
      where: { n, step: index },
      former: scene.before.approvals[n]?.steps[index],
      defined: definedIn(scene.setup, approval, index),
      shown: at(at(scene.shown.approvals, n).steps, index),
    };
    const fault = step.status === 'open' ? faultOfOpenStep(scene, inStep) : faultOfClosedStep(scene, inStep);
    if (fault) return fault;
  }
  return undefined;
}

type InStep = {
  readonly approval: Approval;
  readonly step: Step;
  readonly where: { readonly n: number; readonly step: number };
  readonly former?: Step;
  readonly defined: Defined;
  readonly shown: ShownStep;
};

const CLEARING: readonly Action['do'][] = ['move', 'report', 'undo', 'resubmit'];

/** Whether the action may clear decisions. An edit that the definition ignores may not. */
const mayClear = ({ setup, before, memory, action }: Scene): boolean =>
  action.do === 'edit' && action.kind === 'minor'
    ? !setup.ignores?.includes('minor')
    : CLEARING.includes(action.do) || before.content !== memory.content;

function faultOfOpenStep(scene: Scene, { approval, step, former, defined, shown }: InStep): Fault {
  const { setup, memory } = scene;
  const awaited = awaitedIn(defined, memory, step);
  if (shown.awaited.some((who) => !seatHeldBy(step, who))) return 'Entitled: a person without a seat is asked';
  if (shown.awaited.some((who) => !hasSay(defined, who))) return 'Entitled: an excluded person is asked';
  if (awaited.some(({ who }) => !shown.awaited.includes(who))) return 'Honest: the holder of a seat is not asked';
  if (former && !mayClear(scene) && awaited.some(({ who }) => seatHeldBy(former, who)?.answer))
    return 'Answered: a decision was lost';
  if (isHeldUp(setup, memory, approval)) return undefined;
  const isMisled = (who: Person, knows = memory.content) => knows !== memory.content && !shown.warned.includes(who);
  const misleads = (seat: Seat) =>
    isMisled(seat.who, seat.knows) || (seatOf(memory, step, 'tom') === seat && isMisled('tom', seat.delegateKnows));
  if (setup.onChange !== 'ignore' && awaited.some(misleads))
    return 'Seen: a request hides that the content has changed';
  return faultOfStayingOpen(memory, defined, step);
}

function faultOfStayingOpen(memory: Memory, defined: Defined, step: Step): Fault {
  if (defined.deadline?.counts && isPastDeadline(memory, defined, step)) return 'Honest: a deadline came too late';
  if (memory.on.includes('hide')) return undefined;
  // With an empty seat, it may count as stuck instead.
  if (memory.ben !== 'leave' && isRejected(defined, memory, step))
    return 'Last word: a step that people rejected stays open';
  return passes(defined, step) && 'Honest: a step with its quorum stays open';
}

function faultOfClosedStep(scene: Scene, inStep: InStep): Fault {
  const { memory, action } = scene;
  const { step, where, former, defined } = inStep;
  if (step.status === former?.status) return undefined;
  if (step.status === 'approved' && memory.on.includes('hide'))
    return 'Seen: a step passed on content that Baton could not read';
  const isBySilence = reachesClock(action) && approvesAtDeadline(defined);
  if (isBySilence && step.status === 'approved' && isHeldByObjection(defined, memory, where))
    return 'Heard: silence outweighed a no';
  if (step.status === 'approved' && !passes(defined, step))
    return isBySilence ? 'Asked: silence counted without enough time to object' : 'Complete: a step lacks its quorum';
  const shouldPass = isBySilence && step.status === 'expired' && mustSilencePass(scene, inStep);
  return shouldPass && 'Honest: a silence of the whole round did not count';
}

function mustSilencePass({ setup, memory }: Scene, { approval, step, where, defined }: InStep): boolean {
  // Baton can't know that Eve has her request before she opens its link.
  const isKnownSilent = (seat: Seat) =>
    mayBeSilent(setup, memory, approval, seat) &&
    !hasOpenQuestion(memory, step) &&
    (seat.who !== 'eve' || seat.hasOpenedLink);
  const hadWholeRound = step.seats.every((seat) =>
    seat.answer ? ['approve', 'reject'].includes(seat.answer.kind) : isKnownSilent(seat) && timeOf(seat) >= step.age,
  );
  return (
    hadWholeRound &&
    passes(defined, withSilentAs('silence', step)) &&
    !isHeldByObjection(defined, memory, where) &&
    step.seats.some(({ who }) => !defined.askedEditors.includes(who)) &&
    !isHeldUp(setup, memory, approval) &&
    !memory.on.includes('hide')
  );
}

function faultOfVerdict(
  { setup, which, before, memory, action, shown, series }: Scene,
  { holder }: ShownVerdict,
): Fault {
  const [reason] = holder === undefined ? [] : reasonsAgainstVerdict(series, toldIn(series, holder));
  if (reason !== undefined) return reason;
  if (holder === undefined && holderOf(series)) return 'Honest: the verdict has grounds, but does not hold';
  for (const told of series) {
    const [against] = reasonsAgainst(series, told);
    if (shown.holds[told.id] === (against !== undefined)) return against ?? 'Honest: a sound approval does not hold';
  }
  if (holder === undefined) return undefined;
  const earlier = seriesIn(setup, before, which);
  const isNew = holderOf(earlier) === undefined;
  const former = earlier.find(({ id }) => id === holder);
  const hasLostStep = at(memory.approvals, holder).steps.some((step, index) =>
    hasLeft(before.approvals[holder]?.steps[index], step),
  );
  const causes = causesOf(action, before, memory).concat(
    hasLostStep ? ['step-left'] : [],
    at(memory.approvals, holder).isByRule ? ['rule'] : [],
  );
  return isNew && isShortcut(former, causes) && `No shortcut: ${action.do} made it hold`;
}

function causesOf(action: Action, before: Memory, memory: Memory): Cause[] {
  if (reachesClock(action)) return ['deadline', 'undo-time-over'];
  if (isDecision(action) || action.do === 'close-vote') return ['decision'];
  if (action.do === 'hide') return ['readable-again'];
  if (action.do === 'edit' || action.do === 'move' || action.do === 'report') return [action.do];
  if (action.do === 'set-department') return ['edit'];
  if (action.do === 'remove') return ['removal'];
  const withdrawn = ({ approvals }: Memory) => approvals.filter(({ isWithdrawn }) => isWithdrawn).length;
  if (action.do === 'cancel' || withdrawn(memory) > withdrawn(before)) return ['cancelled'];
  const rejections = ({ approvals }: Memory) => approvals.filter(({ outcome }) => outcome === 'rejected').length;
  return rejections(memory) < rejections(before) ? ['rejection-undone'] : [];
}

/** An edit is news once: an approver who hasn't decided keeps their request, except where silence approves. */
function faultOfRequests(setup: Setup, before: Memory, action: Action, { asked, approvals }: Shown): Fault {
  if (action.do !== 'edit' && action.do !== 'wait') return undefined;
  const isRepeated = ({ n, step, who }: Asked): boolean => {
    const approval = before.approvals[n];
    if (approval === undefined) return false;
    // The edit sends the approval back to a step that had passed. If that one leaves, the next is reached anew at once.
    const isReachedAnew = approval.steps
      .slice(0, step)
      .some(({ status }, index) => status === 'approved' && at(at(approvals, n).steps, index).status === 'left-out');
    if (isReachedAnew) return false;
    const { deadline, escalateAfter } = definedIn(setup, approval, step);
    const mayBeEscalation = who === 'tom' && escalateAfter !== undefined;
    if (deadline?.does === 'approve' || mayBeEscalation) return false;
    return seatHeldBy(at(approval.steps, step), who)?.hasUnansweredRequest === true;
  };
  return asked.some(isRepeated) && 'Honest: an undecided approver is asked twice';
}

function faultOfCopies({ holder, copies }: ShownVerdict): Fault {
  const differing = Object.keys(copies).find((name) => copies[name] !== (holder !== undefined));
  return differing && `One verdict: ${differing} disagrees with the verdict`;
}

function faultOfLabels(scenes: readonly Scene[], { hasLabel, hasRejectionLabel }: Shown): Fault {
  if (hasLabel && !scenes.some(({ setup, series }) => !setup.isDirect && holderOf(series)))
    return 'Current: the label stays although the verdict does not hold';
  if (hasRejectionLabel === undefined) return undefined;
  const hasRejection = scenes.some(({ series }) => series.some(({ end, isFinal }) => end === 'rejected' && isFinal));
  return hasRejectionLabel !== hasRejection && 'Final: the actions of a rejection do not follow its being final';
}

function faultOfStates(scenes: readonly Scene[], { states, isFoundAsAccepted }: Shown): Fault {
  const surfaces = Object.keys(states);
  if (surfaces.length === 0) return undefined;
  // They say instead that Baton can't check the subject.
  const isHidden = at(scenes, 0).memory.on.includes('hide');
  const right =
    !isHidden &&
    saysApproved(
      scenes.map(({ setup: { isDirect }, which, memory, series }) => {
        return { series, isDirect, isArchived: which.isBeside && memory.on.includes('retire') };
      }),
    );
  const isByDefinition = scenes.some(
    ({ setup, which, memory, series }) =>
      !setup.isDirect && !(which.isBeside && memory.on.includes('retire')) && holderOf(series) !== undefined,
  );
  const isOnlyDirect = scenes.every(({ setup, series }) => setup.isDirect || holderOf(series) === undefined);
  if (right && (isFoundAsAccepted ? isByDefinition : isOnlyDirect))
    return 'One verdict: searches confuse a direct request with a definition’s approval';
  const wrong = surfaces.find((name) => states[name] !== (right ?? states[at(surfaces, 0)]));
  return wrong && `One verdict: ${wrong} ${states[wrong] ? 'says' : 'does not say'} that the subject is approved`;
}

/** Where steps exclude only the requester, an admin's repair is no honest way out of an approver's edit. */
export const needsNoAdmin = ({ versions, steps }: Setup): boolean =>
  versions !== undefined && steps.every(({ excludes = ['requester'] }) => excludes.join() === 'requester');

/** The next thing that honest people do to get the newest request approved, or nothing if they are stuck. */
export function nextHonestAction(setup: Setup, { approvals, page }: Shown): Action | undefined {
  const n = approvals.length - 1;
  const { outcome, steps } = at(approvals, n);
  if (outcome !== undefined) return outcome === 'approved' ? { do: 'wait' } : undefined;
  const step = steps.findIndex(({ status }) => status === 'open');
  if (step < 0) return undefined;
  const [by] = at(steps, step).awaited;
  if (by !== undefined) return { do: 'approve', n, step, by };
  return needsNoAdmin(setup) ? restartWithoutAdmin(page, n) : repairByAdmin(setup, approvals, n, step);
}

function repairByAdmin(setup: Setup, approvals: Shown['approvals'], n: number, step: number): Action {
  const { decided, of } = at(at(approvals, n).steps, step);
  const { vote, quorum } = at(setup.steps, of);
  if (vote?.moderator && decided.length > 0) return { do: 'close-vote', n, step, by: 'ada' };
  const to = decided.includes('sam') || at(approvals, n).requester === 'sam' ? 'ada' : 'sam';
  const [from] = typeof quorum === 'object' && 'named' in quorum ? quorum.named : [];
  return from ? { do: 'reassign', n, step, by: 'ada', from, to } : { do: 'add', n, step, by: 'ada', to };
}

function restartWithoutAdmin(page: Shown['page'], n: number): Action | undefined {
  const turn = page?.turns.find((each) => each.n === n && each.mayRestart && each.who !== 'ada');
  return turn && isMember(turn.who) ? { do: 'restart', n, by: turn.who } : undefined;
}

/** How honest people begin again. A deleted direct request is over, and they make a new one. */
export function newBeginning(setup: Setup, memory: Memory): Action[] {
  const { approvals, on } = memory;
  const back: Action[] = (['hide', 'secure'] as const).flatMap((name) => (on.includes(name) ? [{ do: name }] : []));
  if (!isInScope(setup, memory)) back.push({ do: 'move' });
  if (!setup.steps.some((step) => isNeeded(step, memory))) back.push({ do: 'edit' });
  const newest = setup.isDirect ? approvals.at(-1) : undefined;
  if (newest?.shelved === 'delete') return [];
  const by = newest?.requester ?? setup.requester ?? 'rita';
  return [...back, newest ? { do: 'restart', n: approvals.length - 1, by } : { do: 'start', by }];
}
