import { handleOf, isAdmin } from '../../cast';
import { type Asked, isFault } from '../../panel';
import { isReplaced, rowAt } from '../../promises/evidence';
import { isCutOff } from '../../promises/messages';
import { brokenOf, type WorkEvidence } from '../evidence';
import type { Pool } from '../log';
import type { ScheduleEvent } from '../schedules';

/** A schedule changes once for each request from an authorized person, and both sides of a swap are notified. */
export const schedulePromises = (work: WorkEvidence): string[] =>
  [...work.schedules].flatMap(([pool, log]) => {
    const asked = work.day.routing.asked.filter(({ payload }) => payload.poolId === pool.id);
    const possible = asked.filter(({ answer }) => answer?.ok || isFault(answer));
    const lost = asked.filter((call) => call.answer?.ok && !log.some((event) => isEffectOf(call, event)));
    return [
      ...lost.map(({ words }) => `${words} was confirmed, and is not in the log`),
      ...log.flatMap((event) =>
        [...editPromises(event, { pool, log, possible }, work), ...swapPromises(event, log, work)].map(
          (text) => `entry ${event.sequence} (${event.type}) ${text}`,
        ),
      ),
    ].map((text) => `schedules: ${pool.name}: ${text}`);
  });

function isEffectOf({ functionKey, handle, payload }: Asked, { type, by, override, swap }: ScheduleEvent): boolean {
  const isAsAsked =
    (override?.person ?? swap?.to) === handleOf(String(payload.person)) &&
    (override ?? swap)?.until === Date.parse(`${payload.until}Z`);
  const effects: Readonly<Record<string, boolean>> = {
    'schedule/override': type === 'override.added' && isAsAsked,
    'schedule/remove-override': type === 'override.removed' && override?.id === payload.id,
    'schedule/request-swap': type === 'swap.requested' && isAsAsked,
    'schedule/answer-swap': swap?.id === payload.id && swap?.status === payload.answer,
  };
  return by === handle && effects[functionKey] === true;
}

const BUTTONS: Readonly<Record<string, string>> = { accepted: 'accept-swap', declined: 'decline-swap' };

/** `possible` lists the calls that were not refused. */
type Edits = { readonly pool: Pool; readonly log: readonly ScheduleEvent[]; readonly possible: readonly Asked[] };

function editPromises(event: ScheduleEvent, { pool, log, possible }: Edits, { day, rows }: WorkEvidence): string[] {
  const { by, override, swap, record } = event;
  if (by === undefined || (override ?? swap) === undefined || swap?.status === 'undone') return [];
  const button = BUTTONS[swap?.status ?? ''];
  const isClicked = day.routing.clicks.some(({ click: { handle, action, on } }) => {
    const row = rows.find(({ key }) => key === on.token);
    return handle === by && action === button && row?.approvalId === record && row.round === swap?.id;
  });
  const calls = possible.filter((call) => isEffectOf(call, event));
  const isOwn = override?.person === by && override.replaces === undefined;
  const alike = log.filter((other) => calls.some((call) => isEffectOf(call, other)));
  return brokenOf({
    'has no click or call behind it': calls.length === 0 && !isClicked,
    'repeats a request': alike.length > new Set(calls.map(({ payload }) => payload.requestId)).size,
    'is by neither its person, the lead, nor an admin': override && !isOwn && by !== pool.lead && !isAdmin(by),
    'is by the wrong person': swap && by !== (button === undefined ? swap.by : swap.to),
  });
}

function swapPromises({ swap, record }: ScheduleEvent, log: readonly ScheduleEvent[], work: WorkEvidence): string[] {
  if (swap?.status !== 'open') return [];
  const [, ...ends] = log.flatMap((each) => (each.swap?.id === swap.id ? [each.swap.status] : []));
  const rows = work.rows.filter(
    ({ approvalId, round, isCopy }) => approvalId === record && round === swap.id && !isCopy,
  );
  const readersOf = (topic: string): string =>
    rows.flatMap((row) => (row.topic === topic ? [handleOf(row.recipient ?? '')] : [])).join();
  const buttons = work.messages.flatMap((seen) => {
    const row = rowAt({ records: { rows } }, seen);
    const isKept = row?.topic === 'swap-request' && !isReplaced(row, seen) && !isCutOff(work.day, seen);
    return isKept ? [seen.buttons.includes('accept-swap')] : [];
  });
  return brokenOf({
    [`ended as ${ends}`]: ends.length > 1 && ends.join() !== 'accepted,undone',
    [`does not go to ${swap.to} alone`]: readersOf('swap-request') !== swap.to,
    [`was answered, and ${swap.by} is not told`]:
      ends.some((end) => end in BUTTONS) && readersOf('swap-outcome') !== swap.by,
    'has ended, and still has buttons': ends.length > 0 && buttons.includes(true),
    'is open, and has no buttons': ends.length === 0 && buttons.includes(false),
  });
}
