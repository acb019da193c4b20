import type { SandboxOptions } from '../../../sandbox/model';
import { DAY_MS, HOUR_MS } from '../../../src/base/shared/durations';
import { account } from '../../support/help-desk';
import { createJiraLog, watchJira } from '../figures/jira-log';
import { prepareOwnSite } from '../own-site';
import { createDayRandom } from '../random';
import { repeatably, withSeed } from '../repeatable';
import { createStory } from '../story';
import type { Outcome } from '../telling/site';
import { faultText } from '../weather';
import { ACTIONS, type Action, type ActionName, type Night, sceneOf } from './actions';
import { DOUBLED_TASKS, type Mishap, mishapOfEdit, mishapOfWait } from './faults';
import { checkFigures, noteDeed } from './figures';
import { BEFORE_CREATION, type Deed, isUrgent, needsYes, type Stretch, stretchAfter } from './incident';
import { OPENINGS, type Opening } from './openings';
import { checkAskedUntilYes, checkNoNeedlessPage, type Evidence } from './promises';
import { arrivalsAt, LEAD, openOnCallSite, planNight, REPORTER, SUPPORT, TITLE } from './site';

/** Each night has one incident on a site of its own. People do all kinds of things to it, and often no one answers. */

/** Every fourth day also has nights on call. Their openings take turns, so that six of those days have them all. */
export const NIGHTS_EVERY = 4;
const NIGHTS_PER_DAY = 3;
const ACTIONS_PER_NIGHT = 10;
/** Long enough to reach the lead. */
const SILENCE_MINUTES = 130;
/** Long enough for paging to run down, and to stay so. */
const LONG_SILENCE_MINUTES = 27 * 60;

const MAX_TOLD_CHARS = 120;

/** A `scenario` is one night that ends after its opening, in place of the day's own. */
type Options = { readonly app?: SandboxOptions['app']; readonly scenario?: Opening };

/** The work item, and all that people have done to it. */
type Incident = { readonly id: string; readonly stretches: Stretch[] };

export const judgeNights = (seed: number, { app, scenario }: Options = {}): Promise<Outcome> =>
  repeatably(seed, async () => {
    const random = createDayRandom(seed);
    const first = (Math.floor(seed / NIGHTS_EVERY) * NIGHTS_PER_DAY) % OPENINGS.length;
    const openings = scenario ? [scenario] : OPENINGS.slice(first, first + NIGHTS_PER_DAY);
    const broken: string[] = [];
    const tally = new Map<string, number>();
    const count = (kind: string, times = 1) => void tally.set(kind, (tally.get(kind) ?? 0) + times);

    for (const opening of openings) {
      const site = await openOnCallSite({ ...planNight(random), ...opening.plan }, { seed, app });
      const records = prepareOwnSite(site.sandbox);
      const seen = { jira: createJiraLog(), deeds: [], troubles: [] };
      watchJira(site.sandbox, seen.jira);
      const night = { ...site, random, count, absences: [], seen, log: createStory(() => site.sandbox.clock.now()) };
      const outcome = await play(night, opening, scenario === undefined).finally(() => site.sandbox.close());
      const checked = records.addTo({ broken: outcome, tally: new Map() });
      broken.push(...checked.broken);
      for (const [kind, times] of checked.tally) count(kind, times);
    }
    return { broken, tally };
  });

/** Returns the broken promises, followed by the night's story. */
async function play(night: Night, opening: Opening, goesOn: boolean): Promise<readonly string[]> {
  const { story, log, plan, absences } = night;
  log.tell(JSON.stringify(plan));
  const incident = await open(night, opening);
  await story.settle(SILENCE_MINUTES);
  if (goesOn) await playAtRandom(night, incident);

  const { stretches } = incident;
  const evidence = { plan, stretches, absences, arrivals: arrivalsAt(night), end: night.sandbox.clock.now() };
  for (const [index, stretch] of stretches.entries())
    countStretch(night, evidence, stretch, stretches[index + 1]?.from ?? evidence.end);
  const broken = [...checkAskedUntilYes(evidence), ...checkNoNeedlessPage(evidence).slice(0, 1)];
  // The days that pass for the summaries must not change the chances of the next night.
  broken.push(...(await withSeed(evidence.end, () => checkFigures(night, incident.id))));
  return broken.length === 0 ? [] : [...broken, storyOf(night, evidence)];
}

const latestOf = ({ stretches }: Incident): Stretch => stretches.at(-1) ?? BEFORE_CREATION;

async function open(night: Night, { created = {}, away = [], steps }: Opening): Promise<Incident> {
  const { sandbox, story, log } = night;
  for (const name of away) {
    log.tell(`${name} is away`);
    await night.type(name, 'away for 72 hours');
    night.absences.push({ name, from: 0, until: sandbox.clock.now() + 3 * DAY_MS });
  }

  const { priority = 'Highest', assignee, by = REPORTER } = created;
  log.tell(`${by} creates it as ${priority}, for ${assignee ?? 'no one'}`);
  const fields = { summary: TITLE, priority: { name: priority }, assignee: assignee && { id: account(assignee) } };
  const now = sandbox.clock.now();
  const deed = { isHighest: priority === 'Highest', takenBy: assignee === by ? by : undefined };
  const incident = { id: await night.create(fields, by), stretches: [stretchAfter(BEFORE_CREATION, deed, now, now)] };
  await story.settle(1);

  for (const step of steps) {
    if (typeof step === 'string') await act(night, incident, step);
    if (typeof step === 'object') await act(night, incident, step.action, { by: step.by });
    await story.settle(typeof step === 'number' ? step : 1);
  }
  return incident;
}

async function playAtRandom(night: Night, incident: Incident): Promise<void> {
  const { random, story, plan } = night;
  for (let done = 0; done < ACTIONS_PER_NIGHT; done += 1) {
    await actAtRandom(night, incident);
    if (needsYes(latestOf(incident)) && random.chance(0.15)) await waitThroughFault(night, incident);
    await story.settle(random.pick([1, 1, 3, plan.acceptMinutes + 3, 2 * plan.acceptMinutes + 5]));
  }
  const playsWholeDay = needsYes(latestOf(incident)) && random.chance(0.2);
  await story.settle(playsWholeDay ? LONG_SILENCE_MINUTES : SILENCE_MINUTES);
}

async function actAtRandom(night: Night, incident: Incident): Promise<void> {
  const { random } = night;
  const scene = sceneOf(night, incident.id, latestOf(incident));
  const possible = (Object.entries(ACTIONS) as [ActionName, Action][])
    .filter(([, { actors }]) => actors(scene).length > 0)
    .map(([name, action]) => ({ ...action, name }));
  const { name, isInJira } = random.weighted(possible);
  const mishap = isInJira ? mishapOfEdit(random) : DOUBLED_TASKS;
  await act(night, incident, name, { mishap: random.chance(0.4) ? mishap : undefined });
}

/** The fault strikes while Baton repeats its questions. */
async function waitThroughFault(night: Night, incident: Incident): Promise<void> {
  const { sandbox, story, log, plan } = night;
  const { fault, lagMs, kind } = mishapOfWait(night.random);
  log.tell(`! ${fault.at} ${faultText(fault)}`);
  const from = sandbox.clock.now();
  sandbox.faults.add([fault]);
  await story.settle(plan.acceptMinutes);
  night.count(kind, 1 - sandbox.faults.list().length);
  sandbox.faults.clear();
  const knownAt = sandbox.clock.now() + lagMs;
  incident.stretches.push(stretchAfter(latestOf(incident), {}, from, knownAt));
  night.seen.troubles.push({ from, to: knownAt });
  await night.until(knownAt);
}

/** No one else acts until Baton can have heard of the deed. Otherwise, it would be unclear whose deed stands. */
async function act(
  night: Night,
  incident: Incident,
  name: ActionName,
  { by, mishap }: { by?: string; mishap?: Mishap } = {},
): Promise<void> {
  const { sandbox, log, random } = night;
  const before = latestOf(incident);
  const scene = sceneOf(night, incident.id, before);
  const action: Action = ACTIONS[name];
  const actors = action.actors(scene).filter((each) => each === (by ?? each));
  if (actors.length === 0) return log.tell(`no one ${name}`);

  const { fault, lagMs = 0 } = mishap ?? {};
  const actor = random.pick(actors);
  log.tell(`${actor} ${name}${fault ? ` ! ${fault.at} ${faultText(fault)}` : ''}`);
  const from = sandbox.clock.now();
  sandbox.faults.add(fault ? [fault] : []);
  const deed = await action.run(scene, actor).finally(() => sandbox.faults.clear());
  if (deed === undefined) return;
  noteDeed(night, name, actor, from, lagMs);

  const stretch = stretchAfter(before, deed, from, from + lagMs);
  incident.stretches.push(stretch);
  countDeed(night, before, deed, stretch);
  if (mishap !== undefined) night.count(mishap.kind);
  await night.until(stretch.knownAt);
}

function countDeed({ count, plan }: Night, before: Stretch, { takenBy = '' }: Deed, after: Stretch): void {
  if (before.yes !== undefined && needsYes(after)) count('incident that lost its yes');
  const isFromFallback = plan.fallsBackToSupport && SUPPORT.includes(takenBy);
  if (needsYes(before) && isFromFallback) count('yes from a fallback pool');
}

function countStretch({ count }: Night, { arrivals }: Evidence, stretch: Stretch, until: number): void {
  const isLeadAsked = arrivals.some(({ to, at }) => to === LEAD && at >= stretch.from && at < until);
  if (needsYes(stretch) && isLeadAsked) count('unanswered incident that reached the lead');
  if (needsYes(stretch) && until > stretch.since + DAY_MS) count('incident whose paging ran down');
  if (until < stretch.from + HOUR_MS) return;
  if (stretch.yes !== undefined) count('hour in which an incident had a yes');
  if (!isUrgent(stretch)) count('hour in which an incident wasn’t urgent');
}

/** The lines begin with their times, so sorting puts the messages between the deeds. */
function storyOf({ log }: Night, { arrivals }: Evidence): string {
  let now = 0;
  const messages = createStory(() => now);
  for (const { to, at, words } of arrivals) {
    now = at;
    messages.tell(`    ${to} reads: ${words.slice(0, MAX_TOLD_CHARS)}`);
  }
  const timeIn = (line: string): string => line.slice(0, 'DD hh:mm:ss.sss'.length);
  return [log, messages]
    .flatMap((each) => each.text({ whole: true }).split('\n'))
    .sort((one, other) => timeIn(one).localeCompare(timeIn(other)))
    .join('\n');
}
