/** What anyone might try, and whether Baton has to accept or refuse it. */
import {
  type Approval,
  actorOf,
  at,
  hasObjected,
  isFinal,
  isGone,
  isOpenToOutsiders,
  lacksAccess,
  type Memory,
  type Place,
  placeOf,
  requestOf,
  type Step,
  seatOf,
} from './memory';
import { type Act, countsIn, type Role, rolesFor } from './rights';
import { type Extra, IN_FIELD, type Person, type Setup } from './setups';
import type { Action } from './story';

const MANAGERS = ['rita', 'sam', 'ada'] as const;

const has = ({ extras = [] }: Setup, extra: Extra): boolean => extras.includes(extra);
const onlyIf = (condition: boolean | undefined, ...actions: Action[]): Action[] => (condition ? actions : []);

export function actionsIn(setup: Setup, memory: Memory, longestLine: number): Action[] {
  const { line, ben } = memory;
  const hasRoom = line.length < longestLine;
  // An absence matters only to clocks.
  const hasClock = setup.isDirect || setup.steps.some(({ deadline }) => deadline);
  return [
    ...onlyIf(hasRoom && !(setup.isDirect && line.length > 0), { do: 'start', by: 'rita' }),
    ...onlyIf(hasRoom && !setup.isDirect, { do: 'start', by: 'sam' }),
    { do: 'wait' },
    { do: 'wait-almost' },
    ...onlyIf(has(setup, 'pause'), { do: 'pause' }),
    { do: 'edit' },
    { do: 'move' },
    ...onlyIf(has(setup, 'outsiders'), { do: 'access' }, { do: 'secure' }),
    ...onlyIf(ben !== 'leave' && !has(setup, 'outsiders'), { do: 'leave', by: 'ben' }),
    ...onlyIf(ben !== 'leave' && hasClock, { do: ben ? 'back' : 'away', by: 'ben' }),
    ...onlyIf(ben === undefined && has(setup, 'delegate'), { do: 'delegate', by: 'ben' }),
    ...line.flatMap((approval, n) => actionsOn(setup, approval, n, hasRoom)),
  ];
}

function actionsOn(setup: Setup, { outcome, steps }: Approval, n: number, hasRoom: boolean): Action[] {
  const actions = onlyIf(setup.isDirect && outcome === undefined, { do: 'move-due-date', n, by: 'rita' });
  for (const by of MANAGERS) {
    if (hasRoom) actions.push({ do: 'restart', n, by });
    if (outcome === undefined) actions.push({ do: 'cancel', n, by });
    else actions.push({ do: 'archive', n, by }, { do: 'delete', n, by });
  }
  for (const [index, step] of steps.entries()) actions.push(...actionsInStep(setup, step, n, index));
  return actions;
}

function actionsInStep(setup: Setup, { status, places }: Step, n: number, step: number): Action[] {
  const awaited = status === 'open' ? places.filter(({ answer }) => !answer).map(({ who }) => who) : [];
  const actions = onlyIf(!awaited.includes('ben'), { do: 'approve', n, step, by: 'ben' });
  for (const { answer } of places)
    if (answer && answer.kind !== 'silence') actions.push({ do: 'undo', n, step, by: answer.by });
  if (status === 'returned') actions.push(...MANAGERS.map((by): Action => ({ do: 'resubmit', n, step, by })));
  if (status !== 'open') return actions;
  const deciders = has(setup, 'delegate') && !awaited.includes('tom') ? [...awaited, 'tom' as const] : awaited;
  return actions.concat(
    ...deciders.map((by) => decisionsOf(setup, n, step, by)),
    ...awaited.map((from) =>
      giftsOf(setup, from).map(([by, to]): Action => ({ do: 'reassign', n, step, by, from, to })),
    ),
    awaited
      .filter((by) => by === 'ben' || by === 'tom')
      .map((by): Action => ({ do: 'reassign', n, step, by, from: by, to: 'cleo' })),
    giftsOf(setup, 'ben').map(([by, to]): Action => ({ do: 'add', n, step, by, to })),
    setup.isDirect ? places.map(({ who }): Action => ({ do: 'remove', n, step, by: 'rita', from: who })) : [],
  );
}

const decisionsOf = (setup: Setup, n: number, step: number, by: Person): Action[] => [
  { do: 'approve', n, step, by },
  { do: 'reject', n, step, by },
  { do: 'request-changes', n, step, by },
  ...onlyIf(has(setup, 'abstain'), { do: 'abstain', n, step, by }),
  ...onlyIf(has(setup, 'late-click'), { do: 'late-click', n, step, by }),
  ...onlyIf(setup.onChange !== 'ignore', { do: 'approve-unseen', n, step, by }),
];

/** Who gives a place to whom. An email address can only decide. */
function giftsOf(setup: Setup, approver: Person): (readonly [by: Person, to: Person])[] {
  const givers = approver === 'eve' || approver === 'pat' ? MANAGERS : [approver, ...MANAGERS];
  const toTom = givers.map((by) => [by, 'tom'] as const);
  if (has(setup, 'outsiders')) return [...toTom, ...givers.map((by) => [by, 'oli'] as const)];
  const toAddress = has(setup, 'give-anyone') ? givers.map((by) => [by, 'eve'] as const) : [];
  return [...toTom, ...toAddress, ['sam', 'sam'], ...(has(setup, 'give-anyone') ? [['sam', 'rita'] as const] : [])];
}

type OnApproval = Extract<Action, { n: number }>;

/** A fault if Baton accepts, `must` if it may not refuse, or nothing if it may do either. */
export type Expected = { readonly ifAccepted?: string; readonly must?: boolean };

export function expected(setup: Setup, memory: Memory, action: Action): Expected {
  const isInScope = (setup.scope ?? memory.space) === memory.space;
  if (action.do === 'start') return isInScope ? { must: true } : { ifAccepted: 'Entitled: it started out of scope' };
  if (!('n' in action)) return {};
  if (isGone(memory, action.by)) return { ifAccepted: 'Entitled: a deactivated person acted' };
  const approval = at(memory.line, action.n);
  const step = 'step' in action ? at(approval.steps, action.step) : undefined;
  const act = actOf(memory, action, step);
  if (act === undefined) return step ? expectedAnswer(setup, memory, { action, approval, step }) : {};
  if (rolesIn(setup, memory, action).length === 0)
    return { ifAccepted: `Entitled: a person without the right could ${action.do}` };
  return { must: isPossible(setup, memory, action, isInScope) };
}

export function rolesIn(setup: Setup, memory: Memory, action: OnApproval): Role[] {
  const approval = at(memory.line, action.n);
  const step = 'step' in action ? at(approval.steps, action.step) : undefined;
  const act = actOf(memory, action, step);
  return act ? rolesFor(actorOf(memory, action.by, step), requestOf(setup, memory, approval), act) : [];
}

function actOf(memory: Memory, action: OnApproval, step?: Step): Act | undefined {
  const { objectors = [] } = at(memory.line, action.n);
  const remainsWithout = (from: Person) => (place: Place) =>
    place.who !== from && place.kind === 'own' && (place.answer !== undefined || !isGone(memory, place.who));
  const hasSpoken = (who: Person) =>
    step && (placeOf(step, who)?.answer !== undefined || hasObjected(step, who) || objectors.includes(who));
  switch (action.do) {
    case 'restart':
    case 'cancel':
    case 'archive':
    case 'delete':
    case 'move-due-date':
    case 'resubmit':
      return { do: action.do };
    case 'add':
      return { do: 'add', to: action.to, isAddress: action.to === 'eve' };
    case 'reassign':
      return { ...action, isAddress: action.to === 'eve', hasSpoken: hasSpoken(action.from) };
    case 'remove':
      return { ...action, hasSpoken: hasSpoken(action.from), isLast: !step?.places.some(remainsWithout(action.from)) };
    case 'approve':
    case 'approve-unseen':
    case 'reject':
    case 'late-click':
    case 'request-changes':
    case 'abstain':
    case 'undo':
      return undefined;
  }
}

/** Whether the approval's state leaves no excuse for refusing a person who has the right. */
function isPossible(setup: Setup, memory: Memory, action: OnApproval, isInScope: boolean): boolean {
  const approval = at(memory.line, action.n);
  if (action.do === 'archive' || action.do === 'delete') return isFinal(approval) && approval.shelved === undefined;
  if (action.do === 'restart')
    return isInScope && approval.shelved !== 'delete' && (!setup.isDirect || action.n === memory.line.length - 1);
  if (action.do === 'move-due-date') return false;
  if (!('to' in action)) return true;
  const { places } = at(approval.steps, action.step);
  const isExcluded = action.to === approval.requester && !setup.mayAskRequester;
  return !isExcluded && !places.some(({ who, answer }) => who === action.to || answer?.by === action.to);
}

type InStep = { readonly action: OnApproval; readonly approval: Approval; readonly step: Step };

function expectedUndo(
  setup: Setup,
  memory: Memory,
  { action: { by }, approval, step }: InStep,
  index: number,
): Expected {
  const isInTime = step.status === 'open' || (approval.undo?.by === by && approval.undo.step === index);
  const { who = by, space } = step.places.find(({ answer }) => answer?.by === by) ?? {};
  const { named = IN_FIELD[memory.content] } = (has(setup, 'outsiders') && placeOf(step, by)) || {};
  return {
    must: isInTime && named === IN_FIELD[memory.content] && !isGone(memory, who) && countsIn(memory.space, space),
  };
}

function expectedAnswer(setup: Setup, memory: Memory, { action, approval, step }: InStep): Expected {
  const { by } = action;
  if (lacksAccess(memory, by) && !(placeOf(step, by)?.admitsOutsider && isOpenToOutsiders(setup, memory)))
    return { ifAccepted: 'Entitled: a person without access acted, and is no outsider of the step' };
  if (action.do === 'undo') return expectedUndo(setup, memory, { action, approval, step }, action.step);
  const seat = seatOf(memory, step, by);
  if (seat === undefined) return { ifAccepted: 'Entitled: a person without a place decided' };
  if (step.status !== 'open') return { ifAccepted: 'Final: a decision counted in a step that is not open' };
  if (seat.answer || step.places.some(({ answer }) => answer?.by === by))
    return { ifAccepted: 'Complete: a person or a place counted twice' };
  if (action.do === 'approve-unseen') return { ifAccepted: 'Seen: a decision counted for content that was not shown' };
  return { must: !isHeldUp(setup, memory, approval) };
}

/** Under `mark`, no one can decide while the content differs from what the approval is about. */
export const isHeldUp = ({ onChange }: Setup, { content }: Memory, approval: Approval): boolean =>
  onChange === 'mark' && approval.content !== content;
