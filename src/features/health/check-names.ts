import type { Clock } from '../../base/ports';
import { isTimeUp } from '../../base/runtime/time-left';
import { unlessNewer } from '../../base/shared/newer-rows';
import { inChunks, inParallelUpTo, inSequence, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { UnmatchedNamesView } from './contract';

type Heading = Pick<UnmatchedNamesView, 'kind' | 'id' | 'name'>;

type NameCheck<Setting> = {
  headingOf(setting: Setting): Heading;
  /** Reads in a few calls what `check` will need for each of these. */
  prefetch(settings: readonly Setting[]): Promise<void>;
  check(setting: Setting): Promise<Omit<UnmatchedNamesView, keyof Heading>>;
};

/** As many spaces as one call can read. */
const PORTION_SIZE = 50;

/**
 * Checks an engine's definitions or routed spaces for Health. One is marked as unchecked if no time is left, or if it
 * depends on a row in a newer format.
 */
export async function checkNamesInTime<Setting>(
  clock: Clock,
  settings: readonly Setting[],
  { headingOf, prefetch, check }: NameCheck<Setting>,
): Promise<readonly UnmatchedNamesView[]> {
  const portions = await inSequence(inChunks(PORTION_SIZE, settings), async (portion) => {
    if (!isTimeUp(clock)) await unlessNewer(prefetch(portion));
    return inParallelUpTo(MANY_AT_ONCE, portion, async (setting) => {
      const findings = isTimeUp(clock) ? undefined : await unlessNewer(check(setting));
      return { ...headingOf(setting), ...(findings ?? { unmatched: [], isUnchecked: true }) };
    });
  });
  return portions.flat();
}
