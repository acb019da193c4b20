import { REAL_DURATIONS } from '../sandbox/forge/durations';
import { CHECKOUT_TEAM } from '../sandbox/world/checkout';
import { companyWorld } from '../sandbox/world/service-desk';
import { accountId } from '../sandbox/world/world';
import { MINUTE_MS } from '../src/base/shared/durations';
import { actionsOf, wordsOf } from '../test/support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Place, step, TEAM } from '../test/support/story';
import { atMost, type Line, type Section } from './budget';
import { createPace } from './pace';
import { openCompany } from './site/company';
import { createTimeline } from './site/timeline';
import { openPanel, watchPanel } from './site/viewers';
import { request } from './site/work';
import { round } from './table';
import { measured } from './usage';

/** How long a task is assumed to take from its push to its start. */
const QUEUE_TRIP_MS = 1_000;
const CONCURRENCY = 20;
const SWEEP_MS = 5 * MINUTE_MS;
const OTHER_EVENTS = 100;
/** The people to whom the rules of the space SHOP offer a task, in turns. */
const AGENTS = ['Sam', 'Priya', 'Ines', 'Tom', 'Lena'];
const AGENTS_GROUP = { id: '5c0de0a1-6f35-4b2e-9d0c-1c6f9f2d7a55', name: 'checkout' };
const ADA = PEOPLE.ada.accountId;

type Office = Awaited<ReturnType<typeof openOffice>>;
/** The seconds until the action returned, and until its result was there. */
type Wait = { readonly answer: number; readonly result: number; readonly reads: number };

/** A site on which each call takes its usual time on the simulated clock, so that every run gives the same figures. */
async function openOffice() {
  const pace = createPace(CONCURRENCY);
  const group = { ...AGENTS_GROUP, members: CHECKOUT_TEAM.map(({ handle }) => accountId(handle)) };
  const world = { ...companyWorld, groups: [...companyWorld.groups, group] };
  const story = await openStory({ world, startAt: Date.UTC(2026, 9, 12, 9), turnstile: pace.turnstile });
  const { sandbox } = story;
  const { clock, faults, slack } = sandbox;
  const steps = [step(['ben', 'cleo'])];
  await story.define('By label', steps, { startWhen: { op: 'is', fact: 'label', values: ['review'] } });

  const messageTo = (user: string, title: string) =>
    slack
      .open({ team: TEAM, user })
      .conversations.flatMap(({ messages }) => messages)
      .find((each) => each.ephemeralTo === undefined && wordsOf(each).includes(title));

  return {
    story,
    sandbox,
    definitionId: await story.define('By hand', steps),
    create: (key: string, summary: string) =>
      sandbox.jira.create({ project: { key }, issuetype: { name: 'Task' }, summary }, ADA),
    /** Moves to the start of a minute between two sweeps, so that none adds its calls. */
    rest: () => sandbox.travel(SWEEP_MS - (clock.now() % SWEEP_MS) + MINUTE_MS),

    hasButton(user: string, title: string, actionId: string): boolean {
      return actionsOf(messageTo(user, title) ?? { blocks: [] }).includes(actionId);
    },
    click(user: string, title: string, actionId: string) {
      const { channel = '', ts = '' } = messageTo(user, title) ?? {};
      return slack.click({ team: TEAM, channel, ts, user, actionId });
    },
    shows(user: string, title: string, outcome: RegExp): boolean {
      const words = wordsOf(messageTo(user, title) ?? { blocks: [] });
      return outcome.test(words) && !words.includes('Saving');
    },

    async time(act: () => Promise<unknown>, isThere = () => true): Promise<Wait> {
      const from = clock.now();
      const seconds = () => round((clock.now() - from) / 1_000, 1);
      const wait = { answer: Number.POSITIVE_INFINITY, result: Number.POSITIVE_INFINITY, reads: 0 };
      faults.add([{ at: 'queue:deliver:*', kind: 'delay', delayMs: QUEUE_TRIP_MS, times: 1_000 }]);
      await pace.run(sandbox, {
        async act() {
          wait.reads = (await measured(sandbox, act)).usage.reads;
          wait.answer = seconds();
        },
        isDone() {
          if (isThere()) wait.result = seconds();
          return Number.isFinite(wait.result);
        },
        withinMs: 3 * MINUTE_MS,
      });
      faults.clear();
      return wait;
    },
  };
}

/** Two people approve a work item and a page, and others look at them meanwhile. `name` tells the rounds apart. */
async function timeApprovals(office: Office, name: string): Promise<readonly Line[]> {
  const { story, sandbox, definitionId, hasButton, click, shows } = office;
  const time: Office['time'] = (...what) => office.rest().then(() => office.time(...what));
  const [order, policy] = [`Order ${name}`, `Policy ${name}`];
  const item: Place = { kind: 'work-item', id: (await office.create('WARE', order)).id };
  const spaceId = sandbox.world.spaces[0]?.id ?? '';
  const page: Place = {
    kind: 'page',
    id: sandbox.confluence.create({ spaceId, title: policy, text: 'Text.', by: ADA }),
  };

  const space = { id: spaceId, key: sandbox.world.spaces[0]?.key };
  const payload = { definitionId, requestId: `request-${name}`, readsRightsLater: true };
  const startOnPage = () =>
    sandbox.invoke({
      module: 'approval-byline',
      functionKey: 'approvals/start',
      payload,
      accountId: ADA,
      context: { extension: { content: { id: page.id, type: 'page' }, space } },
    });
  const isAsked = (title: string) => () => hasButton(PEOPLE.ben.slack, title, 'approve');
  const decide = (by: PersonName, title: string) =>
    time(
      () => click(PEOPLE[by].slack, title, 'approve'),
      () => !hasButton(PEOPLE[by].slack, title, 'approve') && shows(PEOPLE[by].slack, title, /approved/i),
    );
  const look = () => story.at(item, 'panel/watch', 'ben', { isBrief: true, listens: true }).then(accepted);

  const empty = await time(look);
  const onItem = await time(() => story.at(item, 'approvals/start', 'ada', payload), isAsked(order));
  const onPage = await time(startOnPage, isAsked(policy));
  const automatic = await timeAutomaticStart(office, `Contract ${name}`);
  const panel = await time(look);
  const myWork = await time(() => story.own('inbox/watch', 'ben', { listens: true }).then(accepted));
  const history = await time(() =>
    story.admin('notifications/view', { withoutTitles: true, countsFrom: 0 }).then(accepted),
  );
  const [first, last] = [await decide('ben', order), await decide('cleo', order)];
  const decidedOnPage = await decide('ben', policy);
  const inDialog = await timeDialog(office, 'cleo', policy);
  return [
    atMost('store reads to open a panel', Math.max(empty.reads, panel.reads), 7),
    atMost('store reads to open My work', myWork.reads, 11),
    atMost('seconds until a panel answers', Math.max(empty.answer, panel.answer), 1),
    atMost('seconds until My work answers', myWork.answer, 1),
    atMost('seconds until History answers', history.answer, 1),
    atMost('seconds until a start answers: work item', onItem.answer, 1),
    atMost('seconds until a start answers: page', onPage.answer, 1.1),
    atMost('seconds from a start to the Slack message: work item', onItem.result, 3.8),
    atMost('seconds from a start to the Slack message: page', onPage.result, 4),
    atMost('seconds from an event to the automatic request', automatic, 4.1),
    atMost('seconds from a click to the final message: work item', Math.max(first.result, last.result), 3),
    atMost('seconds from a click to the final message: page', decidedOnPage.result, 3),
    atMost('seconds from a decision in the dialog to its answer', inDialog, 2.7),
  ];
}

async function timeDialog(
  { story, sandbox, click, rest, time }: Office,
  by: PersonName,
  title: string,
): Promise<number> {
  const user = PEOPLE[by].slack;
  await click(user, title, 'read');
  await rest();
  const dialog = () => story.modal(by);
  const { result } = await time(
    () => sandbox.slack.click({ viewId: dialog().id, user, actionId: 'approve' }),
    () => wordsOf(dialog()).includes('You approved'),
  );
  return result;
}

/** The start follows a minute in which `others` labels that start nothing arrive evenly. */
async function timeAutomaticStart(office: Office, title: string, others = 0): Promise<number> {
  const { story, sandbox, create } = office;
  const { id } = await create('WARE', title);
  const ids: string[] = [];
  while (ids.length < others) ids.push((await create('WARE', 'Other work').finally(() => sandbox.travel(5_000))).id);
  await office.rest();
  // A start that is deferred until its minute has ended must miss the budget.
  await sandbox.travel(0.8 * MINUTE_MS);
  for (const other of ids) {
    await story.labelItem(other, ADA, { add: 'next-quarter' });
    await sandbox.travel(MINUTE_MS / others);
  }
  const { result } = await office.time(
    () => sandbox.jira.edit(id, { fields: { labels: ['review'] } }, ADA),
    () => office.hasButton(PEOPLE.ben.slack, title, 'approve'),
  );
  return result;
}

async function timeRouting(office: Office, name: string): Promise<Record<'offer' | 'acceptance', number>> {
  const { sandbox, rest, time, hasButton, click, shows } = office;
  const title = `Voucher ${name}`;
  const members = sandbox.world.workspaces.flatMap((each) => (each.teamId === TEAM ? each.members : []));
  const users = members.filter((each) => AGENTS.includes(each.name.split(' ')[0] ?? '')).map(({ userId }) => userId);
  const asked = () => users.find((user) => hasButton(user, title, 'accept'));

  await rest();
  const offer = await time(
    () => office.create('SHOP', title),
    () => asked() !== undefined,
  );
  const user = asked() ?? '';
  await rest();
  const acceptance = await time(
    () => click(user, title, 'accept'),
    () => !hasButton(user, title, 'accept') && shows(user, title, /accepted|assigned|yours/i),
  );
  return { offer: offer.result, acceptance: acceptance.result };
}

/** The second offer comes after the pool has been changed to a group, so the chosen person's groups are looked up. */
async function timeOffers(office: Office): Promise<readonly Line[]> {
  const { offer, acceptance } = await timeRouting(office, 'last');
  const { admin } = office.story;
  const { id = '' } = accepted(await admin('pools/list')).pools.find(({ name }) => name === 'Checkout') ?? {};
  const { version, draft } = accepted(await admin('pools/get', { id }));
  const people = draft?.people?.map((each) => ({ ...each, viaGroup: true }));
  accepted(await admin('pools/save', { id, version, pool: { ...draft, people, groups: [AGENTS_GROUP] } }));
  const inGroup = await timeRouting(office, 'for the group');
  return [
    atMost('seconds from a new work item to its offer', offer, 4.9),
    atMost('the same if the pool is a Jira group', inGroup.offer, 4.9),
    atMost('seconds from accepting to the final message', acceptance, 6),
  ];
}

/** Leaves out processor time, cold starts, and Forge's delay before a product event. */
export async function countWaits(): Promise<readonly Section[]> {
  const office = await openOffice();
  // The first rounds load the code, and fill the caches that last for a day.
  for (const agent of AGENTS) await timeRouting(office, `for ${agent}`);
  await timeApprovals(office, 'first');
  const lines = [
    ...(await timeApprovals(office, 'second')),
    ...(await timeOffers(office)),
    atMost(
      `seconds until an automatic start among ${OTHER_EVENTS} events a minute`,
      await timeAutomaticStart(office, 'Busy contract', OTHER_EVENTS),
      10,
    ),
  ];
  await office.sandbox.close();
  const { forge, outside, product } = REAL_DURATIONS;
  return [
    {
      title: `Waits, with ${forge} ms for the store, ${outside} for Slack, ${product} for Jira, and ${QUEUE_TRIP_MS} for the queue`,
      lines,
    },
  ];
}

/** Counts what follows the first view. The viewer keeps the front end's own schedule. */
export async function countIdlePanel(): Promise<readonly Section[]> {
  const company = await openCompany({ definitions: 1, items: 8 });
  const { sandbox, desk } = company;
  const subject = company.takeSubject('work-item');
  const by = await desk.after(request(company, { subject, review: company.oneOf(company.definitions) }));
  const first = await openPanel(company, subject, by);
  const timeline = createTimeline(sandbox);
  watchPanel({ company, timeline }, { subject, by, first, forMs: 2 * MINUTE_MS, cause: 'pending' });
  await timeline.play(2 * MINUTE_MS);
  await sandbox.close();
  const calls = timeline.charges.filter(({ invocation }) => invocation.module === 'approval-panel').length;
  return [{ title: 'An idle panel with a pending approval', lines: [atMost('calls in two minutes', calls, 1)] }];
}
