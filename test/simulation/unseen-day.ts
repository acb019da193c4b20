import type { Fault } from '../../sandbox/faults';
import type { SandboxOptions } from '../../sandbox/model';
import { POLICIES } from '../../sandbox/world/pages';
import { account, slackUser } from '../support/help-desk';
import { ADDRESS_FIELD, OUTSIDE_STEP, openOutsiders } from '../support/outsiders';
import { accepted, PEOPLE, type Place, step, TEAM } from '../support/story';
import { prepareOwnSite } from './own-site';
import type { UNSEEN_KINDS } from './own-site-tally';
import { createDayRandom, type Random } from './random';
import { repeatably } from './repeatable';
import type { Verdict } from './verdict';

type Outcome = Pick<Verdict, 'broken' | 'tally'>;
type Kind = (typeof UNSEEN_KINDS)[number][0];
type Day = Awaited<ReturnType<typeof openOutsiders>> & {
  readonly random: Random;
  count(kind: Kind, times?: number): void;
  promise(isKept: boolean, otherwise: string): void;
};

const BEN = PEOPLE.ben.accountId;
const FINAL_AT_ONCE = { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } };
/** `limits.md` gives Baton a day for a round to begin. The other day is for faults. */
const HOURS_TO_NOTICE = 48;

/** Pages and people drop out of Baton's sight without an event, on a site of its own. */
export const judgeUnseenDay = (seed: number, app?: SandboxOptions['app']): Promise<Outcome> =>
  repeatably(seed, async () => {
    const random = createDayRandom(seed);
    const desk = await openOutsiders({ seed, app, indexLagMs: random.pick([0, 2_000]) }, ['yuki', 'noor', 'remy']);
    const records = prepareOwnSite(desk.sandbox);
    const broken: string[] = [];
    const tally = new Map<Kind, number>();
    const day: Day = {
      ...desk,
      random,
      count: (kind, times = 1) => tally.set(kind, (tally.get(kind) ?? 0) + times),
      promise: (isKept, otherwise) => isKept || broken.push(`out of sight: ${otherwise}`),
    };
    try {
      for (const play of [leaveMailbox, deleteAccount, hidePages]) await play(day);
      return records.addTo({ broken, tally });
    } finally {
      await desk.sandbox.close();
    }
  });

/** Ben requests approval of a new work item, in which a customer may have typed an address. */
async function request(day: Day, summary: string, approvalStep: object, typed = ''): Promise<Place> {
  const { story } = day;
  const definitionId = await story.define(summary, [approvalStep], FINAL_AT_ONCE);
  const place = { kind: 'work-item', id: await day.report({ summary, [ADDRESS_FIELD]: typed }) } as const;
  accepted(await story.at(place, 'approvals/start', 'ben', { definitionId, requestId: `start-${place.id}` }));
  await story.settle(2);
  return place;
}

const anyOf = (...names: readonly string[]) =>
  step([], { asks: { type: 'user', people: names.map(account) }, quorum: { type: 'any' } });

async function approvesInSlack(day: Day, name: string, summary: string, place: Place): Promise<boolean> {
  if (!day.messages(name).at(-1)?.text.includes(summary)) return false;
  await day.press(name, 'approve');
  return (await day.story.approval('ada', place)).state === 'approved';
}

/** Baton asks Yuki and Noor by their accounts. Yuki leaves, and customers type both addresses. */
async function leaveMailbox(day: Day): Promise<void> {
  const { sandbox, random } = day;
  if (random.chance(0.3)) sandbox.slack.changeMember(TEAM, slackUser('yuki'), { email: 'y@lighthouse.example' });
  await request(day, 'A laptop', anyOf('yuki', 'noor'));
  random.pick([sandbox.closeAccount, sandbox.deleteAccount])(account('yuki'));
  await day.story.hours(random.pick([0, 3, 26]));

  const typed = random.pick([
    'yuki@lighthouse.example',
    'Yuki <YUKI@lighthouse.example>',
    'yuki+it@lighthouse.example',
  ]);
  await request(day, 'A phone', OUTSIDE_STEP, typed);
  day.count('leaver’s address that a customer typed');
  const isAsked = sandbox.mail
    .all()
    .some(({ to, subject }) => /^yuki/i.test(to.address ?? '') && /A phone/.test(subject));
  day.promise(!isAsked, 'a leaver’s mailbox was asked');

  const place = await request(day, 'A desk', OUTSIDE_STEP, 'noor@lighthouse.example');
  day.promise(await approvesInSlack(day, 'noor', 'A desk', place), 'a colleague at her own address couldn’t approve');
}

/** Remy's account is deleted before a step asks him or Noor. */
async function deleteAccount(day: Day): Promise<void> {
  const { story, random } = day;
  const definitionId = await story.define('A chair', [anyOf(...random.some(['remy', 'noor'], 2))], FINAL_AT_ONCE);
  day.sandbox.deleteAccount(account('remy'));
  await story.hours(25);

  const place = { kind: 'work-item', id: await day.report({ summary: 'A chair' }) } as const;
  accepted(await story.at(place, 'approvals/start', 'ben', { definitionId, requestId: 'start-chair' }));
  await story.settle(10);
  day.count('deleted account among the approvers');
  day.promise(
    await approvesInSlack(day, 'noor', 'A chair', place),
    'an approver beside a deleted account wasn’t asked',
  );
}

/** Ada has pages approved. Ben restricts some to himself, rewrites some of those, and archives another. */
async function hidePages(day: Day): Promise<void> {
  const { story, random } = day;
  const { confluence } = day.sandbox;
  const [untouched = '', archived = '', ...hidden] = await approvePages(day, random.int(3, 9));
  const rewritten = random.some(hidden, random.int(1, hidden.length));
  const earlierMessages = story.messages('ada').length;
  await story.hours(random.int(1, 24));

  confluence.archive(archived, true, BEN);
  for (const id of hidden) confluence.restrict(id, { users: [BEN] }, BEN);
  for (const id of rewritten) confluence.edit(id, 'Anything goes.', BEN);
  day.count('approved page that was restricted', hidden.length);
  day.count('restricted page that was rewritten', rewritten.length);
  day.sandbox.faults.add(faultsFor(random));
  await story.hours(HOURS_TO_NOTICE / 2);
  day.sandbox.faults.clear();
  await story.hours(HOURS_TO_NOTICE / 2);

  const notices = story
    .messages('ada')
    .slice(earlierMessages)
    .map(({ blocks }) => JSON.stringify(blocks));
  const timesTold = (id: string) => notices.filter((notice) => notice.includes(`/pages/${id}`)).length;
  day.count('list of pages that Baton can’t check', Number(notices.length > 0 && notices.length < hidden.length));
  day.promise(!(await bylinesOf(day, hidden)).includes('Approved'), 'a restricted page still says "Approved"');
  day.promise(
    hidden.every((id) => timesTold(id) === 1),
    'the requester didn’t hear once of each restricted page',
  );
  day.promise(
    timesTold(untouched) + timesTold(archived) === 0,
    'the requester was warned of a page that Baton can read',
  );
  day.promise(!notices.join().includes('Secret'), 'a notice names a page that its reader can’t open');

  for (const id of hidden) confluence.restrict(id, undefined, BEN);
  await story.hours(HOURS_TO_NOTICE);
  const unchanged = [untouched, ...hidden.filter((id) => !rewritten.includes(id))];
  day.promise(
    (await bylinesOf(day, unchanged)).every((title) => title === 'Approved'),
    'an unchanged page lost its approval',
  );
  day.promise(!(await bylinesOf(day, rewritten)).includes('Approved'), 'a rewritten page says "Approved" again');
}

async function approvePages({ story, sandbox }: Day, count: number): Promise<readonly string[]> {
  await story.define('Policy', [step(['cleo'])], FINAL_AT_ONCE);
  const ids: string[] = [];
  while (ids.length < count) {
    const id = sandbox.confluence.create({ spaceId: POLICIES, title: `Secret ${ids.length}`, text: 'Rules.', by: BEN });
    const place = { kind: 'page', id } as const;
    await story.start('Policy', { place });
    accepted(await story.decide('cleo', 'approve', { place }));
    ids.push(id);
  }
  await story.settle(6);
  return ids;
}

async function bylinesOf({ sandbox }: Day, ids: readonly string[]): Promise<readonly (string | undefined)[]> {
  const titles: (string | undefined)[] = [];
  for (const id of ids) titles.push((await sandbox.byline(id, BEN)).title);
  return titles;
}

const faultsFor = (random: Random): Fault[] => [
  { at: 'confluence:GET /wiki/api/v2/pages/{id}', kind: 'server-error', skip: random.int(0, 5) },
  { at: random.pick(['kvs:transaction', 'kvs:batch/set']), kind: 'server-error', skip: random.int(0, 20) },
  { at: 'queue:deliver:*', kind: random.pick(['duplicate', 'reorder'] as const), times: 200 },
];
