import { isSameName } from '../../../../base/shared/names';
import { err, ok, type Result } from '../../../../base/shared/result';
import type { Effect } from '../model';
import type { Obstacle } from './obstacles';
import { type ActionOutcome, outcomeInName } from './transition-names';

/** Chooses the transition for an action that changes a work item's status. Baton never guesses between two. */

export type Move = Extract<Effect, { type: 'transition' }>;

type Status = { readonly id?: string; readonly name?: string };

/** A transition out of the work item's status. `isAvailable` is false if a condition hides it from Baton. */
export type Transition = { readonly name?: string; readonly to?: Status; readonly isAvailable?: boolean };

/** `among` are the transitions that the obstacle is about, for an admin to choose from or to repair. */
export type NoTransition<T> = {
  readonly obstacle: Extract<
    Obstacle,
    'no-such-transition' | 'no-such-via' | 'transition-hidden' | 'several-transitions' | 'transition-contradicts'
  >;
  readonly among: readonly T[];
};

/** `all` must include the hidden transitions, because the only one that Baton may take can be the wrong one. */
export function chooseTransition<T extends Transition>(
  all: readonly T[],
  move: Move,
  outcome: ActionOutcome | undefined,
): Result<T, NoTransition<T>> {
  const toTarget = all.filter(({ to }) => isTarget(move, to));
  if (toTarget.length === 0) return err({ obstacle: 'no-such-transition', among: [] });

  const wanted = move.via === undefined ? toTarget : toTarget.filter(({ name }) => hasName(name, move.via));
  if (wanted.length === 0) return err({ obstacle: 'no-such-via', among: toTarget });

  const available = wanted.filter(isAvailable);
  if (available.length === 0) return err({ obstacle: 'transition-hidden', among: wanted });

  const chosen = move.via === undefined ? obviousAmong(wanted, outcome) : onlyOne(available);
  if (chosen === undefined) return err({ obstacle: 'several-transitions', among: wanted });
  if (move.via === undefined && contradicts(chosen, outcome))
    return err({ obstacle: 'transition-contradicts', among: [chosen] });
  return ok(chosen);
}

/** Of several ways, the one that is named after its status is the usual end of work, which a rejection isn't. */
function obviousAmong<T extends Transition>(ways: readonly T[], outcome: ActionOutcome | undefined): T | undefined {
  if (ways.length === 1) return ways[0];
  return outcome === 'rejected' ? undefined : onlyOne(ways.filter(isAvailable).filter(isNamedAfterItsStatus));
}

/** "Cancel" doesn't contradict an approval if it leads to Cancelled, because the action asks for that status. */
function contradicts({ name, to }: Transition, outcome: ActionOutcome | undefined): boolean {
  const named = outcomeInName(name);
  return named !== undefined && named !== outcome && named !== outcomeInName(to?.name);
}

export const isAvailable = (transition: Transition): boolean => transition.isAvailable !== false;

export const isTarget = ({ to, ids = [] }: Move, status: Status | undefined): boolean =>
  ids.includes(status?.id ?? '') || hasName(status?.name, to);

const isNamedAfterItsStatus = ({ name, to }: Transition): boolean => hasName(name, to?.name);

const hasName = (name: string | undefined, wanted: string | undefined): boolean =>
  name !== undefined && wanted !== undefined && isSameName(name, wanted);

const onlyOne = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);
