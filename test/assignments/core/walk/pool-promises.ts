import type { AccountId } from '../../../../src/base/shared/brand';
import type { Message } from './baton';
import type { Deeds } from './deeds';
import { isFirstPoolAboutToStart } from './excuses';
import type { Site } from './site';
import type { Turns } from './turns';

/** What Baton promises about ordinary work and its pools. Each function returns what is broken, if anything is. */

/** Baton's own choice is a member of a pool now, is there, and has room. Those who declined are asked last. */
export function findWrongPerson(site: Site, turns: Turns, { kind, to, at }: Message): string | undefined {
  const isChoice = (kind === 'offer' || kind === 'assigned') && !turns.named.has(to);
  if (!turns.isOrdinary || !isChoice) return undefined;
  const pool = site.poolOf(to);
  if (pool === undefined) return `${to} gets the work, but is in no pool.`;
  if (site.full.has(to)) return `${to} gets the work, but has no room.`;
  if (site.wasAway(to, at)) return `${to} gets the work, but is away.`;
  const colleague = turns.declined.has(to) ? findNewTaker(site, turns, site.membersOf(pool.id)) : undefined;
  return colleague && `${to} has declined, but is asked again before ${colleague}, who was never asked.`;
}

/** Work doesn't wait while someone who hasn't had their turn has room, in the rule's pool or in its fallback pool. */
export function findNeedlessWait(site: Site, turns: Turns, { isReleased }: Deeds): string | undefined {
  if (!turns.isLeftToRule || isReleased || turns.isWithSomeone) return undefined;
  const fallback = isFirstPoolAboutToStart(site) ? [] : site.fallbackMembers;
  const taker = findNewTaker(site, turns, [...site.membersOf('Support'), ...fallback]);
  return taker && `The work waits, although ${taker} has room.`;
}

const findNewTaker = (site: Site, { involved }: Turns, people: readonly AccountId[]): AccountId | undefined =>
  people.find((id) => !involved.has(id) && !site.full.has(id) && site.isAvailable(id, site.now));
