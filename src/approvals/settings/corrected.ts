import { type Answer, answered } from '../../base/shared/answer';
import { DAY_MS } from '../../base/shared/durations';
import { call } from '../../features/call';
import { VERDICT_PASSES } from '../events/backfill/passes';
import type { ApprovalServices } from '../services';

const SHOWN_MS = 30 * DAY_MS;

export const createCorrectedCalls = ({ clock, backfill }: Pick<ApprovalServices, 'clock' | 'backfill'>) => ({
  /**
   * How many subjects show a different state since an upgrade. Resets to 0 a month after the last subject was checked.
   */
  'approvals/corrected': call({
    access: 'admin',
    async run(): Promise<Answer<{ subjects: number; isRunning: boolean }>> {
      const reports = await Promise.all(VERDICT_PASSES.map((pass) => backfill.loadReport(pass)));
      const recent = reports.filter(
        ({ completeAt }) => completeAt === undefined || clock.now() <= completeAt + SHOWN_MS,
      );
      return answered({
        subjects: recent.reduce((sum, { changed }) => sum + changed, 0),
        isRunning: reports.some(({ completeAt }) => completeAt === undefined),
      });
    },
  }),
});
