import type { Action } from '../actions/action';
import { catchUp } from '../catch-up';
import type { Day } from '../day-log';
import { acceptAtOnce } from './actions/answers';
import { decideApproval, requestApproval } from './actions/approvals';
import { customerReplies, endShift, raiseHeld } from './actions/attention';
import { createLate, prioritizeAccepted, prioritizeOffered, startAccepted, startOffered } from './actions/jira';
import { goAway, leadGoesAway, poolOn, spaceOn } from './actions/teams';

const LAST_ACTIONS: readonly (readonly [Action, chance: number])[] = [
  [spaceOn, 0.8],
  [poolOn, 0.8],
  [requestApproval, 0.6],
  [decideApproval, 0.8],
  [createLate, 1],
  [acceptAtOnce, 1],
  [prioritizeAccepted, 0.9],
  [createLate, 1],
  [acceptAtOnce, 0.6],
  [startAccepted, 0.7],
  [createLate, 1],
  [prioritizeOffered, 0.8],
  [startOffered, 0.4],
  [leadGoesAway, 0.5],
  [goAway, 0.4],
  [endShift, 0.5],
  [raiseHeld, 0.5],
  [customerReplies, 0.7],
];

/**
 * Ends a routing day with new work that people then leave alone. Earlier work is mostly closed or assigned by hand
 * before a shift ends or an offer times out.
 */
export async function playEvening(day: Day): Promise<void> {
  const { random, sandbox } = day.stage;
  for (const [action, chance] of LAST_ACTIONS) {
    if (!random.chance(chance) || !action.isPossible(day)) continue;
    sandbox.clock.advance(random.int(1, 900));
    await action.run(day);
    if (action === acceptAtOnce) await catchUp(day);
  }
}
