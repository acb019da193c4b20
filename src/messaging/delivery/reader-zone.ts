import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { tryAfterPauseText } from '../../base/shared/pause';
import { clockTime, firstKnownZone } from '../../base/time/instant';
import type { PeopleServices } from './people';
import { createPreferences } from './preferences';

export type ReaderZoneDeps = Pick<Ports, 'store' | 'log'> & {
  people: Pick<PeopleServices, 'directory' | 'loadKnown' | 'profiles'>;
};

/**
 * The time zone of the reader's setting, Slack profile, or Atlassian profile. The lookup `cached` reads only the store,
 * so it works while Baton's calls to Atlassian are paused. Never throws, because a text in UTC is better than none.
 */
export async function resolveReaderZone(
  deps: ReaderZoneDeps,
  reader: AccountId | undefined,
  lookup: 'find' | 'cached',
): Promise<string | undefined> {
  if (reader === undefined) return undefined;
  const { directory, loadKnown, profiles } = deps.people;
  const find = lookup === 'find' ? directory.find : loadKnown;
  try {
    return firstKnownZone(
      (await createPreferences(deps).load(reader))?.timeZone ??
        (await find([reader])).get(reader)?.timeZone ??
        (await profiles.loadCached([reader]))[0]?.timeZone,
    );
  } catch (error) {
    deps.log.warn('people-lookup-failed', { people: 1, ...describeError(error) });
    return undefined;
  }
}

/** The zone of a day that is entered for the person. If theirs is unknown, it is the first usable guess, or UTC. */
export const resolveDayZone = async (
  deps: ReaderZoneDeps,
  person: AccountId,
  ...guesses: readonly (string | undefined)[]
): Promise<string> => firstKnownZone(await resolveReaderZone(deps, person, 'find'), ...guesses) ?? 'UTC';

/** Tells the reader, in their own time zone, when Baton's pause for Atlassian's quota ends. */
export async function describePause(
  deps: ReaderZoneDeps,
  reader: AccountId | undefined,
  until: Instant,
): Promise<string> {
  const timeZone = await resolveReaderZone(deps, reader, 'cached');
  return tryAfterPauseText(until, (at) => clockTime(at, timeZone));
}
