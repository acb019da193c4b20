import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { Snapshot } from '../../../sandbox/documents';
import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import { createSandbox, type Sandbox, type SandboxOptions } from '../../../sandbox/sandbox';
import { inChunks } from '../../../src/base/shared/parallel';
import { inConfluenceSpace, inJiraSpace } from '../../support/space-admins';
import { accepted, PEOPLE, type Place, type Story, step, storyOf } from '../../support/story';
import { itemAt, JIRA_SPACES, pageAt, STAFF, staffFrom, times, UNIT, UNITS, WIDE_WORLD, WIKI_SPACES } from './world';

/**
 * A site as wide as a large company's, whose calls take as long as real ones. Ada is its Jira admin.
 * - The site owns 75 definitions. Each but the first names one space, and 30 test an option field, the last with a typo.
 *   Another has a table of 200 rows.
 * - Spaces own another 75.
 * - The last 60 Jira spaces are routed, each to its own pool, and each has an open offer. Ben leads all pools.
 * - Ada has asked Ben and a colleague to approve 100 work items and 200 pages. Every twelfth of these is restricted.
 */
export type WideSite = Story & {
  /** The site's come first. The first of all applies everywhere, and has all the approvals. */
  readonly definitions: readonly string[];
  /** In the order of `ROUTED_SPACES`. The first has 180 people, and the others 10. */
  readonly pools: readonly string[];
  /** Those of work items come first. */
  readonly approvals: readonly { readonly id: string; readonly place: Place; readonly isRestricted: boolean }[];
};

type Contents = Omit<WideSite, keyof Story>;

export const ROUTED_SPACES = JIRA_SPACES.slice(-60);
export const DEPARTMENT = 'field:customfield_10104';
const RESTRICTED_EVERY = 12;
/** Keeps the set-up within the store's limits for a minute. */
const PAUSE_MS = 2_000;

let setUpOnce: Promise<{ snapshot: Snapshot; contents: Contents }> | undefined;

/** Opens a copy of the site with empty caches, which the caller has to close. */
export async function openWideSite(options: SandboxOptions = {}): Promise<WideSite> {
  setUpOnce ??= setUp();
  const { snapshot, contents } = await setUpOnce;
  const sandbox = await createSandbox({ from: snapshot, log: () => {}, ...options });
  sandbox.setDurations(REAL_DURATIONS);
  return { ...storyOf(sandbox), ...contents };
}

async function setUp(): Promise<{ snapshot: Snapshot; contents: Contents }> {
  const sandbox = await createSandbox({ world: WIDE_WORLD, log: () => {} });
  const story = storyOf(sandbox);
  // A site of this size has its own quota.
  sandbox.quota.configure({ scope: 'tenant', limit: 200_000 });
  const definitions = [...(await defineForSite(story)), ...(await defineInSpaces(story))];
  const pools = await route(story);
  const approvals = await requestApprovals(story, definitions[0]);
  await story.settle(2);
  await emptyCaches(sandbox);
  const snapshot = sandbox.snapshot();
  await sandbox.close();
  return { snapshot, contents: { definitions, pools, approvals } };
}

async function inTurn<T, R>({ sandbox }: Story, items: readonly T[], work: (item: T, nth: number) => Promise<R>) {
  const results: R[] = [];
  for (const [nth, item] of items.entries()) {
    results.push(await work(item, nth));
    await sandbox.travel(PAUSE_MS);
  }
  return results;
}

const asking = (...people: readonly string[]) => ({ asks: { type: 'user', people } });

const OWNERS_BY_UNIT = {
  type: 'table',
  fact: `field:${UNIT.id}`,
  rows: UNITS.map(({ name }, nth) => ({ values: [name], ...asking(STAFF[200 + nth]) })),
  otherwise: asking(STAFF[49]).asks,
};

async function defineForSite(story: Story): Promise<readonly string[]> {
  const everywhere = await story.define('Sign-off', [step([], asking(PEOPLE.ben.accountId, STAFF[0]))]);
  const inJira = await inTurn(story, JIRA_SPACES.slice(0, 50), ({ key }, nth) => {
    const when = { op: 'is', fact: DEPARTMENT, values: [nth === 29 ? 'Enginering' : 'Engineering'] };
    const steps = [
      step([], nth === 49 ? { asks: OWNERS_BY_UNIT } : asking(STAFF[nth])),
      step([], { name: 'Finance', ...asking(STAFF[nth + 1]), ...(nth < 30 && { when }) }),
    ];
    const startWhen = { op: 'is', fact: 'label', values: ['review'] };
    return story.defineByImport(`Purchase ${100 + nth}`, steps, {
      scope: { type: 'chosen', projects: [key] },
      startWhen,
    });
  });
  const inConfluence = await inTurn(story, WIKI_SPACES.slice(0, 24), ({ key }, nth) =>
    story.define(`Policy ${100 + nth}`, [step([], asking(STAFF[nth]))], {
      scope: { type: 'chosen', spaces: [key] },
      startWhen: { op: 'is', fact: 'label', values: ['review'] },
    }),
  );
  return [everywhere, ...inJira, ...inConfluence];
}

function defineInSpaces(story: Story): Promise<readonly string[]> {
  const settings = [
    ...JIRA_SPACES.slice(50, 95).map(({ key }) => inJiraSpace(story, key)),
    ...WIKI_SPACES.slice(24, 54).map(({ key }) => inConfluenceSpace(story, key)),
  ];
  return inTurn(story, settings, async (call, nth) => {
    const definition = { name: `Team review ${100 + nth}`, steps: [step([], asking(STAFF[100 + nth]))] };
    return accepted(await call<{ id: string }>('save', { definition })).id;
  });
}

function route(story: Story): Promise<readonly string[]> {
  return inTurn(story, ROUTED_SPACES, async ({ key: space }, nth) => {
    const members = nth === 0 ? staffFrom(2_000, 180) : staffFrom(1_000 + nth * 10, 10);
    const draft = { name: `Pool ${100 + nth}`, lead: PEOPLE.ben.accountId, people: members.map((id) => ({ id })) };
    const { id: pool } = accepted(await story.admin('pools/save', { pool: draft }));
    const { version } = accepted(await story.admin('routing/get', { space })).space;
    const rule = { pool, strategy: 'round-robin', acceptMinutes: 24 * 60 };
    const urgent = { ...rule, name: 'Urgent', when: { op: 'is', fact: 'priority', values: ['Highest'] } };
    accepted(
      await story.admin('routing/save', { space, version, table: { rules: [urgent, { ...rule, name: 'All else' }] } }),
    );
    await story.sandbox.jira.create(
      { project: { key: space }, issuetype: { name: 'Bug' }, summary: `Bug ${nth + 1}` },
      STAFF[nth],
    );
    return pool;
  });
}

function requestApprovals(story: Story, definitionId: string): Promise<Contents['approvals']> {
  const { jira, confluence } = story.sandbox;
  return inTurn(story, [...times(100, itemAt), ...times(200, pageAt)], async (place, nth) => {
    const input = { definitionId, requestId: `request-set-up-${nth}` };
    const { id } = accepted(await story.at<{ id: string }>(place, 'approvals/start', 'ada', input));
    const isRestricted = nth % RESTRICTED_EVERY === RESTRICTED_EVERY - 1;
    const readers = { users: [STAFF[0], APP_ACCOUNT.accountId] };
    await story.sandbox.drain();
    if (isRestricted) (place.kind === 'page' ? confluence : jira).restrict(place.id, readers, STAFF[0]);
    return { id, place, isRestricted };
  });
}

/** Baton keeps its caches under plain keys, and all else in entities and secrets. */
async function emptyCaches({ kvs, world, clock }: Sandbox): Promise<void> {
  const { installationId } = world.site;
  const plain = kvs.dump(installationId).filter(({ entity, value }) => entity === undefined && value !== '(secret)');
  for (const chunk of inChunks(25, plain)) {
    const { status } = await kvs.seed(
      installationId,
      '/api/v1/batch/delete',
      chunk.map(({ key }) => ({ key })),
    );
    if (status !== 200) throw new Error(`the store refused to delete: ${status}`);
    clock.advance(1_000);
  }
}
