import type { AccountId, Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { isSameJson } from '../../../base/shared/same-json';
import type { Override, Schedule, ScheduleNotice, ShiftSwap, TimeSpan } from '../../schema/schedule-schema';
import {
  andThen,
  type CommandOf,
  type ScheduleChange,
  type ScheduleContext,
  type ScheduleRefusal,
  type ScheduleResult,
} from './command';
import { isAvailable } from './coverage';
import { LIMITS } from './limits';
import { changeNotices, withNotices } from './notices';
import { toRota } from './rotation';
import { joinBy, overlap, spanOf } from './spans';

/**
 * In a swap, one member (`by`) asks another (`to`) to cover a span of on-call duty, and may take one of theirs
 * `inReturn`. Once it is accepted, each of these "sides" becomes an override with the swap's ID.
 */

const KEPT_SWAPS = 50;

export const isOpen = ({ status }: ShiftSwap): boolean => status === 'open';

/** A request can be accepted until one of its shifts is over. */
export const expiryOf = ({ until, inReturn }: ShiftSwap): Instant => Math.min(until, inReturn?.until ?? until);

export const statusAt = (swap: ShiftSwap, at: Instant): ShiftSwap['status'] =>
  isOpen(swap) && expiryOf(swap) <= at ? 'expired' : swap.status;

type Side = Required<Override>;

/** The overrides that a swap would create if it were accepted now. */
function sidesOf({ id, by, to, from, until, inReturn }: ShiftSwap, at: Instant): readonly Side[] {
  const sides = [
    { from, until, person: to, replaces: by },
    ...(inReturn ? [{ ...inReturn, person: by, replaces: to }] : []),
  ];
  return sides.map((side) => ({ ...side, id, from: Math.max(side.from, at) }));
}

/** For each side, the times at which the person to be replaced is scheduled. */
function replacedSpansOf(
  schedule: Schedule,
  swap: ShiftSwap,
  { at, zones }: ScheduleContext,
): readonly (readonly TimeSpan[])[] {
  const rota = toRota(schedule, zones(schedule.timeZone));
  return sidesOf(swap, at).map((side) =>
    joinBy(
      rota
        .duties(side)
        .filter(({ people }) => people.includes(side.replaces))
        .map(spanOf),
    ),
  );
}

const areBothAvailable = (swap: ShiftSwap, { at, crew }: ScheduleContext): boolean =>
  sidesOf(swap, at).every((side) => isAvailable(crew, side.person, side));

export function requestSwap(
  schedule: Schedule,
  { by, to, span, inReturn }: CommandOf<'request-swap'>,
  context: ScheduleContext,
): ScheduleResult {
  const swap: ShiftSwap = { ...span, id: context.sequence, by, to, inReturn, status: 'open' };
  const refusal = refusalOfRequest(schedule, swap, context);
  if (refusal !== undefined) return err(refusal);
  const kept = schedule.swaps.filter((each, index, all) => isOpen(each) || index > all.length - KEPT_SWAPS);
  return ok({ next: { ...schedule, swaps: [...kept, swap] }, events: [{ type: 'swap.requested', by, swap }] });
}

function refusalOfRequest(schedule: Schedule, swap: ShiftSwap, context: ScheduleContext): ScheduleRefusal | undefined {
  if (swap.by === swap.to) return 'swap-with-self';
  const [givenSpans, takenSpans] = replacedSpansOf(schedule, swap, context);
  if (givenSpans?.length === 0) return 'not-your-shift';
  if (takenSpans?.length === 0 || (swap.inReturn && overlap(swap, swap.inReturn))) return 'not-their-shift';
  if (!areBothAvailable(swap, context)) return 'swap-not-available';
  const open = schedule.swaps.filter(isOpen);
  if (open.some((each) => each.by === swap.by && each.to === swap.to && overlap(each, swap))) return 'swap-overlaps';
  return open.length >= LIMITS.openSwaps ? 'too-many-swaps' : undefined;
}

/** Returns the swap request, if this person can still answer it. */
export function swapFor(
  { swaps }: Schedule,
  { id, by, answer }: CommandOf<'answer-swap'>,
  at: Instant,
): Result<ShiftSwap, ScheduleRefusal> {
  const swap = swaps.find((each) => each.id === id);
  if (swap === undefined) return err('swap-gone');
  if (by !== (answer === 'cancelled' ? swap.by : swap.to)) return err('swap-not-yours');
  const status = statusAt(swap, at);
  return status === 'open' ? ok(swap) : err(`swap-${status}` as const);
}

export function answerSwap(
  schedule: Schedule,
  command: CommandOf<'answer-swap'>,
  context: ScheduleContext,
): ScheduleResult {
  const found = swapFor(schedule, command, context.at);
  if (!found.ok) return found;

  const swap = found.value;
  const { by, answer } = command;
  const { next, events } = endSwaps(schedule, (each) => (each === swap ? answer : undefined), by);
  if (answer !== 'accepted') return ok({ next, events });
  if (!areBothAvailable(swap, context)) return err('swap-not-available');
  const overrides = [...schedule.overrides, ...sidesOf(swap, context.at)];
  if (overrides.length > LIMITS.overrides) return err('too-many-overrides');
  const swapped = { ...next, overrides };
  const notices = sidesOf(swap, context.at).flatMap((side) => backupNoticesFor(side, schedule, swapped, context));
  return ok(outdateSwaps(schedule, { next: withNotices(swapped, notices), events }, context));
}

/** The swap's own messages say only who covers the shift, so someone who becomes its backup would think they are free. */
function backupNoticesFor(
  side: Side,
  before: Schedule,
  after: Schedule,
  context: ScheduleContext,
): readonly ScheduleNotice[] {
  return changeNotices(before, after, { by: side.person, span: side }, context).filter(
    (notice) =>
      notice.topic === 'shifts-changed' &&
      notice.to === side.replaces &&
      notice.changes.some(({ person, isBackup }) => isBackup && person === notice.to),
  );
}

/**
 * Ends open requests whose shifts were affected by a change, so that people only agree to what was originally asked.
 */
export function outdateSwaps(before: Schedule, change: ScheduleChange, context: ScheduleContext): ScheduleChange {
  const isTouched = (swap: ShiftSwap): boolean =>
    !isSameJson(replacedSpansOf(before, swap, context), replacedSpansOf(change.next, swap, context));
  return andThen(change, context, (next) =>
    endSwaps(next, (swap) => (isOpen(swap) && isTouched(swap) ? 'outdated' : undefined)),
  );
}

/** Ends the open requests that can no longer be accepted. */
export const expireSwaps = (schedule: Schedule, context: ScheduleContext): ScheduleChange =>
  endSwaps(schedule, (swap) => {
    if (!isOpen(swap)) return undefined;
    if (expiryOf(swap) <= context.at) return 'expired';
    return areBothAvailable(swap, context) ? undefined : 'outdated';
  });

/** Gives each swap the status that `endOf` returns for it, if any, and emits an event for each change. */
export function endSwaps(
  schedule: Schedule,
  endOf: (swap: ShiftSwap) => ShiftSwap['status'] | undefined,
  by?: AccountId,
): ScheduleChange {
  const swaps = schedule.swaps.map((swap) => ({ ...swap, status: endOf(swap) ?? swap.status }));
  const ended = swaps.filter(({ status }, index) => status !== schedule.swaps[index]?.status);
  return { next: { ...schedule, swaps }, events: ended.map((swap) => ({ type: 'swap.ended', by, swap })) };
}
