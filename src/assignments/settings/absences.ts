import { type RefusedAnswer, refused } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { addDays } from '../../base/time/dates';
import { resolveDayZone } from '../../messaging/delivery/reader-zone';
import { resolveDays, type ZonedAbsence } from '../../site/people/absence-days';
import { isActiveAbsence } from '../../site/people/core/absence';
import type { DelegationRule } from '../../site/people/core/delegation';
import { REFUSALS } from '../on-call/notify/refusals';
import type { Pool } from '../schema/pool-schema';
import type { SettingsDeps } from './deps';

/**
 * An absence that the person or a Jira admin enters applies everywhere. One that a lead enters applies only in the
 * pools that they lead, and can be entered only in a pool of the site. Each function that changes an absence returns a
 * refusal, or else undefined.
 */

/** `backOn` is the member's first day back. It is omitted when they are back, and so is `absence`. */
type AbsenceEntry = { readonly who: AccountId; readonly by: AccountId; readonly backOn?: string };
type AbsenceChange = Omit<AbsenceEntry, 'backOn'> & { readonly absence?: ZonedAbsence };

const OUT_OF_RANGE = refused('Choose a day that hasn’t begun for this person, within the next year.', 'backOn');
const HAS_DELEGATE = refused('This person has a delegate, so only they can change their absence.', 'person');
const ONLY_OWN = refused('In a space’s pool, only the person or a Jira admin can change an absence.', 'person');
const NOT_ENTERED_HERE = refused('You can end only an absence that a lead of this pool entered.', 'person');

/** Whether a lead entered this absence for this pool. */
export function isLeadsEntry({ pools, createdBy, person }: DelegationRule, { id, lead, space }: Pool): boolean {
  if (space !== undefined) return false;
  if (pools !== undefined) return pools.includes(id);
  // A lead who is an admin enters an absence for all pools, which is identified by its author.
  return createdBy === lead && createdBy !== person;
}

/** Enters or ends a member's absence. The caller has checked that `by` may edit the pool. */
export async function changeAbsence(
  deps: SettingsDeps,
  pool: Pool,
  { who, by, backOn }: AbsenceEntry,
): Promise<RefusedAnswer | undefined> {
  if (!(await deps.rights.checkAccountRights(by)).ok) return refused(REFUSALS['account-unknown']);
  const change = { who, by, absence: backOn === undefined ? undefined : await resolveAbsence(deps, pool, who, backOn) };
  const holdsEverywhere = by === who || (await deps.routingRights.isAdmin());
  if (holdsEverywhere) return changeEverywhere(deps, pool, change);
  return pool.space === undefined ? changeInOwnPools(deps, pool, change) : ONLY_OWN;
}

/** If the member's zone is unknown, their working hours are the best guess. */
async function resolveAbsence(deps: SettingsDeps, pool: Pool, who: AccountId, backOn: string): Promise<ZonedAbsence> {
  const hours = pool.people.find(({ id }) => id === who)?.hours ?? pool.hours;
  const timeZone = await resolveDayZone(deps, who, hours?.timeZone);
  return resolveDays({ lastDay: addDays(backOn, -1) }, timeZone, deps.clock.now());
}

async function changeEverywhere(
  { delegations, clock, absenceChanged }: SettingsDeps,
  pool: Pool,
  { who, by, absence }: AbsenceChange,
): Promise<RefusedAnswer | undefined> {
  // An admin must not change who decides approvals on a member's behalf.
  const rules = (await delegations.loadRules([who])).get(who) ?? [];
  if (rules.some((rule) => rule.to.length > 0 && isActiveAbsence(rule, clock.now()))) return HAS_DELEGATE;
  const result = await (absence === undefined
    ? delegations.setBack(who, by)
    : delegations.setAway(who, absence.until, by, { timeZone: absence.timeZone }));
  if (!result.ok) return result.error.type === 'faults' ? OUT_OF_RANGE : undefined;
  await absenceChanged(pool.id, { who, by, until: absence?.until });
  return undefined;
}

/** A lead can add anyone to a pool, so the person's own entries must not affect the outcome or the response. */
async function changeInOwnPools(
  { delegations, pools, absenceChanged }: SettingsDeps,
  pool: Pool,
  { who, by, absence }: AbsenceChange,
): Promise<RefusedAnswer | undefined> {
  const ledPools = (await pools.loadAll()).filter(({ lead }) => lead === by).map(({ id }) => id);
  const result = await (absence === undefined
    ? delegations.setBack(who, by, (rule) => isLeadsEntry(rule, pool))
    : delegations.setAway(who, absence.until, by, { pools: ledPools, timeZone: absence.timeZone }));
  if (!result.ok) return absence === undefined ? NOT_ENTERED_HERE : OUT_OF_RANGE;
  await absenceChanged(pool.id, { who, by, until: absence?.until });
  return undefined;
}
