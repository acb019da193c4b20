import * as z from 'zod/mini';
import { toAccountId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok } from '../../base/shared/result';
import { toReplayWrite } from '../../features/history/replay-log';
import type { Outcome } from '../../messaging/bridge/engine';
import { markReplayed } from '../../messaging/core/replay';
import { notificationKey } from '../../messaging/delivery/store';
import { holds, successorsOf } from '../core/in-force';
import type { Approval } from '../core/model';
import type { ApprovalServices } from '../services';

type Deps = Pick<ApprovalServices, 'clock' | 'correlation' | 'queue' | 'rows' | 'access' | 'storedOn'>;

const command = z.object({ by: z.pipe(z.string(), z.transform(toAccountId)), index: z.number() });

const answer = (text: string): Outcome => ok({ text: () => text, isShown: false });
const refusal = (code: string, text: string): Outcome => err({ code, text: () => text, forEveryone: false });

/** Hands a failed action back to delivery, if the outcome that it belongs to still counts. */
export async function retryAction(deps: Deps, approval: Approval, queued: unknown): Promise<Outcome> {
  const { clock, correlation, queue, rows, access, storedOn } = deps;
  const { by, index } = readOrThrow(command, queued, 'command to retry an action');
  const { id: record, subject } = approval;
  const row = await rows.load(notificationKey(record, { kind: 'effect', step: 0, round: index }));
  if (row?.progress.status === 'sent') return answer('This is already done.');
  if (row?.progress.status === 'pending') return answer('Baton is already trying again.');

  const isReplaced =
    successorsOf(
      approval,
      (await storedOn(subject)).map(({ state }) => state),
    ).length > 0;
  const counts = approval.status === 'approved' ? holds(approval) : approval.outdatedAt === undefined;
  if (row?.progress.status !== 'dead' || isReplaced || !counts) {
    return refusal(
      'action-outdated',
      'Too late: things have changed since the outcome. If you still need the change, make it yourself.',
    );
  }
  if ((await access.accessOf(subject, by)) !== 'yes') {
    return refusal('action-without-access', 'Baton couldn’t confirm that you can open the work item or page.');
  }

  const at = clock.now();
  const stored = await rows.replace(markReplayed(row, by, at), [
    toReplayWrite(row, subject, { at, actor: by, correlation }),
  ]);
  if (stored === undefined) return retryAction(deps, approval, queued);
  await queue.push('delivery', { record, rows: [row.key] });
  return answer('Baton is trying again, and will tell you if it fails.');
}
