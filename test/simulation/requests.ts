import { accountOf, PEOPLE } from './cast';
import { localDateOf } from './hours/local-time';
import { deadlineZoneOf, type Plan, type PlannedDeadline, type PlannedStep } from './plan';
import { createDayRandom, type Random } from './random';

/** Approvals whose people the requester chooses: direct requests, and steps of a definition. */

export const DIRECT = { id: 'def-direct', name: 'Direct request' };

/** A separate random generator makes these choices, so that they don't affect the other plans. */
const SEED_MASK = 0xd1e;
const DAY_MS = 86_400_000;
/** The form's date takes the place of the minutes. */
const UNTIL_DUE_DATE: PlannedDeadline = { dueInMinutes: 0, remindBeforeMinutes: [], escalate: [], onExpiry: 'wait' };

/** The last plan becomes a direct request. The first stays as it is, so that scripts have one to start. */
export function withChosenPeople(plans: readonly Plan[], seed: number): readonly Plan[] {
  const random = createDayRandom(seed ^ SEED_MASK);
  return plans.map((plan, index) => {
    const note = `Background ${200 + index} of this request`;
    if (index === plans.length - 1) return { ...toDirect(plan, random), note };
    if (index === 0 || plan.label !== undefined) return { ...plan, note };
    return { ...plan, note, steps: plan.steps.map((step) => ({ ...step, isChosen: canBeChosen(step, plan) })) };
  });
}

function canBeChosen({ asks, quorum, exclude }: PlannedStep, { requester }: Plan): boolean {
  const namesPeople = JSON.stringify(quorum).includes('named');
  return asks.type === 'user' && !asks.people.includes(requester) && !namesPeople && exclude.length === 0;
}

export function toDirect({ place, requester }: Plan, random: Random, fixedDays?: number): Plan {
  const colleagues = PEOPLE.filter((handle) => handle !== requester);
  const people = random.some(colleagues, random.pick([1, 2, 2, 3]));
  const dueInDays = fixedDays ?? (random.chance(0.75) ? random.pick([0, 0, 1]) : undefined);
  const step: PlannedStep = {
    name: 'Approval',
    together: false,
    asks: { type: 'user', people },
    isChosen: true,
    quorum: { type: random.pick(['all', 'any']) },
    allow: { requestChanges: true, abstain: people.length > 1 },
    comment: 'on-reject',
    exclude: ['requester'],
    deadline: dueInDays === undefined ? undefined : UNTIL_DUE_DATE,
  };
  return {
    name: DIRECT.name,
    steps: [step],
    place,
    requester,
    requestId: 'request-direct',
    direct: { dueInDays },
    terms: {
      undoMinutes: 5,
      onChange: 'ask-again',
      ignoreMinorEdits: false,
      watchesAmount: false,
      effects: false,
      officeHours: false,
    },
  };
}

const WHY_EMAILED =
  /because (you(’re asked to decide| were asked to decide| requested the approval| (own|edited) the page)|the person it was meant for)|This was meant for /;

/** An email names its approval's definition, unless that is the built-in one. */
export function isEmailAbout(plan: string, text: string, plans: readonly Plan[]): boolean {
  // Routing names the approval that a work item waits for, but that email belongs to the assignment.
  if (text.includes('because it routes work')) return false;
  const names = (name: string) => new RegExp(`\\b${name}\\b`).test(text);
  return names(plan) || (plan === DIRECT.name && WHY_EMAILED.test(text) && !plans.some(({ name }) => names(name)));
}

export const hasChosenPeople = ({ steps }: Plan): boolean => steps.some(({ isChosen }) => isChosen);

/** What the requester enters in the form. Two direct requests can stand side by side, each under its own ID. */
export function formOf(plan: Plan, random: Random, now: number): object {
  const { steps, note, direct, requestId } = plan;
  const chosen = steps.flatMap(({ asks, isChosen }, step) =>
    isChosen && asks.type === 'user' ? [{ step, people: asks.people.map(accountOf) }] : [],
  );
  const form = { requestId, note, chosen: chosen.length === 0 ? undefined : chosen };
  if (direct === undefined) return form;
  const { dueInDays } = direct;
  return {
    ...form,
    requestId: `${requestId}-${random.int(1, 2)}`,
    mustApprove: steps[0]?.quorum.type === 'any' ? 'anyone' : 'everyone',
    ...(dueInDays === undefined ? {} : dueDateIn(dueInDays, plan, now)),
  };
}

/** A date that is some days from now, as a form sends it. */
export function dueDateIn(days: number, plan: Plan, now: number): { dueOn: string; timeZone: string } {
  const timeZone = deadlineZoneOf(plan);
  return { dueOn: localDateOf(timeZone, now + days * DAY_MS), timeZone };
}
