import { afterEach, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../src/base/shared/durations';
import { WHEN_CONNECTED } from '../../../src/messaging/core/progress';
import { defineLegal, importItems } from '../../support/bulk-change';
import { fillStore } from '../../support/fill-store';
import { openFilledSite } from '../../support/filled-site';
import { openHandbook } from '../../support/handbook';
import { copyWork } from '../../support/held-work';
import { account, openHelpDesk, slackUser } from '../../support/help-desk';
import { linkAnyway } from '../../support/links';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';

type Work = {
  /** Missing if a schedule begins the work. */
  begin?(): unknown;
  isDone(): boolean | Promise<boolean>;
  /** The time between the jobs that make up for the loss. The default is an hour. */
  everyMs?: number;
};

const { ada, ben, cleo } = PEOPLE;
/** A job can start up to 15 minutes after its trigger. */
const JOB_MINUTES = 20;

let story: Story;
afterEach(() => story.sandbox.close());

/** The work, the type of its tasks, and the numbers of those to lose, one in each test. */
const WORK: [string, string, number[], () => Promise<Work>][] = [
  ['archiving a definition', 'definition-archived', [1, 2], archiving],
  ['canceling in a deleted project', 'cancel-in-project', [1, 2], deletedProject],
  ['pausing in an archived space', 'space-archive', [1], archivedSpace],
  ['pausing in an archived space', 'sync-archived-space', [1, 2], archivedSpace],
  ['a backfill', 'approval-backfill', [1, 2], backfill],
  ['a bulk change', 'event-backlog', [1, 2], bulkChange],
  ['a search for lost events', 'search-events', [1, 2], lostEvents],
  ['starting what waits for the share', 'waiting-starts', [1, 2], waitingStarts],
  ['starting on existing pages', 'existing-pages', [1, 2], existingPages],
  ['importing assigned work', 'review-routing', [1], assignedWork],
  ['importing assigned work', 'search-space', [1, 2], assignedWork],
  ['routing existing work', 'route-batch', [1, 2], existingWork],
  ['a comparison with Jira', 'review-lane', [1, 2], comparison],
  ['announcing an absence', 'slack', [1], absence],
  ['announcing an absence', 'review-routing', [1], absence],
  ['moving a request to the right Slack user', 'relinked', [1], relinking],
  ['noting that Slack revoked the token', 'slack', [1], revoking],
  ['sending late updates', 'slack', [1, 2], lateUpdates],
  ['counting messages', 'count-messages', [1, 2], figures],
  ['deleting old notifications', 'retention', [1, 2], retention],
  ['erasing an account', 'personal-data', [1, 2], erasure],
  ['replacing a person', 'replacement', [1, 2], replacement],
];

it.each(WORK.flatMap(([name, type, numbers, given]) => numbers.map((nth) => [name, type, nth, given] as const)))(
  'finishes %s if its %s task number %i is lost',
  async (_, type, nth, given) => {
    const { begin, isDone, everyMs = HOUR_MS } = await given();
    const { faults } = story.sandbox;
    // A bulk change begins with two runs, each of which makes up for the other.
    faults.add([{ at: `task:${type}`, kind: 'lost', skip: nth - 1, times: given === bulkChange ? 2 : 1 }]);

    await begin?.();
    await story.settle(1);
    expect(await isDone()).toBe(false);
    for (let round = 0; round < 4 && !(await isDone()); round += 1) await runJobsAfter(everyMs);

    expect(faults.list()).toEqual([]);
    expect(await isDone()).toBe(true);
    expect(keptTasks()).toEqual([]);
  },
);

it('erases a person from a task that keeps getting lost, and can still run it', async () => {
  const { begin } = await relinking();
  story.sandbox.faults.add([{ at: 'task:relinked', kind: 'lost', times: 9 }]);
  await begin?.();
  expect(JSON.stringify(keptTasks())).toContain(ben.accountId);

  story.sandbox.closeAccount(ben.accountId);
  await runJobsAfter(8 * DAY_MS);

  expect(keptTasks()).toHaveLength(1);
  expect(JSON.stringify(keptTasks())).not.toContain(ben.accountId);
  story.sandbox.faults.clear();
  await runJobsAfter(DAY_MS);
  expect(keptTasks()).toEqual([]);
});

async function runJobsAfter(ms: number): Promise<void> {
  story.sandbox.clock.advance(ms);
  await story.settle(JOB_MINUTES);
}

const keptTasks = () => story.stored('lease').filter(({ key }) => key.startsWith('kept-task:'));
const documentOf = (name: string) => Object(story.stored('lease').find(({ key }) => key === name)?.value.data);
const approvals = () => story.stored('approval').map(({ value }) => Object(value.data).approval);

/** The first jobs are over, so they can't do the work by chance. */
async function openQuietSite(): Promise<void> {
  story = await openStory();
  await story.settle(JOB_MINUTES);
}

async function openDesk() {
  const desk = await openHelpDesk();
  story = desk.story;
  await story.settle(JOB_MINUTES);
  return { ...desk, poolId: await desk.pool() };
}

/** Stores copies of a request that Ben has approved. */
async function openWithMessages(count: number, attributes: object = {}, data: object = {}): Promise<void> {
  await openQuietSite();
  await story.define('Release', [step(['ben'])], { terms: { undoMinutes: 0 } });
  const { id } = await story.start('Release');
  await story.decide('ben', 'approve');
  const row = story.stored('notification').find(({ value }) => value.recipient === ben.accountId)?.value;
  const copies = Array.from({ length: count }, (_, n) => ({
    entityName: 'notification',
    key: `${id}:${String(n).padStart(24, '0')}`,
    value: { ...row, ...attributes, data: { ...Object(row?.data), ...data }, createdAt: story.sandbox.clock.now() + n },
  }));
  await fillStore(story.sandbox, copies);
}

async function archiving(): Promise<Work> {
  story = await openFilledSite({
    approvals: 110,
    subjects: 110,
    shape: (_, { approved }) => ({ ...approved, outdatedAt: approved.startedAt }),
  });
  return {
    begin: () => story.admin('definitions/archive', { id: approvals()[0].definition.id, archived: true }),
    isDone: () => approvals().filter(({ isSuspended }) => isSuspended).length === 110,
  };
}

async function deletedProject(): Promise<Work> {
  story = await openFilledSite({ approvals: 50, subjects: 2, shape: (_, { pending }) => pending });
  return {
    begin: () => story.sandbox.jira.deleteProject('WARE', ada.accountId),
    isDone: () => approvals().filter(({ status }) => status === 'cancelled').length === 25,
  };
}

async function archivedSpace(): Promise<Work> {
  story = await openFilledSite({ approvals: 50, subjects: 2, shape: (_, { pending }) => pending });
  return {
    begin: () => story.sandbox.jira.archiveProject('WARE', true),
    isDone: () => approvals().filter(({ subjectArchive }) => subjectArchive).length === 25,
  };
}

async function backfill(): Promise<Work> {
  story = await openFilledSite({ approvals: 2, subjects: 2, shape: (_, { pending }) => pending });
  await story.settle(JOB_MINUTES);
  const countPasses = () => Object.keys(documentOf('approval-backfill').done).length;
  const all = countPasses();
  const value = { version: 100, data: { v: 1, done: {}, nextAt: 0 } };
  await fillStore(story.sandbox, [{ entityName: 'lease', key: 'approval-backfill', value }]);
  return { isDone: () => countPasses() === all };
}

async function bulkChange(): Promise<Work> {
  await openQuietSite();
  await defineLegal(story);
  return { begin: () => importItems(story, 70, { labels: ['legal'] }), isDone: () => approvals().length === 70 };
}

/** The last work item is on the search's third page. The others had their label before the definition existed. */
async function lostEvents(): Promise<Work> {
  await openQuietSite();
  await importItems(story, 210, { labels: ['legal'] });
  await story.settle(1);
  await defineLegal(story);
  story.sandbox.faults.add([{ at: 'event:avi:jira:created:issue', kind: 'lost' }]);
  await importItems(story, 1, { labels: ['legal'] });
  return { isDone: () => approvals().length === 1 };
}

async function waitingStarts(): Promise<Work> {
  const hour = Date.UTC(2026, 9, 12, 10);
  story = await openStory({ startAt: hour, env: { BATON_SITE_POINTS: '100' } });
  await defineLegal(story);
  await story.settle(JOB_MINUTES);
  const data = { v: 1, hour, points: 100, starts: 50, routing: 50, usedUpUntil: 0 };
  await fillStore(story.sandbox, [{ entityName: 'lease', key: 'share', value: { version: 1_000, data } }]);
  return { begin: () => importItems(story, 2, { labels: ['legal'] }), isDone: () => approvals().length === 2 };
}

async function existingPages(): Promise<Work> {
  const book = await openHandbook(3, { startAt: Date.UTC(2026, 9, 12, 10) });
  story = book;
  return { begin: () => book.begin(1), isDone: () => book.startedPages().length === 3, everyMs: DAY_MS };
}

async function assignedWork(): Promise<Work> {
  const desk = await openDesk();
  const id = await desk.report({ assignee: { accountId: account('ana') } });
  for (let n = 0; n < 210; n += 1) desk.sandbox.jira.copyUnseen(id);
  await runJobsAfter(HOUR_MS);
  return { begin: () => desk.rules([{ pool: desk.poolId }]), isDone: () => story.stored('assignment').length > 210 };
}

async function existingWork(): Promise<Work> {
  const { poolId: pool, rules, call } = await openDesk();
  const ids = await importItems(story, 51, { project: { key: 'WARE' } });
  await runJobsAfter(HOUR_MS);
  await rules([{ pool }], { space: 'WARE' });
  return {
    begin: async () => accepted(await call('lea', 'unrouted/start', { space: 'WARE', pool, ids })),
    isDone: () => story.stored('assignment').filter(({ value }) => value.pool === pool).length === ids.length,
  };
}

async function openWithHeldWork() {
  const desk = await openDesk();
  await desk.rules([{ pool: desk.poolId }]);
  const id = await desk.report();
  await desk.press('ana', 'accept');
  await story.settle(1);
  return { ...desk, id };
}

async function comparison(): Promise<Work> {
  const { id } = await openWithHeldWork();
  await copyWork(story, Array(210).fill({ of: id }));
  await story.settle(1);
  return {
    begin: async () => accepted(await story.admin('reconciliation/start')),
    isDone: async () => accepted(await story.admin('reconciliation/get')).check?.state === 'done',
  };
}

async function absence(): Promise<Work> {
  const { sandbox, type } = await openWithHeldWork();
  const toAna = () =>
    sandbox.slack.open({ team: TEAM, user: slackUser('ana') }).conversations.flatMap(({ messages }) => messages);
  return {
    begin: () => type('ana', 'away until 28 dec'),
    isDone: () => toAna().filter((message) => wordsOf(message).startsWith('While you’re away')).length === 1,
  };
}

async function relinking(): Promise<Work> {
  await openQuietSite();
  await story.define('Release', [step(['ben'])]);
  await linkAnyway(story, ben.accountId, cleo.slack);
  await story.start('Release');
  await story.settle(1);
  return {
    begin: () => story.admin('people/remove', { accountId: ben.accountId }),
    isDone: () => story.requests('ben').length === 1 && story.message('cleo').text.startsWith('Sent by mistake'),
  };
}

async function revoking(): Promise<Work> {
  await openQuietSite();
  return {
    begin: () => story.sandbox.slack.revoke(TEAM),
    isDone: async () => accepted(await story.admin('slack/get')).connections[0]?.state === 'revoked',
  };
}

async function lateUpdates(): Promise<Work> {
  const late = { retryAt: WHEN_CONNECTED, progress: { status: 'dead', reason: 'token_revoked' } };
  await openWithMessages(110, { status: 'dead', dueAt: WHEN_CONNECTED }, late);
  return { isDone: () => story.stored('notification').every(({ value }) => value.dueAt !== WHEN_CONNECTED) };
}

async function figures(): Promise<Work> {
  await openWithMessages(900);
  return { isDone: () => documentOf('delivery-figures').hours?.[0]?.sent > 900 };
}

async function retention(): Promise<Work> {
  await openWithMessages(610);
  return { isDone: () => story.stored('notification').length === 0, everyMs: 31 * DAY_MS };
}

async function erasure(): Promise<Work> {
  await openWithMessages(0);
  return {
    begin: () => story.sandbox.closeAccount(ben.accountId),
    isDone: () => !JSON.stringify(approvals()).includes(ben.accountId),
    everyMs: 8 * DAY_MS,
  };
}

async function replacement(): Promise<Work> {
  await openQuietSite();
  const places: object[] = [];
  for (let n = 0; n < 21; n += 1)
    places.push({ kind: 'definition', id: await story.define(`Check ${n}`, [step(['ben'])]) });
  const input = { person: ben.accountId, to: cleo.accountId, reason: 'Moved', places, requestId: 'replace-1' };
  return {
    begin: async () => accepted(await story.admin('replacement/start', input)),
    // Asking for the status would resume the work.
    isDone: () => story.stored('audit').some(({ value }) => Object(value.data).event?.type === 'replacement.finished'),
  };
}
