import { accountOf, PEOPLE } from '../cast';
import { catchUp, finishOperations, liveUntil } from '../catch-up';
import { makeClick, repeatedClick, send } from '../clicking';
import { type Day, latestPolls, requestIdOf } from '../day-log';
import { awaitedIn, decideOnPanel, undoOnPanel } from '../deciding';
import { tryGate } from '../gate';
import { editFields, editText, toggleClosed } from '../happening';
import { hasLabel } from '../invariants/current';
import { ask, startPlan } from '../panel';
import type { Plan } from '../plan';
import type { Poll } from '../polling';
import { clickable, messagesIn } from '../slack-message';
import type { Action } from './action';
import { sendForm } from './slack';

/** Sequences of events that put an outcome at risk and that single actions would rarely produce. */

const inState = (day: Day, state: string) => latestPolls(day).filter(({ poll }) => poll.state === state);
const requestsIn = ({ stage }: Day) => clickable(messagesIn(stage.sandbox));

async function edit(day: Day, { place }: Plan): Promise<void> {
  if (day.world.gone.has(place.id)) return;
  await (place.kind === 'work-item' && day.stage.random.chance(0.6) ? editFields : editText)(day, place);
  day.stage.sandbox.clock.advance(1);
}

/** A pending approver opens the panel and approves. Sometimes the subject is edited in between. */
function approveOnPanel(day: Day, plan: Plan, poll: Poll): Promise<void> {
  const { random } = day.stage;
  async function meanwhile(): Promise<void> {
    if (random.chance(0.15)) await edit(day, plan);
  }
  return decideOnPanel(day, { plan, poll }, { ...random.pick(awaitedIn(poll)), kind: 'approve', meanwhile });
}

/** The awaited people of steps in which one approval is enough, and someone else can still give it. */
const seatsWithoutVeto = (day: Day) =>
  inState(day, 'pending').flatMap((known) => {
    const seats = awaitedIn(known.poll);
    return seats.flatMap((seat) => {
      const { type, fail } = known.plan.steps[seat.step]?.quorum ?? {};
      const hasColleague = seats.some((other) => other !== seat && other.step === seat.step);
      return type === 'any' && fail === undefined && hasColleague ? [{ known, seat }] : [];
    });
  });

export const rejectWithoutVeto: Action = {
  weight: 5,
  isPossible: (day) => seatsWithoutVeto(day).length > 0,
  async run(day) {
    const { known, seat } = day.stage.random.pick(seatsWithoutVeto(day));
    await decideOnPanel(day, known, { ...seat, kind: 'reject' });
    await catchUp(day);
  },
};

const MAX_IN_A_ROW = 5;
const leavesOut = ({ steps }: Poll) => steps.some(({ state }) => state === 'left-out');

/** Prefers approvals in which an edit can make another step necessary. */
export const approveInARow: Action = {
  weight: 5,
  isPossible: (day) => inState(day, 'pending').length > 0,
  async run(day) {
    const conditional = awaiting(day).filter(({ poll }) => leavesOut(poll));
    const { plan, poll } = day.stage.random.pick([
      ...inState(day, 'pending'),
      ...conditional,
      ...conditional,
      ...conditional,
    ]);
    if (leavesOut(poll) && day.stage.random.chance(0.5)) await edit(day, plan);
    for (let count = 0; count < MAX_IN_A_ROW; count += 1) {
      if (
        day.polls
          .get(poll.approval)
          ?.at(-1)
          ?.steps.some(({ state }) => state === 'resolving')
      )
        await catchUp(day);
      const latest = day.polls.get(poll.approval)?.at(-1) ?? poll;
      if (awaitedIn(latest).length > 0) await approveOnPanel(day, plan, latest);
    }
    await tryGate(day, plan);
    if (editApproved.isPossible(day) && day.stage.random.chance(0.4)) await editApproved.run(day);
  },
};

const awaiting = (day: Day) => inState(day, 'pending').filter(({ poll }) => awaitedIn(poll).length > 0);

/** A pending approver adds a colleague as an approver, or reassigns their own request to one. */
export const callColleague: Action = {
  weight: 2.5,
  isPossible: (day) => awaiting(day).length > 0,
  async run(day) {
    const { random } = day.stage;
    const { plan, poll } = random.pick(awaiting(day));
    const { handle, step } = random.pick(awaitedIn(poll));
    const other = random.pick(PEOPLE);
    const action = random.chance(0.6)
      ? { type: 'add-approver', who: accountOf(other) }
      : { type: 'reassign', from: accountOf(handle), to: accountOf(other) };
    const payload = {
      approvalId: poll.approval,
      action: { ...action, step, reason: 'Knows it well' },
      requestId: requestIdOf(day),
    };
    const words = `${action.type} on ${plan.name} step ${step}: ${other}`;
    day.asked.push(await ask(day.stage, { words, handle, where: plan.place, functionKey: 'approvals/act', payload }));
  },
};

/** Edits an approved subject, and tries the workflow rule before the edit event arrives. */
export const editApproved: Action = {
  weight: 9,
  isPossible: (day) => inState(day, 'approved').length > 0,
  async run(day) {
    const { plan } = day.stage.random.pick(inState(day, 'approved'));
    if (plan.terms.effects && !hasLabel(day, plan) && day.stage.random.chance(0.6)) await catchUp(day);
    await edit(day, plan);
    await tryGate(day, plan);
  },
};

const undoable = (day: Day) =>
  latestPolls(day).flatMap((known) => {
    const { state, final, finalAt = 0, steps } = known.poll;
    const decisions = steps.flatMap(({ approvers }) =>
      approvers.filter(({ decidedBy = '' }) => PEOPLE.includes(decidedBy)),
    );
    const last = decisions.toSorted((one, other) => (one.decidedAt ?? 0) - (other.decidedAt ?? 0)).at(-1)?.decidedBy;
    const isOpenToUndo = (state === 'approved' || state === 'rejected') && !final && finalAt > day.stage.now();
    return isOpenToUndo && last !== undefined ? [{ known, last }] : [];
  });

/** The person whose decision closed an approval takes it back, usually after its messages have gone out. */
export const undoOutcome: Action = {
  weight: 15,
  isPossible: (day) => undoable(day).length > 0,
  async run(day) {
    // The last one may have become final during the pause before this action.
    if (undoable(day).length === 0) return;
    const { known, last } = day.stage.random.pick(undoable(day));
    if (day.stage.random.chance(0.8)) await catchUp(day);
    await undoOnPanel(day, known, last);
  },
};

const lapsing = (day: Day) =>
  inState(day, 'approved').filter(({ poll: { validUntil = 0 } }) => validUntil > day.stage.now());

/** Lets an approval lapse, and tries the workflow rule before the sweep has noticed. */
export const outliveApproval: Action = {
  weight: 30,
  isPossible: (day) => lapsing(day).length > 0,
  async run(day) {
    // The last one may have lapsed during the pause before this action.
    if (lapsing(day).length === 0) return;
    const { plan, poll } = day.stage.random.pick(lapsing(day));
    await finishOperations(day);
    await day.stage.jump(Math.max(1, (poll.validUntil ?? 0) - day.stage.now()));
    await tryGate(day, plan);
  },
};

/**
 * The subject is edited while a message is on screen. The person clicks before the message is updated, or in a client
 * that missed the update.
 */
export const clickStale: Action = {
  weight: 5,
  isPossible: (day) => requestsIn(day).length > 0,
  async run(day) {
    const { stage } = day;
    const seen = stage.random.pick(requestsIn(day));
    const made = makeClick(stage, seen, seen.choices[0]?.id ?? 'approve');
    for (const plan of stage.plans.filter(({ name }) => name === seen.plan)) await edit(day, plan);
    if (stage.random.chance(0.3)) await catchUp(day);
    day.clicks.push(await send(stage, repeatedClick(stage, made)));
  },
};

const withForms = (day: Day) =>
  requestsIn(day).flatMap((seen) => seen.choices.flatMap(({ id }) => (id.endsWith('-form') ? [{ seen, id }] : [])));

/** Half of the time, the subject is edited while the person types. */
export const decideInForm: Action = {
  weight: 9,
  isPossible: (day) => withForms(day).length > 0,
  async run(day) {
    const { stage } = day;
    const { seen, id } = stage.random.pick(withForms(day));
    day.clicks.push(await send(stage, makeClick(stage, seen, id)));
    await finishOperations(day);
    const plan = stage.plans.find(({ name }) => name === seen.plan);
    if (plan !== undefined && stage.random.chance(0.5)) await edit(day, plan);
    if (sendForm.isPossible(day)) await sendForm.run(day);
  },
};

const withSilence = (day: Day) =>
  day.stage.plans.filter(
    (plan) =>
      plan.steps[0]?.deadline?.onExpiry === 'approve' &&
      !day.world.gone.has(plan.place.id) &&
      latestPolls(day).every((each) => each.plan !== plan || each.poll.state === 'pending'),
  );

const LAST_MOMENT_MS = 5_000;

/**
 * Lets an auto-approving deadline pass in one of three situations: with no response, after the subject was closed, or
 * right after a decision in Slack.
 */
export const waitForDeadline: Action = {
  weight: 3,
  isPossible: (day) => withSilence(day).length > 0,
  async run(day) {
    const { stage } = day;
    const plan = stage.random.pick(withSilence(day));
    const latest = () => latestPolls(day).findLast((each) => each.plan === plan)?.poll;
    if (latest() === undefined) day.asked.push(await startPlan(day, plan));
    await catchUp(day);
    const dueAt = latest()?.steps[0]?.dueAt ?? 0;
    if (dueAt - stage.now() <= LAST_MOMENT_MS) return;
    if (stage.random.chance(0.15)) await toggleClosed(day, plan.place);
    await liveUntil(day, dueAt - LAST_MOMENT_MS, dueAt, plan.steps[0]?.deadline);
    const seen = requestsIn(day).find((each) => each.plan === plan.name);
    const action = seen?.choices.findLast(({ id }) => id === 'approve' || id === 'reject')?.id;
    if (seen !== undefined && action !== undefined && stage.random.chance(0.7))
      day.clicks.push(await send(stage, makeClick(stage, seen, action)));
    await finishOperations(day);
    await stage.jump(LAST_MOMENT_MS);
  },
};
