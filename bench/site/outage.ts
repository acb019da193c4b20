import { openDocuments } from '../../sandbox/documents';
import { approvalCodec } from '../../src/approvals/store/store';
import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import type { Notification } from '../../src/messaging/core/model';
import { parseRow } from '../../src/messaging/delivery/row-schema';
import { account, slackUser } from '../../test/support/help-desk';
import { JIRA_DOWN } from '../../test/support/jira-outage';
import { step, TEAM } from '../../test/support/story';
import { atMost, counted, holds, type Line, type Section } from '../budget';
import { watchStore } from '../load';
import { round } from '../table';
import { sum } from '../usage';
import { kindOf } from './backlog';
import { type Company, openCompany, type Subject } from './company';
import { HOUR, WORK_ITEMS } from './plan';
import { createTimeline, type Timeline } from './timeline';
import { offeredTo, press, report, request } from './work';

const OUTAGE_HOURS = 4;
/** Of each kind, there are as many approvals as the site decides in four of its busiest hours. */
const APPROVALS = OUTAGE_HOURS * (HOUR.approvals + HOUR.group + HOUR.permission);
/** Everything falls due early, so that all messages in the outage's last hour have waited for an hour. */
const DUE_MINUTES = { first: 20, last: 110 };
const DEADLINE_MINUTES = 2 * 24 * 60;
const RECOVERY_MINUTES = 60;

/** One message that a person should get. */
type Expected = { readonly reader: string; readonly subject: Subject };
type Click = { readonly by: string; readonly subject: Subject; readonly minutes: number };

/** Takes Jira down on the busiest hour's site, while reminders and escalations fall due, and people decide in Slack. */
export async function countOutage(): Promise<readonly Section[]> {
  const company = await openCompany({ definitions: 10, items: WORK_ITEMS });
  const { sandbox, story } = company;
  // Routing first takes over the work that is already assigned.
  await sandbox.travel(2 * HOUR_MS);
  const { expected, clicks } = await startApprovals(company);
  // Baton hasn't heard of these yet when Jira goes down.
  const items: Subject[] = [];
  while (items.length < HOUR.routed) items.push(await report(company, company.routedSpaces));

  const downAt = sandbox.clock.now();
  const store = watchStore(story);
  const timeline = createTimeline(sandbox);
  sandbox.faults.add([{ ...JIRA_DOWN, times: Number.MAX_SAFE_INTEGER }]);
  for (const { by, subject, minutes } of clicks)
    timeline.after(minutes * MINUTE_MS, 'approvals', () => press(company, by, subject, 'approve'));
  const upAt = downAt + OUTAGE_HOURS * HOUR_MS;
  while (sandbox.clock.now() < upAt) await timeline.play(MINUTE_MS);
  const tasks = countTasksOfLastHour(company);

  sandbox.faults.clear();
  const recovery = createTimeline(sandbox);
  const offers = await awaitOffers(company, recovery, items);
  const ordinary = expected.map((each) => arrivalsOf(company, each, downAt));
  const urgent = offers.map((each) => arrivalsOf(company, each, downAt));
  const all = [...ordinary, ...urgent];
  const planned = expected.length + items.length;
  const minutesUntilLast = (arrivals: typeof all): number =>
    round((Math.max(upAt, ...arrivals.flat()) - upAt) / MINUTE_MS, 1);
  const decided = countApproved(company);
  const lines = [
    atMost(`messages lost, of ${planned}`, planned - all.filter((times) => times.length > 0).length, 0),
    atMost('messages sent twice', all.filter((times) => times.length > 1).length, 0),
    atMost('minutes from the end of the outage until the last message', minutesUntilLast(ordinary), 30),
    atMost('the same for offers, which are urgent', minutesUntilLast(urgent), 5),
    atMost('calls refused by Forge’s store', store.refused, 0),
    holds('clicks in Slack that count', decided, `${clicks.length}`, decided === clicks.length),
    ...tasks,
    counted('REST points in the hour afterward', sum(recovery.charges.map(({ invocation }) => invocation)).points),
  ];
  await sandbox.close();
  return [{ title: `Jira is down for ${OUTAGE_HOURS} hours on a site of 500 people`, lines }];
}

/** Each approval has its own approver, so that no list combines their messages. */
async function startApprovals(company: Company): Promise<{ expected: Expected[]; clicks: Click[] }> {
  const { story, sandbox, staff, takeSubject, unroutedSpaces } = company;
  const unasked = [...staff];
  const takePerson = (): string => unasked.pop() ?? '';

  async function start(kind: Subject['kind'], timers: object = {}) {
    const approver = takePerson();
    const subject = takeSubject(kind, kind === 'page' ? undefined : unroutedSpaces);
    const asks = { type: 'user', people: [account(approver)] };
    const deadline = { dueInMinutes: DEADLINE_MINUTES, ...timers };
    const id = await story.define(`Review by ${approver}`, [step([], { asks, deadline })]);
    const requester = await request(company, { subject, review: { id, approvers: [approver] } });
    await sandbox.travel(5_000);
    return { subject, approver, requester };
  }

  const expected: Expected[] = [];
  const clicks: Click[] = [];
  for (let nth = 0; nth < APPROVALS; nth += 1) {
    const minutes = DUE_MINUTES.first + Math.floor((nth * (DUE_MINUTES.last - DUE_MINUTES.first)) / APPROVALS);
    const manager = takePerson();
    const reminded = await start(kindOf(nth), { remindBeforeMinutes: [DEADLINE_MINUTES - minutes] });
    const escalated = await start(kindOf(nth), { escalate: [{ afterMinutes: minutes, to: account(manager) }] });
    const decided = await start(kindOf(nth));
    clicks.push({ by: decided.approver, subject: decided.subject, minutes });
    expected.push(
      { reader: reminded.approver, subject: reminded.subject },
      { reader: manager, subject: escalated.subject },
      { reader: decided.requester, subject: decided.subject },
    );
  }
  return { expected, clicks };
}

/** Reads the tasks from a copy of the sandbox's queues, because an invocation doesn't say which message it was for. */
function countTasksOfLastHour({ story, sandbox }: Company): readonly Line[] {
  const now = sandbox.clock.now();
  const { database } = openDocuments(':memory:', sandbox.snapshot());
  // A task that Forge retries keeps its row, and counts its earlier runs in `attempts`.
  const tasks = database
    .prepare(`SELECT body, attempts + (status = 'done') AS runs FROM forge_work WHERE module = ? AND due_at > ?`)
    .all('delivery-consumer', now - HOUR_MS);
  database.close();
  const runsFor = ({ key }: Notification): number =>
    tasks.filter(({ body }) => String(body).includes(key)).reduce((all, { runs }) => all + Number(runs), 0);
  const rows = story.stored('notification').map(({ key, value }) => parseRow(key, value));
  const waiting = rows.filter(({ progress }) => progress.status === 'pending');
  const clicked = rows.filter(({ redraw }) => redraw !== undefined);
  return [
    atMost(
      `most tasks in the last hour for one of ${waiting.length} waiting messages`,
      Math.max(...waiting.map(runsFor)),
      4,
    ),
    counted('the same for a message that shows a waiting click', Math.max(...clicked.map(runsFor))),
  ];
}

/** Plays the hour after the outage, in which people accept their offers at once. Returns those offers. */
async function awaitOffers(company: Company, timeline: Timeline, items: readonly Subject[]): Promise<Expected[]> {
  const offers: Expected[] = [];
  for (let minute = 0; minute < RECOVERY_MINUTES; minute += 1) {
    await timeline.play(MINUTE_MS);
    for (const subject of items.filter((item) => !offers.some((offer) => offer.subject === item))) {
      const reader = offeredTo(company, subject);
      if (reader === undefined) continue;
      offers.push({ reader, subject });
      await press(company, reader, subject, 'accept');
    }
  }
  return offers;
}

/** The times of the reader's Slack messages and emails about the subject, from `since` on. */
function arrivalsOf({ sandbox }: Company, { reader, subject }: Expected, since: number): readonly number[] {
  const isAbout = new RegExp(`${subject.name}\\b`);
  const posts = sandbox.slack
    .open({ team: TEAM, user: slackUser(reader) })
    .conversations.flatMap(({ messages }) => messages)
    .filter(({ text, ephemeralTo }) => ephemeralTo === undefined && isAbout.test(text));
  const emails = sandbox.mail
    .all()
    .filter((mail) => mail.to.accountId === account(reader) && isAbout.test(mail.subject));
  return [...posts.map(({ ts }) => Number(ts) * 1_000), ...emails.map(({ at }) => at)].filter((at) => at >= since);
}

const countApproved = ({ story }: Company): number =>
  story.stored('approval').filter(({ value }) => approvalCodec.parse(value).state.status === 'approved').length;
