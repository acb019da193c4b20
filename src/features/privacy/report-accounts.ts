import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { inChunks } from '../../base/shared/parallel';

/** Atlassian's limit. */
export const ACCOUNTS_PER_REPORT = 90;
/** If Atlassian refuses every account, splitting must still end within the task's time limit. */
const SPLIT_MS = 20_000;

/**
 * Tells Atlassian which accounts Baton stores. Returns those that were closed, and how many weren't accepted. Atlassian
 * refuses a whole batch if one ID is unreadable, so a refused batch is halved until that ID is isolated.
 */
export async function reportInBatches(
  { clock, reportAccounts }: Pick<Ports, 'clock' | 'reportAccounts'>,
  accounts: readonly AccountId[],
): Promise<{ readonly closed: readonly AccountId[]; readonly refused: number }> {
  const splitUntil = clock.now() + SPLIT_MS;
  const batches = [...inChunks(ACCOUNTS_PER_REPORT, accounts)];
  const wholeBatches = batches.length;
  const closed: AccountId[] = [];
  let accepted = 0;
  // The halves of a refused batch are appended to `batches`, so this loop reaches them too.
  for (const [index, batch] of batches.entries()) {
    const isHalf = index >= wholeBatches;
    if (isHalf && clock.now() >= splitUntil) break;
    // Names are cached for a day, so report that Baton's data about these accounts is at most a day old.
    const closedInBatch = await reportAccounts(batch, clock.now() - DAY_MS).catch(ignoreBadRequest);
    if (closedInBatch !== undefined) {
      closed.push(...closedInBatch);
      accepted += batch.length;
    } else if (batch.length > 1) batches.push(...inChunks(Math.ceil(batch.length / 2), batch));
  }
  return { closed, refused: accounts.length - accepted };
}

function ignoreBadRequest(error: unknown): undefined {
  if (!(error instanceof PermanentError && error.code === 'report-accounts-400')) throw error;
}
