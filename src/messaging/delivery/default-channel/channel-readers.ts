import type { Store, TaskQueue } from '../../../base/ports';
import { DAY_MS, MAX_DELAY_SECONDS } from '../../../base/shared/durations';
import { unlessRefused } from '../../../base/shared/errors';
import type { Subject } from '../../../site/subjects/core/model';
import { afterBatch, afterRecheck, isBatchDue } from '../../core/channel/space-check';
import type { ChannelMessage, Reason } from '../../core/model';
import type { Connections } from '../../workspaces/connections';
import { createMemberAccess, type MemberAccessDeps } from './member-access';
import {
  type CheckTarget,
  checkKeyOf,
  listChecksInUse,
  loadCheck,
  type StoredCheck,
  saveCheck,
  toCheckTarget,
} from './stored-checks';
import { memberBatchTask } from './tasks';

type Deps = MemberAccessDeps & {
  store: Pick<Store, 'listPlain'>;
  queue: TaskQueue;
  connections: Pick<Connections, 'all'>;
};

export type ChannelReaders = ReturnType<typeof createChannelReaders>;

/** Slack answers 100 lookups of users a minute, and clicks need some of them. */
const BATCH_GAP_SECONDS = 60;
const MAX_KEPT_OUT = 50;

/**
 * Knows whether the members of a default channel can open a space: see `core/channel/space-check.ts`. A message checks
 * the batch that is due, and queued tasks check the rest of that pass.
 */
export function createChannelReaders(deps: Deps) {
  const { store, clock, queue, connections } = deps;
  const { checkMembersAfter, recheckUsers, standsForSpace } = createMemberAccess(deps);

  /** Why the channel may not read the title of this unrestricted subject. `setting` has led to the message. */
  async function findObstacle(place: ChannelMessage, subject: Subject, setting?: string): Promise<Reason | undefined> {
    const target = toCheckTarget(place, subject, clock.now());
    const stored = await loadCheck(store, checkKeyOf(target));
    const current = stored && (await recheckUnproven(target, stored));
    const check =
      current === undefined || isBatchDue(current, clock.now()) ? await checkMemberBatch(target, current) : current;
    if (check.obstacle !== undefined && setting !== undefined) await noteKeptOut(check, target, setting);
    return check.obstacle;
  }

  /** For Health. A new sample also keeps the space in use, while the daily job checks all of its batches. */
  async function noteKeptOut(check: StoredCheck, target: CheckTarget, setting: string): Promise<void> {
    if (check.keptOut.includes(setting) && target.sampledAt - check.sampledAt < DAY_MS) return;
    const keptOut = [...check.keptOut.filter((each) => each !== setting), setting].slice(-MAX_KEPT_OUT);
    await saveCheck(store, { ...check, ...target, keptOut });
  }

  async function recheckUnproven(target: CheckTarget, stored: StoredCheck): Promise<StoredCheck> {
    const { unproven, sample } = stored;
    if (unproven.length === 0 || sample.id === target.sample.id) return stored;
    const result = await recheckUsers(target, unproven);
    return saveUnlessOvertaken(stored, { ...stored, ...afterRecheck(stored, result), ...target });
  }

  async function checkMemberBatch(target: CheckTarget, before: StoredCheck | undefined): Promise<StoredCheck> {
    const result = await checkMembersAfter(target, before?.lastMember);
    const check = afterBatch(before, result, clock.now());
    const keptOut = check.obstacle === undefined ? [] : (before?.keptOut ?? []);
    const next: StoredCheck = { v: 1, ...target, ...check, keptOut };
    const saved = await saveUnlessOvertaken(before, next);
    if (saved === next && next.isUnfinished) await queue.push('commands', taskFor(next), BATCH_GAP_SECONDS);
    return saved;
  }

  /** A slow check that found nothing must not overwrite what another one has found in the meantime. */
  async function saveUnlessOvertaken(before: StoredCheck | undefined, next: StoredCheck): Promise<StoredCheck> {
    const latest = await loadCheck(store, checkKeyOf(next));
    const isChanged = latest?.checkedAt !== before?.checkedAt || latest?.obstacle !== before?.obstacle;
    const hasFoundObstacle = next.obstacle !== undefined && !next.isUnfinished;
    if (latest !== undefined && isChanged && !hasFoundObstacle) return latest;
    await saveCheck(store, next);
    return next;
  }

  /** If the sample or the channel can't be used any more, the space's next message continues instead. */
  async function runBatchTask(key: string): Promise<void> {
    const stored = await loadCheck(store, key);
    if (stored === undefined || !(stored.isUnfinished || isBatchDue(stored, clock.now()))) return;
    const { team, channel, sample, sampledAt } = stored;
    if (await standsForSpace(stored))
      await unlessRefused(checkMemberBatch({ team, channel, sample, sampledAt }, stored));
  }

  /** For previews. It goes by the last check, and asks no one. */
  const isKnownAsClosed = async (place: ChannelMessage, subject: Subject): Promise<boolean> =>
    (await loadCheck(store, checkKeyOf(toCheckTarget(place, subject, clock.now()))))?.obstacle !== undefined;

  const listInUse = async (): Promise<readonly StoredCheck[]> =>
    listChecksInUse(store, (await connections.all()).connections, clock.now());

  /** Continues the passes whose task was lost, and checks the closed spaces again, so that Health stays true. */
  async function queueDueBatches(): Promise<void> {
    const due = (await listInUse()).filter(
      (check) => (check.isUnfinished || check.obstacle !== undefined) && isBatchDue(check, clock.now()),
    );
    const delayOf = (index: number): number => Math.floor((index * MAX_DELAY_SECONDS) / due.length);
    await queue.pushAll(
      'commands',
      due.map((check, index) => ({ task: taskFor(check), delaySeconds: delayOf(index) })),
    );
  }

  return { findObstacle, isKnownAsClosed, runBatchTask, queueDueBatches, listInUse };
}

const taskFor = (check: StoredCheck) => memberBatchTask.of({ type: 'check-channel-members', check: checkKeyOf(check) });
