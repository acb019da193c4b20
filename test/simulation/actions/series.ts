import { ADMINS } from '../cast';
import { catchUp, finishOperations, liveUntil } from '../catch-up';
import { makeClick, send } from '../clicking';
import { type Day, latestPolls } from '../day-log';
import { actOnPanel, awaitedIn, decideOnPanel, type Known, refreshed, undoOnPanel } from '../deciding';
import { tryGate } from '../gate';
import { editText, here } from '../happening';
import { startPlan } from '../panel';
import { enterAbsence } from '../routing/absence';
import { clickable, messagesIn } from '../slack-message';
import type { Action } from './action';
import { sendForm } from './slack';

/** Several approvals of one series, and rounds that end in silence. The workflow rule is tried after each story. */

const MINUTE = 60_000;
const MAX_IN_A_SERIES = 4;

const known = (day: Day): readonly Known[] =>
  latestPolls(day).filter(({ plan, poll }) => !poll.isDeleted && here(day, [plan.place]).length > 0);

const seriesOf = (day: Day, { plan }: Known) => latestPolls(day).filter((each) => each.plan === plan);

/** Creates an action on an approval that fits, favoring the day's first definition, which one decision closes. */
function onApproval(
  weight: number,
  fits: (each: Known, day: Day) => boolean,
  run: (day: Day, each: Known) => Promise<void>,
): Action {
  const candidates = (day: Day) => known(day).filter((each) => fits(each, day));
  return {
    weight,
    isPossible: (day) => candidates(day).length > 0,
    async run(day) {
      const { random, plans } = day.stage;
      const all = candidates(day);
      const first = all.filter(({ plan }) => plan === plans[0]);
      const chosen = random.pick(first.length > 0 && random.chance(0.8) ? first : all);
      await run(day, chosen);
      await tryGate(day, chosen.plan);
    },
  };
}

const hasRoom = (each: Known, day: Day) => seriesOf(day, each).length < MAX_IN_A_SERIES;
const isAwaiting = ({ poll }: Known) => awaitedIn(poll).length > 0;

export const startAnother = onApproval(8, hasRoom, async (day, each) => {
  const requestId = `${each.plan.requestId}-${seriesOf(day, each).length}`;
  day.asked.push(await startPlan(day, { ...each.plan, requestId }));
  await catchUp(day);
});

/** The requester restarts an approval that has ended, even if newer ones have followed it. */
export const restartOld = onApproval(
  10,
  (each, day) => each.poll.state !== 'pending' && hasRoom(each, day),
  async (day, each) => {
    await actOnPanel(day, each, each.poll.requester, { type: 'restart' });
    await catchUp(day);
  },
);

export const approveOne = onApproval(14, isAwaiting, async (day, each) => {
  await decideOnPanel(day, each, { ...day.stage.random.pick(awaitedIn(each.poll)), kind: 'approve' });
  await waitUntilFinal(day, each);
});

/** An approver objects to one of several approvals. Then they take it back, the requester cancels, or it stands. */
export const objectToOne = onApproval(
  16,
  (each, day) => isAwaiting(each) && seriesOf(day, each).length > 1,
  async (day, each) => {
    const { random } = day.stage;
    const seat = random.pick(awaitedIn(each.poll));
    const mayReturn = each.plan.steps[seat.step]?.allow.requestChanges === true && random.chance(0.35);
    await decideOnPanel(day, each, { ...seat, kind: mayReturn ? 'request-changes' : 'reject' });
    await tryGate(day, each.plan);
    if (random.chance(0.25)) await undoOnPanel(day, each, seat.handle);
    if (refreshed(day, each).poll.state !== 'pending') await waitUntilFinal(day, each);
    else if (random.chance(0.7)) await actOnPanel(day, each, each.poll.requester, { type: 'cancel' });
  },
);

async function waitUntilFinal(day: Day, each: Known): Promise<void> {
  const { stage } = day;
  const { finalAt = 0 } = refreshed(day, each).poll;
  if (finalAt <= stage.now() || stage.random.chance(0.3)) return;
  await stage.jump(finalAt - stage.now());
  await catchUp(day);
}

export const archiveOrDelete = onApproval(
  5,
  ({ poll }) => poll.final,
  (day, each) =>
    day.stage.random.chance(0.5)
      ? actOnPanel(day, each, each.poll.requester, { type: 'archive' })
      : actOnPanel(day, each, day.stage.random.pick(ADMINS), { type: 'delete' }),
);

const silenceEndOf = ({ plan, poll }: Known): number =>
  poll.steps.find(({ state }, index) => state === 'open' && plan.steps[index]?.deadline?.onExpiry === 'approve')
    ?.dueAt ?? 0;

/** Shortly before silence would approve, the content changes. Or the approvers are away for part of the time. */
export const spoilSilence = onApproval(
  9,
  (each, { stage }) => isAwaiting(each) && silenceEndOf(each) > stage.now() + 15 * MINUTE,
  async (day, each) => {
    const { stage } = day;
    const [dueAt, seats] = [silenceEndOf(each), awaitedIn(each.poll)];
    const how = stage.random.pick(['edit', 'absence', 'absence']);
    const minutes = Math.ceil(((dueAt - stage.now()) / MINUTE) * stage.random.pick([0.3, 0.8, 3]));
    for (const { handle } of how === 'absence' ? seats.slice(0, 3) : [])
      await enterAbsence(day, { handle, later: 0, minutes });
    await catchUp(day);
    const planned = each.plan.steps[each.poll.steps.findIndex((step) => step.dueAt === dueAt)];
    await liveUntil(day, dueAt - 10 * MINUTE, dueAt, planned?.deadline);
    if (how === 'edit') await editText(day, each.plan.place);
    if (stage.random.chance(0.7)) await catchUp(day);
    await finishOperations(day);
    await stage.jump(10 * MINUTE);
    await catchUp(day);
  },
);

const requestsOf = ({ stage }: Day, { plan }: Known) =>
  clickable(messagesIn(stage.sandbox)).filter((seen) => seen.plan === plan.name);

/** The content changes, and an approver answers the redrawn request before a new one has arrived. */
export const confirmChanged = onApproval(
  7,
  (each) => isAwaiting(each) && ['tell', 'ask-again'].includes(each.plan.terms.onChange),
  async (day, each) => {
    const { stage } = day;
    await editText(day, each.plan.place);
    await catchUp(day);
    for (const seen of stage.random.some(requestsOf(day, each), 1))
      day.clicks.push(await send(stage, makeClick(stage, seen, seen.choices[0]?.id ?? 'approve')));
    await finishOperations(day);
    if (sendForm.isPossible(day)) await sendForm.run(day);
    await catchUp(day);
  },
);
