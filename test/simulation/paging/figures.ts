import { DAY_MS, HOUR_MS } from '../../../src/base/shared/durations';
import { account } from '../../support/help-desk';
import type { DeedKind, KnownPool, Setting } from '../figures/history';
import { figurePromises } from '../figures/promise';
import type { ActionName, Night } from './actions';
import { AGENTS, LEAD, ROTATION, SUPPORT, TITLE } from './site';

/** Tells the second computation of the figures what happened in a night. */

/** All that an action may count as. If it went through, it surely was the first, unless that is `choose`. */
const KINDS: Record<ActionName, readonly DeedKind[]> = {
  accepts: ['accept'],
  'passes it on': ['decline'],
  'names a colleague': ['decline'],
  'passes it to Support': ['decline'],
  'passes it to Platform': ['decline'],
  'declines through a script': ['edit', 'decline'],
  'reassigns it through a script': ['edit'],
  'releases it through a script': ['edit'],
  'leaves it unassigned': ['edit'],
  'hands it over': ['edit'],
  'routes it again': ['edit'],
  'takes it over': ['choose', 'accept'],
  'chooses an assignee': ['choose'],
  'assigns a colleague in Jira': ['assign in Jira'],
  'takes it in Jira': ['assign in Jira'],
  'unassigns it in Jira': ['assign in Jira'],
  'starts it': ['start', 'accept', 'choose'],
  'starts it for others': ['start'],
  'lets it wait for others': ['edit'],
  'sends it back': ['edit'],
  'resolves it': ['edit'],
  'reopens it': ['edit'],
  'raises it': ['edit'],
  'lowers it': ['edit'],
  'goes away with it': ['go away'],
  'goes away while asked': ['go away'],
};

/** Jira's event takes a moment to arrive. */
const EVENT_MS = 10_000;

/** `lagMs` is for how long a fault may keep the deed from Baton. */
export function noteDeed({ sandbox, seen }: Night, name: ActionName, by: string, from: number, lagMs: number): void {
  const span = { from, to: Math.max(sandbox.clock.now(), from + EVENT_MS) + lagMs };
  const kinds: readonly DeedKind[] = lagMs > 0 ? [...KINDS[name], 'drift'] : KINDS[name];
  seen.deeds.push({ ...span, kinds, by: account(by), isSure: true });
  if (lagMs > 0) seen.troubles.push(span);
}

const OFFICE_HOURS = { from: 9 * 60, to: 17 * 60, utcOffsetMs: HOUR_MS, skipsWeekends: true };
const DEFAULT_CAPACITY = 10;

export async function checkFigures(night: Night, id: string): Promise<readonly string[]> {
  const { sandbox, seen } = night;
  await night.turnOnSummaries();
  const soon = sandbox.clock.now() + HOUR_MS;
  const mornings = Array.from({ length: 8 }, (_, days) => soon - (soon % DAY_MS) + days * DAY_MS + 8 * HOUR_MS).filter(
    (at) => at > soon && new Date(at).getUTCDay() % 6 !== 0,
  );
  const monday = mornings.find((at) => new Date(at).getUTCDay() === 1);
  return figurePromises({
    sandbox,
    log: seen.jira,
    setting: settingOf(night, id),
    viewer: account(LEAD),
    mornings: mornings.filter((at, index) => index === 0 || at === monday),
  });
}

function settingOf({ sandbox, seen, plan, pools, absences, messages }: Night, id: string): Setting {
  const toPool = (name: keyof typeof pools, people: readonly string[], hasHours: boolean): KnownPool => ({
    id: pools[name],
    name,
    capacity: DEFAULT_CAPACITY,
    members: people.map(account),
    formerMembers: [],
    hours: hasHours ? OFFICE_HOURS : undefined,
    ownHours: new Map(),
    spaces: ['SHOP'],
    isLeadReachable: true,
  });
  const { created: createdAt = 0 } = sandbox.jira.workItem(id) ?? {};
  const incidents = {
    name: 'Rule 1',
    pool: 'Platform',
    fallbackPool: plan.fallsBackToSupport ? 'Support' : undefined,
    isOnCall: true,
    isLive: true,
  };
  const others = { name: 'Rule 2', pool: 'Support', isOnCall: false, isLive: plan.lastRule !== 'shadow' };
  const channels = new Map<string, string>();
  return {
    pools: [toPool('Platform', ROTATION, true), toPool('Support', SUPPORT, plan.supportHasHours)],
    rules: [incidents, others],
    work: [{ id, titles: [TITLE], createdAt, isRoutedAtOnce: true, deeds: seen.deeds }],
    troubles: seen.troubles,
    changes: absences.map(({ until }) => until),
    isReachable: () => true,
    readerOf(channel) {
      if (!channels.has(channel)) {
        for (const name of [...AGENTS, LEAD])
          for (const each of messages(name)) channels.set(each.channel, account(name));
      }
      return channels.get(channel);
    },
    couldTake: (person, _pool, _id, span) =>
      !absences.some(({ name, from, until }) => account(name) === person && from <= span.to && span.from < until),
    standingOf: () => 'followed',
    waitsForOthers: ({ statusCategory }) => plan.reviewMeans === 'waiting' && statusCategory === 'indeterminate',
    ruleFor: ({ priority }) => (priority === 'Highest' ? incidents : others),
    heldBack: () => undefined,
  };
}
