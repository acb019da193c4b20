import { expect } from 'vitest';
import type { Answer, AssignmentView } from '../../../src/app/contract';
import { buttonsOf } from '../../support/slack-reading';
import { accepted } from '../../support/story';
import { emailsTo, everyoneOn, lastReplyTo, type Post, postsTo, toldSince } from './received';
import { LEAD, type OpenApproval, type Site, type Work } from './site';
import type { Plan } from './write';

/** Lets the people who are waited for answer, each with nothing but what Slack and email have brought them. */

/** Slack takes one message a second for each person, and the router waits a few seconds for more events. */
const REACTION_MINUTES = 0.4;

type Expected = Pick<Plan<unknown>, 'stuck' | 'refusesClicks'>;

/** Everyone approves, and that ends each approval. One that is stuck must have been reported since `changedAt`. */
export async function expectApprovalsCanEnd(site: Site, changedAt: number, expected: Expected): Promise<void> {
  const { stuck = [] } = expected;
  const all = Object.values(site.approvals);
  for (const work of all) {
    const waitingFor = (await loadApproval(site, work))?.wait?.waitingFor ?? [];
    expect(waitingFor, `people whom ${work.name} waits for`).not.toEqual([]);
    if (stuck.includes(work)) expect(toldSince(site, work, changedAt)).toEqual(expect.arrayContaining([...waitingFor]));
    else for (const person of waitingFor) await approve(site, person, work, expected);
  }
  await site.settle(REACTION_MINUTES);

  for (const work of all.filter((each) => !stuck.includes(each))) {
    const { state, wait } = (await loadApproval(site, work)) ?? {};
    expect({ [work.name]: state, waitsFor: wait?.waitingFor }).toEqual({ [work.name]: 'approved' });
  }
}

/** Someone who is asked accepts, or else the lead takes the work over. Jira then has them as its assignee. */
export async function expectWorkCanBeTaken(site: Site, work: Work, expected: Expected): Promise<void> {
  const { offeredTo } = accepted(await callOn<AssignmentView>(site, work, 'assignments/view', LEAD));
  const asked = offeredTo ?? offeredInSlack(site, work)[0];
  const [person, type] = asked === undefined ? [LEAD, 'take-over'] : [asked, 'accept'];

  if (!(await answerInSlack(site, { person, work, action: type }, expected))) {
    const input = { action: { type, reason: 'No one else' }, requestId: 'request-take' };
    accepted(await callOn(site, work, 'assignments/act', person, input));
  }
  await site.settle(REACTION_MINUTES);

  expect(site.sandbox.jira.workItem(work.place.id)?.assignee, `assignee of ${work.name}`).toBe(person);
}

/** The people whose Slack messages about the work have a button to accept it. */
export const offeredInSlack = (site: Site, work: Work): readonly string[] =>
  everyoneOn(site).filter((person) => postsTo(site, person, work).some((post) => hasButton(post, 'accept')));

const loadApproval = async ({ look }: Site, { id, place }: OpenApproval) =>
  (await look(place)).approvals.find((approval) => approval.id === id);

async function approve(site: Site, person: string, work: OpenApproval, expected: Expected): Promise<void> {
  if (await answerInSlack(site, { person, work, action: 'approve' }, expected)) return;
  if (!everyoneOn(site).includes(person)) return approveByEmail(site, person, work);
  const input = { approvalId: work.id, decision: 'approve', requestId: 'request-approve' };
  accepted(await callOn(site, work, 'approvals/decide', person, input));
}

/**
 * Presses the person's newest button, unless an email has come since. Returns false if an email, a link, or the reply to
 * the click sends them to Baton's pages instead. Throws if nothing does.
 */
async function answerInSlack(
  site: Site,
  { person, work, action }: { person: string; work: Work; action: string },
  { refusesClicks }: Expected,
): Promise<boolean> {
  const posts = postsTo(site, person, work);
  const email = emailsTo(site, person, work).at(-1);
  const withButton = posts.findLast((post) => hasButton(post, action));
  if (withButton === undefined || withButton.at < (email?.at ?? 0)) {
    const hasLink = posts.some(({ message }) => buttonsOf(message).some(({ url }) => url !== undefined));
    if (hasLink || email !== undefined) return false;
    throw new Error(`${person} is waited for in ${work.name}, but has no way to ${action}`);
  }

  await press(site, withButton, action);
  if (refusesClicks) expect(lastReplyTo(site, withButton), `reply in ${work.name}`).toContain('in Jira');
  return !refusesClicks;
}

const hasButton = ({ message }: Post, action: string): boolean =>
  buttonsOf(message).some(({ action_id, url }) => action_id === action && url === undefined);

/** Submits the form too, if the button opens one. */
async function press({ sandbox }: Site, { message: { team, channel, ts }, user }: Post, actionId: string) {
  sandbox.clock.advance(1_000);
  await sandbox.slack.click({ team, channel, ts, user, actionId });
  await sandbox.drain();
  const form = sandbox.slack.open({ team, user }).views.findLast(({ submit }) => submit !== undefined);
  if (form !== undefined) await sandbox.slack.submit({ viewId: form.id, user, values: {} });
}

/** Opens the link in the newest email, and submits its form. */
async function approveByEmail(site: Site, person: string, work: Work): Promise<void> {
  const { webTrigger } = site.sandbox;
  const [url = ''] = /https:\S+\/public\/\S+/.exec(emailsTo(site, person, work).at(-1)?.text ?? '') ?? [];
  const html = await (await webTrigger(url, { method: 'GET' })).text();
  const form = new URLSearchParams({ decision: 'approve' });
  for (const [, name = '', value = ''] of html.matchAll(/<input type="hidden" name="(\w+)" value="([^"]*)">/g))
    form.append(name, value);
  await webTrigger(url, { headers: { 'content-type': 'application/x-www-form-urlencoded' }, body: form.toString() });
}

async function callOn<T>({ sandbox }: Site, { place }: Work, functionKey: string, accountId: string, payload = {}) {
  const page =
    place.kind === 'page'
      ? { module: 'approval-byline', context: { extension: { content: { id: place.id, type: 'page' } } } }
      : { module: 'approval-panel', context: { extension: { issue: { id: place.id } } } };
  // The cast is safe because the resolvers follow the contract that the front end compiles against.
  return (await sandbox.invoke({ ...page, functionKey, payload, accountId })) as Answer<T>;
}
