import type { Notification } from '../delivery/core/model';
import { createAlarm, INDEX_LAG_SECONDS } from '../ledger/alarm';
import { type ChangeOptions, type CommandId, createRecords } from '../ledger/record';
import type { Ports } from '../ports';
import { describeError } from '../shared/errors';
import { inParallel } from '../shared/parallel';
import { err, ok, type Result } from '../shared/result';
import type { Assignment, AssignmentEvent } from './assignment-schema';
import { ASSIGNMENT_PREFIX } from './core/assignment';
import type { Command, Refusal } from './core/command';
import { decide } from './core/decide';
import { noteRepair } from './core/repair';
import { begin } from './core/transition';
import { assignmentCodec, type Scope, type StoredAssignment } from './store';

type Options = ChangeOptions<Assignment, AssignmentEvent>;
type Handled = Result<StoredAssignment, Refusal | 'not-found'>;
type Order = { readonly id: string; readonly command: Command; readonly current?: StoredAssignment };

const AT_ONCE = 8;

/** Records what people ask for, and leaves the rest to the router. */
export function createAssignments(ports: Pick<Ports, 'store' | 'clock' | 'queue' | 'log' | 'correlation'>) {
  const { store, clock, queue, log, correlation } = ports;
  const records = createRecords({ store, clock, codec: assignmentCodec });
  const alarm = createAlarm(ports, 'route');

  async function apply(id: string, command: Command, commandId: CommandId, options?: Options): Promise<Handled> {
    const applied = await records.change(id, commandId, (state, now) => decide(state, command, now), options);
    if (applied === undefined) return err('not-found');
    if (!applied.ok) return applied;
    log.info('command-applied', {
      record: id,
      command: command.type,
      repeated: applied.value.repeated,
      ...commandId,
      token: commandId.token?.id,
    });
    return ok(applied.value.stored);
  }

  /** The change is stored and stands. If its task is lost, the sweep or the daily check takes over. */
  async function queued(push: Promise<void>): Promise<void> {
    try {
      await push;
    } catch (error) {
      log.warn('router-not-queued', describeError(error));
    }
  }

  async function handle(id: string, command: Command, commandId: CommandId, options?: Options): Promise<Handled> {
    const handled = await apply(id, command, commandId, options);
    if (handled.ok) await queued(alarm.now([id]));
    return handled;
  }

  /** Each succeeds or is refused by itself. The results are in the same order. */
  async function handleAll(orders: readonly Order[], commandId: CommandId): Promise<readonly Handled[]> {
    const all = await inParallel(AT_ONCE, orders, ({ id, command, current }) =>
      apply(id, command, commandId, { current }),
    );
    const ids = all.flatMap((each) => (each.ok ? [each.value.id] : []));
    if (ids.length > 0) await queued(alarm.now(ids));
    return all;
  }

  /** Has the router look at open work again, after a change of a pool, a schedule, a table or an absence. */
  const review = (scope: Scope): Promise<void> =>
    queued(queue.push('commands', { type: 'review-routing', scope }, INDEX_LAG_SECONDS));

  /** Counts a message that is out of date in Slack, once however often it is tried. The sweep relays the event. */
  async function noteStaleMessage({ record, key, shown }: Notification): Promise<void> {
    if (!record.startsWith(ASSIGNMENT_PREFIX)) return;
    const commandId = { id: `${key}@${shown}`, correlation };
    await records.change(record, commandId, (state, now) => ok(noteRepair(begin(state, now), 'stale-message')));
  }

  return { handle, handleAll, review, noteStaleMessage, records, load: records.load };
}

export type Assignments = ReturnType<typeof createAssignments>;
