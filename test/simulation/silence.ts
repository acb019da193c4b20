import { DAY_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { accountOf, slackOf, TEAM } from './cast';
import { catchUp, liveUntil } from './catch-up';
import { type Day, latestPolls, requestIdOf } from './day-log';
import { decideOnPanel, refreshed } from './deciding';
import { linksIn, look, sendQuestion } from './outsiders';
import { ask, startPlan } from './panel';
import type { Plan } from './plan';
import { recordsIn } from './records';
import { askSettings } from './settings';
import { SILENT, SILENT_MINUTES } from './silence-plans';

/**
 * Lets three deadlines that approve pass, before the day's calls are held. One approver's email is accepted but lost, all
 * day. Another may open their link and ask a question. The third may be deactivated in Slack until after the deadline.
 */
export async function playSilence(day: Day): Promise<void> {
  const { plans, random, sandbox, story } = day.stage;
  const [lost, reached, inSlack] = Object.values(SILENT).map((name) => plans.find((plan) => plan.name === name));
  if (lost === undefined || reached === undefined || inSlack === undefined) return;
  const leaver = approverOf(inSlack);
  const leaves = random.pick([
    'long before',
    'long before',
    'just before',
    'just before',
    'after the request',
    'never',
  ]);

  sandbox.mail.lose({ address: approverOf(lost), lost: true });
  story.tell(`email to ${approverOf(lost)} is accepted, but never arrives`);
  if (leaves === 'long before' || random.chance(0.5)) await link(day, leaver);
  if (leaves === 'long before' || leaves === 'just before') await deactivateAfterLookup(day, leaver);
  if (leaves === 'long before') await day.stage.jump(DAY_MS + MINUTE_MS);

  for (const plan of [lost, reached, inSlack]) day.asked.push(await startPlan(day, plan));
  await sandbox.travel(MINUTE_MS);
  const dueAt = day.stage.now() + SILENT_MINUTES * MINUTE_MS;
  if (leaves === 'after the request') setInSlack(day, leaver, false);
  if (random.chance(0.85)) await visit(day, reached);
  await sandbox.travel(dueAt + SWEEP_MS - day.stage.now());
  await outlast(day, inSlack);
  if (leaves !== 'never') setInSlack(day, leaver, true);
}

/** An approver requests changes, and is silent when asked again. Calls must be held, so that decisions can be traced. */
export async function playSentBack(day: Day): Promise<void> {
  const plan = day.stage.plans.find(({ name }) => name === SILENT.sentBack);
  if (plan === undefined) return;
  day.asked.push(await startPlan(day, plan));
  await catchUp(day);
  const known = latestPolls(day).find((each) => each.plan === plan);
  if (known === undefined) return;
  await decideOnPanel(day, known, { handle: approverOf(plan), step: 0, kind: 'request-changes' });
  await catchUp(day);

  const payload = {
    approvalId: known.poll.approval,
    action: { type: 'resubmit', step: 0 },
    requestId: requestIdOf(day),
  };
  const question = { words: `resubmit ${plan.name}`, handle: plan.requester, where: plan.place, payload };
  day.asked.push(await ask(day.stage, { ...question, functionKey: 'approvals/act' }));
  await catchUp(day);
  const { dueAt } = refreshed(day, known).poll.steps[0] ?? {};
  if (dueAt === undefined) return;
  await liveUntil(day, dueAt + SWEEP_MS, dueAt, plan.steps[0]?.deadline);
  await catchUp(day);
}

const SWEEP_MS = 5 * MINUTE_MS;
const MAX_SWEEPS = 12;

/** A start that died opens its step late. */
async function outlast(day: Day, silent: Plan): Promise<void> {
  const isPending = () => latestPolls(day).some(({ plan, poll }) => plan === silent && poll.state === 'pending');
  for (let sweeps = 0; sweeps < MAX_SWEEPS && isPending(); sweeps += 1) await day.stage.sandbox.travel(SWEEP_MS);
}

function approverOf({ steps: [step] }: Plan): string {
  const [approver] = step !== undefined && 'people' in step.asks ? step.asks.people : [];
  if (approver === undefined) throw new Error('a silent step names its approver');
  return approver;
}

async function link(day: Day, handle: string): Promise<void> {
  await askSettings(day.stage, 'people/link', { accountId: accountOf(handle), slackUser: slackOf(handle) });
  await day.stage.sandbox.drain();
  day.stage.story.tell(`ada links ${handle} to their Slack user`);
}

/** An admin's look at the person's page has Baton look them up. */
async function deactivateAfterLookup(day: Day, handle: string): Promise<void> {
  await askSettings(day.stage, 'person/get', { accountId: accountOf(handle) });
  setInSlack(day, handle, false);
}

function setInSlack({ stage, world }: Day, handle: string, isActive: boolean): void {
  stage.sandbox.slack.deactivate({ team: TEAM, user: slackOf(handle), deactivated: !isActive });
  world.activeInSlack.get(handle)?.set(stage.now(), isActive);
  stage.story.tell(`${handle} is ${isActive ? 'active again' : 'deactivated'} in Slack`);
}

/** The approver opens their link. Their question gets its answer soon, late, or never. */
async function visit(day: Day, plan: Plan): Promise<void> {
  const { stage, links } = day;
  const seen = linksIn(stage).find(({ who }) => who === approverOf(plan));
  if (seen === undefined) return;
  links.push(await look(day, seen));
  if (stage.random.chance(0.2)) return;
  links.push(...(await sendQuestion(day, seen, { text: 'What about the deposit?', times: 1 })));
  if (stage.random.chance(0.5)) return;
  await stage.sandbox.travel(stage.random.pick([5, 5, 30]) * MINUTE_MS);
  await answerQuestion(day, plan);
}

async function answerQuestion(day: Day, { name, requester: handle, place: where }: Plan): Promise<void> {
  const { approval } =
    recordsIn(day.stage.sandbox).approvals.find((each) => each.approval.definition.name === name) ?? {};
  const [question] = approval?.questions ?? [];
  if (question === undefined) return;
  const action = { type: 'answer', question: question.sequence, comment: 'It is included.' };
  const payload = { approvalId: approval?.id, action, requestId: requestIdOf(day) };
  const words = `answer the question on ${name}`;
  day.asked.push(await ask(day.stage, { words, handle, where, functionKey: 'approvals/act', payload }));
}
