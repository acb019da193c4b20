import { approvalButtons } from '../approvals/slack/actions';
import { closingsOfWork } from '../assignments/notify/closed-at';
import { DIGEST_RECORD } from '../delivery/digest/history';
import { createRetention, type Retention } from '../delivery/retention/retention';
import type { Ports } from '../ports';
import { type Instant, toApprovalId } from '../shared/brand';
import { engineOf } from '../slack/engine';
import { NEVER } from '../time/instant';
import type { Engine } from './engine';

/** Retention for the records of all engines. Rows of an unknown kind stay. */
export function openRetention(ports: Ports, { approvals }: Pick<Engine, 'approvals'>): Retention {
  async function ofApproval(record: string): Promise<Instant> {
    const stored = await approvals.load(toApprovalId(record));
    if (stored === undefined) return 0;
    const { state, owed } = stored;
    return state.status !== 'pending' && state.settled && owed.length === 0 ? state.closedAt : NEVER;
  }

  const kinds = [
    { prefix: approvalButtons.prefix, closedAt: ofApproval },
    ...closingsOfWork(ports),
    { prefix: DIGEST_RECORD, closedAt: async () => 0 },
  ];
  return createRetention(ports, async (record) => engineOf(kinds, record)?.closedAt(record) ?? NEVER);
}
