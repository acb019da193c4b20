import type { Inbox, Overview, Task } from '../../delivery/core/inbox';
import type { Notification } from '../../delivery/core/model';
import type { NotificationStore } from '../../delivery/store';
import type { AccountId, Instant } from '../../shared/brand';
import { inParallel } from '../../shared/parallel';
import { partToken } from '../../slack/engine';
import { when } from '../../slack/ui/elements';
import { formatUtc } from '../../time/instant';
import type { Ask, Assignment } from '../assignment-schema';
import { ASSIGNMENT_PREFIX, assignmentId, isAwaited, offerOf, subjectOf } from '../core/assignment';
import type { Pool } from '../definition/pool-schema';
import type { Pools } from '../definition/pools';
import { ASK_LABEL, askStatement, briefNeedText, wishText } from '../notify/asks';
import { type Deps as ListDeps, listedIn } from '../notify/bundle-list';
import { BUNDLE_PREFIX, createBundles } from '../notify/bundles';
import { about } from '../notify/content';
import { toSentence } from '../notify/phrase';
import { waitingText } from '../notify/waiting';
import { WORK_ITEM } from '../notify/words';
import type { AssignmentQueries, StoredAssignment } from '../store';
import { buttonsOf } from './message';

type Deps = ListDeps & {
  correlation: string;
  queries: Pick<AssignmentQueries, 'byIds' | 'offeredTo' | 'waitingIn'>;
  rows: Pick<NotificationStore, 'inboxOf'>;
  pools: Pick<Pools, 'all'>;
};

const AT_ONCE = 4;
const SHOWN_POOLS = 10;

/** A person's work for App Home, `/baton` and the digest: their offers, and what they are asked as a lead. */
export async function workOf(deps: Deps, account: AccountId): Promise<Inbox> {
  const [offered, pools] = await Promise.all([deps.queries.offeredTo(account), deps.pools.all()]);
  const led = pools.filter(({ lead }) => lead === account);
  // The router has checked their access, unless a security level has been set since.
  const offers = await visibleTo(deps, account, offered, ({ state }) => state.item.security === undefined);
  const asked = led.length === 0 ? [] : await askedOfLead(deps, account);
  const tasks = [...new Map([...offers, ...asked].map((each) => [each.item.id, each])).values()].flatMap((each) =>
    each.asks.filter((ask) => ask.to === account && isAwaited(each, ask)).map((ask) => toTask(each, ask)),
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

/** Of a bundle, the members that its message lists. */
async function askedOfLead(deps: Deps, lead: AccountId): Promise<readonly Assignment[]> {
  const rows = (await deps.rows.inboxOf(lead)).filter(({ topic }) => topic === 'suggestion' || topic === 'escalation');
  const idsWith = (prefix: string): string[] => [
    ...new Set(rows.map(({ record }) => record).filter((id) => id.startsWith(prefix))),
  ];
  const shown = new Set(rows.filter(wasShown).map(({ record }) => record));
  const single = await deps.queries.byIds(idsWith(ASSIGNMENT_PREFIX));
  const bundled = await inParallel(AT_ONCE, idsWith(BUNDLE_PREFIX), async (id) => {
    const bundle = await createBundles(deps).records.load(id);
    return bundle === undefined ? [] : listedIn(deps, bundle);
  });
  const visible = await visibleTo(
    deps,
    lead,
    single,
    ({ id, state }) => shown.has(id) && state.item.security === undefined,
  );
  return [...visible, ...bundled.flat()];
}

const wasShown = ({ shown, hidden }: Notification): boolean => shown > 0 && hidden === undefined;

async function visibleTo(
  { access }: Deps,
  account: AccountId,
  all: readonly StoredAssignment[],
  isKnown: (stored: StoredAssignment) => boolean,
): Promise<readonly Assignment[]> {
  const visible = await inParallel(AT_ONCE, all, async (each) =>
    isKnown(each) || (await access.accessOf(subjectOf(each.state), account)) === 'yes' ? [each.state] : [],
  );
  return visible.flat();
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
