/**
 * A no is never lost. Under "All of them", each person whom a step names has consented to the approved content, has
 * abstained on it, was silent about it, or falls under one of a few exceptions. This goes by the definition and by what
 * people did, and knows nothing of seats.
 */

import { EDITS, INVOLVED, inField, type Person, ROLE } from './company';
import { type Approval, at, isGone, isWatched, type Memory, managerIn, otherStepsIn, stepSetupOf } from './memory';
import type { Setup, StepSetup } from './setups';
import type { Step } from './step';
import type { Action } from './story';

/** Notes what an accepted action says for or about a person. */
export function noteVoice(setup: Setup, memory: Memory, action: Action): void {
  if (!('n' in action)) return;
  for (const [index, step] of at(memory.approvals, action.n).steps.entries()) {
    const defined = stepSetupOf(setup, step);
    if (defined.quorum !== 'all' || ('step' in action && action.step !== index)) continue;
    if ('from' in action) noteReplaced(step, action.from);
    else if (action.do === 'add' && isGone(memory, 'ben')) noteReplaced(step, 'ben');
    else noteAnswer(defined, memory, step, action);
  }
}

function noteReplaced(step: Step, who: Person): void {
  step.replaced = { ...step.replaced, [who]: true };
}

function noteAnswer({ vote }: StepSetup, memory: Memory, step: Step, action: Extract<Action, { n: number }>): void {
  const { by } = action;
  // A voter can be outvoted, so any vote will do.
  const isOutvoted = vote !== undefined && action.do === 'reject';
  if (action.do === 'approve' || action.do === 'abstain' || isOutvoted) noteAssent(memory, step, by);
  else if (['reject', 'late-click', 'request-changes', 'undo'].includes(action.do))
    step.assents = { ...step.assents, [by]: undefined };
}

export function noteAssent({ content, ben }: Memory, step: Step, by: Person): void {
  step.assents = { ...step.assents, [by]: { content, isAsDelegate: by === 'tom' && ben === 'delegate' } };
}

/** Judges an approval that has just been approved. */
export function faultOfMissingVoice(setup: Setup, memory: Memory, approval: Approval): string | undefined {
  const lacksVoice = approval.steps.some((step, index) => {
    const defined = stepSetupOf(setup, step);
    if (defined.quorum !== 'all' || step.status === 'left-out' || isClosedByAuthority(defined, step)) return false;
    const joined = (step.hasInstead && defined.instead) || [];
    return [...namedBy(setup, defined, memory, approval), ...joined].some(
      (who) =>
        !hasAssented(setup, memory, step, who) &&
        !step.replaced?.[who] &&
        !isExcludedByDefinition(setup, memory, { approval, index, who }),
    );
  });
  return lacksVoice ? 'Heard: it was approved past a person who had no chance to say no' : undefined;
}

/** Tom is the approver of escalations. */
const isClosedByAuthority = ({ escalateAfter }: StepSetup, { isClosedByHand, age, assents }: Step): boolean =>
  isClosedByHand === true || (escalateAfter !== undefined && age >= escalateAfter && assents?.tom !== undefined);

/** A group or a role names only its active members. */
function namedBy(setup: Setup, defined: StepSetup, memory: Memory, { chosen, reporter }: Approval): readonly Person[] {
  const { asks, from } = defined;
  const manager = managerIn(setup, defined, reporter);
  const isActive = (who: Person) => !isGone(memory, who);
  if (manager !== undefined) return [manager];
  if (asks === 'field') return [inField(memory.content)];
  if (asks === 'role') return ROLE[memory.space].filter(isActive);
  return from === 'group' ? asks.filter(isActive) : (chosen ?? asks);
}

function hasAssented(setup: Setup, { content }: Memory, { assents = {} }: Step, who: Person): boolean {
  const ignoredEdits = setup.ignores?.includes('minor') ? EDITS.minor : 0;
  const ofDelegate = who === 'ben' && assents.tom?.isAsDelegate ? assents.tom : undefined;
  return [assents[who], ofDelegate].some(
    (assent) => assent && (!isWatched(setup) || (assent.content | ignoredEdits) === (content | ignoredEdits)),
  );
}

type Named = { readonly approval: Approval; readonly index: number; readonly who: Person };

function isExcludedByDefinition(setup: Setup, memory: Memory, { approval, index, who }: Named): boolean {
  const { reporter, lastEditor = INVOLVED['last-editor'], steps } = approval;
  const { excludes = ['requester'] } = stepSetupOf(setup, at(steps, index));
  const applies = {
    requester: isRequesterWithoutEdit(memory, approval, who) || (setup.isPortal && who === reporter),
    reporter: who === reporter,
    assignee: who === INVOLVED.assignee,
    'last-editor': who === lastEditor || hasEdited(approval, who),
    'earlier-deciders': otherStepsIn(approval, index).some(({ seats }) =>
      seats.some(({ answer }) => answer?.by === who),
    ),
  };
  return excludes.some((exclusion) => applies[exclusion]);
}

const hasEdited = ({ editors = [], firstEditors = [] }: Approval, who: Person): boolean =>
  editors.includes(who) || firstEditors.includes(who);

/** Having edited is no exception: neither in this request, nor in an earlier one that made the person a requester. */
function isRequesterWithoutEdit({ approvals }: Memory, approval: Approval, who: Person): boolean {
  const { requester, formerRequesters = [], editors = [], askers = [], isTakenOver } = approval;
  if (![requester, ...formerRequesters].includes(who) || editors.includes(who)) return false;
  const hasChosenToRequest = who === requester && (!isTakenOver || askers.includes(who));
  return hasChosenToRequest || !approvals.some((each) => hasEdited(each, who));
}
