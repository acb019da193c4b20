import { ADMIN, APP, accountOf, nameOfPlace, OUTSIDERS, PEOPLE, type Place } from '../cast';
import { catchUp, finishOperations } from '../catch-up';
import { type Day, latestPolls, requestIdOf } from '../day-log';
import { happens, here, limit, readersOf } from '../happening';
import { editorsBehind } from '../invariants/edits';
import { observedOn } from '../invariants/observed';
import { addDetail, CHANGE_REQUEST } from '../message-log';
import { answer, linksIn } from '../outsiders';
import { ask, startPlan } from '../panel';
import type { Plan } from '../plan';
import { recordsIn } from '../records';
import { create, createSeveral } from '../routing/actions/jira';
import { askSettings } from '../settings';
import { labelKey } from '../world-log';
import type { Action } from './action';

const MAX_OUTAGES = 2;
const OUTAGE_MS = 90_000;
/** Enough pauses for the three retries of a post, and for the email that follows. */
const RETRY_PAUSES_MS = [2_000, 4_000, 5_000];

const unstarted = (day: Day): readonly Plan[] =>
  day.stage.plans.filter((plan) => latestPolls(day).every((each) => each.plan !== plan));
const mayCreateWork = (day: Day): boolean => day.routing.pools.length > 0 && create.isPossible(day);

/** Slack is down while people are asked, so their requests and offers go by email. */
export const askDuringOutage: Action = {
  weight: 15,
  isFree: true,
  isPossible: (day) =>
    day.stage.slackTrouble.outageCount() < MAX_OUTAGES && (unstarted(day).length > 0 || mayCreateWork(day)),
  async run(day) {
    const { stage } = day;
    stage.slackTrouble.beginOutage(stage.now() + OUTAGE_MS);
    stage.story.tell('Slack is down');
    for (const plan of stage.random.some(unstarted(day), 1)) day.asked.push(await startPlan(day, plan));
    if (mayCreateWork(day)) await (createSeveral.isPossible(day) ? createSeveral : create).run(day);
    for (const ms of RETRY_PAUSES_MS) {
      await catchUp(day);
      await stage.jump(ms);
    }
    if (stage.random.chance(0.2)) return;
    stage.slackTrouble.endOutage(stage.now());
    stage.story.tell('Slack works again');
    if (stage.random.chance(0.6)) await sendToSlack.run(day);
  },
};

/**
 * An administrator selects "Send to Slack" on an old list, and sometimes double-clicks. The list includes requests that
 * are closed, were sent before, or may be in Slack already.
 */
export const sendToSlack: Action = {
  weight: 6,
  isFree: true,
  isPossible: ({ stage }) => stage.slackTrouble.outageCount() > 0,
  async run({ stage, messages }) {
    const emailed = recordsIn(stage.sandbox).rows.filter(({ status }) => status === 'fallen-back');
    const rows = stage.random.some(emailed, 20);
    const keys = rows.map(({ key }) => key);
    messages.selectedForSlack.push(...rows.map((row) => ({ row, at: stage.now() })));
    for (let clicks = keys.length > 0 ? stage.random.int(1, 2) : 0; clicks > 0; clicks -= 1) {
      await stage.begin(`the administrator sends ${keys.length} notifications to Slack`, async () => {
        const told = await askSettings(stage, 'notifications/send-to-slack', { keys });
        return told.ok ? JSON.stringify(told.value) : 'failed';
      });
    }
  },
};

const MAX_NOTES = 3;
/** The position of "Request changes" on an external approver's page, after "Approve" and "Reject". */
const REQUEST_CHANGES_BUTTON = 2;

const stepsIn = (day: Day, state: string) =>
  latestPolls(day)
    .filter(({ plan, poll }) => poll.state === 'pending' && here(day, [plan.place]).length > 0)
    .flatMap(({ plan, poll: { approval: approvalId, requester, steps } }) =>
      steps.flatMap(({ approvers, ...each }, step) =>
        each.state === state ? [{ plan, approvalId, requester, step, approvers }] : [],
      ),
    );

const undecided = (day: Day) =>
  stepsIn(day, 'open').flatMap(({ approvers, ...about }) =>
    approvers.flatMap(({ id, decision }) => (decision === undefined ? [{ ...about, who: id }] : [])),
  );

const mayWriteNote = ({ messages }: Day): boolean =>
  messages.confidential.filter(({ kind }) => kind === 'note').length < MAX_NOTES;

type Seat = ReturnType<typeof undecided>[number];

export const requestChanges: Action = {
  weight: 8,
  isFree: true,
  isPossible: (day) => mayWriteNote(day) && undecided(day).length > 0,
  run: (day) => returnStep(day, day.stage.random.pick(undecided(day))),
};

const unstartedInChannels = (day: Day): readonly Plan[] =>
  unstarted(day).filter(({ terms, steps }) => (steps[0]?.delivery ?? terms.delivery)?.channel !== undefined);

/** A step that asks in a channel is closed by decisions with comments, half of the time in its second round. */
export const commentInChannel: Action = {
  weight: 25,
  isPossible: (day) => unstartedInChannels(day).length > 0,
  async run(day) {
    const { random } = day.stage;
    const plan = random.pick(unstartedInChannels(day));
    const seats = () => undecided(day).filter((each) => each.plan === plan);
    day.asked.push(await startPlan(day, plan));
    await catchUp(day);
    for (const seat of random.some(seats(), mayWriteNote(day) ? random.int(0, 1) : 0)) await returnStep(day, seat);
    for (const seat of seats().filter(({ who }) => PEOPLE.includes(who))) await decide(day, seat, 'approve', 'Agreed');
    await catchUp(day);
  },
};

async function decide(day: Day, { plan, approvalId, step, who }: Seat, decision: string, comment: string) {
  const payload = { approvalId, step, decision, comment, requestId: requestIdOf(day) };
  const question = { words: `${decision} ${plan.name} step ${step}`, handle: who, where: plan.place, payload };
  day.asked.push(await ask(day.stage, { ...question, functionKey: 'approvals/decide' }));
  await finishOperations(day);
}

async function returnStep(day: Day, seat: Seat): Promise<void> {
  if (OUTSIDERS.includes(seat.who)) await returnByLink(day, seat);
  else await decide(day, seat, 'request-changes', CHANGE_REQUEST);
  if (resubmitWithNote.isPossible(day) && day.stage.random.chance(0.8)) await resubmitWithNote.run(day);
}

async function returnByLink(day: Day, { plan, who: outsider }: Seat): Promise<void> {
  await catchUp(day);
  const link = linksIn(day.stage).findLast(({ who, about }) => who === outsider && about.includes(plan.place.title));
  const wish = { comment: CHANGE_REQUEST, option: 0, button: REQUEST_CHANGES_BUTTON };
  const used = link && (await answer(day, link, wish));
  if (used !== undefined) day.links.push(used);
  await finishOperations(day);
}

/** The requester or an editor starts a second round with a note. Sometimes an approver loses access first. */
export const resubmitWithNote: Action = {
  weight: 12,
  isFree: true,
  isPossible: (day) => mayWriteNote(day) && stepsIn(day, 'returned').length > 0,
  async run(day) {
    const { stage, messages } = day;
    const { plan, approvalId, requester, step, approvers } = stage.random.pick(stepsIn(day, 'returned'));
    const { place } = plan;
    const others = approvers.filter(({ id }) => id !== requester && PEOPLE.includes(id));
    for (const { id } of stage.random.some(others, stage.random.pick([0, 0, 1]))) {
      const users = [ADMIN, APP, ...PEOPLE.filter((handle) => handle !== id).map(accountOf)];
      await happens(day, `${id} may not see ${nameOfPlace(place)}`, () => limit(day, place, { users }));
    }
    const by = stage.random.pick(readersOf(day, place));
    await changeDetail(day, place, by);

    const text = `The supplier made offer ${100 + messages.confidential.length}.`;
    messages.confidential.push({ kind: 'note', text, place, at: stage.now() });
    const payload = { approvalId, action: { type: 'resubmit', step, comment: text }, requestId: requestIdOf(day) };
    const editors = observedOn(day).flatMap((observed) => (observed.id === approvalId ? editorsBehind(observed) : []));
    const handle = editors.find((editor) => editor !== requester && PEOPLE.includes(editor)) ?? requester;
    const question = { words: `resubmit on ${plan.name} with "${text}"`, handle, where: place, payload };
    day.asked.push(await ask(stage, { ...question, functionKey: 'approvals/act' }));
    if (stage.random.chance(0.7)) await catchUp(day);
  },
};

/** The detail is a label, and a definition that shows labels also watches them. */
const changeDetail = (day: Day, place: Place, by: string): Promise<void> =>
  happens(day, `${by} changes a detail of ${nameOfPlace(place)}`, async () => {
    const status = await addDetail(day.stage, day.messages, place, by);
    const detail = day.messages.confidential.findLast(({ kind }) => kind === 'detail');
    if (status < 300 && detail !== undefined) day.world.labelled.set(labelKey(place, detail.text), detail.at);
    return status;
  });
