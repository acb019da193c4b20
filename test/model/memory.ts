/** All that the model keeps of a story. Two stories that leave the same memory have the same future. */

import {
  amountSizeOf,
  type Content,
  type EditKind,
  type Editor,
  INVOLVED,
  isMember,
  MANAGERS,
  OWNER,
  PAGE_OWNER,
  type Person,
  ROLE,
  type Space,
  sizeOf,
  valuesOf,
  withDepartments,
} from './company';
import { type Actor, countsIn, type Request } from './rights';
import type { Told } from './series';
import { followsEditors, type Setup, type StepSetup, thresholdOf } from './setups';
import type { WithEditors } from './step';
import { type Answer, fails, isConsent, isReachable, passes, type Seat, type Step } from './step';
import type { Outcome, Switch } from './story';
import { approversFor, isFor, isWithin } from './table';

export type Approval = {
  requester: Person;
  formerRequesters?: Person[];
  /** The subject's reporter now. */
  reporter: Person;
  /** The subject's authors at the request, beginning with those who have most at stake. */
  authors: readonly Person[][];
  /** The author of the page's current version. */
  lastEditor?: Editor;
  /** The people whose edits of an approved subject it is about. */
  editors?: readonly Editor[];
  /** If nothing was approved before it, everyone who has changed the subject since it was first requested. */
  editorsSinceRequest?: readonly Editor[];
  /** If nothing was approved before it, everyone who wrote the version that was first requested, or a later one. */
  firstEditors?: readonly Editor[];
  /** Those whom an edit had made requesters of the approval that it restarts. */
  formerEditors?: readonly Person[];
  /** Those who have edited while its outcome could still be undone. */
  lateEditors?: readonly Editor[];
  /** Whether an edit has made someone its requester, or the requester of an approval that it continues. */
  isTakenOver?: boolean;
  /** Who has requested or submitted it, or an unapproved request that it restarts. */
  askers?: readonly Person[];
  /** For each editor, who was the requester before their edit. */
  requesterBefore?: Partial<Record<Editor, Person>>;
  /** The editors for whom someone has vouched since their last edit. */
  vouched?: readonly Person[];
  isValidityRenewal?: boolean;
  /** The page's content when it got its outcome. */
  endedOn?: Content;
  /** Whether Baton started it after an edit. */
  isEditRenewal?: boolean;
  /** Whether Baton cancelled it, because that edit was undone. */
  isWithdrawn?: boolean;
  /** Whether it belongs to the second series. */
  isBeside?: true;
  follows?: number;
  /** The people of a direct request, once its requester has changed them. A restart asks those. */
  chosen?: Person[];
  /** The people who had objected when this direct request, or an earlier one in its series, was restarted. */
  objectors?: Person[];
  /** The content that its current round is about. */
  content: Content;
  /** Whether the content has a minor edit that counts only with the next other one. */
  overlooksEdit?: boolean;
  /** Whether the subject was closed after the start. */
  isSubjectClosed?: boolean;
  steps: Step[];
  outcome?: Outcome;
  isByRule?: true;
  /** Whether the rule that approved it has ever stopped being true. That outdates it for good. */
  hasLostRule?: boolean;
  /** Under a rule: whether it started by itself. */
  isAutomatic?: boolean;
  /** Under a rule: whether it has never had an amount or a decision. */
  isUntouched?: boolean;
  /** The last decision, if it closed its step and can still be undone. */
  undo?: { by: Person; step: number; minutesLeft: number };
  /** Its number among the series' rejections by people. */
  rejection?: number;
  minutesValid?: number;
  /** Whether the time has come to renew it by its validity. */
  isRenewalTime?: boolean;
  /** Whether its renewal has started, or was refused. */
  hasRenewed?: true;
  /** Whether its page was archived when its renewal was last due. */
  hasMissedRenewal?: true;
  shelved?: 'archive' | 'delete';
};

/** A decision that wasn't undone, or the moment at which people passed a step. `n` is the approval's position. */
export type Said = {
  readonly n: number;
  readonly step: number;
  readonly what: 'approve' | 'reject' | 'passed';
  readonly by?: Person;
};

export type Memory = {
  /** The minutes since midnight on a Monday. */
  now: number;
  /** Without the edits that the definition never counts. */
  content: Content;
  /** The edits that Baton can't have seen, because the subject is hidden from it. */
  hiddenEdits?: Content;
  lastEditor?: Editor;
  /** Who wrote the page's current version and, once approval was requested, every version since. */
  firstEditors?: readonly Editor[];
  /** Everyone who has changed the subject between its first request and its first approval. */
  editorsSinceRequest?: readonly Editor[];
  /** A work item's edits since its newest request failed. */
  editsSinceFailure?: readonly { readonly by: Editor; readonly kind: EditKind }[];
  /** Everyone who has edited the subject since it was last approved as it stood, by their last edit. */
  editors?: readonly Editor[];
  /** Those of them who have edited since the last request ended. */
  newEditors?: readonly Editor[];
  /** Set while an edit waits to go to the approvers. */
  renewal?: { readonly dueAt: number; readonly latestAt: number };
  space: Space;
  ben?: 'away' | 'delegate' | 'leave';
  on: readonly Switch[];
  isUpgraded?: true;
  isStartDue?: boolean;
  rejections: number;
  /** What people said under a rule, or in steps that approve at their deadline, in all rounds and requests, oldest first. */
  said?: readonly Said[];
  /** Those of both series, in the order of their starts. */
  approvals: Approval[];
};

export const emptyMemory = (setup: Setup): Memory => ({
  now: 0,
  content: withDepartments(0, setup.departments?.[0]),
  lastEditor: setup.isPage && followsEditors(setup) ? PAGE_OWNER : undefined,
  firstEditors: setup.isPage && followsEditors(setup) ? [PAGE_OWNER] : undefined,
  space: setup.beginsIn ?? 'HOME',
  on: [],
  rejections: 0,
  approvals: [],
});

/** The definition of an approval's own series. */
export const setupOf = (setup: Setup, { isBeside }: { readonly isBeside?: true }): Setup =>
  (isBeside && setup.beside) || setup;

export function at<T>(list: readonly T[], index: number): T {
  const item = list[index];
  if (item === undefined) throw new Error(`There is no item ${index}`);
  return item;
}

export const copyOf = (memory: Memory): Memory => ({
  ...memory,
  approvals: memory.approvals.map((approval) => ({
    ...approval,
    steps: approval.steps.map((step) => ({ ...step, seats: step.seats.map((seat) => ({ ...seat })) })),
  })),
});

export const reporterOf = ({ reporters, requester = 'rita' }: Setup, { on }: Pick<Memory, 'on'>): Person =>
  reporters?.[on.includes('report') ? 1 : 0] ?? requester;

/** In the portal, the manager is the reporter's, whoever has requested. */
export const managerIn = ({ isPortal }: Setup, { from }: StepSetup, reporter: Person): Person | undefined =>
  isPortal && from === 'manager' ? MANAGERS[reporter] : undefined;

export const isGone = ({ ben }: Memory, who: Person): boolean => who === 'ben' && ben === 'leave';
export const lacksAccess = ({ on }: Memory, who: Person): boolean =>
  who === 'pat' || (who === 'oli' && !on.includes('access'));
export const isInScope = ({ scope }: Setup, { space }: Memory): boolean => (scope ?? space) === space;
export const isOpenToOutsiders = (setup: Setup, memory: Memory): boolean =>
  !memory.on.includes('secure') && isInScope(setup, memory);

export function isNeeded(defined: StepSetup, { content }: Memory): boolean {
  const [{ when }, threshold] = [defined, thresholdOf(defined)];
  return threshold ? amountSizeOf(content, threshold) !== 'small' : when === undefined || when === sizeOf(content);
}

/** Either wording of the rule means the same, because an empty amount is no evidence. */
export const isRuleTrue = ({ approveWhen }: Setup, { content }: Memory): boolean =>
  approveWhen !== undefined && amountSizeOf(content) === 'small';
export const isWatched = ({ onChange }: Setup): boolean => onChange === 'mark' || onChange === 'ask-again';
export const isFinal = ({ outcome, undo }: Approval): boolean => outcome !== undefined && undo === undefined;
export const isObjection = (answer?: Answer): boolean =>
  answer?.kind === 'reject' || answer?.kind === 'request-changes';

export const seatHeldBy = ({ seats }: Step, who: Person): Seat | undefined => seats.find((each) => each.who === who);

/** What the definition says about a step of an approval. One that comes from a table asks the people of its row. */
export function stepSetupOf({ steps }: Setup, { of, values }: Pick<Step, 'of' | 'values'>): StepSetup {
  const defined = at(steps, of);
  return defined.rows ? { ...defined, asks: approversFor(defined, values?.[0]) } : defined;
}

/** For exclusions, all rows of a table are one step. */
export const otherStepsIn = ({ steps }: Approval, index: number): Step[] =>
  steps.filter(({ of }) => of !== at(steps, index).of);

/** A step of one approval: with the people whom its requester chose, and those whom it excludes now. */
export type Defined = WithEditors & { readonly excluded: readonly Person[] };

export function definedIn(setup: Setup, approval: Approval, index: number): Defined {
  const { requester, formerRequesters = [], reporter, chosen, steps } = approval;
  const own = setupOf(setup, approval);
  const defined = stepSetupOf(own, at(steps, index));
  const { excludes = ['requester'] } = defined;
  const excluded = excludes.flatMap((each) => {
    if (each === 'earlier-deciders') return [];
    if (each === 'reporter') return [reporter];
    if (each === 'assignee') return [INVOLVED.assignee];
    const { lastEditor = INVOLVED['last-editor'], editors = [], firstEditors = [] } = approval;
    // A colleague's small correction doesn't let anyone approve their own edit.
    if (each === 'last-editor') return [lastEditor, ...editors, ...firstEditors].filter(isMember);
    return requestersOf(setup, approval);
  });
  if (defined.from === 'manager' || (setupOf(setup, approval).isPortal && excludes.includes('requester')))
    excluded.push(requester, ...formerRequesters, reporter);
  // No one decides in two steps if either excludes the deciders of others.
  for (const { of, seats } of otherStepsIn(approval, index))
    if (excludes.includes('earlier-deciders') || at(own.steps, of).excludes?.includes('earlier-deciders'))
      excluded.push(...seats.flatMap(({ answer }) => answer?.by ?? []));
  const manager = managerIn(setupOf(setup, approval), defined, reporter);
  const askedEditors =
    excludes.join() === 'requester' && countsEveryone(defined.quorum) ? requestingEditorsOf(setup, approval) : [];
  return { ...defined, asks: chosen ?? (manager ? [manager] : defined.asks), excluded, askedEditors };
}

function countsEveryone(rule: StepSetup['quorum']): boolean {
  if (typeof rule !== 'object') return rule !== 'any';
  return 'anyOf' in rule ? rule.anyOf.some(countsEveryone) : 'percent' in rule;
}

export function requestingEditorsOf(setup: Setup, approval: Approval): Person[] {
  const { requester, editors = [], firstEditors = [], editorsSinceRequest = [], formerEditors = [] } = approval;
  const beforeApproval = [...firstEditors, ...editorsSinceRequest].filter((who) => who !== requester);
  // A work item's requester stays an ordinary one, because no request is ever made in its editors' names.
  const afterApproval = editors.filter((who) => setup.isPage || who !== requester);
  const all = [...afterApproval, ...formerEditors, ...beforeApproval];
  return all.length === 0 ? [] : requestersOf(setup, approval).filter((who) => all.includes(who));
}

/** Whether the step's exclusions let the person answer for themselves. */
export const hasSay = ({ excluded, askedEditors }: Defined, who: Person): boolean =>
  !excluded.includes(who) || askedEditors.includes(who);

/** Everyone who has changed the subject since it was requested, or last approved. */
export const editorsIn = (request: Pick<Approval, 'editors' | 'editorsSinceRequest'>): Person[] =>
  [...(request.editorsSinceRequest ?? []), ...(request.editors ?? [])].filter(isMember);

/** All editors count as requesters, until someone vouches for them. */
export function requestersOf({ steps }: Setup, approval: Approval): Person[] {
  const { requester, formerRequesters = [], isTakenOver, vouched = [] } = approval;
  const excludesRequester = steps.some(({ excludes = ['requester'] }) => excludes.includes('requester'));
  const editors = isTakenOver || excludesRequester ? editorsIn(approval).filter((who) => !vouched.includes(who)) : [];
  return [...new Set([requester, ...formerRequesters, ...editors])];
}

/** A named person's seat exists even if they have left. A role or a group has only its active members. */
export function definedSeats(defined: Defined, memory: Memory, { removed, hasInstead }: Step): Seat[] {
  const { asks, from, instead = [] } = defined;
  if (asks === 'field') return [];
  const space = asks === 'role' ? memory.space : undefined;
  const own = asks === 'role' ? ROLE[memory.space] : asks;
  const all = hasInstead ? [...new Set([...own, ...instead])] : own;
  const people = all.filter((who) => hasSay(defined, who) && !removed?.includes(who));
  if (asks !== 'role' && from !== 'group') return people.map((who) => ({ who, named: who, kind: 'own', had: 0 }));
  return people.filter((who) => !isGone(memory, who)).map((who) => ({ who, kind: 'own', space, had: 0 }));
}

const canDecideIn =
  (defined: Defined, memory: Memory) =>
  ({ who }: Seat): boolean =>
    !isGone(memory, who) && hasSay(defined, who);

export const awaitedIn = (defined: Defined, memory: Memory, { seats }: Step): Seat[] =>
  seats.filter(({ answer }) => answer === undefined).filter(canDecideIn(defined, memory));

export const canPass = (defined: Defined, memory: Memory, step: Step): boolean =>
  isReachable(defined, step, canDecideIn(defined, memory));

export function isRejected(defined: Defined, memory: Memory, step: Step): boolean {
  const kept: Seat[] = step.keepsSeatForAddress ? [{ who: 'pat', kind: 'own', had: 0 }] : [];
  return fails(defined, { ...step, seats: [...step.seats, ...kept] }, canDecideIn(defined, memory));
}

/** The seat in which a person decides: their own, or else that of the person whom they stand in for. */
export function seatOf({ ben }: Memory, step: Step, by: Person): Seat | undefined {
  const isDelegate = by === 'tom' && ben === 'delegate' && !step.reserve?.includes('tom');
  return seatHeldBy(step, by) ?? (isDelegate ? seatHeldBy(step, 'ben') : undefined);
}

/** Why the answers of an approval don't approve the subject as it is now, and where it is now. */
export function doubtAbout(setup: Setup, memory: Memory, { steps, outcome, isByRule }: Approval): string | undefined {
  if (isByRule) return isRuleTrue(setup, memory) ? undefined : 'Complete: the rule approved without evidence';
  const { content, space } = memory;
  const approvedFor = outcome === 'approved' ? setup.scope : undefined;
  const allPass = (counts?: (seat: Seat) => boolean) =>
    setup.steps.every((defined, index) => {
      const own = steps.filter(({ of }) => of === index);
      const isSpare = ({ status }: Step) => status === 'left-out' && !isNeeded(defined, memory);
      const isDone = (step: Step) => isSpare(step) || passes(defined, step, counts);
      if (defined.rows === undefined || own.every(isSpare)) return own.every(isDone);
      return valuesOf(content).every((value) => own.some((step) => isFor(step, value) && isDone(step)));
    });
  if (!allPass()) return 'Complete: a step lacks its quorum';
  const isForThisContent = ({ answer }: Seat) =>
    answer !== undefined &&
    (answer.content === content || (outcome === 'approved' && isWithin(answer.content, content)));
  if (isWatched(setup) && !allPass(isForThisContent)) return 'Seen: the consent was to other content';
  if (!allPass(({ isForOther }) => !isForOther)) return 'Entitled: the consent was given for another reporter';
  const isAtHome = allPass((seat) => countsIn(space, seat.space, approvedFor));
  return isAtHome ? undefined : 'Entitled: the consent comes from a seat of another space';
}

export const hasObjected = (step: Step, who: Person): boolean => {
  const answer = seatHeldBy(step, who)?.answer;
  return answer === undefined ? step.objectors.includes(who) : isObjection(answer);
};

export const hasRejection = ({ steps }: Approval): boolean =>
  steps.some(({ seats }) => seats.some(({ answer }) => answer?.kind === 'reject'));

export const hasObjection = (step: Step): boolean =>
  step.seats.some(({ answer }) => isObjection(answer)) || step.objectors.some((who) => hasObjected(step, who));

function consentSince(setup: Setup, { steps }: Approval): number {
  let first = Number.POSITIVE_INFINITY;
  for (const { of, status, seats, since } of steps) {
    // Undoing a request for changes lets the same silence go on.
    const isRunning = status === 'open' || status === 'returned';
    if (isRunning && at(setup.steps, of).deadline?.does === 'approve') first = Math.min(first, since);
    for (const { answer } of seats) if (answer && isConsent(answer.kind)) first = Math.min(first, answer.since);
  }
  return first;
}

const toldOf = (setup: Setup, memory: Memory, approval: Approval, id: number): Told<number> => ({
  id,
  follows: approval.follows,
  end: approval.outcome,
  isFinal: isFinal(approval),
  isCurrent:
    approval.outcome !== 'approved' ||
    (approval.minutesValid !== 0 && !approval.hasLostRule && doubtAbout(setup, memory, approval) === undefined),
  isDeleted: approval.shelved === 'delete',
  hasValidity: approval.minutesValid !== undefined,
  isAboutEdit:
    approval.isEditRenewal || (setup.isPage && !approval.isValidityRenewal && Boolean(approval.editors?.length)),
  hasObjection: approval.steps.some(hasObjection),
  rejectedByPeopleAt: approval.rejection,
  consentSince: consentSince(setup, approval),
});

/** The first series, or the second. */
export function seriesIn(setup: Setup, memory: Memory, which: { readonly isBeside?: true }): Told<number>[] {
  const series: Told<number>[] = [];
  for (const [id, approval] of memory.approvals.entries())
    if (approval.isBeside === which.isBeside) series.push(toldOf(setupOf(setup, which), memory, approval, id));
  return series;
}

/** The step that a person acts on. */
export type Acted = { readonly step: Step; readonly defined: Defined };

export const actorOf = (memory: Memory, id: Person, acted?: Acted): Actor => ({
  id,
  hasAccess: !isGone(memory, id) && !lacksAccess(memory, id),
  isJiraAdmin: id === 'ada',
  isSpaceAdmin: id === 'sam' && memory.space === 'OTHER',
  isApprover:
    id !== 'eve' &&
    !acted?.defined.askedEditors.includes(id) &&
    acted?.step.seats.some(({ who, space }) => who === id && countsIn(memory.space, space)),
  isModerator: acted?.defined.vote?.moderator === id,
  isExcluded: acted?.defined.excluded.includes(id),
});

export function requestOf(setup: Setup, memory: Memory, approval: Approval, acted?: Acted): Request {
  const { requester, formerRequesters, follows } = approval;
  const isStuck = setup.isRun && acted && !canPass(acted.defined, memory, acted.step);
  const stuck = acted?.step.seats.length === 0 ? 'empty' : 'with-seats';
  return {
    requester,
    formerRequesters,
    standIn: setup.isPortal && lacksAccess(memory, requester) ? OWNER : undefined,
    portalOwner: setup.isPortal ? OWNER : undefined,
    isDirect: setup.isDirect === true,
    isInScope: isInScope(setup, memory),
    belongsToSpace: setup.belongsToSpace && setup.scope === memory.space,
    spacesMayAskAddresses: setup.belongsToSpace,
    runBy: setup.isRun && follows === undefined ? setup.requester : undefined,
    stuck: isStuck ? stuck : undefined,
  };
}
