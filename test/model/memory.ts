/** All that the model keeps of a story. Two stories that leave the same memory have the same future. */
import type { Told } from './line';
import { type Actor, countsIn, type Request } from './rights';
import { type Content, type Person, ROLE, type Setup, type Space, type StepSetup } from './setups';
import type { Decision, Outcome, ShownStep } from './story';

/** `since` counts the rejections that came before the decision, or before the silence began. */
export type Answer = { kind: Decision | 'silence'; by: Person; content: Content; since: number; isAlone?: true };

export type Place = {
  who: Person;
  /** A person on top is needed besides the quorum. An escalation's decision closes the step alone. */
  kind: 'own' | 'on-top' | 'escalation';
  /** The space whose role or admin gave the place. */
  space?: Space;
  /** The person for whom the definition has this place. Missing if it was added, or comes from a role. */
  named?: Person;
  /** Set if the definition or an admin gave the place, in a step that asks outsiders. */
  admitsOutsider?: boolean;
  /** A role needn't ask these people again while the place exists. */
  handedOnBy?: Person[];
  /** Who had the place before a space's admin gave it away. */
  formerly?: Person[];
  /** The content that the person was last asked about, or decided on. */
  knows?: Content;
  /** The minutes since they were asked in which they, or their delegate, could have decided on that content. */
  had: number;
  /** The same for their delegate alone. */
  delegateKnows?: Content;
  delegateHad?: number;
  answer?: Answer;
};

export type Step = {
  status: ShownStep['status'];
  places: Place[];
  /** The space whose role the step has asked. */
  roleOf?: Space;
  /** Those whose last cleared decision was an objection. */
  objectors: Person[];
  /** The minutes for which the round has been open since its notification. Negative while that waits. */
  age: number;
  /** The number of rejections before the round began. */
  since: number;
};

export type Approval = {
  requester: Person;
  follows?: number;
  /** The people of a direct request, once its requester has changed them. A restart asks those. */
  chosen?: Person[];
  /** The people who had objected when this direct request, or an earlier one in its line, was restarted. */
  objectors?: Person[];
  /** The content that its current round is about. */
  content: Content;
  steps: Step[];
  outcome?: Outcome;
  /** The last decision, if it closed its step and can still be undone. */
  undo?: { by: Person; step: number; minutesLeft: number };
  /** Its number among the line's rejections by people. */
  rejection?: number;
  minutesValid?: number;
  shelved?: 'archive' | 'delete';
};

export type Memory = {
  content: Content;
  space: Space;
  ben?: 'away' | 'delegate' | 'leave';
  hasOliAccess?: boolean;
  isSecured?: boolean;
  rejections: number;
  line: Approval[];
};

export const emptyMemory = ({ beginsIn = 'HOME' }: Setup): Memory => ({
  content: 'small',
  space: beginsIn,
  rejections: 0,
  line: [],
});

export function at<T>(list: readonly T[], index: number): T {
  const item = list[index];
  if (item === undefined) throw new Error(`There is no item ${index}`);
  return item;
}

export const copyOf = (memory: Memory): Memory => ({
  ...memory,
  line: memory.line.map((approval) => ({
    ...approval,
    steps: approval.steps.map((step) => ({ ...step, places: step.places.map((place) => ({ ...place })) })),
  })),
});

export const isGone = ({ ben }: Memory, who: Person): boolean => who === 'ben' && ben === 'leave';
export const lacksAccess = ({ hasOliAccess }: Memory, who: Person): boolean =>
  who === 'pat' || (who === 'oli' && !hasOliAccess);
export const isOpenToOutsiders = ({ scope }: Setup, { space, isSecured }: Memory): boolean =>
  !isSecured && (scope ?? space) === space;
export const isWatched = ({ onChange }: Setup): boolean => onChange === 'mark' || onChange === 'ask-again';
export const isFinal = ({ outcome, undo }: Approval): boolean => outcome !== undefined && undo === undefined;
export const isObjection = (answer?: Answer): boolean =>
  answer?.kind === 'reject' || answer?.kind === 'request-changes';
const isConsent = (answer?: Answer): boolean => answer?.kind === 'approve' || answer?.kind === 'silence';

export const placeOf = ({ places }: Step, who: Person): Place | undefined => places.find((each) => each.who === who);

/** A named person's place exists even if they have left. A role has only its active members. */
export function definedPlaces({ asks }: StepSetup, memory: Memory): Place[] {
  if (asks === 'field') return [];
  if (asks !== 'role') return asks.map((who) => ({ who, named: who, kind: 'own', had: 0 }));
  const { space } = memory;
  return ROLE[space].filter((who) => !isGone(memory, who)).map((who) => ({ who, kind: 'own', space, had: 0 }));
}

/** The place in which a person decides: their own, or else that of the person whom they stand in for. */
export function seatOf({ ben }: Memory, step: Step, by: Person): Place | undefined {
  const isDelegate = by === 'tom' && ben === 'delegate';
  return placeOf(step, by) ?? (isDelegate ? placeOf(step, 'ben') : undefined);
}

/** Whether the step has its quorum from the answers that `counts` accepts. */
export function passes({ quorum }: StepSetup, { places }: Step, counts = (_: Place) => true): boolean {
  const consents = (place: Place) => isConsent(place.answer) && counts(place);
  const isSettled = (place: Place) => consents(place) || (place.answer?.kind === 'abstain' && counts(place));
  if (places.some((place) => place.answer?.isAlone && consents(place))) return true;
  const isNeeded = ({ kind }: Place) => kind === 'on-top' || (kind === 'own' && quorum === 'all');
  return places.some((each) => each.kind === 'own' && consents(each)) && places.filter(isNeeded).every(isSettled);
}

/** Why the answers of an approval don't approve the subject as it is now, and where it is now. */
export function doubtAbout(setup: Setup, memory: Memory, { steps, outcome }: Approval): string | undefined {
  const { content, space } = memory;
  const approvedFor = outcome === 'approved' ? setup.scope : undefined;
  const allPass = (counts?: (place: Place) => boolean) =>
    setup.steps.every((defined, index) => {
      const step = at(steps, index);
      return (step.status === 'left-out' && (defined.when ?? content) !== content) || passes(defined, step, counts);
    });
  if (!allPass()) return 'Complete: a step lacks its quorum';
  if (isWatched(setup) && !allPass(({ answer }) => answer?.content === content))
    return 'Seen: the consent was to other content';
  const isAtHome = allPass((place) => countsIn(space, place.space, approvedFor));
  return isAtHome ? undefined : 'Entitled: the consent comes from a place of another space';
}

export const hasObjected = (step: Step, who: Person): boolean => {
  const answer = placeOf(step, who)?.answer;
  return answer === undefined ? step.objectors.includes(who) : isObjection(answer);
};

export const hasRejection = ({ steps }: Approval): boolean =>
  steps.some(({ places }) => places.some(({ answer }) => answer?.kind === 'reject'));

const hasObjection = (step: Step): boolean =>
  step.places.some(({ answer }) => isObjection(answer)) || step.objectors.some((who) => hasObjected(step, who));

function consentSince(setup: Setup, { steps }: Approval): number {
  let first = Number.POSITIVE_INFINITY;
  for (const [index, { status, places, since }] of steps.entries()) {
    // Undoing a request for changes lets the same silence go on.
    const isRunning = status === 'open' || status === 'returned';
    if (isRunning && setup.steps[index]?.deadline?.does === 'approve') first = Math.min(first, since);
    for (const { answer } of places) if (answer && isConsent(answer)) first = Math.min(first, answer.since);
  }
  return first;
}

export const lineIn = (setup: Setup, memory: Memory): Told<number>[] =>
  memory.line.map((approval, id) => ({
    id,
    follows: approval.follows,
    end: approval.outcome,
    isFinal: isFinal(approval),
    isCurrent:
      approval.outcome !== 'approved' ||
      (approval.minutesValid !== 0 && doubtAbout(setup, memory, approval) === undefined),
    isDeleted: approval.shelved === 'delete',
    hasObjection: approval.steps.some(hasObjection),
    rejectedByPeopleAt: approval.rejection,
    consentSince: consentSince(setup, approval),
  }));

export const actorOf = (memory: Memory, id: Person, step?: Step): Actor => ({
  id,
  hasAccess: !isGone(memory, id) && !lacksAccess(memory, id),
  isJiraAdmin: id === 'ada',
  isSpaceAdmin: id === 'sam' && memory.space === 'OTHER',
  isApprover: id !== 'eve' && step?.places.some(({ who, space }) => who === id && countsIn(memory.space, space)),
});

export const requestOf = (setup: Setup, { space }: Memory, { requester }: Approval): Request => ({
  requester,
  isDirect: setup.isDirect === true,
  isInScope: (setup.scope ?? space) === space,
  belongsToSpace: setup.belongsToSpace && setup.scope === space,
  spacesMayAskAddresses: setup.belongsToSpace,
});
