import type { PanelView } from '../../src/app/contract';
import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { account } from '../../test/support/help-desk';
import { PEOPLE } from '../../test/support/story';
import { minuteOf, watchStore } from '../load';
import { type Backlog, createBacklog, FINISH, kindOf } from './backlog';
import type { Company, Subject } from './company';
import type { Cause } from './timeline';
import {
  openAllApprovals,
  openPanel,
  type PanelVisit,
  type Stage,
  watchMacro,
  watchMyWork,
  watchPanel,
} from './viewers';
import {
  accept,
  decline,
  editText,
  messageWith,
  offeredTo,
  press,
  report,
  request,
  type Wanted,
  writePage,
} from './work';

export const BUSIEST_SHARE = 0.15;
/** What 500 people do in that share of a working day. */
export const HOUR = {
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
export const WORK_ITEMS = 3_200;

const VISIT_MS = 15 * MINUTE_MS;
/** All other loads are followed by a short look. */
const GLANCE_MS = 20_000;
/** The share of passing loads that find an approval or an assignment. */
const FILLED_SHARE = 0.3;

/** A request or an offer that takes longer than this to reach Slack counts as deferred. */
export const PROMPT_MS = 10_000;

type Tally = {
  /** The points that it took to open each panel. */
  readonly loads: number[];
  /** Each decision in Slack, and when the requester's panel showed it. */
  readonly decisions: { readonly at: number; seenAt?: number }[];
  /** Whether each request, and each offer, reached Slack promptly. */
  readonly arePrompt: Record<'starts' | 'offers', boolean[]>;
  readonly routed: { item: Subject; holder: string }[];
  readonly requested: Wanted[];
  /** The units that the byline's title read from the store, by minute. */
  readonly titleUnits: Map<number, number>;
};
export type Scene = Stage & { readonly tally: Tally; readonly store: ReturnType<typeof watchStore> };
/** The part of the hour that is measured. Brief actions happen only then, and the others begin with the hour. */
type Period = { readonly fromMs: number; readonly forMs: number };
type Load = Omit<PanelVisit, 'subject' | 'first'>;

const countIn = ({ forMs }: Period, count: number, scale: number): number =>
  Math.round((count * scale * forMs) / HOUR_MS);

/** Does the morning's work, and waits for an hour of the clock in which short-lived caches are empty. */
export async function awaitHour(company: Company, period: Period): Promise<Backlog> {
  const { sandbox, scale } = company;
  const [gates, done] = [countIn(period, HOUR.gates, scale), countIn(period, HOUR.done, scale)];
  const backlog = await createBacklog(company, { gates, done });
  await sandbox.travel(3 * HOUR_MS - (sandbox.clock.now() % HOUR_MS));
  return backlog;
}

/** Plans what people do in the hour. The scene fills while the timeline plays. */
export function planHour(stage: Stage, backlog: Backlog, period: Period): Scene {
  const arePrompt = { starts: [], offers: [] };
  const tally: Tally = { loads: [], decisions: [], arePrompt, routed: [], requested: [], titleUnits: new Map() };
  const scene = { ...stage, tally, store: watchStore(stage.company.story) };
  planWork(scene, backlog, period);
  planPageViews(scene, backlog, period);
  return scene;
}

/** The seconds until each decision was seen. One that wasn't seen counts until now. */
export const secondsUntilSeen = ({ tally, company }: Scene): readonly number[] =>
  tally.decisions.map(({ at, seenAt = company.sandbox.clock.now() }) => (seenAt - at) / 1_000);

function planWork(scene: Scene, { reviews, held, pending, gated, withMacro, inReview }: Backlog, period: Period): void {
  const { company, timeline } = scene;
  const { scale, story, random, anyone, oneOf, anySubject } = company;
  /** Plans `count` actions an hour for every 500 people at random times, early enough for each to end within the hour. */
  function spread(count: number, cause: Cause, lastsMs: number, act: (nth: number) => unknown): void {
    const within = lastsMs > GLANCE_MS ? { fromMs: 0, forMs: HOUR_MS } : period;
    const spanMs = Math.min(within.forMs, HOUR_MS - lastsMs - MINUTE_MS);
    for (let nth = 0; nth < countIn(within, count, scale); nth += 1) {
      timeline.after(within.fromMs + random() * spanMs, cause, () => act(nth));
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
    return load(scene, subject, { by: anyone(), forMs: GLANCE_MS, cause: 'loads' });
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
function planPageViews({ company, timeline, store, tally }: Scene, { withMacro }: Backlog, period: Period): void {
  const { sandbox, scale } = company;
  const views = countIn(period, HOUR.pageViews, scale);
  for (let nth = 0; nth < views; nth += 1) {
    const pages = nth % 10 < 10 * FILLED_SHARE ? withMacro : sandbox.world.pages;
    const id = pages[nth % pages.length]?.id ?? '';
    timeline.after(period.fromMs + Math.floor((nth * period.forMs) / views), 'pageViews', async () => {
      const [minute, before] = [minuteOf(sandbox.clock.now()), store.readUnits];
      await sandbox.byline(id, PEOPLE.ada.accountId);
      tally.titleUnits.set(minute, (tally.titleUnits.get(minute) ?? 0) + store.readUnits - before);
    });
  }
}

/** Opens a panel, and keeps it open for the visit. */
async function load(scene: Scene, subject: Subject, visit: Load): Promise<void> {
  const { company, timeline, tally } = scene;
  const { result: first, points } = await timeline.measure('loads', () => openPanel(company, subject, visit.by));
  tally.loads.push(points);
  watchPanel(scene, { ...visit, subject, first });
}

/** The requester watches the panel while the approvers decide in Slack, a second one just before the visit ends. */
async function playApproval(scene: Scene, wanted: Wanted, cause: Cause): Promise<void> {
  const { company, timeline, tally } = scene;
  const { clock } = company.sandbox;
  const { subject, review } = wanted;
  const by = await request(company, wanted);
  tally.requested.push(wanted);

  timeline.after(PROMPT_MS, cause, () =>
    tally.arePrompt.starts.push(review.approvers.every((each) => messageWith(company, each, subject, 'approve'))),
  );

  const decisions = new Map<string, Tally['decisions'][number]>();
  function onChange({ approvals }: PanelView): void {
    const shown = approvals?.ok ? approvals.value.approvals : [];
    for (const { id, decision } of shown.flatMap(({ steps }) => steps.flatMap((each) => each.approvers))) {
      const made = decisions.get(id);
      if (decision !== undefined && made !== undefined) made.seenAt ??= clock.now();
    }
  }
  timeline.after(30_000, 'loads', () => load(scene, subject, { by, forMs: VISIT_MS, cause: 'pending', onChange }));
  for (const [nth, approver] of review.approvers.entries()) {
    const minutes = nth === 0 ? 1 + 12 * company.random() : 14.5 + company.random() / 2;
    timeline.after(minutes * MINUTE_MS, cause, async () => {
      await press(company, approver, subject, 'approve');
      const made = { at: clock.now() };
      decisions.set(account(approver), made);
      tally.decisions.push(made);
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
  timeline.after(PROMPT_MS, 'routing', () => tally.arePrompt.offers.push(offeredTo(company, item) !== undefined));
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
