import type { Day } from '../day-log';
import type { Kind } from '../promises/evidence';
import { lacksApprovalDuring } from './approval';
import { isChoice, openOfferAfter, requestIn, type WorkCase, type WorkEvent } from './evidence';
import type { Absence, Edit } from './log';
import { isAway } from './people';
import { STATUS } from './plan';
import { implicitAcceptBehind } from './promises/hands';
import { replyDuringLeave } from './promises/overdue';
import { poolNamed, ruleNamed, waitsAt } from './rules';

/** The lines of the tally for changes to work items and people while Baton routes. */
export const CHANGE_KINDS: readonly Kind[] = [
  ['priority edited seconds after creation', 7, prioritized(({ at }, { edits }) => at - (edits[0]?.at ?? 0) < 40_000)],
  ['priority edited during an offer', 2, prioritized(({ at }, each) => openOfferAfter(before(each, at)) !== undefined)],
  ['priority edited after acceptance', 2, prioritized(({ at }, each) => before(each, at).some(isTaken))],
  ['round begun by an edit', 4, events(({ type, cause }) => type === 'requested' && cause === 'changed')],
  ['holder told of another pool', 1, events(({ type }) => type === 'misplaced')],
  ['work that a rule handed over', 1, events(isHandedOver)],
  ['offer that moved on after a shift', 1, events(({ because }) => because === 'off-shift')],
  ['person on call asked at capacity', 1, events(isOverCapacity)],
  ['choice from the fallback pool', 13, events(isFromFallback)],
  ['choice from a pool that covers', 4, events(({ occasions }) => occasions?.includes('cover') === true)],
  ['delegate asked for an absent lead', 14, askedForLead({ isDelegate: true })],
  ['contact asked for an absent lead', 2, askedForLead({ isDelegate: false })],
  ['new round', 19, events(({ cause }) => cause === 'new-round')],
  ['absence of a few hours', 4, ({ day }) => day.routing.absences.filter(isShort).length],
  [
    'absence that begins later',
    2,
    ({ day }) => day.routing.absences.filter(({ from, savedAt }) => from > savedAt).length,
  ],
  ['lead told of an absent holder', 4, events(({ because }) => because === 'holder-away')],
  ['lead asked about an emptied assignee', 1, events(({ because }) => because === 'emptied')],
  ['held work that waits for a customer', 1, events(({ isWaiting }) => isWaiting === true)],
  ['choice for work that arrived in progress', 5, events(hasArrivedInProgress)],
  ['wait before assigning', 1, events(({ type, until }) => type === 'deferred' && until !== undefined)],
  ['reminder to start', 2, events(({ type, who, to }) => type === 'reminded' && who === to)],
  ['lead told of unstarted work', 2, events(({ type, who, to }) => type === 'reminded' && who !== to)],
  [
    'priority of held work raised',
    1,
    prioritized(({ at, wasAssigned }, { facts }) => wasAssigned === true && facts.at(at).priority === 'High'),
  ],
  ['end of an assignee’s shift', 1, ({ day }) => day.routing.endedShifts.length],
  ['reply of a customer to held work', 1, events(({ wasWaiting }) => wasWaiting === true)],
  [
    'reply of a customer while the assignee is away',
    1,
    ({ work, day }) => work.cases.filter((each) => replyDuringLeave(day, each) !== undefined).length,
  ],
  ['offer accepted by starting the work', 2, events((event, each) => implicitAcceptBehind(each, event) !== undefined)],
  ['deactivated person on call', 1, ({ day }) => day.routing.deactivatedOnCall.length],
  ['unattended work that moved', 1, unattended('assigned')],
  ['pool asked to take over unattended work', 1, unattended('offered')],
  ['person on call asked again', 1, events(({ type, isFirst }) => type === 'paged' && !isFirst)],
  ['rest of a rotation asked', 1, events(({ isFirst }) => isFirst === true)],
  ['lead told of work that isn’t ready', 1, events(({ type }) => type === 'warned')],
  ['work that waits for triage', 1, deferredBy('Triage')],
  ['work that waits for an approval', 6, deferredBy('Approval')],
  ['choice after an approval', 5, events(isChoiceAfterApproval)],
  [
    'routed work that predates routing',
    1,
    events(({ type }, { isAskedFor }) => type === 'requested' && isAskedFor === true),
  ],
];

/** `ending.ts` counts these lines, and one for each cause of the work that it leaves on a list. */
export const WORK_ENDING_KINDS = [
  ['ending: offer accepted from a list', 2],
  ['ending: assignee chosen from a lead’s list', 5],
] as const;

/** Counts audit entries. */
function events(fits: (event: WorkEvent, each: WorkCase, day: Day) => boolean): Kind[2] {
  return ({ work, day }) => work.cases.flatMap((each) => each.events.filter((event) => fits(event, each, day))).length;
}

/** Counts edits of the priority. */
function prioritized(fits: (edit: Edit, each: WorkCase) => boolean): Kind[2] {
  return ({ work }) =>
    work.cases.flatMap((each) => each.edits.filter((edit) => edit.type === 'prioritize' && fits(edit, each))).length;
}

function unattended(outcome: string): Kind[2] {
  return events(
    (event, each) =>
      event.outcome === outcome && requestIn(each.events.slice(0, event.sequence))?.cause === 'unattended',
  );
}

function deferredBy(rule: string): Kind[2] {
  return events(({ type, ruleName = '' }) => type === 'deferred' && ruleName.startsWith(rule));
}

function askedForLead({ isDelegate }: { isDelegate: boolean }): Kind[2] {
  return events(({ type, to, at }, each, day) => {
    const lead = poolNamed(day, before(each, at).findLast(({ poolName }) => poolName)?.poolName)?.lead ?? '';
    const hasDelegated = day.routing.absences.some(({ handle, delegate }) => handle === lead && delegate === to);
    return type === 'escalated' && to !== lead && isAway(day, lead, at, at) && hasDelegated === isDelegate;
  });
}

function before({ events: all }: WorkCase, time: number): readonly WorkEvent[] {
  return all.filter(({ at }) => at <= time);
}

function isTaken({ type, outcome }: WorkEvent): boolean {
  return type === 'accepted' || outcome === 'assigned';
}

function isShort({ from, until }: Absence): boolean {
  return until - from < 86_400_000;
}

function isHandedOver({ type, cause, sequence }: WorkEvent, { events: all }: WorkCase): boolean {
  const last = all.slice(0, sequence - 1).findLast((event) => isTaken(event) || event.type === 'requested');
  return type === 'requested' && cause === 'changed' && last !== undefined && isTaken(last);
}

function isOverCapacity({ why, candidates }: WorkEvent): boolean {
  const [, open, capacity] = candidates?.[0] ?? ['', 0, 1];
  return why === 'on-call' && open >= capacity;
}

function isFromFallback(event: WorkEvent, _: WorkCase, day: Day): boolean {
  return isChoice(event) && event.poolName === ruleNamed(day, event.ruleName)?.fallbackPool;
}

function hasArrivedInProgress(event: WorkEvent, each: WorkCase, day: Day): boolean {
  return isChoice(event) && each.facts.at(event.at).status === STATUS.inReview && !waitsAt(day, each, event.at);
}

function isChoiceAfterApproval(event: WorkEvent, each: WorkCase, day: Day): boolean {
  const { at } = event;
  return isChoice(event) && each.approval !== undefined && lacksApprovalDuring(day, each, at, at).includes(false);
}
