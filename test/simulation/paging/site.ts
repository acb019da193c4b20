import type { SandboxOptions } from '../../../sandbox/model';
import type { SlackMessage } from '../../../sandbox/slack/model';
import { openApi } from '../../support/api-client';
import { account, berlin, OFFICE_HOURS, openHelpDesk } from '../../support/help-desk';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted } from '../../support/story';
import type { Random } from '../random';

/** Ana is on call, and Bert is her backup. Chloe's turn is next week. */
export const ROTATION = ['ana', 'bert', 'chloe'];
export const SUPPORT = ['dana', 'emil'];
export const AGENTS = [...ROTATION, ...SUPPORT];
export const LEAD = 'lea';
/** She is in no pool, and no one gives her work. */
export const REPORTER = 'eva';
export const TITLE = 'Checkout is down';

export const STARTS = {
  'Tuesday night': berlin(15, '02:00'),
  'Tuesday morning': berlin(15, '08:50'),
  'Tuesday afternoon': berlin(15, '14:00'),
  'Saturday night': berlin(19, '02:00'),
};
const QUIET_HOURS = { from: '22:00', to: '08:00', timeZone: 'Europe/Berlin' };
const SET_UP_MS = 10 * 60_000;
const IN_REVIEW = '10001';

/** The first rule asks the person on call about work of the highest priority. The second gives the rest to Support. */
export type Plan = {
  readonly start: keyof typeof STARTS;
  readonly acceptMinutes: number;
  readonly fallsBackToSupport: boolean;
  readonly supportHasHours: boolean;
  readonly lastRule: 'automatic' | 'shadow';
  readonly reviewMeans: 'started' | 'waiting';
};

export const planNight = (random: Random): Plan => ({
  start: random.pick(['Tuesday night', 'Tuesday morning', 'Tuesday afternoon', 'Saturday night', 'Saturday night']),
  acceptMinutes: random.pick([5, 10, 10, 30]),
  fallsBackToSupport: random.chance(0.4),
  supportHasHours: random.chance(0.7),
  lastRule: random.chance(0.2) ? 'shadow' : 'automatic',
  reviewMeans: random.pick(['started', 'waiting']),
});

export type Site = Awaited<ReturnType<typeof openOnCallSite>>;

export async function openOnCallSite(plan: Plan, options: SandboxOptions) {
  const desk = await openHelpDesk({ ...options, agents: AGENTS, startAt: STARTS[plan.start] - SET_UP_MS });
  const savePool = (name: string, members: readonly string[], hasHours: boolean, id?: string) =>
    desk.pool(
      {
        name,
        people: members.map((member) => ({ id: account(member) })),
        hours: hasHours ? OFFICE_HOURS : undefined,
        summaries: id === undefined ? 'off' : undefined,
      },
      id,
    );
  const pools = {
    Platform: await savePool('Platform', ROTATION, true),
    Support: await savePool('Support', SUPPORT, plan.supportHasHours),
  };
  const layers = [['ana', 'chloe'], ['bert']].map((names) => ({
    people: names.map(account),
    start: '2026-12-14',
    handOver: '09:00',
  }));
  const rotation = { timeZone: 'Europe/Berlin', layers };
  accepted(await desk.story.admin('schedule/save', { poolId: pools.Platform, rotation }));
  const incidents = {
    when: { op: 'is', fact: 'priority', values: ['Highest'] },
    pool: pools.Platform,
    strategy: 'on-call',
    acceptMinutes: plan.acceptMinutes,
    fallbackPool: plan.fallsBackToSupport ? pools.Support : undefined,
  };
  await desk.rules([incidents, { pool: pools.Support, mode: plan.lastRule, acceptMinutes: 60 }], {
    statusMap: plan.reviewMeans === 'waiting' ? { [IN_REVIEW]: 'waiting' } : {},
  });
  for (const name of [...AGENTS, LEAD]) accepted(await desk.call(name, 'quiet-hours/save', QUIET_HOURS));
  const api = await openApi(desk.story);
  await desk.until(STARTS[plan.start]);
  async function turnOnSummaries(): Promise<void> {
    await savePool('Platform', ROTATION, true, pools.Platform);
    await savePool('Support', SUPPORT, plan.supportHasHours, pools.Support);
  }
  return { ...desk, plan, pools, api, turnOnSummaries };
}

const inBerlin = (at: number): Date => new Date(at + 3_600_000);

export function isQuietAt(at: number): boolean {
  const hour = inBerlin(at).getUTCHours();
  return hour >= 22 || hour < 8;
}

export function worksAt({ supportHasHours }: Plan, name: string, at: number): boolean {
  if (SUPPORT.includes(name) && !supportHasHours) return true;
  const [weekday, hour] = [inBerlin(at).getUTCDay(), inBerlin(at).getUTCHours()];
  return weekday >= 1 && weekday <= 5 && hour >= 9 && hour < 17;
}

/** A message as it arrived. A question has a button with which its reader can take the work. */
export type Arrival = {
  readonly to: string;
  readonly at: number;
  readonly words: string;
  readonly kind: 'offer' | 'question to the lead' | 'notice';
};

function kindOf(actions: readonly string[]): Arrival['kind'] {
  if (actions.includes('accept')) return 'offer';
  return actions.includes('take-over') ? 'question to the lead' : 'notice';
}

export const arrivalsAt = (site: Site): readonly Arrival[] =>
  [...AGENTS, LEAD]
    .flatMap((to) =>
      site.messages(to).map((message) => {
        const first = message.history[0] ?? message;
        const words = wordsOf(first).replaceAll('\n', ' ');
        return { to, at: message.postedAt, words, kind: kindOf(actionsOf(first)) };
      }),
    )
    .filter(({ words }) => words.includes(TITLE))
    .sort((one, other) => one.at - other.at);

/** The person's newest message that still has this button. */
export const messageWith = (site: Site, name: string, button: string): SlackMessage | undefined =>
  site.messages(name).findLast((message) => actionsOf(message).includes(button));
