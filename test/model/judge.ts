/** Judges one action: whether Baton was right to accept or refuse it, and whether what it shows then has grounds. */
import { expected, isHeldUp } from './expect';
import {
  type Cause,
  holderOf,
  isOverruled,
  isShortcut,
  type Line,
  reasonsAgainst,
  reasonsAgainstVerdict,
} from './line';
import {
  type Approval,
  at,
  copyOf,
  doubtAbout,
  hasRejection,
  isFinal,
  isGone,
  lineIn,
  type Memory,
  type Place,
  passes,
  placeOf,
  type Step,
  seatOf,
} from './memory';
import { isDecision, mayBeSilent, noteAction, noteShown, reachesClock } from './remember';
import type { Person, Setup, StepSetup } from './setups';
import type { Action, Shown, ShownStep } from './story';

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
  if (setup.neverRenews && memory.line.length > before.line.length && action.do !== 'start' && action.do !== 'restart')
    return { memory, fault: 'Entitled: an approval started by itself' };

  const scene = { setup, before, memory, action, shown, line: lineIn(setup, memory) };
  for (const n of memory.line.keys()) {
    const fault = faultOfSteps(scene, n) || faultOfOutcome(scene, n);
    if (fault) return { memory, fault };
  }
  return { memory, fault: faultOfVerdict(scene) || faultOfCopies(shown) || undefined };
}

type Scene = {
  readonly setup: Setup;
  readonly before: Memory;
  readonly memory: Memory;
  readonly action: Action;
  readonly shown: Shown;
  readonly line: Line<number>;
};

function faultOfOutcome(scene: Scene, n: number): Fault {
  const { before, memory, action, line } = scene;
  const [former, { outcome }] = [before.line[n], at(memory.line, n)];
  if (outcome === undefined && isFinallyOverruled(line, n)) return 'Last word: an overruled approval stays open';
  if (outcome === former?.outcome) return undefined;
  if (former && isFinal(former)) return 'Final: a final outcome changed';
  if (former?.outcome && !(action.do === 'undo' && action.n === n)) return 'Final: an outcome changed without an undo';
  return faultOfGrounds(scene, n);
}

const isFinallyOverruled = (line: Line<number>, n: number): boolean =>
  isOverruled(
    line.filter(({ id, isFinal }) => isFinal || id === n),
    at(line, n),
  );

function faultOfGrounds({ setup, before, memory, action }: Scene, n: number): Fault {
  const approval = at(memory.line, n);
  const { outcome, steps } = approval;
  const isDue = (does: string) =>
    setup.steps.some(({ deadline }, index) => deadline?.does === does && at(steps, index).age >= deadline.after);
  switch (outcome) {
    case undefined:
      return undefined;
    case 'approved':
      return doubtAbout(setup, memory, { ...approval, outcome: undefined });
    case 'rejected':
      return !hasRejection(approval) && !isDue('reject') && 'Honest: it was rejected without a rejection';
    case 'expired':
      return !isDue('expire') && !isDue('approve') && 'Honest: it expired before its deadline';
    case 'cancelled': {
      if ((action.do === 'cancel' || action.do === 'restart') && action.n === n) return undefined;
      // Cancelling ends a silence, so this looks at the approval as it was before.
      const line = lineIn(setup, { ...memory, line: memory.line.with(n, before.line[n] ?? approval) });
      return !isFinallyOverruled(line, n) && 'Honest: it was cancelled for no reason';
    }
  }
}

function faultOfSteps(scene: Scene, n: number): Fault {
  const approval = at(scene.memory.line, n);
  for (const [index, step] of approval.steps.entries()) {
    const inStep = {
      approval,
      step,
      former: scene.before.line[n]?.steps[index],
      defined: at(scene.setup.steps, index),
      shown: at(at(scene.shown.line, n).steps, index),
    };
    const fault = step.status === 'open' ? faultOfOpenStep(scene, inStep) : faultOfClosedStep(scene, inStep);
    if (fault) return fault;
  }
  return undefined;
}

type InStep = {
  readonly approval: Approval;
  readonly step: Step;
  readonly former?: Step;
  readonly defined: StepSetup;
  readonly shown: ShownStep;
};

const CLEARING: readonly Action['do'][] = ['edit', 'move', 'undo', 'resubmit'];

function faultOfOpenStep({ setup, memory, action }: Scene, { approval, step, former, defined, shown }: InStep): Fault {
  const awaited = step.places.filter(({ who, answer }) => answer === undefined && !isGone(memory, who));
  if (shown.awaited.some((who) => !placeOf(step, who))) return 'Entitled: a person without a place is asked';
  if (awaited.some(({ who }) => !shown.awaited.includes(who))) return 'Honest: the holder of a place is not asked';
  if (former && !CLEARING.includes(action.do) && awaited.some(({ who }) => placeOf(former, who)?.answer))
    return 'Answered: a decision was lost';
  if (isHeldUp(setup, memory, approval)) return undefined;
  const isMisled = (who: Person, knows = memory.content) => knows !== memory.content && !shown.warned.includes(who);
  const misleads = (place: Place) =>
    isMisled(place.who, place.knows) || (seatOf(memory, step, 'tom') === place && isMisled('tom', place.delegateKnows));
  if (setup.onChange !== 'ignore' && awaited.some(misleads))
    return 'Seen: a request hides that the content has changed';
  return passes(defined, step) && 'Honest: a step with its quorum stays open';
}

function faultOfClosedStep({ setup, memory, action }: Scene, { approval, step, former, defined }: InStep): Fault {
  if (step.status === former?.status) return undefined;
  const isBySilence = reachesClock(action) && defined.deadline?.does === 'approve';
  if (step.status === 'approved' && !passes(defined, step))
    return isBySilence ? 'Asked: silence counted without enough time to object' : 'Complete: a step lacks its quorum';
  const hadWholeRound = step.places.every((place) =>
    place.answer ? place.answer.kind === 'approve' : mayBeSilent(setup, memory, place) && place.had >= step.age,
  );
  const shouldPass = isBySilence && hadWholeRound && !isHeldUp(setup, memory, approval);
  return step.status === 'expired' && shouldPass && 'Honest: a silence of the whole round did not count';
}

function faultOfVerdict({ setup, before, memory, action, shown, line }: Scene): Fault {
  const { holder } = shown;
  const [reason] = holder === undefined ? [] : reasonsAgainstVerdict(line, at(line, holder));
  if (reason !== undefined) return reason;
  if (holder === undefined && holderOf(line)) return 'Honest: the verdict has grounds, but does not hold';
  for (const told of line) {
    const [against] = reasonsAgainst(line, told);
    if (shown.holds[told.id] === (against !== undefined)) return against ?? 'Honest: a sound approval does not hold';
  }
  if (holder === undefined) return undefined;
  const earlier = lineIn(setup, before);
  const isNew = holderOf(earlier) === undefined;
  return (
    isNew && isShortcut(earlier[holder], causesOf(action, before, memory)) && `No shortcut: ${action.do} made it hold`
  );
}

function causesOf(action: Action, before: Memory, memory: Memory): Cause[] {
  if (reachesClock(action)) return ['deadline', 'undo-time-over'];
  if (isDecision(action)) return ['decision'];
  if (action.do === 'edit' || action.do === 'move') return [action.do];
  if (action.do === 'remove') return ['removal'];
  if (action.do === 'cancel') return ['cancelled'];
  const rejections = ({ line }: Memory) => line.filter(({ outcome }) => outcome === 'rejected').length;
  return rejections(memory) < rejections(before) ? ['rejection-undone'] : [];
}

function faultOfCopies({ holder, copies, hasLabel }: Shown): Fault {
  if (hasLabel && holder === undefined) return 'Current: the label stays although the verdict does not hold';
  const differing = Object.keys(copies).find((name) => copies[name] !== (holder !== undefined));
  return differing && `One verdict: ${differing} disagrees with the verdict`;
}

/** The next thing that honest people do to get the line approved by a new request, or nothing if they are stuck. */
export function nextHonestAction({ line }: Shown): Action | undefined {
  const n = line.length - 1;
  const { outcome, steps } = at(line, n);
  if (outcome !== undefined) return outcome === 'approved' ? { do: 'wait' } : undefined;
  const step = steps.findIndex(({ status }) => status === 'open');
  const [by] = steps[step]?.awaited ?? [];
  if (by !== undefined) return { do: 'approve', n, step, by };
  return step < 0 ? undefined : { do: 'add', n, step, by: 'ada', to: 'sam' };
}

/** How honest people begin again. A deleted direct request is over, and they make a new one. */
export function newBeginning({ scope, isDirect }: Setup, { space, line, isSecured }: Memory): Action[] {
  const back: Action[] = (scope ?? space) === space ? [] : [{ do: 'move' }];
  if (isSecured) back.push({ do: 'secure' });
  const newest = isDirect ? line.at(-1) : undefined;
  if (newest?.shelved === 'delete') return [];
  return [...back, newest ? { do: 'restart', n: line.length - 1, by: 'rita' } : { do: 'start', by: 'rita' }];
}
