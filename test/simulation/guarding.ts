import { expect, it } from 'vitest';
import type { Action } from './actions/action';
import { playSeed } from './days';
import { type Tamper, tampered } from './defects';
import type { Plan } from './plan';
import type { Scenario } from './routing/scenario';

type App = Readonly<Record<string, unknown>>;
type Handler = (...args: unknown[]) => unknown;
export const isHandler = (value: unknown): value is Handler => typeof value === 'function';

/** A deliberate bug to inject into the real app. */
export type Defect = {
  /** Completes the test title "catches an app that …". */
  readonly name: string;
  /**
   * The first day that reveals the defect. Later days are tried too, because any code change alters what happens on a
   * day. A scenario needs none.
   */
  readonly from?: number;
  /** Matches the message of the broken promise that is expected to expose the defect. */
  readonly sign: RegExp;
  /** Actions to run more often in order to reveal a rare defect. */
  readonly often?: readonly Action[];
  /** Adapts the day's definitions so that they can reveal the defect. */
  readonly replan?: (plan: Plan) => Plan;
  /** Fixed steps that reveal the defect, in place of a random day. */
  readonly scenario?: Scenario;
  readonly stressesMessages?: boolean;
  readonly stressesLines?: boolean;
  readonly stressesSpaces?: boolean;
  readonly oversees?: boolean;
  readonly hasBursts?: boolean;
  /** Changes the app itself, or its outgoing calls. */
  readonly change: ((app: App) => App) | { readonly calls: Tamper };
};

const DAYS = 150;
/** A scenario leaves little to chance, such as who acts, so a longer search would not help. */
const SCENARIO_DAYS = 3;
/** If a defect takes more days than this to show up, update its `from`. */
const MANY_DAYS = 2;

/** Checks that the simulation catches each defect. A simulation that passes every app proves nothing. */
export const testDefects = (defects: readonly Defect[]): void =>
  it.for(defects)('catches an app that $name', async ({ name, from = 1, sign, change, ...options }) => {
    const real: App = (await import('../support/handlers')).handlers;
    const app = { ...real, ...(typeof change === 'function' ? change(real) : tampered(real, change.calls)) };
    const broken: string[] = [];
    const routes = options.scenario !== undefined;
    const end = from + (routes ? SCENARIO_DAYS : DAYS);
    let seed = from;
    for (; seed < end && !sign.test(broken.join('\n')); seed += 1) {
      broken.push(...(await playSeed(seed, { app, routes, stopsAt: sign, ...options })).broken);
    }

    expect(broken.join('\n')).toMatch(sign);
    if (seed - from > MANY_DAYS) process.stdout.write(`To save time, set from: ${seed - 1} for "${name}".\n`);
  });
