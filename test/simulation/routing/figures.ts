import { z } from 'zod';
import type { Snapshot } from '../../../sandbox/documents';
import type { WorkItemView } from '../../../sandbox/jira/jira';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { APP, accountOf, handleOf, ITEMS, PEOPLE, slackOf, TEAMS } from '../cast';
import type { SentClick } from '../clicking';
import type { Day } from '../day-log';
import { openCopy, type SiteOptions } from '../ending/site';
import type { Deed, DeedKind, KnownPool, KnownRule, KnownWork, Setting } from '../figures/history';
import { watchJira } from '../figures/jira-log';
import { figurePromises } from '../figures/promise';
import { isFault } from '../panel';
import { withSeed } from '../repeatable';
import { lostEventsOf } from '../world-log';
import { sightsOf } from './evidence';
import {
  type Edit,
  isConfirmed,
  isFinal,
  isRepeat,
  type Pool,
  PROPERTY,
  type Space,
  switchesOf,
  type Ticket,
} from './log';
import { isPresent } from './people';
import type { PlannedRule } from './plan';
import { needsDailyCheck } from './promises/agreement';
import { poolNamed, rulesDuring, spaceAt } from './rules';

/** Tells the second computation of the figures what happened on a routing day. It plays on a copy of the site at rest. */

const DEFAULT_MORNING = 9 * 60;
/** By then, the daily comparison has found what lost events have hidden. */
const COMPARED_MS = 3 * DAY_MS;

export async function checkFigures(day: Day, atRest: Snapshot, options: SiteOptions): Promise<readonly string[]> {
  if (day.routing.tickets.length === 0) return [];
  return withSeed(options.seed, async () => {
    const { sandbox } = await openCopy(atRest, options);
    const restedAt = sandbox.clock.now();
    const { shown, written } = day.stage.jiraLog;
    const isEarlier = ({ at }: { at: number }) => at <= restedAt;
    const log = { shown: shown.filter(isEarlier), written: written.filter(isEarlier) };
    const channels = new Map(
      TEAMS.flatMap((team) =>
        PEOPLE.filter((handle) => isMember(sandbox, team, handle)).flatMap((handle) =>
          directChannelsOf(sandbox, team, handle).map((id) => [id, accountOf(handle)] as const),
        ),
      ),
    );
    const viewer = sandbox.jira.directory().people.find(({ admin, active }) => admin && active)?.accountId ?? '';
    const setting = { ...settingOf(day, restedAt), readerOf: (channel: string) => channels.get(channel) };
    const site = { sandbox: watchJira(sandbox, log), log, setting, viewer, mornings: morningsAfter(day, restedAt) };
    return figurePromises(site).finally(() => sandbox.close());
  });
}

type Slack = Pick<Day['stage']['sandbox'], 'slack'>;

const isMember = ({ slack }: Slack, team: string, handle: string): boolean =>
  slack
    .workspaces()
    .some(({ teamId, members }) => teamId === team && members.some(({ userId }) => userId === slackOf(handle, team)));

const directChannelsOf = ({ slack }: Slack, team: string, handle: string): readonly string[] =>
  slack
    .open({ team, user: slackOf(handle, team) })
    .conversations.flatMap(({ kind, id }) => (kind === 'dm' ? [id] : []));

/** Each pool's morning on the next day, and on the next Monday. */
function morningsAfter({ routing }: Day, at: number): readonly number[] {
  const tomorrow = at - (at % DAY_MS) + DAY_MS;
  const monday = tomorrow + ((8 - new Date(tomorrow).getUTCDay()) % 7) * DAY_MS;
  const times = [tomorrow, monday].flatMap((midnight) =>
    routing.pools.map(({ hours }) => midnight + (hours?.from ?? DEFAULT_MORNING) * MINUTE_MS),
  );
  return [...new Set(times)].sort((a, b) => a - b);
}

function settingOf(day: Day, restedAt: number): Omit<Setting, 'readerOf'> {
  const { routing, world, oversight } = day;
  const ticketOf = (id: string) => routing.tickets.find((each) => each.id === id);
  const spaceOf = ({ key }: WorkItemView) => routing.spaces.find((each) => key.startsWith(each.key));
  const storm = { from: 0, to: restedAt };
  const settingChanges = [...routing.pools, ...routing.spaces].flatMap(({ position }) => position.changes());
  return {
    pools: routing.pools.map((pool) => toKnownPool(day, pool, restedAt)),
    rules: routing.spaces.flatMap(({ rules }) => rules.map(toKnownRule)),
    work: [...routing.tickets.map((ticket) => toKnownWork(day, ticket, restedAt)), ...movedSubjects(day, restedAt)],
    troubles: [storm],
    storm,
    changes: [
      ...settingChanges,
      ...routing.pools.flatMap(({ members }) => members.changes()),
      ...[...world.active.values()].flatMap((each) => each.changes()),
      ...routing.absences.map(({ from }) => from),
      ...routing.endedShifts,
      ...oversight.replacements.map(({ requestedAt }) => requestedAt),
    ].filter((at) => at <= restedAt),
    isReachable: (person) => isActive(day, handleOf(person), restedAt),
    couldTake(person, pool, id, { from, to }) {
      const [ticket, handle] = [ticketOf(id), handleOf(person)];
      const canSee = (who: string) => ticket && !sightsOf(day, ticket, who, 0, restedAt).includes(false);
      const isMemberNow = poolNamed(day, pool)?.members.at(restedAt).includes(handle);
      return [canSee(handle), canSee(APP), isMemberNow, isPresent(day, handle, Math.min(from, day.begunAt), to)].every(
        Boolean,
      );
    },
    standingOf(item, now) {
      const isOff = (spaceOf(item)?.position.at(restedAt) ?? 'off') === 'off';
      if (isInDoubt(day, ticketOf(item.id), item, { restedAt, now, isOff })) return 'unsure';
      return isOff ? 'ignored' : 'followed';
    },
    waitsForOthers: (item) => spaceOf(item)?.waitingStatus === item.status,
    ruleFor: (item) => ruleFor(day, spaceOf(item), item, restedAt),
    heldBack: ({ id }) => heldBackFor(day, ticketOf(id), restedAt),
  };
}

type Moment = { readonly restedAt: number; readonly now: number; readonly isOff: boolean };

/** Whether Baton may not know the work item as Jira shows it. */
function isInDoubt(
  day: Day,
  ticket: Ticket | undefined,
  item: WorkItemView,
  { restedAt, now, isOff }: Moment,
): boolean {
  if (ticket === undefined || ticket.isOld) return (item.assignee ?? item.properties[PROPERTY]) !== undefined;
  if (needsDailyCheck(day, ticket) && now < restedAt + COMPARED_MS) return true;
  if (sightsOf(day, ticket, APP, 0, restedAt).includes(false)) return true;
  return !isOff && switchesOf(day, ticket, 0, restedAt).includes(false);
}

const toKnownRule = (rule: PlannedRule): KnownRule => ({
  ...rule,
  isOnCall: rule.strategy === 'on-call',
  suggests: rule.mode === 'suggest',
});

function ruleFor(
  day: Day,
  space: Space | undefined,
  { priority }: WorkItemView,
  at: number,
): ReturnType<Setting['ruleFor']> {
  const positionOf = ({ pool }: PlannedRule) => poolNamed(day, pool)?.position.at(at) ?? 'off';
  const rule = space?.rules.find(
    (each) => each.mode !== 'off' && positionOf(each) !== 'off' && (each.when.priority ?? priority) === priority,
  );
  return rule && { ...toKnownRule(rule), isLive: rule.mode !== 'shadow' && positionOf(rule) === 'on' };
}

const isActive = ({ world }: Day, handle: string, at: number): boolean => world.active.get(handle)?.at(at) === true;

const toKnownPool = (day: Day, { id, name, lead, capacity, hours, shifts, members }: Pool, at: number): KnownPool => ({
  id,
  name,
  capacity,
  hours,
  members: members.at(at).map(accountOf),
  formerMembers: PEOPLE.filter(
    (handle) => new Set(members.between(0, at).map((people) => people.includes(handle))).size > 1,
  ).map(accountOf),
  ownHours: new Map(Object.entries(shifts).map(([handle, own]) => [accountOf(handle), own])),
  spaces: day.routing.spaces
    .filter(
      ({ position, rules }) =>
        position.at(at) === 'on' && rules.some(({ pool, fallbackPool }) => [pool, fallbackPool].includes(name)),
    )
    .map(({ key }) => key),
  isLeadReachable: isActive(day, lead, at),
});

const isAlwaysOn = ({ routing }: Day, from: number, to: number): boolean =>
  [...routing.pools, ...routing.spaces].every(({ position }) =>
    position.between(from, to).every((each) => each === 'on'),
  );

function heldBackFor(day: Day, ticket: Ticket | undefined, at: number): ReturnType<Setting['heldBack']> {
  const space = ticket && spaceAt(day, ticket, at);
  if (ticket === undefined || space === undefined) return undefined;
  // An approval can end after the day.
  if (ticket.approval !== undefined) return {};
  if (rulesDuring(day, ticket, space, at, at).every(({ pool }) => pool !== undefined)) return undefined;
  const [next] = rulesDuring(day, ticket, { ...space, rules: space.rules.filter(({ pool }) => pool) }, at, at);
  const { isRoutedAtOnce, deeds } = toKnownWork(day, ticket, at);
  return isRoutedAtOnce && deeds.length === 0 && isAlwaysOn(day, 0, at) && next?.mode === 'automatic'
    ? { pool: next.pool }
    : {};
}

function toKnownWork(day: Day, ticket: Ticket, restedAt: number): KnownWork {
  const { id, titles, edits, approval, isOld } = ticket;
  const [creation, ...later] = edits;
  const createdAt = creation?.at ?? 0;
  const space = spaceAt(day, ticket, createdAt);
  const rules = space === undefined ? [] : rulesDuring(day, ticket, space, createdAt, createdAt);
  const isLive = rules.length > 0 && rules.every(({ mode }) => mode !== 'shadow');
  const firstShownAt = day.stage.jiraLog.shown.find((each) => each.id === id)?.at ?? restedAt;
  const isLost = creation?.isLost || lostEventsOf(day.stage, ticket).some((at) => at <= createdAt);
  const isHeard = !isLost && isAlwaysOn(day, 0, Math.min(firstShownAt, restedAt));
  const whenever = { from: createdAt, to: Number.POSITIVE_INFINITY };
  const unlogged: readonly Deed[] = [
    ...(approval || isOld || creation?.choice ? [{ ...whenever, kinds: ['edit'] } as const] : []),
    ...(isLost ? [{ ...whenever, to: restedAt + DAY_MS, kinds: ['drift'] } as const] : []),
  ];
  const deeds = [
    ...later.map((edit) => deedInJira(day, ticket, edit, restedAt)),
    ...deedsInBaton(day, ticket, restedAt),
    ...unlogged,
  ];
  const wasOutOfReach =
    edits.some(({ type }) => type === 'delete') || sightsOf(day, ticket, APP, 0, restedAt).includes(false);
  // A person who passes work on can name any pool.
  const mayBePassedOn = deedsInBaton(day, ticket, restedAt).some(({ kinds }) => kinds.join() !== 'accept');
  const pools = mayBePassedOn ? undefined : poolsByRule(day, ticket, restedAt);
  return { id, titles, createdAt, isRoutedAtOnce: isLive && isHeard, wasOutOfReach, pools, deeds };
}

/** The pools of each rule that has matched, in each space that the ticket was in. */
const poolsByRule = (day: Day, ticket: Ticket, at: number): readonly string[] =>
  day.routing.spaces
    .filter(({ key }) => ticket.space.between(0, at).includes(key))
    .flatMap((space) => rulesDuring(day, ticket, { ...space, rules: space.rules.filter(({ pool }) => pool) }, 0, at))
    .flatMap(({ pool, fallbackPool }) => [pool, fallbackPool].filter((name) => name !== undefined));

const UNHEARD: readonly Edit['type'][] = ['tamper', 'late-write', 'restrict'];

function deedInJira(day: Day, ticket: Ticket, { type, at, by, choice, isLost }: Edit, restedAt: number): Deed {
  const starts: readonly DeedKind[] = type === 'start' ? ['start', 'accept', 'choose'] : [];
  // A late write can look like a person's choice.
  const assigns: readonly DeedKind[] = choice || type === 'late-write' ? ['assign in Jira'] : [];
  const kinds = [...starts, ...assigns];
  const isHeard = !isLost && !UNHEARD.includes(type) && !sightsOf(day, ticket, APP, 0, restedAt).includes(false);
  return {
    from: at,
    to: isHeard ? restedAt : Number.POSITIVE_INFINITY,
    // An event that is held up for long is missed too.
    kinds: [...(kinds.length === 0 ? (['edit'] as const) : kinds), 'drift'],
    by: by && accountOf(by),
    isSure: isHeard && type !== 'move' && isAlwaysOn(day, 0, restedAt),
  };
}

/** What each command, button, and verb of the web API may count as. All others are edits. */
const COMMAND_KINDS: Readonly<Record<string, readonly DeedKind[]>> = {
  accept: ['accept'],
  'accept-all': ['accept'],
  decline: ['decline'],
  reassign: ['decline'],
  choose: ['accept', 'decline'],
  assign: ['choose', 'accept'],
  confirm: ['choose', 'accept'],
  'choose-other': ['choose', 'accept'],
  'take-over': ['choose', 'accept'],
};
const kindsOf = (command: string): readonly DeedKind[] => COMMAND_KINDS[command] ?? ['edit'];

const WITHOUT_EFFECT = /^(open|check-access|ask-to-cover|(accept|decline)-swap)/;
const WITH_FORM = ['reassign', 'choose', 'assign', 'choose-other', 'take-over'];
const panelAction = z.object({ action: z.object({ type: z.string() }) });

function deedsInBaton(day: Day, work: Pick<Ticket, 'id' | 'titles'>, restedAt: number): readonly Deed[] {
  const { routing, forms } = day;
  const onPanel = routing.asked
    .filter(({ where, answer }) => where?.id === work.id && (answer?.ok || isFault(answer)))
    .map(({ payload, handle, sentAt, answeredAt = restedAt, answer }) => ({
      kinds: kindsOf(panelAction.parse(payload).action.type),
      by: accountOf(handle),
      from: sentAt,
      to: answer?.ok ? answeredAt : restedAt,
      isSure: answer?.ok,
    }));
  const byScript = routing.calls
    .filter((call) => call.write.ticket === work.id && !isRepeat(call) && (isConfirmed(call) || !isFinal(call)))
    .map((call) => ({
      kinds: call.write.verb === 'reassign' ? (['edit'] as const) : kindsOf(call.write.verb),
      by: z.string().optional().parse(call.write.body.person),
      from: call.sentAt,
      to: restedAt,
      isSure: call.answer?.status === 200,
    }));
  const inSlack = [...routing.clicks, ...day.clicks]
    .filter((sent) => isAbout(sent, work) && !WITHOUT_EFFECT.test(sent.click.action))
    .filter(
      ({ click, sentAt }) =>
        !WITH_FORM.includes(click.action) ||
        forms.some((form) => form.handle === click.handle && form.sentAt >= sentAt),
    )
    .map(({ click, sentAt }) => ({
      kinds: kindsOf(click.action),
      by: accountOf(click.handle),
      from: sentAt,
      to: restedAt,
    }));
  return [...onPanel, ...byScript, ...inSlack].filter(({ from }) => from <= restedAt);
}

/** A message about several work items may only count some of them. */
function isAbout({ click: { on } }: SentClick, { id, titles }: Pick<Ticket, 'id' | 'titles'>): boolean {
  if (!/^(bdl|sch)-/.test(on.token ?? '')) return on.token?.startsWith(`asg-${id}`) === true;
  return on.versions().some(({ text }) => /And \d+ more/.test(text) || titles.some((title) => text.includes(title)));
}

/** An approval's work item is routed if it is moved or reopened. The log lacks its edits, so each change in Jira may be any. */
function movedSubjects(day: Day, restedAt: number): readonly KnownWork[] {
  return ITEMS.flatMap(({ id, title }) => {
    const changes = day.stage.jiraLog.shown.filter((each) => each.id === id && each.at <= restedAt);
    const kinds = ['edit', 'assign in Jira', 'drift'] as const;
    const edits = changes.map(({ at }) => ({ from: Math.min(at, day.begunAt), to: Number.POSITIVE_INFINITY, kinds }));
    const deeds = [...edits, ...deedsInBaton(day, { id, titles: [title] }, restedAt)];
    return changes.length === 0 ? [] : [{ id, titles: [title], createdAt: day.begunAt, isRoutedAtOnce: false, deeds }];
  });
}
