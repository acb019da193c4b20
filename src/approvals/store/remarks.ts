import { createAudit } from '../../base/ledger/audit';
import type { Ports } from '../../base/ports';
import type { ApprovalId } from '../../base/shared/brand';
import { type PortalReply, portalReplyIn } from '../core/customer-asks';
import type { Step } from '../core/model';
import { changeRequestIn } from '../core/steps/steps';
import type { Approvals } from './approvals';
import { readComments, readEvent } from './entries';

/** Comments that people wrote with their decisions. */
export function createRemarks(ports: Pick<Ports, 'store'>, approvals: Pick<Approvals, 'load'>) {
  const audit = createAudit(ports);

  /** The comments, keyed by the sequence of their decision. */
  async function commentsIn(id: ApprovalId): Promise<ReadonlyMap<number, string>> {
    const stored = await approvals.load(id);
    return stored === undefined ? new Map() : readComments(stored, audit.read);
  }

  /** The comment from the approver who requested changes. */
  async function changesAsked(id: ApprovalId, step: Step | undefined): Promise<string | undefined> {
    const decided = changeRequestIn(step);
    return decided?.decision.commented === true ? (await commentsIn(id)).get(decided.decision.sequence) : undefined;
  }

  /** Reads the event, because the record forgets a note at the next round. */
  async function portalReplyAt(id: ApprovalId, sequence: number): Promise<PortalReply | undefined> {
    const stored = await approvals.load(id);
    const event = stored && (await readEvent(stored, audit.read, sequence));
    return event && portalReplyIn(event);
  }

  return { commentsIn, changesAsked, portalReplyAt };
}
