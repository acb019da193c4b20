import { accountOf, emailOf, handleOf, PEOPLE } from '../../cast';
import { isMailed, isReplaced, postsOf, rowAt } from '../../promises/evidence';
import { isCutOff } from '../../promises/messages';
import { countPromise, isUnsure, mayBeMailed } from '../../promises/notices';
import type { StoredRow } from '../../records';
import { linkOf } from '../../slack-log';
import { ABOUT_WORK, type SeenMessage } from '../../slack-message';
import { straysAmong } from '../../strays';
import {
  brokenOf,
  inEachCase,
  isChoice,
  LAG_MS,
  sightsOf,
  type WorkCase,
  type WorkEvent,
  type WorkEvidence,
} from '../evidence';
import { mayHaveStandIn } from '../people';
import type { StoredAssignment } from '../records';

/** Each request reaches its recipient once, has buttons while it is open, and names only what its reader may see. */
export const workMessagePromises = (work: WorkEvidence, { isFinal }: { isFinal: boolean }): string[] => [
  ...inEachCase(work, 'asks', (each) => [
    ...each.events
      .filter((event) => isChoice(event) || event.type === 'escalated' || event.type === 'paged')
      .flatMap((event) => askPromises(each, event, work)),
    ...work.messages.flatMap((seen) => titlePromises(each, seen, work)),
  ]),
  ...work.messages
    .filter((seen) => !isCutOff(work.day, seen) || (isFinal && isInReachAgain(seen, work)))
    .flatMap((seen) =>
      buttonPromises(seen, work).map((text) => `asks: "${seen.headline}: ${seen.plan}" to ${seen.handle} ${text}`),
    ),
  ...PEOPLE.flatMap((handle) => [...countPromises(handle, work), ...mailPromises(handle, work)]),
  ...work.rows.flatMap((row) => {
    const posts = work.messages.filter((seen) => seen.versions()[0]?.text.includes(`"${row.key}"`));
    const copies = posts.length - straysAmong(work.day.stage.sandbox, posts);
    return copies > Math.max(1, postsOf(row)) ? [`asks: ${row.key} is in Slack ${copies} times`] : [];
  }),
];

/** Whether this is a direct message in a workspace that is connected again, in which case the app repairs it. */
const isInReachAgain = ({ team, channel }: SeenMessage, { day }: WorkEvidence): boolean =>
  !day.world.inChannel.has(channel) && linkOf(day.connectionChanges, team, { connected: true }) === 'alive';

const isAwaited = (kept: StoredAssignment | undefined, round: number): boolean =>
  kept?.search?.phase.round === round ||
  kept?.escalation?.round === round ||
  kept?.search?.paging?.pages.some((page) => page.round === round) === true;

const isHeld = (kept: StoredAssignment | undefined, round: number): boolean =>
  kept?.holder?.round === round && kept.closed === undefined;

type Ask = { readonly kept: StoredAssignment | undefined; readonly round: number };

/** Returns the requests that a notification covers: a single request, or every request in its bundle. */
function asksOf({ approvalId, round }: StoredRow, { assignments, bundles }: WorkEvidence): readonly Ask[] {
  const bundle = bundles.find(({ key }) => key === approvalId);
  if (bundle === undefined) return [{ kept: assignments.find(({ key }) => key === approvalId), round }];
  return bundle.members
    .filter(([, , stage]) => stage !== 'new')
    .map(([id, own]) => ({ kept: assignments.find(({ item }) => item.id === id), round: own }));
}

/** A question to the lead that another one replaces in the same instant is never sent. */
const isReplacedAtOnce = ({ type, at, sequence }: WorkEvent, events: readonly WorkEvent[]): boolean =>
  type === 'escalated' && events.slice(sequence).some((next) => next.type === type && next.at === at);

function askPromises({ kept, events }: WorkCase, event: WorkEvent, work: WorkEvidence): string[] {
  const { sequence, outcome, poolName } = event;
  const reader =
    outcome === 'suggested' ? work.day.routing.pools.find(({ name }) => name === poolName)?.lead : event.to;
  // A stand-in gets the suggestions of a lead who isn't there.
  const mayBeStandIn = outcome === 'suggested' && mayHaveStandIn(work.day, reader ?? '', event.at - LAG_MS, event.at);
  const rows = work.rows.filter(
    (row) =>
      row.kind === 'approval-request' &&
      !row.isCopy &&
      asksOf(row, work).some((ask) => ask.kept === kept && ask.round === sequence),
  );
  if (rows.length === 0 && isReplacedAtOnce(event, events)) return [];
  const readers = [reader, ...(event.others ?? [])];
  const recipients = new Set(rows.map(({ recipient = '' }) => handleOf(recipient)));
  const expected = mayBeStandIn ? Math.max(1, recipients.size) : readers.length;
  const isTold = rows.some(({ status, progress }) => status !== 'suppressed' || progress.reason === 'told-in-channel');
  const isNews = isAwaited(kept, sequence) || (outcome === 'assigned' && isHeld(kept, sequence));
  return brokenOf({
    [`entry ${sequence} has ${rows.length} notifications`]: rows.length !== expected || recipients.size !== expected,
    [`entry ${sequence} went to the wrong person`]:
      !mayBeStandIn && [...recipients].some((each) => !readers.includes(each)),
    [`${reader} was not told of entry ${sequence}`]: isNews && !isTold,
  });
}

const ANSWERS = ['accept', 'accept-all', 'confirm', 'assign'];

function buttonPromises(seen: SeenMessage, work: WorkEvidence): string[] {
  const row = rowAt({ records: work }, seen);
  if (!row?.kind.endsWith('request') || isReplaced(row, seen)) return [];
  const asks = asksOf(row, work);
  const isOpen = asks.some(({ kept, round }) => isAwaited(kept, round));
  const isOwn = asks.some(({ kept, round }) => isHeld(kept, round) && kept?.withdrawn !== 'turned-off');
  const mayAnswer = seen.buttons.some((id) => ANSWERS.includes(id));
  // A lead who was asked for an assignee can choose one for as long as nobody holds the work.
  const isUnassigned = asks.some(({ kept }) => kept?.search !== undefined && kept.holder === undefined);
  const mayStillAssign = isUnassigned && /^(Not assigned yet|(Urgent · )?Assignee needed)$/.test(seen.headline);
  // An assignee who hears that an edit has made their work urgent can accept it there, until someone has.
  const mayStillAccept =
    row.topic === 'misplaced' &&
    asks.some(({ kept }) => kept?.holder?.id === seen.handle && kept.search?.paging !== undefined);
  return brokenOf({
    'is obsolete, and still has buttons':
      !isOpen && !mayStillAssign && !mayStillAccept && (mayAnswer || (!isOwn && seen.buttons.includes('reassign'))),
    'is open, and has no buttons': isOpen && !mayAnswer && !seen.buttons.includes('check-access'),
  });
}

/** A message may rely on the router's access check for two minutes. */
const ACCESS_LAG_MS = 120_000 + LAG_MS;

function titlePromises(each: WorkCase, seen: SeenMessage, { day }: WorkEvidence): string[] {
  const versions = seen.versions();
  return each.titles.flatMap((title) => {
    const at = versions.find(({ text }) => text.includes(title))?.from;
    if (at === undefined) return [];
    const mayKnow = day.world.inChannel.has(seen.channel)
      ? day.world.limited
          .get(each.id)
          ?.between(at - ACCESS_LAG_MS, at)
          .includes(false)
      : sightsOf(day, each, seen.handle, at - ACCESS_LAG_MS, at).includes(true);
    return mayKnow ? [] : [`${seen.handle} in ${seen.channel}, who may not see it, is told the title ${title}`];
  });
}

/**
 * Checks that the person received as many messages as the rows record. Unconfirmed ones may or may not have arrived.
 */
function countPromises(handle: string, { rows, messages, day }: WorkEvidence): string[] {
  const own = rows.filter(({ recipient }) => recipient === accountOf(handle));
  const seen = messages.filter((each) => each.handle === handle);
  return countPromise(seen.length, {
    sure: own.reduce((sum, row) => sum + postsOf(row), 0),
    unsure: own.filter(isUnsure).length + straysAmong(day.stage.sandbox, seen),
    what: `messages about work to ${handle}`,
  });
}

/**
 * Checks that the person received as many emails as the rows record. Jira sends nothing if the reader lost access after
 * the app's check.
 */
function mailPromises(handle: string, { rows, cases, day }: WorkEvidence): string[] {
  const own = rows.filter(({ recipient }) => recipient === accountOf(handle));
  const mails = day.stage.sandbox.mail
    .all()
    .filter(({ to, subject }) => to.address === emailOf(handle) && ABOUT_WORK.test(subject))
    // The closing email of a reassigned approver has the same subject.
    .filter(({ text }) => !text.includes('This approval was reassigned'));
  const sure = own.filter((row) => {
    const at = row.sent?.at ?? 0;
    return (
      isMailed(row) &&
      !isUnsure(row) &&
      !cases.some((each) => sightsOf(day, each, handle, at - LAG_MS, at).includes(false))
    );
  }).length;
  const most = own.filter((row) => isMailed(row) || mayBeMailed(row)).length;
  return countPromise(mails.length, { sure, unsure: most - sure, what: `mails about work to ${handle}` });
}
