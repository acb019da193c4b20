import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { inChunks } from '../../base/shared/parallel';

/** Atlassian's limit on accounts per report. */
export const PER_REPORT = 90;
/** If Atlassian refuses every account, splitting must still end within the task's time limit. */
const SPLIT_MS = 20_000;

/**
 * Atlassian refuses a whole batch if it can't read one ID, so a refused batch is halved until that ID is alone. Returns
 * the closed accounts, and how many accounts weren't accepted.
 */
export async function reportInBatches(
  { clock, reportAccounts }: Pick<Ports, 'clock' | 'reportAccounts'>,
  accounts: readonly AccountId[],
): Promise<{ readonly closed: readonly AccountId[]; readonly refused: number }> {
  const splitUntil = clock.now() + SPLIT_MS;
  const batches = [...inChunks(PER_REPORT, accounts)];
  const wholeBatches = batches.length;
  const closed: AccountId[] = [];
  let accepted = 0;
  for (const [index, batch] of batches.entries()) {
    if (index >= wholeBatches && clock.now() >= splitUntil) break;
    // Names are cached for a day, so report that Baton's data about these accounts is at most a day old.
    const answer = await reportAccounts(batch, clock.now() - DAY_MS).catch(ignoreBadRequest);
    if (answer !== undefined) {
      closed.push(...answer);
      accepted += batch.length;
    } else if (batch.length > 1) batches.push(...inChunks(Math.ceil(batch.length / 2), batch));
  }
  return { closed, refused: accounts.length - accepted };
}

function ignoreBadRequest(error: unknown): undefined {
  if (!(error instanceof PermanentError && error.code === 'report-accounts-400')) throw error;
}
