import { accountId } from '../../../world/world';
import { addFaults, clearFaults, createWorkItem, EVENT_COMES_TWICE, JIRA_IS_BUSY, SLACK_IS_DOWN, travel } from '../api';
import { hrefOf } from '../places';
import { choosing, inJira, inSlack, tab, viewingAs } from './paths';
import { backTo, type Chapter, only, outcome, type SandboxView, type Step } from './progress';
import { firstOf, routingOf } from './routed-work';

/** Each of these stories reports its own bug, and finds it again by the summary. */
export const SETBACK_BUGS = { ignored: 'Vouchers are refused', unlucky: 'The cart forgets its items' };

const MINUTE_MS = 60_000;
/** Long enough for the router to act. It first waits a few seconds for more events. */
const ROUTER_MS = 20_000;
/** Waits longer than the 30 minutes that the rule gives a person. */
const WAIT_OUT: Step['action'] = { label: 'Wait 35 minutes', act: () => travel(35 * MINUTE_MS) };

function reportBugStep({ items, visit }: SandboxView, summary: string, hint: string): Step {
  async function act(): Promise<void> {
    const fields = { project: { key: 'SHOP' }, issuetype: { name: 'Bug' }, priority: { name: 'Highest' }, summary };
    const { key } = await createWorkItem(fields, accountId('ben'));
    await travel(ROUTER_MS);
    visit(hrefOf(key), 'Ada');
  }
  const done = items.some((each) => each.summary === summary);
  return { title: 'Ben finds an urgent bug.', hint, action: { label: 'Report it', act }, done };
}

/** The question repeats and widens, until it reaches the lead. */
export function timeoutChapter(sandbox: SandboxView): Chapter {
  const bug = sandbox.items.find(({ summary }) => summary === SETBACK_BUGS.ignored);
  const { assignee, textsTo } = routingOf(sandbox, bug);
  const isAssigned = assignee !== undefined;
  const notified = sandbox.people.filter(({ name }) => textsTo(name).length > 0).map(({ name }) => firstOf(name));
  return {
    id: 'timeout',
    title: 'Nobody accepts',
    href: bug && hrefOf(bug.key),
    involves: only('Ada', ...notified),
    steps: [
      reportBugStep(sandbox, SETBACK_BUGS.ignored, 'The person on call has 30 minutes to accept it.'),
      {
        title: 'Ignore the offer.',
        hint: 'Baton will ask again, and ask the backup too.',
        action: WAIT_OUT,
        done: notified.length > 1 || notified.includes('Ada') || isAssigned,
      },
      {
        title: 'Ignore the repeats too.',
        hint: 'Every 30 minutes, Baton adds one more person from the rotation.',
        action: { label: 'Wait 2 hours', act: () => travel(120 * MINUTE_MS) },
        done: notified.includes('Ada') || isAssigned,
      },
      {
        title: 'Baton tells Ada, the lead.',
        hint: 'Select “Assign…” in her Slack, and choose a person.',
        path: [choosing(inSlack('Ada', 'Or someone else'), 'Sam Reyes'), inSlack('Ada', /^Assign…?$/, bug?.key)],
        done: isAssigned,
      },
      outcome('The bug has an assignee.', 'Work that nobody accepts ends up with someone who can decide.'),
    ],
  };
}

/** Three faults at once still result in one offer and one assignee. */
export function faultsChapter(sandbox: SandboxView): Chapter {
  const bug = sandbox.items.find(({ summary }) => summary === SETBACK_BUGS.unlucky);
  const { asked, assignee } = routingOf(sandbox, bug);
  const person = firstOf(asked ?? assignee ?? 'Sam');
  const isPlanned = (fault: { at: string }): boolean => sandbox.faults.some(({ at }) => at === fault.at);
  async function repair(): Promise<void> {
    await travel(10 * MINUTE_MS);
    await clearFaults();
  }
  return {
    id: 'faults',
    title: 'A bad day',
    href: bug && hrefOf(bug.key),
    controls: ['mailbox'],
    involves: only(person),
    steps: [
      {
        title: 'Break three things.',
        hint: 'Slack is down. Jira sends its next event twice, and answers “too many requests”.',
        action: { label: 'Break them', act: () => addFaults([SLACK_IS_DOWN, EVENT_COMES_TWICE, JIRA_IS_BUSY]) },
        done: bug !== undefined || [SLACK_IS_DOWN, EVENT_COMES_TWICE].every(isPlanned),
      },
      reportBugStep(sandbox, SETBACK_BUGS.unlucky, 'It still has to reach the person on call.'),
      {
        title: 'Sit out the outage.',
        hint: 'The panel shows one offer, and Slack stays silent.',
        action: { label: 'Repair Slack 10 minutes later', act: repair },
        done: assignee !== undefined || (bug !== undefined && !isPlanned(SLACK_IS_DOWN)),
      },
      {
        title: `${person} got one email instead.`,
        hint: `It’s in the mailbox below. Choose ${person} at “You are”, and select “Accept” on the bug.`,
        action: backTo(sandbox, bug?.key),
        path: [viewingAs(person), tab('Work item'), inJira(/^Accept/)],
        done: assignee !== undefined,
      },
      outcome('Three faults did no harm.', `${person} is the assignee, and was asked only once.`),
    ],
  };
}
