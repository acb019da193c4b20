import type { AssignmentAction } from '../../../src/app/contract';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { account, slackUser } from '../../support/help-desk';
import { TEAM } from '../../support/story';
import type { Deed as LoggedDeed, Span } from '../figures/history';
import type { JiraLog } from '../figures/jira-log';
import type { PAGING_KINDS } from '../own-site-tally';
import type { Random } from '../random';
import type { Story } from '../story';
import { type Deed, type Facts, isOpen } from './incident';
import type { Absence } from './promises';
import { AGENTS, LEAD, messageWith, REPORTER, type Site } from './site';

export type Night = Site & {
  readonly random: Random;
  readonly log: Story;
  readonly absences: Absence[];
  /** What the second computation of the figures goes by. */
  readonly seen: { readonly jira: JiraLog; readonly deeds: LoggedDeed[]; readonly troubles: Span[] };
  count(kind: (typeof PAGING_KINDS)[number][0], times?: number): void;
};

/** What people see before they act. `asked` are those with a button to accept, and `holder` is Jira's assignee. */
export type Scene = Facts & {
  readonly night: Night;
  readonly id: string;
  readonly holder: string | undefined;
  readonly asked: readonly string[];
  /** The agents who aren't away. */
  readonly present: readonly string[];
};

export type Action = {
  readonly weight: number;
  /** Baton hears of the action through an event of Jira. */
  readonly isInJira?: true;
  /** The people who could do it now. */
  actors(scene: Scene): readonly string[];
  /** Returns undefined if Baton has refused. */
  run(scene: Scene, by: string): Promise<Deed | undefined>;
};

type Surface = 'Slack' | 'the panel' | 'the web API';
type Destination = { readonly to?: string; readonly pool?: keyof Site['pools'] };

const REASON = 'Not my area';

const holderOf = ({ holder, present }: Scene): readonly string[] =>
  [...present, LEAD].filter((name) => name === holder);
const colleaguesOf = ({ present, holder }: Scene, by: string): readonly string[] =>
  [...present, LEAD].filter((name) => name !== by && name !== holder);
const colleagueOf = (scene: Scene, by: string): string => scene.night.random.pick(colleaguesOf(scene, by));
/** If everyone else is away, there is no one to name. */
const namingColleague = (action: Action): Action => ({
  ...action,
  actors: (scene) => action.actors(scene).filter((by) => colleaguesOf(scene, by).length > 0),
});
const whileOpen =
  (actors: Action['actors']): Action['actors'] =>
  (scene) =>
    isOpen(scene) ? actors(scene) : [];
const reporterIf =
  (fits: (scene: Scene) => boolean): Action['actors'] =>
  (scene) =>
    fits(scene) ? [REPORTER] : [];

function chooseSurface({ night }: Scene, surfaces: readonly Surface[]): Surface {
  const surface = night.random.pick(surfaces);
  night.log.tell(`  through ${surface}`);
  night.count(`act on an incident through ${surface}`);
  return surface;
}

async function inPanel({ night, id }: Scene, by: string, action: AssignmentAction): Promise<boolean> {
  const answer = await night.act(id, by, action);
  if (!answer.ok) night.log.tell(`  refused: ${answer.error}`);
  return answer.ok;
}

async function byScript({ night, id }: Scene, verb: string, body: object): Promise<boolean> {
  const { error } = await night.after(night.api.post(`/v1/assignments/asg-${id}/${verb}`, body));
  if (error) night.log.tell(`  refused: ${error.message}`);
  return error === undefined;
}

async function click({ night }: Scene, by: string, actionId: string): Promise<void> {
  const { channel = '', ts = '' } = messageWith(night, by, actionId) ?? {};
  await night.after(night.sandbox.slack.click({ team: TEAM, channel, ts, user: slackUser(by), actionId }));
}

const CONFIRMATION = /^You(’re now| asked| assigned| took over| accepted)/;

/** Baton confirms or refuses in a message that only this person sees. */
async function inForm(scene: Scene, by: string, button: string, fill?: (form: string) => object): Promise<boolean> {
  const { night } = scene;
  const screen = () => night.sandbox.slack.open({ team: TEAM, user: slackUser(by) });
  const replies = () =>
    screen()
      .conversations.flatMap(({ messages }) => messages)
      .filter(({ ephemeralTo }) => ephemeralTo !== undefined)
      .sort((one, other) => one.postedAt - other.postedAt);
  const known = replies().length;
  await click(scene, by, button);
  const form = JSON.stringify(screen().views.at(-1)?.blocks ?? []);
  if (form.includes('"input"')) await night.submit(by, { reason: REASON, ...fill?.(form) });
  // A form that is refused at once stays open.
  const refusedForm = screen().views.findLast(({ submit }) => submit !== undefined);
  if (refusedForm !== undefined) await night.sandbox.slack.close({ viewId: refusedForm.id, user: slackUser(by) });
  const reply = replies()[known]?.text ?? 'no reply';
  const isConfirmed = CONFIRMATION.test(reply);
  if (!isConfirmed) night.log.tell(`  refused: ${reply}`);
  return isConfirmed;
}

/** An answer to an open question is a yes, whatever Baton replies. */
async function accept(scene: Scene, by: string): Promise<Deed> {
  const surface = chooseSurface(scene, ['Slack', 'the panel', 'the web API']);
  if (surface === 'Slack') await click(scene, by, 'accept');
  if (surface === 'the panel') await inPanel(scene, by, { type: 'accept' });
  if (surface === 'the web API') await byScript(scene, 'accept', { person: account(by) });
  return { takenBy: by };
}

/** Returns where the work went, or undefined if Baton has refused. */
async function reassign(scene: Scene, by: string, { to, pool }: Destination): Promise<Destination | undefined> {
  const { night } = scene;
  night.log.tell(`  to ${to ?? pool ?? 'the next person'}`);
  const poolId = pool && night.pools[pool];
  const hasButton = messageWith(night, by, 'reassign') !== undefined;
  if (chooseSurface(scene, hasButton ? ['Slack', 'the panel'] : ['the panel']) === 'the panel') {
    const isDone = await inPanel(scene, by, { type: 'reassign', to: to && account(to), pool: poolId, reason: REASON });
    return isDone ? { to, pool } : undefined;
  }

  // For the pool that the work is in, Slack's form has only its preselected "Next person".
  let isListed = false;
  const isDone = await inForm(scene, by, 'reassign', (form) => {
    isListed = form.includes(`pool:${poolId}`);
    return { ...(to && { other: slackUser(to) }), ...(isListed && { who: `pool:${poolId}` }) };
  });
  return isDone ? { to, pool: isListed ? pool : undefined } : undefined;
}

/** A person who is asked, or has the work, passes it on. */
const passing = (weight: number, destinationFor: (scene: Scene, by: string) => Destination): Action => ({
  weight,
  actors: whileOpen((scene) => (scene.asked.length > 0 ? scene.asked : holderOf(scene))),
  async run(scene, by) {
    const destination = await reassign(scene, by, destinationFor(scene, by));
    if (destination === undefined) return undefined;
    const isDecline = scene.asked.includes(by) && (destination.to ?? destination.pool) === undefined;
    return { endsYes: by === scene.yes, isPassedOn: !isDecline };
  },
});

const inJira = (
  weight: number,
  actors: Action['actors'],
  edit: (jira: Site['sandbox']['jira'], id: string, by: string) => Promise<unknown>,
  deedOf: (scene: Scene, by: string) => Deed,
): Action => ({
  weight,
  isInJira: true,
  actors,
  async run(scene, by) {
    await edit(scene.night.sandbox.jira, scene.id, account(by));
    return deedOf(scene, by);
  },
});

const prioritizing = (weight: number, name: 'Highest' | 'Medium'): Action =>
  inJira(
    weight,
    whileOpen((scene) => (scene.isHighest === (name === 'Highest') ? [] : [REPORTER, ...holderOf(scene)])),
    (jira, id, by) => jira.edit(id, { fields: { priority: { name } } }, by),
    () => ({ isHighest: name === 'Highest' }),
  );

const movingToReview = (weight: number, means: 'started' | 'waiting', actors: Action['actors']): Action =>
  inJira(
    weight,
    (scene) => (scene.status === 'to do' && scene.night.plan.reviewMeans === means ? actors(scene) : []),
    (jira, id, by) => jira.start(id, by),
    (_, by) => ({ status: means, takenBy: by === REPORTER ? undefined : by }),
  );

const goingAway = (weight: number, actors: Action['actors']): Action => ({
  weight,
  actors: (scene) => actors(scene).filter((name) => name !== LEAD),
  async run({ night, yes }, by) {
    const hours = night.random.pick([3, 72]);
    const from = night.sandbox.clock.now();
    night.log.tell(`  for ${hours} hours`);
    await night.type(by, `away for ${hours} hours`);
    night.absences.push({ name: by, from: night.sandbox.clock.now(), until: from + hours * HOUR_MS });
    return { endsYes: by === yes };
  },
});

/** Each name continues a sentence that begins with a person. */
export const ACTIONS = {
  accepts: { weight: 8, actors: ({ asked }) => asked, run: accept },
  'passes it on': passing(4, () => ({})),
  'names a colleague': namingColleague(passing(4, (scene, by) => ({ to: colleagueOf(scene, by) }))),
  'passes it to Support': passing(3, () => ({ pool: 'Support' })),
  'passes it to Platform': passing(2, () => ({ pool: 'Platform' })),
  'declines through a script': {
    weight: 2,
    actors: ({ asked }) => asked,
    run: async (scene, by) => ((await byScript(scene, 'decline', { person: account(by) })) ? {} : undefined),
  },
  'reassigns it through a script': namingColleague({
    weight: 2,
    actors: reporterIf(isOpen),
    async run(scene, by) {
      const to = colleagueOf(scene, by);
      scene.night.log.tell(`  to ${to}`);
      return (await byScript(scene, 'reassign', { to: account(to), reason: REASON }))
        ? { isPassedOn: true }
        : undefined;
    },
  }),
  'releases it through a script': {
    weight: 1,
    actors: reporterIf((scene) => isOpen(scene) && (scene.holder !== undefined || scene.asked.length > 0)),
    run: async (scene) => ((await byScript(scene, 'release', { reason: REASON })) ? { isReleased: true } : undefined),
  },
  'leaves it unassigned': {
    weight: 2,
    actors: ({ night }) => (messageWith(night, LEAD, 'leave-unassigned') ? [LEAD] : []),
    run: (scene, by) => click(scene, by, 'leave-unassigned').then(() => ({ isReleased: true })),
  },
  'hands it over': {
    weight: 4,
    actors: (scene) => holderOf(scene).filter((name) => messageWith(scene.night, name, 'hand-over')),
    run: (scene, by) => click(scene, by, 'hand-over').then(() => ({ endsYes: true, isPassedOn: true })),
  },
  'routes it again': {
    weight: 1,
    actors: reporterIf(({ status, yes }) => status === 'to do' && yes === undefined),
    run: async (scene, by) => ((await inPanel(scene, by, { type: 'route-again' })) ? { isPassedOn: true } : undefined),
  },
  'takes it over': {
    weight: 2,
    actors: whileOpen(({ present, holder }) => [...present, LEAD].filter((name) => name !== holder)),
    async run(scene, by) {
      const isDone = messageWith(scene.night, by, 'take-over')
        ? await inForm(scene, by, 'take-over')
        : await inPanel(scene, by, { type: 'take-over', reason: REASON });
      return isDone ? { takenBy: by } : undefined;
    },
  },
  'chooses an assignee': namingColleague({
    weight: 3,
    actors: whileOpen(() => [LEAD]),
    async run(scene, by) {
      const to = colleagueOf(scene, by);
      scene.night.log.tell(`  ${to}`);
      const isDone = messageWith(scene.night, by, 'assign')
        ? await inForm(scene, by, 'assign', () => ({ other: slackUser(to) }))
        : await inPanel(scene, by, { type: 'assign', to: account(to), reason: REASON });
      return isDone ? { endsYes: true, isPassedOn: true } : undefined;
    },
  }),
  'assigns a colleague in Jira': namingColleague({
    weight: 4,
    isInJira: true,
    actors: whileOpen((scene) => [REPORTER, ...holderOf(scene)]),
    async run(scene, by) {
      const to = colleagueOf(scene, by);
      scene.night.log.tell(`  ${to}`);
      await scene.night.sandbox.jira.assign(scene.id, account(to), account(by));
      return { endsYes: true, isPassedOn: true };
    },
  }),
  'takes it in Jira': inJira(
    2,
    whileOpen(({ present, holder }) => present.filter((name) => name !== holder)),
    (jira, id, by) => jira.assign(id, by, by),
    (_, by) => ({ takenBy: by }),
  ),
  'unassigns it in Jira': inJira(
    4,
    whileOpen((scene) => (scene.holder === undefined ? [] : [REPORTER, ...holderOf(scene)])),
    (jira, id, by) => jira.assign(id, undefined, by),
    () => ({ endsYes: true }),
  ),
  'starts it': movingToReview(4, 'started', (scene) => [...holderOf(scene), ...scene.asked]),
  'starts it for others': movingToReview(2, 'started', () => [REPORTER]),
  'lets it wait for others': movingToReview(4, 'waiting', () => [REPORTER]),
  'sends it back': inJira(
    8,
    reporterIf(({ status }) => status === 'waiting' || status === 'started'),
    (jira, id, by) => jira.reopen(id, by),
    () => ({ status: 'to do' }),
  ),
  'resolves it': inJira(
    3,
    whileOpen((scene) => (holderOf(scene).length > 0 ? holderOf(scene) : [REPORTER])),
    (jira, id, by) => jira.close(id, by),
    () => ({ status: 'resolved' }),
  ),
  'reopens it': inJira(
    20,
    reporterIf((scene) => !isOpen(scene)),
    (jira, id, by) => jira.reopen(id, by),
    () => ({ status: 'to do' }),
  ),
  'raises it': prioritizing(16, 'Highest'),
  'lowers it': prioritizing(3, 'Medium'),
  'goes away with it': goingAway(3, holderOf),
  'goes away while asked': goingAway(2, ({ asked }) => asked),
} satisfies Record<string, Action>;

export type ActionName = keyof typeof ACTIONS;

export function sceneOf(night: Night, id: string, facts: Facts): Scene {
  const now = night.sandbox.clock.now();
  const present = AGENTS.filter((agent) => !night.absences.some(({ name, until }) => name === agent && now < until));
  const asked = [...present, LEAD].filter((name) => messageWith(night, name, 'accept') !== undefined);
  return { ...facts, night, id, present, asked, holder: night.assignee(id) };
}
