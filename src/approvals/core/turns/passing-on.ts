import { type AccountId, accountsAmong, type Instant, type PersonId } from '../../../base/shared/brand';
import type { Approval } from '../model';
import type { ApprovalTurn } from './turn';
import { TURN_RULES } from './turn-rules';

/**
 * A turn passes on once none of its people is active and can open the subject. Its stand-ins then get the same turn,
 * but no right that they didn't have. `requesterCheck` holds what Baton last found out about these people.
 */

export type CheckedPerson = NonNullable<NonNullable<Approval['requesterCheck']>['people']>[number];

/** The turns of everyone who has the same thing to do. The first person is the one who is mainly responsible. */
export type TurnGroup = {
  readonly first: ApprovalTurn;
  readonly people: readonly AccountId[];
  readonly since: Instant;
};

/** Applies replacements to the turns that follow from people's roles, and adds the turns of stand-ins. */
export function withPassedOnTurns(approval: Approval, byRole: readonly ApprovalTurn[]): readonly ApprovalTurn[] {
  const turns = withSuccessors(approval, byRole);
  const standIns = approval.requesterCheck?.standIns;
  if (standIns === undefined) return turns;
  const abandoned = groupPassableTurns(approval, turns).filter((group) => isTurnAbandoned(approval, group));
  return [...turns, ...abandoned.flatMap((group) => standInTurns(group, standIns))];
}

/** A closed approval keeps the names of its requester and editors, so Replace everywhere moves only their turns. */
function withSuccessors(approval: Approval, turns: readonly ApprovalTurn[]): readonly ApprovalTurn[] {
  if (approval.status === 'pending' || approval.successors === undefined) return turns;
  const { successors } = approval;
  const result = [...turns];
  for (const [index, turn] of turns.entries()) {
    const who = successors.reduce<PersonId>((person, { from, to }) => (person === from ? to : person), turn.who);
    if (who !== turn.who && TURN_RULES[turn.task].passesOn)
      // The successor hasn't heard of the turn, so they get a notice even if their predecessor needed none.
      result[index] = { ...turn, who, isSilent: false, passed: { from: turn.who, to: 'successor' } };
  }
  // A successor may have had the same turn already.
  const ownFirst = result.toSorted((one, other) => Number('passed' in one) - Number('passed' in other));
  return result.filter((turn) => ownFirst.find((other) => isSameTask(turn, other) && other.who === turn.who) === turn);
}

function standInTurns({ first, people, since }: TurnGroup, standIns: readonly AccountId[]): readonly ApprovalTurn[] {
  const { task, step, key } = first;
  return standIns
    .filter((who) => !people.includes(who))
    .map((who) => ({ who, task, step, key, since, passed: { from: first.who, to: 'stand-in' } }));
}

/** Leaves out the turns that never pass on, and those of stand-ins. */
export function groupPassableTurns(approval: Approval, all: readonly ApprovalTurn[]): readonly TurnGroup[] {
  const turns = all.filter((turn) => turn.passed?.to !== 'stand-in' && mayPassOn(approval, turn));
  return turns.flatMap((first) => {
    if (turns.find((turn) => isSameTask(turn, first)) !== first) return [];
    const same = turns.filter((turn) => isSameTask(turn, first));
    // An email address has no account or access to check.
    const people = accountsAmong(same.map(({ who }) => who));
    return [{ first, people, since: Math.min(...same.map(({ since }) => since)) }];
  });
}

/** No one stands in for a turn that had begun when a person archived the approval. A later turn still passes on. */
function mayPassOn(approval: Approval, { task, since }: ApprovalTurn): boolean {
  const wasArchivedDuringTurn = approval.status !== 'pending' && since <= (approval.shelved?.at ?? 0);
  return TURN_RULES[task].passesOn && !wasArchivedDuringTurn && !approval.subjectDeleted;
}

const isSameTask = (one: ApprovalTurn, other: ApprovalTurn): boolean =>
  one.task === other.task && one.step === other.step && one.key === other.key;

export const lastCheckOf = ({ requesterCheck }: Approval, person: PersonId): CheckedPerson | undefined =>
  requesterCheck?.people?.find(({ id }) => id === person);

/** Whether a check during this turn has found that none of its people can act. */
export const isTurnAbandoned = (approval: Approval, { people, since }: TurnGroup): boolean =>
  (approval.requesterCheck?.at ?? 0) >= since &&
  people.every((id) => lastCheckOf(approval, id)?.obstacle !== undefined);

/** Whether the last check says if anyone can take this turn. It doesn't if the turn is newer, or has changed hands. */
export function isChecked(approval: Approval, group: TurnGroup): boolean {
  const { requesterCheck } = approval;
  if (requesterCheck === undefined || requesterCheck.at < group.since) return false;
  // Only in format 2 and earlier, a check can lack its list of people. It counts until the next regular check.
  if (requesterCheck.people === undefined) return true;
  const canAnyoneAct = requesterCheck.people.some(({ id, obstacle }) => !obstacle && group.people.includes(id));
  // A check that began during an earlier turn may have had no need to look for stand-ins.
  return canAnyoneAct || (isTurnAbandoned(approval, group) && requesterCheck.standIns !== undefined);
}
