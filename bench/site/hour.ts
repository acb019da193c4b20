import type { PanelView } from '../../src/app/contract';
import { approvalCodec } from '../../src/approvals/store/store';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { account } from '../../test/support/help-desk';
import { accepted, PEOPLE } from '../../test/support/story';
import { watchStore } from '../load';
import { type Backlog, createBacklog, dailyPoints, FINISH, kindOf } from './backlog';
import { type Company, openCompany, type Subject } from './company';
import { type Cause, createTimeline } from './timeline';
import {
  openAllApprovals,
  openPanel,
  type PanelVisit,
  type Stage,
  watchMacro,
  watchMyWork,
  watchPanel,
} from './viewers';
import { accept, decline, editText, press, report, request, type Wanted, writePage } from './work';

export const BUSIEST_SHARE = 0.15;
/** What 500 people do in that share of a working day. */
const HOUR = {
  glances: 126,
  edits: 450,
  routed: 23,
  /** Of the routed work items. */
  watched: 15,
  /** Of the routed work items. */
  declined: 4,
  approvals: 9,
  group: 1,
  permission: 1,
  newItems: 50,
  newPages: 15,
  /** Assumes two for each person. */
  pageViews: 1_000,
  macro: 100,
  gates: 20,
  done: 50,
  myWork: 24,
  lists: 3,
};
/** Five of eight spaces are routed, so 2,000 of these have an open assignment. */
const WORK_ITEMS = 3_200;

const VISIT_MS = 15 * MINUTE_MS;
/** All other loads are followed by a short look. */
const GLANCE_MS = 20_000;
/** The share of passing loads that find an approval or an assignment. */
const FILLED_SHARE = 0.3;

type Tally = {
  readonly loads: Record<'empty' | 'filled', number[]>;
  /** The time from each decision in Slack until the requester's panel showed it. */
  readonly seenAfterMs: number[];
  readonly routed: { item: Subject; holder: string }[];
  readonly requested: Wanted[];
};
/** The points that the daily jobs take for `open` assignments. */
type IdleDay = { readonly open: number; readonly points: number };
type Scene = Stage & { readonly tally: Tally };
type Load = Omit<PanelVisit, 'subject' | 'first'> & { readonly isEmpty?: boolean };

/** Plays the busiest hour of `scale` times 500 people, and then watches panels in which nothing changes. */
export async function playBusiestHour(scale = 1, knownDay?: IdleDay) {
  const company = await openCompany({ definitions: 10 * scale, items: WORK_ITEMS, scale });
  const { sandbox, story, desk } = company;
  // Routing first takes over the work that is already assigned.
  await sandbox.travel(2 * HOUR_MS + (knownDay ? DAY_MS : 0));
  const daily = knownDay ?? { open: story.stored('assignment').length, points: await dailyPoints(company) };
  // The settings are a day old and the morning's work at least two hours, so that short-lived caches are empty.
  const backlog = await createBacklog(company, HOUR);
  await sandbox.travel(3 * HOUR_MS - (sandbox.clock.now() % HOUR_MS));

  const tally: Tally = { loads: { empty: [], filled: [] }, seenAfterMs: [], routed: [], requested: [] };
  const timeline = createTimeline(sandbox);
  planHour({ company, timeline, tally }, backlog);
  planPageViews({ company, timeline }, backlog);
  const store = watchStore(story);
  await timeline.play(HOUR_MS - 1);

  const estimate = accepted(await story.admin('site/usage'));
  const states = new Map(story.stored('assignment').map(({ key, value }) => [key, value.state]));
  const closed = tally.routed.filter(
    ({ item, holder }) => desk.assignee(item.id) === holder && states.get(`asg-${item.id}`) === 'closed',
  );
  const approved = story
    .stored('approval')
    .map(({ value }) => approvalCodec.parse(value).state)
    .filter(
      ({ status, subject }) => status === 'approved' && tally.requested.some((each) => each.subject.id === subject.id),
    );
  const passed = backlog.gated.filter(({ id }) => sandbox.jira.workItem(id)?.status === 'Done');
  const hour = {
    scale,
    charges: timeline.charges,
    daily,
    storeUnits: store.busiest,
    estimate,
    loads: tally.loads,
    edits: HOUR.edits * scale,
    routed: { planned: HOUR.routed * scale, done: closed.length },
    approvals: { planned: tally.requested.length, done: approved.length, byTwo: HOUR.approvals * scale },
    gates: { planned: backlog.gated.length, done: passed.length },
    decisions: {
      planned: tally.requested.flatMap(({ review }) => review.approvers).length,
      seenAfterMs: tally.seenAfterMs,
    },
    unchanged: await watchUnchanged(company, backlog),
  };
  await sandbox.close();
  return hour;
}

function planHour(scene: Scene, { reviews, held, pending, gated, withMacro, inReview }: Backlog): void {
  const { company, timeline } = scene;
  const { scale, story, random, anyone, oneOf, anySubject } = company;
  /** Plans `count` actions for every 500 people at random times, early enough for each to end within the hour. */
  function spread(count: number, cause: Cause, lastsMs: number, act: (nth: number) => unknown): void {
    for (let nth = 0; nth < count * scale; nth += 1) {
      timeline.after(random() * (HOUR_MS - lastsMs - MINUTE_MS), cause, () => act(nth));
    }
  }

  // Each approval has one visit, by its requester.
  const approvalMs = VISIT_MS + MINUTE_MS;
  spread(HOUR.approvals, 'approvals', approvalMs, (nth) =>
    playApproval(scene, reviews.byPeople(kindOf(nth)), 'approvals'),
  );
  spread(HOUR.group, 'group', approvalMs, () => playApproval(scene, reviews.byGroup(), 'group'));
  spread(HOUR.permission, 'permission', approvalMs, () => playApproval(scene, reviews.bySpaceAdmins(), 'permission'));
  spread(HOUR.routed, 'routing', VISIT_MS + 5 * MINUTE_MS, (nth) =>
    playAssignment(scene, { isWatched: nth < HOUR.watched * scale, isDeclined: nth < HOUR.declined * scale }),
  );
  spread(HOUR.glances, 'loads', GLANCE_MS, (nth) => {
    const isEmpty = random() >= FILLED_SHARE;
    const subject = isEmpty ? anySubject(kindOf(nth)) : oneOf([...held, ...pending]);
    return load(scene, subject, { by: anyone(), forMs: GLANCE_MS, cause: 'loads', isEmpty });
  });
  spread(HOUR.edits, 'edits', 0, (nth) => editText(company, anySubject(kindOf(nth))));
  spread(HOUR.newItems, 'newItems', 0, () => report(company, company.unroutedSpaces));
  spread(HOUR.newPages, 'newPages', 0, (nth) => writePage(company, `Meeting notes ${nth}`));
  spread(HOUR.macro, 'macro', GLANCE_MS, () =>
    watchMacro(scene, oneOf(withMacro), { by: anyone(), forMs: GLANCE_MS, cause: 'macro' }),
  );
  spread(HOUR.gates, 'gates', 0, (nth) => story.move(gated[nth]?.name ?? '', account(anyone()), FINISH));
  spread(HOUR.done, 'done', 0, (nth) => story.move(inReview[nth]?.name ?? '', account(anyone()), FINISH));

  const withTasks = () => [...company.definitions.flatMap(({ approvers }) => approvers), anyone()];
  spread(HOUR.myWork, 'myWork', VISIT_MS, () =>
    watchMyWork(scene, { by: oneOf(withTasks()), forMs: VISIT_MS, cause: 'myWork' }),
  );
  spread(HOUR.lists, 'lists', 0, () => openAllApprovals(company, anyone()));
}

/** Draws no random numbers, so that the assumed number of views doesn't change the rest of the hour. */
function planPageViews({ company: { sandbox, scale }, timeline }: Stage, { withMacro }: Backlog): void {
  const views = HOUR.pageViews * scale;
  for (let nth = 0; nth < views; nth += 1) {
    const pages = nth % 10 < 10 * FILLED_SHARE ? withMacro : sandbox.world.pages;
    const id = pages[nth % pages.length]?.id ?? '';
    timeline.after(Math.floor((nth * HOUR_MS) / views), 'pageViews', () => sandbox.byline(id, PEOPLE.ada.accountId));
  }
}

/** Opens a panel, and keeps it open for the visit. */
async function load(scene: Scene, subject: Subject, { isEmpty, ...visit }: Load): Promise<void> {
  const { company, timeline, tally } = scene;
  const { result: first, points } = await timeline.measure('loads', () => openPanel(company, subject, visit.by));
  tally.loads[isEmpty ? 'empty' : 'filled'].push(points);
  watchPanel(scene, { ...visit, subject, first });
}

/** The requester watches the panel while the approvers decide in Slack, a second one just before the visit ends. */
async function playApproval(scene: Scene, wanted: Wanted, cause: Cause): Promise<void> {
  const { company, timeline, tally } = scene;
  const { clock } = company.sandbox;
  const { subject, review } = wanted;
  const by = await request(company, wanted);
  tally.requested.push(wanted);

  const decidedAt = new Map<string, number>();
  function onChange({ approvals }: PanelView): void {
    const shown = approvals?.ok ? approvals.value.approvals : [];
    for (const { id, decision } of shown.flatMap(({ steps }) => steps.flatMap((each) => each.approvers))) {
      const at = decidedAt.get(id);
      if (decision === undefined || at === undefined) continue;
      tally.seenAfterMs.push(clock.now() - at);
      decidedAt.delete(id);
    }
  }
  timeline.after(30_000, 'loads', () => load(scene, subject, { by, forMs: VISIT_MS, cause: 'pending', onChange }));
  for (const [nth, approver] of review.approvers.entries()) {
    const minutes = nth === 0 ? 1 + 12 * company.random() : 14.5 + company.random() / 2;
    timeline.after(minutes * MINUTE_MS, cause, async () => {
      await press(company, approver, subject, 'approve');
      decidedAt.set(account(approver), clock.now());
    });
  }
}

/** With `isWatched`, the holder has the panel open from accepting the work until just before closing it. */
async function playAssignment(
  scene: Scene,
  { isWatched, isDeclined }: Record<'isWatched' | 'isDeclined', boolean>,
): Promise<void> {
  const { company, timeline, tally } = scene;
  const { jira } = company.sandbox;
  const item = await report(company, company.routedSpaces);
  if (isDeclined) timeline.after(30_000, 'declined', () => decline(company, item));
  timeline.after((1 + 2 * company.random()) * MINUTE_MS, 'routing', async () => {
    const holder = await accept(company, item);
    tally.routed.push({ item, holder });
    if (isWatched)
      timeline.after(30_000, 'loads', () => load(scene, item, { by: holder, forMs: VISIT_MS, cause: 'accepted' }));
    timeline.after(3 * MINUTE_MS, 'routing', () => jira.start(item.id, account(holder)));
    timeline.after(VISIT_MS + MINUTE_MS, 'routing', () => jira.close(item.id, account(holder)));
  });
}

/** The points that each view uses after it was opened, in a little over an hour, so that an hourly reload counts. */
async function watchUnchanged(company: Company, { held, pending }: Backlog) {
  async function pointsOf(subjects: readonly Subject[]): Promise<number> {
    const [subject, by] = [company.oneOf(subjects), company.anyone()];
    const first = await openPanel(company, subject, by);
    const timeline = createTimeline(company.sandbox);
    watchPanel({ company, timeline }, { subject, by, first, forMs: HOUR_MS + MINUTE_MS, cause: 'pending' });
    await timeline.play(0);
    return timeline.charges.reduce((sum, each) => sum + (each.cause === 'pending' ? each.invocation.restPoints : 0), 0);
  }
  return {
    'panel with a pending approval': await pointsOf(pending.filter(({ kind }) => kind === 'work-item')),
    'byline with a pending approval': await pointsOf(pending.filter(({ kind }) => kind === 'page')),
    'panel with accepted work': await pointsOf(held),
  };
}
