import type { Inbox, Overview, Task } from '../../delivery/core/inbox';
import type { Notification } from '../../delivery/core/model';
import type { NotificationStore } from '../../delivery/store';
import { toSentence } from '../../delivery/templates/phrase';
import type { AccountId, Instant } from '../../shared/brand';
import { inParallel } from '../../shared/parallel';
import { partToken } from '../../slack/engine';
import { when } from '../../slack/ui/elements';
import { formatUtc } from '../../time/instant';
import type { Ask, Assignment } from '../assignment-schema';
import { ASSIGNMENT_PREFIX, assignmentId, isAsShown, isAwaited, offerOf, subjectOf } from '../core/assignment';
import type { Pool } from '../definition/pool-schema';
import type { Pools } from '../definition/pools';
import { ASK_LABEL, askStatement, briefNeedText, wishText } from '../notify/asks';
import { LISTED, type Deps as ListDeps, listedIn } from '../notify/bundle-list';
import { BUNDLE_PREFIX, createBundles, isForLead, membersAt } from '../notify/bundles';
import { about } from '../notify/content';
import { waitingText } from '../notify/waiting';
import { WORK_ITEM } from '../notify/words';
import type { AssignmentQueries } from '../store';
import { buttonsOf } from './buttons';

type Deps = ListDeps & {
  correlation: string;
  queries: Pick<AssignmentQueries, 'byIds' | 'waitingIn'>;
  rows: Pick<NotificationStore, 'inboxOf'>;
  pools: Pick<Pools, 'all'>;
};

const AT_ONCE = 4;
const SHOWN_POOLS = 10;

/** A person's work for App Home, `/baton` and the digest: their offers, and what they are asked as a lead. */
export async function workOf(deps: Deps, account: AccountId): Promise<Inbox> {
  const [rows, pools] = await Promise.all([deps.rows.inboxOf(account), deps.pools.all()]);
  const led = pools.filter(({ lead }) => lead === account);
  const [single, bundled] = await Promise.all([
    askedAlone(deps, account, rows),
    inParallel(AT_ONCE, recordsIn(rows, BUNDLE_PREFIX), (id) => askedInBundle(deps, id)),
  ]);
  const tasks = [...new Map([...single, ...bundled.flat()].map((each) => [each.item.id, each])).values()].flatMap(
    (each) => each.asks.filter((ask) => ask.to === account && isAwaited(each, ask)).map((ask) => toTask(each, ask)),
  );
  return { tasks, requests: [], overviews: led.length === 0 ? [] : [() => overviewOf(deps, led)] };
}

async function overviewOf({ queries }: Deps, pools: readonly Pool[]): Promise<Overview> {
  const lines = await inParallel(AT_ONCE, pools.slice(0, SHOWN_POOLS), async ({ id, name }) =>
    toSentence([`${name} · `, ...(await waitingText(queries, id))], when),
  );
  const more = pools.length - lines.length;
  return { title: 'Your pools', lines: more > 0 ? [...lines, () => `… and ${more} more`] : lines };
}

const recordsIn = (rows: readonly Notification[], prefix: string): readonly string[] => [
  ...new Set(rows.map(({ record }) => record).filter((id) => id.startsWith(prefix))),
];

/** Jira is not asked again about what a message has shown them. */
async function askedAlone(
  { queries, access }: Deps,
  account: AccountId,
  rows: readonly Notification[],
): Promise<readonly Assignment[]> {
  const shown = new Set(rows.filter(wasShown).map(({ record }) => record));
  const visible = await inParallel(
    AT_ONCE,
    await queries.byIds(recordsIn(rows, ASSIGNMENT_PREFIX)),
    async ({ id, state }) => {
      const isKnown = shown.has(id) && isAsShown(state);
      return isKnown || (await access.accessOf(subjectOf(state), account)) === 'yes' ? [state] : [];
    },
  );
  return visible.flat();
}

const wasShown = ({ shown, hidden }: Notification): boolean => shown > 0 && hidden === undefined;

/** What its message lists, and further offers as long as nothing casts doubt on the router's check of access. */
async function askedInBundle(deps: Deps, id: string): Promise<readonly Assignment[]> {
  const bundle = await createBundles(deps).records.load(id);
  if (bundle === undefined) return [];
  const listed = await listedIn(deps, bundle);
  if (isForLead(bundle.state) || listed.length < LISTED) return listed;
  const further = await deps.queries.byIds(
    membersAt(bundle.state, 'open')
      .slice(LISTED)
      .map((each) => each.id),
  );
  return [...listed, ...further.map(({ state }) => state).filter(isAsShown)];
}

function toTask(assignment: Assignment, ask: Ask): Task {
  const content = about(assignment, askStatement(assignment, ask, ask.to));
  const line = ask.kind === 'offer' ? wishText(assignment) : briefNeedText(assignment);
  const token = partToken(assignmentId(assignment.item.id), ask.round);
  return {
    noun: WORK_ITEM,
    subject: subjectOf(assignment),
    title: ASK_LABEL[ask.kind],
    progress: content.facts?.join(' · ') || undefined,
    since: sinceOf(assignment),
    dueAt: offerOf(assignment)?.until,
    lines: line.length === 0 ? [] : [toSentence(line, formatUtc)],
    buttons: (behavior) => buttonsOf(content, { token, behavior }),
  };
}

const sinceOf = (assignment: Assignment): Instant =>
  offerOf(assignment)?.at ?? assignment.search?.since ?? assignment.item.updatedAt;
