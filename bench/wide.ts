import type { Invocation } from '../sandbox/forge/meter';
import { aboutOf, isWaitedFor, MAX_SHARE, playTrial, shareOf } from '../test/journeys/wide/trial';
import { TRIALS } from '../test/journeys/wide/trials';
import { atMost, type Line, type Section } from './budget';
import { round } from './table';

const LISTED_FUNCTIONS = 10;

const secondsOf = (ms: number): number => round(ms / 1_000, 1);

/** Plays every trial of the wide site, with real durations and empty caches. */
export async function measureWideSite(): Promise<readonly Section[]> {
  const longest = new Map<string, Invocation>();
  const waits: Line[] = [];
  for (const trial of TRIALS) {
    const runs = await playTrial(trial);
    for (const run of runs) {
      const name = `${run.function} ${aboutOf(run)}`.trim();
      if (run.ms > (longest.get(name)?.ms ?? 0)) longest.set(name, run);
    }
    const waitMs = Math.max(0, ...runs.filter(isWaitedFor).map(({ ms }) => ms));
    if (trial.withinSeconds !== undefined) waits.push(atMost(trial.name, secondsOf(waitMs), trial.withinSeconds));
  }

  const fullest = [...longest].sort(([, one], [, other]) => shareOf(other) - shareOf(one)).slice(0, LISTED_FUNCTIONS);
  const shares = fullest.map(([name, run]) => {
    const percent = Math.round(shareOf(run) * 100);
    return atMost(name, percent, MAX_SHARE * 100, `${percent} (${secondsOf(run.ms)} of ${secondsOf(run.limitMs)} s)`);
  });
  return [
    { title: 'The wide site: percent of their time limit that the fullest functions use', lines: shares },
    { title: 'The wide site: seconds of the slowest call for a page', lines: waits },
  ];
}
