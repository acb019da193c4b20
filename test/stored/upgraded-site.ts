import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { type Collection, openDocuments } from '../../sandbox/documents';
import { START } from '../../sandbox/sandbox';
import type { World } from '../../sandbox/world/world';
import { asRecord } from '../../src/base/shared/parse';
import { APP_ID } from '../support/atlassian-twins';
import { actionsOf, wordsOf } from '../support/slack-reading';
import { openStory, PEOPLE, type PersonName, type Place, type Story, TEAM } from '../support/story';
import { type BusyTitle, createBusySubjects } from './busy-subjects';
import { pushQueued, readJsonLines, readLines, restore, withQueued } from './fixtures';
import { createRoutineWork, NOTICES_WORLD } from './notices-subjects';
import { createRunningSubjects, type RunningTitle } from './running-subjects';
import { createSubjects, type Title } from './upgrade-subjects';
import { addListedValues, copyApprovedPage, WAITING_WORLD } from './waiting-subjects';
import { ZONES_WORLD } from './zones-subjects';

const ADA = PEOPLE.ada.accountId;

/** A document of the sandbox, or how far one of its counters has advanced. */
const sandboxLine = z.union([
  z.strictObject({ collection: z.string(), id: z.string(), value: z.unknown() }),
  z.strictObject({ counter: z.string(), value: z.number() }),
]);

/** A request that Baton had made to Jira or Confluence. */
const markLine = z.strictObject({ route: z.string(), body: z.unknown() });

export type UpgradedSite<T extends string = Title> = Story & {
  placeOf(title: T): Place;
  /** Clicks without running tasks, so that no other message is redrawn. */
  click(who: PersonName, title: string, actionId?: string): Promise<void>;
  labelsOf(title: T): readonly string[] | undefined;
  close(): Promise<void>;
};

type Release<T extends string> = {
  /** The name of its fixture files. */
  readonly name: string;
  readonly deployedAt: number;
  readonly world?: World;
  /** A file with the documents of Jira and Confluence that `restoreSubjects` doesn't create. */
  readonly productsFile?: string;
  /** Set if the subjects must be older than the definitions. `restoreSubjects` then advances the clock. */
  readonly createdAt?: number;
  /** Brings Jira and Confluence to where they were at the deployment. */
  readonly restoreSubjects: (story: Story, deployedAt: number) => Promise<(title: T) => Place>;
};

/**
 * `upgrade.jsonl` contains everything that commit e43797b3 had stored and queued for a site, and `upgrade-slack.jsonl`
 * the messages and the form that it had sent.
 */
export const openUpgradedSite = (): Promise<UpgradedSite> =>
  takeOver({
    name: 'upgrade',
    deployedAt: Date.UTC(2026, 9, 12, 10, 10, 12),
    async restoreSubjects(story) {
      const placeOf = await createSubjects(story);
      for (const summary of ['Open offer', 'Queued offer', 'Accepted offer']) {
        await story.createItem(ADA, { project: { key: 'WARE' }, summary });
      }
      await story.editItem(placeOf('Edited request').id, ADA, { summary: 'Edited request for 90,000' });
      await story.labelItem(placeOf('Approved item').id, ADA, { add: 'approved' });
      await story.labelPage(placeOf('Approved page').id, ADA, 'approved');
      return placeOf;
    },
  });

/**
 * `running.jsonl` and `running-slack.jsonl` are the same for commit dcd7f67d, and `running-marks.jsonl` has the labels
 * and properties that it had left on approved subjects. Most approvals started at 9:00, and two work items were edited and one was
 * closed at 9:21.
 */
export const openRunningSite = (): Promise<UpgradedSite<RunningTitle>> =>
  takeOver({
    name: 'running',
    deployedAt: Date.UTC(2026, 9, 12, 10, 3, 26),
    async restoreSubjects(story) {
      const { jira, confluence, world } = story.sandbox;
      const placeOf = await createRunningSubjects(story);
      await story.closeItem(placeOf('Closed meanwhile').id, ADA);
      for (const title of ['Asked again', 'Edited while waiting'] as const) {
        await story.editItem(placeOf(title).id, ADA, { summary: `${title} for 50,000` });
      }
      for (const { route, body } of readJsonLines('running-marks.jsonl', markLine)) {
        const [method, path = ''] = route.split(' ');
        const request = new Request(`${world.site.url}${path}`, { method, body: JSON.stringify(body) });
        const response = await (path.startsWith('/wiki') ? confluence : jira).fetch(request, {
          type: 'user',
          accountId: APP_ID,
        });
        if (!response.ok) throw new Error(`${route} answered ${response.status}`);
      }
      return placeOf;
    },
  });

/**
 * `busy.jsonl` and `busy-slack.jsonl` are the same for commit 7c39e691, with one audit entry of each type. The site's
 * share is used up until 9:00, and the first four pages of the handbook have started.
 */
export const openBusySite = (): Promise<UpgradedSite<BusyTitle>> =>
  takeOver({
    name: 'busy',
    createdAt: Date.UTC(2026, 9, 12, 8),
    deployedAt: Date.UTC(2026, 9, 12, 8, 16, 2),
    async restoreSubjects(story, deployedAt) {
      const placeOf = await createBusySubjects(story);
      story.sandbox.clock.advance(deployedAt - story.sandbox.clock.now());
      for (const title of ['Waiting start', 'Waiting event'] as const) {
        await story.labelItem(placeOf(title).id, ADA, { add: 'legal' });
      }
      return placeOf;
    },
  });

/**
 * `notices.jsonl` and `notices-slack.jsonl` are the same for commit 5bcd8685, with few audit entries and cached people.
 * `notices-products.jsonl` has the work items and pages with their histories, and the times of the scheduled triggers.
 * Cleo has requested most approvals, and Ada owns the definitions. The daily check has finished the first of two pages,
 * and starts wait for the site's share until 2:00. Two rows were put in the store directly: that share, and Ida's
 * delegation to an email address, which only earlier versions could save.
 */
export const openNoticesSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'notices',
    world: NOTICES_WORLD,
    productsFile: 'notices-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-21T01:03:29.516Z'),
    async restoreSubjects(story, deployedAt) {
      await createRoutineWork(story);
      story.sandbox.clock.advance(deployedAt - story.sandbox.clock.now());
      return placesIn('notices-products.jsonl');
    },
  });

/**
 * The three `waiting` files are the same for commit bdcd8190, with few audit entries, and with the emails to external
 * approvers. Cleo has requested the approvals, which wait for every kind of turn. Bert has taken Ana's shift. The hourly
 * comparison has read 50 of the approved and pending pages, most of which are copies of "Handbook page".
 */
export async function openWaitingSite(): Promise<UpgradedSite<string> & { copiedPages: readonly string[] }> {
  const site = await takeOver({
    name: 'waiting',
    world: WAITING_WORLD,
    productsFile: 'waiting-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-21T13:38:49Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      addListedValues(sandbox);
      return placesIn('waiting-products.jsonl');
    },
  });
  return { ...site, copiedPages: await copyApprovedPage(site, site.placeOf('Handbook page').id) };
}

/**
 * The three `asking` files are a whole site of commit 8699ac95a, as `dump-site.ts` wrote it. Cleo has requested the
 * approvals. Questions are open, Lea and #releases get news, and conditions have the IDs of their values. Two definitions were
 * just archived: the kept task of one is queued, and Forge has lost that of the other.
 */
export const openAskingSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'asking',
    world: WAITING_WORLD,
    productsFile: 'asking-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-13T11:09:12.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('asking-products.jsonl');
    },
  });

/**
 * The three `editing` files are a whole site of version 0.6.0 (commit c665bc7dc). Ben and Bert have edited pages that
 * they approve, and have lost their seats or never got one. Cleo has vouched for one such edit, and is asked to for
 * another. Silence approves three steps: in 24 minutes, tomorrow, and the day after. A click of Ida's is queued, and
 * Bert has removed himself as the assignee of routed work.
 */
export const openEditingSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'editing',
    world: WAITING_WORLD,
    productsFile: 'editing-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-12T18:54:33.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('editing-products.jsonl');
    },
  });

/**
 * The three `titles` files are a whole site of version 0.7.0, with Titles only and without an email service. "Earlier
 * order" was requested before that switch. Ben has approved a page that he edited, an outage has moved a deadline, and a
 * last call is made. The assignees of two routed work items were removed, and Lea has left one of them unassigned. A
 * mention of Dev waits to be reworded, and a click of Ben's is queued.
 */
export const openTitlesSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'titles',
    world: WAITING_WORLD,
    productsFile: 'titles-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-12T15:50:06.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('titles-products.jsonl');
    },
  });

/**
 * The three `daily` files are a whole site of commit ed446db0a, just after its daily trigger. Every daily job is still
 * queued, as is the check of a mistyped value that "Mistyped order" has met. Ana is full, so three work items wait. Bert
 * has removed himself from three that came with him as their assignee, and the pool Billing is off. Baton doesn't know
 * yet that #releases was archived, ENG became TECH, Eva joined Billing's group, and an approved page was copied.
 */
export const openDailySite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'daily',
    world: WAITING_WORLD,
    productsFile: 'daily-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-20T01:02:59.016Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('daily-products.jsonl');
    },
  });

/**
 * The three `objections` files are a whole site of version 0.8.0. Silence approves in five approvals. In three of them, Ben
 * has rejected, tried to, or rejected before a restart, and an outage has moved the deadline of a fourth. He has undone one
 * outcome, and he and Cleo have each sent "Third try" back once. A click of his and the daily jobs are queued.
 */
export const openObjectionsSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'objections',
    world: WAITING_WORLD,
    productsFile: 'objections-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-12T09:41:01.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('objections-products.jsonl');
    },
  });

/**
 * The three `refusals` files are a whole site of commit 9d9a767aa. Jira has refused an action or a comment
 * on most orders in SHOP, and would take it now. Baton still may not edit the four pages, nor edit or assign in WARE. The
 * marks of the two "Forgotten" pages have used up their attempts, and the move of "Delayed order" waits for its retry.
 * Ana is on call for six outages, with Bert as her backup and Lea as her lead. She has passed one on to Gus's pool.
 */
export const openRefusalsSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'refusals',
    world: WAITING_WORLD,
    productsFile: 'refusals-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-11-16T12:44:30.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('refusals-products.jsonl');
    },
  });

/**
 * The three `obstacles` files are a whole site of version 0.9.0. In SHOP, To do can't be edited, and two transitions lead
 * to Done. Jira has refused a label, a move, and an assignee, and Confluence the correction of a copy. WARE and
 * "Archived order" are archived. Ana has said yes to one outage, and Gus is asked for a yes. A click of Ben's is queued.
 */
export const openObstaclesSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'obstacles',
    world: WAITING_WORLD,
    productsFile: 'obstacles-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-12T09:57:06.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('obstacles-products.jsonl');
    },
  });

/**
 * The three `defaults` files are a whole site of commit a6395bc01. Cleo has requested every approval. Since their approval, an
 * amount was raised, a quote was added, and a page's listed file was replaced, none of which those approvals watch. Ben is asked
 * about his own order, his own edit, and a second step. He has left a group after deciding, and a click of his is queued.
 */
export const openDefaultsSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'defaults',
    world: WAITING_WORLD,
    productsFile: 'defaults-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-13T10:37:23.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('defaults-products.jsonl');
    },
  });

/**
 * The three `zones` files are a whole site of version 0.10.0. Cleo has requested every approval, and a table names the
 * approvers of most orders. Its second version came after "Delegated order", for which Gus stands in for Ida. Eva's reminder
 * waits for her morning, a page is being renewed, and a run on existing pages has one left. In WARE, Ana has passed on two
 * bugs, one of them to Gus's pool, and is asked about an outage. A click of Lea's is queued.
 */
export const openZonesSite = (): Promise<UpgradedSite<string>> =>
  takeOver({
    name: 'zones',
    world: ZONES_WORLD,
    productsFile: 'zones-products.jsonl',
    createdAt: START,
    deployedAt: Date.parse('2026-10-13T09:34:03.000Z'),
    async restoreSubjects({ sandbox }, deployedAt) {
      sandbox.clock.advance(deployedAt - sandbox.clock.now());
      return placesIn('zones-products.jsonl');
    },
  });

function placesIn(file: string): (title: string) => Place {
  const places = new Map<unknown, Place>();
  for (const line of readJsonLines(file, sandboxLine)) {
    if (!('collection' in line)) continue;
    const { title, summary } = asRecord(line.value);
    if (line.collection === 'confluence:page') places.set(title, { kind: 'page', id: line.id });
    if (line.collection === 'jira:work-item') places.set(summary, { kind: 'work-item', id: line.id });
  }
  return (title) => places.get(title) ?? { kind: 'page', id: 'none' };
}

/** The current code takes over at the moment of the deployment; no task has run yet. */
async function takeOver<T extends string>(release: Release<T>): Promise<UpgradedSite<T>> {
  const lines = readLines(`${release.name}.jsonl`);
  const folder = mkdtempSync(join(tmpdir(), 'baton-upgrade-'));
  const database = join(folder, 'site.sqlite');
  const placeOf = await restoreProducts(database, release);
  if (release.productsFile !== undefined) restoreSandbox(database, release.productsFile);
  restoreSandbox(database, `${release.name}-slack.jsonl`);

  const story = await openStory({ database, app: withQueued(lines) });
  const { sandbox } = story;
  await restore(sandbox, lines);
  await pushQueued(sandbox);
  return {
    ...story,
    placeOf,
    async click(who, title, actionId = 'approve') {
      const message = story
        .messages(who)
        .findLast((each) => wordsOf(each).includes(title) && actionsOf(each).includes(actionId));
      if (message === undefined) throw new Error(`${who} has no button ${actionId} for ${title}`);
      const { channel, ts } = message;
      sandbox.clock.advance(1_000);
      await sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE[who].slack, actionId });
    },
    labelsOf(title) {
      const { kind, id } = placeOf(title);
      return (kind === 'page' ? sandbox.confluence.page(id) : sandbox.jira.workItem(id))?.labels;
    },
    async close() {
      await sandbox.close();
      rmSync(folder, { recursive: true });
    },
  };
}

async function restoreProducts<T extends string>(
  database: string,
  { deployedAt, createdAt, world, restoreSubjects }: Release<T>,
) {
  const story = await openStory({ database, world, prepare: false, startAt: createdAt ?? deployedAt });
  const placeOf = await restoreSubjects(story, deployedAt);
  story.sandbox.kvs.clear();
  await story.sandbox.close();
  return placeOf;
}

function restoreSandbox(database: string, file: string): void {
  const documents = openDocuments(database);
  for (const line of readJsonLines(file, sandboxLine)) {
    if ('collection' in line) restoreDocument(documents.collection(line.collection), line.id, line.value);
    else for (let n = 0; n < line.value; n += 1) documents.next(line.counter);
  }
  documents.close();
}

/** A document of the world, such as a person or a space, keeps the members that the sandbox has gained since. */
function restoreDocument(collection: Collection<unknown>, id: string, value: unknown): void {
  const seeded = collection.get(id);
  const isObject = typeof seeded === 'object' && seeded !== null && !Array.isArray(seeded);
  collection.put(id, isObject ? { ...seeded, ...asRecord(value) } : value);
}
