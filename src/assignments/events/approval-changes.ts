import type { ApprovalListener } from '../../features/approval-facts';
import { CATALOG, spacesTesting } from '../definition/catalog';
import type { Intake } from './intake';

/** Loads the engine only if the rules of some space test the approval. */
export const listenToApprovals = (
  open: () => Promise<{ intake: Pick<Intake, 'handleApprovalChange'> }>,
): ApprovalListener => ({
  refs: [CATALOG],
  async handle(change, store) {
    const spaces = spacesTesting(change.definition, await store.getMany([CATALOG]));
    if (spaces.length > 0) await (await open()).intake.handleApprovalChange(change, spaces);
  },
});
