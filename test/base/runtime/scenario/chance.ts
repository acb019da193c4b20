import { createRandom } from '../../../../sandbox/forge/random';

/** The number of times that each kind of failure occurs. */
export type FailureCounts = {
  /** Store calls that fail without any effect. */
  readonly storeErrors: number;
  /** Store calls and pushes that take effect but never respond. */
  readonly answersLost: number;
  readonly pushesFail: number;
  /** Tasks that are accepted but never delivered. */
  readonly pushesLost: number;
  readonly deliveredTwice: number;
  /** Transient or permanent refusals by Slack, Jira or the mail service. */
  readonly transientRefusals: number;
  readonly refusedForGood: number;
  /** Lost responses from Slack, Jira or the mail service. */
  readonly unseen: number;
  readonly deaths: number;
};
export type Failure = keyof FailureCounts;

export const NO_FAILURES: FailureCounts = {
  storeErrors: 0,
  answersLost: 0,
  pushesFail: 0,
  pushesLost: 0,
  deliveredTwice: 0,
  transientRefusals: 0,
  refusedForGood: 0,
  unseen: 0,
  deaths: 0,
};

const LIKELIHOOD = 0.06;

/** Derives the order of events and all failures from one seed. */
export function createChance(seed: number, failures: FailureCounts) {
  const random = createRandom(seed);
  const left = { ...failures };
  let calm = false;

  return {
    random,
    occurs(trouble: Failure): boolean {
      if (calm || left[trouble] === 0 || random() >= LIKELIHOOD) return false;
      left[trouble] -= 1;
      return true;
    },
    /** Stops all failures. */
    stopFailures() {
      calm = true;
    },
  };
}

export type Chance = ReturnType<typeof createChance>;
