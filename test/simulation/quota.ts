import type { Invocation } from '../../sandbox/forge/meter';
import type { Sandbox } from '../../sandbox/sandbox';
import { createDayRandom } from './random';
import type { Operation } from './scheduler';
import type { Story } from './story';

/** `lastInvocation` is the number of the newest invocation at the time when Baton stored the pause. */
export type Pause = { readonly since: number; readonly until: number; readonly lastInvocation: number };

/** From when other sites left Baton few or no points, until the reset. */
export type Shortage = Pick<Pause, 'since' | 'until'>;

/** A separate random generator makes these choices, so that they don't affect the rest of the day. */
const SEED_MASK = 0x9a0;
const MINUTE = 60_000;
/** The chance, before each action, that other sites use up the quota or nearly so. */
const EXHAUST_CHANCE = 0.04;
/** The chance, before each action during a pause, that the clock jumps to the reset. */
const RESET_CHANCE = 0.03;

export const numberOf = ({ id }: Invocation): number => Number(id.replace(/\D/g, ''));

const namesQuotaRow = (request: unknown): boolean => JSON.stringify(request).includes('"key":"quota"');

/** On some days, other sites use up the quota of REST points for the rest of an hour. */
export function createQuotaTrouble(seed: number, isOn: boolean) {
  const random = createDayRandom(seed ^ SEED_MASK);
  const pauses: Pause[] = [];
  const shortages: Shortage[] = [];
  const isEmpty = ({ quota }: Sandbox): boolean => quota.state().remaining === 0;

  return {
    pauses,
    shortages,
    /** Such a day starts at any minute, so that its pauses last from a minute to an hour. */
    startOffsetMs: isOn ? random.int(0, 55) * MINUTE : 0,

    /** Returns the time to jump ahead by, if the day should go on after the reset. */
    beforeAction(sandbox: Sandbox, story: Story): number | undefined {
      if (!isOn) return undefined;
      const { quota, clock } = sandbox;
      if (isEmpty(sandbox)) return random.chance(RESET_CHANCE) ? quota.state().resetsAt - clock.now() : undefined;
      if (!random.chance(EXHAUST_CHANCE)) return undefined;
      quota.leave(random.pick([0, 0, 5, 40]));
      shortages.push({ since: clock.now(), until: quota.state().resetsAt });
      story.tell(`other sites leave ${quota.state().remaining} REST points`);
      return undefined;
    },

    /** An operation that asks for the quota while it is empty has hit a fault, even though it makes no call. */
    afterStoreCall(sandbox: Sandbox, request: unknown, operation: Operation | undefined): void {
      if (!isOn || !isEmpty(sandbox) || !namesQuotaRow(request)) return;
      operation?.faults.push('quota rate-limited');
      const until = sandbox.quota.state().resetsAt;
      const newest = sandbox.invocations().at(-1);
      if (pauses.at(-1)?.until === until || newest === undefined || !isStored(sandbox, until)) return;
      pauses.push({ since: sandbox.clock.now(), until, lastInvocation: numberOf(newest) });
    },

    /** Lets the app run until the reset, because a day isn't calm while its points are short. */
    async waitForReset(sandbox: Sandbox): Promise<void> {
      const { usedByOthers, resetsAt } = sandbox.quota.state();
      if (usedByOthers > 0) await sandbox.travel(resetsAt - sandbox.clock.now());
    },
  };
}

const isStored = ({ kvs, world }: Sandbox, until: number): boolean =>
  kvs
    .dump(world.site.installationId)
    .some(({ key, value }) => key === 'quota' && JSON.stringify(value).includes(`"emptyUntil":${until}`));
