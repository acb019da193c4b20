import { type RefusedAnswer, refused } from '../../base/shared/answer';
import type { AccountId, Instant } from '../../base/shared/brand';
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

/** `until` is omitted when the member is back. */
type AbsenceChange = { readonly who: AccountId; readonly by: AccountId; readonly until?: Instant };

const OUT_OF_RANGE = refused('Choose a first day back within the next year.', 'until');
const HAS_DELEGATE = refused('This person has a delegate, so only they can change their absence.', 'person');
const ONLY_OWN = refused('In a space’s pool, only the person or a Jira admin can change an absence.', 'person');
const NOT_ENTERED_HERE = refused('You can end only an absence that a lead of this pool entered.', 'person');

/** Whether a lead entered this absence for this pool. */
export function isLeadsEntry({ pools, createdBy, person }: DelegationRule, { id, lead, space }: Pool): boolean {
  if (space !== undefined) return false;
  if (pools !== undefined) return pools.includes(id);
  // An absence whose pools were never recorded is identified by its author.
  return createdBy === lead && createdBy !== person;
}

/** Enters or ends a member's absence. The caller has checked that `by` may edit the pool. */
export async function changeAbsence(
  deps: SettingsDeps,
  pool: Pool,
  change: AbsenceChange,
): Promise<RefusedAnswer | undefined> {
  if (!(await deps.rights.checkAccountRights(change.by)).ok) return refused(REFUSALS['account-unknown']);
  const holdsEverywhere = change.by === change.who || (await deps.routingRights.isAdmin());
  if (holdsEverywhere) return changeEverywhere(deps, pool, change);
  return pool.space === undefined ? changeInOwnPools(deps, pool, change) : ONLY_OWN;
}

async function changeEverywhere(
  { delegations, clock, absenceChanged }: SettingsDeps,
  pool: Pool,
  change: AbsenceChange,
): Promise<RefusedAnswer | undefined> {
  const { who, by, until } = change;
  // An admin must not change who decides approvals on a member's behalf.
  const rules = (await delegations.loadRules([who])).get(who) ?? [];
  if (rules.some((rule) => rule.to.length > 0 && isActiveAbsence(rule, clock.now()))) return HAS_DELEGATE;
  const result = await (until === undefined ? delegations.setBack(who, by) : delegations.setAway(who, until, by));
  if (!result.ok) return result.error.type === 'faults' ? OUT_OF_RANGE : undefined;
  await absenceChanged(pool.id, change);
  return undefined;
}

/** A lead can add anyone to a pool, so the person's own entries must not affect the outcome or the response. */
async function changeInOwnPools(
  { delegations, pools, absenceChanged }: SettingsDeps,
  pool: Pool,
  change: AbsenceChange,
): Promise<RefusedAnswer | undefined> {
  const { who, by, until } = change;
  const ledPools = (await pools.loadAll()).filter(({ lead }) => lead === by).map(({ id }) => id);
  const result = await (until === undefined
    ? delegations.setBack(who, by, (rule) => isLeadsEntry(rule, pool))
    : delegations.setAway(who, until, by, { pools: ledPools }));
  if (!result.ok) return until === undefined ? NOT_ENTERED_HERE : OUT_OF_RANGE;
  await absenceChanged(pool.id, change);
  return undefined;
}
