import { z } from 'zod';
import { APP, accountOf, handleOf, isAdmin } from '../cast';
import type { Day } from '../day-log';
import { present } from '../happening';
import { ask, call } from '../panel';
import { recordsIn } from '../records';
import { answer } from '../settings';
import type { Tally } from '../tally';
import { isOpen } from './editing';
import { gatherWork, isReleased } from './evidence';
import { type LiveTicket, liveTickets } from './log';
import { isAway } from './people';
import type { StoredAssignment } from './records';
import { poolNamed, rulesDuring, spaceAt } from './rules';

/**
 * The end of a routing day. Every earlier message counts as overlooked: people do only what My work shows them, and
 * finish what Jira has assigned to them. Then all routed work has a holder, or a list or Health shows its cause.
 * Only the judge, at the end of this file, reads the records.
 */

type Result = { readonly broken: readonly string[]; readonly tally: Tally };
type Count = (line: string) => void;

const HOUR_MS = 3_600_000;
/** People look at different times of three days, so that every shift has its turn, and again after a weekend. */
const HOURS_BETWEEN_ROUNDS = [0, 0, 5, 5, 5, 5, 5, 11, 11, 11, 11, 48, 24];
const INDEX_LAG_MS = 10_000;

const item = z.object({ workItemId: z.string(), round: z.number() });
const myWork = z.object({
  offers: z.array(item),
  leadTasks: z.array(item.extend({ isHidden: z.boolean().optional(), suggested: z.string().optional() })).default([]),
});
type MyWork = z.infer<typeof myWork> & { readonly handle: string };

const heldBack = z.array(z.object({ space: z.string(), rule: z.string().optional(), count: z.number() }));
type Health = z.infer<typeof heldBack>;

/** Adds the ending to a day's result. It closes work items, so it comes after every other promise. */
export async function withWorkEnding(day: Day, rest: (day: Day) => Promise<unknown>, result: Result): Promise<Result> {
  if (day.routing.tickets.length === 0) return result;
  const { sandbox, story } = day.stage;
  const tally = new Map(result.tally);
  const count: Count = (line) => tally.set(`ending: ${line}`, (tally.get(`ending: ${line}`) ?? 0) + 1);
  story.tell('from now on, people take only the work that their lists show');
  let unseen: readonly LeftWork[] = [];
  let listed: readonly LeftWork[] = [];
  for (const hours of HOURS_BETWEEN_ROUNDS) {
    sandbox.clock.advance(hours * HOUR_MS);
    await rest(day);
    sandbox.clock.advance(INDEX_LAG_MS);
    const left = leftWorkOf(day);
    const lists = left.length === 0 ? [] : await openLists(day);
    const health = left.length === 0 ? [] : await openHealth(day);
    listed = left.filter((work) => isInHealth(work, left, health) || isWithShutOutLead(work, lists));
    unseen = left.filter((work) => !listed.includes(work));
    if (unseen.length === 0) break;
    for (const list of lists) await workThrough(day, list, count);
    await rest(day);
    await finishWork(day);
  }
  for (const { kept } of listed) count(`routed work left on a list (${causeOf(kept)})`);
  const broken = unseen.map(({ ticket, kept }) => {
    story.detail(`the last record of ${ticket.titles[0]}: ${JSON.stringify(kept)}`);
    return `ending: ${ticket.titles[0]} has no holder (${causeOf(kept)}), although everyone did what their list shows`;
  });
  return { broken: [...result.broken, ...broken], tally };
}

const staffOf = (day: Day): readonly string[] => present(day).filter((handle) => !day.world.closing.has(handle));

const peopleAtWork = (day: Day): readonly string[] =>
  staffOf(day).filter((handle) => !isAway(day, handle, day.stage.now(), day.stage.now()));

async function openLists(day: Day): Promise<readonly MyWork[]> {
  const lists: MyWork[] = [];
  for (const handle of peopleAtWork(day)) {
    const told = await call(day.stage, { words: 'open My work', handle, functionKey: 'inbox/watch', payload: {} });
    if (!told.ok) throw new Error(`${handle} can't open My work: ${told.error}`);
    lists.push({ handle, ...z.object({ view: myWork }).parse(told.value).view });
  }
  return lists;
}

async function openHealth(day: Day): Promise<Health> {
  for (const accountId of staffOf(day).filter(isAdmin).map(accountOf)) {
    const request = { module: 'settings', functionKey: 'routing/held-back', accountId, payload: {} };
    const told = answer.parse(await day.stage.sandbox.invoke(request));
    if (told.ok) return heldBack.parse(told.value);
  }
  return [];
}

async function workThrough(day: Day, { handle, offers, leadTasks }: MyWork, count: Count): Promise<void> {
  async function act({ workItemId, round }: z.infer<typeof item>, action: object): Promise<boolean> {
    const payload = { action, workItemId, round, requestId: `request-${day.routing.asked.length}` };
    const words = `${JSON.stringify(action)} on ${workItemId} in My work`;
    const asked = await ask(day.stage, { words, handle, functionKey: 'assignments/act', payload });
    day.routing.asked.push(asked);
    return asked.answer?.ok === true;
  }

  for (const offer of offers) if (await act(offer, { type: 'accept' })) count('offer accepted from a list');
  for (const task of leadTasks.filter(({ isHidden }) => !isHidden)) {
    // The form says if a person can't take the work, and then the lead tries the next one.
    for (const to of [task.suggested ?? [], peopleAtWork(day).map(accountOf)].flat()) {
      if (!(await act(task, { type: 'assign', to, reason: 'chosen in My work' }))) continue;
      count('assignee chosen from a lead’s list');
      break;
    }
  }
}

const hasAbleHolder = (day: Day, { assignee = '', readers }: LiveTicket): boolean =>
  staffOf(day).includes(handleOf(assignee)) && readers.includes(assignee);

async function finishWork(day: Day): Promise<void> {
  for (const ticket of liveTickets(day).filter((each) => isOpen(each) && hasAbleHolder(day, each))) {
    const { id, titles, assignee = '' } = ticket;
    if (!peopleAtWork(day).includes(handleOf(assignee))) continue;
    day.stage.story.tell(`${handleOf(assignee)} finishes ${titles[0]}`);
    await day.stage.sandbox.jira.close(id, assignee);
  }
}

type LeftWork = { readonly ticket: LiveTicket; readonly kept: StoredAssignment };

function leftWorkOf(day: Day): readonly LeftWork[] {
  const unreleased = gatherWork(day, recordsIn(day.stage.sandbox)).cases.filter((each) => !isReleased(each));
  return liveTickets(day).flatMap((ticket) => {
    const kept = unreleased.find(({ id }) => id === ticket.id)?.kept;
    if (kept === undefined || !isRouted(kept) || waitsForDryRun(day, { ticket, kept })) return [];
    return isOpen(ticket) && !hasAbleHolder(day, ticket) ? [{ ticket, kept }] : [];
  });
}

/** A person can take work out of routing with a switch. Other promises check that someone did. */
const isRouted = ({ routing, search, withdrawn = '' }: StoredAssignment): boolean =>
  (routing ?? search) !== undefined && !['turned-off', 'shadow', 'no-rule'].includes(withdrawn);

/** Whether the work waits under "not yet" for a rule that is off or in shadow mode, which would ask no one either. */
function waitsForDryRun(day: Day, { ticket, kept }: LeftWork): boolean {
  const now = day.stage.now();
  const space = spaceAt(day, ticket, now);
  if (kept.search?.phase.type !== 'deferred' || space === undefined) return false;
  const [next] = rulesDuring(day, ticket, { ...space, rules: space.rules.filter(({ pool }) => pool) }, now, now);
  if (next === undefined) return true;
  return [next.mode, space.position.at(now), poolNamed(day, next.pool)?.position.at(now)].includes('shadow');
}

/** In the ending, no one edits a work item or changes who may open it. So Health has to count what waits for that. */
function isInHealth(work: LeftWork, left: readonly LeftWork[], health: Health): boolean {
  const line = healthLineOf(work);
  const alike = left.filter((other) => healthLineOf(other) === line);
  return health.some(({ space, rule = 'hidden', count }) => `${space} ${rule}` === line && count >= alike.length);
}

/** Baton knows only the space in which it last saw the work item. */
function healthLineOf({ ticket, kept }: LeftWork): string {
  const [space] = kept.item.key.split('-');
  return `${space} ${ticket.readers.includes(APP) ? kept.search?.phase.ruleName : 'hidden'}`;
}

/** Whether the work is listed, but only for leads who can't open it. */
function isWithShutOutLead({ ticket }: LeftWork, lists: readonly MyWork[]): boolean {
  const leads = lists.filter(({ leadTasks }) => leadTasks.some(({ workItemId }) => workItemId === ticket.id));
  return leads.length > 0 && leads.every(({ handle }) => !ticket.readers.includes(accountOf(handle)));
}

function causeOf({ search, postponed, write, holder }: StoredAssignment): string {
  if (postponed?.isHidden) return 'hidden from Baton';
  if (search !== undefined) return search.phase.obstacle ?? search.phase.type;
  if (write?.status === 'forbidden') return 'refused by Jira';
  return holder === undefined ? 'no search' : 'holder-gone';
}
